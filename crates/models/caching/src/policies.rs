//! The eviction policies: how a hit changes the lists, and which entry is evicted. Papers assume
//! entries of equal size. Here, entries are evicted until the new one fits, and a list's length is
//! the sum of its entries' sizes.

use super::arena::NONE;
use super::{Cache, EvictionReason, Key, Policy};

/// How a policy divides its capacity among its lists.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Limits {
    /// The capacity of 2Q's A1in (Kin), S3-FIFO's small queue or W-TinyLFU's window.
    pub first: u64,
    /// The capacity of 2Q's Am, S3-FIFO's main queue or W-TinyLFU's protected segment.
    pub main: u64,
    /// The capacity of 2Q's A1out (Kout) or S3-FIFO's ghost queue.
    pub ghosts: u64,
}

/// Computes `n` × `part` / `of`, rounded down, without overflow.
fn share(n: u64, part: u64, of: u64) -> u64 {
    n / of * part + n % of * part / of
}

impl Limits {
    pub fn of(rule: Policy, capacity: u64) -> Limits {
        match rule {
            // 2Q: a quarter of the capacity is for A1in, and A1out remembers keys for half of the
            // capacity, as the paper advises (Johnson & Shasha 1994).
            Policy::TwoQ => {
                let first = capacity / 4;
                Limits { first, main: capacity - first, ghosts: capacity / 2 }
            }
            // S3-FIFO: a tenth of the capacity is for the small queue and nine tenths for the main
            // queue (Yang et al. 2023). If a tenth is less than two entries, the small queue gets a
            // fifth or a quarter, because libCacheSim needs such a setting, too.
            Policy::S3Fifo => {
                let first =
                    [10, 5, 4].map(|part| capacity / part).into_iter().find(|first| *first >= 2);
                let first = first.unwrap_or(1).min(capacity);
                Limits { first, main: capacity - first, ghosts: share(capacity, 9, 10) }
            }
            // W-TinyLFU: at first, 1% of the capacity is for the window, and 80% of the rest for
            // the protected segment.
            Policy::TinyLfu => {
                let first = capacity - share(capacity, 99, 100);
                Limits { first, main: share(capacity - first, 4, 5), ghosts: 0 }
            }
            _ => Limits { first: 0, main: capacity, ghosts: capacity },
        }
    }
}

/// The indices of the policies' lists in the arena.
pub mod list {
    /// The index of the list that holds all entries, for policies with a single list.
    pub const ALL: u32 = 0;
    pub const IN: u32 = 0;
    pub const MAIN: u32 = 1;
    pub const OUT: u32 = 2;
    pub const T1: u32 = 0;
    pub const T2: u32 = 1;
    pub const B1: u32 = 2;
    pub const B2: u32 = 3;
    pub const WINDOW: u32 = 0;
    pub const PROBATION: u32 = 1;
    pub const PROTECTED: u32 = 2;
}

pub(super) type Out<'a> = &'a mut Vec<(Key, EvictionReason)>;

impl Cache {
    /// Handles a hit: moves or marks the entry according to the eviction policy.
    pub(super) fn promote(&mut self, slot: u32) {
        let Cache { arena, turn, .. } = self;
        let node = &mut arena.nodes[slot as usize];
        match self.rule {
            Policy::Fifo | Policy::Lifo | Policy::Random => {}
            Policy::Lru | Policy::Mru => {
                node.turn = *turn;
                arena.shift(slot, list::ALL);
            }
            Policy::Lfu => {
                node.turn = *turn;
                self.buckets.raise(arena, slot);
            }
            Policy::Clock | Policy::Sieve => node.count = 1,
            Policy::S3Fifo => node.count = node.count.saturating_add(1),
            Policy::TwoQ => {
                if node.list == list::MAIN {
                    node.turn = *turn;
                    arena.shift(slot, list::MAIN);
                }
            }
            Policy::Arc => {
                node.turn = *turn;
                arena.shift(slot, list::T2);
            }
            Policy::TinyLfu => {
                node.turn = *turn;
                self.touch(slot);
            }
        }
    }

