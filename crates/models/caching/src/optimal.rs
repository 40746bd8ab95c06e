//! Bélády's optimum evicts the entry whose next use is furthest away. It has to know the future, so
//! it needs the whole trace.

use super::Key;

/// The next-use time of a key that is never requested again.
pub const NEVER: u32 = u32::MAX;

/// For each request, the time of the next request for the same key.
pub fn next_uses(trace: &[Key]) -> Vec<u32> {
    let keys = trace.iter().max().map_or(0, |most| *most as usize + 1);
    let mut seen = vec![NEVER; keys];
    let mut next = vec![NEVER; trace.len()];
    for (at, key) in trace.iter().enumerate().rev() {
        next[at] = std::mem::replace(&mut seen[*key as usize], at as u32);
    }
    next
}

/// Simulates a cache that evicts by Bélády's optimum. Every entry has size 1, and every missed key
/// is inserted. Entries are identified by the time of their next use. The set of these times is a
/// bitmap with summary levels, so the latest time is found quickly. It makes no difference which of
/// several entries without a next use is evicted.
#[derive(Clone, Debug)]
pub struct Optimal {
    capacity: u64,
    /// The bitmap of times and its summary levels. Each bit of a summary level tells whether a word
    /// of the level below has any bits set.
    levels: Vec<Vec<u64>>,
    held: u64,
    /// The number of cached entries that are never requested again.
    dead: u64,
}

impl Optimal {
    pub fn new(requests: usize, capacity: u64) -> Optimal {
        let mut levels = Vec::new();
        let mut words = requests.max(1);
        loop {
            words = words.div_ceil(64);
            levels.push(vec![0; words]);
            if words == 1 {
                return Optimal { capacity, levels, held: 0, dead: 0 };
            }
        }
    }

    /// Handles the request at time `at`. `next` is the time of the next request for the same key,
    /// or `NEVER`. Times must rise from call to call, and each can be used only once.
    pub fn request(&mut self, at: u32, next: u32) -> bool {
        let hit = self.take(at);
        if !hit {
            if self.capacity == 0 {
                return false;
            }
            if self.held == self.capacity {
                if self.dead > 0 {
                    self.dead -= 1;
                } else if let Some(last) = self.last() {
                    self.take(last);
                }
            } else {
                self.held += 1;
            }
        }
        if next == NEVER {
            self.dead += 1;
        } else {
            let mut at = next as usize;
            for level in &mut self.levels {
                let Some(word) = level.get_mut(at / 64) else { break };
                let before = *word;
                *word |= 1 << (at % 64);
                if before != 0 {
                    break;
                }
                at /= 64;
            }
        }
        hit
    }

    fn take(&mut self, at: u32) -> bool {
        let mut at = at as usize;
        for (height, level) in self.levels.iter_mut().enumerate() {
            let Some(word) = level.get_mut(at / 64) else { return false };
            if height == 0 && *word >> (at % 64) & 1 == 0 {
                return false;
            }
            *word &= !(1 << (at % 64));
            if *word != 0 {
                return true;
            }
            at /= 64;
        }
        true
    }

    fn last(&self) -> Option<u32> {
        let mut at = 0;
        for level in self.levels.iter().rev() {
            let word = level.get(at)?;
            at = at * 64 + word.checked_ilog2()? as usize;
        }
        Some(at as u32)
    }
}
