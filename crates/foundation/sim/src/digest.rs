//! Two uses of a value's `Hash` implementation: a hash that is the same on every machine, and an
//! estimate of the memory that the value takes.

use std::hash::{Hash, Hasher};
use xxhash_rust::xxh64::Xxh64;

/// How many bytes of memory are assumed for each byte of a single field that is hashed. The factor
/// covers the field's padding, the pointers to it, and the room for other variants of its enum. A
/// list of numbers is hashed in one piece and has no such overhead.
const FIELD_FACTOR: u64 = 3;

/// One type for both uses, so that each `Hash` implementation is compiled only once.
enum PortableHasher {
    Digest(Xxh64),
    EstimatedBytes(u64),
}

impl Hasher for PortableHasher {
    fn finish(&self) -> u64 {
        match self {
            PortableHasher::Digest(state) => state.digest(),
            PortableHasher::EstimatedBytes(total) => *total,
        }
    }

    fn write(&mut self, bytes: &[u8]) {
        match self {
            PortableHasher::Digest(state) => state.update(bytes),
            PortableHasher::EstimatedBytes(total) => {
                let is_single_field = bytes.len() <= size_of::<u64>();
                let factor = if is_single_field { FIELD_FACTOR } else { 1 };
                *total += factor * bytes.len() as u64;
            }
        }
    }

    // The default methods depend on the machine's byte order and on the width of `usize`. These
    // always write little-endian bytes, and widen `usize` to 64 bits.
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
    let mut hasher = PortableHasher::EstimatedBytes(0);
    value.hash(&mut hasher);
    usize::try_from(hasher.finish()).unwrap_or(usize::MAX)
}
