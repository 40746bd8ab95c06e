//! Merkle trees over a store's keys: two replicas find their differences by comparing few hashes.
//!
//! As in Dynamo (SOSP 2007, section 4.7), trees are compared from the root down, and only below
//! hashes that differ. As in Cassandra's repair, a leaf is one of 2^depth equal ranges of *tokens*,
//! which are the hashes of keys. (Cassandra sends whole trees to the node that compares them.)

use xxhash_rust::xxh64::xxh64;

/// The size of a hash on the wire, in bytes, as in Cassandra since 4.0. The simulated trees store
/// only 64-bit hashes.
pub const HASH_BYTES: u64 = 32;

/// A tree may be at most this deep. It then has 65,536 ranges.
pub const MAX_DEPTH: u8 = 16;

/// The index of the root.
pub const ROOT: u32 = 1;

/// A complete binary tree of hashes. A leaf has the hash of all entries in its range, and every
/// other node the hash of its two children.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Merkle {
    depth: u8,
    /// The hashes of the tree's nodes. The root is at index 1, the children of `i` at `2i` and
    /// `2i + 1`, the leaves at the end.
    nodes: Vec<u64>,
}

/// The result of comparing two trees.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Diff {
    /// The leaves that differ, in ascending order.
    pub leaves: Vec<u32>,
    /// The nodes whose hashes were sent, in the order in which they were sent, and whether they
    /// differed. The root is node 1, and the children of node `i` are `2i` and `2i + 1`.
    pub compared: Vec<(u32, bool)>,
    /// How many levels of the tree were sent one after the other, which is the number of round
    /// trips.
    pub rounds: u32,
}

/// The hash of a key and its content, never 0.
pub fn entry(key: &[u8], content: u64) -> u64 {
    xxh64(key, content).max(1)
}

fn parent_hash(left: u64, right: u64) -> u64 {
    let mut both = [0; 16];
    both[..8].copy_from_slice(&left.to_le_bytes());
    both[8..].copy_from_slice(&right.to_le_bytes());
    xxh64(&both, 0)
}

impl Merkle {
    /// The tree of an empty store with 2^depth ranges, at most [`MAX_DEPTH`] deep.
    pub fn new(depth: u8) -> Merkle {
        let depth = depth.min(MAX_DEPTH);
        let leaf_count = 1usize << depth;
        let mut tree = Merkle { depth, nodes: vec![0; leaf_count * 2] };
        for inner_node in (1..leaf_count).rev() {
            tree.rehash(inner_node);
        }
        tree
    }

    /// Computes the hash of an inner node from its children.
    fn rehash(&mut self, node: usize) {
        self.nodes[node] = parent_hash(self.nodes[node * 2], self.nodes[node * 2 + 1]);
    }

    /// The number of leaves, which is also the index of the first one.
    fn leaf_count(&self) -> u32 {
        1 << self.depth
    }

    pub fn depth(&self) -> u8 {
        self.depth
    }

    /// The hash at this index (root 1, children `2i` and `2i + 1`); 0 outside of the tree.
    pub fn hash(&self, node: u32) -> u64 {
        self.nodes.get(node as usize).copied().unwrap_or(0)
    }

    pub fn root(&self) -> u64 {
        self.hash(ROOT)
    }

    /// The leaf whose range contains this position, which is a key's token from 0 to 2^64.
    pub fn leaf(&self, position: u64) -> u32 {
        // The leaf is the position's top `depth` bits. There are two shifts, because a tree of
        // depth 0 would need a shift by 64, which overflows.
        (position >> 1 >> (63 - self.depth)) as u32
    }

    /// The first and last position of a leaf's range.
    pub fn range(&self, leaf: u32) -> (u64, u64) {
        let leaf = leaf % self.leaf_count();
        let width = 1u128 << (64 - self.depth);
        let first = u128::from(leaf) * width;
        (first as u64, (first + (width - 1)) as u64)
    }

    /// Replaces a key's entry at this position. `before` and `after` are results of [`entry`], 0
    /// for no entry.
    ///
    /// A leaf's hash is the exclusive or of its entries, so their order does not matter. Then the
    /// hashes above it are computed again.
    pub fn update(&mut self, position: u64, before: u64, after: u64) {
        let mut node = (self.leaf_count() + self.leaf(position)) as usize;
        if let Some(leaf) = self.nodes.get_mut(node) {
            *leaf ^= before ^ after;
        }
        while node > ROOT as usize {
            node /= 2;
            self.rehash(node);
        }
    }
}

/// Compares two trees from the root down; `None` if their depths differ.
///
/// Counts the hashes that one side sends: its root, then both children of every node that the other
/// side found to differ.
pub fn diff(a: &Merkle, b: &Merkle) -> Option<Diff> {
    if a.depth != b.depth {
        return None;
    }
    let mut diff = Diff::default();
    let mut to_compare = vec![ROOT];
    // Each round compares one level of the trees.
    while !to_compare.is_empty() {
        diff.rounds += 1;
        let mut next_level = Vec::new();
        for node in to_compare {
            let differs = a.hash(node) != b.hash(node);
            diff.compared.push((node, differs));
            if !differs {
                continue;
            }

            let is_leaf = node >= a.leaf_count();
            if is_leaf {
                diff.leaves.push(node - a.leaf_count());
            } else {
                next_level.extend([node * 2, node * 2 + 1]);
            }
        }
        to_compare = next_level;
    }
    Some(diff)
}

impl Diff {
    /// The total size of the hashes that were sent.
    pub fn hash_bytes(&self) -> u64 {
        self.compared.len() as u64 * HASH_BYTES
    }

    /// The first and last leaf of each run of neighbouring leaves that differ.
    pub fn ranges(&self) -> Vec<(u32, u32)> {
        let mut ranges: Vec<(u32, u32)> = Vec::new();
        for leaf in &self.leaves {
            match ranges.last_mut() {
                Some((_, last)) if *last + 1 == *leaf => *last = *leaf,
                _ => ranges.push((*leaf, *leaf)),
            }
        }
        ranges
    }

    /// How many bytes one side sends with the tree, and how many without it. With the tree, it
    /// sends hashes, and then all entries in ranges that differ. Without the tree, it sends all
    /// entries. `stored` has each entry's leaf and size.
    pub fn bytes(&self, stored: impl Iterator<Item = (u32, u64)>) -> (u64, u64) {
        let mut with_tree = self.hash_bytes();
        let mut without_tree = 0;
        for (leaf, bytes) in stored {
            without_tree += bytes;
            if self.leaves.binary_search(&leaf).is_ok() {
                with_tree += bytes;
            }
        }
        (with_tree, without_tree)
    }
}
