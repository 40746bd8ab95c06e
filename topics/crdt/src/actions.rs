//! What the reader's actions do, and the buttons for them.
//!
//! An edit changes one replica at once and is broadcast to the others. The other actions disturb
//! the network or drop tombstones (the markers of deleted items). A site is a replica (A, B or C)
//! or the server. An action that cannot be done returns a message for the reader.

use crate::model::Author;
use crate::model::ot::{Applied, Operation};
use crate::network::Content;
use crate::replica::Replica;
use crate::settings::{Action, DataType};
use crate::story;
use crate::words::{name, name_in_sentence, short_quote};
use crate::workload::{CITIES, GROCERIES, WORDS};
use crate::world::{Change, World, subject};
use explainer::words::{count, no_such, within};
use explainer::{ActionButton, Actions, TextAction, TextField, Tone, grouped};
use sim::{MS, Micros};
use std::rc::Rc;

/// How many characters may be inserted in one run. Deleted ones count too, because their tombstones
/// stay.
const MOST_CHARACTERS: usize = 2_000;
/// The most characters in a register's value or a set's item.
const MAX_VALUE_LENGTH: usize = 12;
/// The server's number in actions, which count sites from 1.
const SERVER: u32 = Author::Server as u32 + 1;

/// An edit of a counter, a register or a set.
#[derive(Clone, Copy)]
pub enum Intent<'a> {
    Add(u32),
    Subtract(u32),
    Write(&'a str),
    Put(&'a str),
    Remove(&'a str),
}

impl Actions for World {
    const TEXT_ACTIONS: &'static [TextAction] = &[
        TextAction {
            label: "A writes",
            hint: "up to 12 characters, such as Kyoto",
            act: "write-a",
            is_main: false,
        },
        TextAction {
            label: "B writes",
            hint: "up to 12 characters, such as Quito",
            act: "write-b",
            is_main: false,
        },
        TextAction {
            label: "A adds",
            hint: "up to 12 characters, such as rice",
            act: "put-a",
            is_main: false,
        },
        TextAction {
            label: "B removes",
            hint: "an item of B’s set, such as milk",
            act: "remove-b",
            is_main: false,
        },
    ];

    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        let replica = |number: &u32| replica_numbered(self, *number);
        let site = |number: &u32| site_numbered(self, *number);
        let amount = |amount: &u32| within(*amount, 1..=1_000, "the amount");
        match action {
            Action::Edit(number, position, deleted, text) => {
                edit(self, at, replica(number)?, *position, *deleted, text)
            }
            Action::Add(number, more) => {
                change_state(self, at, replica(number)?, Intent::Add(amount(more)?))
            }
            Action::Subtract(number, less) => {
                change_state(self, at, replica(number)?, Intent::Subtract(amount(less)?))
            }
            Action::Write(number, value) => {
                change_state(self, at, replica(number)?, Intent::Write(checked_value(value)?))
            }
            Action::Put(number, item) => {
                change_state(self, at, replica(number)?, Intent::Put(checked_value(item)?))
            }
            Action::Remove(number, item) => {
                change_state(self, at, replica(number)?, Intent::Remove(checked_value(item)?))
            }
            Action::WriteA(value) => {
                change_state(self, at, Author::A, Intent::Write(checked_value(value)?))
            }
            Action::WriteB(value) => {
                change_state(self, at, Author::B, Intent::Write(checked_value(value)?))
            }
            Action::PutA(item) => {
                change_state(self, at, Author::A, Intent::Put(checked_value(item)?))
            }
            Action::RemoveB(item) => {
                change_state(self, at, Author::B, Intent::Remove(checked_value(item)?))
            }
            Action::Offline(number) => set_offline(self, at, site(number)?, true),
            Action::Online(number) => set_offline(self, at, site(number)?, false),
            Action::Repeat(number) => repeat(self, at, site(number)?),
            Action::Delay(from, to, ms) => {
                let from = site(from)?;
                let to = site(to)?;
                let ms = within(*ms, 100..=30_000, "the delay in ms")?;
                set_delay(self, at, from, to, ms)
            }
            Action::Forget(number) => forget(self, at, replica(number)?),
        }
    }

    /// Three buttons are always there. The others appear for the replica that the reader follows.
    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let mut always = Vec::new();
        let mut followed = Vec::new();
        for site in self.sites() {
            let who = name_in_sentence(site);
            let number = number_of(site);
            let [adding, removing] =
                if site == Author::Server { [None, None] } else { suggested_edits(self, site) };

            // The buttons with a keyboard shortcut are those that are always shown.
            let is_set = self.settings.data_type == DataType::Set;
            let [adding_key, removing_key, toggle_key] = match site {
                Author::A => [Some('a'), None, None],
                Author::B if is_set => [None, Some('b'), Some('o')],
                Author::B => [Some('b'), None, Some('o')],
                _ => [None; 3],
            };

            let repeat = (format!("Repeat {who}’s latest message"), Action::Repeat(number));
            let forget = (format!("Drop {who}’s tombstones"), Action::Forget(number));
            let has_tombstones = self.replica(site).tombstones() > 0;
            let candidates = [
                (adding, adding_key),
                (removing, removing_key),
                (Some(toggle_online(self, site)), toggle_key),
                (self.network.has_sent(site).then_some(repeat), None),
                (has_tombstones.then_some(forget), None),
            ];
            for (button, key) in candidates {
                let Some((label, act)) = button else { continue };
                match key {
                    Some(key) => always.push(ActionButton::new(&label, act, key)),
                    None => followed.push(ActionButton {
                        label,
                        act,
                        subject: Some(subject(site)),
                        key: None,
                    }),
                }
            }
        }
        always.extend(followed);
        always
    }

    fn text_fields(&self) -> Vec<TextField> {
        if self.settings.data_type != DataType::Text {
            return Vec::new();
        }
        let field = |site: &Author| TextField {
            label: format!("Type on {}", name(*site)),
            text: self.replica(*site).value(),
            act: "edit",
            number: number_of(*site),
        };
        self.replicas().iter().map(field).collect()
    }
}

