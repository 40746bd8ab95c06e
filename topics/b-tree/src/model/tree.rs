//! The tree, and the steps of its operations: descend, change one page, and rebalance level by
//! level.

use super::{Format, Splits};
use sim::CowVec;
use std::rc::Rc;

pub type Key = u64;
pub type PageId = u32;

#[derive(Clone, Debug, Default, Hash)]
pub struct Page {
    pub keys: Vec<Key>,
    /// One more than there are keys, or none in a leaf.
    pub children: Vec<PageId>,
}

impl Page {
    pub fn is_leaf(&self) -> bool {
        self.children.is_empty()
    }
}

static NO_PAGE: Page = Page { keys: Vec::new(), children: Vec::new() };

/// A page, and the index of a key or a child in it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Place {
    pub page: PageId,
    pub slot: u32,
}

/// The way from the root to the place where a key is, or would be.
#[derive(Clone, Debug)]
pub struct Cursor {
    pub path: Vec<Place>,
    pub is_found: bool,
    pub(super) pending: Pending,
}

/// What `Tree::rebalance` has to look at.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Pending {
    Nothing,
    /// The last page of the path.
    Page,
    /// The last page of the path, and afterwards the inner page that ends a path of this length.
    PageAndAncestor(usize),
}

impl Cursor {
    pub fn end(&self) -> Place {
        self.path.last().copied().unwrap_or_default()
    }
}

/// A B-tree of distinct keys. Clones share the pages that neither has changed.
#[derive(Clone, Debug, Hash)]
pub struct Tree {
    pub format: Format,
    pub(super) root: PageId,
    pages: CowVec<Rc<Page>>,
    free: CowVec<PageId>,
    keys: u32,
    /// The number of pages on each level, the leaves first.
    pub(super) widths: Vec<u32>,
}

impl Tree {
    pub fn new(format: Format) -> Tree {
        let (pages, free) = Default::default();
        let mut tree = Tree { format, root: 0, pages, free, keys: 0, widths: vec![1] };
        tree.allocate();
        tree
    }

    pub fn root(&self) -> PageId {
        self.root
    }

    pub fn page(&self, id: PageId) -> &Page {
        self.pages.get(id as usize).map_or(&NO_PAGE, |page| page)
    }

    pub fn key_count(&self) -> usize {
        self.keys as usize
    }

    pub fn depth(&self) -> usize {
        self.widths.len()
    }

    pub fn page_count(&self) -> usize {
        self.pages.len() - self.free.len()
    }

    pub fn leaf_count(&self) -> usize {
        self.widths.first().map_or(0, |leaves| *leaves as usize)
    }

    /// The number of pages on each level, the root first.
    pub fn widths(&self) -> Vec<u64> {
        self.widths.iter().rev().map(|pages| u64::from(*pages)).collect()
    }

    /// The share of the leaves' slots that hold a key.
    pub fn fill(&self) -> f64 {
        let above_leaves = if self.format.has_inner_entries() { self.leaf_count() - 1 } else { 0 };
        let slots = self.leaf_count() as f64 * f64::from(self.format.leaf.most);
        self.key_count().saturating_sub(above_leaves) as f64 / slots
    }

    /// The pages of each level in the order of their keys, the root first.
    pub fn levels(&self) -> Vec<Vec<PageId>> {
        let below = |level: &Vec<PageId>| {
            let mut children = Vec::new();
            level.iter().for_each(|id| children.extend_from_slice(&self.page(*id).children));
            (!children.is_empty()).then_some(children)
        };
        std::iter::successors(Some(vec![self.root]), below).collect()
    }

    pub fn leaves(&self) -> Vec<PageId> {
        self.levels().pop().unwrap_or_default()
    }

    pub fn last_leaf(&self) -> PageId {
        let mut last = self.root;
        while let Some(child) = self.page(last).children.last() {
            last = *child;
        }
        last
    }

    pub fn descend(&self, key: Key) -> Cursor {
        let mut path = Vec::with_capacity(self.depth());
        let mut id = self.root;
        loop {
            let page = self.page(id);
            let slot = page.keys.partition_point(|other| *other < key);
            let is_equal = page.keys.get(slot) == Some(&key);
            if page.is_leaf() || (is_equal && self.format.has_inner_entries()) {
                path.push(Place { page: id, slot: slot as u32 });
                return Cursor { path, is_found: is_equal, pending: Pending::Nothing };
            }
            // The textbook's signpost is the first key on its right, and SQLite's is the last key
            // on its left.
            let goes_right = is_equal && self.format.splits == Splits::Textbook;
            let slot = if goes_right { slot + 1 } else { slot };
            path.push(Place { page: id, slot: slot as u32 });
            id = page.children[slot];
        }
    }

