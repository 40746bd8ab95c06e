//! The things that the reader can follow, and the tree in words.

use crate::World;
use crate::database::Database;
use crate::model::PageId;
use crate::settings::{Beside, Settings};
use crate::shop::Shop;
use crate::store::{Rival, Store};
use draw::scene::Subject;
use explainer::words::{count, number};
use explainer::{SubjectInfo, Subjects};
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Page = "page",
        Root = "root",
        Leaves = "leaves",
        Beside = "beside",
        Table = "table",
        Index = "index",
    }
}

const MOST_DESCRIBED_LEAVES: usize = 8;

pub const ROOT: Subject = SubjectKind::Root.subject(1);
pub const LEAVES: Subject = SubjectKind::Leaves.subject(1);
pub const RIVAL: Subject = SubjectKind::Beside.subject(1);
pub const TABLE: Subject = SubjectKind::Table.subject(1);

impl Subjects<Settings> for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        match self.shown() {
            Database::Tree(store) => {
                let leaves = if store.has_buttons_for_keys() {
                    store.main.tree.leaves()
                } else {
                    Vec::new()
                };
                let parts =
                    [ROOT, LEAVES].into_iter().chain(store.rival.is_some().then_some(RIVAL));
                parts.chain(leaves.into_iter().map(page)).collect()
            }
            Database::Indexes(shop) => {
                [TABLE].into_iter().chain((0..shop.orders.indexes.len()).map(index)).collect()
            }
        }
    }

    fn subject_info(&self, subject: Subject) -> Option<SubjectInfo> {
        match self.shown() {
            Database::Tree(store) => of_tree(store, subject),
            Database::Indexes(shop) => of_shop(shop, subject),
        }
    }

    fn describe(&self, _at: Micros) -> String {
        match self.shown() {
            Database::Tree(store) => store.describe(),
            Database::Indexes(shop) => shop.describe(),
        }
    }
}

pub fn page(id: PageId) -> Subject {
    SubjectKind::Page.subject(id + 1)
}

pub fn index(number: usize) -> Subject {
    SubjectKind::Index.subject(number as u32 + 1)
}

pub fn of_tree(store: &Store, subject: Subject) -> Option<SubjectInfo> {
    let tree = &store.main.tree;
    let page_state = |id: PageId| {
        let place = if store.main.cache.holds(id) { "in the cache" } else { "on the disk only" };
        format!("{}, {place}", count(tree.page(id).keys.len(), "key"))
    };
    let (name, state) = match subject {
        ROOT => ("The root".into(), page_state(tree.root())),
        LEAVES => ("The leaves".into(), count(tree.leaf_count(), "page")),
        RIVAL => (
            store.names().1.into(),
            count(store.rival.as_ref()?.traffic().writes as usize, "disk write"),
        ),
        Subject { id, .. } if SubjectKind::Page.includes(subject) => {
            let page = id
                .checked_sub(1)
                .filter(|page| *page == tree.root() || !tree.page(*page).keys.is_empty())?;
            (format!("Page {id}"), page_state(page))
        }
        _ => return None,
    };
    Some(SubjectInfo { name, state })
}

pub fn of_shop(shop: &Shop, subject: Subject) -> Option<SubjectInfo> {
    let (name, pages) = match subject {
        TABLE => ("The table".into(), shop.orders.table.leaf_count()),
        Subject { id, .. } if SubjectKind::Index.includes(subject) => {
            let index = shop.orders.indexes.get((id as usize).checked_sub(1)?)?;
            (crate::shop::index_name(index), index.pages().len())
        }
        _ => return None,
    };
    Some(SubjectInfo { name, state: count(pages, "page") })
}