fn replica_numbered(world: &World, number: u32) -> Result<Author, String> {
    let replicas = world.replicas();
    let found = (number as usize).checked_sub(1).and_then(|index| replicas.get(index));
    found.copied().ok_or_else(|| no_such("replica", number, replicas.len()))
}

fn site_numbered(world: &World, number: u32) -> Result<Author, String> {
    if number == SERVER && world.settings.has_server() {
        return Ok(Author::Server);
    }
    replica_numbered(world, number)
}

/// Refuses a value that is empty or too long.
fn checked_value(value: &str) -> Result<&str, String> {
    let length = value.chars().count() as u32;
    within(length, 1..=MAX_VALUE_LENGTH as u32, "the number of characters in a value")?;
    Ok(value)
}

fn require_data_type(world: &World, data_type: DataType) -> Result<(), String> {
    if data_type == world.settings.data_type {
        return Ok(());
    }
    let word = match data_type {
        DataType::Text => "text",
        DataType::Counter => "counter",
        DataType::Register => "register",
        DataType::Set => "set",
    };
    Err(format!("this action changes a {word}; choose that data type first"))
}

/// Edits a replica's text: at `position`, deletes `deleted` characters and inserts `text`.
pub fn edit(
    world: &mut World,
    at: Micros,
    site: Author,
    position: u32,
    deleted: u32,
    text: &str,
) -> Result<(), String> {
    require_data_type(world, DataType::Text)?;
    let length = world.replica(site).size();
    let inserted = text.chars().count();
    if i64::from(position) + i64::from(deleted) > length {
        let length = count(length as usize, "character");
        return Err(format!(
            "the edit reaches past the end of {}’s text, which has {length}",
            name(site)
        ));
    }

    if deleted == 0 && inserted == 0 {
        return Err("the edit changes nothing; delete or insert at least one character".into());
    }
    if text.contains(['\n', '\r']) {
        return Err("the text has one line; remove the line break".into());
    }

    let left = MOST_CHARACTERS.saturating_sub(world.typed as usize);
    if inserted > left {
        let most = grouped(MOST_CHARACTERS as i64);
        let left = grouped(left as i64);
        return Err(format!(
            "a run takes {most} characters, deleted ones included, and {left} are left; type \
             fewer, or start again"
        ));
    }
    world.typed += inserted as u32;

    let before = world.replica(site).clone();
    let gone: String =
        before.value().chars().skip(position as usize).take(deleted as usize).collect();
    let mut applied = Vec::new();
    let content = match &mut world.node_mut(site).replica {
        Replica::Sequence(sequence) => {
            let update = sequence.edit(site, position as usize, deleted as usize, text);
            world.everything.characters.apply(&update);
            Content::Update(update)
        }
        Replica::Positions(own) => {
            let edit = own.edit(Operation::edit(position, deleted, text));
            applied.push(Applied { received: edit.operation.clone(), edit: edit.clone() });
            Content::Edit(edit)
        }
        _ => return Ok(()),
    };

    let quoted = |text: &str| if text == " " { "a space".into() } else { short_quote(text) };
    let head = match (gone.as_str(), text) {
        ("", text) => format!("{} types {}", name(site), quoted(text)),
        (gone, "") => format!("{} deletes {}", name(site), quoted(gone)),
        (gone, text) => format!("{} replaces {} with {}", name(site), quoted(gone), quoted(text)),
    };
    let note = story::typing(site, &content);
    world.broadcast(at, site, site, &Rc::new(content));
    world.record(at, site, head, note, Change { before, message: None, applied });
    Ok(())
}

