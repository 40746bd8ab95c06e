//! Autocompletion in a calculator's text editor: which known names fit the letters before the
//! caret.

use explainer::page::KnownName;

const MOST_SUGGESTIONS: usize = 6;
/// Nothing is suggested until this many letters are typed.
const FEWEST_LETTERS: usize = 2;
/// No name is longer, so no more of a line is looked at.
const MOST_LETTERS: usize = 60;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Completion {
    /// The text before and after the letters that a name replaces.
    before: String,
    after: String,
    pub names: Vec<KnownName>,
}

impl Completion {
    /// `caret` counts UTF-16 units, as browsers do. Has no names in a comment, within a word, or
    /// after a whole name.
    pub fn at(text: &str, caret: u32, known: &[KnownName]) -> Completion {
        let (before, after) = text.split_at(byte_index(text, caret));
        let line = before.rsplit('\n').next().unwrap_or_default();
        if line.contains('#') || after.starts_with(is_in_word) {
            return Completion::default();
        }
        // A name may have several words, so try the longest end of the line first.
        for typed in endings(line) {
            let wanted = normalised(typed);
            let names = matching_names(&wanted, known);
            let is_whole_name =
                known.iter().any(|known| normalised(&known.name) == wanted.trim_end());
            if is_whole_name && names.len() <= 1 {
                break;
            }
            if !names.is_empty() {
                return Completion {
                    before: before[..before.len() - typed.len()].into(),
                    after: after.into(),
                    names,
                };
            }
        }
        Completion::default()
    }

    /// The whole text with the nth name, and the caret after it.
    pub fn accepted(&self, nth: usize) -> Option<(String, u32)> {
        let start = [&*self.before, &self.names.get(nth)?.name].concat();
        let caret = start.encode_utf16().count() as u32;
        Some((start + &self.after, caret))
    }
}

/// Converts a position in UTF-16 units to one in bytes.
fn byte_index(text: &str, caret: u32) -> usize {
    let mut units = 0;
    let is_after_caret = |letter: char| {
        units += letter.len_utf16();
        units > caret as usize
    };
    text.find(is_after_caret).unwrap_or(text.len())
}

fn is_in_word(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}

/// The ends of a line that begin with a word, the longest first.
fn endings(line: &str) -> impl Iterator<Item = &str> {
    let starts = line.char_indices().skip(line.chars().count().saturating_sub(MOST_LETTERS));
    let word_starts =
        starts.filter(|&(at, letter)| is_in_word(letter) && !line[..at].ends_with(is_in_word));
    let is_long_enough = |ending: &&str| {
        ending.trim_end().chars().count() >= FEWEST_LETTERS && ending.contains(char::is_alphabetic)
    };
    word_starts.map(|(at, _)| &line[at..]).filter(is_long_enough)
}

fn normalised(name: &str) -> String {
    name.to_ascii_lowercase().replace(['_', '-'], " ")
}

/// The names that begin with `typed`, and then those in which a later word does.
fn matching_names(typed: &str, known: &[KnownName]) -> Vec<KnownName> {
    let as_later_word = format!(" {typed}");
    let (first, rest): (Vec<_>, Vec<_>) =
        known.iter().partition(|known| normalised(&known.name).starts_with(typed));
    let later = rest.into_iter().filter(|known| normalised(&known.name).contains(&as_later_word));
    first.into_iter().chain(later).take(MOST_SUGGESTIONS).cloned().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `|` is the caret, in both texts.
    fn completed(text: &str) -> Option<String> {
        let names = ["daily_users", "4G round trip", "cross-zone round trip", "users_online"];
        let known = names.map(|name| KnownName { name: name.into(), value: String::new() });
        let caret = text.split('|').next().unwrap().encode_utf16().count() as u32;
        let (mut text, caret) =
            Completion::at(&text.replace('|', ""), caret, &known).accepted(0)?;
        text.insert(byte_index(&text, caret), '|');
        Some(text)
    }

    #[test]
    fn a_name_replaces_only_its_own_beginning() {
        for (typed, result) in [
            ("3 x 4g|", "3 x 4G round trip|"),
            (
                "😀 é\ndb: 2 × Cross zone r| + 1 ms\nlast",
                "😀 é\ndb: 2 × cross-zone round trip| + 1 ms\nlast",
            ),
            ("x = 2*daily u|", "x = 2*daily_users|"),
            ("use|", "users_online|"),
            ("onl|", "users_online|"),
        ] {
            assert_eq!(completed(typed).as_deref(), Some(result));
        }
    }

    #[test]
    fn nothing_is_offered_where_no_name_is_being_typed() {
        for typed in
            ["|", "d|", "20 ms|", "# dai|", "dai|sy", "4G round trip|", "daily_users |", "dai\n|"]
        {
            assert_eq!(completed(typed), None, "{typed}");
        }
    }
}
