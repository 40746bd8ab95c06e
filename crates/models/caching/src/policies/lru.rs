//! LRU evicts the least recently used entry. The entries form a doubly linked list in the order of
//! their last use, and a table finds a key's node in it. So no operation searches the list.

use super::{Evictions, list};
use crate::{Cache, EvictionReason, Key, Policy};

/// A cache whose policy is LRU. Its code is compiled with and without `trace!`, because a request
/// is so quick that even asking whether a trace is recorded would slow it down.
pub(crate) struct Lru<'a, const IS_TRACED: bool> {
    cache: &'a mut Cache,
}

macro_rules! trace {
    ($($arguments:tt)*) => {
        if IS_TRACED {
            sim::trace!($($arguments)*);
        }
    };
}

impl Cache {
    #[inline]
    pub(crate) fn lru(&mut self) -> Lru<'_, false> {
        Lru { cache: self }
    }

    /// `None` unless the policy is LRU and a trace is being recorded.
    #[inline]
    pub(crate) fn traced_lru(&mut self) -> Option<Lru<'_, true>> {
        let is_traced = self.policy == Policy::Lru && sim::trace::is_on();
        if is_traced { Some(Lru { cache: self }) } else { None }
    }
}

impl<const IS_TRACED: bool> Lru<'_, IS_TRACED> {
    // ANCHOR: lru
    /// Returns whether the key is cached. A hit counts as a use.
    #[inline]
    pub fn look_up(self, key: Key) -> bool {
        let Cache { arena, requests, .. } = self.cache;
        let found = arena.find(key);
        trace!("lru-is-cached", found.is_some());
        let Some(slot) = found else {
            trace!("lru-miss");
            return false;
        };

        arena.node_mut(slot).touched_at = *requests;
        arena.move_to_head(slot, list::ALL);
        trace!("lru-hit");
        true
    }

    /// Stores a key that is not cached. Its size is 1 if the
    /// capacity counts entries.
    #[inline]
    pub fn store(mut self, key: Key, size: u32, evicted: &mut Evictions) {
        let room_for_others = self.cache.capacity.saturating_sub(size.into());
        trace!("lru-is-full", self.cache.used > room_for_others);
        while self.cache.used > room_for_others {
            self.evict_tail(evicted);
        }
        self.cache.add_entry(list::ALL, key, size);
        trace!("lru-add");
    }

    /// Removes the tail from the list and from `slot_by_key`.
    #[inline]
    pub fn evict_tail(&mut self, evicted: &mut Evictions) {
        let tail = self.cache.oldest_entry();
        let ago = self.cache.age(tail);
        let reason = EvictionReason::LeastRecent { ago };
        self.cache.evict(tail, reason, evicted);
        trace!("lru-evict");
    }
    // ANCHOR_END: lru
}