/// Edits a replica's counter, register or set, and broadcasts its whole new state.
pub fn change_state(
    world: &mut World,
    at: Micros,
    site: Author,
    intent: Intent,
) -> Result<(), String> {
    let (data_type, verb_phrase) = match intent {
        Intent::Add(amount) => (DataType::Counter, format!("adds {amount}")),
        Intent::Subtract(amount) => (DataType::Counter, format!("subtracts {amount}")),
        Intent::Write(value) => (DataType::Register, format!("writes {}", short_quote(value))),
        Intent::Put(item) => (DataType::Set, format!("adds {}", short_quote(item))),
        Intent::Remove(item) => (DataType::Set, format!("removes {}", short_quote(item))),
    };
    require_data_type(world, data_type)?;
    let before = world.replica(site).clone();

    // A refusal is a result of the rule, so it is an event: the same actions run under every rule.
    if let Some((head, why)) = story::refusal(world, site, intent) {
        world.refused += 1;
        world.node_mut(site).latest = None;
        world.note = Some((site, why));
        world.add_event(
            at,
            site,
            Tone::Warn,
            head,
            "Nothing changes, and no message is sent.".into(),
        );
        return Ok(());
    }

    let timestamp = world.clock(site, at);
    let mut state = before.clone();
    let Some(mut reference) = world.node(site).reference.clone() else { return Ok(()) };

    // The edit also goes to the reference, the copy with a lossless rule that the checks compare
    // with. Only the replica that is shown adds to the history in `world.everything`.
    for (replica, is_shown) in [(&mut state, true), (&mut reference, false)] {
        match (replica, intent) {
            (Replica::Counter(counter), Intent::Add(amount)) => counter.add(site, amount),
            (Replica::Counter(counter), Intent::Subtract(amount)) => counter.subtract(site, amount),
            (Replica::Register(register), Intent::Write(value)) => {
                let write = register.write(site, value, timestamp);
                if is_shown {
                    world.everything.writes.push(write);
                }
            }
            (Replica::Set(set), Intent::Put(item)) => {
                let member = set.add(site, item);
                if is_shown && !world.everything.members.contains(&member) {
                    world.everything.members.push(member);
                }
            }
            (Replica::Set(set), Intent::Remove(item)) => set.remove(item),
            _ => {}
        }
    }

    let note = story::own_change(world, site, intent, &state, timestamp);
    let content =
        Rc::new(Content::State { state: state.clone(), reference: Box::new(reference.clone()) });
    world.broadcast(at, site, site, &content);
    let node = world.node_mut(site);
    node.replica = state;
    node.reference = Some(reference);
    node.sent = Some(content);
    let change = Change { before, message: None, applied: Vec::new() };
    world.record(at, site, format!("{} {verb_phrase}", name(site)), note, change);
    Ok(())
}

