//! Runs a lookup, an insert, a delete or a range scan, and adds a captioned `Step` to the `Story`
//! for each page that it reads or changes.

use super::{Activity, Seen, Store, Task};
use crate::database::Database;
use crate::model::{Change, ChangeKind, Key, PageId, Splits};
use crate::subjects;
use explainer::words::count;
use sim::{MS, Micros, decimal};
use steps::{STEP, Step, Story, Touch};
use storage::workload::Operation;

/// A range scan shows this many pages one by one, and the rest at once.
const MOST_ANIMATED_VISITS: usize = 12;
const REBALANCING: Micros = 1_800 * MS;

/// A key as text, with its digits grouped.
pub fn written(key: Key) -> String {
    decimal::grouped(key as i64)
}

impl Task {
    pub fn words(self) -> String {
        match self {
            Task::One(Operation::Get(key)) => format!("find {}", written(key)),
            Task::One(Operation::Put(key)) => format!("insert {}", written(key)),
            Task::One(Operation::Delete(key)) => format!("delete {}", written(key)),
            Task::Range(from, to) => format!("read {} to {}", written(from), written(to)),
        }
    }

    /// The key for which the tree is descended.
    pub fn key(self) -> Key {
        match self {
            Task::One(operation) => operation.key(),
            Task::Range(from, _) => from,
        }
    }
}

impl Store {
    pub fn animate_operation(
        &mut self,
        operation: Operation,
        for_rival: Operation,
        story: &mut Story<Database>,
    ) {
        let key = operation.key();
        let reads_before = self.main.cache.traffic.reads;
        self.activity = Activity { task: Some(Task::One(operation)), ..Activity::default() };
        if let Some(super::Rival::Lsm(other)) = &mut self.rival {
            other.lookup = None;
        }

        let mut cursor = self.main.tree.descend(key);
        for place in &cursor.path {
            let step = self.visit(place.page, key);
            self.add_step(story, step);
        }

        let was_there = cursor.is_found;
        let first = cursor.end().page;
        let has_changed = self.main.change(&mut cursor, operation);
        let mut shrunk = Vec::new();
        if has_changed {
            self.note_written(&[first, cursor.end().page]);
            if matches!(operation, Operation::Delete(_)) {
                shrunk.push(cursor.end().page);
            }
        }

        if was_there && operation == Operation::Get(key) {
            self.activity.found = 1;
            self.activity.last_found = Some(key);
        }
        self.run_on_rival(for_rival);
        let step = self.outcome(operation, was_there, cursor.end().page);
        self.add_step(story, step);

        while let Some(change) = self.main.rebalance(&mut cursor) {
            shrunk.extend_from_slice(&change.after);
            let step = self.rebalanced(change);
            self.activity.disk_reads = self.main.cache.traffic.reads - reads_before;
            self.add_step(story, step);
        }
        self.activity.disk_reads = self.main.cache.traffic.reads - reads_before;
        self.activity.reads = self.activity.reads.max(self.activity.disk_reads);
        self.main.conclude(key, reads_before);
        self.check_fill(self.main.emptiest_leaf(&shrunk), story);
    }

    pub fn animate_range(&mut self, from: Key, to: Key, story: &mut Story<Database>) {
        self.activity = Activity { task: Some(Task::Range(from, to)), ..Activity::default() };
        let tree = &self.main.tree;
        let visits = tree.scan(from..=to, tree.key_count());
        let descent = tree.descend(from).path.len();
        for (number, visit) in visits.iter().enumerate() {
            self.activity.found += visit.keys.len() as u32;
            self.activity.last_found = visit.keys.last().copied().or(self.activity.last_found);
            if number < descent {
                let step = self.visit(visit.page, from);
                self.add_step(story, step);
                continue;
            }

            self.read(visit.page);
            if number < MOST_ANIMATED_VISITS {
                let text = match self.main.tree.format.splits {
                    Splits::Textbook => "Each leaf has a link to the next one.",
                    _ => {
                        "SQLite has no links between leaves, so it finds the next leaf through the \
                         page above."
                    }
                };
                self.activity.note =
                    Some(("The next keys are on the next leaf.".into(), visit.page));
                self.add_step(
                    story,
                    Step::new(Touch::Visited, ()).saying("The scan goes on to the right.", text),
                );
            } else {
                self.activity.seen.pop();
            }
        }

        let rows = count(self.activity.found as usize, "row");
        let pages = count(visits.len(), "page");
        let last = visits.last().map_or(0, |visit| visit.page);
        self.activity.note = Some((format!("The range of {rows} ends on this page."), last));
        let text = "It has descended the tree only once.";
        self.add_step(
            story,
            Step::new(Touch::Compared, ())
                .saying(format!("The scan has read {rows} from {pages}."), text),
        );
    }

