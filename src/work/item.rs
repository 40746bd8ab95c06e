//! One piece of work, and the text in which it is stored: a header line, and then its body.
//!
//! ```text
//! Moving Parts item sheet-7 saved=1799071200000 in-file=0 other-version=0 name=Our%20shop
//! ```
//!
//! Format 1 requires `in-file`, which has no meaning: a page cannot know that a download happened.

use crate::exam::hand_in::HandIn;
use crate::learning::title_of;
use crate::learning::writing::UNTITLED;
use explainer::words::shortened;
use std::fmt;
use std::hash::Hash;

pub(super) const HEAD: &str = "Moving Parts item ";
const MOST_TITLE_LETTERS: usize = 80;

/// What an item is, which decides what its body holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// Markdown.
    Lecture,
    /// This and the next three have a [`linked_body`].
    Sheet,
    Design,
    Interview,
    /// The steps of a change to a running system.
    Plan,
    /// See [`super::figure`].
    Figure,
    /// The text of a `HandIn`.
    Homework,
    /// The text of a `Progress`.
    Progress,
}

impl Kind {
    pub const ALL: [Kind; 8] = [
        Kind::Lecture,
        Kind::Sheet,
        Kind::Design,
        Kind::Interview,
        Kind::Plan,
        Kind::Figure,
        Kind::Homework,
        Kind::Progress,
    ];

    /// The kind's name, for users and in stored ids.
    pub fn noun(self) -> &'static str {
        match self {
            Kind::Lecture => "lecture",
            Kind::Sheet => "sheet",
            Kind::Design => "design",
            Kind::Interview => "interview",
            Kind::Plan => "plan",
            Kind::Figure => "figure",
            Kind::Homework => "homework",
            Kind::Progress => "progress",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Id {
    pub kind: Kind,
    pub(super) number: u64,
}

impl Id {
    /// The only item of its kind.
    pub const PROGRESS: Id = Id { kind: Kind::Progress, number: 0 };

    /// The id that every tab and browser computes for this `identity`.
    pub fn derived(kind: Kind, identity: &(impl Hash + ?Sized)) -> Id {
        Id { kind, number: sim::digest(identity) }
    }

    pub(super) fn read(text: &str) -> Option<Id> {
        let (noun, number) = text.split_once('-')?;
        let kind = Kind::ALL.into_iter().find(|kind| kind.noun() == noun)?;
        let id = Id { kind, number: number.parse().ok()? };
        (kind != Kind::Progress || id == Id::PROGRESS).then_some(id)
    }
}

impl fmt::Display for Id {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        write!(formatter, "{}-{}", self.kind.noun(), self.number)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Item {
    pub id: Id,
    /// The time of the latest change, in milliseconds since 1970. See `has_date`.
    pub saved_at: u64,
    /// Whether the store has split this off an item, because two edits could not be merged.
    pub is_other_version: bool,
    /// The name that the user has given. If it is empty, the title comes from the body.
    pub name: String,
    pub body: String,
}

/// The body of an item that a link opens: its title in the first line, and the link's fragment in
/// the second.
pub fn linked_body(title: &str, fragment: &str) -> String {
    let title = shortened(title_of(title), MOST_TITLE_LETTERS);
    format!("{title}\n{fragment}")
}

impl Item {
    pub fn new(id: Id, body: &str, saved_at: u64) -> Item {
        Item {
            id,
            saved_at,
            is_other_version: false,
            name: String::new(),
            body: with_unix_line_ends(body),
        }
    }

    pub fn title(&self) -> String {
        if !self.name.is_empty() {
            return self.name.clone();
        }
        let first_line = title_of(self.body.lines().next().unwrap_or_default());
        match self.id.kind {
            Kind::Lecture if title_of(&self.body).is_empty() => UNTITLED.into(),
            Kind::Lecture => title_of(&self.body).into(),
            Kind::Homework => HandIn::read(&self.body).unwrap_or_default().title(),
            Kind::Progress => "Lessons and practice".into(),
            kind if first_line.is_empty() => format!("My {}", kind.noun()),
            _ => first_line.into(),
        }
    }

    /// Whether `saved_at` is a real time. Work that an earlier release stored without one has a
    /// time within the first day of 1970, which only gives its order.
    pub fn has_date(&self) -> bool {
        self.saved_at >= 24 * 60 * 60 * 1_000
    }

    /// The fragment in a [`linked_body`].
    pub fn fragment(&self) -> Option<&str> {
        self.body.lines().nth(1).filter(|line| line.starts_with("#/"))
    }

    /// What the user has written, for them to read and for the store to compare: a sheet's lines, and
    /// not the link that holds them.
    pub fn content(&self) -> String {
        let Some(fragment) = self.fragment().filter(|_| self.id.kind != Kind::Lecture) else {
            return self.body.clone();
        };
        let (link, _) = link::parse(fragment);
        let mut lines = Vec::new();
        for mut parts in [link.parts, link.versus.unwrap_or_default()] {
            parts.retain(|(key, _)| !link::is_of_explore(key) && key != explainer::revision::KEY);
            if matches!(self.id.kind, Kind::Sheet | Kind::Design) {
                // The other parameters are settings, whose values are single words.
                lines.extend(parts.into_iter().map(|(_, text)| text).max_by_key(String::len));
            } else {
                lines.extend(parts.iter().map(|(key, value)| format!("{key}={value}")));
            }
        }
        lines.extend(link.actions.into_iter().map(|(_, action)| action));
        lines.join("\n")
    }

    pub(super) fn write(&self) -> String {
        format!(
            "{HEAD}{} saved={} in-file=0 other-version={} name={}\n{}",
            self.id,
            self.saved_at,
            u8::from(self.is_other_version),
            link::encode(&self.name),
            self.body
        )
    }

    pub(super) fn read(text: &str) -> Option<Item> {
        let (header, body) = text.strip_prefix(HEAD)?.split_once('\n')?;
        let fields: Vec<_> = header.split_whitespace().collect();
        let [id, saved_at, _in_file, other_version, name] = fields[..] else { return None };
        Some(Item {
            id: Id::read(id)?,
            saved_at: saved_at.strip_prefix("saved=")?.parse().ok()?,
            is_other_version: other_version.strip_prefix("other-version=")? == "1",
            name: link::decode(name.strip_prefix("name=")?),
            body: body.into(),
        })
    }
}

/// The item's title among `all`. If others of its kind have the same one, it gets a line that they
/// lack, or else a number in the order in which the items were begun.
pub fn distinct_title(item: &Item, all: &[Item]) -> String {
    let title = item.title();
    let is_namesake = |other: &&Item| {
        other.id.kind == item.id.kind && other.id != item.id && other.title() == title
    };
    let namesakes: Vec<_> = all.iter().filter(is_namesake).collect();
    if namesakes.is_empty() {
        return title;
    }
    let others: Vec<_> = namesakes.iter().map(|other| other.content()).collect();
    let is_own = |line: &&str| others.iter().all(|other| other.lines().all(|it| it != *line));
    // Homework may be another student's, so nothing of it is shown.
    let content = if item.id.kind == Kind::Homework { String::new() } else { item.content() };
    let earlier = namesakes.iter().filter(|other| other.id < item.id).count();
    match content.lines().filter(is_own).map(str::trim).find(|line| !line.is_empty()) {
        Some(line) => format!("{title} ({})", shortened(line, MOST_TITLE_LETTERS / 2)),
        None if earlier == 0 => title,
        None => format!("{title} ({})", earlier + 1),
    }
}

pub(super) fn with_unix_line_ends(text: &str) -> String {
    text.replace("\r\n", "\n").replace('\r', "\n")
}
