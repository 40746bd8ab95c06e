//! Cache eviction policies, and tools that compare them on a trace of requests.
//!
//! A full cache must evict an entry to store a new one. The best choice is the entry whose next use
//! is furthest away ([`Optimal`]), but a real cache does not know the future. Each [`Policy`]
//! guesses it from the past: from when an entry was stored, when it was last used, or how often.
//!
//! [`Cache`] runs any of twelve policies. It holds keys and their sizes but no values, and counts
//! time in requests. All policies keep their entries in linked lists (`arena.rs`). They differ in
//! how a hit moves or marks an entry, and in where they look for a victim (`policies/`). 2Q, ARC
//! and S3-FIFO also keep *ghosts*: keys of evicted entries, by which they notice that a key has
//! come back soon.
//!
//! For whole traces, [`curves`] computes each policy's miss ratio at many cache sizes, and
//! [`popularity`] describes how the requests are spread over the keys.
//!
//! # Invariants
//!
//! - After every call, the cached entries fit into the capacity. Ghosts do not count.
//! - A key is in at most one list: it is cached, a ghost, or unknown.
//! - The same seed and the same calls give the same evictions.
//!
//! # Departures from the sources
//!
//! - The papers assume entries of equal size. Here, entries are evicted until the new one fits, and
//!   the length of a list is the sum of its entries' sizes.
//! - W-TinyLFU follows Caffeine 3.3, with other hash functions. Its window adapts only up to a
//!   capacity of 4,096.

mod arena;
mod bloom;
mod climber;
pub mod curves;
mod intern;
mod lists;
mod optimal;
mod policies;
pub mod popularity;
mod reason;
pub mod sample;
mod sketch;
mod stack;
pub mod trace;

pub use bloom::Bloom;
pub use climber::LARGEST_ADAPTIVE_CAPACITY;
pub use intern::Interner;
pub use lists::{Entry, Mark, PolicyList};
pub use optimal::{NEVER, Optimal, next_uses};
pub use reason::EvictionReason;

use arena::{Arena, KEY_LIMIT, ListId, NONE, Slot};
use climber::Climber;
use policies::{Buckets, Limits, list};
use sim::random::stream;
use sketch::Sketch;

/// A key's integer id. Ids are consecutive from 0 and must be below 2^24, because they index lookup
/// tables.
pub type Key = u32;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Policy {
    Fifo,
    Lifo,
    Lru,
    Mru,
    Lfu,
    Random,
    Clock,
    TwoQ,
    Arc,
    Sieve,
    S3Fifo,
    TinyLfu,
}

impl Policy {
    pub const ALL: [Policy; 12] = [
        Policy::Fifo,
        Policy::Lifo,
        Policy::Lru,
        Policy::Mru,
        Policy::Lfu,
        Policy::Random,
        Policy::Clock,
        Policy::TwoQ,
        Policy::Arc,
        Policy::Sieve,
        Policy::S3Fifo,
        Policy::TinyLfu,
    ];

    /// The usual name of the eviction policy, such as LRU.
    pub fn name(self) -> &'static str {
        match self {
            Policy::Fifo => "FIFO",
            Policy::Lifo => "LIFO",
            Policy::Lru => "LRU",
            Policy::Mru => "MRU",
            Policy::Lfu => "LFU",
            Policy::Random => "Random",
            Policy::Clock => "CLOCK",
            Policy::TwoQ => "2Q",
            Policy::Arc => "ARC",
            Policy::Sieve => "SIEVE",
            Policy::S3Fifo => "S3-FIFO",
            Policy::TinyLfu => "W-TinyLFU",
        }
    }
}

/// A simulated cache with an eviction policy. It holds keys and their sizes, but no values.
#[derive(Clone, Debug, Hash)]
pub struct Cache {
    policy: Policy,
    capacity: u64,
    limits: Limits,
    /// The total size of all cached entries.
    used: u64,
    len: u32,
    arena: Arena,
    /// Lists with this index or a higher one hold ghosts. `NONE` if the policy has no ghosts.
    first_ghost_list: ListId,
    /// The number of requests so far.
    requests: u32,
    /// The state of the random number generator.
    random_state: u64,
    /// SIEVE: the entry at which the search for a victim goes on. `NONE` means the oldest entry.
    sieve_hand: Slot,
    /// ARC: the target size of the list T1, as the bits of an `f64` so that it can be hashed.
    t1_target_bits: u64,
    /// S3-FIFO: whether anything has been evicted yet.
    has_evicted: bool,
    /// W-TinyLFU: whether any entry so far had a size other than 1.
    is_weighted: bool,
    /// Random: all entries in no particular order. The next victim is drawn from them.
    random_pool: Vec<Slot>,
    /// LFU: the entries, grouped by how often they were used.
    buckets: Buckets,
    /// W-TinyLFU: estimates how often each key was requested.
    sketch: Sketch,
    /// W-TinyLFU: adapts the size of the window.
    climber: Climber,
    /// Takes the evictions that `request` does not report, to save an allocation for each miss. It
    /// is empty between requests.
    ignored_evictions: Vec<(Key, EvictionReason)>,
}

