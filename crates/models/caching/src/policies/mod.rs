//! The eviction policies: what a hit changes, where a new key goes, and which entry is evicted.
//!
//! This file has what all policies share, and FIFO, LIFO and MRU, which evict from one end of a
//! single list. The other policies have their own modules. A *ghost* is the key of an evicted
//! entry that a policy still remembers.

mod arc;
mod clock;
mod lfu;
mod lru;
mod random;
mod s3_fifo;
mod tiny_lfu;
mod two_q;

pub use lfu::Buckets;

use crate::arena::{ListId, Node, Slot};
use crate::{Cache, EvictionReason, Key, Policy};

/// The keys that one call has evicted, in order, each with the reason.
type Evictions = Vec<(Key, EvictionReason)>;

/// How a policy divides its capacity among its lists.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Limits {
    /// The capacity of the list for new keys: 2Q's A1in, S3-FIFO's small queue or W-TinyLFU's
    /// window.
    pub newcomers: u64,
    /// The capacity of 2Q's Am, S3-FIFO's main queue or W-TinyLFU's protected segment.
    pub main: u64,
    /// The capacity of 2Q's A1out or S3-FIFO's ghost queue.
    pub ghosts: u64,
}

impl Limits {
    pub fn of(policy: Policy, capacity: u64) -> Limits {
        match policy {
            Policy::TwoQ => two_q::limits(capacity),
            Policy::S3Fifo => s3_fifo::limits(capacity),
            Policy::TinyLfu => tiny_lfu::initial_limits(capacity),
            _ => Limits { newcomers: 0, main: capacity, ghosts: capacity },
        }
    }
}

/// Computes `whole` × `numerator` / `denominator`, rounded down, without overflow.
fn fraction_of(whole: u64, numerator: u64, denominator: u64) -> u64 {
    (whole / denominator) * numerator + (whole % denominator) * numerator / denominator
}

/// The indices of the policies' lists in the arena. Each policy's module explains its lists.
pub mod list {
    use crate::arena::ListId;

    /// No policy but LFU has more lists than this.
    pub const COUNT: ListId = 4;
    /// In policies with ghosts, the lists from this one on hold them.
    pub const FIRST_GHOST_LIST: ListId = 2;

    /// The list of all entries, for policies with a single list.
    pub const ALL: ListId = 0;

    // 2Q and S3-FIFO.
    pub const NEWCOMERS: ListId = 0;
    pub const MAIN: ListId = 1;
    pub const GHOSTS: ListId = 2;

    // ARC.
    pub const T1: ListId = 0;
    pub const T2: ListId = 1;
    pub const B1: ListId = 2;
    pub const B2: ListId = 3;

    // W-TinyLFU.
    pub const WINDOW: ListId = 0;
    pub const PROBATION: ListId = 1;
    pub const PROTECTED: ListId = 2;
}

impl Cache {
    /// Moves or marks an entry that was requested.
    pub(super) fn record_hit(&mut self, slot: Slot) {
        let node = self.arena.node_mut(slot);
        match self.policy {
            Policy::Fifo | Policy::Lifo | Policy::Random => {}
            Policy::Lru | Policy::Mru => {
                node.touched_at = self.requests;
                self.arena.move_to_head(slot, list::ALL);
            }
            Policy::Lfu => {
                node.touched_at = self.requests;
                self.buckets.increment(&mut self.arena, slot);
            }
            Policy::Clock | Policy::Sieve => node.count = clock::VISITED,
            Policy::S3Fifo => node.count = node.count.saturating_add(1),
            Policy::TwoQ => {
                // Only 2Q's main list is ordered by last use. Its newcomers are in a FIFO queue.
                if node.list == list::MAIN {
                    node.touched_at = self.requests;
                    self.arena.move_to_head(slot, list::MAIN);
                }
            }
            Policy::Arc => {
                node.touched_at = self.requests;
                self.arena.move_to_head(slot, list::T2);
            }
            Policy::TinyLfu => {
                node.touched_at = self.requests;
                self.tiny_lfu_hit(slot);
            }
        }
    }

    /// Makes room for a key that is not cached and inserts it, if the policy admits it.
    pub(super) fn admit(&mut self, key: Key, size: u32, evicted: &mut Evictions) {
        match self.policy {
            Policy::Fifo | Policy::Lifo | Policy::Mru | Policy::Clock | Policy::Sieve => {
                self.make_room(size, evicted);
                self.add_entry(list::ALL, key, size);
            }
            Policy::Lru => self.lru_admit(key, size, evicted),
            Policy::Lfu => self.lfu_admit(key, size, evicted),
            Policy::Random => self.random_admit(key, size, evicted),
            Policy::TwoQ => self.two_q_admit(key, size, evicted),
            Policy::Arc => self.arc_admit(key, size, evicted),
            Policy::S3Fifo => self.s3_fifo_admit(key, size, evicted),
            Policy::TinyLfu => self.tiny_lfu_admit(key, size, evicted),
        }
    }

