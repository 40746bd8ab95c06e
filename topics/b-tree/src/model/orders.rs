//! A table of orders with its indexes. The table is a tree of order numbers; an index is a tree, or
//! a hash table, of entries that point to them.

use super::cache::{Cache, Traffic};
use super::{Format, Key, PageId, Splits, Tree};
use sim::CowVec;
use sim::random::Stream;
use std::rc::Rc;

pub const CUSTOMERS: u32 = 40;
pub const PRODUCTS: u32 = 12;
pub const ROWS_PER_PAGE: u32 = 8;
pub const ENTRIES_PER_PAGE: u32 = 24;
pub const BUCKETS: u32 = 15;
/// With this many signposts on a page, the table and its indexes never need more than a root above
/// their leaves.
const SIGNPOSTS_PER_PAGE: u32 = 64;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Column {
    Customer,
    Product,
    Price,
    City,
    Coupon,
}

impl Column {
    pub const ALL: [Column; 5] =
        [Column::Customer, Column::Product, Column::Price, Column::City, Column::Coupon];

    pub fn name(self) -> &'static str {
        ["customer", "product", "price", "city", "coupon"][self as usize]
    }

    /// The values of the column go from 1 to this one.
    pub fn largest(self) -> u32 {
        [CUSTOMERS, PRODUCTS, 99, 30, 60][self as usize]
    }
}

#[derive(Clone, Copy, Debug, Default, Hash)]
pub struct Row([u32; Column::ALL.len()]);

impl Row {
    pub fn random(random: &mut Stream) -> Row {
        Row(Column::ALL.map(|column| 1 + random.below(column.largest())))
    }

    pub fn value(&self, column: Column) -> u32 {
        self.0[column as usize]
    }
}

/// An entry of an index. It sorts by its first column, then by its second one, then by its order's
/// number.
#[derive(Clone, Copy, Debug)]
pub struct Entry {
    pub first: u32,
    pub second: u32,
    pub order: u32,
}

impl Entry {
    pub const MAX_VALUE: u32 = 0xffff;

    pub fn key(self) -> Key {
        // 16 bits for each column and 32 for the order, so that keys compare like entries.
        (Key::from(self.first) << 48) | (Key::from(self.second) << 32) | Key::from(self.order)
    }

    pub fn of(key: Key) -> Entry {
        Entry {
            first: (key >> 48) as u32,
            second: (key >> 32) as u32 & Entry::MAX_VALUE,
            order: key as u32,
        }
    }
}

#[derive(Clone, Debug, Hash)]
pub enum Storage {
    Sorted(Tree),
    /// The entries of each bucket, as they came. A bucket that outgrows its page gets overflow
    /// pages.
    Hashed(Vec<Rc<Vec<Key>>>),
}

#[derive(Clone, Debug, Hash)]
pub struct Index {
    pub first: Column,
    pub second: Option<Column>,
    pub storage: Storage,
}

pub fn bucket_of(value: u32) -> PageId {
    (sim::digest(&value) % u64::from(BUCKETS)) as PageId
}

fn empty_tree(leaf_keys: u32) -> Tree {
    Tree::new(Format::of_capacity(Splits::SqliteTable, leaf_keys, SIGNPOSTS_PER_PAGE))
}

impl Index {
    pub fn sorted(first: Column, second: Option<Column>) -> Index {
        Index { first, second, storage: Storage::Sorted(empty_tree(ENTRIES_PER_PAGE)) }
    }

    pub fn hashed(first: Column) -> Index {
        Index {
            first,
            second: None,
            storage: Storage::Hashed(vec![Rc::default(); BUCKETS as usize]),
        }
    }

    pub fn emptied(&self) -> Index {
        match self.storage {
            Storage::Sorted(_) => Index::sorted(self.first, self.second),
            Storage::Hashed(_) => Index::hashed(self.first),
        }
    }

    /// The leaves or buckets from left to right, with their entries.
    pub fn pages(&self) -> Vec<(PageId, &[Key])> {
        match &self.storage {
            Storage::Sorted(tree) => {
                tree.leaves().into_iter().map(|id| (id, &tree.page(id).keys[..])).collect()
            }
            Storage::Hashed(buckets) => {
                (0..).zip(buckets.iter().map(|bucket| &bucket[..])).collect()
            }
        }
    }

    pub fn entry(&self, order: u32, row: &Row) -> Entry {
        Entry {
            first: row.value(self.first),
            second: self.second.map_or(0, |column| row.value(column)),
            order,
        }
    }

