//! The structures that run a workload: a B-tree with its cache, and an LSM tree.

use crate::model::cache::{Cache, Traffic};
use crate::model::{Change, Cursor, Format, Key, PageId, Tree};
use storage::lsm::{Config, Lookup, Lsm};
use storage::workload::{Operation, Workload};

/// How many of the latest operations the picture marks.
pub const RECENT: usize = 6;

/// The keys of a workload, as the trees get them.
#[derive(Clone, Hash)]
pub struct Feed {
    pub workload: Workload,
    /// Generated keys are 1, 2, 3, … times this number. `None` for the reader's own keys.
    pub spacing: Option<u32>,
}

impl Iterator for Feed {
    type Item = Operation;

    fn next(&mut self) -> Option<Operation> {
        let operation = self.workload.next()?;
        Some(self.spacing.map_or(operation, |spacing| {
            operation.with_key((operation.key() + 1) * Key::from(spacing))
        }))
    }
}

#[derive(Clone, Hash)]
pub struct CachedTree {
    pub tree: Tree,
    pub cache: Cache,
    pub feed: Feed,
    /// The keys of the latest operations, the oldest first.
    pub recent: Vec<Key>,
    /// The operations that have waited for the disk.
    pub waits: u32,
}

impl CachedTree {
    pub fn new(format: Format, cache_pages: u32, feed: Feed) -> CachedTree {
        CachedTree {
            tree: Tree::new(format),
            cache: Cache::new(cache_pages),
            feed,
            recent: Vec::new(),
            waits: 0,
        }
    }

    /// Inserts keys of the feed until `keys` have come, or the tree has been descended `descents`
    /// times.
    pub fn load(&mut self, keys: u32, mut descents: u32) {
        const AT_ONCE: u32 = 1_000;
        while descents > 0 && self.feed.workload.done() < keys && self.feed.workload.left() > 0 {
            let wanted = (keys - self.feed.workload.done()).min(AT_ONCE) as usize;
            let batch: Vec<_> = self.feed.by_ref().take(wanted).map(Operation::key).collect();
            // The pages of earlier keys would have left the cache by the end of the load.
            let warms_cache = keys - self.feed.workload.done()
                <= self.cache.capacity() * self.tree.format.leaf.most;
            let mut rest = &batch[..];
            while let [key, others @ ..] = rest {
                if warms_cache {
                    self.run(Operation::Put(*key));
                } else {
                    self.tree.insert(*key);
                }
                descents = descents.saturating_sub(1);
                // Keys that go on ascending can be appended without a descent.
                let is_ascending = others.first().is_some_and(|next| next > key);
                let appended = if is_ascending { self.tree.append(others) } else { 0 };
                rest = &others[appended..];
            }
            self.recent = batch[batch.len().saturating_sub(RECENT)..].to_vec();
        }
        self.cache.checkpoint();
        self.waits = 0;
    }

    /// Runs a whole operation. Returns the fewest keys that it has left in a leaf that it has
    /// split, merged or deleted from, unless that leaf is the last one.
    pub fn run(&mut self, operation: Operation) -> Option<usize> {
        let reads_before = self.cache.traffic.reads;
        let mut cursor = self.tree.descend(operation.key());
        cursor.path.iter().for_each(|place| _ = self.cache.read(place.page));
        let has_changed = self.change(&mut cursor, operation);
        let mut leaves = Vec::new();
        if has_changed && matches!(operation, Operation::Delete(_)) {
            leaves.push(cursor.end().page);
        }
        while let Some(change) = self.rebalance(&mut cursor) {
            leaves.extend(change.after);
        }
        self.conclude(operation.key(), reads_before);
        self.emptiest_leaf(&leaves)
    }

