//! ULIDs: 48 bits of time and 80 random bits, written as 26 characters.

use super::{Order, Refusal, low_bits, time_prefix};

pub const RANDOM_BITS: u32 = 80;
pub const LENGTH: usize = 26;
const BITS_PER_LETTER: usize = 5;
/// Crockford's base 32.
const ALPHABET: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";

pub fn unix_ms(ulid: u128) -> u64 {
    (ulid >> RANDOM_BITS) as u64
}

pub fn text(ulid: u128) -> String {
    let letter_at = |place: usize| {
        let digit = (ulid >> (BITS_PER_LETTER * place)) as usize % ALPHABET.len();
        char::from(ALPHABET[digit])
    };
    (0..LENGTH).rev().map(letter_at).collect()
}

/// Reads upper or lower case. `None` if the text is no ULID.
pub fn parse(text: &str) -> Option<u128> {
    // 26 letters hold 130 bits, so the first letter may use only three of its five.
    if text.len() != LENGTH || text.as_bytes().first()? > &b'7' {
        return None;
    }

    let mut ulid = 0;
    for letter in text.bytes() {
        let digit = ALPHABET.iter().position(|valid| *valid == letter.to_ascii_uppercase())?;
        ulid = (ulid << BITS_PER_LETTER) | digit as u128;
    }
    Some(ulid)
}

/// A generator of ULIDs.
#[derive(Clone, Debug, Hash)]
pub struct Ulid {
    order: Order,
    last: Option<u128>,
}

impl Ulid {
    pub fn new(order: Order) -> Ulid {
        Ulid { order, last: None }
    }

    /// Makes an id from the time and the lowest 80 bits of `random`. A monotonic generator whose
    /// clock has not advanced adds 1 to its last id instead, unless that would carry into the time.
    pub fn generate(&mut self, clock_ms: u64, random: u128) -> Result<u128, Refusal> {
        let ulid = match self.last {
            Some(last) if self.order == Order::Monotonic && clock_ms <= unix_ms(last) => {
                let is_random_part_full = last.trailing_ones() >= RANDOM_BITS;
                if is_random_part_full {
                    return Err(Refusal::UsedUp);
                }
                last + 1
            }
            _ => time_prefix(clock_ms)? | low_bits(random, RANDOM_BITS),
        };
        self.last = Some(ulid);
        Ok(ulid)
    }
}
