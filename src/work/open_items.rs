//! Remembers which item each editor has open, so that a reload continues with it.

use super::{Id, Kind, Store};

/// With the name of an editor after it, the key of the id that the editor has open.
const OPEN_PREFIX: &str = "moving-parts.open.1.";
/// In both storages, the key of the id of the lecture that was opened last.
const OPEN_LECTURE_KEY: &str = "moving-parts.open.1.lecture";

impl Store {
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

    pub(super) fn close_if_open(&self, id: Id) {
        if self.open_lecture() == Some(id) {
            self.tab.remove(OPEN_LECTURE_KEY);
            self.shared.remove(OPEN_LECTURE_KEY);
        }
    }
}
