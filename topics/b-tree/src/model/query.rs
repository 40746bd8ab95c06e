//! Queries of the table of orders. Running one returns the pages that it reads, in order.

use super::orders::{
    Address, Column, ENTRIES_PER_PAGE, Entry, Index, Orders, Row, Storage, bucket_of,
};
use super::{Key, Visit};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Query {
    /// The first and the last customer that match.
    pub customers: Option<(u32, u32)>,
    pub product: Option<u32>,
    /// Whether the query asks only for the product, and not for the whole row.
    pub selects_product: bool,
}

impl Query {
    fn wanted(&self, column: Column) -> Option<(u32, u32)> {
        match column {
            Column::Customer => self.customers,
            Column::Product => self.product.map(|product| (product, product)),
            _ => None,
        }
    }

    fn accepts(&self, column: Column, value: u32) -> bool {
        self.wanted(column).is_none_or(|(least, most)| (least..=most).contains(&value))
    }

    pub fn matches(&self, row: &Row) -> bool {
        Column::ALL.iter().all(|column| self.accepts(*column, row.value(*column)))
    }

    /// Whether an index has all the columns that the query needs.
    pub fn is_covered_by(&self, index: &Index) -> bool {
        self.selects_product && index.second.is_some()
    }
}

/// Why an index cannot narrow a query down.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Unusable {
    NoIndex,
    /// The query says nothing about the index's first column.
    NoPrefix,
    /// A hash index has no order.
    NoRanges,
}

/// A page that a query has read, and the orders that it has taken from it.
#[derive(Clone, Debug, Hash)]
pub struct Read {
    pub address: Address,
    pub orders: Vec<u32>,
}

/// Where a page of a list begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Start {
    /// `OFFSET`: after this many rows.
    Offset(u32),
    /// Below this order's number.
    Before(u32),
}

fn table_read(page: u32, orders: Vec<u32>) -> Read {
    Read { address: Address { index: None, page }, orders }
}

impl Orders {
    /// Reads every page of the table.
    pub fn full_scan(&self, query: &Query) -> Vec<Read> {
        let read = |page| {
            let orders = self.table.page(page).keys.iter().map(|order| *order as u32);
            table_read(page, orders.filter(|order| query.matches(&self.row(*order))).collect())
        };
        self.table.leaves().into_iter().map(read).collect()
    }

    /// Finds the entries in the index, and then fetches their rows, unless the index covers the
    /// query. A page of the table counts again whenever the query comes back to it.
    pub fn index_scan(&self, query: &Query) -> Result<Vec<Read>, Unusable> {
        let index = self.indexes.first().ok_or(Unusable::NoIndex)?;
        let mut reads = Vec::new();
        for Visit { page, keys } in search(index, query)? {
            let is_wanted = |entry: &Entry| {
                query.accepts(index.first, entry.first)
                    && index.second.is_none_or(|column| query.accepts(column, entry.second))
            };
            let orders: Vec<_> = keys
                .into_iter()
                .map(Entry::of)
                .filter(is_wanted)
                .map(|entry| entry.order)
                .collect();
            reads.push(Read { address: Address { index: Some(0), page }, orders: orders.clone() });
            if query.is_covered_by(index) {
                continue;
            }

            for order in orders {
                // Rows that follow each other on one page of the table share one read.
                let new_read = table_read(self.page_of(order), Vec::new());
                let same_page = reads.pop_if(|last: &mut Read| last.address == new_read.address);
                let mut read = same_page.unwrap_or(new_read);
                if query.matches(&self.row(order)) {
                    read.orders.push(order);
                }
                reads.push(read);
            }
        }
        Ok(reads)
    }

    /// Finds all entries in the index first, and then reads each of their pages once, in the
    /// table's order.
    pub fn bitmap_scan(&self, query: &Query) -> Result<Vec<Read>, Unusable> {
        let mut reads = self.index_scan(query)?;
        let mut marked = self.full_scan(query);
        marked.retain(|page| reads.iter().any(|read| read.address == page.address));
        reads.retain(|read| read.address.index.is_some());
        reads.append(&mut marked);
        Ok(reads)
    }

    /// Reads `limit` orders, the newest first. An offset has to walk past the rows that it skips.
    pub fn newest(&self, start: Start, limit: u32) -> Vec<Read> {
        let (first, skipped) = match start {
            Start::Offset(rows) => (self.count(), rows),
            Start::Before(order) => (order.saturating_sub(1).min(self.count()), 0),
        };
        let mut reads: Vec<Read> = Vec::new();
        for (passed, order) in (0..skipped.saturating_add(limit)).zip((1..=first).rev()) {
            let page = self.page_of(order);
            let mut read = reads
                .pop_if(|last| last.address.page == page)
                .unwrap_or(table_read(page, Vec::new()));
            if passed >= skipped {
                read.orders.push(order);
            }
            reads.push(read);
        }
        reads
    }

    pub fn page_of(&self, order: u32) -> u32 {
        self.table.descend(order.into()).end().page
    }
}

/// The pages of an index that may hold entries for a query.
fn search(index: &Index, query: &Query) -> Result<Vec<Visit>, Unusable> {
    let (least, most) = query.wanted(index.first).ok_or(Unusable::NoPrefix)?;
    match &index.storage {
        Storage::Hashed(_) if least != most => Err(Unusable::NoRanges),
        Storage::Hashed(buckets) => {
            let page = bucket_of(least);
            let bucket: &[Key] = &buckets[page as usize];
            // Even an empty bucket costs a read.
            if bucket.is_empty() {
                return Ok(vec![Visit { page, keys: Vec::new() }]);
            }
            let chain = bucket.chunks(ENTRIES_PER_PAGE as usize);
            Ok(chain.map(|keys| Visit { page, keys: keys.to_vec() }).collect())
        }
        Storage::Sorted(tree) => {
            let (least_second, most_second) = index
                .second
                .and_then(|column| query.wanted(column))
                .unwrap_or((0, Entry::MAX_VALUE));
            let from = Entry { first: least, second: least_second, order: 0 };
            let to = Entry { first: most, second: most_second, order: u32::MAX };
            Ok(tree.scan(from.key()..=to.key(), tree.key_count()))
        }
    }
}

/// The orders that a query has found, in the order in which it has found them.
pub fn answer(reads: &[Read], is_covered: bool) -> Vec<u32> {
    let rows = reads.iter().filter(|read| is_covered || read.address.index.is_none());
    rows.flat_map(|read| read.orders.iter().copied()).collect()
}