    /// Returns whether the page came from the disk.
    fn read(&mut self, page: PageId) -> bool {
        let is_from_disk = self.main.cache.read(page);
        self.activity.seen.push(Seen { page, is_from_disk });
        self.activity.reads += 1;
        self.activity.disk_reads += u32::from(is_from_disk);
        is_from_disk
    }

    fn visit(&mut self, id: PageId, key: Key) -> Step<()> {
        let source = if self.read(id) { "is read from the disk" } else { "is in the cache" };
        let page = self.main.tree.page(id);
        let name = if id == self.main.tree.root() {
            "The root"
        } else if page.is_leaf() {
            "The leaf"
        } else {
            "The next page"
        };

        let text = match self.choice(id, key) {
            Some(choice) => {
                format!("Its separator keys choose one of {} pages: {choice}.", page.children.len())
            }
            None => format!(
                "If {} is anywhere, it is among these {}.",
                written(key),
                count(page.keys.len(), "key")
            ),
        };
        Step::new(Touch::Visited, ())
            .saying(format!("{name} {source}."), text)
            .about(subjects::page(id))
    }

    /// The comparison by which an internal page sends a key to one of its children, such as
    /// `30 ≤ 47 < 68`.
    pub fn choice(&self, id: PageId, key: Key) -> Option<String> {
        let tree = &self.main.tree;
        let page = self.main.tree.page(id);
        let cursor = tree.descend(key);
        let slot =
            cursor.path.iter().find(|place| place.page == id && **place != cursor.end())?.slot
                as usize;
        let (left_sign, right_sign) = match tree.format.splits {
            Splits::Textbook => ("≤", "<"),
            Splits::SqliteTable => ("<", "≤"),
            Splits::SqliteIndex => ("<", "<"),
        };
        let left = page
            .keys
            .get(slot.wrapping_sub(1))
            .map(|left| format!("{} {left_sign} ", written(*left)));
        let right = page.keys.get(slot).map(|right| format!(" {right_sign} {}", written(*right)));
        Some(left.unwrap_or_default() + &written(key) + &right.unwrap_or_default())
    }

    fn note_written(&mut self, pages: &[PageId]) {
        for page in pages {
            if !self.activity.written.contains(page) {
                self.activity.written.push(*page);
            }
        }
    }

    /// The step in which an operation reaches its leaf. It also sets the picture's note.
    fn outcome(&mut self, operation: Operation, was_there: bool, page: PageId) -> Step<()> {
        let key = written(operation.key());
        let tree = &self.main.tree;
        let keys = tree.page(page).keys.len() as u32;
        let bounds = tree.format.leaf;
        let cost = format!(
            "That took {} in a tree of {}.",
            count(self.activity.seen.len(), "page read"),
            count(tree.page_count(), "page")
        );
        let (touch, head, text, note) = match operation {
            Operation::Get(_) if was_there => {
                (Touch::Compared, "is found", cost, format!("This page has the row of {key}."))
            }
            Operation::Get(_) | Operation::Delete(_) if !was_there => (
                Touch::Compared,
                "is not in the tree",
                cost,
                format!("Key {key} could only be here."),
            ),
            Operation::Put(_) if was_there => (
                Touch::Written,
                "is already there",
                "Its row is overwritten.".into(),
                "The row changes in place.".into(),
            ),
            Operation::Put(_) if keys > bounds.most => {
                let text = format!("Its leaf has room for only {} rows.", bounds.most);
                (Touch::Written, "does not fit", text, "This leaf has one row too many.".into())
            }
            Operation::Put(_) => {
                let note = format!("The leaf has room for {key}.");
                (Touch::Written, "is inserted", "No other page changes.".into(), note)
            }
            _ if keys < bounds.least && page != tree.root() => {
                let text = format!("A leaf must keep at least {} rows.", bounds.least);
                (Touch::Written, "is deleted", text, "This leaf is now too empty.".into())
            }
            _ => (
                Touch::Written,
                "is deleted",
                "The leaf is still full enough.".into(),
                "The row has left a free slot.".into(),
            ),
        };
        self.activity.note = Some((note, page));
        Step::new(touch, ())
            .saying(format!("Key {key} {head}."), text)
            .about(subjects::page(page))
            .lasting(3 * STEP / 2)
    }

