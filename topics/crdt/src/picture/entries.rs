//! The inner state of a replica as a list of entries, whatever the data type.
//!
//! An entry is a character of a text, a member of a set, a write in a register, or one number of a
//! counter. `tiles` draws each entry as a tile with a caption under it.

use crate::model::counter::{Counter, CounterRule};
use crate::model::register::{RegisterRule, Write};
use crate::model::sequence::Item;
use crate::model::set::Set;
use crate::model::{Author, Id};
use crate::replica::Replica;
use crate::words::{clip_text, glyphs, id, letter, short_quote, times_of_day};
use crate::world::World;

#[derive(Clone, Copy, PartialEq)]
pub enum Status {
    Live,
    Tombstone,
    /// It has arrived, but has no place yet.
    Waiting,
}

#[derive(Clone, PartialEq)]
pub struct Entry {
    /// The same on all replicas.
    pub key: u32,
    /// An id, a timestamp or a name, and a shorter wording of it.
    pub captions: [String; 2],
    pub body: String,
    pub author: Option<Author>,
    pub status: Status,
    /// A count, which is drawn as hearts.
    pub amount: Option<i64>,
}

/// A number that is unique to this id.
fn key(id: Id) -> u32 {
    id.number * Author::ALL.len() as u32 + id.author.index() as u32
}

impl Entry {
    fn new(key: u32, head: String, body: String, author: Option<Author>) -> Entry {
        Entry {
            key,
            captions: [head, String::new()],
            body,
            author,
            status: Status::Live,
            amount: None,
        }
    }

    pub fn character(item: &Item) -> Entry {
        let status = if item.is_tombstone { Status::Tombstone } else { Status::Live };
        // In a narrow tile, the colour alone says whose number it is.
        let captions = [id(item.id), item.id.number.to_string()];
        Entry {
            status,
            captions,
            ..Entry::new(key(item.id), String::new(), glyph(item.character), typist(item.id.author))
        }
    }
}

fn glyph(character: char) -> String {
    glyphs(character.encode_utf8(&mut [0; 4]))
}

/// Who typed a character. `None` for the starting text, whose author is nominally the server.
fn typist(author: Author) -> Option<Author> {
    (author != Author::Server).then_some(author)
}

pub fn entries(world: &World, replica: &Replica) -> Vec<Entry> {
    match replica {
        Replica::Counter(counter) => counter_entries(world, counter),
        Replica::Register(register) => {
            register.writes.iter().map(|write| write_entry(world, write)).collect()
        }
        Replica::Set(set) => set_entries(world, set),
        Replica::Sequence(sequence) => {
            let waiting = sequence
                .waiting
                .iter()
                .map(|item| Entry { status: Status::Waiting, ..Entry::character(item) });
            sequence.items.iter().map(Entry::character).chain(waiting).collect()
        }
        Replica::Positions(site) => (0u32..)
            .zip(&site.text)
            .map(|(position, (character, author))| {
                Entry::new(position, position.to_string(), glyph(*character), typist(*author))
            })
            .collect::<Vec<_>>(),
    }
}

/// The members in the order in which they were first added, which is the same on all replicas.
fn set_entries(world: &World, set: &Set) -> Vec<Entry> {
    let mut entries = Vec::new();
    for (column, add) in world.everything.members.iter().enumerate() {
        let Some(member) = set.members.iter().find(|member| member.is_same_add(add)) else {
            continue;
        };
        let tag = member.tag.map(id).unwrap_or_default();
        let author = member.tag.map(|tag| tag.author);
        let status = if member.is_tombstone { Status::Tombstone } else { Status::Live };
        let entry = Entry::new(column as u32, tag, clip_text(&member.item, 12), author);
        entries.push(Entry { status, ..entry });
    }
    entries
}

fn counter_entries(world: &World, counter: &Counter) -> Vec<Entry> {
    let mut entries = Vec::new();
    let mut add = |captions: [String; 2], amount: i64, author| {
        let entry =
            Entry::new(entries.len() as u32, String::new(), explainer::grouped(amount), author);
        entries.push(Entry { captions, amount: Some(amount), ..entry });
    };
    if matches!(counter.rule, CounterRule::Max | CounterRule::Sum) {
        add(["total".into(), String::new()], counter.base, None);
        return entries;
    }

    if counter.base > 0 {
        add(["at the start".into(), "start ".into()], counter.base, None);
    }
    let halves = [("added", "+", counter.added), ("subtracted", "−", counter.subtracted)];

    // A stock that has only been sold from needs no columns of zeros for what was added.
    let has_added = |site: &Author| match world.replica(*site) {
        Replica::Counter(own) => own.added[site.index()] > 0,
        _ => false,
    };
    let is_only_sold_from = counter.base > 0 && !world.replicas().iter().any(has_added);
    let shown = if counter.rule == CounterRule::G {
        &halves[..1]
    } else if is_only_sold_from {
        &halves[1..]
    } else {
        &halves[..]
    };
    for (verb, sign, amounts) in shown {
        for author in world.replicas() {
            let who = letter(*author);
            add([format!("{who} {verb}"), (*sign).into()], amounts[author.index()], Some(*author));
        }
    }
    entries
}

fn write_entry(world: &World, write: &Write) -> Entry {
    let captions = match world.settings.register {
        RegisterRule::Lww => times_of_day(write.timestamp),
        RegisterRule::Multi => {
            let latest = world
                .replicas()
                .iter()
                .map(|author| Id { author: *author, number: write.seen.of(*author) });
            let seen: Vec<_> = latest
                .filter(|seen| seen.number > 0 && seen.author != write.id.author)
                .map(id)
                .collect();
            let own = id(write.id);
            let long = if seen.is_empty() {
                own.clone()
            } else {
                format!("{own}, saw {}", seen.join(" "))
            };
            [long, own]
        }
        RegisterRule::Arrival => [format!("by {}", letter(write.id.author)), String::new()],
    };
    Entry {
        captions,
        ..Entry::new(
            key(write.id),
            String::new(),
            clip_text(&write.value, 12),
            Some(write.id.author),
        )
    }
}

/// The index of the entry in `now` to highlight: the one that the site's latest change, which
/// `note` explains, has affected.
pub fn focus(world: &World, site: Author, now: &[Entry], note: &str) -> Option<usize> {
    let change = world.node(site).latest.as_ref()?;
    if let Replica::Positions(_) = change.before {
        let position = change.applied.last()?.edit.operation.position()? as usize;
        return Some(position.min(now.len().checked_sub(1)?));
    }

    let before = entries(world, &change.before);
    // Walk through both lists in step. An entry that is not the next old one is new.
    let mut old_entries = before.iter().peekable();
    let first_added = now.iter().position(|entry| {
        let is_new = old_entries.next_if(|old| old.key == entry.key).is_none();
        is_new && entry.status != Status::Tombstone
    });
    let first_changed = first_added
        .or_else(|| now.iter().enumerate().position(|(nth, entry)| before.get(nth) != Some(entry)));

    match change.before {
        // A merge of sets can change several items, and the note names one of them, which may be
        // unchanged.
        Replica::Set(_) => {
            let is_named = |entry: &Entry| note.contains(&short_quote(&entry.body));
            let changed = now.iter().position(|entry| is_named(entry) && !before.contains(entry));
            changed.or(now.iter().position(is_named)).or(first_changed)
        }
        _ => first_changed.or((now.len() == 1).then_some(0)),
    }
}
