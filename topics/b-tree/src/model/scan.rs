//! Range scans: an in-order walk of the tree that records which pages it reads.

use super::tree::Place;
use super::{Key, PageId, Splits, Tree};
use std::ops::RangeInclusive;

/// A page that a scan has read, and the keys that it has taken there.
#[derive(Clone, Debug, Hash)]
pub struct Visit {
    pub page: PageId,
    /// In a tree with entries in its inner pages, the last one may come from the page above.
    pub keys: Vec<Key>,
}

impl Tree {
    /// Reads the first `limit` keys of a range, in order. Returns every page that it reads, from
    /// the root on.
    ///
    /// The textbook's leaves are linked. SQLite's are not, so its scans also read the inner pages
    /// that they pass.
    pub fn scan(&self, range: RangeInclusive<Key>, limit: usize) -> Vec<Visit> {
        let mut path = self.descend(*range.start()).path;
        let mut visits: Vec<_> =
            path.iter().map(|place| Visit { page: place.page, keys: Vec::new() }).collect();
        let mut taken = 0;

        // Adds a key to the latest visit if it is wanted, and returns whether the scan goes on.
        let mut take = |visits: &mut Vec<Visit>, key: Key| {
            if let Some(visit) = visits.last_mut()
                && key <= *range.end()
                && taken < limit
            {
                visit.keys.push(key);
                taken += 1;
            }
            key < *range.end() && taken < limit
        };

        // `path` is the stack of the walk. Popping an inner page means that its child `slot` is
        // done.
        while let Some(Place { page: id, slot }) = path.pop() {
            let page = self.page(id);
            if page.is_leaf() {
                if !page.keys.iter().skip(slot as usize).all(|key| take(&mut visits, *key)) {
                    break;
                }
            } else if let Some(&signpost) = page.keys.get(slot as usize) {
                if self.format.has_inner_entries() && !take(&mut visits, signpost) {
                    break;
                }
                // Descend to the first leaf of the next child.
                let mut next = Place { page: id, slot: slot + 1 };
                path.push(next);
                while let Some(&child) = self.page(next.page).children.get(next.slot as usize) {
                    next = Place { page: child, slot: 0 };
                    path.push(next);
                    if self.page(child).is_leaf() || self.format.splits != Splits::Textbook {
                        visits.push(Visit { page: child, keys: Vec::new() });
                    }
                }
            }
        }
        visits
    }

    /// The keys of a range, in order.
    pub fn keys_in(&self, range: RangeInclusive<Key>, limit: usize) -> Vec<Key> {
        self.scan(range, limit).into_iter().flat_map(|visit| visit.keys).collect()
    }
}
