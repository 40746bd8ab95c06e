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
    /// Returns a message for the user if the text is too long.
    pub fn check(self, text: &str) -> Result<(), String> {
        let check_size = |size: usize, limit: usize, unit: &str| {
            if size <= limit {
                return Ok(());
            }
            let size = digits(size as f64);
            let limit = digits(limit as f64);
            Err(format!("the text has {size} {unit}, and only {limit} fit; split it into several"))
        };
        check_size(text.lines().count(), self.lines, "lines")?;
        check_size(text.len(), self.bytes, "bytes")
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
