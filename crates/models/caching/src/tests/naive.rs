//! A second, plain implementation of the eviction policies, to test the fast one. Each list is a
//! vector with the oldest entry first, and is searched from end to end. W-TinyLFU's window keeps
//! its size, as it does in a short run.

use super::super::sketch::Sketch;
use super::super::{Key, Policy};

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Item {
    pub key: Key,
    pub size: u64,
    pub count: u32,
}

pub type List = Vec<Item>;

pub struct Naive {
    rule: Policy,
    cap: f64,
    /// The lists of cached entries. Most policies have one list. 2Q has A1in and Am, ARC has T1 and
    /// T2, S3-FIFO has the small and the main queue, and W-TinyLFU has the window, probation and
    /// protected segments.
    pub held: [List; 3],
    /// The lists of ghosts (keys without values): 2Q's A1out, ARC's B1 and B2, S3-FIFO's ghost
    /// queue.
    pub ghosts: [List; 2],
    p: f64,
    hand: Option<Key>,
    evicted: bool,
    weighted: bool,
    pub sketch: Sketch,
}

fn size(list: &List) -> f64 {
    list.iter().map(|item| item.size as f64).sum()
}

fn find(list: &List, key: Key) -> Option<usize> {
    list.iter().position(|item| item.key == key)
}

fn pull(list: &mut List, key: Key) -> Option<Item> {
    find(list, key).map(|at| list.remove(at))
}

impl Naive {
    pub fn new(rule: Policy, cap: u64, sketch: Sketch) -> Naive {
        let (held, ghosts) = Default::default();
        let cap = cap as f64;
        Naive {
            rule,
            cap,
            held,
            ghosts,
            p: 0.0,
            hand: None,
            evicted: false,
            weighted: false,
            sketch,
        }
    }

    pub fn used(&self) -> f64 {
        self.held.iter().map(size).sum()
    }

    pub fn keys(&self) -> Vec<Key> {
        let mut keys: Vec<Key> = self.held.iter().flatten().map(|item| item.key).collect();
        keys.sort_unstable();
        keys
    }

    pub fn contains(&self, key: Key) -> bool {
        self.held.iter().any(|list| find(list, key).is_some())
    }

    pub fn hit(&mut self, key: Key) -> bool {
        if !self.contains(key) {
            return false;
        }
        let protected = ((self.cap - self.window()) * 0.8).floor();
        let [a, b, c] = &mut self.held;
        match self.rule {
            Policy::Fifo | Policy::Lifo | Policy::Random => {}
            Policy::Lru | Policy::Mru => {
                let item = pull(a, key).unwrap();
                a.push(item);
            }
            // LFU's entries are sorted by the time at which they reached their present count.
            Policy::Lfu => {
                let mut item = pull(a, key).unwrap();
                item.count += 1;
                a.push(item);
            }
            Policy::Clock | Policy::Sieve => {
                a.iter_mut().filter(|item| item.key == key).for_each(|item| item.count = 1)
            }
            Policy::TwoQ => {
                if let Some(item) = pull(b, key) {
                    b.push(item);
                }
            }
            Policy::Arc => {
                let item = pull(a, key).or_else(|| pull(b, key)).unwrap();
                b.push(item);
            }
            Policy::S3Fifo => a
                .iter_mut()
                .chain(b)
                .filter(|item| item.key == key)
                .for_each(|item| item.count += 1),
            Policy::TinyLfu if self.sketch.period() == 0 => {}
            Policy::TinyLfu => {
                self.sketch.count(key);
                if let Some(item) = pull(a, key) {
                    a.push(item);
                } else if let Some(item) = pull(c, key) {
                    c.push(item);
                } else if let Some(item) = pull(b, key) {
                    if item.size as f64 <= protected { c.push(item) } else { b.push(item) }
                }
                while size(c) > protected {
                    b.push(c.remove(0));
                }
            }
        }
        true
    }

    fn window(&self) -> f64 {
        self.cap - (self.cap * 0.99).floor()
    }

    fn small(&self) -> f64 {
        let ratio = [0.1, 0.2, 0.25].into_iter().find(|ratio| (self.cap * ratio).floor() >= 2.0);
        ratio.map_or(self.cap.min(1.0), |ratio| (self.cap * ratio).floor())
    }

    fn bury(&mut self, which: usize, item: Item, room: f64) {
        if item.size as f64 > room {
            return;
        }
        let ghosts = &mut self.ghosts[which];
        while size(ghosts) + item.size as f64 > room {
            ghosts.remove(0);
        }
        ghosts.push(Item { count: 0, ..item });
    }