impl Cache {
    /// An empty cache. `capacity` is in entries if all sizes are 1, else in bytes. `seed` is for
    /// policies that use random numbers.
    pub fn new(policy: Policy, capacity: u64, seed: u64) -> Cache {
        let mut random = stream(seed, "eviction");
        let has_ghosts = matches!(policy, Policy::TwoQ | Policy::Arc | Policy::S3Fifo);
        // LFU adds its lists as it needs them, one for each access count.
        let list_count = if policy == Policy::Lfu { 0 } else { list::COUNT as usize };
        Cache {
            policy,
            capacity,
            limits: Limits::of(policy, capacity),
            used: 0,
            len: 0,
            arena: Arena::new(list_count),
            first_ghost_list: if has_ghosts { list::FIRST_GHOST_LIST } else { NONE },
            requests: 0,
            random_state: random.next_u64(),
            sieve_hand: NONE,
            t1_target_bits: 0,
            has_evicted: false,
            is_weighted: false,
            random_pool: Vec::new(),
            buckets: Buckets::default(),
            sketch: Sketch::new(random.next_u64()),
            climber: Climber::new(capacity),
            ignored_evictions: Vec::new(),
        }
    }

    /// The cache's eviction policy.
    pub fn rule(&self) -> Policy {
        self.policy
    }

    /// The total size of all cached entries.
    pub fn used(&self) -> u64 {
        self.used
    }

    /// The number of entries in the cache.
    pub fn len(&self) -> usize {
        self.len as usize
    }

    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    pub fn capacity(&self) -> u64 {
        self.capacity
    }

    /// The slot of a key that is cached. A ghost is not.
    #[inline]
    fn cached_slot(&self, key: Key) -> Option<Slot> {
        self.arena.find(key).filter(|slot| self.arena.node(*slot).list < self.first_ghost_list)
    }

    /// Whether `key` is cached. Does not count as an access.
    pub fn contains(&self, key: Key) -> bool {
        self.cached_slot(key).is_some()
    }

    /// Looks up `key` and returns whether it is cached. A hit updates the eviction policy's state;
    /// a miss does not until `insert` is called.
    #[inline]
    pub fn hit(&mut self, key: Key) -> bool {
        self.requests = self.requests.wrapping_add(1);
        if self.policy == Policy::Lru {
            return self.lru_look_up(key);
        }
        let Some(slot) = self.cached_slot(key) else { return false };
        self.record_hit(slot);
        true
    }

    /// Inserts a key after a miss. `evicted` gets all evicted keys, each with the reason. If the
    /// policy does not admit the new key, that key is also in `evicted`, and the result is `false`.
    /// A key that is already cached gets the new size and counts as used.
    pub fn insert(
        &mut self,
        key: Key,
        size: u32,
        evicted: &mut Vec<(Key, EvictionReason)>,
    ) -> bool {
        let size = size.max(1);
        if u64::from(size) > self.capacity || key >= KEY_LIMIT {
            self.remove(key);
            evicted.push((key, EvictionReason::TooLarge));
            return false;
        }

        match self.cached_slot(key) {
            Some(slot) => {
                self.record_hit(slot);
                let old_size = self.arena.resize(slot, size);
                self.used = self.used - u64::from(old_size) + u64::from(size);
                self.is_weighted |= size != 1;
                self.shrink_to_capacity(evicted);
            }
            None => self.admit(key, size, evicted),
        }
        self.contains(key)
    }

    /// Removes a key that was deleted or has expired, and leaves no ghost. Returns `false` if the
    /// key was not cached.
    pub fn remove(&mut self, key: Key) -> bool {
        let Some(slot) = self.cached_slot(key) else { return false };
        self.remove_entry(slot);
        true
    }

    /// Sets another capacity, and evicts entries that no longer fit.
    pub fn resize(&mut self, capacity: u64, evicted: &mut Vec<(Key, EvictionReason)>) {
        self.capacity = capacity;
        self.limits = Limits::of(self.policy, capacity);
        self.climber = Climber::new(capacity);
        self.set_t1_target(self.t1_target().min(capacity as f64));
        self.shrink_to_capacity(evicted);
    }

    /// Handles a request of a trace: after a miss, the key is inserted with size 1. Returns whether
    /// it was a hit.
    pub fn request(&mut self, key: Key) -> bool {
        if self.hit(key) {
            return true;
        }

        let mut evicted = std::mem::take(&mut self.ignored_evictions);
        if self.capacity > 0 && key < KEY_LIMIT {
            self.admit(key, 1, &mut evicted);
        }
        evicted.clear();
        self.ignored_evictions = evicted;
        false
    }
}

#[cfg(test)]
mod tests;
