//! LRU evicts the least recently used entry. The entries form a doubly linked list in the order of
//! their last use, and a table finds a key's node in it. So no operation searches the list.

use super::{Evictions, list};
use crate::{Cache, EvictionReason, Key};
use sim::trace;

impl Cache {
    // ANCHOR: lru
    /// Returns whether the key is cached. A hit counts as a use.
    pub(crate) fn lru_look_up(&mut self, key: Key) -> bool {
        let found = self.arena.find(key);
        trace!("lru-is-cached", found.is_some());
        let Some(slot) = found else {
            trace!("lru-miss");
            return false;
        };

        self.arena.node_mut(slot).touched_at = self.requests;
        self.arena.move_to_head(slot, list::ALL);
        trace!("lru-hit");
        true
    }

    /// Stores a key that is not cached. Its size is 1 if the
    /// capacity counts entries.
    pub(super) fn lru_admit(&mut self, key: Key, size: u32, evicted: &mut Evictions) {
        let room_for_others = self.capacity.saturating_sub(size.into());
        trace!("lru-is-full", self.used > room_for_others);
        while self.used > room_for_others {
            self.lru_evict(evicted);
        }
        self.add_entry(list::ALL, key, size);
        trace!("lru-add");
    }

    /// Removes the tail from the list and from `slot_by_key`.
    pub(super) fn lru_evict(&mut self, evicted: &mut Evictions) {
        let tail = self.oldest_entry();
        let ago = self.age(tail);
        let reason = EvictionReason::LeastRecent { ago };
        self.evict(tail, reason, evicted);
        trace!("lru-evict");
    }
    // ANCHOR_END: lru
}
