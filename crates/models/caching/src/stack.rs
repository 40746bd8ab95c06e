//! Simulates LRU caches of many sizes in one pass. A larger LRU cache always holds what a smaller
//! one does (Mattson, Gecsei, Slutz & Traiger 1970), so a single list of keys, ordered by last use,
//! describes all of them.

use super::Key;
use super::arena::NONE;

/// Marks a key that has not been requested yet.
const ABSENT: u8 = u8::MAX;

pub struct Stack {
    newer: Vec<u32>,
    older: Vec<u32>,
    /// For each key, the index of the smallest cache size at which the key is still cached.
    within: Vec<u8>,
    head: u32,
    tail: u32,
    len: u64,
    sizes: Vec<u64>,
    /// For each cache size, the least recently used key in the cache, once the cache is full.
    last: Vec<u32>,
    /// For each cache size, how many of its hits would be misses in the next smaller cache.
    hits: Vec<u32>,
    requests: u32,
}

impl Stack {
    /// The cache sizes must be in ascending order, from 1 or more, and there must be fewer than 255
    /// of them. Keys must be below `keys`.
    pub fn new(keys: usize, sizes: Vec<u64>) -> Stack {
        Stack {
            newer: vec![NONE; keys],
            older: vec![NONE; keys],
            within: vec![ABSENT; keys],
            head: NONE,
            tail: NONE,
            len: 0,
            last: vec![NONE; sizes.len()],
            // The last counter is for requests that would hit only in a cache larger than all of
            // these.
            hits: vec![0; sizes.len() + 1],
            sizes,
            requests: 0,
        }
    }

    pub fn request(&mut self, key: Key) {
        let Some(within) = self.within.get(key as usize).copied() else { return };
        self.requests += 1;
        let at = usize::from(within);
        if let Some(hits) = self.hits.get_mut(at) {
            *hits += 1;
        }
        if self.head == key {
            return;
        }
        let new = within == ABSENT;
        // Each cache that is too small to hold the requested key evicts its least recently used
        // key. The next newer key then becomes the least recently used one.
        for (size, last) in self.last.iter_mut().enumerate().take(at) {
            if *last == NONE {
                break;
            }
            self.within[*last as usize] = size as u8 + 1;
            let before = self.newer[*last as usize];
            *last = if before == NONE { key } else { before };
        }
        let newer = self.newer[key as usize];
        let older = self.older[key as usize];
        if !new {
            if let Some(last) = self.last.get_mut(at)
                && *last == key
            {
                *last = newer;
            }
            if newer != NONE {
                self.older[newer as usize] = older;
            }
            match self.newer.get_mut(older as usize) {
                Some(place) => *place = newer,
                None => self.tail = newer,
            }
        }
        self.newer[key as usize] = NONE;
        self.older[key as usize] = self.head;
        match self.newer.get_mut(self.head as usize) {
            Some(place) => *place = key,
            None => self.tail = key,
        }
        self.head = key;
        self.within[key as usize] = 0;
        if new {
            self.len += 1;
            if let Ok(size) = self.sizes.binary_search(&self.len) {
                self.last[size] = self.tail;
            }
        }
    }

    /// The number of misses for each cache size.
    pub fn misses(&self) -> Vec<u32> {
        let mut left = self.requests;
        let one = |hits: &u32| {
            left -= hits;
            left
        };
        self.hits.iter().take(self.sizes.len()).map(one).collect()
    }
}
