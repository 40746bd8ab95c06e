//! What happens to a page that is too full or too empty. Every rule chooses a few neighbouring
//! pages, and says how many keys each of the pages that replace them gets. A *signpost* is a
//! separator key in an inner page.

use super::tree::{Pending, Place};
use super::{Cursor, Key, Page, PageId, Splits, Tree};
use std::ops::Range;

/// How many pages SQLite packs anew at a time.
const SQLITE_NEIGHBOURS: usize = 3;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ChangeKind {
    /// The root is too full, and gets a parent, so that it can split.
    Deepened,
    /// The root has lost its last key, and its only child takes over.
    Flattened,
    Split,
    /// The newest row of a table of SQLite gets a leaf of its own.
    Appended,
    /// Keys move between neighbours, whose number stays the same.
    Shared,
    Merged,
}

#[derive(Clone, Debug, Hash)]
pub struct Change {
    pub kind: ChangeKind,
    /// The page above those that have changed.
    pub parent: PageId,
    pub before: Vec<PageId>,
    pub after: Vec<PageId>,
    /// The keys that now stand in the parent between the pages of `after`.
    pub signposts: Vec<Key>,
}

/// Which children of a page are packed anew, and the number of keys for each page that replaces
/// them.
struct Plan {
    children: Range<usize>,
    counts: Vec<usize>,
    is_append: bool,
}

impl Tree {
    /// Mends one level after `put` or `take`. Call it until it returns `None`.
    pub fn rebalance(&mut self, cursor: &mut Cursor) -> Option<Change> {
        while cursor.pending != Pending::Nothing {
            if let Some(change) = self.mend(&mut cursor.path) {
                return Some(change);
            }
            cursor.pending = match cursor.pending {
                Pending::PageAndAncestor(length) if length < cursor.path.len() => {
                    cursor.path.truncate(length);
                    Pending::Page
                }
                _ => Pending::Nothing,
            };
        }
        None
    }

    /// Mends the last page of a path if it needs it, and lets the path end at the page to look at
    /// next.
    fn mend(&mut self, path: &mut Vec<Place>) -> Option<Change> {
        let place = *path.last()?;
        let page = self.page(place.page);
        let bounds = if page.is_leaf() { self.format.leaf } else { self.format.inner };
        let keys = page.keys.len();
        let most = bounds.most as usize;
        let [.., parent, _] = path[..] else {
            // The root has no lower bound, but gives way to an only child.
            if keys > most {
                return Some(self.deepen(path));
            }
            let [only_child] = page.children[..] else { return None };
            return Some(self.flatten(only_child, path));
        };
        if (bounds.least as usize..=most).contains(&keys) {
            return None;
        }

        let siblings = &self.page(parent.page).children;
        let slot = parent.slot as usize;
        // How many of the parent's keys count between two siblings when these are packed anew.
        let dividers = if self.pulls_signposts_down(page) { 1 } else { 0 };
        let size = |child: usize| self.page(siblings[child]).keys.len();
        let is_newest_row = dividers == 0
            && keys > most
            && place.slot as usize == most
            && slot + 1 == siblings.len();
        let plan = match self.format.splits {
            Splits::Textbook if keys > most => {
                let left = keys / 2;
                Plan {
                    children: slot..slot + 1,
                    counts: vec![left, keys - left - dividers],
                    is_append: false,
                }
            }
            Splits::Textbook => {
                borrow_or_merge(slot, siblings.len(), bounds.least as usize, dividers, &size)
            }
            Splits::SqliteTable | Splits::SqliteIndex if is_newest_row => {
                Plan { children: slot..slot + 1, counts: vec![most, 1], is_append: true }
            }
            Splits::SqliteTable | Splits::SqliteIndex => {
                pack_with_neighbours(slot, siblings.len(), most, dividers, &size)
            }
        };
        path.pop();
        Some(self.repack(parent.page, plan, self.depth() - path.len() - 1))
    }

    /// Whether the parent's keys between pages like this one take part when the pages are packed
    /// anew. Between leaves of a B+ tree they are only copies.
    fn pulls_signposts_down(&self, page: &Page) -> bool {
        !page.is_leaf() || self.format.has_inner_entries()
    }

    fn deepen(&mut self, path: &mut Vec<Place>) -> Change {
        let old_root = self.root;
        self.root = self.allocate();
        self.page_mut(self.root).children.push(old_root);
        self.widths.push(1);
        path.insert(0, Place { page: self.root, slot: 0 });
        let before = Vec::new();
        let after = Vec::new();
        Change {
            kind: ChangeKind::Deepened,
            parent: self.root,
            before,
            after,
            signposts: Vec::new(),
        }
    }

