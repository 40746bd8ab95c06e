//! The random parts of an exam's address: the secret that only the teacher has, and the seal of the
//! students' answers.

use sha2::{Digest, Sha256};
use std::fmt;

const DIGITS: usize = 32;

/// 128 random bits, which are too many to try.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Secret(pub u128);

impl Secret {
    /// `name` is the part's key in the address.
    pub fn read(name: &str, text: &str) -> Result<Secret, String> {
        let is_whole = text.len() == DIGITS && text.bytes().all(|digit| digit.is_ascii_hexdigit());
        match u128::from_str_radix(text, 16) {
            Ok(bits) if is_whole => Ok(Secret(bits)),
            _ => Err(format!(
                "the {name} must have {DIGITS} hexadecimal digits; copy the whole address"
            )),
        }
    }

    /// A number that reveals neither the secret nor the number for another `purpose`. This takes
    /// SHA-256, because `sim::digest` can be reversed.
    pub fn derive(self, purpose: &str) -> u64 {
        let hash = Sha256::digest(format!("{self} {purpose}"));
        // The first eight bytes, big-endian.
        hash.iter().take(size_of::<u64>()).fold(0, |number, byte| number << 8 | u64::from(*byte))
    }
}

impl fmt::Display for Secret {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        write!(formatter, "{:0DIGITS$x}", self.0)
    }
}
