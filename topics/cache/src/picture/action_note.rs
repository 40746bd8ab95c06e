//! The sentences that follow a request, or another action of the user, to its result.

use super::{Picture, note};
use crate::naming::NOTE_LETTERS;
use crate::settings::Action;
use crate::types::{ClientId, EntryState, OpKind, Outcome, Phase, Request};
use crate::world::World;
use explainer::words::{count, duration, number};

/// The note about the shown action, if that starts no request.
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
            let since = world.after_expiry(key - 1);
            let expired =
                format!("{} expired, {since}.", world.naming.brief_key_capitalised(key - 1));
            note::stampede(picture, key - 1).unwrap_or(expired)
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

/// The progress or the result of several reads of one key.
pub fn burst(world: &World, reads: &[&Request]) -> Option<String> {
    let counted = |test: fn(&Request) -> bool| reads.iter().filter(|it| test(it)).count();
    let all =
        format!("{} of {}", count(reads.len(), "read"), world.naming.brief_key(reads.first()?.key));
    let unanswered = [
        (
            counted(|it| it.is_open() && it.outcome.is_some_and(|it| !it.is_hit())),
            "still waiting for the database",
        ),
        (counted(Request::is_open), "under way"),
        (counted(|it| it.outcome == Some(Outcome::Failed)), "failed"),
    ];
    if let Some((many, state)) = unanswered.into_iter().find(|(many, _)| *many > 0) {
        return Some(format!("{all}: {} {state}.", number(many)));
    }
    let hits = count(counted(|it| it.outcome == Some(Outcome::Hit)), "hit");
    let stale = match reads.iter().filter(|it| world.is_stale(it)).count() {
        0 => String::new(),
        stale => format!(", and {} got a stale {}", number(stale), world.naming.value_noun()),
    };
    let slowest = duration(reads.iter().filter_map(|it| it.latency()).max()?);
    Some(format!("{all}: {hits}{stale}. The slowest took {slowest}."))
}

/// The result of a successful request, short enough to precede another sentence.
pub fn result(world: &World, request: &Request) -> Option<String> {
    let who = world.naming.client_within(request.client, NOTE_LETTERS);
    let took = duration(request.latency()?);
    let how = match request.outcome? {
        _ if world.is_absent(request.key) => return None,
        Outcome::Failed => return None,
        Outcome::Written => return Some(format!("{who}’s write took {took}.")),
        Outcome::Hit => "A hit: ",
        Outcome::Miss => "A miss: ",
        _ => "",
    };
    Some(format!("{how}{who} got {}.", world.naming.value(request.key, request.version)))
}

pub fn story(world: &World, request: &Request) -> String {
    let naming = &world.naming;
    let who = naming.client_within(request.client, NOTE_LETTERS);
    let what = naming.brief_key_capitalised(request.key);
    let value = naming.value_of(request.key);
    let version = naming.value(request.key, request.version);
    let [writes, wrote] = if naming.is_plain { ["writes", "wrote"] } else { ["raises", "raised"] };
    let is_paused =
        world.clients.get(usize::from(request.client)).is_some_and(|it| it.pause.is_some());
    let took = request.latency().map(duration);
    match (request.outcome, took) {
        (Some(Outcome::Failed), _) if !world.db.up => {
            format!("{who}’s request has failed. The database is down.")
        }
        (Some(Outcome::Failed), _) => format!("{who}’s request has failed."),
        (_, None) if is_paused => format!("{who} is paused, so the request has to wait."),
        (_, None) if world.db.waiting.iter().any(|job| job.message.request == Some(request.id)) => {
            format!("{who}’s request waits in the database’s queue.")
        }
        (Some(Outcome::Written), Some(took)) => {
            format!("{who} {wrote} {value}, and waited {took}.")
        }
        _ if request.kind == OpKind::Write => format!("{who} {writes} {value}."),
        (_, Some(_)) if world.is_absent(request.key) => {
            format!("{who} learns that there is no such {}.", naming.key_noun())
        }
        (_, Some(took)) if world.is_stale(request) => {
            format!("{who} waited {took} for {value}, and got the stale {version}.")
        }
        (Some(Outcome::Hit), Some(_)) if world.settings().is_local() => {
            format!("{what} was a hit in {who}’s local cache, with no network trip.")
        }
        (Some(Outcome::Hit), Some(took)) => {
            format!("{what} was a cache hit, so {who} waited only {took}.")
        }
        (Some(Outcome::Miss), Some(took)) => {
            format!("{what} was a cache miss, so {who} waited {took}.")
        }
        (Some(Outcome::Direct), Some(took)) => {
            format!("Without a cache, {who} waited {took} for {value}.")
        }
        (_, Some(took)) => format!("{who} waited {took} for {value}."),
        (outcome, None) if request.phase == Phase::Waiting || outcome == Some(Outcome::Shared) => {
            format!("{who} waits while another read loads {value}.")
        }
        (Some(Outcome::Miss), None) => {
            let why = match world
                .entry_changes_of(request.key)
                .find(|it| Some(it.node) == world.cache_for(request))
                .map(|it| it.state)
            {
                Some(EntryState::Evicted) => "was evicted",
                Some(EntryState::Expired) => "has expired",
                _ => "was not cached",
            };
            format!("{what} {why}, so {who} waits for the database.")
        }
        (Some(Outcome::Direct), None) => {
            format!("Without a cache, {who} asks the database for {value}.")
        }
        _ => format!("{who} asks for {value}."),
    }
}
