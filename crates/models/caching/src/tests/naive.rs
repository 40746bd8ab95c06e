//! A second, plain implementation of the eviction policies, to test the fast one. The modules of
//! `policies/` explain each policy and its lists.
//!
//! Each list is a vector with the oldest entry first, and is searched from end to end. W-TinyLFU's
//! window keeps its size, as it does in a short run. Where a policy draws random numbers, this
//! implementation follows `real_victims`: the keys that the real one has evicted in the same call.

use crate::sketch::Sketch;
use crate::{Key, Policy};

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Item {
    pub key: Key,
    pub size: u64,
    /// The number of uses (LFU) or hits (S3-FIFO), or the visited bit (CLOCK, SIEVE).
    pub count: u32,
}

pub type List = Vec<Item>;

pub struct Naive {
    policy: Policy,
    capacity: f64,
    /// The lists of cached entries. Most policies have one list. 2Q has A1in and Am, ARC has T1 and
    /// T2, S3-FIFO has the small and the main queue, and W-TinyLFU has the window, probation and
    /// protected segments.
    pub cached: [List; 3],
    /// The lists of ghosts (keys without values): 2Q's A1out, ARC's B1 and B2, S3-FIFO's ghost
    /// queue.
    pub ghosts: [List; 2],
    /// ARC's target size of T1.
    t1_target: f64,
    sieve_hand: Option<Key>,
    /// Whether S3-FIFO has evicted anything yet.
    has_evicted: bool,
    /// Whether any of W-TinyLFU's entries had a size other than 1.
    is_weighted: bool,
    sketch: Sketch,
}

/// Which of ARC's ghost lists had the key that is being inserted.
#[derive(Clone, Copy, PartialEq)]
enum GhostHit {
    None,
    B1,
    B2,
}

fn size(list: &List) -> f64 {
    list.iter().map(|item| item.size as f64).sum()
}

fn position(list: &List, key: Key) -> Option<usize> {
    list.iter().position(|item| item.key == key)
}

fn take(list: &mut List, key: Key) -> Option<Item> {
    position(list, key).map(|index| list.remove(index))
}

/// Drops the oldest items until the rest fit into `capacity`, or none are left.
fn trim(list: &mut List, capacity: f64) {
    while size(list) > capacity && !list.is_empty() {
        list.remove(0);
    }
}

impl Naive {
    pub fn new(policy: Policy, capacity: u64, sketch: Sketch) -> Naive {
        Naive {
            policy,
            capacity: capacity as f64,
            cached: Default::default(),
            ghosts: Default::default(),
            t1_target: 0.0,
            sieve_hand: None,
            has_evicted: false,
            is_weighted: false,
            sketch,
        }
    }

    pub fn used(&self) -> f64 {
        self.cached.iter().map(size).sum()
    }

    pub fn sorted_keys(&self) -> Vec<Key> {
        let mut keys: Vec<Key> = self.cached.iter().flatten().map(|item| item.key).collect();
        keys.sort_unstable();
        keys
    }

    pub fn contains(&self, key: Key) -> bool {
        self.cached.iter().flatten().any(|item| item.key == key)
    }

    fn item_mut(&mut self, key: Key) -> &mut Item {
        self.cached.iter_mut().flatten().find(|item| item.key == key).unwrap()
    }

    /// This share of the capacity, rounded down.
    fn share(&self, share: f64) -> f64 {
        (self.capacity * share).floor()
    }

    fn window_capacity(&self) -> f64 {
        self.capacity - self.share(0.99)
    }

    fn small_queue_capacity(&self) -> f64 {
        let candidates = [self.share(0.1), self.share(0.2), self.share(0.25)];
        candidates.into_iter().find(|size| *size >= 2.0).unwrap_or(self.capacity.min(1.0))
    }

    /// The capacity of the only ghost list of 2Q or S3-FIFO.
    fn ghost_capacity(&self) -> f64 {
        if self.policy == Policy::TwoQ { self.share(0.5) } else { self.share(0.9) }
    }

