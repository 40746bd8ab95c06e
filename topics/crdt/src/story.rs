//! The note in the picture: why an edit or a merge has the result that it has.

use crate::actions::Intent;
use crate::model::Author;
use crate::model::counter::{Counter, CounterRule};
use crate::model::register::{Register, RegisterRule};
use crate::model::sequence::{Item, Sequence};
use crate::model::set::{Member, Set, SetRule};
use crate::network::{Content, Message};
use crate::replica::Replica;
use crate::settings::TextRule;
use crate::words::{id, name, object, quoted, times_of_day};
use crate::world::{Change, World};
use sim::Micros;

/// The caption's head for a message that arrives.
pub fn arrival(message: &Message) -> String {
    let to = name(message.to);
    let from = object(message.from);
    match message.cargo.contents.iter().map(|content| &**content).collect::<Vec<_>>()[..] {
        [Content::State { .. }] => format!("{to} merges {from}’s state"),
        [Content::Edit(edit)] if edit.id.author != message.from => {
            format!("{to} gets {}’s edit from {from}", name(edit.id.author))
        }
        [_] => format!("{to} gets {from}’s edit"),
        ref edits => format!("{to} gets {} edits from {from}", edits.len()),
    }
}

fn neighbours(first: &Item, last: &Item) -> String {
    match (first.left.map(id), last.right.map(id)) {
        (Some(left), Some(right)) => format!("between {left} and {right}"),
        (Some(left), None) => format!("after {left}"),
        (None, Some(right)) => format!("before {right}"),
        (None, None) => "into the empty text".into(),
    }
}

fn characters(items: &[Item]) -> String {
    quoted(&items.iter().map(|item| item.character).collect::<String>())
}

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

/// The caption's head and the reason, if a replica's rule forbids an edit.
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
            format!("{who} cannot remove {}", quoted(item)),
            format!("{who}’s set has no {}.", quoted(item)),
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
            format!("{} has a tombstone, so adding it has no effect.", quoted(item))
        }
        (_, Intent::Put(_)) if world.settings.set == SetRule::ObservedRemove => {
            "Every add gets a tag of its own.".into()
        }
        (_, Intent::Remove(item)) => match world.settings.set {
            SetRule::ObservedRemove => {
                format!("{who} marks each tag of {} that it has seen.", quoted(item))
            }
            SetRule::TwoPhase => format!("{who} keeps a tombstone for {}.", quoted(item)),
            SetRule::Union => format!("{who} keeps no trace of {}.", quoted(item)),
        },
        _ => format!("{who} sends its whole set."),
    }
}

pub fn merge(world: &World, site: Author, change: &Change) -> String {
    let who = name(site);
    let now = world.replica(site);
    let note = match (
        &change.before,
        now,
        change.message.as_ref().and_then(|message| message.cargo.told()),
    ) {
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
        _ if now.waiting() > change.before.waiting() => {
            Some("The edit waits for an earlier one.".into())
        }
        _ => change.applied.last().map(|applied| {
            let sent = applied.received.position().unwrap_or(0);
            let position = applied.edit.operation.position();
            match position {
                None => {
                    "Another edit has deleted the same characters, so nothing is left to do.".into()
                }
                Some(_) if world.settings.text == TextRule::Plain => {
                    format!("{who} applies the edit at position {sent}, whatever stands there now.")
                }
                Some(position) if position == sent => {
                    format!("{who} applies the edit at position {sent}, as it was sent.")
                }
                Some(position) => {
                    format!("{who} shifts the edit from position {sent} to {position}.")
                }
            }
        }),
    };
    note.unwrap_or_else(|| format!("{who} knows all of this already, so nothing changes."))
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
        _ if before == now => {
            format!("No entry in the message is larger, so {who} changes nothing.")
        }
        _ => format!("Entry by entry, {who} keeps the larger number."),
    }
}

fn register_merge(
    who: &str,
    before: &Register,
    now: &Register,
    arrived: &Replica,
) -> Option<String> {
    let is_known = matches!(arrived, Replica::Register(arrived) if arrived.writes == before.writes);
    let kept = quoted(&now.writes.first().filter(|_| !is_known)?.value);
    Some(match now.rule {
        _ if before.writes.is_empty() => format!("{who} had no value, and takes {kept}."),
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
        return Some(format!("The remove left a tombstone, which cancels this {}.", quoted(item)));
    }

    // The note is about the change in the first column.
    let column = |member: &&Member| {
        world.everything.members.iter().position(|first| first.is_same_add(member))
    };
    let changed = now.members.iter().filter(|member| !before.has(member)).min_by_key(column);
    let Some(changed) = changed else {
        let missing = had.iter().find(|item| sent.binary_search(item).is_err())?;
        return Some(format!(
            "The message has no {}, but {who} has, so it stays.",
            quoted(missing)
        ));
    };

    let item = quoted(&changed.item);
    let same_item = || now.members.iter().filter(|member| member.item == changed.item);
    let survivor = same_item().find(|member| !member.is_tombstone).and_then(|member| member.tag);
    Some(match survivor {
        Some(tag) if same_item().any(|member| member.is_tombstone) => {
            format!("No remove has seen the tag {}, so {item} is in the set.", id(tag))
        }
        _ if changed.is_tombstone => format!("{who} stores the tombstone of {item}."),
        _ if now.rule == SetRule::Union && world.missed_value().is_some() => {
            format!("A remove leaves no trace, so {item} looks new to {who}.")
        }
        _ if now.rule == SetRule::Union => {
            format!("{who} takes {item}, because the other set has it.")
        }
        _ => format!("{who} takes {item}, because it has no tombstone for it."),
    })
}

/// `items` are the characters that an edit inserts, or else those that it deletes.
fn sequence_merge(who: &str, before: &Sequence, now: &Sequence, items: &[Item]) -> String {
    let (Some(first), Some(last), text) = (items.first(), items.last(), characters(items)) else {
        return String::new();
    };
    let is_here = |wanted| now.items.iter().any(|item| item.id == wanted);
    if first.is_tombstone {
        return match is_here(first.id) {
            true => format!("{who} finds {text} by its id, and marks it as a tombstone."),
            false => format!("{who} does not have {text}, so there is nothing to mark."),
        };
    }

    if !is_here(first.id) {
        return match [first.left, first.right]
            .into_iter()
            .flatten()
            .find(|neighbour| !is_here(*neighbour))
        {
            Some(missing) => {
                format!("{text} waits, because {who} does not have its neighbour {}.", id(missing))
            }
            None => format!("{text} waits for an earlier edit by {}.", name(first.id.author)),
        };
    }

    let is_rival = |item: &&Item| {
        item.id.author != first.id.author && (item.left, item.right) == (first.left, first.right)
    };
    let place = neighbours(first, last);
    let twins =
        || before.items.iter().filter(|item| items.len() == 1 && item.character == first.character);
    let is_doubled = twins().any(|it| it.is_tombstone)
        && twins().any(|it| !it.is_tombstone && name(it.id.author) == who);
    match before.items.iter().find(is_rival).map(|rival| rival.id.author) {
        Some(rival) => {
            let earlier = name(rival.min(first.id.author));
            let later = name(rival.max(first.id.author));
            format!("Two edits go {place}. Every replica puts {earlier}’s before {later}’s.")
        }
        None if now.waiting.len() < before.waiting.len() => {
            format!("{who} puts {text} {place}, and then what has waited.")
        }
        None if is_doubled => format!("Each new {text} has an id of its own, so both stay."),
        None => format!("{who} puts {text} {place}."),
    }
}
