//! Homework in the store. Each student has an item for each homework, whose body is their hand-in.
//!
//! Several students may share a computer. So homework is in no backup, has no earlier versions, and
//! its deletion is final. Other pages may read the storage, so it is sealed, and the store has it
//! only once the page has seen the homework's link.

use super::store::{ids_in, key_of};
use super::{Id, Item, Kind, Store};
use crate::exam::hand_in::HandIn;
use crate::exam::name::Name;
use crate::exam::seal::{Seal, is_sealed};
use link::Link;

/// `code` identifies the homework.
pub fn id_of(code: &str, name: &Name) -> Id {
    Id::derived(Kind::Homework, &(code, name.key()))
}

pub fn item_of(hand_in: &HandIn) -> Item {
    let saved_at = hand_in.saved_s.saturating_mul(1_000);
    Item::new(id_of(&hand_in.code(), &hand_in.name), &hand_in.write(), saved_at)
}

fn link_of(homework: &Item) -> Link {
    HandIn::read(&homework.body).unwrap_or_default().homework
}

impl Store {
    /// The students who have begun a homework in this browser, each with their item. The latest
    /// comes first.
    pub fn students(&self, code: &str) -> Vec<(Name, Item)> {
        let student = |item: Item| {
            let hand_in = HandIn::read(&item.body).ok()?;
            (hand_in.code() == code).then_some((hand_in.name, item))
        };
        self.all_of(Kind::Homework).into_iter().filter_map(student).collect()
    }

    /// Makes the sealed answers to the homework with this link readable.
    pub fn unlock(&mut self, homework: &Link) {
        if self.seals.insert(Seal::of(homework)) {
            self.resume_waiting();
        }
    }

    /// Like `unlock`, for the homework that an item answers. Other items have no effect.
    pub(super) fn unlock_for(&mut self, item: &Item) {
        if item.id.kind == Kind::Homework {
            self.unlock(&link_of(item));
        }
    }

    /// How many stored hand-ins belong to homeworks whose links this page has not seen.
    pub fn locked_count(&self) -> usize {
        let is_locked = |id: &Id| {
            id.kind == Kind::Homework
                && self.shared.get(&key_of(*id)).is_some_and(|value| self.unsealed(value).is_none())
        };
        ids_in(&*self.shared).filter(is_locked).count()
    }

    /// The value under which to store `text`, which contains `item`.
    pub(super) fn sealed_if_private(&self, item: &Item, text: String) -> Option<String> {
        if item.id.kind == Kind::Homework {
            Seal::of(&link_of(item)).close(&text)
        } else {
            Some(text)
        }
    }

    /// The text in a stored value. `None` while it is locked.
    pub(super) fn unsealed(&self, value: String) -> Option<String> {
        if is_sealed(&value) {
            self.seals.iter().find_map(|seal| seal.open(&value))
        } else {
            Some(value)
        }
    }

    /// Seals the answers that releases up to 3.0.0 have stored in the clear.
    pub(super) fn seal_open_homework(&mut self) {
        for item in self.all_of(Kind::Homework) {
            self.unlock_for(&item);
            self.put(item);
        }
    }
}