    /// Removes an entry without recording its key in a ghost list.
    pub(super) fn forget(&mut self, slot: u32) {
        let node = &self.arena.nodes[slot as usize];
        let size = node.size;
        let list = node.list;
        let newer = node.newer;
        let count = node.count;
        self.used -= u64::from(size);
        self.len -= 1;
        if self.hand == slot {
            self.hand = newer;
        }
        self.arena.drop(slot);
        match self.rule {
            Policy::Lfu => self.buckets.after_removal(&self.arena, list),
            Policy::Random => {
                let place = count as usize;
                self.drawn.swap_remove(place);
                if let Some(moved) = self.drawn.get(place) {
                    self.arena.nodes[*moved as usize].count = count;
                }
            }
            _ => {}
        }
    }

    pub(super) fn evict(&mut self, slot: u32, why: EvictionReason, out: Out) {
        let key = self.arena.nodes[slot as usize].key;
        self.forget(slot);
        out.push((key, why));
    }

    /// Evicts an entry, and remembers its key in a list of ghosts that has the capacity `room`.
    fn evict_to_ghost_list(
        &mut self,
        slot: u32,
        ghosts: u32,
        room: u64,
        why: EvictionReason,
        out: Out,
    ) {
        let node = &self.arena.nodes[slot as usize];
        let size = u64::from(node.size);
        if size > room {
            return self.evict(slot, why, out);
        }
        self.trim(ghosts, room - size);
        self.used -= size;
        self.len -= 1;
        out.push((self.arena.nodes[slot as usize].key, why));
        self.arena.unlink(slot);
        self.arena.link(slot, ghosts);
    }

    /// Removes the oldest ghosts from a list until the rest fit into its capacity.
    fn trim(&mut self, ghosts: u32, room: u64) {
        while self.arena.size(ghosts) > room {
            let Some(slot) = self.arena.tail(ghosts) else { break };
            self.arena.drop(slot);
        }
    }

    fn age_in_requests(&self, slot: u32) -> u32 {
        self.turn.wrapping_sub(self.arena.nodes[slot as usize].turn)
    }

    /// Inserts a key into a list. There must be room for it already.
    pub(super) fn put(&mut self, list: u32, key: Key, size: u32) -> u32 {
        let slot = self.arena.add(list, key, size, self.turn);
        self.used += u64::from(size);
        self.len += 1;
        slot
    }

    /// Makes room for a new key and inserts it, if the policy admits it.
    pub(super) fn admit(&mut self, key: Key, size: u32, out: Out) {
        let ghost = self.arena.find(key).map(|slot| (slot, self.arena.nodes[slot as usize].list));
        let need = u64::from(size);
        match self.rule {
            Policy::TwoQ => {
                if let Some((slot, _)) = ghost {
                    self.arena.drop(slot);
                }
                self.make_room(need, false, out);
                if ghost.is_none() {
                    self.put(list::IN, key, size);
                    return;
                }
                while self.arena.size(list::MAIN) + need > self.limits.main {
                    let Some(slot) = self.arena.tail(list::MAIN) else { break };
                    self.evict(
                        slot,
                        EvictionReason::LeastRecentMain { ago: self.age_in_requests(slot) },
                        out,
                    );
                }
                self.put(list::MAIN, key, size);
            }
            Policy::Arc => self.adapt(ghost, key, size, out),
            Policy::S3Fifo => {
                if let Some((slot, _)) = ghost {
                    self.arena.drop(slot);
                }
                self.make_room(need, false, out);
                // S3-FIFO: until the first eviction, keys that do not fit into the small queue go
                // to the main queue.
                let full = self.arena.size(list::IN) >= self.limits.first;
                let main = ghost.is_some() || (!self.evicted && full);
                self.put(if main { list::MAIN } else { list::IN }, key, size);
            }
            Policy::TinyLfu => self.enter(key, size, out),
            Policy::Lfu => {
                self.make_room(need, false, out);
                let first = self.buckets.first(&mut self.arena);
                let slot = self.put(first, key, size);
                self.arena.nodes[slot as usize].count = 1;
            }
            Policy::Random => {
                self.make_room(need, false, out);
                let slot = self.put(list::ALL, key, size);
                self.arena.nodes[slot as usize].count = self.drawn.len() as u32;
                self.drawn.push(slot);
            }
            Policy::Fifo
            | Policy::Lifo
            | Policy::Lru
            | Policy::Mru
            | Policy::Clock
            | Policy::Sieve => {
                self.make_room(need, false, out);
                self.put(list::ALL, key, size);
            }
        }
    }

