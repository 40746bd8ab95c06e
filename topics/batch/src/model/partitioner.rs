//! The hash partitioning of Spark SQL, for a key of type string.

const SEED: u32 = 42;

/// The reducer that gets a key. The empty key represents NULL, whose hash is the seed.
pub fn reducer_of(key: &str, reducers: usize) -> usize {
    let hash = if key.is_empty() { SEED } else { spark_murmur3(key.as_bytes()) };
    (hash as i32).rem_euclid(reducers.max(1) as i32) as usize
}

/// Unlike standard MurmurHash3, Spark mixes each of the last bytes as a whole block, with its sign.
fn spark_murmur3(bytes: &[u8]) -> u32 {
    let (blocks, tail) = bytes.as_chunks::<4>();
    let words = blocks
        .iter()
        .map(|block| u32::from_le_bytes(*block))
        .chain(tail.iter().map(|byte| *byte as i8 as u32));
    let mut hash = words.fold(SEED, |hash, word| {
        let mixed = word.wrapping_mul(0xcc9e_2d51).rotate_left(15).wrapping_mul(0x1b87_3593);
        (hash ^ mixed).rotate_left(13).wrapping_mul(5).wrapping_add(0xe654_6b64)
    });
    hash ^= bytes.len() as u32;
    hash = (hash ^ hash >> 16).wrapping_mul(0x85eb_ca6b);
    hash = (hash ^ hash >> 13).wrapping_mul(0xc2b2_ae35);
    hash ^ hash >> 16
}
