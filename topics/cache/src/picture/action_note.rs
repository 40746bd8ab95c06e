//! Writes the picture's note, a sentence above the scene, when it is about something that the user
//! has done: a request, a burst of reads, or a fault such as emptying the cache.
//!
//! Actions number keys and clients from 1, and the world numbers them from 0.

use super::{Picture, sentences};
use crate::naming::NOTE_LETTERS;
use crate::settings::Action;
use crate::types::{ClientId, EntryState, KeyId, MessageKind, OpKind, Outcome, Phase, Request};
use crate::world::World;
use explainer::words::{count, duration, number};
use sim::Micros;

/// The note about the shown action, if the action starts no request.
pub fn fault(picture: &Picture) -> Option<String> {
    let Picture { world, at, .. } = picture;
    Some(match world.shown_action()?.action {
        Action::Flush if world.dirty_count() > 0 => {
            "The cache was emptied. Its unsaved writes still wait for a flush.".into()
        }
        Action::Flush => "The cache was emptied, so each key has to be loaded again.".into(),
        Action::Restart(_) if world.nodes.len() > 1 => {
            "One cache came back empty, so its keys have to be loaded again.".into()
        }
        Action::Restart(_) => {
            "The cache came back empty, so each key has to be loaded again.".into()
        }
        Action::Expire(key) => {
            let since = after_expiry(world, key - 1);
            let expired =
                format!("{} expired, {since}.", world.naming.brief_key_capitalised(key - 1));
            sentences::stampede(picture, key - 1).unwrap_or(expired)
        }
        Action::Pause(client, _) => {
            let until = world.clients.get(client as usize - 1)?.pause?.until;
            let who = world.naming.client_within(client as ClientId - 1, NOTE_LETTERS);
            format!("{who} is paused for another {}.", duration(until.saturating_sub(*at)))
        }
        Action::Slowdb(1) if !world.db.waiting.is_empty() => {
            "The database is fast again, but still has a queue.".into()
        }
        Action::Slowdb(1) => "The database is as fast as usual again.".into(),
        Action::Slowdb(factor) => format!("The database is {factor} times as slow now."),
        Action::Dbup => "The database is back, with every committed write.".into(),
        Action::LoseDelete if world.loses_next_delete => {
            "The network will lose the next delete.".into()
        }
        Action::LoseDelete => "The network has lost a delete.".into(),
        Action::Shift => "The hot spot has shifted to other keys.".into(),
        _ => return None,
    })
}

/// The clause that follows “The entry expired”.
fn after_expiry(world: &World, key: KeyId) -> &'static str {
    let is_cached = world.entry(key).is_some();
    if is_cached && world.settings().is_local() {
        "but a server has a copy"
    } else if is_cached {
        "and is cached again"
    } else if world.nodes.iter().any(|node| node.dirty(key).is_some()) {
        "but reads still get its unsaved write"
    } else {
        "so its next read is a miss"
    }
}

/// The progress or the result of several reads of one key.
pub fn burst(world: &World, reads: &[&Request]) -> Option<String> {
    let counted = |test: fn(&Request) -> bool| reads.iter().filter(|read| test(read)).count();
    let key = world.naming.brief_key(reads.first()?.key);
    let all = format!("{} of {key}", count(reads.len(), "read"));

    let waits_for_database =
        |read: &Request| read.is_open() && read.outcome.is_some_and(|outcome| !outcome.is_hit());
    let unanswered = [
        (counted(waits_for_database), "still waiting for the database"),
        (counted(Request::is_open), "under way"),
        (counted(|read| read.outcome == Some(Outcome::Failed)), "failed"),
    ];
    if let Some((many, state)) = unanswered.into_iter().find(|(many, _)| *many > 0) {
        return Some(format!("{all}: {} {state}.", number(many)));
    }

    let hits = count(counted(|read| read.outcome == Some(Outcome::Hit)), "hit");
    let stale = match reads.iter().filter(|read| world.is_stale(read)).count() {
        0 => String::new(),
        stale => format!(", and {} got a stale {}", number(stale), world.naming.value_noun()),
    };
    let slowest = duration(reads.iter().filter_map(|read| read.latency()).max()?);
    Some(format!("{all}: {hits}{stale}. The slowest took {slowest}."))
}

