//! Merges items from elsewhere, such as a file, into the store. Nothing that is there is replaced.

use super::{Id, Item, Kind, Store};
use explainer::words::{count, listed};

/// What has become of an item from elsewhere.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Outcome {
    Added,
    /// The store's version has gained records.
    Merged,
    /// The versions conflict, so the earlier one is an item of its own now.
    BothKept,
    Known,
}

impl Store {
    /// Returns the id under which the store has the item now.
    pub fn add(&mut self, item: Item) -> (Id, Outcome) {
        self.unlock_for(&item);
        let id = item.id;
        let before = self.all_of(id.kind);
        let is_same = |known: &&Item| known.body == item.body && known.name == item.name;
        if let Some(same) = before.iter().find(is_same) {
            return (same.id, Outcome::Known);
        }
        let Some(known) = self.get(id) else {
            self.put(item);
            return (id, Outcome::Added);
        };

        let merged = if item.saved_at > known.saved_at {
            self.merged(None, item, known.clone())
        } else {
            self.merged(None, known.clone(), item)
        };
        let is_changed = merged.body != known.body || merged.name != known.name;
        self.put(merged);
        if self.all_of(id.kind).len() > before.len() {
            (id, Outcome::BothKept)
        } else if is_changed {
            (id, Outcome::Merged)
        } else {
            (id, Outcome::Known)
        }
    }

    pub fn add_file(&mut self, items: Vec<Item>) -> Additions {
        Additions(items.into_iter().map(|item| self.add(item)).collect())
    }
}

/// What has become of each item of a file.
pub struct Additions(Vec<(Id, Outcome)>);

impl Additions {
    /// Says what the file has added. Only after a flush does the store know what did not fit.
    pub fn message(&self, store: &Store) -> String {
        if self.0.is_empty() {
            return "This file has no work in it.".into();
        }
        let mut sentences = Vec::new();
        for (start, outcome) in [
            ("Added", Outcome::Added),
            ("Merged the file’s changes into", Outcome::Merged),
            ("Kept both versions of", Outcome::BothKept),
            ("This browser already had", Outcome::Known),
        ] {
            let things =
                self.things(|id, its_outcome| its_outcome == outcome && store.is_stored(id));
            sentences.extend(things.map(|things| format!("{start} {things}.")));
        }
        if let Some(things) = self.things(|id, _| !store.is_stored(id)) {
            sentences.push(format!(
                "The browser’s storage has no room for {things}, which only this tab has now. \
                 Keep the file."
            ));
        }
        sentences.join(" ")
    }

    /// Such as “2 lectures and your progress”. `None` if no item is wanted.
    fn things(&self, is_wanted: impl Fn(Id, Outcome) -> bool) -> Option<String> {
        let in_words = |kind: Kind| {
            let of_kind = self.0.iter().filter(|(id, _)| id.kind == kind);
            let number = of_kind.filter(|(id, outcome)| is_wanted(*id, *outcome)).count();
            (number > 0).then(|| match kind {
                Kind::Progress => "your progress".into(),
                Kind::Homework => count(number, "homework assignment"),
                _ => count(number, kind.noun()),
            })
        };
        let things: Vec<String> = Kind::ALL.into_iter().filter_map(in_words).collect();
        (!things.is_empty()).then(|| listed(&things))
    }
}
