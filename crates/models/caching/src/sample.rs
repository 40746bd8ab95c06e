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
    let mut numbers = vec![Key::MAX; keys.max(1) as usize];
    let mut chance = stream(seed, "cache sample");
    let mut known = 0;
    let one = |_| {
        let rank = popularity.key(chance.unit()) as usize;
        let Some(number) = numbers.get_mut(rank) else { return 0 };
        if *number == Key::MAX {
            *number = known;
            known += 1;
        }
        *number
    };
    let trace = (0..requests).map(one).collect();
    (trace, u64::from(known))
}
