//! W-TinyLFU as in Caffeine 3.3: new keys enter a window, and leave it for the main cache only if
//! they are requested more often than the entry that they would replace.

use super::arena::NONE;
use super::policies::Out;
use super::policies::list::{PROBATION, PROTECTED, WINDOW};
use super::{Cache, EvictionReason, Key};

impl Cache {
    /// A hit is counted in the sketch, and moves an entry from probation to protected. Hits change
    /// nothing until the cache has been half full.
    pub(super) fn touch(&mut self, slot: u32) {
        if self.sketch.period() == 0 {
            return;
        }
        let node = &self.arena.nodes[slot as usize];
        self.sketch.count(node.key);
        let is_promoted = node.list == PROBATION && u64::from(node.size) <= self.limits.main;
        self.arena.shift(slot, if is_promoted { PROTECTED } else { node.list });
        self.demote_surplus(PROTECTED, self.limits.main);
        self.adapt_window(true);
    }

    /// Inserts a new key into the window.
    pub(super) fn enter(&mut self, key: Key, size: u32, out: Out) {
        // An entry that is larger than the window passes it, and pushes nothing out of it.
        let is_oversized = u64::from(size) > self.limits.first;
        let slot = self.put(if is_oversized { PROBATION } else { WINDOW }, key, size);
        self.weighted |= size != 1;
        if self.used >= self.capacity >> 1 {
            self.sketch.ensure(if self.weighted { u64::from(self.len) } else { self.capacity });
        }
        self.sketch.count(key);
        self.settle(is_oversized.then_some(slot), out);
        self.adapt_window(false);
    }

    /// Puts a list's oldest entries on probation until the rest fit, and returns the first that it
    /// has moved.
    fn demote_surplus(&mut self, list: u32, room: u64) -> Option<u32> {
        let mut first = None;
        while self.arena.size(list) > room
            && let Some(slot) = self.arena.tail(list)
        {
            self.arena.shift(slot, PROBATION);
            first = first.or(Some(slot));
        }
        first
    }

    /// Evicts entries until the rest fit. The candidates are those that have just passed the
    /// window, and then those in it. Each competes once with the victim, which is the least
    /// recently used entry on probation.
    pub(super) fn settle(&mut self, oversized: Option<u32>, out: Out) {
        let mut candidate = oversized.or(self.demote_surplus(WINDOW, self.limits.first));
        let mut oldest_in_window = self.arena.tail(WINDOW);
        while self.used > self.capacity {
            candidate = candidate.or_else(|| oldest_in_window.take());
            let victim = self.arena.tail(PROBATION);
            let (loser, why) = match (victim, candidate) {
                (Some(old), Some(new)) if old != new => self.choose_loser(old, new),
                _ => match victim
                    .or(candidate)
                    .or(self.arena.tail(PROTECTED))
                    .or(self.arena.tail(WINDOW))
                {
                    Some(slot) => (slot, EvictionReason::NextInLine),
                    None => break,
                },
            };
            let next = candidate.map(|slot| self.arena.nodes[slot as usize].newer);
            candidate = next.filter(|next| *next != NONE && candidate != victim);
            self.evict(loser, why, out);
        }
    }

    /// Now and then, a newcomer that was not requested more often is admitted by chance, as a
    /// defence against attacks on the hash function: one time in 128, if its frequency is above 5.
    fn choose_loser(&mut self, old: u32, new: u32) -> (u32, EvictionReason) {
        let [its, other] =
            [old, new].map(|slot| self.sketch.frequency(self.arena.nodes[slot as usize].key));
        if other > its {
            return (old, EvictionReason::LostToNewcomer { its, other });
        }
        if other > 5 && self.draw() & 127 == 0 {
            return (old, EvictionReason::LostToChance { its, other });
        }
        (new, EvictionReason::LostToResident { its: other, other: its })
    }

    /// Moves capacity between the window and the protected segment, if the climber asks for that.
    fn adapt_window(&mut self, is_hit: bool) {
        let Some(growth) = self.climber.record(is_hit, self.sketch.period()) else { return };
        let both = self.limits.first + self.limits.main;
        self.limits.first = self.limits.first.saturating_add_signed(growth).max(1).min(both);
        self.limits.main = both - self.limits.first;
        self.demote_surplus(PROTECTED, self.limits.main);
        self.demote_surplus(WINDOW, self.limits.first);
        while growth > 0
            && let Some(slot) = self.arena.tail(PROBATION)
            && self.arena.size(WINDOW) + u64::from(self.arena.nodes[slot as usize].size)
                <= self.limits.first
        {
            self.arena.shift(slot, WINDOW);
        }
    }
}