    fn add(&mut self, key: Key) -> Touched {
        match &mut self.storage {
            Storage::Sorted(tree) => insert(tree, key),
            Storage::Hashed(buckets) => {
                let page = bucket_of(Entry::of(key).first);
                let bucket = Rc::make_mut(&mut buckets[page as usize]);
                let read = if bucket.is_empty() { Vec::new() } else { vec![page] };
                bucket.push(key);
                Touched { read, written: vec![page] }
            }
        }
    }
}

/// The pages of one tree that an insert has touched.
struct Touched {
    read: Vec<PageId>,
    written: Vec<PageId>,
}

fn insert(tree: &mut Tree, key: Key) -> Touched {
    let mut cursor = tree.descend(key);
    // An empty tree has no page on the disk yet.
    let path = cursor.path.iter().map(|place| place.page);
    let read = if tree.key_count() > 0 { path.collect() } else { Vec::new() };
    let mut touched = Touched { read, written: vec![cursor.end().page] };
    tree.put(&mut cursor, key);
    while let Some(change) = tree.rebalance(&mut cursor) {
        touched.read.extend_from_slice(&change.before);
        for page in change.after.into_iter().chain([change.parent]) {
            if !touched.written.contains(&page) {
                touched.written.push(page);
            }
        }
    }
    touched
}

/// A page of the table or of one of its indexes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Address {
    /// The index, or `None` for the table.
    pub index: Option<u8>,
    pub page: PageId,
}

impl Address {
    /// The page's number in the cache, which all files share.
    fn cached_as(self) -> PageId {
        const MOST_FILES: u32 = 8;
        self.page * MOST_FILES + self.index.map_or(0, |index| u32::from(index) + 1)
    }
}

#[derive(Clone, Debug, Hash)]
pub struct Orders {
    /// Order `n` is at `n - 1`.
    rows: CowVec<Row>,
    pub table: Tree,
    /// Queries use only the first one.
    pub indexes: Vec<Index>,
    cache: Cache,
}

impl Orders {
    /// An empty table. At most seven indexes are kept.
    pub fn new(mut indexes: Vec<Index>, cache_pages: u32) -> Orders {
        indexes.truncate(7);
        Orders {
            rows: CowVec::default(),
            table: empty_tree(ROWS_PER_PAGE),
            indexes,
            cache: Cache::new(cache_pages),
        }
    }

    pub fn count(&self) -> u32 {
        self.rows.len() as u32
    }

    pub fn row(&self, order: u32) -> Row {
        self.rows.get((order as usize).wrapping_sub(1)).copied().unwrap_or_default()
    }

    /// What all writes have cost, with the cache.
    pub fn traffic(&self) -> Traffic {
        self.cache.traffic
    }

    /// Adds an order to the table and to every index. Returns the pages that have changed.
    pub fn add(&mut self, row: Row) -> Vec<Address> {
        let (order, mut written) = self.add_unindexed(row);
        for number in 0..self.indexes.len() {
            written.extend(self.add_entry(number, self.indexes[number].entry(order, &row).key()));
        }
        written
    }

    /// Adds an order to the table alone. Returns its number, and the pages that have changed.
    pub fn add_unindexed(&mut self, row: Row) -> (u32, Vec<Address>) {
        let order = self.rows.push(row) as u32 + 1;
        let touched = insert(&mut self.table, order.into());
        (order, self.charge(None, touched))
    }

    /// Reads the whole table, and returns the entries that an index needs, in the order of the
    /// index's pages.
    pub fn sorted_entries(&mut self, number: usize) -> Vec<Key> {
        self.charge(None, Touched { read: self.table.leaves(), written: Vec::new() });
        let Some(index) = self.indexes.get(number) else { return Vec::new() };
        let entries = (1..=self.count()).map(|order| index.entry(order, &self.row(order)));
        let rank = |entry: &Entry| match index.storage {
            Storage::Sorted(_) => entry.key(),
            Storage::Hashed(_) => Entry { first: bucket_of(entry.first), ..*entry }.key(),
        };
        sim::order::sorted_by_key(entries, rank).into_iter().map(|entry| entry.key()).collect()
    }

    /// Returns the pages that have changed.
    pub fn add_entry(&mut self, number: usize, key: Key) -> Vec<Address> {
        let Some(touched) = self.indexes.get_mut(number).map(|index| index.add(key)) else {
            return Vec::new();
        };
        self.charge(Some(number as u8), touched)
    }

    /// Passes an insert's pages through the cache, which counts the disk's traffic.
    fn charge(&mut self, index: Option<u8>, Touched { read, written }: Touched) -> Vec<Address> {
        let written: Vec<_> = written.into_iter().map(|page| Address { index, page }).collect();
        read.into_iter().for_each(|page| _ = self.cache.read(Address { index, page }.cached_as()));
        written.iter().for_each(|address| self.cache.write(address.cached_as()));
        written
    }
}
