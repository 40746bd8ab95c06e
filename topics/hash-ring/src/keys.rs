//! The keys of a run: examples generated from the seed, or the user's own keys.

use crate::model::next_prime;
use sim::random;
use std::rc::Rc;

/// A list of keys, stored in one buffer to avoid an allocation per key.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct KeySet {
    /// The bytes of all keys, one key after the other.
    bytes: Vec<u8>,
    /// For each key, the index in `bytes` at which it ends.
    ends: Vec<u32>,
}

impl KeySet {
    pub fn push(&mut self, key: &[u8]) {
        self.bytes.extend_from_slice(key);
        self.ends.push(self.bytes.len() as u32);
    }

    pub fn len(&self) -> usize {
        self.ends.len()
    }

    pub fn is_empty(&self) -> bool {
        self.ends.is_empty()
    }

    pub fn get(&self, id: u32) -> &[u8] {
        let id = id as usize;
        let from = if id == 0 { 0 } else { self.ends.get(id - 1).copied().unwrap_or(0) as usize };
        let to = self.ends.get(id).copied().unwrap_or(0) as usize;
        self.bytes.get(from..to).unwrap_or_default()
    }

    pub fn text(&self, id: u32) -> String {
        String::from_utf8_lossy(self.get(id)).into_owned()
    }

    pub fn iter(&self) -> impl Iterator<Item = &[u8]> {
        (0..self.len() as u32).map(|id| self.get(id))
    }

    /// The first `n` keys.
    pub fn truncated(&self, n: usize) -> KeySet {
        let ends = self.ends.get(..n).unwrap_or(&self.ends).to_vec();
        let bytes = self
            .bytes
            .get(..ends.last().copied().unwrap_or(0) as usize)
            .unwrap_or_default()
            .to_vec();
        KeySet { bytes, ends }
    }
}

/// Generates `n` different keys that look like those of applications: `user:8812`, `cart:1047`.
pub fn generate_keys(n: u32, seed: u64) -> Rc<KeySet> {
    let mut random_numbers = random::stream(seed, "keys");
    let range = u64::from(next_prime((n.saturating_mul(9)).max(9_000)));
    let step = 1 + u64::from(random_numbers.next_u32()) % (range - 1);
    let mut at = u64::from(random_numbers.next_u32()) % range;
    let mut keys = KeySet::default();
    for _ in 0..n {
        // `range` is prime, so a fixed step visits every number once before it cycles, and no key
        // repeats.
        at = (at + step) % range;
        let kind = ["user", "cart", "post", "img"][random_numbers.below(4) as usize];
        keys.push(format!("{kind}:{at}").as_bytes());
    }
    Rc::new(keys)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_two_keys_are_the_same() {
        for n in [10, 1_000, 20_000] {
            let keys = generate_keys(n, 7);
            let all: std::collections::BTreeSet<&[u8]> = keys.iter().collect();
            assert_eq!(all.len(), n as usize);
        }
    }
}
