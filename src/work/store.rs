//! Reads and saves items. A save never overwrites an edit that this tab has not seen.

use super::commands::Undo;
use super::merge::{Merged, merge};
use super::{Id, Item, Kind};
use std::collections::{BTreeMap, BTreeSet};

/// An item's key is this and its id. A later format gets other keys, so that an older page cannot
/// damage it.
const ITEM_PREFIX: &str = "moving-parts.work.1.";
/// With the name of an editor after it, the key of the id that the editor has open.
const OPEN_PREFIX: &str = "moving-parts.open.1.";
/// In both storages, the key of the id of the lecture that was opened last.
const OPEN_LECTURE_KEY: &str = "moving-parts.open.1.lecture";

/// One of the browser's stores of texts. It may be full or blocked.
pub trait Storage {
    fn keys(&self) -> Vec<String>;
    fn get(&self, key: &str) -> Option<String>;
    /// Returns whether the value was stored. If it was not, the key keeps its earlier value.
    fn set(&self, key: &str, value: &str) -> bool;
    fn remove(&self, key: &str);
}

/// A version of an item that the shared storage has refused.
struct Unstored {
    item: Item,
    /// The digest of the body in the shared storage, which this version is to replace.
    replaces: u64,
}

impl Unstored {
    fn write(&self) -> String {
        format!("{}\n{}", self.replaces, self.item.write())
    }

    fn read(text: &str) -> Option<Unstored> {
        let (replaces, item) = text.split_once('\n')?;
        Some(Unstored { item: Item::read(item)?, replaces: replaces.parse().ok()? })
    }
}

/// One tab's access to the user's work.
pub struct Store {
    /// Shared by all tabs.
    pub(super) shared: Box<dyn Storage>,
    /// Ends with the tab. It has a copy of `unstored`, so that a reload loses nothing.
    pub(super) tab: Box<dyn Storage>,
    /// Milliseconds since 1970.
    pub(super) now: fn() -> u64,
    unstored: BTreeMap<Id, Unstored>,
    /// The items that this tab has changed.
    edited: BTreeSet<Id>,
    /// The items that this tab has deleted.
    pub(super) deleted: BTreeSet<Id>,
    /// The latest is last.
    pub(super) undo: Vec<Undo>,
}

fn key_of(id: Id) -> String {
    format!("{ITEM_PREFIX}{id}")
}

fn ids_in(storage: &dyn Storage) -> impl Iterator<Item = Id> + use<> {
    storage.keys().into_iter().filter_map(|key| Id::read(key.strip_prefix(ITEM_PREFIX)?))
}

impl Store {
    /// Also takes over what earlier releases have stored.
    pub fn open(shared: Box<dyn Storage>, tab: Box<dyn Storage>, now: fn() -> u64) -> Store {
        let before_reload = |id| Some((id, Unstored::read(&tab.get(&key_of(id))?)?));
        let unstored = ids_in(&*tab).filter_map(before_reload).collect();
        let mut store = Store {
            shared,
            tab,
            now,
            unstored,
            edited: BTreeSet::new(),
            deleted: BTreeSet::new(),
            undo: Vec::new(),
        };
        store.retry();
        store.migrate();
        store
    }

    /// The version that this tab sees.
    pub fn get(&self, id: Id) -> Option<Item> {
        match self.unstored.get(&id) {
            Some(unstored) => Some(unstored.item.clone()),
            None => self.read_shared(id),
        }
    }

    /// Empty if there is no such item.
    pub fn body(&self, id: Id) -> String {
        self.get(id).map(|item| item.body).unwrap_or_default()
    }

