//! The wording that the author of a figure can change in a topic's picture, without changing any
//! result. It is stored in the link:
//!
//! - `names.servers=web-1..3` renames a group of objects.
//! - `picture.things=plain` replaces the products of the example, an online shop, by plain keys or
//!   records.
//! - `picture.note=…` replaces the *note*, the sentence that says what is happening, or hides it.
//!
//! These keys have a dot, so they cannot clash with the key of a setting.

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

/// The link's parameter with the names of a group, such as `names.servers`.
pub fn names_key(group: &str) -> String {
    format!("{NAMES_PREFIX}{group}")
}

/// Whether a parameter of a link belongs to the overlay.
pub fn is_key(key: &str) -> bool {
    key == NOTE_KEY || key == THINGS_KEY || key.starts_with(NAMES_PREFIX)
}

/// All that an author has changed in a picture.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Overlay {
    pub names: Names,
    pub note: NoteChoice,
}

impl Overlay {
    /// Reads a parameter of a link for which `is_key` holds. `groups` are the topic's
    /// `Subjects::NAME_GROUPS`.
    pub(crate) fn read(
        &mut self,
        key: &str,
        value: &str,
        groups: &[&'static str],
    ) -> Result<(), String> {
        if let Some(name) = key.strip_prefix(NAMES_PREFIX) {
            return self.names.set(find_group(name, groups)?, value);
        }
        if key == NOTE_KEY {
            self.note = NoteChoice::read(value)?;
            return Ok(());
        }

        // The only other key is `THINGS_KEY`.
        self.names.is_plain = match value {
            PLAIN => true,
            SHOP => false,
            _ => return Err("write plain or shop".into()),
        };
        Ok(())
    }

    /// The overlay as parameters of a link.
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

    /// Whether the picture has any text that the author wrote.
    pub fn has_own_words(&self) -> bool {
        !self.names.lists.is_empty() || matches!(self.note, NoteChoice::Own(_))
    }
}

/// The group with this name. The error lists those that the topic has.
fn find_group(name: &str, groups: &[&'static str]) -> Result<&'static str, String> {
    match groups.iter().find(|group| **group == name) {
        Some(group) => Ok(group),
        None if groups.is_empty() => Err("this explainer takes no names".into()),
        None => Err(format!("this explainer takes names only for: {}", groups.join(", "))),
    }
}
