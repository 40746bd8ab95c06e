//! Samplers of the Zipf distribution, in which a few keys get most of the requests: key number `k`,
//! counted from 0, is requested in proportion to 1 / (k + 1)^exponent.
//!
//! Each sampler's `key` turns a quantile from 0 to 1, such as a random `Stream::unit`, into a key.
//! The samplers trade memory for precision and round differently, so a simulation's run changes if
//! it switches to another one. [`Table`] is the usual choice.

use std::rc::Rc;

/// How often a key is requested, relative to key 0.
pub fn weight(key: u32, exponent: f64) -> f64 {
    libm::pow(f64::from(key) + 1.0, -exponent)
}

/// The exact distribution, with a number in memory for each key.
pub struct Table {
    /// For each key, its weight added to the weights of the keys before it.
    sums: Vec<f64>,
}

impl Table {
    pub fn new(keys: u32, exponent: f64) -> Table {
        let mut sums = Vec::with_capacity(keys as usize);
        let mut sum = 0.0;
        for key in 0..keys {
            sum += weight(key, exponent);
            sums.push(sum);
        }
        Table { sums }
    }

    pub fn key(&self, quantile: f64) -> u32 {
        let last_key = self.sums.len().saturating_sub(1) as u32;
        self.keys_within(quantile * self.total()).min(last_key)
    }

    fn total(&self) -> f64 {
        self.sums.last().copied().unwrap_or(0.0)
    }

    /// How many of the first keys have at most this weight together.
    fn keys_within(&self, weight: f64) -> u32 {
        self.sums.partition_point(|sum| *sum <= weight) as u32
    }
}

/// A table whose weights are rounded down to billionths of the first one. Unlike a [`Table`], it
/// can be part of a simulation's state: it has a hash, and is cheap to clone.
#[derive(Clone, Hash)]
pub struct IntegerTable {
    /// For each key, its weight added to the weights of the keys before it.
    sums: Rc<[u64]>,
}

impl IntegerTable {
    pub fn new(keys: u32, exponent: f64) -> IntegerTable {
        const FIRST_WEIGHT: f64 = 1e9;
        let mut sum = 0;
        let sums = (0..keys).map(|key| {
            sum += (FIRST_WEIGHT * weight(key, exponent)) as u64;
            sum
        });
        IntegerTable { sums: sums.collect() }
    }

    pub fn key(&self, quantile: f64) -> u32 {
        let total = self.sums.last().map_or(0.0, |total| *total as f64);
        let weight = (quantile * total) as u64;
        self.sums.partition_point(|sum| *sum < weight) as u32
    }
}

/// For millions of keys. The most popular ones, the head, are in a table. For the others, the tail,
/// an integral approximates the sum of the weights.
pub struct WithTail {
    keys: u32,
    exponent: f64,
    head: Table,
    /// The value of the integral where the tail begins.
    tail_start: f64,
    /// The weight of all keys together.
    total: f64,
}

impl WithTail {
    const HEAD_KEYS: u32 = 128;

    pub fn new(keys: u32, exponent: f64) -> WithTail {
        let keys = keys.max(1);
        let head_keys = keys.min(Self::HEAD_KEYS);
        let head = Table::new(head_keys, exponent);
        let tail_start = integral(head_keys, exponent);
        let total = head.total() + (integral(keys, exponent) - tail_start);
        WithTail { keys, exponent, head, tail_start, total }
    }

    pub fn key(&self, quantile: f64) -> u32 {
        let weight = quantile * self.total;
        let weight_in_tail = weight - self.head.total();
        let key = if weight_in_tail < 0.0 {
            self.head.keys_within(weight)
        } else {
            inverse_integral(self.tail_start + weight_in_tail, self.exponent)
        };
        key.min(self.keys - 1)
    }

    /// The number of keys.
    pub fn keys(&self) -> u32 {
        self.keys
    }

