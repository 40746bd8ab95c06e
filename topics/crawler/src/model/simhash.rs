//! SimHash (Charikar 2002): similar texts get similar fingerprints.
//!
//! Each word is hashed, and each bit of the fingerprint is the majority of that bit over all words.
//! Changing a few words therefore flips only the bits whose vote was close.

use hashes::functions::md5;

pub const BITS: usize = 64;
/// Near-duplicates differ in at most this many bits.
pub const NEAR: u32 = 3;

/// The last 64 bits of a text's MD5.
pub fn hash(text: &str) -> u64 {
    let [_, _, high, low] = md5(text.as_bytes()).map(|word| u64::from(word.swap_bytes()));
    high << 32 | low
}

/// Whether a bit is 1. The highest bit has position 0.
pub fn is_set(hash: u64, position: usize) -> bool {
    (hash << position) >> (BITS - 1) == 1
}

/// For each bit, the words whose hash has a 1 there, less those with a 0.
pub fn votes(hashes: &[u64]) -> [i32; BITS] {
    std::array::from_fn(|bit| {
        hashes.iter().map(|hash| if is_set(*hash, bit) { 1 } else { -1 }).sum()
    })
}

/// The majority of each bit. A tie gives 0.
pub fn fingerprint(hashes: &[u64]) -> u64 {
    votes(hashes).iter().fold(0, |bits, lead| bits << 1 | u64::from(*lead > 0))
}
