//! Splits a text into terms, as the tokenizers `unicode61` and `porter` of SQLite's FTS5 do.

use super::characters::{ACCENTS, FOLDS, SEPARATORS};
use super::porter;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Tokenizer {
    /// Words in lower case, without accents.
    Unicode61,
    /// The stems of those words.
    Porter,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Token {
    /// The word as it is written.
    pub word: String,
    pub term: String,
}

impl Tokenizer {
    pub fn tokens(self, text: &str) -> Vec<Token> {
        let words = text.split(is_separator).map(|word| word.trim_start_matches(is_accent));
        words
            .filter(|word| !word.is_empty())
            .map(|word| Token { word: word.into(), term: self.term(word) })
            .collect()
    }

    fn term(self, word: &str) -> String {
        let folded = word.chars().filter(|letter| !is_accent(*letter)).map(fold).collect();
        match self {
            Tokenizer::Unicode61 => folded,
            Tokenizer::Porter => porter::stem(folded),
        }
    }
}

/// Whether a letter is in one of these sorted, inclusive ranges of code points.
fn is_within(ranges: &[(u32, u32)], letter: char) -> bool {
    let code = u32::from(letter);
    ranges
        .get(ranges.partition_point(|(_, last)| *last < code))
        .is_some_and(|(first, _)| *first <= code)
}

fn is_separator(letter: char) -> bool {
    if letter.is_ascii() { !letter.is_ascii_alphanumeric() } else { is_within(SEPARATORS, letter) }
}

fn is_accent(letter: char) -> bool {
    !letter.is_ascii() && is_within(ACCENTS, letter)
}

/// Turns a letter into lower case, and removes its accent.
fn fold(letter: char) -> char {
    if letter.is_ascii() {
        return letter.to_ascii_lowercase();
    }
    let code = u32::from(letter);
    let range = FOLDS.get(FOLDS.partition_point(|(_, last, ..)| *last < code));
    let Some(&(first, _, stride, shift)) = range else { return letter };
    if code < first || !(code - first).is_multiple_of(stride) {
        return letter;
    }
    char::from_u32(code.wrapping_add_signed(shift)).unwrap_or(letter)
}
