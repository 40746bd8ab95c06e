//! Reads and saves items. A save never overwrites an edit that this tab has not seen.

use super::commands::Undo;
use super::merge::{Merged, merge};
use super::{Id, Item, Kind};
use crate::exam::seal::Seal;
use std::collections::{BTreeMap, BTreeSet};

/// An item's key is this and its id. A later format gets other keys, so that an older page cannot
/// damage it.
const ITEM_PREFIX: &str = "moving-parts.work.1.";

/// One of the browser's stores of texts. It may be full or blocked.
pub trait Storage {
    fn keys(&self) -> Vec<String>;
    fn get(&self, key: &str) -> Option<String>;
    /// Returns whether the value was stored. If it was not, the key keeps its earlier value.
    fn set(&self, key: &str, value: &str) -> bool;
    fn remove(&self, key: &str);
}

/// This tab's version of an item, which is not in the shared storage yet.
struct Waiting {
    item: Item,
    /// The `digest_of` the version in the shared storage that this one is to replace.
    replaces: u64,
    /// That version. It is `None` also after a reload.
    base: Option<Item>,
    is_refused: bool,
}

impl Waiting {
    fn write(&self) -> String {
        format!("{}\n{}", self.replaces, self.item.write())
    }

    fn read(text: &str) -> Option<Waiting> {
        let (replaces, item) = text.split_once('\n')?;
        let item = Item::read(item)?;
        Some(Waiting { item, replaces: replaces.parse().ok()?, base: None, is_refused: true })
    }
}

/// One tab's access to the user's work.
pub struct Store {
    /// Shared by all tabs.
    pub(super) shared: Box<dyn Storage>,
    /// Ends with the tab. It has a copy of what `shared` has refused, so that a reload loses
    /// nothing.
    pub(super) tab: Box<dyn Storage>,
    /// The keys of the homeworks whose links this page has seen.
    pub(super) seals: BTreeSet<Seal>,
    /// Milliseconds since 1970.
    pub(super) now: fn() -> u64,
    waiting: BTreeMap<Id, Waiting>,
    /// The items that this tab has changed since it last started a download of them.
    not_downloaded: BTreeSet<Id>,
    /// The items that this tab has deleted.
    pub(super) deleted: BTreeSet<Id>,
    /// The latest is last.
    pub(super) undo: Vec<Undo>,
}

pub(super) fn key_of(id: Id) -> String {
    format!("{ITEM_PREFIX}{id}")
}

pub(super) fn ids_in(storage: &dyn Storage) -> impl Iterator<Item = Id> + use<> {
    storage.keys().into_iter().filter_map(|key| Id::read(key.strip_prefix(ITEM_PREFIX)?))
}

fn digest_of(item: Option<&Item>) -> u64 {
    sim::digest(&item.map(|item| &item.body))
}

impl Store {
    /// Also takes over what earlier releases have stored.
    pub fn open(shared: Box<dyn Storage>, tab: Box<dyn Storage>, now: fn() -> u64) -> Store {
        let mut store = Store {
            shared,
            tab,
            seals: BTreeSet::new(),
            now,
            waiting: BTreeMap::new(),
            not_downloaded: BTreeSet::new(),
            deleted: BTreeSet::new(),
            undo: Vec::new(),
        };
        store.resume_waiting();
        store.migrate();
        store.seal_open_homework();
        store
    }

    /// Takes up the versions that were waiting before a reload, as far as they can be read.
    pub(super) fn resume_waiting(&mut self) {
        for id in ids_in(&*self.tab) {
            let text = self.tab.get(&key_of(id)).and_then(|value| self.unsealed(value));
            if let Some(waiting) = text.and_then(|text| Waiting::read(&text)) {
                self.waiting.entry(id).or_insert(waiting);
            }
        }
    }

    /// The version that this tab sees.
    pub fn get(&self, id: Id) -> Option<Item> {
        match self.waiting.get(&id) {
            Some(waiting) => Some(waiting.item.clone()),
            None => self.read_shared(id),
        }
    }

    /// Empty if there is no such item.
    pub fn body(&self, id: Id) -> String {
        self.get(id).map(|item| item.body).unwrap_or_default()
    }

    fn read_shared(&self, id: Id) -> Option<Item> {
        Item::read(&self.unsealed(self.shared.get(&key_of(id))?)?)
    }

    /// Every item, the most recently changed one first.
    pub fn all(&self) -> Vec<Item> {
        self.all_where(|_| true)
    }

    pub fn all_of(&self, kind: Kind) -> Vec<Item> {
        self.all_where(|id| id.kind == kind)
    }

    fn all_where(&self, is_wanted: impl Fn(&Id) -> bool) -> Vec<Item> {
        let mut by_date = BTreeMap::new();
        for id in ids_in(&*self.shared).chain(self.waiting.keys().copied()).filter(is_wanted) {
            if let Some(item) = self.get(id) {
                by_date.insert((item.saved_at, id), item);
            }
        }
        by_date.into_values().rev().collect()
    }

    /// The id for a new item. It is made from the time, so that it differs from one that another
    /// tab has yet to use.
    pub fn unused_id(&self, kind: Kind) -> Id {
        let mut id = Id { kind, number: (self.now)() };
        while self.get(id).is_some() || self.deleted.contains(&id) {
            id.number = id.number.wrapping_add(1);
        }
        id
    }

