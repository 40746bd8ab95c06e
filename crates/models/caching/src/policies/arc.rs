//! ARC, the adaptive replacement cache (Megiddo & Modha 2003).
//!
//! It has two LRU lists: T1 for entries that were requested once, and T2 for those that were
//! requested again. The ghost lists B1 and B2 remember the keys that were evicted from each. A
//! request for a ghost shows that its list was too short, so ARC moves the target size of T1: up
//! for a ghost in B1, and down for one in B2.

use super::Evictions;
use super::list::{B1, B2, T1, T2};
use crate::arena::Slot;
use crate::{Cache, EvictionReason, Key};

/// Which list loses an entry if T1 has exactly its target size.
#[derive(Clone, Copy, PartialEq)]
pub enum TieBreak {
    EvictFromT1,
    EvictFromT2,
}

impl Cache {
    /// The target size of T1, which the paper calls p. It need not be a whole number.
    pub(crate) fn t1_target(&self) -> f64 {
        f64::from_bits(self.t1_target_bits)
    }

    pub(crate) fn set_t1_target(&mut self, target: f64) {
        self.t1_target_bits = target.to_bits();
    }

    pub(crate) fn t1_target_in_thousandths(&self) -> u64 {
        (self.t1_target() * 1e3) as u64
    }

    pub(super) fn arc_admit(&mut self, key: Key, size: u32, evicted: &mut Evictions) {
        match self.arena.find(key) {
            Some(ghost) => self.arc_admit_ghost(ghost, key, size, evicted),
            None => self.arc_admit_unknown(key, size, evicted),
        }
        self.arc_trim_ghosts();
    }

    /// Adapts the target, and puts a key that was a ghost into T2.
    fn arc_admit_ghost(&mut self, ghost: Slot, key: Key, size: u32, evicted: &mut Evictions) {
        let is_in_b1 = self.arena.node(ghost).list == B1;
        let b1 = self.arena.size(B1) as f64;
        let b2 = self.arena.size(B2) as f64;

        // The shorter a ghost list is, compared with the other, the more a hit in it counts.
        let weight = if is_in_b1 { b2 / b1 } else { b1 / b2 };
        let step = weight.max(1.0) * f64::from(size);
        let target = self.t1_target() + if is_in_b1 { step } else { -step };
        self.set_t1_target(target.clamp(0.0, self.capacity as f64));

        self.arena.remove(ghost);
        let tie_break = if is_in_b1 { TieBreak::EvictFromT2 } else { TieBreak::EvictFromT1 };
        while self.must_evict_for(size) {
            self.arc_replace(tie_break, evicted);
        }
        self.add_entry(T2, key, size);
    }

    /// Puts a key that is in none of the four lists into T1.
    fn arc_admit_unknown(&mut self, key: Key, size: u32, evicted: &mut Evictions) {
        if self.used + u64::from(size) > self.capacity {
            self.arc_forget_a_key(u64::from(size), evicted);
            self.make_room(size, evicted);
        }
        self.add_entry(T1, key, size);
    }

    /// T1 and B1 together may hold the capacity, and all four lists twice that. If a new entry of
    /// this size would exceed either limit, one key is forgotten altogether.
    fn arc_forget_a_key(&mut self, size: u64, evicted: &mut Evictions) {
        let t1_and_b1 = self.arena.size(T1) + self.arena.size(B1);
        let t2_and_b2 = self.arena.size(T2) + self.arena.size(B2);

        if t1_and_b1 + size > self.capacity {
            if let Some(oldest_ghost) = self.arena.tail(B1) {
                self.arena.remove(oldest_ghost);
            } else if let Some(oldest) = self.arena.tail(T1) {
                self.evict(oldest, self.t1_eviction_reason(), evicted);
            }
        } else if t1_and_b1 + t2_and_b2 + size > self.capacity.saturating_mul(2)
            && let Some(oldest_ghost) = self.arena.tail(B2)
        {
            self.arena.remove(oldest_ghost);
        }
    }

    /// The paper's REPLACE: turns the oldest entry of T1 into a ghost if T1 exceeds its target, and
    /// otherwise the oldest entry of T2. If one of the lists is empty, the other has to give up an
    /// entry.
    pub(super) fn arc_replace(&mut self, tie_break: TieBreak, evicted: &mut Evictions) {
        // `arc_trim_ghosts` limits the ghost lists afterwards.
        const UNLIMITED: u64 = u64::MAX;

        let t1_size = self.arena.size(T1);
        let target = self.t1_target();
        let is_tie = t1_size as f64 == target;
        let is_t1_too_long =
            t1_size as f64 > target || (is_tie && tie_break == TieBreak::EvictFromT1);
        let oldest_in_t2 = self.arena.tail(T2);

        if let Some(oldest) = self.arena.tail(T1)
            && (is_t1_too_long || oldest_in_t2.is_none())
        {
            self.evict_to_ghost_list(oldest, B1, UNLIMITED, self.t1_eviction_reason(), evicted);
        } else if let Some(oldest) = oldest_in_t2 {
            let target = self.t1_target_in_thousandths();
            let reason = EvictionReason::AskedAgain { once: t1_size, target };
            self.evict_to_ghost_list(oldest, B2, UNLIMITED, reason, evicted);
        }
    }

    fn t1_eviction_reason(&self) -> EvictionReason {
        let target = self.t1_target_in_thousandths();
        EvictionReason::OnceOnly { once: self.arena.size(T1), target }
    }

    /// Drops the oldest ghosts until T1 and B1 fit into the capacity, and all four lists into twice
    /// that. The paper needs no such step, but here entries have different sizes and can be
    /// removed.
    pub(super) fn arc_trim_ghosts(&mut self) {
        self.trim_ghosts(B1, self.capacity.saturating_sub(self.arena.size(T1)));

        let all_but_b2 = self.arena.size(T1) + self.arena.size(T2) + self.arena.size(B1);
        self.trim_ghosts(B2, self.capacity.saturating_mul(2).saturating_sub(all_but_b2));
    }
}
