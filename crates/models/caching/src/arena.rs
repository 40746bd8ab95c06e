//! Doubly linked lists that share one vector of nodes. Every eviction policy keeps its entries in
//! one or more such lists.
//!
//! New entries join a list at its head, so the oldest entry is at its tail. A key is in at most one
//! list. Links are plain `u32`s with the sentinel `NONE`, which keeps the nodes small. `NONE` is
//! never a valid index, so `nodes.get(link)` is `None` at the end of a list.

use super::Key;

/// The index of a node in the arena.
pub type Slot = u32;
/// The index of a list in the arena.
pub type ListId = u32;

/// Sentinel for “no slot”: marks the end of a list, or a key that is in no list.
pub const NONE: u32 = u32::MAX;
/// The exclusive upper bound on keys, which are used as indexes into a lookup table.
pub const KEY_LIMIT: u32 = 1 << 24;

/// Turns the sentinel `NONE` into `None`.
#[inline]
pub fn non_sentinel(index: u32) -> Option<u32> {
    if index == NONE { None } else { Some(index) }
}

/// One entry of a list.
#[derive(Clone, Debug, Hash)]
pub struct Node {
    pub key: Key,
    /// The next entry towards the head of the list.
    pub newer: Slot,
    /// The next entry towards the tail of the list. In a free slot, this is the next free slot.
    pub older: Slot,
    pub size: u32,
    /// A number that the eviction policy keeps for the entry: hits, a visited bit, or a position.
    pub count: u32,
    /// The sequence number of the request that inserted or last moved the entry.
    pub touched_at: u32,
    pub list: ListId,
}

#[derive(Clone, Debug, Hash)]
pub struct List {
    pub head: Slot,
    pub tail: Slot,
    pub len: u32,
    /// The sum of the sizes of all entries in the list.
    pub size: u64,
}

impl List {
    pub const EMPTY: List = List { head: NONE, tail: NONE, len: 0, size: 0 };
}

#[derive(Clone, Debug, Hash)]
// ANCHOR: arena
pub struct Arena {
    /// Each node has a key, and the slots of its `newer` and `older` neighbours. A *slot* is an
    /// index into this vector, and serves as a pointer.
    nodes: Vec<Node>,
    /// The `head` and the `tail` of each list. LRU needs only one list.
    pub lists: Vec<List>,
    /// Finds the node of a key. Keys are small numbers, so a vector replaces the usual hash table.
    slot_by_key: Vec<Slot>,
    /// The start of the chain of free slots, which are linked by `Node::older`.
    first_free: Slot,
}
// ANCHOR_END: arena

impl Arena {
    pub fn new(list_count: usize) -> Arena {
        Arena {
            nodes: Vec::new(),
            lists: vec![List::EMPTY; list_count],
            slot_by_key: Vec::new(),
            first_free: NONE,
        }
    }

    #[inline]
    pub fn node(&self, slot: Slot) -> &Node {
        &self.nodes[slot as usize]
    }

    #[inline]
    pub fn node_mut(&mut self, slot: Slot) -> &mut Node {
        &mut self.nodes[slot as usize]
    }

    #[inline]
    pub fn find(&self, key: Key) -> Option<Slot> {
        non_sentinel(*self.slot_by_key.get(key as usize)?)
    }

    /// Adds a new entry at the head of a list. The key must be below `KEY_LIMIT` and in no list.
    pub fn add(&mut self, list: ListId, key: Key, size: u32, touched_at: u32) -> Slot {
        let node = Node { key, newer: NONE, older: NONE, size, count: 0, touched_at, list };
        let slot = self.allocate(node);

        if self.slot_by_key.len() <= key as usize {
            self.slot_by_key.resize(key as usize + 1, NONE);
        }
        self.slot_by_key[key as usize] = slot;

        self.link(slot, list);
        slot
    }

    /// Stores a node in a free slot, or in a new one if none is free.
    #[inline]
    fn allocate(&mut self, node: Node) -> Slot {
        if self.first_free == NONE {
            self.nodes.push(node);
            return self.nodes.len() as Slot - 1;
        }
        let slot = self.first_free;
        self.first_free = self.node(slot).older;
        *self.node_mut(slot) = node;
        slot
    }

    // ANCHOR: links
    /// Puts an entry that is in no list at the head of a list.
    pub fn link(&mut self, slot: Slot, list_id: ListId) {
        let list = &mut self.lists[list_id as usize];
        let old_head = std::mem::replace(&mut list.head, slot);

        let node = &mut self.nodes[slot as usize];
        node.newer = NONE;
        node.older = old_head;
        node.list = list_id;
        list.len += 1;
        list.size += u64::from(node.size);

        match self.nodes.get_mut(old_head as usize) {
            Some(old_head) => old_head.newer = slot,
            None => list.tail = slot,
        }
    }

    /// Takes an entry out of its list. It keeps its slot, so that it can be linked again.
    pub fn unlink(&mut self, slot: Slot) {
        let Node { newer, older, size, list, .. } = *self.node(slot);
        let list = &mut self.lists[list as usize];
        list.len -= 1;
        list.size -= u64::from(size);

        match self.nodes.get_mut(newer as usize) {
            Some(neighbour) => neighbour.older = older,
            None => list.head = older,
        }
        match self.nodes.get_mut(older as usize) {
            Some(neighbour) => neighbour.newer = newer,
            None => list.tail = newer,
        }
    }

    /// Moves an entry to the head of a list, either the one it is in or another.
    #[inline]
    pub fn move_to_head(&mut self, slot: Slot, list: ListId) {
        if self.lists[list as usize].head != slot {
            self.unlink(slot);
            self.link(slot, list);
        }
    }
    // ANCHOR_END: links

    /// Removes an entry, and frees its slot.
    pub fn remove(&mut self, slot: Slot) {
        self.unlink(slot);
        let node = &mut self.nodes[slot as usize];
        node.older = std::mem::replace(&mut self.first_free, slot);
        self.slot_by_key[node.key as usize] = NONE;
    }

    /// Changes the size of an entry, and returns its previous size.
    pub fn resize(&mut self, slot: Slot, size: u32) -> u32 {
        let node = &mut self.nodes[slot as usize];
        let old_size = std::mem::replace(&mut node.size, size);
        let list = &mut self.lists[node.list as usize];
        list.size = list.size - u64::from(old_size) + u64::from(size);
        old_size
    }

    /// The newest entry of a list.
    pub fn head(&self, list: ListId) -> Option<Slot> {
        non_sentinel(self.lists[list as usize].head)
    }

    /// The oldest entry of a list.
    pub fn tail(&self, list: ListId) -> Option<Slot> {
        non_sentinel(self.lists[list as usize].tail)
    }

    /// The sum of the sizes of a list's entries.
    pub fn size(&self, list: ListId) -> u64 {
        self.lists[list as usize].size
    }

    /// The entries of a list, from the head to the tail.
    pub fn iter(&self, list: ListId) -> impl Iterator<Item = (Slot, &Node)> {
        let slots =
            std::iter::successors(self.head(list), |slot| non_sentinel(self.node(*slot).older));
        slots.map(|slot| (slot, self.node(slot)))
    }
}
