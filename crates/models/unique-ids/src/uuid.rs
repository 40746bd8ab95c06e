//! UUIDs, as RFC 9562 defines them. A UUID is a `u128` whose most significant byte is written
//! first. Its fields, with their widths in bits, are:
//!
//! ```text
//!      48                            4        12         2        62
//! v1   time_low (32), time_mid (16)  version  time_high  variant  clock sequence, node
//! v6   time_high, time_mid           version  time_low   variant  clock sequence, node
//! v4   random                        version  random     variant  random
//! v7   Unix time in ms               version  counter    variant  counter (20), random (42)
//! ```
//!
//! The last row is what [`UuidV7`] generates. The RFC also allows random bits in place of the
//! counter.

use super::{Order, Refusal, low_bits, time_prefix};

/// How many bits of a UUIDv4 are random.
pub const RANDOM_BITS: u32 = 122;
const VERSION_SHIFT: u32 = 76;
const VERSION_MASK: u128 = 0xf;
const VARIANT_SHIFT: u32 = 62;
const VARIANT_MASK: u128 = 0b11;
const RFC_VARIANT: u128 = 0b10;
const TICKS_PER_MS: u64 = 10_000;
/// Versions 1 and 6 count in steps of 100 ns from 15 October 1582, which is this long before 1970.
const GREGORIAN_MS: u64 = 12_219_292_800_000;

/// Overwrites the version and the variant in `bits`.
fn with_version(bits: u128, version: u128) -> u128 {
    let both_fields = (VERSION_MASK << VERSION_SHIFT) | (VARIANT_MASK << VARIANT_SHIFT);
    (bits & !both_fields) | (version << VERSION_SHIFT) | (RFC_VARIANT << VARIANT_SHIFT)
}

pub fn v4(random: u128) -> u128 {
    with_version(random, 4)
}

/// `None` if the UUID is not of the variant that RFC 9562 describes.
pub fn version(uuid: u128) -> Option<u8> {
    let variant = (uuid >> VARIANT_SHIFT) & VARIANT_MASK;
    let version = (uuid >> VERSION_SHIFT) & VERSION_MASK;
    (variant == RFC_VARIANT).then_some(version as u8)
}

/// The time in a UUID of version 1 or 6, in steps of 100 ns.
pub fn ticks(uuid: u128) -> Option<u64> {
    let field = |shift: u32, bits: u32| low_bits(uuid >> shift, bits) as u64;
    match version(uuid)? {
        1 => {
            let low = field(96, 32);
            let middle = field(80, 16);
            let high = field(64, 12);
            Some((high << 48) | (middle << 32) | low)
        }
        6 => {
            let high_and_middle = field(80, 48);
            let low = field(64, 12);
            Some((high_and_middle << 12) | low)
        }
        _ => None,
    }
}

/// The time in a UUID of version 1, 6 or 7. It is negative before 1970.
pub fn unix_ms(uuid: u128) -> Option<i64> {
    match version(uuid)? {
        7 => Some((uuid >> 80) as i64),
        _ => Some((ticks(uuid)? / TICKS_PER_MS) as i64 - GREGORIAN_MS as i64),
    }
}

pub fn text(uuid: u128) -> String {
    let mut text = format!("{:016x}{:016x}", (uuid >> 64) as u64, uuid as u64);

    // From right to left, so that a hyphen does not move the remaining places.
    for place in [20, 16, 12, 8] {
        text.insert(place, '-');
    }
    text
}

/// Reads 32 hexadecimal digits, with all four hyphens or with none.
pub fn parse(text: &str) -> Option<u128> {
    let is_grouped = text.split('-').map(str::len).eq([8, 4, 4, 4, 12]);
    if !is_grouped && (text.len() != 32 || text.contains('-')) {
        return None;
    }

    let mut uuid = 0;
    for digit in text.chars().filter(|letter| *letter != '-') {
        uuid = (uuid << 4) | u128::from(digit.to_digit(16)?);
    }
    Some(uuid)
}

/// A generator of UUIDv7 with a counter of 32 bits after the time (RFC 9562, section 6.2, method
/// 1), as in npm's `uuid`.
#[derive(Clone, Debug, Hash)]
pub struct UuidV7 {
    order: Order,
    /// The time and the counter of the last id.
    last: Option<(u64, u32)>,
}

impl UuidV7 {
    pub fn new(order: Order) -> UuidV7 {
        UuidV7 { order, last: None }
    }

    /// Makes an id when the clock shows this Unix time. `random` supplies the id's lowest 42 bits,
    /// and the first value of a new counter.
    pub fn generate(&mut self, clock_ms: u64, random: u128) -> Result<u128, Refusal> {
        let (unix_ms, counter) = match self.last {
            Some((last_ms, counter)) if self.order == Order::Monotonic && clock_ms <= last_ms => {
                match counter.checked_add(1) {
                    Some(next) => (last_ms, next),
                    // The counter is used up, so the id borrows the next millisecond.
                    None => (last_ms + 1, 0),
                }
            }
            // The counter begins in the lower half of its range, so that it has room to grow.
            _ => (clock_ms, low_bits(random >> 48, 31) as u32),
        };
        let time = time_prefix(unix_ms)?;
        self.last = Some((unix_ms, counter));

        // The variant lies between the counter's upper 12 bits and its lower 20.
        let counter_high = u128::from(counter >> 20) << 64;
        let counter_low = low_bits(counter.into(), 20) << 42;
        Ok(with_version(time | counter_high | counter_low | low_bits(random, 42), 7))
    }
}