    fn flatten(&mut self, child: PageId, path: &mut Vec<Place>) -> Change {
        let old_root = std::mem::replace(&mut self.root, child);
        self.release(old_root);
        self.widths.pop();
        path.clear();
        let before = vec![old_root];
        let after = Vec::new();
        Change { kind: ChangeKind::Flattened, parent: child, before, after, signposts: Vec::new() }
    }

    /// Carries a plan out on pages that are `height` levels above the leaves.
    fn repack(
        &mut self,
        parent: PageId,
        Plan { children, counts, is_append }: Plan,
        height: usize,
    ) -> Change {
        let before = self.page(parent).children[children.clone()].to_vec();
        let has_dividers = self.pulls_signposts_down(self.page(before[0]));

        // Pour the keys and children of the old pages into one long page.
        let mut pool = Page::default();
        for (slot, id) in children.clone().zip(&before) {
            pool.keys.extend_from_slice(&self.page(*id).keys);
            pool.children.extend_from_slice(&self.page(*id).children);
            if has_dividers && slot + 1 < children.end {
                pool.keys.push(self.page(parent).keys[slot]);
            }
        }

        // Cut it up again, and reuse the old pages' numbers.
        let mut after = Vec::new();
        let mut signposts = Vec::new();
        let mut start = 0;
        for (index, count) in counts.iter().enumerate() {
            let id = before.get(index).copied().unwrap_or_else(|| self.allocate());
            let end = start + count;
            let below = pool.children.get(start..=end).unwrap_or_default();
            *self.page_mut(id) =
                Page { keys: pool.keys[start..end].to_vec(), children: below.to_vec() };
            after.push(id);
            if index + 1 < counts.len() {
                let is_last_on_left = self.format.splits == Splits::SqliteTable && !has_dividers;
                signposts.push(pool.keys[if is_last_on_left { end - 1 } else { end }]);
            }
            // A divider has moved up into the parent, and so belongs to neither page.
            start = if has_dividers { end + 1 } else { end };
        }
        before.iter().skip(after.len()).for_each(|id| self.release(*id));
        self.widths[height] = self.widths[height] + after.len() as u32 - before.len() as u32;

        let page = self.page_mut(parent);
        page.keys.splice(children.start..children.end - 1, signposts.iter().copied());
        page.children.splice(children, after.iter().copied());
        let kind = match after.len().cmp(&before.len()) {
            std::cmp::Ordering::Greater if is_append => ChangeKind::Appended,
            std::cmp::Ordering::Greater => ChangeKind::Split,
            std::cmp::Ordering::Equal => ChangeKind::Shared,
            std::cmp::Ordering::Less => ChangeKind::Merged,
        };
        Change { kind, parent, before, after, signposts }
    }
}

/// The textbook's rule for a page that is less than half full: it takes a key from a neighbour that
/// can spare one, or else merges with a neighbour.
fn borrow_or_merge(
    slot: usize,
    siblings: usize,
    least: usize,
    dividers: usize,
    size: &dyn Fn(usize) -> usize,
) -> Plan {
    let (left, counts) = if slot > 0 && size(slot - 1) > least {
        (slot - 1, vec![size(slot - 1) - 1, size(slot) + 1])
    } else if slot + 1 < siblings && size(slot + 1) > least {
        (slot, vec![size(slot) + 1, size(slot + 1) - 1])
    } else {
        let left = slot.saturating_sub(1);
        (left, vec![size(left) + dividers + size(left + 1)])
    };
    Plan { children: left..left + 2, counts, is_append: false }
}

/// SQLite's rule: the page and up to two neighbours are filled from the left, and then evened out
/// from the right.
fn pack_with_neighbours(
    slot: usize,
    siblings: usize,
    most: usize,
    dividers: usize,
    size: &dyn Fn(usize) -> usize,
) -> Plan {
    let first = slot.saturating_sub(1).min(siblings.saturating_sub(SQLITE_NEIGHBOURS));
    let children = first..siblings.min(first + SQLITE_NEIGHBOURS);
    let mut keys = children.clone().map(|child| size(child) + dividers).sum::<usize>() - dividers;
    let mut counts = Vec::new();
    while keys > most {
        counts.push(most);
        keys -= most + dividers;
    }

    counts.push(keys);
    for right in (1..counts.len()).rev() {
        let moved = counts[right - 1].saturating_sub(counts[right]) / 2;
        counts[right - 1] -= moved;
        counts[right] += moved;
    }
    Plan { children, counts, is_append: false }
}
