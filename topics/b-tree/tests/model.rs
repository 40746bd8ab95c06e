//! The tree, the cache and the queries against plain collections.

use b_tree::model::cache::Cache;
use b_tree::model::orders::{CUSTOMERS, Column, Index, Orders, PRODUCTS, Row};
use b_tree::model::query::{Query, Read, Start, Unusable, answer};
use b_tree::model::{Format, Splits, Tree};
use sim::random::stream;
use std::collections::BTreeSet;

const ALL_SPLITS: [Splits; 3] = [Splits::Textbook, Splits::SqliteTable, Splits::SqliteIndex];

fn assert_well_formed(tree: &Tree) {
    let levels = tree.levels();
    assert_eq!(tree.widths(), levels.iter().map(|level| level.len() as u64).collect::<Vec<_>>());
    assert_eq!(tree.page_count(), levels.iter().map(Vec::len).sum::<usize>());
    for (depth, level) in levels.iter().enumerate() {
        for page in level.iter().map(|id| tree.page(*id)) {
            assert_eq!(page.is_leaf(), depth + 1 == levels.len());
            assert!(page.is_leaf() || page.children.len() == page.keys.len() + 1);
            let bounds = if page.is_leaf() { tree.format.leaf } else { tree.format.inner };
            let least = if tree.format.splits == Splits::Textbook { bounds.least } else { 1 };
            assert!(
                page.keys.len() as u32 <= bounds.most
                    && (depth == 0 || page.keys.len() as u32 >= least)
            );
        }
    }
}

#[test]
fn a_tree_is_a_sorted_set() {
    for (splits, seed) in
        ALL_SPLITS.into_iter().flat_map(|splits| (0..12).map(move |seed| (splits, seed)))
    {
        let mut random = stream(seed, "operations");
        let mut tree =
            Tree::new(Format::of_capacity(splits, 4 + random.below(5), 4 + random.below(3)));
        let mut set = BTreeSet::new();
        for step in 0..3_000 {
            let key = u64::from(random.below(400));
            let inserts_percent = if step % 3_000 < 1_000 { 80 } else { 2 };
            if random.below(100) < inserts_percent {
                assert_eq!(tree.insert(key), set.insert(key));
            } else {
                assert_eq!(tree.delete(key), set.remove(&key));
            }

            let last = key + u64::from(random.below(60));
            let limit = random.below(40) as usize;
            assert_eq!(
                tree.keys_in(key..=last, limit),
                set.range(key..=last).copied().take(limit).collect::<Vec<_>>()
            );
            assert_eq!(tree.key_count(), set.len());
            assert_well_formed(&tree);
        }
    }
}

#[test]
fn appending_gives_the_tree_that_inserting_gives() {
    for splits in ALL_SPLITS {
        let keys: Vec<_> = (0..500).chain((500..600).rev()).chain(600..700).collect();
        let mut inserted = Tree::new(Format::of_capacity(splits, 6, 4));
        let mut appended = inserted.clone();
        let mut rest = &keys[..];
        keys.iter().for_each(|key| _ = inserted.insert(*key));
        while let [key, others @ ..] = rest {
            appended.insert(*key);
            rest = &others[appended.append(others)..];
        }
        assert_eq!(sim::digest(&appended), sim::digest(&inserted));
    }
}

#[test]
fn arithmetic_gives_the_depth_and_the_leaves_of_a_built_tree() {
    for splits in ALL_SPLITS {
        let mut tree = Tree::new(Format::of_bytes(splits, 1_024, 50, 14));
        for keys in [10, 500, 5_000, 30_000] {
            (tree.key_count() as u64..keys).for_each(|key| _ = tree.insert(key));
            let computed = tree.format.levels_for(keys, (tree.fill() * 100.0).round() as u64);
            assert_eq!(computed.len(), tree.depth(), "{splits:?} with {keys} keys");
            let leaves = computed[computed.len() - 1] as f64 / tree.leaf_count() as f64;
            assert!((0.9..1.1).contains(&leaves), "{splits:?} with {keys} keys: {leaves}");
        }
    }
}

/// Yao (1978): random inserts fill the pages of a B-tree to ln 2.
#[test]
fn random_keys_fill_the_textbooks_leaves_to_69_percent() {
    let mut tree = Tree::new(Format::of_capacity(Splits::Textbook, 40, 40));
    let mut random = stream(1, "keys");
    (0..50_000).for_each(|_| _ = tree.insert(random.next_u64()));
    assert!((tree.fill() - std::f64::consts::LN_2).abs() < 0.015, "{}", tree.fill());
}

