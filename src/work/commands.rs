//! Renames, copies and deletes items. Each tab can undo its own commands, and doing so never takes
//! away later work.

use super::{Id, Item, Kind, Store};
use crate::learning::writing::Writing;

/// How to take back a command.
pub(super) enum Undo {
    Rename { before: Item, new_title: String },
    RemoveCopy(Item),
    Restore { item: Item, versions: Vec<Item> },
}

/// A lecture's title is a part of its Markdown.
fn with_title(item: Item, title: &str) -> Item {
    if item.id.kind != Kind::Lecture {
        return Item { name: title.into(), ..item };
    }
    let mut writing = Writing::new(item.body.clone());
    writing.rename(title.into());
    Item { body: writing.text().into(), ..item }
}

impl Store {
    /// Does nothing to a lecture whose Markdown has a mistake.
    pub fn rename(&mut self, id: Id, title: &str) {
        let Some(before) = self.get(id) else { return };
        let after =
            Item { is_other_version: false, ..with_title(self.touched(before.clone()), title) };
        self.undo.push(Undo::Rename { before, new_title: after.title() });
        self.put(after);
    }

    pub fn copy(&mut self, id: Id) {
        let Some(original) = self.get(id) else { return };
        let title = format!("{} (copy)", original.title());
        let copy =
            with_title(Item::new(self.unused_id(id.kind), &original.body, (self.now)()), &title);
        self.undo.push(Undo::RemoveCopy(copy.clone()));
        self.put(copy);
    }

    pub fn delete(&mut self, id: Id) {
        // Undo has to restore the shared version too, if this tab has one of its own.
        self.merge_waiting();
        let Some(item) = self.get(id) else { return };
        let versions = self.take_versions(id);
        // The next student at this computer must not bring answers back.
        if id.kind != Kind::Homework {
            self.undo.push(Undo::Restore { item, versions });
        }
        self.remove(id);
    }

    pub fn can_undo(&self) -> bool {
        !self.undo.is_empty()
    }

    /// Makes this tab's commands final.
    pub fn forget_undo(&mut self) {
        self.undo.clear();
    }

    /// Takes back this tab's latest command, and returns a message that says what has happened.
    pub fn undo(&mut self) -> Option<String> {
        Some(match self.undo.pop()? {
            Undo::Restore { item, versions } => {
                for version in versions.iter().rev() {
                    self.keep_version(version);
                }
                let message = format!("Restored “{}”.", item.title());
                // There is new progress as soon as the reader opens a lesson.
                if self.get(item.id).is_some() {
                    self.add(item);
                } else {
                    self.put(item);
                }
                message
            }
            Undo::RemoveCopy(copy) => {
                if self.get(copy.id).is_some_and(|now| now.saved_at != copy.saved_at) {
                    return Some(format!("“{}” has been changed since, and stays.", copy.title()));
                }
                self.remove(copy.id);
                format!("Removed “{}”.", copy.title())
            }
            Undo::Rename { before, new_title } => {
                let Some(now) = self.get(before.id).filter(|now| now.title() == new_title) else {
                    return Some(format!("“{new_title}” has been renamed or deleted since."));
                };
                let old_title = before.title();
                let restored = with_title(self.touched(now), &old_title);
                let Item { name, is_other_version, .. } = before;
                self.put(Item { name, is_other_version, ..restored });
                format!("Renamed back to “{old_title}”.")
            }
        })
    }
}