    /// Evicts entries until an entry of size `need` fits. `second` is true if the new key is in
    /// ARC's ghost list B2.
    pub(super) fn make_room(&mut self, need: u64, second: bool, out: Out) {
        if self.rule == Policy::TinyLfu {
            return self.settle(None, out);
        }
        while self.used + need > self.capacity && self.len > 0 {
            self.evict_one(second, out);
        }
    }

    fn evict_one(&mut self, second: bool, out: Out) {
        let head = self.arena.lists[0].head;
        let tail = self.arena.lists[0].tail;
        match self.rule {
            Policy::Fifo => {
                self.evict(tail, EvictionReason::Oldest { ago: self.age_in_requests(tail) }, out)
            }
            Policy::Lifo => {
                self.evict(head, EvictionReason::Newest { ago: self.age_in_requests(head) }, out)
            }
            Policy::Lru => self.evict(
                tail,
                EvictionReason::LeastRecent { ago: self.age_in_requests(tail) },
                out,
            ),
            Policy::Mru => self.evict(
                head,
                EvictionReason::MostRecent { ago: self.age_in_requests(head) },
                out,
            ),
            Policy::Lfu => {
                let Some(slot) = self.buckets.victim(&self.arena) else { return };
                let count = self.arena.nodes[slot as usize].count;
                self.evict(
                    slot,
                    EvictionReason::LeastFrequent { count, ago: self.age_in_requests(slot) },
                    out,
                );
            }
            Policy::Random => {
                let of = self.drawn.len() as u32;
                let place = self.below(of) as usize;
                let slot = self.drawn[place];
                self.evict(slot, EvictionReason::Drawn { of }, out);
            }
            // CLOCK is implemented as a second-chance FIFO queue that reinserts marked entries.
            // This is equivalent to the usual rotating hand.
            Policy::Clock => {
                let mut passed = 0;
                let mut slot = tail;
                while self.arena.nodes[slot as usize].count > 0 {
                    self.arena.nodes[slot as usize].count = 0;
                    self.arena.shift(slot, list::ALL);
                    slot = self.arena.lists[0].tail;
                    passed += 1;
                }
                self.evict(slot, EvictionReason::Unvisited { passed }, out);
            }
            Policy::Sieve => {
                let mut passed = 0;
                let mut slot = if self.hand == NONE { tail } else { self.hand };
                loop {
                    let node = &mut self.arena.nodes[slot as usize];
                    if node.count == 0 {
                        break;
                    }
                    node.count = 0;
                    slot = if node.newer == NONE { tail } else { node.newer };
                    passed += 1;
                }
                // SIEVE's hand points at the entry that is evicted. Removing that entry moves the
                // hand on to the next newer one.
                self.hand = slot;
                self.evict(slot, EvictionReason::Unvisited { passed }, out);
            }
            Policy::TwoQ => match self.arena.tail(list::MAIN) {
                Some(slot) if self.arena.size(list::IN) <= self.limits.first => {
                    self.evict(
                        slot,
                        EvictionReason::LeastRecentMain { ago: self.age_in_requests(slot) },
                        out,
                    );
                }
                _ => self.evict_to_ghost_list(
                    tail,
                    list::OUT,
                    self.limits.ghosts,
                    EvictionReason::OldestIn { ago: self.age_in_requests(tail) },
                    out,
                ),
            },
            Policy::Arc => self.replace(second, out),
            Policy::S3Fifo => {
                self.evicted = true;
                if self.arena.size(list::MAIN) > self.limits.main || tail == NONE {
                    self.evict_main(out);
                } else {
                    self.evict_small(out);
                }
            }
            Policy::TinyLfu => {}
        }
    }

    /// S3-FIFO: evicts the small queue's oldest entry with fewer than two hits. Older entries move
    /// to the main queue.
    fn evict_small(&mut self, out: Out) {
        while let Some(slot) = self.arena.tail(list::IN) {
            let node = &mut self.arena.nodes[slot as usize];
            let hits = node.count;
            if hits < 2 {
                return self.evict_to_ghost_list(
                    slot,
                    list::OUT,
                    self.limits.ghosts,
                    EvictionReason::SmallQueue { hits },
                    out,
                );
            }
            node.count = 0;
            self.arena.shift(slot, list::MAIN);
        }
    }

