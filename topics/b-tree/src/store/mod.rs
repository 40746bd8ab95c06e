//! The first half of the explainer: one tree with its workload, and perhaps a *rival*: a second
//! B-tree or an LSM tree that gets the same operations, for comparison. Operations are recorded as
//! `Step`s in a `Story`, which the page then plays.

mod animation;
mod engines;

pub use animation::written;
pub use engines::{CachedTree, LsmTree};

use crate::database::Database;
use crate::model::cache::Traffic;
use crate::model::{Change, Key, PageId, Splits};
use crate::readouts::Invariant;
use crate::settings::{Beside, MOST_ANIMATED_OPERATIONS, MOST_WITH_A_RIVAL, Pace, Settings};
use derive_where::derive_where;
use engines::Feed;
use explainer::words::{count, number};
use sim::{MS, Micros};
use steps::{STEP, Step, Story, Touch};
use storage::workload::{KeyOrder, Mix, Operation, OwnOperations, Workload};

/// How often loading may descend the tree at the start, and in each later step.
const DESCENTS_AT_START: u32 = 40_000;
const DESCENTS_PER_STEP: u32 = 20_000;
/// A quick workload has at most this many steps.
const BATCHES: u32 = 40;
const BATCH: Micros = 150 * MS;

#[derive(Clone, Hash)]
pub enum Rival {
    Tree(CachedTree),
    Lsm(LsmTree),
}

