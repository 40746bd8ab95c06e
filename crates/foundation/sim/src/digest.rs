//! A hash that is the same on every machine. `usize` is widened to 64 bits, because its width
//! differs between machines.

use std::hash::{Hash, Hasher};
use xxhash_rust::xxh64::Xxh64;

/// A list of numbers takes as much memory as it supplies bytes. Single fields take about this many
/// times as much, with their padding, the pointers to them, and the room for other variants of
/// their enum.
const FIELD_FACTOR: u64 = 3;

/// One type for both jobs, so that each `Hash` implementation is compiled once.
enum PortableHasher {
    Digest(Xxh64),
    Length(u64),
}

impl Hasher for PortableHasher {
    fn finish(&self) -> u64 {
        match self {
            PortableHasher::Digest(state) => state.digest(),
            PortableHasher::Length(bytes) => *bytes,
        }
    }
    fn write(&mut self, bytes: &[u8]) {
        match self {
            PortableHasher::Digest(state) => state.update(bytes),
            PortableHasher::Length(length) if bytes.len() <= size_of::<u64>() => {
                *length += FIELD_FACTOR * bytes.len() as u64
            }
            PortableHasher::Length(length) => *length += bytes.len() as u64,
        }
    }
    fn write_u16(&mut self, n: u16) {
        self.write(&n.to_le_bytes());
    }
    fn write_u32(&mut self, n: u32) {
        self.write(&n.to_le_bytes());
    }
    fn write_u64(&mut self, n: u64) {
        self.write(&n.to_le_bytes());
    }
    fn write_usize(&mut self, n: usize) {
        self.write_u64(n as u64);
    }
    fn write_i64(&mut self, n: i64) {
        self.write_u64(n as u64);
    }
    fn write_isize(&mut self, n: isize) {
        self.write_u64(n as i64 as u64);
    }
}

/// The xxHash64 of the data that the value's `Hash` implementation supplies.
pub fn digest<T: Hash + ?Sized>(value: &T) -> u64 {
    let mut hasher = PortableHasher::Digest(Xxh64::new(0));
    value.hash(&mut hasher);
    hasher.finish()
}

/// Estimates the memory that a copy of a value takes with all its lists, from what its `Hash`
/// implementation supplies. Parts that are shared count as if they were not.
pub fn estimated_bytes<T: Hash + ?Sized>(value: &T) -> usize {
    let mut hasher = PortableHasher::Length(0);
    value.hash(&mut hasher);
    usize::try_from(hasher.finish()).unwrap_or(usize::MAX)
}