    fn read_shared(&self, id: Id) -> Option<Item> {
        Item::read(&self.shared.get(&key_of(id))?)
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
        for id in ids_in(&*self.shared).chain(self.unstored.keys().copied()).filter(is_wanted) {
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
        self.edited.insert(id);
        let Some(theirs) = self.get(id) else { return self.put(Item::new(id, body, (self.now)())) };
        let mine = Item { body: body.into(), ..self.touched(theirs.clone()) };
        let merged = self.merged(Some(base), mine, theirs);
        self.put(merged);
    }

    /// The item as changed now. That counts as later than before, even if the clock has been set
    /// back.
    pub(super) fn touched(&self, item: Item) -> Item {
        let saved_at = (self.now)().max(item.saved_at.saturating_add(1));
        Item { saved_at, is_in_file: false, ..item }
    }

    /// Merges two versions of an item. Where they conflict, the result has `mine`, and `theirs` is
    /// stored as another version.
    pub(super) fn merged(&mut self, base: Option<&str>, mine: Item, theirs: Item) -> Item {
        let Merged { body, other_version } = merge(mine.id.kind, base, &mine.body, &theirs.body);
        if let Some(body) = other_version {
            self.keep_other_version(Item { body, ..theirs });
        }
        Item { is_in_file: mine.is_in_file && body == mine.body, body, ..mine }
    }

    /// The same conflict gives the same id, so opening a file twice adds nothing.
    fn keep_other_version(&mut self, version: Item) {
        let id = Id::derived(version.id.kind, &(version.id.number, &version.body));
        if self.get(id).is_none() {
            self.put(Item { id, is_other_version: true, ..version });
        }
    }

    /// Writes an item to the shared storage, or else keeps it in this tab.
    pub(super) fn put(&mut self, mut item: Item) {
        let id = item.id;
        let stored = self.read_shared(id);
        let replaces = sim::digest(&stored.as_ref().map(|stored| &stored.body));
        // While this tab could not store its version, another tab may have stored one.
        let waiting = self.unstored.remove(&id);
        if waiting.is_some_and(|waiting| waiting.replaces != replaces)
            && let Some(theirs) = stored
        {
            item = self.merged(None, item, theirs);
        }

        let key = key_of(id);
        let text = item.write();
        if self.shared.set(&key, &text) && self.shared.get(&key) == Some(text) {
            self.tab.remove(&key);
        } else {
            let unstored = Unstored { item, replaces };
            self.tab.set(&key, &unstored.write());
            self.unstored.insert(id, unstored);
        }
    }

    pub(super) fn remove(&mut self, id: Id) {
        self.unstored.remove(&id);
        self.tab.remove(&key_of(id));
        self.shared.remove(&key_of(id));
        self.deleted.insert(id);
        if self.open_lecture() == Some(id) {
            self.tab.remove(OPEN_LECTURE_KEY);
            self.shared.remove(OPEN_LECTURE_KEY);
        }

        // There may be room now for what had none.
        self.migrate();
        self.retry();
    }

    /// Tries again to store what the shared storage has refused. Call it when another tab has
    /// changed that storage.
    pub fn retry(&mut self) {
        for id in self.unstored_ids() {
            if let Some(item) = self.get(id) {
                self.put(item);
            }
        }
    }

    /// The items whose latest version ends with this tab.
    pub fn unstored_ids(&self) -> Vec<Id> {
        self.unstored.keys().copied().collect()
    }

    /// Whether the item's latest version outlives this tab.
    pub fn is_stored(&self, id: Id) -> bool {
        !self.unstored.contains_key(&id)
    }

    /// Records that the user has saved a file with the item as it is now.
    pub fn note_in_file(&mut self, id: Id) {
        if let Some(item) = self.get(id) {
            self.put(Item { is_in_file: true, ..item });
        }
    }

    /// Whether closing the tab would lose work that is in no file. Progress does not count, because
    /// merely reading makes some.
    pub fn has_unstored_work(&self) -> bool {
        let mut items = self.unstored.values().map(|unstored| &unstored.item);
        items.any(|item| !item.is_in_file && item.id != Id::PROGRESS)
    }

    /// Whether this tab has changed anything but the progress.
    pub fn has_edits(&self) -> bool {
        self.edited.iter().any(|id| *id != Id::PROGRESS)
    }

    /// Whether this tab has changed a lecture or homework since it was last saved to a file.
    pub fn has_edits_for_a_file(&self) -> bool {
        let ids = self.edited.iter().filter(|id| matches!(id.kind, Kind::Lecture | Kind::Homework));
        ids.filter_map(|id| self.get(*id)).any(|item| !item.is_in_file)
    }

    /// The item that an editor has open in this tab.
    pub fn open_in(&self, editor: &str) -> Option<Id> {
        Id::read(&self.tab.get(&format!("{OPEN_PREFIX}{editor}"))?)
    }

    pub fn set_open_in(&self, editor: &str, id: Option<Id>) {
        let key = format!("{OPEN_PREFIX}{editor}");
        match id {
            Some(id) => _ = self.tab.set(&key, &id.to_string()),
            None => self.tab.remove(&key),
        }
    }

    /// The lecture that this tab works on: the one it has opened, or else the one that any tab has
    /// opened last, or else the newest. It may have no text yet.
    pub fn open_lecture(&self) -> Option<Id> {
        let opened = self.tab.get(OPEN_LECTURE_KEY).or_else(|| self.shared.get(OPEN_LECTURE_KEY));
        let newest = || self.all_of(Kind::Lecture).first().map(|lecture| lecture.id);
        opened.and_then(|id| Id::read(&id)).or_else(newest)
    }

    pub fn set_open_lecture(&self, id: Id) {
        self.tab.set(OPEN_LECTURE_KEY, &id.to_string());
        self.shared.set(OPEN_LECTURE_KEY, &id.to_string());
    }
}