    /// Evicts one entry. For the random policy, `drawn` is the entry that the real implementation
    /// has chosen.
    fn evict(&mut self, second: bool, drawn: Option<Key>) -> Key {
        let cap = self.cap;
        let [a, b, _] = &mut self.held;
        match self.rule {
            Policy::Fifo | Policy::Lru => a.remove(0).key,
            Policy::Lifo | Policy::Mru => a.pop().unwrap().key,
            Policy::Lfu => {
                let least = a.iter().map(|item| item.count).min().unwrap();
                let at = a.iter().position(|item| item.count == least).unwrap();
                a.remove(at).key
            }
            Policy::Random => pull(a, drawn.unwrap()).expect("something that was held").key,
            Policy::Clock => loop {
                let item = a.remove(0);
                if item.count == 0 {
                    break item.key;
                }
                a.push(Item { count: 0, ..item });
            },
            Policy::Sieve => {
                let mut at = self.hand.and_then(|key| find(a, key)).unwrap_or(0);
                while a[at].count > 0 {
                    a[at].count = 0;
                    at = (at + 1) % a.len();
                }
                self.hand = a.get(at + 1).map(|item| item.key);
                a.remove(at).key
            }
            Policy::TwoQ => {
                if !b.is_empty() && size(a) <= (cap * 0.25).floor() {
                    return b.remove(0).key;
                }
                let item = a.remove(0);
                self.bury(0, item, (cap * 0.5).floor());
                item.key
            }
            Policy::Arc => {
                let once = size(a);
                if b.is_empty() || (!a.is_empty() && (once > self.p || (once == self.p && second)))
                {
                    let item = a.remove(0);
                    self.ghosts[0].push(item);
                    item.key
                } else {
                    let item = b.remove(0);
                    self.ghosts[1].push(item);
                    item.key
                }
            }
            Policy::S3Fifo => {
                self.evicted = true;
                let main = cap - self.small();
                let [a, b, _] = &mut self.held;
                if size(b) <= main {
                    while !a.is_empty() {
                        let item = a.remove(0);
                        if item.count < 2 {
                            self.bury(0, item, (cap * 0.9).floor());
                            return item.key;
                        }
                        b.push(Item { count: 0, ..item });
                    }
                }
                loop {
                    let item = b.remove(0);
                    if item.count == 0 {
                        break item.key;
                    }
                    b.push(Item { count: item.count.min(3) - 1, ..item });
                }
            }
            Policy::TinyLfu => panic!("TinyLFU has no naive version"),
        }
    }

    /// Makes W-TinyLFU's window and its main part fit their sizes again. `drawn` has the entries
    /// that the real implementation evicted, in order. They are needed because a newcomer may be
    /// admitted by chance.
    fn settle(&mut self, drawn: &[Key]) -> Vec<Key> {
        let window = self.window();
        let mut newcomers: Vec<Key> = Vec::new();
        while size(&self.held[0]) > window {
            let item = self.held[0].remove(0);
            self.held[1].push(item);
            newcomers.push(item.key);
        }
        let mut gone = Vec::new();
        let mut in_window: Vec<_> = self.held[0].iter().map(|item| item.key).collect();
        while self.used() > self.cap {
            if newcomers.is_empty() {
                newcomers.append(&mut in_window);
            }
            let old = self.held[1].first().map(|item| item.key);
            let new = (!newcomers.is_empty()).then(|| newcomers.remove(0));
            if old == new {
                newcomers.clear();
            }
            let loser = match (old, new) {
                (Some(old), None) => old,
                (None, Some(new)) => new,
                (Some(old), Some(new)) => {
                    let its = self.sketch.frequency(old);
                    let other = self.sketch.frequency(new);
                    if other > its || (other > 5 && drawn.get(gone.len()) == Some(&old)) {
                        old
                    } else {
                        new
                    }
                }
                (None, None) => self.held[2].iter().chain(&self.held[0]).next().unwrap().key,
            };
            gone.push(loser);
            self.held.iter_mut().for_each(|list| list.retain(|item| item.key != loser));
        }
        gone
    }

    fn room(&mut self, need: f64, second: bool, drawn: &[Key]) -> Vec<Key> {
        let mut gone = Vec::new();
        if self.rule == Policy::TinyLfu {
            return self.settle(drawn);
        }
        while self.used() + need > self.cap {
            let victim = self.evict(second, drawn.get(gone.len()).copied());
            gone.push(victim);
        }
        gone
    }

