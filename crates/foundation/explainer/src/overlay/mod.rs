//! What an author changes in a picture: the names, the shop's things, and the note. They are parts
//! of the link, and change no result. Their keys have a dot, which no setting's key has.

mod names;
mod note;
mod pattern;
mod short_names;
#[cfg(test)]
mod tests;

pub use names::{MOST_NAME_LETTERS, MOST_NAMES, NameGroup, Names};
pub use note::{MOST_NOTE_LETTERS, MOST_NOTE_LINES, NoteChoice, NotePlace, note_length, note_of};
pub use pattern::continued;
pub use short_names::ShortNames;

pub const NOTE_KEY: &str = "picture.note";
pub const THINGS_KEY: &str = "picture.things";
/// The value of `THINGS_KEY` that replaces the shop's products.
pub const PLAIN: &str = "plain";
const SHOP: &str = "shop";
const NAMES_PREFIX: &str = "names.";

pub fn names_key(group: &str) -> String {
    [NAMES_PREFIX, group].concat()
}

/// Whether a part of a link belongs to the overlay.
pub fn is_key(key: &str) -> bool {
    key == NOTE_KEY || key == THINGS_KEY || key.starts_with(NAMES_PREFIX)
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Overlay {
    pub names: Names,
    pub note: NoteChoice,
}

impl Overlay {
    /// Reads a part of a link for which `is_key` holds. `groups` are the topic's
    /// `Subjects::NAME_GROUPS`.
    pub(crate) fn read(
        &mut self,
        key: &str,
        value: &str,
        groups: &[&'static str],
    ) -> Result<(), String> {
        match key.strip_prefix(NAMES_PREFIX) {
            Some(wanted) => match groups.iter().find(|group| **group == wanted) {
                Some(group) => self.names.set(group, value)?,
                None if groups.is_empty() => return Err("this explainer takes no names".into()),
                None => {
                    return Err(format!(
                        "this explainer takes names only for: {}",
                        groups.join(", ")
                    ));
                }
            },
            None if key == NOTE_KEY => self.note = NoteChoice::read(value)?,
            None if value == PLAIN || value == SHOP => self.names.is_plain = value == PLAIN,
            None => return Err("write plain or shop".into()),
        }
        Ok(())
    }

    pub fn to_link(&self) -> Vec<(String, String)> {
        let mut parts = Vec::new();
        for list in self.names.lists.iter() {
            parts.push((names_key(list.group), list.typed.clone()));
        }
        if self.names.is_plain {
            parts.push((THINGS_KEY.into(), PLAIN.into()));
        }
        match &self.note {
            NoteChoice::Ours => {}
            NoteChoice::Own(text) => parts.push((NOTE_KEY.into(), text.clone())),
            NoteChoice::Hidden => parts.push((NOTE_KEY.into(), String::new())),
        }
        parts
    }

    /// Whether the picture has words that are not ours.
    pub fn has_own_words(&self) -> bool {
        !self.names.lists.is_empty() || matches!(self.note, NoteChoice::Own(_))
    }
}