    pub fn hit(&mut self, key: Key) -> bool {
        if !self.contains(key) {
            return false;
        }
        match self.policy {
            Policy::Fifo | Policy::Lifo | Policy::Random => {}
            Policy::Lru | Policy::Mru => {
                let [list, ..] = &mut self.cached;
                let item = take(list, key).unwrap();
                list.push(item);
            }
            // LFU's entries are sorted by the time at which they reached their present count.
            Policy::Lfu => {
                let [list, ..] = &mut self.cached;
                let item = take(list, key).unwrap();
                list.push(Item { count: item.count + 1, ..item });
            }
            Policy::Clock | Policy::Sieve => self.item_mut(key).count = 1,
            Policy::TwoQ => {
                let [_a1in, am, _] = &mut self.cached;
                if let Some(item) = take(am, key) {
                    am.push(item);
                }
            }
            Policy::Arc => {
                let [t1, t2, _] = &mut self.cached;
                let item = take(t1, key).or_else(|| take(t2, key)).unwrap();
                t2.push(item);
            }
            Policy::S3Fifo => self.item_mut(key).count += 1,
            Policy::TinyLfu => self.tiny_lfu_hit(key),
        }
        true
    }

    fn tiny_lfu_hit(&mut self, key: Key) {
        if self.sketch.period() == 0 {
            return;
        }
        self.sketch.increment(key);

        let protected_capacity = ((self.capacity - self.window_capacity()) * 0.8).floor();
        let [window, probation, protected] = &mut self.cached;
        if let Some(item) = take(window, key) {
            window.push(item);
        } else if let Some(item) = take(protected, key) {
            protected.push(item);
        } else if let Some(item) = take(probation, key) {
            if item.size as f64 <= protected_capacity {
                protected.push(item);
            } else {
                probation.push(item);
            }
        }

        while size(protected) > protected_capacity {
            probation.push(protected.remove(0));
        }
    }

    /// Evicts one entry, and returns its key.
    fn evict(&mut self, ghost_hit: GhostHit, real_victim: Option<Key>) -> Key {
        let [list, ..] = &mut self.cached;
        match self.policy {
            Policy::Fifo | Policy::Lru => list.remove(0).key,
            Policy::Lifo | Policy::Mru => list.pop().unwrap().key,
            Policy::Lfu => {
                let lowest_count = list.iter().map(|item| item.count).min().unwrap();
                let index = list.iter().position(|item| item.count == lowest_count).unwrap();
                list.remove(index).key
            }
            Policy::Random => take(list, real_victim.unwrap()).expect("the victim was cached").key,
            Policy::Clock => loop {
                let item = list.remove(0);
                if item.count == 0 {
                    break item.key;
                }
                list.push(Item { count: 0, ..item });
            },
            Policy::Sieve => {
                let mut hand = self.sieve_hand.and_then(|key| position(list, key)).unwrap_or(0);
                while list[hand].count > 0 {
                    list[hand].count = 0;
                    hand = (hand + 1) % list.len();
                }
                self.sieve_hand = list.get(hand + 1).map(|item| item.key);
                list.remove(hand).key
            }
            Policy::TwoQ => self.two_q_evict(),
            Policy::Arc => self.arc_evict(ghost_hit),
            Policy::S3Fifo => self.s3_fifo_evict(),
            Policy::TinyLfu => panic!("W-TinyLFU evicts in `tiny_lfu_evict_surplus`"),
        }
    }

    fn two_q_evict(&mut self) -> Key {
        let a1in_capacity = self.share(0.25);
        let [a1in, am, _] = &mut self.cached;
        if !am.is_empty() && size(a1in) <= a1in_capacity {
            return am.remove(0).key;
        }
        let item = a1in.remove(0);
        self.add_ghost(item);
        item.key
    }

    fn arc_evict(&mut self, ghost_hit: GhostHit) -> Key {
        let [t1, t2, _] = &mut self.cached;
        let [b1, b2] = &mut self.ghosts;
        let is_t1_too_long =
            size(t1) > self.t1_target || (size(t1) == self.t1_target && ghost_hit == GhostHit::B2);
        let evicts_from_t1 = t2.is_empty() || (!t1.is_empty() && is_t1_too_long);

        let (list, ghosts) = if evicts_from_t1 { (t1, b1) } else { (t2, b2) };
        let item = list.remove(0);
        ghosts.push(item);
        item.key
    }

    fn s3_fifo_evict(&mut self) -> Key {
        self.has_evicted = true;
        let main_capacity = self.capacity - self.small_queue_capacity();
        let [small, main, _] = &mut self.cached;

        if size(main) <= main_capacity {
            while !small.is_empty() {
                let item = small.remove(0);
                if item.count < 2 {
                    self.add_ghost(item);
                    return item.key;
                }
                main.push(Item { count: 0, ..item });
            }
        }

        loop {
            let item = main.remove(0);
            if item.count == 0 {
                return item.key;
            }
            main.push(Item { count: item.count.min(3) - 1, ..item });
        }
    }

