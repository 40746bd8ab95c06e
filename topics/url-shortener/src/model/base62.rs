//! Numbers written with digits and letters.

pub const BASE: u64 = 62;

/// Libraries disagree on which letters come first, so the same number has two spellings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Alphabet {
    LowerFirst,
    UpperFirst,
}

impl Alphabet {
    fn characters(self) -> &'static [u8; BASE as usize] {
        match self {
            Alphabet::LowerFirst => {
                b"0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
            }
            Alphabet::UpperFirst => {
                b"0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
            }
        }
    }

    /// The character for the remainder of a division by 62.
    pub fn character(self, number: u64) -> char {
        self.characters()[(number % BASE) as usize].into()
    }

    /// Writes a number, with zeros in front if it has fewer than `width` characters.
    pub fn encode(self, mut number: u128, width: usize) -> String {
        let mut reversed = Vec::new();
        while number > 0 || reversed.len() < width.max(1) {
            reversed.push(self.character((number % u128::from(BASE)) as u64));
            number /= u128::from(BASE);
        }
        reversed.into_iter().rev().collect()
    }

    /// `None` for an empty text, a foreign character, or a number beyond 128 bits.
    pub fn decode(self, text: &str) -> Option<u128> {
        if text.is_empty() {
            return None;
        }
        let append = |number: u128, byte: u8| {
            let digit = self.characters().iter().position(|known| *known == byte)?;
            number.checked_mul(BASE.into())?.checked_add(digit as u128)
        };
        text.bytes().try_fold(0, append)
    }
}

/// How many keys have this many characters.
pub fn keys_of_length(length: u32) -> u64 {
    BASE.saturating_pow(length)
}
