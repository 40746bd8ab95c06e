//! A picture as text, for screen readers and for a browser's translation.

use crate::Player;
use crate::overlay::note_of;
use draw::scene::Scene;

/// The description of a still picture.
pub fn of_scene(scene: &Scene, run: &dyn Player) -> String {
    after_note(&note_of(scene).unwrap_or_default(), &run.describe())
}

/// The note comes first, because it has the picture's conclusion. It may be empty.
pub fn after_note(note: &str, details: &str) -> String {
    if details.starts_with(note) {
        return details.into();
    }
    let has_stop = note.ends_with(['.', '?', '!', ':', '…', '。', '？', '！']);
    [note, if has_stop { " " } else { ". " }, details].concat()
}

/// Whether a word looks like “Cedar” or “cache-5”, and not like “the mug” or “partition 2”.
pub fn is_proper_name(word: &str) -> bool {
    let is_numbered = word.ends_with(|it: char| it.is_ascii_digit());
    let begins_as_name = word.starts_with(|it: char| {
        it.is_ascii_uppercase() || (it.is_ascii_lowercase() && is_numbered)
    });
    begins_as_name && !word.contains(' ')
}

/// The names in a run's picture, which a translation must leave as they are.
pub fn proper_names(run: &dyn Player) -> Vec<String> {
    let mut names: Vec<_> = run.overlay().names.all().into_iter().map(String::from).collect();
    for subject in run.followable() {
        // A kind may stand before the name, as in “consumer Ada”.
        let name = run.subject_name(subject).unwrap_or_default();
        names.extend(name.rsplit(' ').next().filter(|word| is_proper_name(word)).map(String::from));
    }
    names
}

/// Splits a text into pairs of ordinary words and the name after them. The last pair's name is
/// empty. A single letter is not taken for a name, because “A” also begins sentences.
pub fn split_at_names<'a>(text: &'a str, names: &[String]) -> Vec<(&'a str, &'a str)> {
    let is_in_word = |letter: char| letter.is_ascii_alphanumeric();
    let mut pairs = Vec::new();
    let mut taken = 0;
    for (at, _) in text.char_indices() {
        let (before, rest) = text.split_at(at);
        if at < taken || before.ends_with(is_in_word) {
            continue;
        }
        let is_here = |name: &&String| {
            rest.strip_prefix(*name).is_some_and(|after| !after.starts_with(is_in_word))
        };
        if let Some(length) =
            names.iter().filter(is_here).map(String::len).max().filter(|length| *length > 1)
        {
            pairs.push((&before[taken..], &rest[..length]));
            taken = at + length;
        }
    }
    pairs.push((&text[taken..], ""));
    pairs
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_note_is_the_first_sentence() {
        assert_eq!(after_note("3 keys move", "5 servers."), "3 keys move. 5 servers.");
        assert_eq!(after_note("Who has it?", "5 servers."), "Who has it? 5 servers.");
        assert_eq!(after_note("", "5 servers."), "5 servers.");
    }

    #[test]
    fn only_whole_names_are_set_apart() {
        let names = ["A", "Plum", "db", "db-1", ""].map(String::from);
        let pairs = split_at_names("A Plumber moves Plum’s keys 到db-1。", &names);
        assert_eq!(pairs, [("A Plumber moves ", "Plum"), ("’s keys 到", "db-1"), ("。", "")]);
        assert_eq!(
            ["Plum", "db-1", "mug", "partition 2", "12"].map(is_proper_name),
            [true, true, false, false, false]
        );
    }
}
