//! 2Q (Johnson & Shasha 1994). New keys enter the FIFO queue A1in. When they fall out of it, the
//! ghost list A1out remembers them. Only a key that is requested again while it is a ghost enters
//! the main LRU list Am, so a scan of keys that are used once cannot flush Am.

use super::list::{GHOSTS, MAIN, NEWCOMERS};
use super::{Evictions, Limits};
use crate::arena::Slot;
use crate::{Cache, EvictionReason, Key};

/// As the paper advises, A1in gets a quarter of the capacity, and A1out remembers keys for half of
/// it.
pub fn limits(capacity: u64) -> Limits {
    let newcomers = capacity / 4;
    Limits { newcomers, main: capacity - newcomers, ghosts: capacity / 2 }
}

impl Cache {
    pub(super) fn two_q_admit(&mut self, key: Key, size: u32, evicted: &mut Evictions) {
        let was_ghost = self.remove_ghost(key);
        self.make_room(size, evicted);
        if !was_ghost {
            self.add_entry(NEWCOMERS, key, size);
            return;
        }

        while self.arena.size(MAIN) + u64::from(size) > self.limits.main
            && let Some(oldest) = self.arena.tail(MAIN)
        {
            self.evict_from_am(oldest, evicted);
        }
        self.add_entry(MAIN, key, size);
    }

    /// Evicts from A1in if it exceeds its share or Am is empty, and otherwise from Am.
    pub(super) fn two_q_evict(&mut self, evicted: &mut Evictions) {
        let newcomers_fit = self.arena.size(NEWCOMERS) <= self.limits.newcomers;
        if newcomers_fit && let Some(oldest) = self.arena.tail(MAIN) {
            self.evict_from_am(oldest, evicted);
        } else if let Some(oldest) = self.arena.tail(NEWCOMERS) {
            let reason = EvictionReason::OldestIn { ago: self.age(oldest) };
            self.evict_to_ghost_list(oldest, GHOSTS, self.limits.ghosts, reason, evicted);
        }
    }

    fn evict_from_am(&mut self, slot: Slot, evicted: &mut Evictions) {
        self.evict(slot, EvictionReason::LeastRecentMain { ago: self.age(slot) }, evicted);
    }
}
