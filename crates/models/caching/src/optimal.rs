//! Bélády's optimum evicts the entry whose next use is furthest away. It has to know the future, so
//! it needs the whole trace. A *time* is the index of a request in that trace.

use super::Key;

/// The next-use time of a key that is never requested again.
pub const NEVER: u32 = u32::MAX;

/// For each request, the time of the next request for the same key.
pub fn next_uses(trace: &[Key]) -> Vec<u32> {
    let key_count = trace.iter().max().map_or(0, |highest| *highest as usize + 1);
    let mut upcoming_by_key = vec![NEVER; key_count];
    let mut next_uses = vec![NEVER; trace.len()];
    for (time, key) in trace.iter().enumerate().rev() {
        next_uses[time] = std::mem::replace(&mut upcoming_by_key[*key as usize], time as u32);
    }
    next_uses
}

/// Simulates a cache that evicts by Bélády's optimum. Every entry has size 1, and every missed key
/// is inserted.
///
/// It needs no keys: an entry is identified by the time of its next use, so a request is a hit if
/// some entry is waiting for its time. Entries without a next use are only counted, because it
/// makes no difference which of them is evicted.
#[derive(Clone, Debug)]
pub struct Optimal {
    capacity: u64,
    /// The times at which the cached entries are next used.
    next_uses: TimeSet,
    len: u64,
    /// The number of cached entries that are never requested again.
    never_used_again: u64,
}

impl Optimal {
    pub fn new(requests: usize, capacity: u64) -> Optimal {
        Optimal { capacity, next_uses: TimeSet::new(requests), len: 0, never_used_again: 0 }
    }

    /// Handles the request at time `at`, and returns whether it is a hit. `next` is the time of the
    /// next request for the same key, or `NEVER`. Times must rise from call to call, and each can
    /// be used only once.
    pub fn request(&mut self, at: u32, next: u32) -> bool {
        let is_hit = self.next_uses.remove(at);
        if !is_hit {
            if self.capacity == 0 {
                return false;
            }
            if self.len == self.capacity {
                self.evict();
            } else {
                self.len += 1;
            }
        }

        if next == NEVER {
            self.never_used_again += 1;
        } else {
            self.next_uses.insert(next);
        }
        is_hit
    }

    fn evict(&mut self) {
        if self.never_used_again > 0 {
            self.never_used_again -= 1;
        } else if let Some(furthest) = self.next_uses.latest() {
            self.next_uses.remove(furthest);
        }
    }
}

/// A set of times that finds its latest one quickly.
#[derive(Clone, Debug)]
struct TimeSet {
    /// Level 0 is a bitmap with one bit for each time. Each further level has one bit for each word
    /// of the level below, which is set if that word is not zero. The top level is a single word.
    levels: Vec<Vec<u64>>,
}

const WORD_BITS: usize = 64;

impl TimeSet {
    /// An empty set for times below `end`.
    fn new(end: usize) -> TimeSet {
        let mut levels = Vec::new();
        let mut words = end.max(1);
        loop {
            words = words.div_ceil(WORD_BITS);
            levels.push(vec![0; words]);
            if words == 1 {
                return TimeSet { levels };
            }
        }
    }

    fn insert(&mut self, time: u32) {
        let mut bit = time as usize;
        for level in &mut self.levels {
            let Some(word) = level.get_mut(bit / WORD_BITS) else { break };
            let is_marked_above = *word != 0;
            *word |= 1 << (bit % WORD_BITS);
            if is_marked_above {
                break;
            }
            bit /= WORD_BITS;
        }
    }

    /// Returns whether the time was in the set.
    fn remove(&mut self, time: u32) -> bool {
        let mut bit = time as usize;
        for (height, level) in self.levels.iter_mut().enumerate() {
            let Some(word) = level.get_mut(bit / WORD_BITS) else { return false };
            let mask = 1 << (bit % WORD_BITS);
            if height == 0 && *word & mask == 0 {
                return false;
            }

            // The level above changes only if this word becomes zero.
            *word &= !mask;
            if *word != 0 {
                return true;
            }
            bit /= WORD_BITS;
        }
        true
    }

    /// Follows the highest set bit from the top level down.
    fn latest(&self) -> Option<u32> {
        let mut index = 0;
        for level in self.levels.iter().rev() {
            let highest_bit = level.get(index)?.checked_ilog2()?;
            index = index * WORD_BITS + highest_bit as usize;
        }
        Some(index as u32)
    }
}
