//! How many keys fit on a page, and by which rules pages split.

explainer::choice! {
    pub enum Splits {
        Textbook = ("textbook", "In halves, as in textbooks"),
        SqliteTable = ("sqlite", "As in a table of SQLite"),
        SqliteIndex = ("sqlite-index", "As in an index of SQLite"),
    }
}

pub const LEAF_HEADER_BYTES: u32 = 8;
pub const INNER_HEADER_BYTES: u32 = 12;
/// With fewer keys on a page, a split could leave an inner page without any.
const LEAST_CAPACITY: u32 = 4;

/// The number of keys that a page may hold. A page outside these bounds is rebalanced.
#[derive(Clone, Copy, Debug, Hash)]
pub struct Bounds {
    pub least: u32,
    pub most: u32,
}

#[derive(Clone, Copy, Debug, Hash)]
pub struct Format {
    pub splits: Splits,
    pub leaf: Bounds,
    pub inner: Bounds,
}

impl Format {
    /// Pages of `page_bytes`, on which every cell of a leaf, and every cell of an inner page, has
    /// the same size. A cell's size includes its pointer.
    pub fn of_bytes(
        splits: Splits,
        page_bytes: u32,
        leaf_cell_bytes: u32,
        inner_cell_bytes: u32,
    ) -> Format {
        let bounds = |header: u32, cell: u32| {
            let room = page_bytes.saturating_sub(header);
            let cell = cell.max(1);
            let most = (room / cell).max(LEAST_CAPACITY);
            let least = match splits {
                Splits::Textbook => most / 2,
                // SQLite lets two thirds of a page be free.
                _ => room
                    .saturating_sub(page_bytes - page_bytes.div_ceil(3))
                    .div_ceil(cell)
                    .clamp(1, most / 2),
            };
            Bounds { least, most }
        };
        let leaf = bounds(LEAF_HEADER_BYTES, leaf_cell_bytes);
        Format { splits, leaf, inner: bounds(INNER_HEADER_BYTES, inner_cell_bytes) }
    }

    /// Pages whose cells are so large that only this many fit.
    pub fn of_capacity(splits: Splits, leaf_keys: u32, inner_keys: u32) -> Format {
        const PAGE_BYTES: u32 = 4096;
        let cell = |keys: u32| (PAGE_BYTES - INNER_HEADER_BYTES) / keys.max(1);
        Format::of_bytes(splits, PAGE_BYTES, cell(leaf_keys), cell(inner_keys))
    }

    /// Whether the keys of inner pages are entries themselves. Otherwise they are only signposts,
    /// and every entry is in a leaf, which makes the tree a B+ tree.
    pub fn has_inner_entries(&self) -> bool {
        self.splits == Splits::SqliteIndex
    }

    /// The pages on each level, the root first, of a tree whose pages are filled to a share of
    /// their capacity. This is arithmetic: no tree is built.
    pub fn levels_for(&self, keys: u64, fill_percent: u64) -> Vec<u64> {
        let filled = |bounds: Bounds| (u64::from(bounds.most) * fill_percent / 100).max(1);
        // From the leaves upwards: `pages` items go into pages of `per_page`, until one page holds
        // all.
        let mut pages = keys;
        let mut most = u64::from(self.leaf.most);
        let mut per_page = filled(self.leaf) + u64::from(self.has_inner_entries());
        let mut levels = Vec::new();
        while pages > most {
            pages = pages.div_ceil(per_page);
            levels.insert(0, pages);
            most = u64::from(self.inner.most) + 1;
            per_page = filled(self.inner) + 1;
        }
        levels.insert(0, 1);
        levels
    }
}
