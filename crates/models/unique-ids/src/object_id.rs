//! MongoDB's ObjectIds: the time in seconds, a random value that each process draws once, and a
//! counter.

use super::low_bits;

pub const TIME_BITS: u32 = 32;
pub const PROCESS_BITS: u32 = 40;
pub const COUNTER_BITS: u32 = 24;
const LENGTH: usize = 24;

/// Reads 24 hexadecimal digits.
pub fn parse(text: &str) -> Option<u128> {
    let is_hex = text.len() == LENGTH && text.bytes().all(|digit| digit.is_ascii_hexdigit());
    if !is_hex {
        return None;
    }
    u128::from_str_radix(text, 16).ok()
}

pub fn text(id: u128) -> String {
    format!("{:08x}{:016x}", (id >> 64) as u32, id as u64)
}

pub fn unix_ms(id: u128) -> i64 {
    low_bits(id >> (PROCESS_BITS + COUNTER_BITS), TIME_BITS) as i64 * 1_000
}

/// The random value of the process that made the id.
pub fn process(id: u128) -> u64 {
    low_bits(id >> COUNTER_BITS, PROCESS_BITS) as u64
}