impl Rival {
    pub fn traffic(&self) -> Traffic {
        match self {
            Rival::Tree(other) => other.cache.traffic,
            Rival::Lsm(other) => other.traffic(),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub enum Task {
    One(Operation),
    Range(Key, Key),
}

/// A page that an operation has read.
#[derive(Clone, Copy, Debug, Hash)]
pub struct Seen {
    pub page: PageId,
    pub is_from_disk: bool,
}

/// What the operation that is being animated has done so far.
#[derive(Clone, Default)]
#[derive_where(Hash)]
pub struct Activity {
    pub task: Option<Task>,
    pub seen: Vec<Seen>,
    /// How many pages were read, and how many of them came from the disk. A long scan lists only
    /// its first ones in `seen`.
    pub reads: u32,
    pub disk_reads: u32,
    pub written: Vec<PageId>,
    /// The latest rebalancing.
    pub change: Option<Change>,
    pub new_pages: Vec<PageId>,
    /// How many rows were found, and the key of the last one.
    pub found: u32,
    pub last_found: Option<Key>,
    /// A sentence for the picture, and the page that it is about.
    #[derive_where(skip)]
    pub note: Option<(String, PageId)>,
}

#[derive(Clone, Hash)]
pub struct Store {
    pub settings: Settings,
    pub main: CachedTree,
    pub rival: Option<Rival>,
    pub activity: Activity,
    /// The keys to load before the workload begins, and the operations of the workload.
    pub preload: u32,
    pub operations: u32,
}

impl Store {
    pub fn new(settings: &Settings, seed: u64, own: &OwnOperations) -> Store {
        let (preload, operations) = if own.is_empty() {
            (settings.keys, settings.operations)
        } else {
            (0, own.list().len() as u32)
        };
        let size = preload + operations;
        let spacing = own.is_empty().then_some(if settings.has_small_pages(size) { 2 } else { 1 });
        let tree = |order, splits| {
            let feed =
                Feed { workload: Workload::new(Mix::inserts(order, size), seed, own), spacing };
            CachedTree::new(settings.format(splits, size), settings.cache_pages, feed)
        };
        let main = tree(settings.order, settings.splits);
        let rival = match settings.beside {
            _ if size > MOST_WITH_A_RIVAL => None,
            Beside::Order if own.is_empty() => {
                Some(Rival::Tree(tree(other_order(settings.order), settings.splits)))
            }
            Beside::Nothing | Beside::Order => None,
            Beside::Splits => {
                Some(Rival::Tree(tree(settings.order, other_splits(settings.splits))))
            }
            Beside::Lsm => {
                Some(Rival::Lsm(LsmTree::new(main.tree.format, settings.cache_pages, size)))
            }
        };

        let mut store = Store {
            settings: settings.clone(),
            main,
            rival,
            activity: Activity::default(),
            preload,
            operations,
        };
        store.load(DESCENTS_AT_START);
        store
    }

    pub fn has_small_pages(&self) -> bool {
        self.settings.has_small_pages(self.preload + self.operations)
    }

    pub fn has_own_keys(&self) -> bool {
        self.main.feed.spacing.is_none()
    }

    pub fn keys_to_load(&self) -> u32 {
        self.preload.saturating_sub(self.main.feed.workload.done())
    }

    /// How many operations of the workload have run.
    pub fn operations_done(&self) -> u32 {
        self.main.feed.workload.done().saturating_sub(self.preload)
    }

    fn is_animated_in_steps(&self) -> bool {
        self.settings.pace == Pace::Steps && self.operations <= MOST_ANIMATED_OPERATIONS
    }

    fn batch_size(&self) -> u32 {
        self.operations.div_ceil(BATCHES).max(1)
    }

    /// Loading counts no cost: it only makes the tree on which the run begins.
    fn load(&mut self, descents: u32) {
        let feed = self.main.feed.clone();
        self.main.load(self.preload, descents);
        let loaded = self.main.feed.workload.done();
        match &mut self.rival {
            Some(Rival::Tree(other)) => other.load(loaded, u32::MAX),
            Some(Rival::Lsm(other)) => {
                let keys = loaded - feed.workload.done();
                other.load(feed.take(keys as usize));
            }
            None => {}
        }

        if self.keys_to_load() == 0 {
            let percent = |share: explainer::Percent| (share.fraction() * 100.0).round() as u32;
            let reads = percent(self.settings.reads);
            let deletes = percent(self.settings.deletes);
            self.main.feed.workload.set_shares(reads, deletes);
            if let Some(Rival::Tree(other)) = &mut self.rival {
                other.feed.workload.set_shares(reads, deletes);
            }
        }
    }

    pub fn work(&mut self, story: &mut Story<Database>) {
        if self.main.feed.workload.left() == 0 {
            return;
        }
        self.activity = Activity::default();
        if self.keys_to_load() > 0 {
            self.load(DESCENTS_PER_STEP);
            let (head, text) = self.introduction();
            let step = Step::new(Touch::Written, ()).lasting(BATCH);
            return self.add_step(
                story,
                if self.keys_to_load() == 0 { step.saying(head, text) } else { step },
            );
        }

        if self.is_animated_in_steps() {
            if let Some((operation, for_rival)) = self.next_operations() {
                self.animate_operation(operation, for_rival, story);
            }
            return self.check_waits(story);
        }

        let is_first = self.operations_done() == 0;
        for _ in 0..self.batch_size() {
            let Some((operation, for_rival)) = self.next_operations() else { break };
            let emptiest = self.main.run(operation);
            self.check_fill(emptiest, story);
            self.run_on_rival(for_rival);
        }

        self.check_waits(story);
        let step = Step::new(Touch::Written, ()).lasting(BATCH);
        let all = count(self.operations as usize, self.operation_noun());
        let step = match self.main.feed.workload.left() {
            0 => step.saying(format!("The workload of {all} has ended."), self.result_in_words()),
            _ if is_first => step.saying(
                format!("A workload of {all} is running."),
                "Triangles mark the latest ones.",
            ),
            _ => step,
        };
        self.add_step(story, step);
    }

    /// The next operation of the workload, for the tree and for its rival.
    fn next_operations(&mut self) -> Option<(Operation, Operation)> {
        let operation = self.main.feed.next()?;
        match &mut self.rival {
            Some(Rival::Tree(other)) => Some((operation, other.feed.next()?)),
            _ => Some((operation, operation)),
        }
    }

    fn run_on_rival(&mut self, operation: Operation) {
        match &mut self.rival {
            Some(Rival::Tree(other)) => _ = other.run(operation),
            Some(Rival::Lsm(other)) => other.run(operation),
            None => {}
        }
    }

    pub fn work_left(&self) -> Micros {
        let operations = self.operations - self.operations_done();
        let loading = Micros::from(self.keys_to_load().div_ceil(DESCENTS_PER_STEP)) * BATCH;
        if self.is_animated_in_steps() {
            loading + Micros::from(operations) * (self.main.tree.depth() as Micros + 2) * STEP
        } else {
            loading + Micros::from(operations.div_ceil(self.batch_size())) * BATCH
        }
    }

    fn check_fill(&self, emptiest_leaf: Option<usize>, story: &mut Story<Database>) {
        let most = self.main.tree.format.leaf.most as usize;
        if let Some(keys) = emptiest_leaf.filter(|keys| *keys < most / 2) {
            story.violate(
                Invariant::HalfFull,
                format!("A leaf with room for {most} rows is left with {keys}."),
            );
        }
    }

    fn check_waits(&self, story: &mut Story<Database>) {
        if self.main.feed.workload.left() == 0 && self.main.waits > self.operations.div_ceil(10) {
            let waits = number(self.main.waits as usize);
            let pages = count(self.main.tree.page_count(), "page");
            let cached = number(self.main.cache.page_count());
            let why = format!(
                "{waits} operations have waited for the disk. The cache holds {cached} of {pages}."
            );
            story.violate(Invariant::InMemory, why);
        }
    }

    fn add_step(&self, story: &mut Story<Database>, step: Step<()>) {
        story.record(&Database::Tree(self.clone().into()), step);
    }

    /// The names of the tree and of its rival.
    pub fn names(&self) -> (&'static str, &'static str) {
        let Settings { order, splits, .. } = self.settings;
        match self.settings.beside {
            Beside::Order if self.has_own_keys() => ("Your keys", ""),
            Beside::Order => (order_name(order), order_name(other_order(order))),
            Beside::Splits => (splits_name(splits), splits_name(other_splits(splits))),
            Beside::Nothing if !self.has_own_keys() => (order_name(order), ""),
            Beside::Nothing | Beside::Lsm => ("B-tree", "LSM tree"),
        }
    }

    pub fn unshared_bytes(&self, earlier: &Store) -> usize {
        let rival = match (&self.rival, &earlier.rival) {
            (Some(Rival::Tree(now)), Some(Rival::Tree(before))) => now.unshared_bytes(before),
            (Some(Rival::Lsm(now)), Some(Rival::Lsm(before))) => {
                now.lsm.unshared_bytes(&before.lsm)
            }
            _ => 0,
        };
        size_of::<Store>() + self.main.unshared_bytes(&earlier.main) + rival
    }
}

fn other_order(order: KeyOrder) -> KeyOrder {
    if order == KeyOrder::Random { KeyOrder::Sequence } else { KeyOrder::Random }
}

fn other_splits(splits: Splits) -> Splits {
    if splits == Splits::Textbook { Splits::SqliteTable } else { Splits::Textbook }
}

fn order_name(order: KeyOrder) -> &'static str {
    match order {
        KeyOrder::Sequence => "Keys in sequence",
        KeyOrder::Random => "Random keys",
        KeyOrder::Uuid7 => "UUIDv7",
        KeyOrder::Descending => "Descending keys",
    }
}

fn splits_name(splits: Splits) -> &'static str {
    match splits {
        Splits::Textbook => "Textbook",
        Splits::SqliteTable => "SQLite’s table",
        Splits::SqliteIndex => "SQLite’s index",
    }
}
