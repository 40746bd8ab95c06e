//! All of a teacher's lectures. Each has a storage key of its own, so saving one cannot damage
//! another, and only `delete` removes one.

#[cfg(test)]
mod tests;

use super::{Writing, from_stored, to_stored};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// A lecture's key is this and its id. A later format gets other keys, so that an older page cannot
/// damage it.
const KEY_PREFIX: &str = "moving-parts.lecture.1.";
/// Up to version 1.3.0, there was one draft, and five earlier ones whose keys ended in a number.
const OLD_DRAFT_KEY: &str = "moving-parts.draft.1";
const OLD_EARLIER_DRAFT_PREFIX: &str = "moving-parts.earlier-draft.1.";
/// The id of the lecture that was opened last.
const OPEN_KEY: &str = "moving-parts.open-lecture.1";

/// One of the browser's stores of texts. It may be full or switched off.
pub trait Storage {
    fn keys(&self) -> Vec<String>;
    fn get(&self, key: &str) -> Option<String>;
    /// Returns whether the value was stored. If it was not, the key keeps its earlier value.
    fn set(&self, key: &str, value: &str) -> bool;
    fn remove(&self, key: &str);
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct LectureId(u64);

impl LectureId {
    fn key(self) -> String {
        format!("{KEY_PREFIX}{}", self.0)
    }

