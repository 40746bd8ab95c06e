//! A synthetic trace for benchmarks.

use super::Key;
use sim::random::stream;
use sim::zipf::Table;

/// The size of the benchmark's trace: a million requests for at most 100,000 keys. The popularity
/// of the keys follows Zipf's law with exponent 1.
pub const REQUESTS: u32 = 1_000_000;
pub const KEYS: u32 = 100_000;

/// Random requests whose popularity follows Zipf's law. Keys are numbered in the order in which
/// they first appear. The second result is the number of different keys.
pub fn zipf(requests: u32, keys: u32, exponent: f64, seed: u64) -> (Vec<Key>, u64) {
    let popularity = Table::new(keys, exponent);
    let mut random = stream(seed, "cache sample");
    let mut key_by_rank: Vec<Option<Key>> = vec![None; keys.max(1) as usize];
    let mut keys_seen = 0;

    let mut trace = Vec::with_capacity(requests as usize);
    for _ in 0..requests {
        let rank = popularity.key(random.unit()) as usize;
        let key = match key_by_rank.get_mut(rank) {
            Some(Some(key)) => *key,
            Some(unassigned) => {
                let key = keys_seen;
                *unassigned = Some(key);
                keys_seen += 1;
                key
            }
            // The table returns no rank beyond its keys.
            None => 0,
        };
        trace.push(key);
    }
    (trace, u64::from(keys_seen))
}
