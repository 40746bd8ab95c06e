//! The counting Bloom filter (Fan, Cao, Almeida and Broder 2000), from which keys can be removed.

use hashes::bloom::{Bloom, Shape};

#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub struct CountingBloom {
    /// A bit is set while its counter is above 0.
    filter: Bloom,
    counters: Vec<u8>,
}

impl CountingBloom {
    /// The most that four bits hold. A counter that gets there stays there, because it has lost
    /// count.
    pub const FULL: u8 = 15;

    pub fn new(shape: Shape) -> Self {
        CountingBloom { filter: Bloom::new(shape), counters: vec![0; shape.bits() as usize] }
    }

    pub fn filter(&self) -> &Bloom {
        &self.filter
    }

    pub fn counter(&self, position: u32) -> u8 {
        self.counters.get(position as usize).copied().unwrap_or(0)
    }

    pub fn insert(&mut self, key: &[u8]) {
        self.change(key, 1);
    }

    /// Removes a key once. Does nothing, and returns `false`, if the filter says that the key is
    /// not there.
    pub fn remove(&mut self, key: &[u8]) -> bool {
        let may_be_there = self.filter.may_contain(key);
        if may_be_there {
            self.change(key, -1);
        }
        may_be_there
    }

    /// The sums of the counters, or `None` if the shapes differ.
    pub fn merged(&self, other: &Self) -> Option<Self> {
        let sums = self
            .counters
            .iter()
            .zip(&other.counters)
            .map(|(ours, theirs)| (ours + theirs).min(Self::FULL));
        Some(CountingBloom { filter: self.filter.union(&other.filter)?, counters: sums.collect() })
    }

    fn change(&mut self, key: &[u8], by: i8) {
        for position in self.filter.shape().positions(key) {
            if let Some(counter) =
                self.counters.get_mut(position as usize).filter(|counter| **counter < Self::FULL)
            {
                *counter = counter.saturating_add_signed(by);
                self.filter.set(position, *counter > 0);
            }
        }
    }
}