    fn parse(number: &str) -> Option<LectureId> {
        number.parse().ok().map(LectureId)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lecture {
    /// When the text was changed last, in milliseconds since 1970. It is 0 if that is not known.
    pub saved_at: u64,
    /// The Markdown.
    pub text: String,
}

impl Lecture {
    pub fn from_stored(stored: &str) -> Option<Lecture> {
        let (saved_at, text) = from_stored(stored)?;
        Some(Lecture { saved_at, text: text.into() })
    }

    pub fn to_stored(&self) -> String {
        to_stored(&self.text, self.saved_at)
    }
}

/// What Undo needs to take back a renaming, a duplication or a deletion.
struct Change {
    id: LectureId,
    before: Option<Lecture>,
    after: Option<Lecture>,
}

pub struct Library<S> {
    /// Shared by all tabs.
    lasting: S,
    /// Ends with the tab. It takes what `lasting` has no room for, so that a reload loses nothing.
    tab: S,
    /// What neither store has taken.
    only_in_memory: BTreeMap<LectureId, Lecture>,
    /// The latest is last.
    changes: Vec<Change>,
}

impl<S: Storage> Library<S> {
    /// Takes over the drafts of older versions.
    pub fn open(lasting: S, tab: S) -> Library<S> {
        let mut library =
            Library { lasting, tab, only_in_memory: BTreeMap::new(), changes: Vec::new() };
        library.take_over_old_drafts();
        library
    }

    fn take_over_old_drafts(&mut self) {
        let is_old =
            |key: &String| key == OLD_DRAFT_KEY || key.starts_with(OLD_EARLIER_DRAFT_PREFIX);
        for key in self.lasting.keys().into_iter().filter(is_old) {
            let Some(stored) = self.lasting.get(&key) else { continue };
            let Some(draft) = Lecture::from_stored(&stored) else { continue };
            // A full storage has room for the new entry only without the old one.
            self.lasting.remove(&key);
            let id = self.add(draft);
            if id.is_some_and(|id| !self.is_lasting(id)) {
                self.lasting.set(&key, &stored);
            }
        }
        if let Some(draft) =
            self.tab.get(OLD_DRAFT_KEY).and_then(|stored| Lecture::from_stored(&stored))
        {
            self.tab.remove(OLD_DRAFT_KEY);
            self.add(draft);
        }
    }

    /// Every lecture, the most recently changed one first.
    pub fn all(&self) -> Vec<(LectureId, Lecture)> {
        let mut all: Vec<_> =
            self.ids().into_iter().filter_map(|id| Some((id, self.get(id)?))).collect();
        all.sort_by_key(|(_, lecture)| Reverse(lecture.saved_at));
        all
    }

    fn ids(&self) -> Vec<LectureId> {
        let mut ids: Vec<_> = ids_in(&self.lasting).chain(self.ids_outside_lasting()).collect();
        ids.sort();
        ids.dedup();
        ids
    }

    fn ids_outside_lasting(&self) -> impl Iterator<Item = LectureId> {
        ids_in(&self.tab).chain(self.only_in_memory.keys().copied())
    }

    /// The newest version, wherever it is kept.
    pub fn get(&self, id: LectureId) -> Option<Lecture> {
        let versions =
            [read(&self.lasting, id), read(&self.tab, id), self.only_in_memory.get(&id).cloned()];
        versions.into_iter().flatten().max_by_key(|lecture| lecture.saved_at)
    }

    /// Whether the newest version outlives this tab.
    pub fn is_lasting(&self, id: LectureId) -> bool {
        self.get(id) == read(&self.lasting, id)
    }

    /// How many lectures have a version that ends with this tab.
    pub fn count_not_lasting(&self) -> usize {
        let mut ids: Vec<_> =
            self.ids_outside_lasting().filter(|id| !self.is_lasting(*id)).collect();
        ids.sort();
        ids.dedup();
        ids.len()
    }

    /// An id that no lecture has. With the time as `seed`, it also differs from one that another
    /// tab has yet to use.
    pub fn unused_id(&self, seed: u64) -> LectureId {
        let used = self.ids();
        let mut id = LectureId(seed);
        while used.contains(&id) || self.changes.iter().any(|change| change.id == id) {
            id.0 = id.0.wrapping_add(1);
        }
        id
    }

    /// Stores a new version. It counts as later than the version before, even if the clock has been
    /// set back.
    pub fn save(&mut self, id: LectureId, text: &str, now: u64) {
        let saved_at =
            self.get(id).map_or(now, |before| now.max(before.saved_at.saturating_add(1)));
        self.put(id, Some(Lecture { saved_at, text: text.into() }));
    }

    /// Adds a lecture, unless one with the same text is there already. Returns its id, or `None`
    /// for an empty text.
    pub fn add(&mut self, lecture: Lecture) -> Option<LectureId> {
        if lecture.text.trim().is_empty() {
            return None;
        }
        if let Some((id, _)) = self.all().into_iter().find(|(_, known)| known.text == lecture.text)
        {
            return Some(id);
        }
        let id = self.unused_id(sim::digest(&lecture.text));
        self.put(id, Some(lecture));
        Some(id)
    }

    /// Does nothing to a lecture whose Markdown has a mistake.
    pub fn rename(&mut self, id: LectureId, title: &str, now: u64) {
        let Some(before) = self.get(id) else { return };
        let text = renamed(&before.text, title);
        if text != before.text {
            self.save(id, &text, now);
            self.changes.push(Change { id, before: Some(before), after: self.get(id) });
        }
    }

    pub fn duplicate(&mut self, original: LectureId, now: u64) {
        let Some(Lecture { text, .. }) = self.get(original) else { return };
        let title = format!("{} (copy)", Writing::new(text.clone()).title());
        let id = self.unused_id(now);
        self.save(id, &renamed(&text, &title), now);
        self.changes.push(Change { id, before: None, after: self.get(id) });
    }

    pub fn delete(&mut self, id: LectureId) {
        let Some(before) = self.get(id) else { return };
        self.put(id, None);
        self.changes.push(Change { id, before: Some(before), after: None });

        // The lectures that had no room may have some now.
        let waiting: Vec<_> = self.ids_outside_lasting().collect();
        for id in waiting {
            self.put(id, self.get(id));
        }
    }

    /// A change can be undone only while its lecture is as the change left it, so that Undo loses
    /// no later work.
    fn latest_undoable(&self) -> Option<usize> {
        let text_of = |lecture: Option<Lecture>| lecture.map(|lecture| lecture.text);
        self.changes
            .iter()
            .rposition(|change| text_of(self.get(change.id)) == text_of(change.after.clone()))
    }

    pub fn can_undo(&self) -> bool {
        self.latest_undoable().is_some()
    }

    /// Takes back the latest renaming, duplication or deletion.
    pub fn undo(&mut self) {
        if let Some(index) = self.latest_undoable() {
            let Change { id, before, .. } = self.changes.remove(index);
            self.put(id, before);
        }
    }

    /// The lecture that this tab works on: the one it has opened, or else the one that any tab has
    /// opened last, or else the newest. It may have no text yet.
    pub fn current(&self) -> Option<LectureId> {
        let opened = self.tab.get(OPEN_KEY).or_else(|| self.lasting.get(OPEN_KEY));
        opened
            .and_then(|number| LectureId::parse(&number))
            .or_else(|| self.all().first().map(|(id, _)| *id))
    }

    pub fn set_current(&self, id: LectureId) {
        self.tab.set(OPEN_KEY, &id.0.to_string());
        self.lasting.set(OPEN_KEY, &id.0.to_string());
    }

    /// Keeps a version in the best place that has room, or removes the lecture.
    fn put(&mut self, id: LectureId, lecture: Option<Lecture>) {
        let key = id.key();
        self.tab.remove(&key);
        self.only_in_memory.remove(&id);
        let Some(lecture) = lecture else { return self.lasting.remove(&key) };

        let stored = lecture.to_stored();
        let is_stored = self.lasting.set(&key, &stored) || self.tab.set(&key, &stored);
        if !is_stored {
            self.only_in_memory.insert(id, lecture);
        }
    }
}

fn ids_in(storage: &impl Storage) -> impl Iterator<Item = LectureId> {
    storage.keys().into_iter().filter_map(|key| LectureId::parse(key.strip_prefix(KEY_PREFIX)?))
}

fn read(storage: &impl Storage, id: LectureId) -> Option<Lecture> {
    Lecture::from_stored(&storage.get(&id.key())?)
}

fn renamed(text: &str, title: &str) -> String {
    let mut writing = Writing::new(text.into());
    writing.rename(title.into());
    writing.text().into()
}
