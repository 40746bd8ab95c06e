//! S3-FIFO (Yang et al. 2023) has three FIFO queues. New keys enter a small queue, which most of
//! them soon leave as ghosts. A key enters the main queue if it had enough hits in the small one,
//! or if it comes back while it is a ghost. A hit moves nothing, and only raises `Node::count`.

use super::list::{GHOSTS, MAIN, NEWCOMERS};
use super::{Evictions, Limits, fraction_of};
use crate::{Cache, EvictionReason, Key};

/// With this many hits, an entry moves from the end of the small queue to the main queue.
const HITS_FOR_MAIN_QUEUE: u32 = 2;
/// Each hit buys an entry one more round through the main queue, up to this many.
const MAX_EXTRA_ROUNDS: u32 = 3;

/// The small queue gets a tenth of the capacity. If that is less than two entries, it gets a fifth
/// or a quarter, because libCacheSim needs such a setting, too.
pub fn limits(capacity: u64) -> Limits {
    let candidates = [capacity / 10, capacity / 5, capacity / 4];
    let small_queue = candidates.into_iter().find(|size| *size >= 2).unwrap_or(1).min(capacity);
    Limits {
        newcomers: small_queue,
        main: capacity - small_queue,
        ghosts: fraction_of(capacity, 9, 10),
    }
}

impl Cache {
    pub(super) fn s3_fifo_admit(&mut self, key: Key, size: u32, evicted: &mut Evictions) {
        let was_ghost = self.remove_ghost(key);
        self.make_room(size, evicted);

        // Until the first eviction, keys that do not fit into the small queue fill the main queue.
        let is_small_queue_full = self.arena.size(NEWCOMERS) >= self.limits.newcomers;
        let fills_main_queue = !self.has_evicted && is_small_queue_full;
        let queue = if was_ghost || fills_main_queue { MAIN } else { NEWCOMERS };
        self.add_entry(queue, key, size);
    }

    /// Evicts at most one entry: none if all entries of the small queue move to the main queue.
    pub(super) fn s3_fifo_evict(&mut self, evicted: &mut Evictions) {
        self.has_evicted = true;
        let is_main_queue_overfull = self.arena.size(MAIN) > self.limits.main;
        if is_main_queue_overfull || self.arena.tail(NEWCOMERS).is_none() {
            self.evict_from_main_queue(evicted);
        } else {
            self.evict_from_small_queue(evicted);
        }
    }

    /// Evicts the oldest entry with too few hits. Older entries move to the main queue.
    fn evict_from_small_queue(&mut self, evicted: &mut Evictions) {
        while let Some(oldest) = self.arena.tail(NEWCOMERS) {
            let node = self.arena.node_mut(oldest);
            if node.count < HITS_FOR_MAIN_QUEUE {
                let reason = EvictionReason::SmallQueue { hits: node.count };
                self.evict_to_ghost_list(oldest, GHOSTS, self.limits.ghosts, reason, evicted);
                return;
            }
            node.count = 0;
            self.arena.move_to_head(oldest, MAIN);
        }
    }

    /// Evicts the oldest entry without hits. Older entries spend one hit and go round again.
    fn evict_from_main_queue(&mut self, evicted: &mut Evictions) {
        let mut passed = 0;
        while let Some(oldest) = self.arena.tail(MAIN) {
            let node = self.arena.node_mut(oldest);
            if node.count == 0 {
                self.evict(oldest, EvictionReason::MainQueue { passed }, evicted);
                return;
            }
            node.count = node.count.min(MAX_EXTRA_ROUNDS) - 1;
            self.arena.move_to_head(oldest, MAIN);
            passed += 1;
        }
    }
}