    /// Changes the page to which the cursor has led. Returns `false` if there is nothing to change.
    pub fn change(&mut self, cursor: &mut Cursor, operation: Operation) -> bool {
        let found_at = cursor.end().page;
        let depth = cursor.path.len();
        let has_changed = match operation {
            Operation::Get(_) => false,
            Operation::Delete(_) => self.tree.take(cursor),
            Operation::Put(key) => {
                // A key that is already there gets a new row.
                self.tree.put(cursor, key);
                true
            }
        };
        if has_changed {
            self.cache.write(found_at);
            cursor.path.iter().skip(depth).for_each(|place| _ = self.cache.read(place.page));
            self.cache.write(cursor.end().page);
        }
        has_changed
    }

    pub fn rebalance(&mut self, cursor: &mut Cursor) -> Option<Change> {
        self.tree.rebalance(cursor).inspect(|change| self.cache.apply(change))
    }

    /// Ends an operation that began when the disk had been read this many times.
    pub fn conclude(&mut self, key: Key, reads_before: u32) {
        self.waits += u32::from(self.cache.traffic.reads > reads_before);
        if self.recent.len() == RECENT {
            self.recent.remove(0);
        }
        self.recent.push(key);
    }

    /// The fewest keys in any leaf among these pages. The last leaf is left out, because it may
    /// still fill.
    pub fn emptiest_leaf(&self, pages: &[PageId]) -> Option<usize> {
        let pages =
            pages.iter().filter(|id| **id != self.tree.last_leaf()).map(|id| self.tree.page(*id));
        pages
            .filter(|page| page.is_leaf() && !page.keys.is_empty())
            .map(|page| page.keys.len())
            .min()
    }

    pub fn fill_words(&self) -> String {
        format!("{}% full", (self.tree.fill() * 100.0).round() as u32)
    }

    pub fn unshared_bytes(&self, earlier: &CachedTree) -> usize {
        self.tree.unshared_bytes(&earlier.tree) + self.cache.bytes()
    }
}

/// An LSM tree whose blocks hold as many rows as a leaf of the B-tree.
#[derive(Clone, Hash)]
pub struct LsmTree {
    pub lsm: Lsm,
    /// The way of the latest operation, if it was a lookup.
    pub lookup: Option<Lookup>,
    /// What loading has cost.
    loading: Traffic,
}

impl LsmTree {
    /// The memtable gets the memory of the B-tree's cache, within bounds that keep a run of this
    /// size quick.
    pub fn new(format: Format, cache_pages: u32, size: u32) -> LsmTree {
        const MOST_FLUSHES: u32 = 200;
        const MAX_MEMTABLE_ENTRIES: u32 = 10_000;
        let block_entries = format.leaf.most;
        let memtable_entries =
            (cache_pages * block_entries).max(size / MOST_FLUSHES).min(MAX_MEMTABLE_ENTRIES);
        let lsm = Lsm::new(Config {
            memtable_entries,
            block_entries,
            sync_every: None,
            ..Config::default()
        });
        LsmTree { lsm, lookup: None, loading: Traffic::default() }
    }

    pub fn load(&mut self, operations: impl Iterator<Item = Operation>) {
        operations.for_each(|operation| self.run(operation));
        self.loading = self.all_traffic();
    }

    pub fn run(&mut self, operation: Operation) {
        self.lookup = None;
        match operation {
            Operation::Get(key) => self.lookup = Some(self.lsm.get(key)),
            Operation::Put(key) => _ = self.lsm.put(key),
            Operation::Delete(key) => _ = self.lsm.delete(key),
        }
        self.lsm.maintain();
    }

    /// The blocks read and written since loading. Like a dirty page of the B-tree, the memtable
    /// counts as written.
    pub fn traffic(&self) -> Traffic {
        let Traffic { reads, writes } = self.all_traffic();
        Traffic {
            reads: reads.saturating_sub(self.loading.reads),
            writes: writes.saturating_sub(self.loading.writes),
        }
    }

    fn all_traffic(&self) -> Traffic {
        let counters = self.lsm.counters();
        let in_memory = self.lsm.config().blocks(self.lsm.memtable().len() as u64);
        Traffic {
            reads: counters.blocks_read() as u32,
            writes: (counters.blocks_written + in_memory) as u32,
        }
    }
}