/// The result of a successful request, short enough to precede another sentence.
pub fn result(world: &World, request: &Request) -> Option<String> {
    let who = world.naming.client_within(request.client, NOTE_LETTERS);
    let took = duration(request.latency()?);
    if world.is_absent(request.key) {
        return None;
    }
    let how = match request.outcome? {
        Outcome::Failed => return None,
        Outcome::Written => return Some(format!("{who}’s write took {took}.")),
        Outcome::Hit => "A hit: ",
        Outcome::Miss => "A miss: ",
        _ => "",
    };
    Some(format!("{how}{who} got {}.", world.naming.value(request.key, request.version)))
}

/// What a request is waiting for, or how it has ended.
pub fn story(world: &World, request: &Request) -> String {
    let who = world.naming.client_within(request.client, NOTE_LETTERS);
    if let Some(error) = request.error {
        let cause = match error {
            MessageKind::Down => "The database was down.",
            MessageKind::Refused => "The cache crashed.",
            _ => "The database was too busy.",
        };
        return format!("{who}’s request has failed. {cause}");
    }
    match request.latency() {
        Some(latency) => finished(world, request, &who, &duration(latency)),
        None => in_progress(world, request, &who),
    }
}

/// In the shop example, a write raises a price.
fn is_writing(world: &World, request: &Request, who: &str) -> String {
    let writes = if world.naming.is_plain { "writes" } else { "raises" };
    format!("{who} {writes} {}.", world.naming.value_of(request.key))
}

fn finished(world: &World, request: &Request, who: &str, took: &str) -> String {
    let naming = &world.naming;
    let what = naming.brief_key_capitalised(request.key);
    let value = naming.value_of(request.key);

    if request.outcome == Some(Outcome::Written) {
        let wrote = if naming.is_plain { "wrote" } else { "raised" };
        return format!("{who} {wrote} {value}, and waited {took}.");
    }
    if request.kind == OpKind::Write {
        return is_writing(world, request, who);
    }
    if world.is_absent(request.key) {
        return format!("{who} learns that there is no such {}.", naming.key_noun());
    }
    if world.is_stale(request) {
        let version = naming.value(request.key, request.version);
        return format!("{who} waited {took} for {value}, and got the stale {version}.");
    }

    if request.outcome == Some(Outcome::Hit)
        && let Some(removal) = removal_of_entry(world, request, request.began)
    {
        return format!("{what} was a cache hit. Since then, it {removal}.");
    }

    match request.outcome {
        Some(Outcome::Hit) if world.settings().is_local() => {
            format!("{what} was a hit in {who}’s local cache, with no network trip.")
        }
        Some(Outcome::Hit) => format!("{what} was a cache hit, so {who} waited only {took}."),
        Some(Outcome::Miss) => format!("{what} was a cache miss, so {who} waited {took}."),
        Some(Outcome::Direct) => format!("Without a cache, {who} waited {took} for {value}."),
        _ => format!("{who} waited {took} for {value}."),
    }
}

/// How the entry that a request asks for has left its cache, if it has since that time and is not
/// back.
fn removal_of_entry(world: &World, request: &Request, since: Micros) -> Option<&'static str> {
    let mut changes = world.entry_changes_of(request.key).take_while(|change| change.at >= since);
    match changes.find(|change| Some(change.node) == world.cache_for(request))?.state {
        EntryState::Evicted => Some("was evicted"),
        EntryState::Expired => Some("has expired"),
        EntryState::Deleted | EntryState::Emptied => Some("was deleted"),
        EntryState::Lost => Some("was lost"),
        EntryState::Stored(..) | EntryState::Clean(_) | EntryState::Stale(_) => None,
    }
}

fn in_progress(world: &World, request: &Request, who: &str) -> String {
    let client = world.clients.get(usize::from(request.client));
    if client.is_some_and(|client| client.pause.is_some()) {
        return format!("{who} is paused, so the request has to wait.");
    }
    if world.db.waiting.iter().any(|job| job.message.request == Some(request.id)) {
        return format!("{who}’s request waits in the database’s queue.");
    }
    if request.kind == OpKind::Write {
        return is_writing(world, request, who);
    }

    let value = world.naming.value_of(request.key);
    if request.phase == Phase::Waiting || request.outcome == Some(Outcome::Shared) {
        return format!("{who} waits while another read loads {value}.");
    }
    match request.outcome {
        Some(Outcome::Miss) => {
            let why = removal_of_entry(world, request, 0).unwrap_or("was not cached");
            let what = world.naming.brief_key_capitalised(request.key);
            format!("{what} {why}, so {who} waits for the database.")
        }
        Some(Outcome::Direct) => format!("Without a cache, {who} asks the database for {value}."),
        _ => format!("{who} asks for {value}."),
    }
}
