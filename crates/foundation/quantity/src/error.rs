//! Why a text is not a quantity.

use std::fmt;

/// A message quotes at most this many characters of the input.
const MAX_QUOTE_LENGTH: usize = 24;

/// Each slice is the part of the input that caused the error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Error<'a> {
    NoNumber(&'a str),
    /// The commas or points separate neither thousands nor decimals, as in `1,2,3`.
    MisplacedSeparator(&'a str),
    TooLarge(&'a str),
    /// More text follows the quantity.
    Unexpected(&'a str),
}

impl fmt::Display for Error<'_> {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        let (text, problem) = match *self {
            Error::NoNumber("") => return out.write_str("a number is missing"),
            Error::NoNumber(text) => (text, "is not a number"),
            Error::MisplacedSeparator(text) => {
                (text, "has a misplaced comma or point; write 1200.5 or 1,200.5")
            }
            Error::TooLarge(text) => (text, "is too large"),
            Error::Unexpected(text) => (text, "after the number is not a known unit"),
        };
        match text.char_indices().nth(MAX_QUOTE_LENGTH) {
            Some((end, _)) => write!(out, "“{}…” {problem}", &text[..end]),
            None => write!(out, "“{text}” {problem}"),
        }
    }
}