    /// Remembers an evicted item in the ghost list of 2Q or S3-FIFO.
    fn add_ghost(&mut self, item: Item) {
        let capacity = self.ghost_capacity();
        if item.size as f64 > capacity {
            return;
        }
        let [ghosts, _] = &mut self.ghosts;
        trim(ghosts, capacity - item.size as f64);
        ghosts.push(Item { count: 0, ..item });
    }

    /// Makes W-TinyLFU's window and the whole cache fit their sizes again. Candidates from the
    /// window compete with the victim, which is the oldest entry on probation.
    fn tiny_lfu_evict_surplus(&mut self, real_victims: &[Key]) -> Vec<Key> {
        let window_capacity = self.window_capacity();
        let [window, probation, _] = &mut self.cached;
        let mut candidates: Vec<Key> = Vec::new();
        while size(window) > window_capacity {
            let item = window.remove(0);
            probation.push(item);
            candidates.push(item.key);
        }
        let mut later_candidates: Vec<Key> = window.iter().map(|item| item.key).collect();

        let mut evicted = Vec::new();
        while self.used() > self.capacity {
            if candidates.is_empty() {
                candidates.append(&mut later_candidates);
            }
            let [window, probation, protected] = &self.cached;
            let victim = probation.first().map(|item| item.key);
            let candidate = if candidates.is_empty() { None } else { Some(candidates.remove(0)) };
            if victim == candidate {
                candidates.clear();
            }

            let loser = match (victim, candidate) {
                (Some(victim), Some(candidate)) => {
                    self.tiny_lfu_loser(victim, candidate, real_victims.get(evicted.len()))
                }
                (Some(key), None) | (None, Some(key)) => key,
                (None, None) => protected.first().or(window.first()).unwrap().key,
            };
            evicted.push(loser);
            self.remove(loser);
        }
        evicted
    }

    fn tiny_lfu_loser(&self, victim: Key, candidate: Key, real_victim: Option<&Key>) -> Key {
        let frequency = self.sketch.frequency(candidate);
        let is_more_frequent = frequency > self.sketch.frequency(victim);
        let is_admitted_by_chance = frequency > 5 && real_victim == Some(&victim);
        if is_more_frequent || is_admitted_by_chance { victim } else { candidate }
    }

    /// Evicts entries until one of the size `needed` fits, and returns their keys.
    fn make_room(&mut self, needed: u64, ghost_hit: GhostHit, real_victims: &[Key]) -> Vec<Key> {
        let mut evicted = Vec::new();
        while self.used() + needed as f64 > self.capacity {
            let real_victim = real_victims.get(evicted.len()).copied();
            evicted.push(self.evict(ghost_hit, real_victim));
        }
        evicted
    }

    /// Returns the evicted keys.
    pub fn insert(&mut self, key: Key, size: u64, real_victims: &[Key]) -> Vec<Key> {
        if size as f64 > self.capacity {
            self.remove(key);
            return vec![key];
        }
        self.is_weighted |= size != 1;
        if self.hit(key) {
            self.item_mut(key).size = size;
            return self.shrink_to_capacity(real_victims);
        }

        let count = if self.policy == Policy::Lfu { 1 } else { 0 };
        let item = Item { key, size, count };
        match self.policy {
            Policy::TwoQ => self.two_q_admit(item),
            Policy::S3Fifo => self.s3_fifo_admit(item),
            Policy::Arc => self.arc_admit(item),
            Policy::TinyLfu => self.tiny_lfu_admit(item, real_victims),
            _ => {
                let evicted = self.make_room(size, GhostHit::None, real_victims);
                self.cached[0].push(item);
                evicted
            }
        }
    }

    fn two_q_admit(&mut self, item: Item) -> Vec<Key> {
        let was_ghost = take(&mut self.ghosts[0], item.key).is_some();
        let mut evicted = self.make_room(item.size, GhostHit::None, &[]);

        let am_capacity = self.capacity - self.share(0.25);
        let [a1in, am, _] = &mut self.cached;
        if was_ghost {
            while !am.is_empty() && size(am) + item.size as f64 > am_capacity {
                evicted.push(am.remove(0).key);
            }
            am.push(item);
        } else {
            a1in.push(item);
        }
        evicted
    }

