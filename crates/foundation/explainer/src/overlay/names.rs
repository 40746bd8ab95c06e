//! The names that the author of a figure gives to the objects in its picture, such as the servers.
//!
//! The author types one list for each group of objects: `paris, web-1..3, Dublin\, IE`. An item may
//! be a range, and a backslash keeps a comma inside a name.

use super::pattern::{continued, expand};
use draw::scene::Token;
use link::shorten;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

pub const MOST_NAME_LETTERS: usize = 40;
/// The most names that can be typed for one group.
pub const MOST_NAMES: usize = 100;
/// Names appear in events and counterexamples, where these characters are markup.
const MARKUP: &str = "[]{}*`\\";
const SEPARATORS: &str = ",;\n，、";

/// Objects of one kind that an author can name, such as the servers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NameGroup {
    /// One of `Subjects::NAME_GROUPS`.
    pub key: &'static str,
    pub label: &'static str,
    /// The topic's default name for each member that the run has now.
    pub defaults: Vec<String>,
    /// The colour of each member. Empty if colours do not tell them apart.
    pub colours: Vec<Token>,
}

impl NameGroup {
    /// Tells an author how their text was split, and which names the run does not use. `None` if
    /// the text is invalid, or was not split.
    pub fn remark(&self, typed: &str) -> Option<String> {
        let names = parse(typed).ok()?;
        let was_split = names.len() > 1 && split_items(typed).len() > 1;
        if !was_split {
            return None;
        }

        let count = names.len();
        let members = self.defaults.len();
        let about_excess = match names.get(members) {
            Some(name) => format!(", but this run has {members}, so “{name}” is not used"),
            None => String::new(),
        };
        Some(format!("{count} names{about_excess}. Write \\, for a comma within a name."))
    }
}

/// The author's names for one group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct List {
    pub group: &'static str,
    /// The list as the author wrote it.
    pub typed: String,
    /// The same with its ranges expanded.
    names: Vec<String>,
}

/// An author's names for all groups. It is cheap to clone. Only texts and pictures may depend on
/// it, never a result.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Names {
    pub(super) lists: Rc<Vec<List>>,
    pub(super) is_plain: bool,
}

/// Names are wording, so they leave the digest of a run as it is.
impl Hash for Names {
    fn hash<H: Hasher>(&self, _state: &mut H) {}
}

impl Names {
    /// The name of a member, or `None` if the author has not named its group. Members after the end
    /// of the author's list continue its pattern.
    pub fn get(&self, group: &str, index: usize) -> Option<String> {
        continued(&self.list(group)?.names, index)
    }

    /// Only the names that the author wrote, for a group whose members follow no pattern, such as a
    /// request's steps.
    pub fn listed(&self, group: &str) -> &[String] {
        self.list(group).map_or(&[], |list| &list.names)
    }

    pub fn has(&self, group: &str) -> bool {
        self.list(group).is_some()
    }

    /// Whether plain records or keys replace the shop's products.
    pub fn is_plain(&self) -> bool {
        self.is_plain
    }

    /// A group's names as the author wrote them, with their ranges.
    pub fn typed(&self, group: &str) -> &str {
        self.list(group).map_or("", |list| &list.typed)
    }

    /// The author's names in all groups.
    pub fn all(&self) -> Vec<&str> {
        self.lists.iter().flat_map(|list| &list.names).map(String::as_str).collect()
    }

    fn list(&self, group: &str) -> Option<&List> {
        self.lists.iter().find(|list| list.group == group)
    }

    /// Replaces the names of a group. A text without names restores the defaults.
    pub(super) fn set(&mut self, group: &'static str, typed: &str) -> Result<(), String> {
        let names = parse(typed)?;
        let lists = Rc::make_mut(&mut self.lists);
        lists.retain(|list| list.group != group);
        if !names.is_empty() {
            lists.push(List { group, typed: typed.trim().into(), names });
        }
        Ok(())
    }
}

/// Splits a list at each separator that has no backslash before it.
fn split_items(typed: &str) -> Vec<String> {
    let mut items = Vec::new();
    let mut item = String::new();
    for letter in typed.chars() {
        if !SEPARATORS.contains(letter) {
            item.push(letter);
        } else if item.ends_with('\\') {
            item.pop();
            item.push(letter);
        } else {
            items.push(std::mem::take(&mut item));
        }
    }
    items.push(item);
    items
}

/// The names in a typed list, with its ranges expanded.
fn parse(typed: &str) -> Result<Vec<String>, String> {
    let mut names = Vec::new();
    for item in split_items(typed) {
        let item = item.trim();
        if item.is_empty() {
            continue;
        }
        for name in names_in_item(item)? {
            if name.chars().count() > MOST_NAME_LETTERS {
                let why = format!("is too long: a name has at most {MOST_NAME_LETTERS} characters");
                return Err(item_error(item, &why));
            }
            if names.contains(&name) {
                return Err(format!("“{name}” is there twice: give each its own name"));
            }
            if names.len() == MOST_NAMES {
                return Err(format!(
                    "write at most {MOST_NAMES} names; further ones continue their pattern"
                ));
            }
            names.push(name);
        }
    }
    Ok(names)
}

/// The names that one item of a list gives: a single name, or all names in a range.
fn names_in_item(item: &str) -> Result<Vec<String>, String> {
    if item.chars().any(|letter| letter.is_control() || MARKUP.contains(letter)) {
        return Err(item_error(
            item,
            "cannot be a name: leave out [ ] { } * ` \\ and control characters",
        ));
    }
    // One more than the limit is enough for the caller to notice that a range is too long.
    expand(item, MOST_NAMES + 1).ok_or_else(|| {
        item_error(item, "is not a rising range: write one such as web-1..3 or node-a..c")
    })
}

fn item_error(item: &str, why: &str) -> String {
    format!("“{}” {why}", shorten(item))
}