    pub fn insert(&mut self, key: Key, bytes: u64, drawn: &[Key]) -> Vec<Key> {
        let need = bytes as f64;
        let cap = self.cap;
        if need > cap {
            self.remove(key);
            return vec![key];
        }
        if self.hit(key) {
            self.held
                .iter_mut()
                .flatten()
                .filter(|item| item.key == key)
                .for_each(|item| item.size = bytes);
            self.weighted |= bytes != 1;
            let gone = self.room(0.0, false, drawn);
            self.trim();
            return gone;
        }
        let item = Item { key, size: bytes, count: u32::from(self.rule == Policy::Lfu) };
        match self.rule {
            Policy::TwoQ => {
                let back = pull(&mut self.ghosts[0], key).is_some();
                let mut gone = self.room(need, false, drawn);
                let main = cap - (cap * 0.25).floor();
                while back && !self.held[1].is_empty() && size(&self.held[1]) + need > main {
                    gone.push(self.held[1].remove(0).key);
                }
                self.held[usize::from(back)].push(item);
                gone
            }
            Policy::S3Fifo => {
                let back = pull(&mut self.ghosts[0], key).is_some();
                let gone = self.room(need, false, drawn);
                let full = !self.evicted && size(&self.held[0]) >= self.small();
                self.held[usize::from(back || full)].push(item);
                gone
            }
            Policy::Arc => {
                let [b1, b2] = [0, 1].map(|i| size(&self.ghosts[i]));
                let first = pull(&mut self.ghosts[0], key).is_some();
                let second = pull(&mut self.ghosts[1], key).is_some();
                let mut gone = Vec::new();
                if first {
                    self.p = (self.p + (b2 / b1).max(1.0) * need).min(cap);
                } else if second {
                    self.p = (self.p - (b1 / b2).max(1.0) * need).max(0.0);
                } else if self.used() + need > cap {
                    let one = size(&self.held[0]) + b1;
                    if one + need > cap {
                        if self.ghosts[0].is_empty() {
                            if !self.held[0].is_empty() {
                                gone.push(self.held[0].remove(0).key);
                            }
                        } else {
                            self.ghosts[0].remove(0);
                        }
                    } else if self.used() + b1 + b2 + need > 2.0 * cap && !self.ghosts[1].is_empty()
                    {
                        self.ghosts[1].remove(0);
                    }
                }
                gone.extend(self.room(need, second, drawn));
                self.held[usize::from(first || second)].push(item);
                self.trim();
                gone
            }
            Policy::TinyLfu => {
                let place = if need > self.window() { 0 } else { self.held[0].len() };
                self.held[0].insert(place, item);
                self.weighted |= bytes != 1;
                if self.used() >= (cap / 2.0).floor() {
                    let entries = self.held.iter().map(Vec::len).sum::<usize>() as u64;
                    self.sketch.ensure(if self.weighted { entries } else { cap as u64 });
                }
                self.sketch.count(key);
                self.settle(drawn)
            }
            _ => {
                let gone = self.room(need, false, drawn);
                self.held[0].push(item);
                gone
            }
        }
    }

    fn trim(&mut self) {
        if self.rule == Policy::Arc {
            while size(&self.held[0]) + size(&self.ghosts[0]) > self.cap
                && !self.ghosts[0].is_empty()
            {
                self.ghosts[0].remove(0);
            }
            while self.used() + size(&self.ghosts[0]) + size(&self.ghosts[1]) > 2.0 * self.cap
                && !self.ghosts[1].is_empty()
            {
                self.ghosts[1].remove(0);
            }
        }
        let most = match self.rule {
            Policy::TwoQ => (self.cap * 0.5).floor(),
            Policy::S3Fifo => (self.cap * 0.9).floor(),
            _ => return,
        };
        while size(&self.ghosts[0]) > most {
            self.ghosts[0].remove(0);
        }
    }

    pub fn remove(&mut self, key: Key) -> bool {
        if self.hand == Some(key) {
            let at = find(&self.held[0], key).map_or(0, |at| at + 1);
            self.hand = self.held[0].get(at).map(|item| item.key);
        }
        self.held.iter_mut().any(|list| pull(list, key).is_some())
    }

    pub fn resize(&mut self, cap: u64, drawn: &[Key]) -> Vec<Key> {
        self.cap = cap as f64;
        self.p = self.p.min(self.cap);
        let gone = self.room(0.0, false, drawn);
        self.trim();
        gone
    }
}
