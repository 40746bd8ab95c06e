//! The behaviour of Java that influences Kafka's results: comparing and hashing strings, and the
//! iteration order of hash maps.
//!
//! A Java hash map puts each key into a *bucket*, chosen by the key's hash code, and iterates
//! bucket by bucket. Only that order matters here, so a key is represented by its hash code alone.

use super::lists::list_at;
use sim::order;
use std::cmp::Ordering;

/// The initial number of buckets of `new HashMap<>()`.
pub(crate) const DEFAULT_CAPACITY: u32 = 16;
/// Java's `TREEIFY_THRESHOLD`: a bucket with this many keys is full.
const FULL_BUCKET: usize = 8;
/// Java's `MIN_TREEIFY_CAPACITY`: a smaller table doubles when a full bucket gets another key.
const MIN_BUCKETS_FOR_TREES: u32 = 64;

/// `String.hashCode`: 31·h + each UTF-16 unit, in 32 bits.
pub fn string_hash(text: &str) -> u32 {
    text.encode_utf16()
        .fold(0, |hash: u32, unit| hash.wrapping_mul(31).wrapping_add(u32::from(unit)))
}

/// `String.compareTo`: by UTF-16 units, which differs from the order of code points above U+D7FF.
pub fn compare(a: &str, b: &str) -> Ordering {
    a.encode_utf16().cmp(b.encode_utf16())
}

/// Sorts strings as `String.compareTo` does, and returns their indexes. Equal strings stay in the
/// order given.
pub fn sorted(texts: &[&str]) -> Vec<u32> {
    // This is a radix sort by four UTF-16 units at a time, from the end of the strings to their
    // beginning. Shorter strings are padded with zeros, so they come first.
    let encoded: Vec<Vec<u16>> = texts.iter().map(|text| text.encode_utf16().collect()).collect();

    // Each entry is a sort key and the index of a string. The least important key is the length,
    // which tells padding from real zeros.
    let mut entries: Vec<(u64, u32)> =
        encoded.iter().zip(0..).map(|(units, index)| (units.len() as u64, index)).collect();
    order::sort(&mut entries);

    let longest = texts.iter().map(|text| text.len()).max().unwrap_or(0);
    for chunk in (0..longest.div_ceil(4)).rev() {
        for (key, index) in &mut entries {
            *key = pack_four_units(list_at(&encoded, *index), chunk * 4);
        }
        order::sort(&mut entries);
    }
    entries.iter().map(|&(_, index)| index).collect()
}

/// The four UTF-16 units from `start` on as one number, padded with zeros.
fn pack_four_units(units: &[u16], start: usize) -> u64 {
    let mut packed = 0;
    for position in start..start + 4 {
        let unit = units.get(position).copied().unwrap_or(0);
        packed = (packed << 16) | u64::from(unit);
    }
    packed
}

/// The order in which `new HashMap<>()` iterates over keys with these hash codes, as indexes into
/// `hashes`. The keys are inserted in the order given, and all are different.
pub fn hash_map_order(hashes: &[u32]) -> Vec<u32> {
    let mut table = Table::new(DEFAULT_CAPACITY);
    for &hash in hashes {
        table.push(hash);
    }
    table.walk()
}

/// The initial capacity of a `java.util.HashSet` that is made from a collection of this size.
pub fn capacity_for_copy(size: usize) -> u32 {
    (size as u32 * 4 / 3 + 1).max(DEFAULT_CAPACITY)
}

/// The table of a `java.util.HashMap` or `HashSet` (JDK 8 to 25), as far as its iteration order
/// needs it: by bucket, and in a bucket by insertion.
///
/// Not covered: in a table of 64 or more, a bucket with nine keys becomes a tree, which reorders a
/// few of them. With random ids this happens in about one of 10 million buckets.
#[derive(Clone, Debug)]
pub struct Table {
    buckets: u32,
    hashes: Vec<u32>,
}

impl Table {
    /// An empty table with the capacity given to the constructor, or 16 by default.
    pub fn new(capacity: u32) -> Table {
        Table { buckets: capacity.max(1).next_power_of_two(), hashes: Vec::new() }
    }

    /// Inserts a key that is not in the table yet.
    pub fn push(&mut self, hash: u32) {
        if self.buckets < MIN_BUCKETS_FOR_TREES {
            let destination = bucket(hash, self.buckets);
            let is_in_destination = |other: &&u32| bucket(**other, self.buckets) == destination;
            if self.hashes.iter().filter(is_in_destination).count() >= FULL_BUCKET {
                self.buckets *= 2;
            }
        }

        self.hashes.push(hash);
        if self.hashes.len() as u64 > room(self.buckets) {
            self.buckets *= 2;
        }
    }

