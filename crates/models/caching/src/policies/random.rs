//! Random eviction, and the cache's random number generator.
//!
//! The victim is drawn from `Cache::random_pool`. Each entry keeps its index in that pool in
//! `Node::count`, so that it can be removed in constant time.

use super::{Evictions, list};
use crate::{Cache, EvictionReason, Key};

impl Cache {
    pub(super) fn random_admit(&mut self, key: Key, size: u32, evicted: &mut Evictions) {
        self.make_room(size, evicted);
        let slot = self.add_entry(list::ALL, key, size);
        self.arena.node_mut(slot).count = self.random_pool.len() as u32;
        self.random_pool.push(slot);
    }

    pub(super) fn random_evict(&mut self, evicted: &mut Evictions) {
        let candidates = self.random_pool.len() as u32;
        let index = self.random_below(candidates);
        let victim = self.random_pool[index as usize];
        self.evict(victim, EvictionReason::Drawn { of: candidates }, evicted);
    }

    pub(super) fn remove_from_random_pool(&mut self, index: u32) {
        self.random_pool.swap_remove(index as usize);
        if let Some(moved) = self.random_pool.get(index as usize) {
            self.arena.node_mut(*moved).count = index;
        }
    }

    /// The next random number (SplitMix64; Steele, Lea & Flood 2014). The generator's state can be
    /// hashed together with the rest of the cache.
    pub(super) fn next_random(&mut self) -> u64 {
        self.random_state = self.random_state.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let z = self.random_state;
        let z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        z ^ (z >> 31)
    }

    /// A random number in `0..bound`: 32 random bits, read as a fraction of 2^32, times `bound`.
    fn random_below(&mut self, bound: u32) -> u32 {
        let fraction = self.next_random() >> 32;
        ((fraction * u64::from(bound)) >> 32) as u32
    }
}
