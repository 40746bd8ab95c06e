//! The tree against the pages of SQLite.

use super::runs;
use b_tree::model::format::{INNER_HEADER_BYTES, LEAF_HEADER_BYTES};
use b_tree::model::{Format, Splits, Tree};
use testkit::{Json, Value};

/// The bytes of a leaf's cell and of an inner cell, for `t(id integer primary key, k text, pad
/// text)` and its index on `k`. A length of 128 or more takes a second byte.
fn cell_bytes(splits: Splits, case: &Value) -> (u32, u32) {
    if splits == Splits::SqliteIndex {
        return (17, 21);
    }
    let pad = case.u32("pad");
    let payload = 12 + pad + u32::from(pad > 57);
    (6 + payload + u32::from(payload >= 128), 9)
}

fn empty_tree(splits: Splits, case: &Value) -> Tree {
    let (leaf_cell, inner_cell) = cell_bytes(splits, case);
    Tree::new(Format::of_bytes(splits, case.u32("page_size"), leaf_cell, inner_cell))
}

/// The number of cells in each page, level by level.
fn cells(tree: &Tree) -> Vec<Vec<u32>> {
    tree.levels()
        .iter()
        .map(|level| level.iter().map(|id| tree.page(*id).keys.len() as u32).collect())
        .collect()
}

#[test]
fn depth_fill_and_page_counts_are_those_of_dbstat() {
    let orders = &runs::truth("sqlite_btree")["orders"];
    let cases = runs::vectors("sqlite_btree");
    for case in &cases {
        let splits =
            if case["tree"] == "table" { Splits::SqliteTable } else { Splits::SqliteIndex };
        let keys: Vec<u32> = match case.text("order") {
            "sequential" => (0..5000).collect(),
            "descending" => (0..5000).rev().collect(),
            name => orders.list_of::<u32>(name),
        };
        let mut tree = empty_tree(splits, case);
        keys.iter().take(case.usize("inserts")).for_each(|key| _ = tree.insert((*key).into()));

        let levels = cells(&tree);
        let (leaf_cell, inner_cell) = cell_bytes(splits, case);
        assert_eq!(tree.depth() as u32, case.u32("depth"), "{case}");
        for (depth, (level, recorded)) in levels.iter().zip(case.list("levels")).enumerate() {
            let pages = level.len() as u32;
            let cells = level.iter().sum::<u32>();
            assert_eq!((pages, cells), (recorded.u32("pages"), recorded.u32("cells")), "{case}");
            let is_leaf = depth + 1 == levels.len();
            let (header, cell) = if is_leaf {
                (LEAF_HEADER_BYTES, leaf_cell)
            } else {
                (INNER_HEADER_BYTES, inner_cell)
            };
            let fill =
                f64::from(pages * header + cells * cell) / f64::from(pages * case.u32("page_size"));
            assert!((fill - recorded.f64("fill")).abs() < 1e-4, "{fill}: {case}");
        }

        let leaves = levels.last().expect("leaves");
        if let Some(recorded) = case.get("leaf_cells") {
            assert_eq!(*leaves, recorded.to::<Vec<u32>>(), "{case}");
        } else {
            for (size, pages) in case.object("leaf_cells_histogram") {
                let found = leaves.iter().filter(|cells| cells.to_string() == *size).count();
                assert_eq!(found as u32, pages.to::<u32>(), "{case}");
            }
        }
    }

    runs::agrees(
        "trees after inserts: SQLite 3.40, on the depth of a table or an index, and the pages, \
         cells and fill of each level; all rows of a tree have one size",
        cases.len(),
    );
}

#[test]
fn every_page_has_as_many_cells_as_recorded_after_inserts_and_deletes() {
    let cases = runs::vectors("sqlite_pages");
    for (number_of_case, case) in cases.iter().enumerate() {
        for (name, splits) in [("table", Splits::SqliteTable), ("index", Splits::SqliteIndex)] {
            let mut tree = empty_tree(splits, case);
            for key in case.list_of::<i64>("operations") {
                // A negative number deletes that key.
                assert!(if key > 0 {
                    tree.insert(key.unsigned_abs())
                } else {
                    tree.delete(key.unsigned_abs())
                });
            }
            let recorded = case.list_of::<Vec<u32>>(name);
            assert_eq!(cells(&tree), recorded, "the {name} of case {number_of_case}");
        }
    }

    runs::agrees(
        "trees after inserts and deletes: SQLite 3.40, on the number of cells in every page of a \
         table or its index; the textbook’s splits, the cache and the queries are not compared",
        2 * cases.len(),
    );
}