    /// The hash codes of all keys, in the order in which the keys were inserted.
    pub fn hashes(&self) -> &[u32] {
        &self.hashes
    }

    /// Removes the key at this index in insertion order.
    pub fn remove(&mut self, index: usize) {
        if index < self.hashes.len() {
            self.hashes.remove(index);
        }
    }

    /// The insertion index of the first key in Java's iteration order.
    pub fn first(&self) -> Option<u32> {
        let buckets = self.hashes.iter().map(|&hash| bucket(hash, self.buckets));
        buckets.zip(0..).min_by_key(|&(bucket, _)| bucket).map(|(_, index)| index)
    }

    /// The insertion indexes of all keys, in Java's iteration order.
    pub fn walk(&self) -> Vec<u32> {
        walk(&self.hashes, self.buckets)
    }
}

/// Sorts keys by their bucket in a hash table, and returns their indexes. Keys in the same bucket
/// stay in the order given. The number of buckets must be a power of two.
pub fn walk(hashes: &[u32], buckets: u32) -> Vec<u32> {
    let bucket_at = |index: &u32| u64::from(bucket(hashes[*index as usize], buckets));
    order::sorted_by_key(0..hashes.len() as u32, bucket_at)
}

/// The number of buckets of a `java.util.HashMap` with this initial capacity after `size`
/// insertions.
pub fn buckets(capacity: u32, size: usize) -> u32 {
    let mut buckets = capacity.max(1).next_power_of_two();
    while size as u64 > room(buckets) {
        buckets *= 2;
    }
    buckets
}

/// How many keys fit into a Java hash table with this many buckets before it doubles.
pub fn room(buckets: u32) -> u64 {
    u64::from(buckets) * 3 / 4
}

/// Java mixes the high half of a hash code into the low half, and then takes the lowest bits.
fn bucket(hash: u32, buckets: u32) -> u32 {
    (hash ^ (hash >> 16)) & (buckets - 1)
}

/// A topic's id (`org.apache.kafka.common.Uuid`): two 64-bit numbers, written as base64 for URLs
/// without padding.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Uuid {
    pub high: u64,
    pub low: u64,
}

impl Uuid {
    /// Reads an id from 22 characters of base64 for URLs.
    pub fn parse(text: &str) -> Option<Uuid> {
        if text.len() != 22 {
            return None;
        }
        let digit = |byte: u8| match byte {
            b'A'..=b'Z' => Some(byte - b'A'),
            b'a'..=b'z' => Some(byte - b'a' + 26),
            b'0'..=b'9' => Some(byte - b'0' + 52),
            b'-' => Some(62),
            b'_' => Some(63),
            _ => None,
        };
        // The 22 characters have 132 bits, but an id has only 128, so the last four bits are not
        // used.
        let (last, head) = text.as_bytes().split_last()?;
        let mut bits = 0u128;
        for &byte in head {
            bits = (bits << 6) | u128::from(digit(byte)?);
        }
        bits = (bits << 2) | u128::from(digit(*last)? >> 4);
        Some(Uuid { high: (bits >> 64) as u64, low: bits as u64 })
    }

    /// The id as Kafka writes it.
    pub fn text(self) -> String {
        const DIGITS: &[u8; 64] =
            b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
        // Each character has the six highest bits that are left. The last is padded with zeros.
        let mut bits = (u128::from(self.high) << 64) | u128::from(self.low);
        let mut text = String::new();
        for _ in 0..22 {
            let highest_six = (bits >> 122) as usize;
            text.push(DIGITS.get(highest_six).map_or('A', |&byte| char::from(byte)));
            bits <<= 6;
        }
        text
    }

    /// The hash code that Java's `Uuid.hashCode` computes.
    pub fn hash(self) -> u32 {
        let both = self.high ^ self.low;
        (both >> 32) as u32 ^ both as u32
    }
}

/// `Uuid.compareTo` compares both halves as signed numbers.
impl Ord for Uuid {
    fn cmp(&self, other: &Uuid) -> Ordering {
        (self.high as i64, self.low as i64).cmp(&(other.high as i64, other.low as i64))
    }
}

impl PartialOrd for Uuid {
    fn partial_cmp(&self, other: &Uuid) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}
