//! Describes a picture in text, for screen readers, and finds the names in a text that a browser's
//! automatic translation must leave alone.
//!
//! A picture's *note* is the sentence inside it that says what is happening.

use draw::scene::Scene;
use explainer::PlainPlayer;
use explainer::overlay::note_of;

/// The description of a still picture: its note, followed by the topic's own description.
pub fn of_scene(scene: &Scene, run: &dyn PlainPlayer) -> String {
    let note = note_of(scene).unwrap_or_default();
    after_note(&note, &run.describe())
}

/// Joins a note, which may be empty, and further details. The note comes first, because it has the
/// picture's conclusion.
pub fn after_note(note: &str, details: &str) -> String {
    if details.starts_with(note) {
        return details.into();
    }
    let ends_sentence = note.ends_with(['.', '?', '!', ':', '…', '。', '？', '！']);
    let separator = if ends_sentence { " " } else { ". " };
    format!("{note}{separator}{details}")
}

/// Whether a word looks like “Cedar” or “cache-5”, and not like “the mug” or “partition 2”.
pub fn is_proper_name(word: &str) -> bool {
    let is_capitalised = word.starts_with(|first: char| first.is_ascii_uppercase());
    let is_numbered = word.starts_with(|first: char| first.is_ascii_lowercase())
        && word.ends_with(|last: char| last.is_ascii_digit());
    (is_capitalised || is_numbered) && !word.contains(' ')
}

/// The names in a run's picture, which a translation must leave as they are.
pub fn proper_names(run: &dyn PlainPlayer) -> Vec<String> {
    let mut names: Vec<_> = run.overlay().names.all().into_iter().map(String::from).collect();
    let Some(run) = run.extras() else { return names };

    for subject in run.followable() {
        // Only the last word counts, because the kind may come first, as in “consumer Ada”.
        let name = run.subject_name(subject).unwrap_or_default();
        if let Some(last_word) = name.rsplit(' ').next()
            && is_proper_name(last_word)
        {
            names.push(last_word.into());
        }
    }
    names
}

/// Splits a text into pairs of ordinary words and the name after them. The last pair's name is
/// empty. A single letter is not taken for a name, because “A” also begins sentences.
pub fn split_at_names<'a>(text: &'a str, names: &[String]) -> Vec<(&'a str, &'a str)> {
    let mut pairs = Vec::new();
    let mut end_of_last_name = 0;
    for (offset, _) in text.char_indices() {
        let (before, rest) = text.split_at(offset);
        if offset < end_of_last_name || before.ends_with(is_word_character) {
            continue;
        }

        let matching = names.iter().filter(|name| starts_with_word(rest, name));
        if let Some(length) = matching.map(String::len).max()
            && length > 1
        {
            pairs.push((&before[end_of_last_name..], &rest[..length]));
            end_of_last_name = offset + length;
        }
    }
    pairs.push((&text[end_of_last_name..], ""));
    pairs
}

/// Whether a text begins with `word`, and not with a longer word.
fn starts_with_word(text: &str, word: &str) -> bool {
    text.strip_prefix(word).is_some_and(|after| !after.starts_with(is_word_character))
}

fn is_word_character(letter: char) -> bool {
    letter.is_ascii_alphanumeric()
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
    fn a_text_is_split_only_at_whole_names() {
        let names = ["A", "Plum", "db", "db-1", ""].map(String::from);
        let pairs = split_at_names("A Plumber moves Plum’s keys 到db-1。", &names);
        assert_eq!(pairs, [("A Plumber moves ", "Plum"), ("’s keys 到", "db-1"), ("。", "")]);
    }

    #[test]
    fn a_proper_name_is_one_capitalised_or_numbered_word() {
        for name in ["Plum", "db-1"] {
            assert!(is_proper_name(name), "{name}");
        }
        for words in ["mug", "partition 2", "12"] {
            assert!(!is_proper_name(words), "{words}");
        }
    }
}
