//! Shortens an author's names for a group of objects, so that they fit into a picture and still
//! tell the objects apart.
//!
//! All names of a group are shortened in the same way. Each such way gives a *level*: one form of
//! every name. A picture uses the longest level for which it has room.

use super::note_length;
use crate::words::shortened;
use draw::pen::is_wide;

/// The lengths at which names are cut with “…”, if they stay distinct.
const LONG_CUT: usize = 14;
const SHORT_CUT: usize = 9;
/// How many letters of each word an abbreviation keeps.
const ABBREVIATION: usize = 3;

/// The names of a group at several lengths: `sessions-fra-01`, `fra-01`, `f01`, `#1`.
#[derive(Clone, Debug, Default)]
pub struct ShortNames {
    /// The whole names, then ever shorter forms. No level after the first has a form twice.
    levels: Vec<Vec<String>>,
}

impl ShortNames {
    /// Tries ever more drastic ways to shorten the names, and keeps those that work.
    pub fn of(names: Vec<String>) -> ShortNames {
        let mut short = ShortNames { levels: vec![names.clone()] };
        let words: Vec<Vec<&str>> = names.iter().map(|name| split_words(name)).collect();
        let (prefix, suffix) = common_words(&words);
        let without_suffix = |member: usize| &words[member][..words[member].len() - suffix];
        // The words in which a name differs from the others.
        let core = |member: usize| &without_suffix(member)[prefix..];

        // First drop the words that all names share.
        short.try_level(&|member| join_whole(without_suffix(member)));
        // A lone number or letter says little, so one level keeps the word before it.
        let has_one_word_cores = (0..words.len()).all(|member| core(member).len() == 1);
        let first_kept = if has_one_word_cores { prefix.saturating_sub(1) } else { prefix };
        short.try_level(&|member| {
            let start = start_of_compound(&words[member], first_kept);
            join_whole(&without_suffix(member)[start..])
        });
        short.try_level(&|member| join_whole(core(member)));

        // Then cut the names. A whole first word reads better than a cut, unless it is very short.
        let first_word = |member: usize| join_whole(&core(member)[..1]);
        let needs_cut = short.levels.last().is_some_and(|level| longest(level) > SHORT_CUT);
        if needs_cut
            && (0..words.len()).all(|member| first_word(member).chars().count() > ABBREVIATION)
        {
            short.try_level(&first_word);
        }
        for letters in [LONG_CUT, SHORT_CUT] {
            short.try_level(&|member| shortened(&join_whole(core(member)), letters));
        }

        // Then abbreviate each word, then keep only initials and digits, and finally just count.
        short.try_level(&|member| join_abbreviated(core(member), ABBREVIATION));
        short.try_level(&|member| {
            let initials = join_abbreviated(core(member), 1);
            initials.chars().filter(|letter| !is_separator(*letter)).collect()
        });
        short.try_level(&|member| format!("#{}", member + 1));
        short
    }

    /// Shortens one of several unrelated `names`, such as the labels of a calculator's lines, so
    /// that it differs from those that begin alike. The name stays whole if it fits, or if no other
    /// begins like it, so that the caller can simply cut it.
    pub fn among_alike(name: &str, names: &[String], fits: &dyn Fn(&str) -> bool) -> String {
        if fits(name) {
            return name.into();
        }
        let alike = names_beginning_like(name, names);
        let Some(index) = alike.iter().position(|other| other == name) else { return name.into() };
        if alike.len() == 1 {
            return name.into();
        }

        let levels = ShortNames::of(alike).levels;
        let level = levels.iter().find(|level| level.iter().all(|form| fits(form)));
        level.and_then(|level| level.get(index)).map_or(name, String::as_str).into()
    }

    /// Adds the level in which each member has the name `form(member)`, if these names are
    /// distinct, not empty, and shorter than the names of the last level.
    fn try_level(&mut self, form: &dyn Fn(usize) -> String) {
        let Some(last) = self.levels.last() else { return };
        let level: Vec<_> = (0..last.len()).map(form).collect();
        let has_empty_form = level.iter().any(String::is_empty);
        if are_distinct(&level) && !has_empty_form && longest(&level) < longest(last) {
            self.levels.push(level);
        }
    }

    /// The forms of all members at each length, the whole names first.
    pub fn levels(&self) -> &[Vec<String>] {
        &self.levels
    }

    /// The forms of one member, its whole name first.
    pub fn forms(&self, index: usize) -> impl Iterator<Item = &str> {
        self.levels.iter().filter_map(move |level| level.get(index)).map(String::as_str)
    }

