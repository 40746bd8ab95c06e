//! The inner state of a replica as a list of entries, whatever the data type.

use crate::model::counter::{Counter, CounterRule};
use crate::model::register::{RegisterRule, Write};
use crate::model::sequence::Item;
use crate::model::{Author, Id};
use crate::replica::Replica;
use crate::words::{clipped, glyphs, id, letter, quoted, times_of_day};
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
    pub heads: [String; 2],
    pub body: String,
    pub author: Option<Author>,
    pub status: Status,
    /// A count, which is drawn as hearts.
    pub amount: Option<i64>,
}

fn key(id: Id) -> u32 {
    id.number * Author::ALL.len() as u32 + id.author.index() as u32
}

impl Entry {
    fn new(key: u32, head: String, body: String, author: Option<Author>) -> Entry {
        Entry {
            key,
            heads: [head, String::new()],
            body,
            author,
            status: Status::Live,
            amount: None,
        }
    }

    pub fn character(item: &Item) -> Entry {
        let status = if item.is_tombstone { Status::Tombstone } else { Status::Live };
        // In a narrow tile, the colour alone says whose number it is.
        let heads = [id(item.id), item.id.number.to_string()];
        Entry {
            status,
            heads,
            ..Entry::new(key(item.id), String::new(), glyph(item.character), typist(item.id.author))
        }
    }
}

fn glyph(character: char) -> String {
    glyphs(character.encode_utf8(&mut [0; 4]))
}

fn typist(author: Author) -> Option<Author> {
    (author != Author::Server).then_some(author)
}

pub fn entries(world: &World, replica: &Replica) -> Vec<Entry> {
    match replica {
        Replica::Counter(counter) => counter_entries(world, counter),
        Replica::Register(register) => {
            register.writes.iter().map(|write| write_entry(world, write)).collect()
        }
        Replica::Set(set) => world
            .everything
            .members
            .iter()
            .enumerate()
            .filter_map(|(column, add)| {
                let member = set.members.iter().find(|it| it.is_same_add(add))?;
                let tag = member.tag.map(id).unwrap_or_default();
                let heads = [tag, String::new()];
                let status = if member.is_tombstone { Status::Tombstone } else { Status::Live };
                let body = clipped(&member.item, 12);
                let author = member.tag.map(|tag| tag.author);
                Some(Entry { key: column as u32, heads, body, author, status, amount: None })
            })
            .collect::<Vec<_>>(),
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

fn counter_entries(world: &World, counter: &Counter) -> Vec<Entry> {
    let mut entries = Vec::new();
    let mut add = |heads: [String; 2], amount: i64, author| {
        let entry =
            Entry::new(entries.len() as u32, String::new(), explainer::grouped(amount), author);
        entries.push(Entry { heads, amount: Some(amount), ..entry });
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
    let has_added = |site: &Author| matches!(world.replica(*site), Replica::Counter(it) if it.added[site.index()] > 0);
    let shown = match counter.rule {
        CounterRule::G => &halves[..1],
        _ if counter.base > 0 && !world.replicas().iter().any(has_added) => &halves[1..],
        _ => &halves[..],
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
    let heads = match world.settings.register {
        RegisterRule::Lww => times_of_day(write.timestamp),
        RegisterRule::Multi => {
            let latest = world
                .replicas()
                .iter()
                .map(|author| Id { author: *author, number: write.seen.of(*author) });
            let seen: Vec<_> =
                latest.filter(|it| it.number > 0 && it.author != write.id.author).map(id).collect();
            let own = id(write.id);
            [
                if seen.is_empty() {
                    own.clone()
                } else {
                    format!("{own}, saw {}", seen.join(" "))
                },
                own,
            ]
        }
        RegisterRule::Arrival => [format!("by {}", letter(write.id.author)), String::new()],
    };
    Entry {
        heads,
        ..Entry::new(key(write.id), String::new(), clipped(&write.value, 12), Some(write.id.author))
    }
}

/// Which of a site's entries the note about its latest change means.
pub fn focus(world: &World, site: Author, now: &[Entry], note: &str) -> Option<usize> {
    let change = world.node(site).latest.as_ref()?;
    if let Replica::Positions(_) = change.before {
        let position = change.applied.last()?.edit.operation.position()? as usize;
        return Some(position.min(now.len().checked_sub(1)?));
    }

    let before = entries(world, &change.before);
    let mut known = before.iter().peekable();
    let first_changed = now
        .iter()
        .position(|entry| {
            known.next_if(|old| old.key == entry.key).is_none() && entry.status != Status::Tombstone
        })
        .or_else(|| now.iter().enumerate().position(|(nth, entry)| before.get(nth) != Some(entry)));
    match change.before {
        // A merge of sets can change several items, and the note names one of them, which may be
        // unchanged.
        Replica::Set(_) => {
            let is_named = |entry: &Entry| note.contains(&quoted(&entry.body));
            let changed = now.iter().position(|entry| is_named(entry) && !before.contains(entry));
            changed.or(now.iter().position(is_named)).or(first_changed)
        }
        _ => first_changed.or((now.len() == 1).then_some(0)),
    }
}
