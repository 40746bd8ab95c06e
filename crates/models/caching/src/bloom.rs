//! A Bloom filter: a set membership test with false positives but no false negatives. Adding a key
//! sets a few bits that its hash chooses. A key may be in the set if all of its bits are set.

use super::Key;
use xxhash_rust::xxh64::xxh64;

const MAX_BITS: u64 = 1 << 32;
const MAX_HASHES: u32 = 30;

#[derive(Clone, Debug, Hash)]
pub struct Bloom {
    /// The bits, 64 in each word.
    words: Vec<u64>,
    bits: u64,
    hashes: u32,
}

impl Bloom {
    /// Creates a filter for this many keys, with this many bits for each key. The number of hash
    /// functions is bits × ln 2, rounded, which gives the fewest false positives.
    pub fn new(keys: u64, bits_per_key: u32) -> Bloom {
        let bits = keys.max(1).saturating_mul(u64::from(bits_per_key.max(1))).min(MAX_BITS);
        let hashes = (f64::from(bits_per_key) * std::f64::consts::LN_2 + 0.5) as u32;
        let words = vec![0; bits.div_ceil(64) as usize];
        Bloom { words, bits, hashes: hashes.clamp(1, MAX_HASHES) }
    }

    /// The key's bit positions, derived from the two halves of one hash (double hashing; Kirsch &
    /// Mitzenmacher 2006).
    fn positions(&self, key: Key) -> impl Iterator<Item = u64> + use<> {
        let start = xxh64(&key.to_le_bytes(), 0);
        let stride = start.rotate_left(32) | 1;
        let bits = self.bits;
        (0..u64::from(self.hashes)).map(move |i| start.wrapping_add(i.wrapping_mul(stride)) % bits)
    }

    pub fn add(&mut self, key: Key) {
        for bit in self.positions(key) {
            if let Some(word) = self.words.get_mut((bit / 64) as usize) {
                *word |= 1 << (bit % 64);
            }
        }
    }

    /// Whether the key may have been added. `false` means that it certainly was not.
    pub fn may_have(&self, key: Key) -> bool {
        self.positions(key).all(|bit| self.is_set(bit))
    }

    /// The size of the filter.
    pub fn bits(&self) -> u64 {
        self.bits
    }

    pub fn is_set(&self, bit: u64) -> bool {
        self.words.get((bit / 64) as usize).is_some_and(|word| word & (1 << (bit % 64)) != 0)
    }

    /// The number of hash functions.
    pub fn hashes(&self) -> u32 {
        self.hashes
    }

    /// The expected share of false positives after `keys` were added: (1 − e^(−kn/m))^k.
    pub fn false_positives(&self, keys: u64) -> f64 {
        let hashes = f64::from(self.hashes);
        let share_of_set_bits = 1.0 - libm::exp(-hashes * keys as f64 / self.bits as f64);
        libm::pow(share_of_set_bits, hashes)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn there_are_no_false_negatives_and_as_many_false_positives_as_expected() {
        for (bits_per_key, hashes) in [(1, 1), (4, 3), (8, 6), (10, 7), (16, 11)] {
            let mut bloom = Bloom::new(10_000, bits_per_key);
            assert_eq!(bloom.hashes(), hashes);
            for key in 0..10_000 {
                bloom.add(key);
            }
            assert!((0..10_000).all(|key| bloom.may_have(key)));

            let false_positives = (10_000..210_000).filter(|key| bloom.may_have(*key)).count();
            let measured = false_positives as f64 / 200_000.0;
            let expected = bloom.false_positives(10_000);
            assert!(
                (measured - expected).abs() < 0.1 * expected + 5e-4,
                "{bits_per_key}: {measured} for {expected}"
            );
        }
    }

    #[test]
    fn a_filter_for_no_keys_or_with_no_bits_still_works() {
        for (keys, bits_per_key) in [(0, 0), (0, 9), (1, 0), (3, 1)] {
            let mut bloom = Bloom::new(keys, bits_per_key);
            assert!(!bloom.may_have(7));
            bloom.add(7);
            assert!(bloom.may_have(7));
        }
    }
}
