//! The note in the picture: why an edit or a merge has the result that it has.
//!
//! These functions only choose sentences, by comparing a replica's state before and after a change.
//! `who` is always the name of that replica. A tombstone is the marker that a deleted item leaves.

use crate::actions::Intent;
use crate::model::Author;
use crate::model::counter::{Counter, CounterRule};
use crate::model::register::{Register, RegisterRule};
use crate::model::sequence::{Item, Sequence};
use crate::model::set::{Member, Set, SetRule};
use crate::network::{Content, Message};
use crate::replica::Replica;
use crate::settings::TextRule;
use crate::words::{id, name, name_in_sentence, short_quote, times_of_day};
use crate::world::{Change, World};
use sim::Micros;

/// The headline of the event for a message that arrives.
pub fn arrival(message: &Message) -> String {
    let to = name(message.to);
    let from = name_in_sentence(message.from);
    let contents: Vec<&Content> = message.cargo.contents.iter().map(|content| &**content).collect();
    match contents[..] {
        [Content::State { .. }] => format!("{to} merges {from}’s state"),
        [Content::Edit(edit)] if edit.id.author != message.from => {
            format!("{to} gets {}’s edit from {from}", name(edit.id.author))
        }
        [_] => format!("{to} gets {from}’s edit"),
        ref edits => format!("{to} gets {} edits from {from}", edits.len()),
    }
}

/// Where a run of characters was typed, such as “between A1 and B2”.
fn neighbours(first: &Item, last: &Item) -> String {
    match (first.left.map(id), last.right.map(id)) {
        (Some(left), Some(right)) => format!("between {left} and {right}"),
        (Some(left), None) => format!("after {left}"),
        (None, Some(right)) => format!("before {right}"),
        (None, None) => "into the empty text".into(),
    }
}

fn characters(items: &[Item]) -> String {
    short_quote(&items.iter().map(|item| item.character).collect::<String>())
}

/// The note for a text edit that a site has just made.
pub fn typing(site: Author, content: &Content) -> String {
    let who = name(site);
    match content {
        Content::Update(update) => match (update.inserted.first(), update.inserted.last()) {
            (Some(first), Some(last)) => {
                format!(
                    "{who}’s edit says: {} goes {}.",
                    characters(&update.inserted),
                    neighbours(first, last)
                )
            }
            _ => format!("{who} keeps {} as a tombstone.", characters(&update.deleted)),
        },
        Content::Edit(edit) => {
            format!("{who}’s edit names position {}.", edit.operation.position().unwrap_or(0))
        }
        Content::State { .. } => String::new(),
    }
}

/// The event's headline and the reason, if a replica's rule forbids an edit.
pub fn refusal(world: &World, site: Author, intent: Intent) -> Option<(String, String)> {
    let who = name(site);
    match (world.replica(site), intent) {
        (Replica::Counter(counter), Intent::Subtract(amount)) => {
            let available = counter.available(site, world.replicas().len());
            let why = match counter.rule {
                CounterRule::Bounded => {
                    format!("{who}’s share is {available}, and it may not use another one.")
                }
                CounterRule::G => {
                    format!("{who}’s own entry is {available}, and cannot go below zero.")
                }
                _ => format!("As far as {who} knows, the count is {available}."),
            };
            (i64::from(amount) > available)
                .then(|| (format!("{who} refuses to subtract {amount}"), why))
        }
        (Replica::Set(set), Intent::Remove(item)) if !set.items().contains(&item) => Some((
            format!("{who} cannot remove {}", short_quote(item)),
            format!("{who}’s set has no {}.", short_quote(item)),
        )),
        _ => None,
    }
}

