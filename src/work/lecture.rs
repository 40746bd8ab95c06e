//! The lecture that one tab has open in its editor.

use super::{Id, Item, Kind, Store};
use crate::learning::writing::Writing;

pub struct OpenLecture {
    /// The store has the lecture once it has a text.
    pub id: Id,
    pub writing: Writing,
}

impl OpenLecture {
    pub fn load(store: &Store) -> OpenLecture {
        let id = store.open_lecture().unwrap_or_else(|| store.unused_id(Kind::Lecture));
        OpenLecture { id, writing: Writing::new(store.body(id)) }
    }

    fn switch_to(&mut self, id: Id, store: &Store) {
        self.id = id;
        self.writing.switch_to(store.body(id));
    }

    /// Opens a text as a further lecture, unless the store has it already.
    pub fn open_text(&mut self, text: &str, store: &mut Store) {
        let mut id = store.unused_id(Kind::Lecture);
        if !text.trim().is_empty() {
            (id, _) = store.add(Item::new(id, text, (store.now)()));
        }
        store.set_open_lecture(id);
        self.switch_to(id, store);
    }

    /// Takes in what another tab or the page “My work” has changed. Returns whether the open
    /// lecture differs now.
    pub fn catch_up(&mut self, store: &Store) -> bool {
        // A tab that has opened no lecture itself follows the others.
        if let Some(id) = store.open_lecture()
            && id != self.id
            && store.get(id).is_some()
        {
            self.switch_to(id, store);
            return true;
        }
        self.writing.take_in(store.body(self.id))
    }

    /// Whether another tab has removed the selected slide. An `edit` of it before `catch_up` brings
    /// it back.
    pub fn has_lost_selection(&self, store: &Store) -> bool {
        self.writing.is_selection_missing_from(&store.body(self.id))
    }

    /// Changes the lecture and saves it.
    pub fn edit<T>(&mut self, store: &mut Store, change: impl FnOnce(&mut Writing) -> T) -> T {
        let base = self.writing.text().to_string();
        let result = change(&mut self.writing);
        store.save(self.id, &base, self.writing.text());
        result
    }
}