impl Store {
    pub fn introduction(&self) -> (String, String) {
        let tree = &self.main.tree;
        let rows = tree.format.leaf.most;
        let signposts = number(tree.format.inner.most as usize);
        let mut text = format!(
            "A leaf holds up to {rows} rows, and an internal page up to {signposts} separator \
             keys."
        );
        let lacks_rival = self.rival.is_none() && self.settings.beside != Beside::Nothing;
        if lacks_rival {
            text += if self.settings.beside == Beside::Order && self.has_own_keys() {
                " Your keys have only one order, so nothing runs beside it."
            } else {
                " The run is too large for a second structure."
            };
        }

        match self.keys_to_load() {
            0 if self.has_own_keys() => ("Your operations begin on an empty tree.".into(), text),
            0 => (format!("A B-tree holds {}.", count(tree.key_count(), "row")), text),
            _ => (
                format!("A B-tree is being loaded with {}.", count(self.preload as usize, "row")),
                text,
            ),
        }
    }

    /// What the workload consists of, in the singular.
    pub fn operation_noun(&self) -> &'static str {
        let reads = self.settings.reads.fraction();
        let deletes = self.settings.deletes.fraction();
        if self.has_own_keys() {
            "operation"
        } else if reads >= 1.0 {
            "lookup"
        } else if reads + deletes == 0.0 {
            "insert"
        } else {
            "operation"
        }
    }

    /// What the workload has led to: the work of the disk if it had to be read, and otherwise the
    /// fill of the leaves.
    pub fn result_in_words(&self) -> String {
        let own = self.main.cache.traffic;
        let fill = self.main.fill_words();
        match &self.rival {
            Some(rival) if own.reads + rival.traffic().reads > 0 => {
                let [reads, writes, other_reads, other_writes] =
                    [own.reads, own.writes, rival.traffic().reads, rival.traffic().writes]
                        .map(|pages| number(pages as usize));
                format!(
                    "Disk reads and writes: {reads} and {writes} in the first tree, {other_reads} \
                     and {other_writes} in the second."
                )
            }
            Some(Rival::Tree(other)) => {
                format!(
                    "The first tree’s leaves are {fill}, and the second’s {}.",
                    other.fill_words()
                )
            }
            _ if own.reads == 0 => format!("The disk was never read, and the leaves are {fill}."),
            _ => self.cost_in_words(),
        }
    }

    fn cost_in_words(&self) -> String {
        let traffic = self.main.cache.traffic;
        let reads = count(traffic.reads as usize, "disk read");
        let writes = count(traffic.writes as usize, "disk write");
        format!("That has cost the tree {reads} and {writes}.")
    }

    pub fn describe(&self) -> String {
        let tree = &self.main.tree;
        let keys = count(tree.key_count(), "key");
        let pages = count(tree.page_count(), "page");
        let mut words =
            format!("A B-tree has {keys} on {pages} in {}.", count(tree.depth(), "level"));
        if (2..=MOST_DESCRIBED_LEAVES).contains(&tree.leaf_count()) {
            let range = |leaf: PageId| {
                let keys = &tree.page(leaf).keys;
                Some(format!("{} to {}", keys.first()?, keys.last()?))
            };
            let ranges: Vec<_> = tree.leaves().into_iter().filter_map(range).collect();
            words += &format!(" Its leaves have the keys {}.", ranges.join(", "));
        }

        if let Some(task) = self.activity.task {
            let reads = count(self.activity.reads as usize, "page");
            let writes = self.activity.written.len();
            words += &format!(" To {}, it has read {reads} and changed {writes}.", task.words());
        } else if self.operations_done() > 0 {
            words += &format!(
                " Its workload is at operation {}. {}",
                number(self.operations_done() as usize),
                self.cost_in_words()
            );
        }

        if let Some(rival) = &self.rival {
            let reads = rival.traffic().reads as usize;
            let writes = rival.traffic().writes as usize;
            words += &format!(
                " Beside it, {}: {} and {}.",
                self.names().1,
                count(reads, "disk read"),
                count(writes, "disk write")
            );
        }
        words
    }
}
