//! Simulates LRU caches of many sizes in one pass. A larger LRU cache always holds what a smaller
//! one does (Mattson, Gecsei, Slutz & Traiger 1970), so a single list of keys, ordered by last use,
//! describes all of them: the cache of size n holds the first n keys.
//!
//! The caches are numbered from 0, smallest first. Each remembers where in the list it ends, so a
//! request takes one step for each cache that misses it.

use super::Key;
use super::arena::{NONE, non_sentinel};

/// Marks a key that has not been requested yet. It is higher than the number of any cache.
const UNSEEN: u8 = u8::MAX;

pub struct LruStack {
    /// For each key, its neighbour towards the head of the list, or `NONE`.
    newer: Vec<Key>,
    /// For each key, its neighbour towards the tail of the list, or `NONE`.
    older: Vec<Key>,
    /// For each key, the number of the smallest cache that holds it. If none does, this is the
    /// number of caches, or `UNSEEN`.
    smallest_holder: Vec<u8>,
    head: Key,
    tail: Key,
    len: u64,
    sizes: Vec<u64>,
    /// For each cache, its least recently used key; `NONE` until the cache is full.
    least_recent: Vec<Key>,
    /// For each cache, how many of its hits are misses in the next smaller one.
    extra_hits: Vec<u32>,
    requests: u32,
}

impl LruStack {
    /// The cache sizes must be in ascending order, from 1 or more, and there must be fewer than 255
    /// of them. Keys must be below `keys`.
    pub fn new(keys: usize, sizes: Vec<u64>) -> LruStack {
        LruStack {
            newer: vec![NONE; keys],
            older: vec![NONE; keys],
            smallest_holder: vec![UNSEEN; keys],
            head: NONE,
            tail: NONE,
            len: 0,
            least_recent: vec![NONE; sizes.len()],
            extra_hits: vec![0; sizes.len()],
            sizes,
            requests: 0,
        }
    }

    pub fn request(&mut self, key: Key) {
        let Some(&holder) = self.smallest_holder.get(key as usize) else { return };
        let is_new = holder == UNSEEN;
        let holder = usize::from(holder);

        self.requests += 1;
        if let Some(hits) = self.extra_hits.get_mut(holder) {
            *hits += 1;
        }
        if self.head == key {
            return;
        }

        self.evict_from_caches_below(holder, key);
        if !is_new {
            self.unlink(key, holder);
        }
        self.push_front(key);

        if is_new {
            self.len += 1;
            if let Ok(newly_full) = self.sizes.binary_search(&self.len) {
                self.least_recent[newly_full] = self.tail;
            }
        }
    }

    /// Each full cache that misses the requested key evicts its least recently used key. The next
    /// newer key then becomes the least recently used one.
    fn evict_from_caches_below(&mut self, holder: usize, requested: Key) {
        for (cache, least_recent) in self.least_recent.iter_mut().enumerate().take(holder) {
            let Some(victim) = non_sentinel(*least_recent) else { break };
            self.smallest_holder[victim as usize] = cache as u8 + 1;
            // A cache of size 1 has no newer key but the requested one.
            *least_recent = non_sentinel(self.newer[victim as usize]).unwrap_or(requested);
        }
    }

    /// Takes a key out of the list. `holder` is the smallest cache that holds it.
    fn unlink(&mut self, key: Key, holder: usize) {
        let newer = self.newer[key as usize];
        let older = self.older[key as usize];
        if let Some(least_recent) = self.least_recent.get_mut(holder)
            && *least_recent == key
        {
            *least_recent = newer;
        }

        if newer != NONE {
            self.older[newer as usize] = older;
        }
        match self.newer.get_mut(older as usize) {
            Some(link) => *link = newer,
            None => self.tail = newer,
        }
    }

    /// Makes a key the most recently used one, which every cache holds.
    fn push_front(&mut self, key: Key) {
        self.newer[key as usize] = NONE;
        self.older[key as usize] = self.head;
        match self.newer.get_mut(self.head as usize) {
            Some(link) => *link = key,
            None => self.tail = key,
        }
        self.head = key;
        self.smallest_holder[key as usize] = 0;
    }

    /// The number of misses for each cache size.
    pub fn misses(&self) -> Vec<u32> {
        let mut misses = self.requests;
        let mut by_size = Vec::new();
        for hits in &self.extra_hits {
            misses -= hits;
            by_size.push(misses);
        }
        by_size
    }
}