    /// A member's whole name if it has at most this many letters. Otherwise its form at the first
    /// level at which all do, or else its shortest.
    pub fn within(&self, index: usize, letters: usize) -> &str {
        let fitting = self.levels.iter().find(|level| longest(level) <= letters);
        let Some(level) = fitting.or(self.levels.last()) else { return "" };

        // The whole name must not look like the short form of another member.
        if let Some(whole_name) = self.forms(index).next()
            && note_length(whole_name) <= letters
            && level.iter().all(|form| form != whole_name)
        {
            return whole_name;
        }
        level.get(index).map_or("", String::as_str)
    }
}

/// The names that begin with the same eight letters as `name`, each once.
fn names_beginning_like(name: &str, names: &[String]) -> Vec<String> {
    const START_LETTERS: usize = 8;
    let mut prefixes = name.char_indices().map(|(offset, _)| &name[..offset]);
    let start = prefixes.find(|prefix| note_length(prefix) >= START_LETTERS).unwrap_or(name);

    let mut alike = Vec::new();
    for other in names {
        if other.starts_with(start) && !alike.contains(other) {
            alike.push(other.clone());
        }
    }
    alike
}

fn are_distinct(forms: &[String]) -> bool {
    // Sorting the strings themselves would add the standard sort to the download.
    let digests = sim::order::sorted_by_key(forms.iter().map(sim::digest), |digest| *digest);
    digests.windows(2).all(|pair| pair[0] != pair[1])
}

/// The length of the longest form, in which wide characters count twice.
fn longest(level: &[String]) -> usize {
    level.iter().map(|form| note_length(form)).max().unwrap_or(0)
}

fn is_separator(letter: char) -> bool {
    letter.is_ascii() && !letter.is_ascii_alphanumeric()
}

/// Splits a name into words and numbers, each with the separators after it: `web01.fra` becomes
/// `web`, `01.`, `fra`.
fn split_words(name: &str) -> Vec<&str> {
    let mut words = Vec::new();
    let mut start = 0;
    for (previous, (offset, letter)) in name.chars().zip(name.char_indices().skip(1)) {
        if begins_word(previous, letter) {
            words.push(&name[start..offset]);
            start = offset;
        }
    }
    words.push(&name[start..]);
    words
}

/// Whether a new word begins at `letter`. Each wide character, as in Chinese, is a word of its own.
fn begins_word(previous: char, letter: char) -> bool {
    let is_edge_of_number = previous.is_ascii_digit() != letter.is_ascii_digit();
    let is_camel_case = previous.is_ascii_lowercase() && letter.is_ascii_uppercase();
    !is_separator(letter)
        && (is_separator(previous) || is_wide(letter) || is_edge_of_number || is_camel_case)
}

/// Goes back from the word with this index to the first word of its compound: a run of letters and
/// digits without a separator, such as `euw1a`.
fn start_of_compound(words: &[&str], word: usize) -> usize {
    let continues_previous = |index: usize| {
        words[index - 1].ends_with(|last: char| last.is_ascii_alphanumeric())
            && !words[index].starts_with(char::is_uppercase)
    };
    (1..=word).rfind(|index| !continues_previous(*index)).unwrap_or(0)
}

/// How many words all names share at their start and at their end. Each name keeps at least one
/// word between those.
fn common_words(names: &[Vec<&str>]) -> (usize, usize) {
    let [first, _, ..] = names else { return (0, 0) };
    let most_shared = names.iter().map(Vec::len).min().unwrap_or(1) - 1;

    let is_shared = |index: &usize| names.iter().all(|words| words[*index] == first[*index]);
    let prefix = (0..most_shared).take_while(is_shared).count();

    let is_shared_from_end = |nth_last: &usize| {
        names.iter().all(|words| words[words.len() - nth_last] == first[first.len() - nth_last])
    };
    let suffix = (1..=most_shared - prefix).take_while(is_shared_from_end).count();
    (prefix, suffix)
}

fn join_whole(words: &[&str]) -> String {
    join_abbreviated(words, usize::MAX)
}

/// Joins words, each cut to this many letters. Numbers stay whole, and a separator at the end is
/// dropped.
fn join_abbreviated(words: &[&str], letters: usize) -> String {
    let mut text = String::new();
    for word in words {
        for (nth, letter) in word.chars().enumerate() {
            if nth < letters || letter.is_ascii_digit() || is_separator(letter) {
                text.push(letter);
            }
        }
    }
    text.trim_end_matches(|letter| is_separator(letter) && letter != ')').into()
}