/// The note for an edit that has led to `state`.
pub fn own_change(
    world: &World,
    site: Author,
    intent: Intent,
    state: &Replica,
    timestamp: Micros,
) -> String {
    let who = name(site);
    match (state, intent) {
        (Replica::Counter(counter), _) => match (counter.rule, intent) {
            (CounterRule::Max | CounterRule::Sum, _) => {
                format!("{who} changes its total, and sends it.")
            }
            (CounterRule::G, Intent::Subtract(_)) => {
                format!("{who} lowers its own entry, and sends all entries.")
            }
            _ => format!("{who} raises an entry of its own, and sends all entries."),
        },
        (Replica::Register(register), _) => match (register.rule, register.writes.first()) {
            (RegisterRule::Lww, Some(held)) if held.id.author != site => {
                format!(
                    "{who}’s clock says {}, which is not later, so its write loses.",
                    times_of_day(timestamp)[0]
                )
            }
            (RegisterRule::Lww, _) => {
                format!("{who} stamps its write with the time of its own clock.")
            }
            (RegisterRule::Multi, _) => {
                format!("The write replaces all writes that {who} has seen.")
            }
            (RegisterRule::Arrival, _) => format!("{who} overwrites its value, and sends it."),
        },
        (Replica::Set(set), Intent::Put(item)) if !set.items().contains(&item) => {
            format!("{} has a tombstone, so adding it has no effect.", short_quote(item))
        }
        (_, Intent::Put(_)) if world.settings.set == SetRule::ObservedRemove => {
            "Every add gets a tag of its own.".into()
        }
        (_, Intent::Remove(item)) => match world.settings.set {
            SetRule::ObservedRemove => {
                format!("{who} marks each tag of {} that it has seen.", short_quote(item))
            }
            SetRule::TwoPhase => format!("{who} keeps a tombstone for {}.", short_quote(item)),
            SetRule::Union => format!("{who} keeps no trace of {}.", short_quote(item)),
        },
        _ => format!("{who} sends its whole set."),
    }
}

/// The note for a message that a site has just merged.
pub fn merge(world: &World, site: Author, change: &Change) -> String {
    let who = name(site);
    let now = world.replica(site);
    let content = change.message.as_ref().and_then(|message| message.cargo.representative());
    let note = match (&change.before, now, content) {
        (Replica::Counter(before), Replica::Counter(now), Some(Content::State { state, .. })) => {
            Some(counter_merge(who, before, now, state))
        }
        (Replica::Register(before), Replica::Register(now), Some(Content::State { state, .. })) => {
            register_merge(who, before, now, state)
        }
        (Replica::Set(before), Replica::Set(now), Some(Content::State { state, .. })) => {
            set_merge(world, who, before, now, state)
        }
        (Replica::Sequence(before), Replica::Sequence(now), Some(Content::Update(update))) => {
            let text = if update.inserted.is_empty() { &update.deleted } else { &update.inserted };
            (before != now).then(|| sequence_merge(who, before, now, text))
        }
        _ => positions_merge(world, who, change, now),
    };
    note.unwrap_or_else(|| format!("{who} knows all of this already, so nothing changes."))
}

/// The note for an edit that names a position. `None` if the edit was a duplicate.
fn positions_merge(world: &World, who: &str, change: &Change, now: &Replica) -> Option<String> {
    if now.waiting() > change.before.waiting() {
        return Some("The edit waits for an earlier one.".into());
    }

    let applied = change.applied.last()?;
    let sent = applied.received.position().unwrap_or(0);
    let Some(position) = applied.edit.operation.position() else {
        return Some(
            "Another edit has deleted the same characters, so nothing is left to do.".into(),
        );
    };
    Some(if world.settings.text == TextRule::Plain {
        format!("{who} applies the edit at position {sent}, whatever stands there now.")
    } else if position == sent {
        format!("{who} applies the edit at position {sent}, as it was sent.")
    } else {
        format!("{who} shifts the edit from position {sent} to {position}.")
    })
}

fn counter_merge(who: &str, before: &Counter, now: &Counter, arrived: &Replica) -> String {
    let own = before.value();
    let other = arrived.size();
    match now.rule {
        CounterRule::Max if own == other => {
            format!("Both totals are {own}, so {who} sees nothing new in the message.")
        }
        CounterRule::Max => format!("{who} keeps the larger of {own} and {other}."),
        CounterRule::Sum => format!("{who} adds {other} to its own {own}."),
        CounterRule::Pn | CounterRule::G | CounterRule::Bounded => {
            if before == now {
                format!("No entry in the message is larger, so {who} changes nothing.")
            } else {
                format!("Entry by entry, {who} keeps the larger number.")
            }
        }
    }
}

fn register_merge(
    who: &str,
    before: &Register,
    now: &Register,
    arrived: &Replica,
) -> Option<String> {
    if let Replica::Register(arrived) = arrived
        && arrived.writes == before.writes
    {
        return None;
    }
    let kept = short_quote(&now.writes.first()?.value);
    if before.writes.is_empty() {
        return Some(format!("{who} had no value, and takes {kept}."));
    }

    Some(match now.rule {
        RegisterRule::Arrival => format!("{who} takes {kept}, because it has arrived last."),
        RegisterRule::Lww => format!("{who} keeps {kept}, the write with the higher timestamp."),
        RegisterRule::Multi if before.writes == now.writes => return None,
        RegisterRule::Multi if now.writes.len() > 1 => {
            format!("These writes are concurrent, so {who} keeps them all.")
        }
        RegisterRule::Multi => {
            format!("The write of {kept} has seen all that {who} held, and replaces it.")
        }
    })
}

