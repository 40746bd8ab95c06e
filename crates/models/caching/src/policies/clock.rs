//! CLOCK and SIEVE. A hit only marks its entry as visited. To find a victim, a cursor (the *hand*)
//! goes from old entries to new ones and clears their marks, until it finds one without a mark.
//! CLOCK moves the entries that it spares behind the newest one; SIEVE leaves them in place.

use super::{Evictions, list};
use crate::arena::non_sentinel;
use crate::{Cache, EvictionReason};

// The values of `Node::count` under these policies.
const UNVISITED: u32 = 0;
pub const VISITED: u32 = 1;

impl Cache {
    /// CLOCK is implemented as a second-chance FIFO queue that reinserts marked entries. This is
    /// equivalent to the usual rotating hand.
    pub(super) fn clock_evict(&mut self, evicted: &mut Evictions) {
        let mut passed = 0;
        let mut slot = self.oldest_entry();
        while self.arena.node(slot).count == VISITED {
            self.arena.node_mut(slot).count = UNVISITED;
            self.arena.move_to_head(slot, list::ALL);
            slot = self.oldest_entry();
            passed += 1;
        }
        self.evict(slot, EvictionReason::Unvisited { passed }, evicted);
    }

    pub(super) fn sieve_evict(&mut self, evicted: &mut Evictions) {
        let oldest = self.oldest_entry();
        let mut passed = 0;
        let mut slot = non_sentinel(self.sieve_hand).unwrap_or(oldest);
        while self.arena.node(slot).count == VISITED {
            let node = self.arena.node_mut(slot);
            node.count = UNVISITED;
            // After the newest entry, the hand wraps around.
            slot = non_sentinel(node.newer).unwrap_or(oldest);
            passed += 1;
        }

        // Removing the entry under the hand moves the hand on to the next newer one.
        self.sieve_hand = slot;
        self.evict(slot, EvictionReason::Unvisited { passed }, evicted);
    }
}