    /// Evicts entries and drops ghosts until all fit again, after an entry has grown or the
    /// capacity has changed.
    pub(super) fn shrink_to_capacity(&mut self, evicted: &mut Evictions) {
        match self.policy {
            Policy::TinyLfu => self.tiny_lfu_evict_surplus(None, evicted),
            _ => self.make_room(0, evicted),
        }
        match self.policy {
            Policy::TwoQ | Policy::S3Fifo => self.trim_ghosts(list::GHOSTS, self.limits.ghosts),
            Policy::Arc => self.arc_trim_ghosts(),
            _ => {}
        }
    }

    /// Evicts entries until a new one of this size fits.
    fn make_room(&mut self, size: u32, evicted: &mut Evictions) {
        while self.must_evict_for(size) {
            self.evict_next(evicted);
        }
    }

    fn must_evict_for(&self, size: u32) -> bool {
        self.used + u64::from(size) > self.capacity && self.len > 0
    }

    /// Evicts the policy's next victim. The cache must not be empty.
    fn evict_next(&mut self, evicted: &mut Evictions) {
        match self.policy {
            Policy::Fifo => {
                let slot = self.oldest_entry();
                self.evict(slot, EvictionReason::Oldest { ago: self.age(slot) }, evicted);
            }
            Policy::Lifo => {
                let slot = self.newest_entry();
                self.evict(slot, EvictionReason::Newest { ago: self.age(slot) }, evicted);
            }
            Policy::Lru => self.lru_evict(evicted),
            Policy::Mru => {
                let slot = self.newest_entry();
                self.evict(slot, EvictionReason::MostRecent { ago: self.age(slot) }, evicted);
            }
            Policy::Lfu => self.lfu_evict(evicted),
            Policy::Random => self.random_evict(evicted),
            Policy::Clock => self.clock_evict(evicted),
            Policy::Sieve => self.sieve_evict(evicted),
            Policy::TwoQ => self.two_q_evict(evicted),
            Policy::Arc => self.arc_replace(arc::TieBreak::EvictFromT2, evicted),
            Policy::S3Fifo => self.s3_fifo_evict(evicted),
            Policy::TinyLfu => debug_assert!(false, "W-TinyLFU evicts only after it has inserted"),
        }
    }

    /// The tail of a policy's only list.
    fn oldest_entry(&self) -> Slot {
        self.arena.lists[list::ALL as usize].tail
    }

    /// The head of a policy's only list.
    fn newest_entry(&self) -> Slot {
        self.arena.lists[list::ALL as usize].head
    }

    /// How many requests ago an entry was inserted or last moved by a hit.
    fn age(&self, slot: Slot) -> u32 {
        self.requests.wrapping_sub(self.arena.node(slot).touched_at)
    }

    /// Inserts a key at the head of a list, without making room for it.
    fn add_entry(&mut self, list: ListId, key: Key, size: u32) -> Slot {
        let slot = self.arena.add(list, key, size, self.requests);
        self.used += u64::from(size);
        self.len += 1;
        slot
    }

    /// Removes a cached entry, and leaves no ghost.
    pub(super) fn remove_entry(&mut self, slot: Slot) {
        let Node { size, list, newer, count, .. } = *self.arena.node(slot);
        self.used -= u64::from(size);
        self.len -= 1;
        if self.sieve_hand == slot {
            self.sieve_hand = newer;
        }
        self.arena.remove(slot);

        match self.policy {
            Policy::Lfu => self.buckets.remove_if_empty(&self.arena, list),
            Policy::Random => self.remove_from_random_pool(count),
            _ => {}
        }
    }

    /// Removes an entry without leaving a ghost, and reports it.
    fn evict(&mut self, slot: Slot, reason: EvictionReason, evicted: &mut Evictions) {
        let key = self.arena.node(slot).key;
        self.remove_entry(slot);
        evicted.push((key, reason));
    }

    /// Evicts an entry, and remembers its key in a ghost list. The oldest ghosts make room for it.
    fn evict_to_ghost_list(
        &mut self,
        slot: Slot,
        ghost_list: ListId,
        ghost_capacity: u64,
        reason: EvictionReason,
        evicted: &mut Evictions,
    ) {
        let size = u64::from(self.arena.node(slot).size);
        if size > ghost_capacity {
            self.evict(slot, reason, evicted);
            return;
        }

        self.trim_ghosts(ghost_list, ghost_capacity - size);
        self.used -= size;
        self.len -= 1;
        evicted.push((self.arena.node(slot).key, reason));
        self.arena.unlink(slot);
        self.arena.link(slot, ghost_list);
    }

    /// Forgets the ghost of a key that is not cached. Returns whether there was one.
    fn remove_ghost(&mut self, key: Key) -> bool {
        let Some(slot) = self.arena.find(key) else { return false };
        self.arena.remove(slot);
        true
    }

    /// Removes the oldest ghosts from a list until the rest fit into `capacity`.
    fn trim_ghosts(&mut self, ghost_list: ListId, capacity: u64) {
        while self.arena.size(ghost_list) > capacity
            && let Some(oldest) = self.arena.tail(ghost_list)
        {
            self.arena.remove(oldest);
        }
    }
}
