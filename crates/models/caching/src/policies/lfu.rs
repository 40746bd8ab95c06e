//! LFU in constant time (Shah, Mitra & Matani 2010). All entries with the same access count share a
//! list, called a bucket, and the buckets are linked in the order of their counts. A hit moves an
//! entry to the next bucket. The victim is the oldest entry of the lowest bucket.

use super::Evictions;
use crate::arena::{Arena, List, ListId, NONE, Slot, non_sentinel};
use crate::{Cache, EvictionReason, Key};

impl Cache {
    pub(super) fn lfu_admit(&mut self, key: Key, size: u32, evicted: &mut Evictions) {
        self.make_room(size, evicted);
        let bucket = self.buckets.for_new_entries(&mut self.arena);
        let slot = self.add_entry(bucket, key, size);
        self.arena.node_mut(slot).count = 1;
    }

    pub(super) fn lfu_evict(&mut self, evicted: &mut Evictions) {
        let Some(slot) = self.buckets.victim(&self.arena) else { return };
        let count = self.arena.node(slot).count;
        self.evict(slot, EvictionReason::LeastFrequent { count, ago: self.age(slot) }, evicted);
    }
}

#[derive(Clone, Debug, Hash)]
struct Bucket {
    count: u32,
    /// The bucket with the next higher count, or `NONE`.
    higher: ListId,
    /// The bucket with the next lower count, or `NONE`.
    lower: ListId,
}

/// LFU's buckets, one for each access count that some entry has. The entries of bucket `b` are in
/// list `b` of the arena.
#[derive(Clone, Debug, Default, Hash)]
pub struct Buckets {
    buckets: Vec<Bucket>,
    /// Buckets that were removed, and can be used again.
    free: Vec<ListId>,
    lowest: Option<ListId>,
}

impl Buckets {
    /// Inserts an empty bucket between the two that it names as its neighbours.
    fn insert(&mut self, arena: &mut Arena, bucket: Bucket) -> ListId {
        let Bucket { higher, lower, .. } = bucket;
        let id = match self.free.pop() {
            Some(id) => {
                self.buckets[id as usize] = bucket;
                id
            }
            None => {
                self.buckets.push(bucket);
                self.buckets.len() as ListId - 1
            }
        };
        if arena.lists.len() < self.buckets.len() {
            arena.lists.push(List::EMPTY);
        }

        match self.buckets.get_mut(lower as usize) {
            Some(below) => below.higher = id,
            None => self.lowest = Some(id),
        }
        if let Some(above) = self.buckets.get_mut(higher as usize) {
            above.lower = id;
        }
        id
    }

    /// Must be called after an entry has left a bucket.
    pub fn remove_if_empty(&mut self, arena: &Arena, id: ListId) {
        if arena.lists[id as usize].len > 0 {
            return;
        }

        let Bucket { higher, lower, .. } = self.buckets[id as usize];
        match self.buckets.get_mut(lower as usize) {
            Some(below) => below.higher = higher,
            None => self.lowest = non_sentinel(higher),
        }
        if let Some(above) = self.buckets.get_mut(higher as usize) {
            above.lower = lower;
        }
        self.free.push(id);
    }

    /// Finds or creates the bucket with a count of 1.
    fn for_new_entries(&mut self, arena: &mut Arena) -> ListId {
        if let Some(lowest) = self.lowest
            && self.buckets[lowest as usize].count == 1
        {
            return lowest;
        }
        self.insert(arena, Bucket { count: 1, higher: self.lowest.unwrap_or(NONE), lower: NONE })
    }

    /// Counts a hit, and moves the entry to the bucket for its new count.
    pub fn increment(&mut self, arena: &mut Arena, slot: Slot) {
        let node = arena.node_mut(slot);
        node.count = node.count.saturating_add(1);
        let count = node.count;
        let old_bucket = node.list;

        let higher = self.buckets[old_bucket as usize].higher;
        let has_bucket = self.buckets.get(higher as usize).is_some_and(|next| next.count <= count);
        if !has_bucket && arena.lists[old_bucket as usize].len == 1 {
            // The entry is alone in its bucket, so the bucket can take the new count.
            self.buckets[old_bucket as usize].count = count;
            return;
        }

        let new_bucket = if has_bucket {
            higher
        } else {
            self.insert(arena, Bucket { count, higher, lower: old_bucket })
        };
        arena.unlink(slot);
        arena.link(slot, new_bucket);
        self.remove_if_empty(arena, old_bucket);
    }

    fn victim(&self, arena: &Arena) -> Option<Slot> {
        arena.tail(self.lowest?)
    }

    /// The buckets in ascending order of their counts.
    pub fn ascending(&self) -> impl Iterator<Item = ListId> {
        std::iter::successors(self.lowest, |id| {
            non_sentinel(self.buckets.get(*id as usize)?.higher)
        })
    }
}
