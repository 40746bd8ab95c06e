//! The tokenizer of a design's text. It splits a line such as `app: service machines=2 -> db` into
//! `app`, `:`, `service`, `machines`, `=`, `2`, `->` and `db`, which the parser takes one by one.

use crate::model::units::Unit;
use std::ops::Range;

/// A syntax error: its byte range in the line, and a sentence for the reader.
pub type SyntaxError = (Range<usize>, String);

pub const ARROW: &str = "->";

#[derive(Clone, Copy)]
pub struct Word<'a> {
    pub text: &'a str,
    pub start: usize,
    pub end: usize,
}

impl Word<'_> {
    pub fn is(&self, word: &str) -> bool {
        self.text.eq_ignore_ascii_case(word)
    }

    pub fn range(&self) -> Range<usize> {
        self.start..self.end
    }

    pub fn error(&self, sentence: String) -> SyntaxError {
        (self.range(), sentence)
    }
}

/// The words of a line, without its comment. Arrows, colons, commas and equals signs are words too.
pub struct Words<'a> {
    line: &'a str,
    words: Vec<Word<'a>>,
    next: usize,
}

/// The punctuation at the start of a text, and its length in bytes. All spellings of an arrow
/// become `ARROW`.
fn sign(text: &str) -> Option<(&'static str, usize)> {
    const ARROWS: [&str; 5] = [ARROW, "→", "–>", "-->", "=>"];
    const OTHER_SIGNS: [&str; 6] = ["<=", "<", "≤", ":", "=", ","];

    if let Some(arrow) = ARROWS.iter().find(|arrow| text.starts_with(*arrow)) {
        return Some((ARROW, arrow.len()));
    }
    let sign = OTHER_SIGNS.into_iter().find(|sign| text.starts_with(sign))?;
    Some((sign, sign.len()))
}

fn is_space(letter: char) -> bool {
    letter.is_whitespace() || letter == '\u{feff}'
}

impl<'a> Words<'a> {
    pub fn of(line: &'a str) -> Words<'a> {
        let line = line.split('#').next().unwrap_or_default();
        let mut words = Vec::new();
        let mut rest = line.trim_start_matches(is_space);
        while !rest.is_empty() {
            let is_digit = |at: usize| rest.as_bytes().get(at).is_some_and(u8::is_ascii_digit);
            let ends_word = |(at, letter): &(usize, char)| {
                let is_in_number = *letter == ',' && is_digit(0) && is_digit(at + 1);
                is_space(*letter) || (sign(&rest[*at..]).is_some() && !is_in_number)
            };
            let (text, length) = sign(rest).unwrap_or_else(|| {
                let length = rest.char_indices().find(ends_word).map_or(rest.len(), |(at, _)| at);
                (&rest[..length], length)
            });
            let start = line.len() - rest.len();
            words.push(Word { text, start, end: start + length });
            rest = rest[length..].trim_start_matches(is_space);
        }
        Words { line, words, next: 0 }
    }

    pub fn peek(&self, ahead: usize) -> Option<Word<'a>> {
        self.words.get(self.next + ahead).copied()
    }

    pub fn is_ahead(&self, ahead: usize, word: &str) -> bool {
        self.peek(ahead).is_some_and(|next| next.is(word))
    }

    pub fn take(&mut self) -> Option<Word<'a>> {
        self.peek(0).inspect(|_| self.next += 1)
    }

    /// Takes the next word if it is one of these.
    pub fn skip(&mut self, words: &[&str]) -> bool {
        words.iter().any(|word| self.is_ahead(0, word)) && self.take().is_some()
    }

    /// The bytes of the last word taken.
    pub fn last(&self) -> Range<usize> {
        self.words.get(self.next.saturating_sub(1)).map_or(0..0, Word::range)
    }

    /// The byte range from the first word to the last.
    pub fn all(&self) -> Range<usize> {
        self.words.first().map_or(0, |word| word.start)
            ..self.words.last().map_or(0, |word| word.end)
    }

    /// Takes a value together with its unit, which may follow after a space. The result is empty if
    /// there is no value.
    pub fn value(&mut self, unit: Unit) -> Word<'a> {
        if self.peek(0).is_none_or(|word| sign(word.text).is_some()) {
            return Word { text: "", start: self.last().start, end: self.last().end };
        }
        self.take();
        let start = self.last().start;
        while self.peek(0).is_some_and(|word| unit.is_suffix(word.text)) {
            self.take();
        }
        let end = self.last().end;
        Word { text: &self.line[start..end], start, end }
    }

    pub fn number(&mut self, unit: Unit, least: u64, most: u64) -> Result<u64, SyntaxError> {
        let word = self.value(unit);
        let value = unit.read(word.text).map_err(|sentence| word.error(sentence))?;
        if !(least..=most).contains(&value) {
            return Err(word.error(format!(
                "Write a value from {} to {}.",
                unit.show(least),
                unit.show(most)
            )));
        }
        Ok(value)
    }

    /// Checks that no word is left.
    pub fn end(&mut self) -> Result<(), SyntaxError> {
        match self.take() {
            Some(word) => Err(word.error(format!(
                "“{}” has no meaning here. Remove it, or put # before it.",
                word.text
            ))),
            None => Ok(()),
        }
    }
}

/// A sentence that suggests the nearest known word, or lists all of them if none is near.
pub fn suggest(word: &str, candidates: &[&str]) -> String {
    let nearest = candidates
        .iter()
        .map(|candidate| (distance(word, candidate), candidate))
        .min_by_key(|(edits, _)| *edits);
    match nearest {
        Some((edits, candidate)) if edits <= 2 && edits < word.len() / 2 + 1 => {
            format!("Did you mean “{candidate}”?")
        }
        _ => format!("Write one of: {}.", candidates.join(", ")),
    }
}

/// The Levenshtein distance, in bytes and regardless of case.
fn distance(a: &str, b: &str) -> usize {
    let mut row: Vec<usize> = (0..=b.len()).collect();
    for letter in a.bytes() {
        let mut diagonal = row[0];
        row[0] += 1;
        for (index, other) in b.bytes().enumerate() {
            let replaced = diagonal + usize::from(!letter.eq_ignore_ascii_case(&other));
            diagonal = row[index + 1];
            row[index + 1] = replaced.min(diagonal + 1).min(row[index] + 1);
        }
    }
    row[b.len()]
}
