//! How much text a calculator holds.

use crate::{clipped, digits};
use std::borrow::Cow;

/// Room for the remark that `clipped` appends.
const REMARK_BYTES: usize = 100;

#[derive(Clone, Copy)]
pub struct TextLimit {
    pub lines: usize,
    pub bytes: usize,
}

impl TextLimit {
    pub fn check(self, text: &str) -> Result<(), String> {
        let sizes =
            [(text.lines().count(), self.lines, "lines"), (text.len(), self.bytes, "bytes")];
        match sizes.into_iter().find(|(size, most, _)| size > most) {
            Some((size, most, unit)) => Err(format!(
                "the text has {} {unit}, and only {} fit; split it into several",
                digits(size as f64),
                digits(most as f64)
            )),
            None => Ok(()),
        }
    }

    /// As much of a text as passes `check`, so that it can be edited further. A remark marks the
    /// cut.
    pub fn clip(self, text: &str) -> Cow<'_, str> {
        if self.check(text).is_ok() {
            text.into()
        } else {
            clipped(text, self.lines - 1, self.bytes - REMARK_BYTES)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clipped_text_is_within_the_limit() {
        let limit = TextLimit { lines: 10, bytes: 1_000 };
        for text in ["a\n".repeat(11), "é".repeat(501)] {
            assert!(limit.check(&text).is_err());
            assert_eq!(limit.check(&limit.clip(&text)), Ok(()));
        }
        for text in ["a\n".repeat(10), "é".repeat(500)] {
            assert_eq!(limit.clip(&text), text);
        }
    }
}