fn set_offline(
    world: &mut World,
    at: Micros,
    site: Author,
    is_offline: bool,
) -> Result<(), String> {
    let who = name(site);
    let word = if is_offline { "offline" } else { "online" };
    if world.network.is_offline(site) == is_offline {
        return Err(format!("{who} is already {word}; choose another replica"));
    }
    world.network.set_offline(at, site, is_offline);

    let (tone, text) = if is_offline {
        (Tone::Warn, "Every replica still accepts edits. Messages to and from it wait.")
    } else {
        (Tone::Plain, "Messages that have waited for it are sent now.")
    };
    world.note = None;
    world.add_event(at, site, tone, format!("{who} goes {word}"), text.into());
    Ok(())
}

fn repeat(world: &mut World, at: Micros, site: Author) -> Result<(), String> {
    if !world.network.has_sent(site) {
        return Err(format!("{} has sent nothing yet; make an edit first", name(site)));
    }
    world.network.repeat(at, site);
    world.note = None;
    let text = "A sender does this when it hears no acknowledgement.".into();
    world.add_event(
        at,
        site,
        Tone::Warn,
        format!("{} repeats its latest message", name(site)),
        text,
    );
    Ok(())
}

fn set_delay(
    world: &mut World,
    at: Micros,
    from: Author,
    to: Author,
    ms: u32,
) -> Result<(), String> {
    if !world.are_linked(from, to) {
        return Err(format!(
            "no messages go from replica {} to {}; choose two ends of a line",
            from.index() + 1,
            to.index() + 1
        ));
    }

    let delay = Micros::from(ms) * MS;
    world.network.set_delay(from, to, delay);
    let head = format!(
        "Messages from {} take {}",
        name_in_sentence(from),
        explainer::words::duration(delay)
    );
    world.add_event(
        at,
        from,
        Tone::Plain,
        head,
        format!("This holds for new messages to {}.", name_in_sentence(to)),
    );
    Ok(())
}

/// Drops a replica's tombstones.
fn forget(world: &mut World, at: Micros, site: Author) -> Result<(), String> {
    let before = world.replica(site).clone();
    let tombstones = before.tombstones();
    match &mut world.node_mut(site).replica {
        Replica::Sequence(sequence) if tombstones > 0 => sequence.forget_tombstones(),
        Replica::Set(set) if tombstones > 0 => set.forget_tombstones(),
        _ => return Err(format!("{} has no tombstones; delete something first", name(site))),
    }
    let head = format!("{} drops {}", name(site), count(tombstones, "tombstone"));
    let note = format!("{} no longer knows what was deleted.", name(site));
    world.record(at, site, head, note, Change { before, message: None, applied: Vec::new() });
    Ok(())
}

/// Actions count sites from 1.
fn number_of(site: Author) -> u32 {
    site.index() as u32 + 1
}

/// The action that takes a site offline, or brings it back.
pub fn toggle_online(world: &World, site: Author) -> (String, Action) {
    let who = name_in_sentence(site);
    let number = number_of(site);
    if world.network.is_offline(site) {
        (format!("Bring {who} online"), Action::Online(number))
    } else {
        (format!("Take {who} offline"), Action::Offline(number))
    }
}

/// Two edits for a replica, each with its label: one that adds, and one that takes away.
fn suggested_edits(world: &World, site: Author) -> [Option<(String, Action)>; 2] {
    let who = name(site);
    let number = number_of(site);
    let replica = world.replica(site);
    let button = |verb_phrase: &str, act: Action| Some((format!("{who} {verb_phrase}"), act));
    match replica {
        Replica::Counter(_) => [
            button("adds 1", Action::Add(number, 1)),
            button("subtracts 1", Action::Subtract(number, 1)),
        ],
        Replica::Register(_) => {
            let city = CITIES[world.everything.writes.len() % CITIES.len()];
            [button("writes a city", Action::Write(number, city.into())), None]
        }
        Replica::Set(_) => {
            let item = GROCERIES[0];
            [
                button(&format!("adds {item}"), Action::Put(number, item.into())),
                button(&format!("removes {item}"), Action::Remove(number, item.into())),
            ]
        }
        Replica::Sequence(_) | Replica::Positions(_) => {
            let word = WORDS[world.typed as usize % WORDS.len()];
            let length = replica.size() as u32;
            let last = length.checked_sub(1);
            let delete = last.and_then(|last| {
                button("deletes a character", Action::Edit(number, last, 1, String::new()))
            });
            [button("types a word", Action::Edit(number, length, 0, format!(" {word}"))), delete]
        }
    }
}
