//! W-TinyLFU as in Caffeine 3.3. It has three LRU lists:
//!
//! - New keys enter a small *window*.
//! - From there they move to *probation*. If the cache is full, such a *candidate* competes with
//!   the oldest entry on probation, the *victim*. The one that was requested less often is evicted.
//!   A count-min sketch (`sketch.rs`) estimates these frequencies.
//! - A hit on probation moves an entry to the *protected* segment.

use super::list::{PROBATION, PROTECTED, WINDOW};
use super::{Evictions, Limits, fraction_of};
use crate::arena::{ListId, Node, Slot, non_sentinel};
use crate::climber::Lookup;
use crate::{Cache, EvictionReason, Key};

/// A candidate that loses against the victim is admitted by chance if its frequency is above this.
const WARM_FREQUENCY: u32 = 5;
/// That happens to one in this many of such candidates.
const CHANCE_ADMISSION_ODDS: u64 = 128;

/// At first, the window gets 1% of the capacity, and the protected segment 80% of the rest.
pub fn initial_limits(capacity: u64) -> Limits {
    let window = capacity - fraction_of(capacity, 99, 100);
    Limits { newcomers: window, main: fraction_of(capacity - window, 4, 5), ghosts: 0 }
}

impl Cache {
    fn window_capacity(&self) -> u64 {
        self.limits.newcomers
    }

    fn protected_capacity(&self) -> u64 {
        self.limits.main
    }

    /// A hit is counted in the sketch, and moves an entry from probation to protected. Hits change
    /// nothing until the cache has been half full, which is when the sketch is allocated.
    pub(super) fn tiny_lfu_hit(&mut self, slot: Slot) {
        if !self.sketch.is_allocated() {
            return;
        }
        let Node { key, size, list, .. } = *self.arena.node(slot);
        self.sketch.increment(key);

        let is_promoted = list == PROBATION && u64::from(size) <= self.protected_capacity();
        self.arena.move_to_head(slot, if is_promoted { PROTECTED } else { list });
        self.demote_surplus(PROTECTED, self.protected_capacity());
        self.adapt_window(Lookup::Hit);
    }

    /// Inserts a new key into the window, and then evicts what no longer fits.
    pub(super) fn tiny_lfu_admit(&mut self, key: Key, size: u32, evicted: &mut Evictions) {
        // An entry that is larger than the window skips it, and pushes nothing out of it.
        let is_oversized = u64::from(size) > self.window_capacity();
        let slot = self.add_entry(if is_oversized { PROBATION } else { WINDOW }, key, size);

        self.is_weighted |= size != 1;
        if self.used >= self.capacity / 2 {
            // A capacity in bytes does not say how many entries the cache will hold.
            let entries = if self.is_weighted { u64::from(self.len) } else { self.capacity };
            self.sketch.ensure_capacity(entries);
        }
        self.sketch.increment(key);

        self.tiny_lfu_evict_surplus(is_oversized.then_some(slot), evicted);
        self.adapt_window(Lookup::Miss);
    }

    /// Puts a list's oldest entries on probation until the rest fit, and returns the first that it
    /// has moved.
    fn demote_surplus(&mut self, list: ListId, capacity: u64) -> Option<Slot> {
        let mut first_moved = None;
        while self.arena.size(list) > capacity
            && let Some(oldest) = self.arena.tail(list)
        {
            self.arena.move_to_head(oldest, PROBATION);
            first_moved = first_moved.or(Some(oldest));
        }
        first_moved
    }

    /// Evicts entries until the rest fit. The candidates are those that have just left the window
    /// (or skipped it, like `oversized`), and then those in it. Each competes once with the victim.
    pub(super) fn tiny_lfu_evict_surplus(
        &mut self,
        oversized: Option<Slot>,
        evicted: &mut Evictions,
    ) {
        let first_demoted = self.demote_surplus(WINDOW, self.window_capacity());
        let mut candidate = oversized.or(first_demoted);
        let mut oldest_in_window = self.arena.tail(WINDOW);

        while self.used > self.capacity {
            if candidate.is_none() {
                candidate = oldest_in_window.take();
            }
            let victim = self.arena.tail(PROBATION);
            let Some((loser, reason)) = self.choose_loser(victim, candidate) else { break };

            // The candidates follow each other in their list. If the candidate is the victim
            // itself, probation has no older entries left for the others to compete with.
            candidate = match candidate {
                Some(slot) if candidate != victim => non_sentinel(self.arena.node(slot).newer),
                _ => None,
            };
            self.evict(loser, reason, evicted);
        }
    }

    /// The entry to evict next, or `None` if the cache is empty.
    fn choose_loser(
        &mut self,
        victim: Option<Slot>,
        candidate: Option<Slot>,
    ) -> Option<(Slot, EvictionReason)> {
        if let (Some(victim), Some(candidate)) = (victim, candidate)
            && victim != candidate
        {
            return Some(self.compare_frequencies(victim, candidate));
        }
        let next_in_line =
            victim.or(candidate).or(self.arena.tail(PROTECTED)).or(self.arena.tail(WINDOW))?;
        Some((next_in_line, EvictionReason::NextInLine))
    }

    /// Returns the loser of the two. In the reason, `its` is the loser's frequency.
    fn compare_frequencies(&mut self, victim: Slot, candidate: Slot) -> (Slot, EvictionReason) {
        let of_victim = self.sketch.frequency(self.arena.node(victim).key);
        let of_candidate = self.sketch.frequency(self.arena.node(candidate).key);
        if of_candidate > of_victim {
            return (
                victim,
                EvictionReason::LostToNewcomer { its: of_victim, other: of_candidate },
            );
        }

        // By hash collisions, an attacker could raise the victim's estimate so that no candidate is
        // ever admitted. Admitting a few by chance defends against that.
        if of_candidate > WARM_FREQUENCY && self.next_random().is_multiple_of(CHANCE_ADMISSION_ODDS)
        {
            return (victim, EvictionReason::LostToChance { its: of_victim, other: of_candidate });
        }
        (candidate, EvictionReason::LostToResident { its: of_candidate, other: of_victim })
    }

    /// Moves capacity between the window and the protected segment, if the climber asks for that.
    fn adapt_window(&mut self, lookup: Lookup) {
        let Some(growth) = self.climber.record(lookup, self.sketch.period()) else { return };
        let both = self.window_capacity() + self.protected_capacity();
        let window = self.window_capacity().saturating_add_signed(growth).max(1).min(both);
        self.limits.newcomers = window;
        self.limits.main = both - window;

        self.demote_surplus(PROTECTED, self.protected_capacity());
        self.demote_surplus(WINDOW, window);

        // A window that has grown is filled with the oldest entries on probation.
        while growth > 0
            && let Some(oldest) = self.arena.tail(PROBATION)
            && self.arena.size(WINDOW) + u64::from(self.arena.node(oldest).size) <= window
        {
            self.arena.move_to_head(oldest, WINDOW);
        }
    }
}