    fn s3_fifo_admit(&mut self, item: Item) -> Vec<Key> {
        let was_ghost = take(&mut self.ghosts[0], item.key).is_some();
        let evicted = self.make_room(item.size, GhostHit::None, &[]);

        let small_capacity = self.small_queue_capacity();
        let [small, main, _] = &mut self.cached;
        let fills_main_queue = !self.has_evicted && size(small) >= small_capacity;
        if was_ghost || fills_main_queue {
            main.push(item);
        } else {
            small.push(item);
        }
        evicted
    }

    fn arc_admit(&mut self, item: Item) -> Vec<Key> {
        let needed = item.size as f64;
        let used = self.used();
        let [t1, ..] = &mut self.cached;
        let [b1, b2] = &mut self.ghosts;
        let b1_size = size(b1);
        let b2_size = size(b2);

        let mut evicted = Vec::new();
        let mut ghost_hit = GhostHit::None;
        if take(b1, item.key).is_some() {
            ghost_hit = GhostHit::B1;
            let step = (b2_size / b1_size).max(1.0) * needed;
            self.t1_target = (self.t1_target + step).min(self.capacity);
        } else if take(b2, item.key).is_some() {
            ghost_hit = GhostHit::B2;
            let step = (b1_size / b2_size).max(1.0) * needed;
            self.t1_target = (self.t1_target - step).max(0.0);
        } else if used + needed > self.capacity {
            // T1 and B1 together may hold the capacity, and all four lists twice that.
            if size(t1) + b1_size + needed > self.capacity {
                if !b1.is_empty() {
                    b1.remove(0);
                } else if !t1.is_empty() {
                    evicted.push(t1.remove(0).key);
                }
            } else if used + b1_size + b2_size + needed > 2.0 * self.capacity && !b2.is_empty() {
                b2.remove(0);
            }
        }

        evicted.extend(self.make_room(item.size, ghost_hit, &[]));
        let [t1, t2, _] = &mut self.cached;
        if ghost_hit == GhostHit::None {
            t1.push(item);
        } else {
            t2.push(item);
        }
        self.trim_ghosts();
        evicted
    }

    fn tiny_lfu_admit(&mut self, item: Item, real_victims: &[Key]) -> Vec<Key> {
        // An item that is larger than the window is the first to leave it.
        let is_oversized = item.size as f64 > self.window_capacity();
        let [window, ..] = &mut self.cached;
        if is_oversized {
            window.insert(0, item);
        } else {
            window.push(item);
        }

        if self.used() >= self.share(0.5) {
            let entries = self.cached.iter().flatten().count() as u64;
            self.sketch.ensure_capacity(if self.is_weighted {
                entries
            } else {
                self.capacity as u64
            });
        }
        self.sketch.increment(item.key);
        self.tiny_lfu_evict_surplus(real_victims)
    }

    fn trim_ghosts(&mut self) {
        match self.policy {
            Policy::Arc => {
                let used = self.used();
                let [t1, ..] = &self.cached;
                let [b1, b2] = &mut self.ghosts;
                trim(b1, self.capacity - size(t1));
                trim(b2, 2.0 * self.capacity - used - size(b1));
            }
            Policy::TwoQ | Policy::S3Fifo => {
                let capacity = self.ghost_capacity();
                trim(&mut self.ghosts[0], capacity);
            }
            _ => {}
        }
    }

    fn shrink_to_capacity(&mut self, real_victims: &[Key]) -> Vec<Key> {
        if self.policy == Policy::TinyLfu {
            return self.tiny_lfu_evict_surplus(real_victims);
        }
        let evicted = self.make_room(0, GhostHit::None, real_victims);
        self.trim_ghosts();
        evicted
    }

    /// Returns whether the key was cached.
    pub fn remove(&mut self, key: Key) -> bool {
        if self.sieve_hand == Some(key) {
            let [list, ..] = &self.cached;
            let next = position(list, key).unwrap() + 1;
            self.sieve_hand = list.get(next).map(|item| item.key);
        }
        self.cached.iter_mut().any(|list| take(list, key).is_some())
    }

    /// Returns the evicted keys.
    pub fn resize(&mut self, capacity: u64, real_victims: &[Key]) -> Vec<Key> {
        self.capacity = capacity as f64;
        self.t1_target = self.t1_target.min(self.capacity);
        self.shrink_to_capacity(real_victims)
    }
}