    /// The probability that a request is for this key.
    pub fn chance(&self, key: u32) -> f64 {
        weight(key, self.exponent) / self.total
    }

    /// The probability that a request is for one of the keys before this one.
    pub fn quantile(&self, key: u32) -> f64 {
        let Some(previous_key) = key.checked_sub(1) else { return 0.0 };
        let weight_before = match self.head.sums.get(previous_key as usize) {
            Some(sum) => *sum,
            None => self.total - integral(self.keys, self.exponent) + integral(key, self.exponent),
        };
        weight_before / self.total
    }
}

/// The integral of the weights up to the end of this many keys, apart from a constant. A key's rank
/// is its number plus 1, and the key covers the range from rank − ½ to rank + ½.
fn integral(keys: u32, exponent: f64) -> f64 {
    let rank = f64::from(keys) + 0.5;
    let power = 1.0 - exponent;
    if power == 0.0 { libm::log(rank) } else { libm::pow(rank, power) / power }
}

/// The key within which [`integral`] reaches this value.
fn inverse_integral(value: f64, exponent: f64) -> u32 {
    let power = 1.0 - exponent;
    let rank = if power == 0.0 { libm::exp(value) } else { libm::pow(value * power, 1.0 / power) };
    (rank - 0.5) as u32
}

/// Roughly the distribution with exponent 1, without any table: each doubling of the rank is
/// equally likely.
pub struct LogUniform {
    keys: u32,
    log_range: f64,
}

impl LogUniform {
    pub fn new(keys: u32) -> LogUniform {
        let keys = keys.max(1);
        LogUniform { keys, log_range: libm::log(f64::from(keys) + 1.0) }
    }

    pub fn key(&self, quantile: f64) -> u32 {
        let rank = libm::exp(self.log_range * quantile) as u32;
        rank.clamp(1, self.keys) - 1
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEYS: u32 = 1_000;

    /// Checks the share of evenly spaced quantiles that lead to the first 1, 10, 500 and all keys.
    fn assert_is_zipf(key_at: &dyn Fn(f64) -> u32, exponent: f64, tolerance: f64) {
        let drawn: Vec<u32> = (0..=10_000).map(|step| key_at(f64::from(step) / 1e4)).collect();
        let weight_of_first = |keys: u32| -> f64 {
            (1..=keys).map(|rank| 1.0 / libm::pow(rank.into(), exponent)).sum()
        };

        for keys in [1, 10, 500, KEYS] {
            let share = drawn.iter().filter(|key| **key < keys).count() as f64 / drawn.len() as f64;
            let expected = weight_of_first(keys) / weight_of_first(KEYS);
            assert!((share - expected).abs() < tolerance, "{exponent}, {keys}: {share}");
        }
        assert!(drawn.iter().all(|key| *key < KEYS));
    }

    #[test]
    fn every_sampler_follows_the_distribution() {
        for exponent in [0.0, 0.7, 1.0, 2.0] {
            let table = Table::new(KEYS, exponent);
            assert_is_zipf(&|quantile| table.key(quantile), exponent, 0.001);
            let integers = IntegerTable::new(KEYS, exponent);
            assert_is_zipf(&|quantile| integers.key(quantile), exponent, 0.001);
            let with_tail = WithTail::new(KEYS, exponent);
            assert_is_zipf(&|quantile| with_tail.key(quantile), exponent, 0.001);
        }
        assert_is_zipf(&|quantile| LogUniform::new(KEYS).key(quantile), 1.0, 0.05);
    }

    #[test]
    fn without_keys_the_result_is_0() {
        assert_eq!(Table::new(0, 1.0).key(0.9), 0);
        assert_eq!(IntegerTable::new(0, 1.0).key(0.9), 0);
        assert_eq!(WithTail::new(0, 1.0).key(0.9), 0);
        assert_eq!(LogUniform::new(0).key(0.9), 0);
    }
}
