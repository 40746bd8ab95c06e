//! Zipf's law: key number `k`, counted from 0, is asked for in proportion to 1 / (k + 1)^exponent.
//!
//! Each sampler turns a quantile from 0 to 1, such as `Stream::unit`, into a key. They trade memory
//! for precision and round differently, so a run changes if its topic takes another one. [`Table`]
//! is the usual choice.

use std::rc::Rc;

pub fn weight(key: u32, exponent: f64) -> f64 {
    libm::pow(f64::from(key) + 1.0, -exponent)
}

/// The exact law, with a number in memory for each key.
pub struct Table {
    /// For each key, its weight added to the weights of the keys before it.
    sums: Vec<f64>,
}

impl Table {
    pub fn new(keys: u32, exponent: f64) -> Table {
        let mut sum = 0.0;
        let add = |key| {
            sum += weight(key, exponent);
            sum
        };
        Table { sums: (0..keys).map(add).collect() }
    }

    pub fn key(&self, quantile: f64) -> u32 {
        self.keys_within(quantile * self.total()).min(self.sums.len().saturating_sub(1) as u32)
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
/// can be a part of a world: it has a hash, and is cheap to clone.
#[derive(Clone, Hash)]
pub struct IntegerTable {
    sums: Rc<[u64]>,
}

impl IntegerTable {
    pub fn new(keys: u32, exponent: f64) -> IntegerTable {
        const FIRST_WEIGHT: f64 = 1e9;
        let add = |sum: &mut u64, key| {
            *sum += (FIRST_WEIGHT * weight(key, exponent)) as u64;
            Some(*sum)
        };
        IntegerTable { sums: (0..keys).scan(0, add).collect() }
    }

    pub fn key(&self, quantile: f64) -> u32 {
        let weight = (quantile * self.sums.last().map_or(0.0, |total| *total as f64)) as u64;
        self.sums.partition_point(|sum| *sum < weight) as u32
    }
}

/// For millions of keys: a table for the most popular ones, and an integral for the others.
pub struct WithTail {
    keys: u32,
    exponent: f64,
    head: Table,
    /// The value of the integral where the tail begins.
    tail_start: f64,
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
        let in_tail = weight - self.head.total();
        let key = if in_tail < 0.0 {
            self.head.keys_within(weight)
        } else {
            let power = 1.0 - self.exponent;
            let integral = self.tail_start + in_tail;
            let rank = if power == 0.0 {
                libm::exp(integral)
            } else {
                libm::pow(integral * power, 1.0 / power)
            };
            (rank - 0.5) as u32
        };
        key.min(self.keys - 1)
    }

    pub fn keys(&self) -> u32 {
        self.keys
    }

    pub fn chance(&self, key: u32) -> f64 {
        weight(key, self.exponent) / self.total
    }

    /// The chance that a request asks for one of the keys before this one.
    pub fn quantile(&self, key: u32) -> f64 {
        let Some(last) = key.checked_sub(1) else { return 0.0 };
        let in_tail =
            || self.total - integral(self.keys, self.exponent) + integral(key, self.exponent);
        self.head.sums.get(last as usize).copied().unwrap_or_else(in_tail) / self.total
    }
}

/// The integral of the weights up to the end of this many keys, apart from a constant.
fn integral(keys: u32, exponent: f64) -> f64 {
    let rank = f64::from(keys) + 0.5;
    let power = 1.0 - exponent;
    if power == 0.0 { libm::log(rank) } else { libm::pow(rank, power) / power }
}

/// Roughly the law with exponent 1, without any table: each doubling of the rank is equally likely.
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
        (libm::exp(self.log_range * quantile) as u32).clamp(1, self.keys) - 1
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEYS: u32 = 1_000;

    /// Checks the share of evenly spaced quantiles that lead to the first 1, 10, 500 and all keys.
    fn assert_follows_the_law(key: &dyn Fn(f64) -> u32, exponent: f64, tolerance: f64) {
        let drawn: Vec<_> = (0..=10_000).map(|step| key(f64::from(step) / 1e4)).collect();
        let weights =
            |keys: u32| (1..=keys).map(|rank| 1.0 / libm::pow(rank.into(), exponent)).sum::<f64>();
        for first in [1, 10, 500, KEYS] {
            let share =
                drawn.iter().filter(|key| **key < first).count() as f64 / drawn.len() as f64;
            assert!(
                (share - weights(first) / weights(KEYS)).abs() < tolerance,
                "{exponent}, {first}: {share}"
            );
        }
        assert!(drawn.iter().all(|key| *key < KEYS));
    }

    #[test]
    fn every_sampler_follows_the_law() {
        for exponent in [0.0, 0.7, 1.0, 2.0] {
            let table = Table::new(KEYS, exponent);
            assert_follows_the_law(&|quantile| table.key(quantile), exponent, 0.001);
            let integers = IntegerTable::new(KEYS, exponent);
            assert_follows_the_law(&|quantile| integers.key(quantile), exponent, 0.001);
            let with_tail = WithTail::new(KEYS, exponent);
            assert_follows_the_law(&|quantile| with_tail.key(quantile), exponent, 0.001);
        }
        assert_follows_the_law(&|quantile| LogUniform::new(KEYS).key(quantile), 1.0, 0.05);
    }

    #[test]
    fn without_keys_the_result_is_0() {
        assert_eq!(Table::new(0, 1.0).key(0.9), 0);
        assert_eq!(IntegerTable::new(0, 1.0).key(0.9), 0);
        assert_eq!(WithTail::new(0, 1.0).key(0.9), 0);
        assert_eq!(LogUniform::new(0).key(0.9), 0);
    }
}