    /// Inserts a key, and rebalances. Returns whether the key is new.
    pub fn insert(&mut self, key: Key) -> bool {
        let mut cursor = self.descend(key);
        let is_new = self.put(&mut cursor, key);
        while self.rebalance(&mut cursor).is_some() {}
        is_new
    }

    /// Deletes a key, and rebalances. Returns whether the key was there.
    pub fn delete(&mut self, key: Key) -> bool {
        let mut cursor = self.descend(key);
        let was_there = self.take(&mut cursor);
        while self.rebalance(&mut cursor).is_some() {}
        was_there
    }

    /// Puts a key into the leaf to which `descend` has just led, even if the leaf is full. Returns
    /// whether it is new.
    pub fn put(&mut self, cursor: &mut Cursor, key: Key) -> bool {
        if cursor.is_found {
            return false;
        }
        let Place { page, slot } = cursor.end();
        let most = self.format.leaf.most as usize;
        let keys = &mut self.page_mut(page).keys;
        keys.reserve_exact((most + 1).saturating_sub(keys.len()));
        keys.insert(slot as usize, key);
        if keys.len() > most {
            cursor.pending = Pending::Page;
        }
        self.keys += 1;
        true
    }

    /// A short cut for loading: inserts the first of `keys` for as long as they ascend beyond all
    /// keys of the tree, and fit into its last leaf. Returns how many they are.
    pub fn append(&mut self, keys: &[Key]) -> usize {
        let last = self.last_leaf();
        let leaf = &self.page(last).keys;
        let Some(mut largest) = leaf.last().copied() else { return 0 };
        let room = (self.format.leaf.most as usize).saturating_sub(leaf.len());
        let mut count = 0;
        for &key in keys.iter().take(room) {
            if key <= largest {
                break;
            }
            largest = key;
            count += 1;
        }

        if count > 0 {
            self.page_mut(last).keys.extend_from_slice(&keys[..count]);
            self.keys += count as u32;
        }
        count
    }

    /// Removes the key to which `descend` has just led. Returns whether there is one. An entry of
    /// an inner page is replaced by its predecessor, and the cursor goes on to the leaf that has
    /// lost the predecessor.
    pub fn take(&mut self, cursor: &mut Cursor) -> bool {
        if !cursor.is_found {
            return false;
        }
        let Place { page, slot } = cursor.end();
        if self.page(page).is_leaf() {
            self.page_mut(page).keys.remove(slot as usize);
            cursor.pending = Pending::Page;
        } else {
            cursor.pending = Pending::PageAndAncestor(cursor.path.len());
            while let Some(&child) =
                self.page(cursor.end().page).children.get(cursor.end().slot as usize)
            {
                cursor.path.push(Place { page: child, slot: self.page(child).keys.len() as u32 });
            }
            if let Some(predecessor) = self.page_mut(cursor.end().page).keys.pop() {
                self.page_mut(page).keys[slot as usize] = predecessor;
            }
        }
        self.keys -= 1;
        true
    }

    /// Estimates the bytes of memory that this tree does not share with an earlier clone.
    pub fn unshared_bytes(&self, earlier: &Tree) -> usize {
        const PAGE_OVERHEAD: usize = 96;
        let mut old = earlier.pages.iter();
        let changed =
            self.pages.iter().filter(|page| !old.next().is_some_and(|old| Rc::ptr_eq(page, old)));
        let bytes = |page: &Rc<Page>| PAGE_OVERHEAD + page.keys.capacity() * size_of::<Key>();
        changed.map(bytes).sum::<usize>() + self.pages.len() * size_of::<Rc<Page>>()
    }

    pub(super) fn page_mut(&mut self, id: PageId) -> &mut Page {
        Rc::make_mut(self.pages.entry(id as usize))
    }

    pub(super) fn allocate(&mut self) -> PageId {
        let Some(&id) = self.free.last() else { return self.pages.push(Rc::default()) as PageId };
        self.free.truncate(self.free.len() - 1);
        id
    }

    pub(super) fn release(&mut self, id: PageId) {
        *self.page_mut(id) = Page::default();
        self.free.push(id);
    }
}
