//! Tests of Merkle trees, against a direct comparison of the stores that they summarise.

use hashes::HashFn;
use proptest::prelude::*;
use quorum::model::merkle::*;
use std::collections::{BTreeMap, BTreeSet};

/// Keys and their contents.
type Store = BTreeMap<u32, u64>;

const ENTRY_BYTES: u64 = 100;

fn position(key: u32) -> u64 {
    HashFn::Murmur3.hash(&key.to_le_bytes())
}

/// The hash that `Merkle::update` takes: 0 for a key that is absent.
fn entry_hash(key: u32, content: Option<u64>) -> u64 {
    content.map_or(0, |content| entry(&key.to_le_bytes(), content))
}

fn tree_of(store: &Store, depth: u8) -> Merkle {
    let mut tree = Merkle::new(depth);
    for (&key, &content) in store {
        tree.update(position(key), 0, entry_hash(key, Some(content)));
    }
    tree
}

/// Writes a key, or removes it if `content` is `None`, in both a store and its tree.
fn apply(store: &mut Store, tree: &mut Merkle, key: u32, content: Option<u64>) {
    let before = match content {
        Some(content) => store.insert(key, content),
        None => store.remove(&key),
    };
    tree.update(position(key), entry_hash(key, before), entry_hash(key, content));
}

proptest! {
    #[test]
    fn finds_exactly_the_ranges_that_differ(
        original in prop::collection::btree_map(0u32..500, 0u64..9, 0..200),
        changes in prop::collection::vec((0u32..500, prop::option::of(0u64..9)), 0..12),
        depth in 0u8..9,
    ) {
        let mut changed = original.clone();
        let mut tree = tree_of(&original, depth);
        for (key, content) in changes {
            apply(&mut changed, &mut tree, key, content);
        }
        // A tree that is updated key by key equals one that is built anew.
        prop_assert_eq!(&tree, &tree_of(&changed, depth));

        let found = diff(&tree_of(&original, depth), &tree).expect("the same depth");

        // The leaves that differ are those of the keys that differ.
        let leaf_of = |key: &u32| tree.leaf(position(*key));
        let all_keys = original.keys().chain(changed.keys());
        let differing_keys = all_keys.filter(|key| original.get(key) != changed.get(key));
        let expected: BTreeSet<u32> = differing_keys.map(leaf_of).collect();
        prop_assert!(found.leaves.iter().eq(&expected));
        let in_ranges = found.ranges().into_iter().flat_map(|(first, last)| first..=last);
        prop_assert!(in_ranges.eq(expected.iter().copied()));

        // Equal stores need only their roots. Each leaf that differs costs at most two more hashes
        // on each level.
        prop_assert_eq!(original == changed, found.compared.len() == 1 && expected.is_empty());
        prop_assert!(found.compared.len() <= 1 + 2 * usize::from(depth) * expected.len());
        prop_assert!(found.rounds <= 1 + u32::from(depth));

        // With the tree, only the entries in differing leaves are sent.
        let sizes = changed.keys().map(|key| (leaf_of(key), ENTRY_BYTES));
        let (with_tree, without_tree) = found.bytes(sizes);
        let sent_entries = changed.keys().filter(|key| expected.contains(&leaf_of(key))).count();
        prop_assert_eq!(with_tree, found.hash_bytes() + sent_entries as u64 * ENTRY_BYTES);
        prop_assert_eq!(without_tree, changed.len() as u64 * ENTRY_BYTES);
    }

    #[test]
    fn every_position_is_in_the_range_of_its_leaf(position in any::<u64>(), depth in 0u8..=20) {
        let tree = Merkle::new(depth.min(12));
        let (first, last) = tree.range(tree.leaf(position));
        prop_assert!((first..=last).contains(&position));
    }
}

#[test]
fn the_deepest_and_the_flattest_tree_cover_all_positions() {
    let deepest = Merkle::new(200);
    assert_eq!(deepest.depth(), MAX_DEPTH);
    let (lowest, _) = deepest.range(0);
    let (_, highest) = deepest.range(65_535);
    assert_eq!((lowest, highest), (0, u64::MAX));

    assert_eq!(Merkle::new(0).range(0), (0, u64::MAX));
}

#[test]
fn trees_of_different_depths_cannot_be_compared() {
    assert_eq!(diff(&Merkle::new(3), &Merkle::new(4)), None);
}

#[test]
fn equal_trees_compare_only_their_roots() {
    let tree = Merkle::new(MAX_DEPTH);

    let found = diff(&tree, &tree.clone()).expect("the same depth");

    assert_eq!(found.compared, [(ROOT, false)]);
    assert_eq!(found.hash_bytes(), HASH_BYTES);
}

#[test]
fn one_differing_key_costs_the_root_and_two_hashes_on_each_level() {
    let empty = Merkle::new(4);
    let mut with_one_key = Merkle::new(4);
    with_one_key.update(u64::MAX, 0, entry(b"x", 1));

    let found = diff(&empty, &with_one_key).expect("the same depth");

    assert_eq!(found.leaves, [15]);
    assert_eq!(found.compared.len(), 9);
    assert_eq!(found.rounds, 5);
}