    /// The step for a split or merge. It also records the pages that this has read and written.
    fn rebalanced(&mut self, change: Change) -> Step<()> {
        let tree = &self.main.tree;
        let page = change.after.last().copied().unwrap_or(change.parent);
        let (one, many) = if tree.page(page).is_leaf() {
            ("leaf", "leaves")
        } else {
            ("internal page", "internal pages")
        };
        let signpost = change.signposts.last().map(|key| written(*key)).unwrap_or_default();
        let before = change.before.len();
        let after = change.after.len();
        let levels = count(tree.depth(), "level");
        let (head, text, note): (String, String, String) = match change.kind {
            ChangeKind::Deepened => (
                "The root is too full, so it gets a parent.".into(),
                format!("The tree now has {levels}."),
                "A new root: the tree grows at its top.".into(),
            ),
            ChangeKind::Flattened => (
                "The root has lost its last separator key.".into(),
                format!("Its only child takes over, and the tree now has {levels}."),
                "This page is the new root.".into(),
            ),
            ChangeKind::Split
                if before == 1 && self.activity.new_pages.contains(&change.parent) =>
            {
                (
                    "The old root splits.".into(),
                    format!("The new root gets the separator key {signpost}."),
                    format!("The old root is now two pages, and {signpost} goes up."),
                )
            }
            ChangeKind::Split if before == 1 => (
                format!("The {one} splits."),
                format!("The page above gets the separator key {signpost}."),
                format!("Half of the keys move out, and {signpost} goes up as their separator."),
            ),
            ChangeKind::Split => (
                format!("The keys of {before} {many} no longer fit."),
                format!("SQLite spreads them over {after}."),
                format!("The keys of {before} pages are spread over {after}."),
            ),
            ChangeKind::Appended => (
                "The new row gets a leaf of its own.".into(),
                "It has the largest key, so SQLite expects more like it.".into(),
                "A new leaf begins, and the old one stays full.".into(),
            ),
            ChangeKind::Shared => (
                format!("Keys move between {before} {many}."),
                "The separator keys above them change.".into(),
                "Neighbours share their keys. No page is added or freed.".into(),
            ),
            ChangeKind::Merged => (
                format!("The keys of {before} {many} now fit into {after}."),
                "A page is freed, and the page above loses a separator key.".into(),
                "Neighbours merge, and a page is freed.".into(),
            ),
        };

        for neighbour in &change.before {
            let activity = &mut self.activity;
            let is_known = activity.seen.iter().any(|seen| seen.page == *neighbour);
            activity.reads += u32::from(!is_known && !activity.written.contains(neighbour));
        }

        self.activity
            .written
            .retain(|page| !change.before.iter().skip(after).any(|freed| freed == page));
        self.note_written(&change.after);
        self.note_written(&[change.parent]);
        self.activity.new_pages.extend(change.after.iter().skip(before));
        if change.kind == ChangeKind::Deepened {
            self.activity.new_pages.push(change.parent);
        }

        self.activity.note = Some((note, page));
        self.activity.change = Some(change);
        Step::new(Touch::Moved, ())
            .saying(head, text)
            .about(subjects::page(page))
            .lasting(REBALANCING)
    }
}
