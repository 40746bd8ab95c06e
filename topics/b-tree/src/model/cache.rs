//! The page cache, which evicts the least recently used page.

use super::{Change, PageId};
use sim::CowVec;

/// A node of the doubly linked ring that orders the cached pages by their last use. Page `id` has
/// the slot `id + 1`. Slot 0 is the sentinel: its `older` is the newest page, and its `newer` the
/// oldest.
#[derive(Clone, Copy, Debug, Default, Hash)]
struct Slot {
    newer: u32,
    older: u32,
    is_cached: bool,
    /// The round in which the page was changed, or 0. See `Cache::round`.
    changed_in: u32,
}

/// Pages that went to and from the disk. A changed page counts as one write at once, although it is
/// written when it leaves the cache; until then, further changes are free.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Traffic {
    pub reads: u32,
    pub writes: u32,
}

#[derive(Clone, Debug, Hash)]
pub struct Cache {
    capacity: u32,
    len: u32,
    slots: CowVec<Slot>,
    /// Each checkpoint begins a round. Only the pages that were changed in this round are dirty.
    round: u32,
    pub traffic: Traffic,
}

impl Cache {
    pub fn new(capacity: u32) -> Cache {
        Cache {
            capacity: capacity.max(1),
            len: 0,
            slots: CowVec::default(),
            round: 1,
            traffic: Traffic::default(),
        }
    }

    pub fn capacity(&self) -> u32 {
        self.capacity
    }

    pub fn page_count(&self) -> usize {
        self.len as usize
    }

    /// The most memory that a clone can come to need.
    pub fn bytes(&self) -> usize {
        self.slots.len() * size_of::<Slot>()
    }

    pub fn holds(&self, page: PageId) -> bool {
        self.slots.get(page as usize + 1).is_some_and(|slot| slot.is_cached)
    }

    /// Returns whether the page had to come from the disk.
    pub fn read(&mut self, page: PageId) -> bool {
        let is_miss = !self.holds(page);
        self.traffic.reads += u32::from(is_miss);
        self.use_page(page);
        is_miss
    }

    /// Changes a page that has just been read, or that is new.
    pub fn write(&mut self, page: PageId) {
        self.use_page(page);
        let round = self.round;
        let was_clean = std::mem::replace(&mut self.slot(page + 1).changed_in, round) != round;
        self.traffic.writes += u32::from(was_clean);
    }

    /// Reads and writes the pages that rebalancing has touched.
    pub fn apply(&mut self, change: &Change) {
        for page in &change.before {
            self.read(*page);
        }
        for freed in change.before.iter().skip(change.after.len()) {
            self.remove(freed + 1);
        }
        for page in change.after.iter().chain([&change.parent]) {
            self.write(*page);
        }
    }

    /// Writes all dirty pages out, and begins to count from 0.
    pub fn checkpoint(&mut self) {
        self.round += 1;
        self.traffic = Traffic::default();
    }

    fn slot(&mut self, index: u32) -> &mut Slot {
        self.slots.entry(index as usize)
    }

    /// Makes a page the newest in the cache, and evicts the oldest if there is no room.
    fn use_page(&mut self, page: PageId) {
        let index = page + 1;
        let changed_in = self.slot(index).changed_in;
        self.remove(index);
        if self.len == self.capacity {
            let oldest = self.slot(0).newer;
            self.remove(oldest);
        }
        let newest = std::mem::replace(&mut self.slot(0).older, index);
        self.slot(newest).newer = index;
        *self.slot(index) = Slot { newer: 0, older: newest, is_cached: true, changed_in };
        self.len += 1;
    }

    fn remove(&mut self, index: u32) {
        let Slot { newer, older, is_cached, .. } = std::mem::take(self.slot(index));
        if is_cached {
            self.slot(newer).older = older;
            self.slot(older).newer = newer;
            self.len -= 1;
        }
    }
}
