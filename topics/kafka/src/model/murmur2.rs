//! The partition of a record with a key (Kafka 4.3: `Utils.murmur2`,
//! `BuiltInPartitioner.partitionForKey`).

/// MurmurHash2 (Appleby 2008), 32 bits, as Kafka computes it: seed 0x9747b28c, blocks read
/// little-endian.
pub fn murmur2(bytes: &[u8]) -> u32 {
    const SEED: u32 = 0x9747_b28c;
    const MULTIPLIER: u32 = 0x5bd1_e995;

    // A length in Java is a 32-bit int, so the cast to `u32` does not truncate the length of any
    // key that Kafka can have.
    let mut hash = SEED ^ bytes.len() as u32;

    // Mix in four bytes at a time, and then the up to three that are left.
    let (blocks, tail) = bytes.as_chunks::<4>();
    for &block in blocks {
        let word = u32::from_le_bytes(block).wrapping_mul(MULTIPLIER);
        let mixed = (word ^ (word >> 24)).wrapping_mul(MULTIPLIER);
        hash = hash.wrapping_mul(MULTIPLIER) ^ mixed;
    }
    if !tail.is_empty() {
        let word = tail.iter().rev().fold(0, |word, &byte| (word << 8) | u32::from(byte));
        hash = (hash ^ word).wrapping_mul(MULTIPLIER);
    }

    // The final mix lets the last bytes affect all bits.
    hash = (hash ^ (hash >> 13)).wrapping_mul(MULTIPLIER);
    hash ^ (hash >> 15)
}

/// Makes a hash positive by keeping its lowest 31 bits. Kafka does this instead of calling
/// `Math.abs`.
pub fn to_positive(hash: u32) -> u32 {
    hash & 0x7fff_ffff
}

/// The partition that a record with this key goes to, if its topic has `partitions` partitions. The
/// result is 0 if there are none.
pub fn partition_for_key(key: &[u8], partitions: u32) -> u32 {
    to_positive(murmur2(key)).checked_rem(partitions).unwrap_or(0)
}
