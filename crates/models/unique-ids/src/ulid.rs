//! ULIDs: 48 bits of time and 80 random bits, written as 26 characters.

use super::{Order, Refusal, low_bits, time_prefix};

pub const RANDOM_BITS: u32 = 80;
pub const LENGTH: usize = 26;
/// Crockford's base 32.
const ALPHABET: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";

pub fn unix_ms(ulid: u128) -> u64 {
    (ulid >> RANDOM_BITS) as u64
}

pub fn text(ulid: u128) -> String {
    (0..LENGTH)
        .rev()
        .map(|place| char::from(ALPHABET[(ulid >> (5 * place)) as usize % 32]))
        .collect()
}

/// Reads either case. `None` also if the text holds more than 128 bits.
pub fn parse(text: &str) -> Option<u128> {
    if text.len() != LENGTH || text.as_bytes().first()? > &b'7' {
        return None;
    }
    text.bytes().try_fold(0, |ulid: u128, letter| {
        Some(
            ulid << 5
                | ALPHABET.iter().position(|known| *known == letter.to_ascii_uppercase())? as u128,
        )
    })
}

#[derive(Clone, Debug, Hash)]
pub struct Ulid {
    order: Order,
    last: Option<u128>,
}

impl Ulid {
    pub fn new(order: Order) -> Ulid {
        Ulid { order, last: None }
    }

    /// Uses the lowest 80 bits of `random`, unless it adds 1 to the last id.
    pub fn generate(&mut self, clock_ms: u64, random: u128) -> Result<u128, Refusal> {
        let ulid = match self
            .last
            .filter(|last| self.order == Order::Monotonic && clock_ms <= unix_ms(*last))
        {
            Some(last) if last.trailing_ones() >= RANDOM_BITS => return Err(Refusal::UsedUp),
            Some(last) => last + 1,
            None => time_prefix(clock_ms)? | low_bits(random, RANDOM_BITS),
        };
        self.last = Some(ulid);
        Ok(ulid)
    }
}
