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

    /// The key with this id, which is its index in the list. Empty if there is no such key.
    pub fn get(&self, id: u32) -> &[u8] {
        let id = id as usize;
        let Some(&end) = self.ends.get(id) else { return &[] };
        let start = self.bytes_in_first(id);
        self.bytes.get(start..end as usize).unwrap_or_default()
    }

    /// The total length of the first `count` keys, or of all if there are fewer.
    fn bytes_in_first(&self, count: usize) -> usize {
        let ends = self.ends.get(..count).unwrap_or(&self.ends);
        ends.last().map_or(0, |end| *end as usize)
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
        let bytes = self.bytes.get(..self.bytes_in_first(n)).unwrap_or_default().to_vec();
        KeySet { bytes, ends }
    }
}

/// Generates `n` different keys that look like an application's keys: `user:8812`, `cart:1047`.
pub fn generate_keys(n: u32, seed: u64) -> Rc<KeySet> {
    // The keys' numbers are below `modulus`. It is prime, so a fixed step visits every number once
    // before it cycles, and no key repeats.
    let mut random_numbers = random::stream(seed, "keys");
    let modulus = u64::from(next_prime(n.saturating_mul(9).max(9_000)));
    let step = 1 + u64::from(random_numbers.next_u32()) % (modulus - 1);
    let mut number = u64::from(random_numbers.next_u32()) % modulus;

    let mut keys = KeySet::default();
    for _ in 0..n {
        number = (number + step) % modulus;
        let prefix = ["user", "cart", "post", "img"][random_numbers.below(4) as usize];
        keys.push(format!("{prefix}:{number}").as_bytes());
    }
    Rc::new(keys)
}
