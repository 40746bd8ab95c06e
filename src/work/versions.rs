//! The earlier versions of an item, which “My work” lists and restores.
//!
//! An edit never begins a new item, however much it changes. The store compares the old text with
//! the new, and keeps the old one if the edit has removed more than typing does, or is the first
//! after a pause. When versions must go, near-copies go first. They give way to current work, too:
//! they then move to the tab's storage, and end with the tab.

use super::{Id, Item, Kind, Storage, Store};
use std::collections::{BTreeMap, BTreeSet};

/// After it come the version's time, the digest of its body and its item's id, separated by dots.
const VERSION_PREFIX: &str = "moving-parts.version.1.";
const MOST_PER_ITEM: usize = 20;
/// For the versions of all items in one storage. A browser has room for five times as much.
const MOST_BYTES: usize = 1_000_000;
/// The most that typing or a slider replaces at one stroke: a number and its unit.
const MOST_TYPED_WORDS: usize = 2;
const MOST_TYPED_BYTES: usize = 30;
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

/// The part of `before` that an edit has replaced, from its first changed letter to its last.
fn replaced<'a>(before: &'a str, after: &str) -> &'a str {
    let shared_bytes = |pairs: &mut dyn Iterator<Item = (char, char)>| -> usize {
        pairs.take_while(|(one, other)| one == other).map(|(one, _)| one.len_utf8()).sum()
    };
    let start = shared_bytes(&mut before.chars().zip(after.chars()));
    let (before, after) = (&before[start..], &after[start..]);
    let end = shared_bytes(&mut before.chars().rev().zip(after.chars().rev()));
    &before[..before.len() - end]
}

/// The version whose loss matters least: the one with the fewest lines that no other version of its
/// item has, and of those the oldest. `new` is about to become a version.
fn nearest_copy(storage: &dyn Storage, among: Vec<Listed>, new: Option<&Item>) -> Option<Listed> {
    let lines_of = |item: &Item| -> BTreeSet<(Id, u64)> {
        item.content().lines().map(|line| (item.id, sim::digest(line))).collect()
    };
    let read = |listed: Listed| {
        let item = storage.get(&listed.key).and_then(|value| Item::read(&value));
        (listed, item.as_ref().map(lines_of).unwrap_or_default())
    };
    let versions: Vec<_> = among.into_iter().map(read).collect();

    let mut holders: BTreeMap<(Id, u64), usize> = BTreeMap::new();
    let new_lines = new.map(lines_of);
    for line in versions.iter().map(|(_, lines)| lines).chain(&new_lines).flatten() {
        *holders.entry(*line).or_default() += 1;
    }
    let own_lines =
        |lines: &BTreeSet<_>| lines.iter().filter(|it| holders.get(it) == Some(&1)).count();
    versions.into_iter().min_by_key(|(_, lines)| own_lines(lines)).map(|(listed, _)| listed)
}

/// Removes versions until a new one is within the bounds.
fn make_room(storage: &dyn Storage, new: &Item) {
    loop {
        let mut among: Vec<_> = listed_in(storage).into_iter().collect();
        let bytes: usize = among.iter().filter_map(|it| Some(storage.get(&it.key)?.len())).sum();
        if among.iter().filter(|it| it.id == new.id).count() >= MOST_PER_ITEM {
            among.retain(|it| it.id == new.id);
        } else if bytes + new.body.len() <= MOST_BYTES {
            return;
        }
        let Some(Listed { key, .. }) = nearest_copy(storage, among, Some(new)) else { return };
        storage.remove(&key);
    }
}

/// Returns whether the storage has the version now.
fn put_version(storage: &dyn Storage, version: &Item) -> bool {
    let Item { id, saved_at, body, .. } = version;
    let key = format!("{VERSION_PREFIX}{saved_at}.{}.{id}", sim::digest(body));
    if storage.get(&key).is_some() {
        return true;
    }
    make_room(storage, version);
    storage.set(&key, &version.write())
}

impl Store {
    /// Keeps the `stored` version, unless the edit that leads to `body` is ordinary typing.
    pub(super) fn keep_version_before_edit(&mut self, stored: &Item, body: &str) {
        // Answers must leave no trace when they are removed, and progress only grows.
        if matches!(stored.id.kind, Kind::Homework | Kind::Progress) {
            return;
        }
        let before = stored.content();
        let lost = replaced(&before, &Item::new(stored.id, body, 0).content());
        let is_typing =
            lost.len() <= MOST_TYPED_BYTES && lost.split_whitespace().count() <= MOST_TYPED_WORDS;
        let follows_pause = (self.now)().saturating_sub(stored.saved_at) >= PAUSE_MS;
        if !is_typing || follows_pause {
            self.keep_version(stored);
        }
    }

    pub(super) fn keep_version(&self, version: &Item) {
        if !put_version(&*self.shared, version) {
            put_version(&*self.tab, version);
        }
    }

    /// Returns `false` if the shared storage has no version left.
    pub(super) fn evict_version(&self) -> bool {
        let all = listed_in(&*self.shared).into_iter().collect();
        let Some(Listed { key, .. }) = nearest_copy(&*self.shared, all, None) else { return false };
        if let Some(version) = self.shared.get(&key).and_then(|value| Item::read(&value)) {
            put_version(&*self.tab, &version);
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
        if let Some(current) = self.get(version.id) {
            self.keep_version(&current);
        }
        self.save(version.id, &self.body(version.id), &version.body);
    }
}