#[test]
fn the_cache_evicts_the_least_recently_used_page() {
    for capacity in [1, 2, 7] {
        let mut cache = Cache::new(capacity);
        let mut random = stream(1, "pages");
        // The reference: cached pages, the newest first, each with whether it is dirty.
        let mut held = Vec::<(u32, bool)>::new();
        let mut writes = 0;
        for _ in 0..2_000 {
            let page = random.below(12);
            let is_write = random.below(3) == 0;
            let known =
                held.iter().position(|(other, _)| *other == page).map(|place| held.remove(place));
            assert_eq!(cache.read(page), known.is_none());
            let was_dirty = known.is_some_and(|(_, is_dirty)| is_dirty);
            if is_write {
                cache.write(page);
                writes += u32::from(!was_dirty);
            }
            held.insert(0, (page, was_dirty || is_write));
            held.truncate(capacity as usize);
            assert_eq!((cache.traffic.writes, cache.page_count()), (writes, held.len()));
        }
    }
}

fn orders(index: Index, rows: u32) -> Orders {
    let mut orders = Orders::new(vec![index], 8);
    let mut random = stream(rows.into(), "orders");
    for _ in 0..rows {
        orders.add(Row::random(&mut random));
    }
    orders
}

#[test]
fn every_index_gives_the_answer_of_a_full_scan() {
    let customer = Column::Customer;
    let product = Column::Product;
    let sorted = [(customer, None), (customer, Some(product)), (product, Some(customer))];
    for index in sorted
        .map(|(first, second)| Index::sorted(first, second))
        .into_iter()
        .chain([Index::hashed(customer)])
    {
        let orders = orders(index.clone(), 480);
        let mut random = stream(1, "queries");
        let mut used = 0;
        for _ in 0..300 {
            let first = 1 + random.below(CUSTOMERS);
            let query = Query {
                customers: (random.below(4) > 0).then_some((first, first + 5 * random.below(2))),
                product: (random.below(2) > 0).then_some(1 + random.below(PRODUCTS)),
                selects_product: random.below(2) > 0,
            };
            let expected: Vec<_> =
                (1..=480).filter(|order| query.matches(&orders.row(*order))).collect();
            assert_eq!(answer(&orders.full_scan(&query), false), expected);
            if let Ok(reads) = orders.index_scan(&query) {
                let found: BTreeSet<_> =
                    answer(&reads, query.is_covered_by(&index)).into_iter().collect();
                assert_eq!(found.into_iter().collect::<Vec<_>>(), expected, "{query:?}");
                let bitmap = orders.bitmap_scan(&query).unwrap();
                let rows = if query.is_covered_by(&index) { Vec::new() } else { expected };
                assert_eq!(answer(&bitmap, false), rows, "{query:?}");
                let table_pages = |reads: &[Read]| {
                    reads
                        .iter()
                        .filter(|read| read.address.index.is_none())
                        .map(|read| read.address.page)
                        .collect::<Vec<_>>()
                };

                // A bitmap scan reads the same pages as an index scan, but each once and in order.
                let mut distinct_pages = table_pages(&reads);
                distinct_pages.sort_unstable();
                distinct_pages.dedup();
                assert_eq!(table_pages(&bitmap), distinct_pages);
                used += 1;
            }
        }
        assert!(used > 80);
    }
}

#[test]
fn an_index_needs_its_first_column_and_a_hash_index_one_value() {
    let query = |customers, product| Query { customers, product, selects_product: false };
    let composite = orders(Index::sorted(Column::Customer, Some(Column::Product)), 100);
    assert_eq!(composite.index_scan(&query(None, Some(3))).err(), Some(Unusable::NoPrefix));
    let hashed = orders(Index::hashed(Column::Customer), 100);
    assert_eq!(hashed.index_scan(&query(Some((3, 4)), None)).err(), Some(Unusable::NoRanges));
}

#[test]
fn an_offset_and_a_key_give_the_same_rows() {
    let orders = orders(Index::hashed(Column::Customer), 100);
    for skipped in 0..110 {
        let expected: Vec<_> = (1..=100).rev().skip(skipped as usize).take(10).collect();
        let by_key = orders.newest(Start::Before(101u32.saturating_sub(skipped)), 10);
        assert_eq!(answer(&orders.newest(Start::Offset(skipped), 10), false), expected);
        assert_eq!(answer(&by_key, false), expected);
        assert!(by_key.len() <= 3);
    }
}