    /// Saves the `body` that this tab has made by editing `base`, which is empty for a new item.
    /// An item that another tab has deleted comes back.
    pub fn save(&mut self, id: Id, base: &str, body: &str) {
        if body == base {
            return;
        }
        self.not_downloaded.insert(id);
        let Some(theirs) = self.get(id) else { return self.put(Item::new(id, body, (self.now)())) };
        self.keep_version_before_edit(&theirs, body);
        let mine = Item { body: body.into(), ..self.touched(theirs.clone()) };
        let merged = self.merged(Some(base), mine, theirs);
        self.put(merged);
    }

    /// The item as changed now. That counts as later than before, even if the clock has been set
    /// back.
    pub(super) fn touched(&self, item: Item) -> Item {
        let saved_at = (self.now)().max(item.saved_at.saturating_add(1));
        Item { saved_at, ..item }
    }

    /// Merges two versions of an item. Where they conflict, the result has `mine`, and `theirs` is
    /// stored as another version.
    pub(super) fn merged(&mut self, base: Option<&str>, mine: Item, theirs: Item) -> Item {
        let Merged { body, other_version } = merge(mine.id.kind, base, &mine.body, &theirs.body);
        let their_time = theirs.saved_at;
        if let Some(body) = other_version {
            self.keep_other_version(Item { body, ..theirs });
        }
        Item { body, saved_at: mine.saved_at.max(their_time), ..mine }
    }

    /// The same conflict gives the same id, so opening a file twice adds nothing.
    fn keep_other_version(&mut self, version: Item) {
        let id = Id::derived(version.id.kind, &(version.id.number, &version.body));
        if self.get(id).is_none() {
            self.put(Item { id, is_other_version: true, ..version });
        }
    }

    /// Makes this the tab's version of the item. It waits for `flush`.
    pub(super) fn put(&mut self, item: Item) {
        if let Some(waiting) = self.waiting.get_mut(&item.id) {
            waiting.item = item;
            return;
        }
        let base = self.read_shared(item.id);
        let replaces = digest_of(base.as_ref());
        self.waiting.insert(item.id, Waiting { item, replaces, base, is_refused: false });
    }

    pub(super) fn remove(&mut self, id: Id) {
        self.waiting.remove(&id);
        self.tab.remove(&key_of(id));
        self.shared.remove(&key_of(id));
        self.deleted.insert(id);
        self.close_if_open(id);
        // There may be room now for what had none.
        self.migrate();
    }

    pub fn needs_flush(&self) -> bool {
        !self.waiting.is_empty()
    }

    /// Writes this tab's changes to the shared storage. What that refuses stays in this tab, until
    /// a later flush. Returns whether anything was written.
    pub fn flush(&mut self) -> bool {
        self.merge_waiting();
        let mut has_written = false;
        for (id, mut waiting) in std::mem::take(&mut self.waiting) {
            if self.write_shared(&waiting.item) {
                self.tab.remove(&key_of(id));
                has_written = true;
                continue;
            }
            if let Some(value) = self.sealed_if_private(&waiting.item, waiting.write()) {
                self.tab.set(&key_of(id), &value);
            }
            waiting.is_refused = true;
            self.waiting.insert(id, waiting);
        }
        has_written
    }

    /// Merges into each waiting version what other tabs have stored meanwhile.
    pub(super) fn merge_waiting(&mut self) {
        let ids: Vec<_> = self.waiting.keys().copied().collect();
        for id in ids {
            let stored = self.read_shared(id);
            let replaces = digest_of(stored.as_ref());
            let Some(Waiting { mut item, replaces: expected, base, is_refused }) =
                self.waiting.remove(&id)
            else {
                continue;
            };
            if let Some(theirs) = stored.clone() {
                if base.as_ref().is_some_and(|base| base.name == item.name) {
                    item.name.clone_from(&theirs.name);
                }
                if replaces != expected {
                    item = self.merged(base.as_ref().map(|base| &*base.body), item, theirs);
                }
            }
            self.waiting.insert(id, Waiting { item, replaces, base: stored, is_refused });
        }
    }

    /// Earlier versions make room for the item if need be.
    fn write_shared(&self, item: &Item) -> bool {
        let Some(value) = self.sealed_if_private(item, item.write()) else { return false };
        while !self.shared.set(&key_of(item.id), &value) {
            if !self.evict_version() {
                return false;
            }
        }
        true
    }

    /// False if the shared storage has refused the item's latest version, which then ends with this
    /// tab.
    pub fn is_stored(&self, id: Id) -> bool {
        !self.waiting.get(&id).is_some_and(|waiting| waiting.is_refused)
    }

    /// The kinds of work that closing the tab would lose. Progress does not count, because merely
    /// reading makes some.
    pub fn unstored_kinds(&self) -> BTreeSet<Kind> {
        let ids = self.waiting.keys().filter(|id| !self.is_stored(**id) && **id != Id::PROGRESS);
        ids.map(|id| id.kind).collect()
    }

    /// A download does not change this, since the page cannot know whether it has succeeded.
    pub fn has_unstored_work(&self) -> bool {
        !self.unstored_kinds().is_empty()
    }

    /// Whether this tab has changed anything but the progress.
    pub fn has_edits(&self) -> bool {
        self.not_downloaded.iter().any(|id| *id != Id::PROGRESS)
    }

    /// Records that a download with the items that `has` selects has started.
    pub fn note_download(&mut self, has: impl Fn(Id) -> bool) {
        self.not_downloaded.retain(|id| !has(*id));
    }

    /// Whether this tab has changed a lecture or homework, and started no download of it since.
    pub fn has_edits_for_a_file(&self) -> bool {
        let is_for_a_file = |id: &&Id| matches!(id.kind, Kind::Lecture | Kind::Homework);
        self.not_downloaded.iter().filter(is_for_a_file).any(|id| self.get(*id).is_some())
    }
}
