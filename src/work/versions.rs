//! The earlier versions of an item, which “My work” lists and restores.
//!
//! An edit never begins a new item, however much it changes. The version before it is kept if the
//! edit is a paste, an import or a large deletion, or if it is the first after a pause. Versions
//! give way to current work: they then move to the tab's storage, and end with the tab.

use super::{Id, Item, Kind, Storage, Store};
use std::collections::BTreeSet;

/// After it come the version's time, the digest of its body and its item's id, separated by dots.
const VERSION_PREFIX: &str = "moving-parts.version.1.";
const MOST_PER_ITEM: usize = 20;
/// For the versions of all items in one storage. A browser has room for five times as much.
const MOST_BYTES: usize = 1_000_000;
/// More than a word.
const LARGE_DELETION_BYTES: usize = 30;
const PAUSE_MS: u64 = 10 * 60 * 1_000;

/// A stored version, as far as its key tells. The oldest sorts first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Listed {
    saved_at: u64,
    id: Id,
    key: String,
}

fn listed_in(storage: &dyn Storage) -> BTreeSet<Listed> {
    let read = |key: String| {
        let (saved_at, rest) = key.strip_prefix(VERSION_PREFIX)?.split_once('.')?;
        let (_digest, id) = rest.split_once('.')?;
        Some(Listed { saved_at: saved_at.parse().ok()?, id: Id::read(id)?, key })
    };
    storage.keys().into_iter().filter_map(read).collect()
}

/// Removes the oldest versions, so that a new one of `bytes` for the item `id` is within the bounds.
fn make_room(storage: &dyn Storage, id: Id, mut bytes: usize) {
    let mut of_item = 1;
    for Listed { id: owner, key, .. } in listed_in(storage).into_iter().rev() {
        if owner == id {
            of_item += 1;
        }
        bytes += storage.get(&key).map_or(0, |value| value.len());
        if (owner == id && of_item > MOST_PER_ITEM) || bytes > MOST_BYTES {
            storage.remove(&key);
        }
    }
}

impl Store {
    /// Makes the next edit keep the version before it. Call this on a paste or an import.
    pub fn expect_replacement(&mut self) {
        self.expects_replacement = true;
    }

    /// Keeps the `stored` version, unless the edit from `base` to `body` is ordinary typing.
    pub(super) fn keep_version_before_edit(&mut self, stored: &Item, base: &str, body: &str) {
        // Answers must leave no trace when they are removed, and progress only grows.
        if matches!(stored.id.kind, Kind::Homework | Kind::Progress) {
            return;
        }
        let is_replacement = std::mem::take(&mut self.expects_replacement);
        let is_large_deletion = base.len() > body.len() + LARGE_DELETION_BYTES;
        let follows_pause = (self.now)().saturating_sub(stored.saved_at) >= PAUSE_MS;
        if is_replacement || is_large_deletion || follows_pause {
            self.keep_version(stored);
        }
    }

    pub(super) fn keep_version(&self, version: &Item) {
        let Item { id, saved_at, body, .. } = version;
        let key = format!("{VERSION_PREFIX}{saved_at}.{}.{id}", sim::digest(body));
        let value = version.write();
        for storage in [&*self.shared, &*self.tab] {
            make_room(storage, *id, value.len());
            if storage.set(&key, &value) {
                return;
            }
        }
    }

    /// Returns `false` if the shared storage has no version left.
    pub(super) fn evict_oldest_version(&self) -> bool {
        let Some(Listed { id, key, .. }) = listed_in(&*self.shared).pop_first() else {
            return false;
        };
        if let Some(value) = self.shared.get(&key) {
            make_room(&*self.tab, id, value.len());
            self.tab.set(&key, &value);
        }
        self.shared.remove(&key);
        true
    }

    /// The earlier versions of all items. The latest is first.
    pub fn versions(&self) -> Vec<Item> {
        let mut all = listed_in(&*self.shared);
        all.extend(listed_in(&*self.tab));
        let read = |Listed { key, .. }: Listed| {
            Item::read(&self.shared.get(&key).or_else(|| self.tab.get(&key))?)
        };
        all.into_iter().rev().filter_map(read).collect()
    }

    /// Removes an item's earlier versions, and returns them.
    pub(super) fn take_versions(&self, id: Id) -> Vec<Item> {
        let mut versions = self.versions();
        versions.retain(|version| version.id == id);
        for storage in [&*self.shared, &*self.tab] {
            for listed in listed_in(storage).into_iter().filter(|listed| listed.id == id) {
                storage.remove(&listed.key);
            }
        }
        versions
    }

    /// Makes an earlier version the current one, and the current one an earlier version.
    pub fn restore_version(&mut self, version: &Item) {
        self.expect_replacement();
        self.save(version.id, &self.body(version.id), &version.body);
    }
}