fn set_merge(
    world: &World,
    who: &str,
    before: &Set,
    now: &Set,
    arrived: &Replica,
) -> Option<String> {
    let Replica::Set(arrived) = arrived else { return None };
    let had = before.items();
    let has = now.items();
    let sent = arrived.items();
    if let Some(item) = had.iter().chain(&sent).find(|item| has.binary_search(item).is_err()) {
        return Some(format!(
            "The remove left a tombstone, which cancels this {}.",
            short_quote(item)
        ));
    }

    // Of several changed members, the note is about the one that is drawn furthest left.
    let column = |member: &&Member| {
        world.everything.members.iter().position(|first| first.is_same_add(member))
    };
    let changed = now.members.iter().filter(|member| !before.has(member)).min_by_key(column);
    let Some(changed) = changed else {
        let missing = had.iter().find(|item| sent.binary_search(item).is_err())?;
        return Some(format!(
            "The message has no {}, but {who} has, so it stays.",
            short_quote(missing)
        ));
    };

    let item = short_quote(&changed.item);
    let same_item = || now.members.iter().filter(|member| member.item == changed.item);
    let survivor = same_item().find(|member| !member.is_tombstone).and_then(|member| member.tag);
    let has_tombstone = same_item().any(|member| member.is_tombstone);
    Some(if has_tombstone && let Some(tag) = survivor {
        format!("No remove has seen the tag {}, so {item} is in the set.", id(tag))
    } else if changed.is_tombstone {
        format!("{who} stores the tombstone of {item}.")
    } else if now.rule != SetRule::Union {
        format!("{who} takes {item}, because it has no tombstone for it.")
    } else if world.expected_if_wrong().is_some() {
        format!("A remove leaves no trace, so {item} looks new to {who}.")
    } else {
        format!("{who} takes {item}, because the other set has it.")
    })
}

/// `items` are the characters that an edit inserts, or else those that it deletes.
fn sequence_merge(who: &str, before: &Sequence, now: &Sequence, items: &[Item]) -> String {
    let (Some(first), Some(last)) = (items.first(), items.last()) else {
        return String::new();
    };
    let text = characters(items);
    let is_here = |wanted| now.items.iter().any(|item| item.id == wanted);
    if first.is_tombstone {
        return if is_here(first.id) {
            format!("{who} finds {text} by its id, and marks it as a tombstone.")
        } else {
            format!("{who} does not have {text}, so there is nothing to mark.")
        };
    }

    if !is_here(first.id) {
        let mut neighbour_ids = [first.left, first.right].into_iter().flatten();
        return match neighbour_ids.find(|neighbour| !is_here(*neighbour)) {
            Some(missing) => {
                format!("{text} waits, because {who} does not have its neighbour {}.", id(missing))
            }
            None => format!("{text} waits for an earlier edit by {}.", name(first.id.author)),
        };
    }

    // Another author has inserted between the same two neighbours.
    let competes = |item: &&Item| {
        item.id.author != first.id.author && (item.left, item.right) == (first.left, first.right)
    };
    let place = neighbours(first, last);

    // Two users who move the same character both delete it and both type it anew.
    let copies = || before.items.iter().filter(|item| item.character == first.character);
    let is_doubled = items.len() == 1
        && copies().any(|copy| copy.is_tombstone)
        && copies().any(|copy| !copy.is_tombstone && name(copy.id.author) == who);
    match before.items.iter().find(competes).map(|competitor| competitor.id.author) {
        Some(competitor) => {
            let earlier = name(competitor.min(first.id.author));
            let later = name(competitor.max(first.id.author));
            format!("Two edits go {place}. Every replica puts {earlier}’s before {later}’s.")
        }
        None if now.waiting.len() < before.waiting.len() => {
            format!("{who} puts {text} {place}, and then what has waited.")
        }
        None if is_doubled => format!("Each new {text} has an id of its own, so both stay."),
        None => format!("{who} puts {text} {place}."),
    }
}
