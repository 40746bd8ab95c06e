//! A sorted set in both of its encodings, and the memory that it takes.
//!
//! A small set is *packed* into a listpack, one block of bytes. A large one is *unpacked* into a
//! skip list and a hash table, and never goes back. The model stores both as a skip list.

use super::Bytes;
use super::numbers::score_text;
use super::skip_list::{MOST_LEVELS, Node, Probe, SkipList};
use super::value::{LISTPACK_FRAME_BYTES, MAX_PACKED_LENGTH, listpack_entry_bytes};
use sim::random::Stream;
use std::collections::BTreeMap;

/// One node in this many reaches the next level.
const BRANCHING: u32 = 4;
const POINTER_BYTES: usize = 8;
const OBJECT_BYTES: usize = 16;
const TABLE_ENTRY_BYTES: usize = 24;
/// The headers of the sorted set, its skip list and its hash table.
const HEADER_BYTES: usize = 16 + 32 + 56;

#[derive(Clone, Default, Hash)]
pub struct SortedSet {
    /// While the set is packed, this has one level, so that a search walks as it does in a
    /// listpack.
    pub list: SkipList,
    score_bits: BTreeMap<Bytes, u64>,
    pub is_unpacked: bool,
}

impl SortedSet {
    pub fn score(&self, member: &[u8]) -> Option<f64> {
        self.score_bits.get(member).map(|bits| f64::from_bits(*bits))
    }

    pub fn search(&self, member: &[u8]) -> Vec<Probe> {
        self.score(member).map_or(Vec::new(), |score| self.list.search(score, member))
    }

    pub fn remove(&mut self, member: &[u8]) -> bool {
        let Some(bits) = self.score_bits.remove(member) else { return false };
        self.list.remove(f64::from_bits(bits), member);
        true
    }

    pub fn put(&mut self, member: &[u8], score: f64, most_packed: usize, chance: &mut Stream) {
        self.remove(member);
        if self.list.count() >= most_packed || member.len() > MAX_PACKED_LENGTH {
            self.unpack(chance);
        }
        // A listpack stores −0 as the integer 0.
        let (score, height) =
            if self.is_unpacked { (score, random_height(chance)) } else { (score + 0.0, 1) };
        self.list.insert(score, member, height);
        self.score_bits.insert(member.to_vec(), score.to_bits());
    }

    pub fn unpack(&mut self, chance: &mut Stream) {
        if self.is_unpacked {
            return;
        }
        self.is_unpacked = true;
        for node in std::mem::take(&mut self.list).iter() {
            self.list.insert(node.score(), &node.member, random_height(chance));
        }
    }

    /// The bytes of the members and scores alone, as a listpack holds them.
    pub fn data_bytes(&self) -> usize {
        self.list.iter().map(packed_bytes).sum()
    }

    /// What `MEMORY USAGE` reports, if the set has only grown and its hash table is at rest.
    pub fn memory(&self, key: &[u8]) -> usize {
        // A string has a header and a final zero. A node has three words, and two for each level.
        let string =
            |bytes: &[u8]| allocation_size(bytes.len() + if bytes.len() < 32 { 2 } else { 4 });
        let tower = |height: usize| allocation_size((3 + 2 * height) * POINTER_BYTES);
        let value = if self.is_unpacked {
            let members = self
                .list
                .iter()
                .map(|node| string(&node.member) + TABLE_ENTRY_BYTES + tower(node.links.len()));
            let buckets = self.list.count().next_power_of_two().max(4);
            HEADER_BYTES + tower(MOST_LEVELS) + buckets * POINTER_BYTES + members.sum::<usize>()
        } else {
            allocation_size(LISTPACK_FRAME_BYTES + self.data_bytes())
        };
        TABLE_ENTRY_BYTES + string(key) + OBJECT_BYTES + value
    }
}

fn packed_bytes(node: &Node) -> usize {
    listpack_entry_bytes(&node.member) + listpack_entry_bytes(score_text(node.score()).as_bytes())
}

fn random_height(chance: &mut Stream) -> usize {
    1 + (1..MOST_LEVELS).take_while(|_| chance.below(BRANCHING) == 0).count()
}

/// The allocator, jemalloc, has four sizes for each doubling.
fn allocation_size(bytes: usize) -> usize {
    bytes.next_multiple_of((bytes.next_power_of_two() / 8).max(8))
}
