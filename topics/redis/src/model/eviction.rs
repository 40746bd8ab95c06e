//! Approximate LRU: a full memory drops the idlest key of a sample, or a better candidate from
//! earlier samples.

use sim::random::{Stream, stream};

pub const KEYS: u32 = 30;
const POOL_SIZE: usize = 16;

#[derive(Clone, Hash)]
pub struct FullMemory {
    /// For each slot, the seconds since its key was used.
    pub idle: Vec<u32>,
    /// The slots of the latest sample.
    pub sample: Vec<u32>,
    /// The slots of the best candidates so far, the idlest first.
    pub pool: Vec<u32>,
    pub victim: Option<u32>,
    chance: Stream,
}

/// The numbers below `count` in a random order.
pub fn random_permutation(count: u32, chance: &mut Stream) -> Vec<u32> {
    let mut numbers = Vec::new();
    for number in 0..count {
        numbers.insert(chance.below(number + 1) as usize, number);
    }
    numbers
}

impl FullMemory {
    pub fn new(seed: u64) -> FullMemory {
        let mut chance = stream(seed, "eviction");
        let idle =
            random_permutation(KEYS, &mut chance).into_iter().map(|age| 2 * (age + 1)).collect();
        FullMemory { idle, sample: Vec::new(), pool: Vec::new(), victim: None, chance }
    }

    /// Begins the next eviction, a second after the last victim's slot went to a new key.
    pub fn take_sample(&mut self, size: usize) {
        if let Some(slot) = self.victim.take() {
            self.idle[slot as usize] = 0;
            self.idle.iter_mut().for_each(|idle| *idle += 1);
        }
        self.sample = random_permutation(KEYS, &mut self.chance);
        self.sample.truncate(size);
        for slot in &self.sample {
            if !self.pool.contains(slot) {
                let idle = self.idle[*slot as usize];
                let place = self.pool.partition_point(|other| self.idle[*other as usize] > idle);
                self.pool.insert(place, *slot);
            }
        }
        self.pool.truncate(POOL_SIZE);
    }

    pub fn evict(&mut self) {
        self.victim = if self.pool.is_empty() { None } else { Some(self.pool.remove(0)) };
    }

    /// How many keys exact LRU would have dropped before the victim.
    pub fn idler_than_victim(&self) -> Option<usize> {
        let victim_idle = self.idle[self.victim? as usize];
        Some(self.idle.iter().filter(|idle| **idle > victim_idle).count())
    }
}