    fn evict_main(&mut self, out: Out) {
        let mut passed = 0;
        while let Some(slot) = self.arena.tail(list::MAIN) {
            let node = &mut self.arena.nodes[slot as usize];
            if node.count == 0 {
                return self.evict(slot, EvictionReason::MainQueue { passed }, out);
            }
            node.count = node.count.min(3) - 1;
            self.arena.shift(slot, list::MAIN);
            passed += 1;
        }
    }

    /// ARC's target size of the list T1. It need not be a whole number.
    pub(super) fn target(&self) -> f64 {
        f64::from_bits(self.target)
    }

    /// ARC's four cases for a miss (Megiddo & Modha 2003). Afterwards the lists are trimmed to c
    /// and 2c, where c is the capacity. They can exceed these limits if entries have different
    /// sizes or were removed.
    fn adapt(&mut self, ghost: Option<(u32, u32)>, key: Key, size: u32, out: Out) {
        let c = self.capacity;
        let need = u64::from(size);
        let [t1, t2, b1, b2] =
            [list::T1, list::T2, list::B1, list::B2].map(|list| self.arena.size(list));
        if let Some((slot, from)) = ghost {
            let (own, other) = if from == list::B1 { (b1, b2) } else { (b2, b1) };
            let delta = (other as f64 / own as f64).max(1.0) * f64::from(size);
            let target = self.target() + if from == list::B1 { delta } else { -delta };
            self.target = target.clamp(0.0, c as f64).to_bits();
            self.arena.drop(slot);
            self.make_room(need, from == list::B2, out);
            self.put(list::T2, key, size);
        } else {
            if self.used + need > c {
                if t1 + b1 + need > c {
                    match self.arena.tail(list::B1) {
                        Some(slot) => {
                            self.arena.drop(slot);
                        }
                        None => {
                            if let Some(slot) = self.arena.tail(list::T1) {
                                self.evict(slot, self.once_only_reason(), out);
                            }
                        }
                    }
                } else if t1 + t2 + b1 + b2 + need > c.saturating_mul(2)
                    && let Some(slot) = self.arena.tail(list::B2)
                {
                    self.arena.drop(slot);
                }
                self.make_room(need, false, out);
            }
            self.put(list::T1, key, size);
        }
        self.trim_ghosts();
    }

    fn once_only_reason(&self) -> EvictionReason {
        EvictionReason::OnceOnly {
            once: self.arena.size(list::T1),
            target: (self.target() * 1e3) as u64,
        }
    }

    fn replace(&mut self, second: bool, out: Out) {
        let t1 = self.arena.size(list::T1);
        let once = t1 as f64;
        let target = self.target();
        let first =
            self.arena.tail(list::T1).filter(|_| once > target || (once == target && second));
        let room = u64::MAX;
        match (first, self.arena.tail(list::T2), self.arena.tail(list::T1)) {
            (Some(slot), ..) | (None, None, Some(slot)) => {
                self.evict_to_ghost_list(slot, list::B1, room, self.once_only_reason(), out)
            }
            (None, Some(slot), _) => {
                let why = EvictionReason::AskedAgain { once: t1, target: (target * 1e3) as u64 };
                self.evict_to_ghost_list(slot, list::B2, room, why, out);
            }
            (None, None, None) => {}
        }
    }

    /// Drops the oldest ghosts (keys of evicted entries) until the ghost lists fit their capacity.
    pub(super) fn trim_ghosts(&mut self) {
        match self.rule {
            Policy::TwoQ | Policy::S3Fifo => self.trim(list::OUT, self.limits.ghosts),
            Policy::Arc => {
                let c = self.capacity;
                self.trim(list::B1, c.saturating_sub(self.arena.size(list::T1)));
                let others =
                    [list::T1, list::T2, list::B1].map(|list| self.arena.size(list)).iter().sum();
                self.trim(list::B2, c.saturating_mul(2).saturating_sub(others));
            }
            _ => {}
        }
    }

    /// The next random number (SplitMix64; Steele, Lea & Flood 2014). The generator's state can be
    /// hashed together with the rest of the cache.
    pub(super) fn draw(&mut self) -> u64 {
        self.chance = self.chance.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let z = self.chance;
        let z = (z ^ z >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let z = (z ^ z >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
        z ^ z >> 31
    }

    fn below(&mut self, n: u32) -> u32 {
        (((self.draw() >> 32) * u64::from(n)) >> 32) as u32
    }
}
