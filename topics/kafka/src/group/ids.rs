//! Member ids that the coordinator generates, and the order in which Java's hash maps iterate over
//! ids. Kafka breaks ties by that order, for example when it chooses a group's leader.

use super::types::Id;
use crate::model::java;
use sim::random;

/// 2⁶⁴ divided by the golden ratio. Multiplying by it spreads similar numbers over all bits.
const GOLDEN_RATIO: u64 = 0x9e37_79b9_7f4a_7c15;

/// Generates a member id: `prefix` plus a random version 4 UUID. `serial` counts the ids that the
/// group has generated.
pub fn new_member_id(seed: u64, serial: u64, prefix: &str) -> Id {
    let mut stream = random::stream(seed ^ serial.wrapping_mul(GOLDEN_RATIO), "member id");

    // Six bits of a UUID are fixed: four for its version (4), and two for its variant (binary 10).
    let high = (stream.next_u64() & !0xf000) | 0x4000;
    let low = (stream.next_u64() & !(0b11 << 62)) | (0b10 << 62);

    // It is written as five groups of 8, 4, 4, 4 and 12 hexadecimal digits.
    let first = high >> 32;
    let second = (high >> 16) & 0xffff;
    let third = high & 0xffff;
    let fourth = low >> 48;
    let fifth = low & 0xffff_ffff_ffff;
    format!("{prefix}-{first:08x}-{second:04x}-{third:04x}-{fourth:04x}-{fifth:012x}").into()
}

/// The order in which a `java.util.HashMap` with this initial capacity iterates over ids. The
/// result has indices into `ids`, which lists the ids in the order of their insertion.
pub fn hash_map_order<'a>(ids: impl Iterator<Item = &'a Id>, capacity: u32) -> Vec<u32> {
    let mut table = java::Table::new(capacity);
    for id in ids {
        table.push(java::string_hash(id));
    }
    table.walk()
}

/// The same for Kafka's `TimelineHashMap` with this many buckets. The top bits of a multiplicative
/// hash choose a bucket, and a bucket is read from its end.
pub fn timeline_map_order<'a>(ids: impl Iterator<Item = &'a Id>, buckets: u32) -> Vec<u32> {
    let bucket_bits = buckets.max(2).ilog2();
    let bucket_of = |id: &Id| {
        // Java extends the sign when it widens the hash code to a `long`.
        let hash = i64::from(java::string_hash(id) as i32) as u64;
        hash.wrapping_mul(GOLDEN_RATIO) >> (64 - bucket_bits)
    };

    // The sort is stable, so the reversal puts the latest id of each bucket first.
    let mut entries: Vec<(u64, u32)> = ids.map(bucket_of).zip(0..).collect();
    entries.reverse();
    sim::order::sort(&mut entries);
    entries.into_iter().map(|(_, index)| index).collect()
}
