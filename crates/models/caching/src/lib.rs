//! Cache eviction policies.

mod arena;
mod bloom;
mod climber;
pub mod curves;
mod intern;
mod lfu;
mod lists;
mod optimal;
mod policies;
pub mod popularity;
mod reason;
pub mod sample;
mod sketch;
mod stack;
mod tiny_lfu;
pub mod trace;

pub use bloom::Bloom;
pub use intern::Interner;
pub use lists::{Entry, Mark, PolicyList};
pub use optimal::{NEVER, Optimal, next_uses};
pub use reason::EvictionReason;

use arena::{Arena, KEYS, NONE};
use climber::Climber;
use lfu::Buckets;
use policies::Limits;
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
    rule: Policy,
    capacity: u64,
    limits: Limits,
    /// The total size of all cached entries.
    used: u64,
    len: u32,
    arena: Arena,
    /// Lists with this index or a higher one hold ghosts: keys that are remembered without values.
    ghosts: u32,
    /// The number of requests so far.
    turn: u32,
    /// The state of the random number generator.
    chance: u64,
    /// SIEVE: the slot of the entry at which the hand points.
    hand: u32,
    /// ARC: the target size of the list T1, as the bits of a float.
    target: u64,
    /// S3-FIFO: whether anything has been evicted yet.
    evicted: bool,
    /// W-TinyLFU: whether any entry so far had a size other than 1.
    weighted: bool,
    /// Random: the slots of all entries in no particular order. The next entry to evict is drawn
    /// from them.
    drawn: Vec<u32>,
    buckets: Buckets,
    sketch: Sketch,
    climber: Climber,
    /// Policies always report evicted keys; this buffer takes them if the caller passes none. It is
    /// empty between requests.
    scratch: Vec<(Key, EvictionReason)>,
}

impl Cache {
    /// An empty cache. `capacity` is in entries if all sizes are 1, else in bytes. `seed` is for
    /// policies that use random numbers.
    pub fn new(rule: Policy, capacity: u64, seed: u64) -> Cache {
        let mut chance = stream(seed, "eviction");
        let ghosts =
            if matches!(rule, Policy::TwoQ | Policy::Arc | Policy::S3Fifo) { 2 } else { NONE };
        Cache {
            rule,
            capacity,
            limits: Limits::of(rule, capacity),
            used: 0,
            len: 0,
            arena: Arena::new(if rule == Policy::Lfu { 0 } else { 4 }),
            ghosts,
            turn: 0,
            chance: chance.next_u64(),
            hand: NONE,
            target: 0,
            evicted: false,
            weighted: false,
            drawn: Vec::new(),
            buckets: Buckets::default(),
            sketch: Sketch::new(chance.next_u64()),
            climber: Climber::new(capacity),
            scratch: Vec::new(),
        }
    }

    pub fn rule(&self) -> Policy {
        self.rule
    }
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

    #[inline]
    fn held(&self, key: Key) -> Option<u32> {
        self.arena.find(key).filter(|slot| self.arena.nodes[*slot as usize].list < self.ghosts)
    }

    /// Whether `key` is cached. Does not count as an access.
    pub fn contains(&self, key: Key) -> bool {
        self.held(key).is_some()
    }

    /// Looks up `key` and returns whether it is cached. A hit updates the eviction policy's state;
    /// a miss does not until `insert` is called.
    pub fn hit(&mut self, key: Key) -> bool {
        self.turn = self.turn.wrapping_add(1);
        let Some(slot) = self.held(key) else { return false };
        self.promote(slot);
        true
    }

    /// Inserts a key after a miss. `out` gets all evicted keys, each with the reason. If the policy
    /// does not admit the new key, that key is also in `out`, and the result is `false`. A key that
    /// is already cached gets the new size and counts as used.
    pub fn insert(&mut self, key: Key, size: u32, out: &mut Vec<(Key, EvictionReason)>) -> bool {
        let size = size.max(1);
        if u64::from(size) > self.capacity || key >= KEYS {
            self.remove(key);
            out.push((key, EvictionReason::TooLarge));
            return false;
        }
        match self.held(key) {
            Some(slot) => {
                self.promote(slot);
                let old = self.arena.resize(slot, size);
                self.used = self.used - u64::from(old) + u64::from(size);
                self.weighted |= size != 1;
                self.make_room(0, false, out);
                self.trim_ghosts();
            }
            None => self.admit(key, size, out),
        }
        self.contains(key)
    }

    /// Removes a key that was deleted or has expired, and leaves no ghost. Returns `false` if the
    /// key was not cached.
    pub fn remove(&mut self, key: Key) -> bool {
        let Some(slot) = self.held(key) else { return false };
        self.forget(slot);
        true
    }

    /// Sets another capacity, and evicts entries that no longer fit.
    pub fn resize(&mut self, capacity: u64, out: &mut Vec<(Key, EvictionReason)>) {
        self.capacity = capacity;
        self.limits = Limits::of(self.rule, capacity);
        self.climber = Climber::new(capacity);
        self.target = self.target().min(capacity as f64).to_bits();
        self.make_room(0, false, out);
        self.trim_ghosts();
    }

    /// Handles a request of a trace: after a miss, the key is inserted with size 1. Returns whether
    /// it was a hit.
    pub fn request(&mut self, key: Key) -> bool {
        if self.hit(key) {
            return true;
        }
        let mut out = std::mem::take(&mut self.scratch);
        if self.capacity > 0 && key < KEYS {
            self.admit(key, 1, &mut out);
        }
        out.clear();
        self.scratch = out;
        false
    }
}

#[cfg(test)]
mod tests;
