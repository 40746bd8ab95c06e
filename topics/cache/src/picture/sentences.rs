//! The wording of the picture's note: one sentence for each state that the cache can be in, such as
//! an outage, a stale value or an eviction. `note.rs` chooses among them.
//!
//! `CROWD` is the number of reads from which they count as a stampede or a queue.

use super::{Extra, Picture, RECENT_REQUESTS, Shelved, pieces};
use crate::model::EvictionReason;
use crate::naming::NOTE_LETTERS;
use crate::observer::StaleCause;
use crate::readouts::{CROWD, was_or_were};
use crate::settings::{KeyPattern, WriteStrategy};
use crate::types::{KeyId, NodeId, OpKind, Outcome, Request};
use crate::world::World;
use explainer::words::{count, number};
use sim::Micros;

/// The note about an outage, a stampede or an overload, if there is one.
pub fn trouble(picture: &Picture) -> Option<String> {
    let world = picture.world;
    let is_node_down = world.nodes.iter().any(|node| !node.up);
    Some(if !world.db.up && world.nodes.iter().any(|node| node.up) {
        "The database is down. Only the cache can answer.".into()
    } else if !world.db.up {
        "The database is down, and no cache can answer.".into()
    } else if world.stats().lost_writes > 0 && is_node_down {
        lost_writes(world)
    } else if is_node_down && let Some(words) = shown_overlap(picture) {
        format!("A cache is down. {words}")
    } else if is_node_down && world.stats().write_back_writes > 0 {
        "A cache node is down. It lost no write, as none was waiting for a flush.".into()
    } else if is_node_down {
        "A cache node is down, so its reads go to the database.".into()
    } else if let Some(words) =
        stampede(picture, picture.recent.first().map_or(0, |request| request.key))
    {
        words
    } else if world.db.waiting.len() >= CROWD {
        match world.stats().failed_from_overload {
            0 if world.db.slowdown > 1 => {
                format!("The database is {} times as slow, so a queue forms.", world.db.slowdown)
            }
            0 if world.nodes.iter().any(|node| node.crashes > 0 && node.used < world.capacity) => {
                "The cache restarted empty, and its misses pile up at the database.".into()
            }
            0 => "Requests have come faster than the database can answer.".into(),
            failed => {
                format!("The database cannot keep up, and {} failed.", count(failed, "request"))
            }
        }
    } else {
        return None;
    })
}

/// Whether a finished read has missed a write that was under way. Such a read does not count as
/// stale, although its value may be old by the time that the user looks at it.
fn has_overlapped_write(world: &World, read: &Request) -> bool {
    let Some(read_ended) = read.ended else { return false };
    if read.kind != OpKind::Read || read.outcome == Some(Outcome::Failed) || world.is_stale(read) {
        return false;
    }
    let is_missed = |write: &Request| {
        let overlaps = write.began < read_ended && write.ended.is_none_or(|at| at >= read.began);
        // A write gets its version only with the answer to it.
        let is_newer = write.version > read.version
            || (write.is_open() && read.version == world.freshness(read).newest);
        write.kind == OpKind::Write && write.key == read.key && overlaps && is_newer
    };
    world.requests.iter().rev().take(RECENT_REQUESTS).any(is_missed)
}

/// Explains an old value that a client in the picture holds, if the user's read was not stale.
fn shown_overlap(Picture { world, trips, .. }: &Picture) -> Option<String> {
    let mut requests = trips.iter().map(|trip| trip.request);
    let read = requests.find(|read| read.is_from_user && has_overlapped_write(world, read))?;
    let who = world.naming.client_within(read.client, NOTE_LETTERS);
    let value = world.naming.value(read.key, read.version);
    Some(format!("{who}’s read of {value} overlapped the write, so it is not stale."))
}

/// The note about many reads that wait for one key.
pub fn stampede(Picture { world, recent, .. }: &Picture, key: KeyId) -> Option<String> {
    let loads = world.history(key).loads as usize;
    let wanting = recent
        .iter()
        .filter(|request| request.key == key && request.is_open() && request.kind == OpKind::Read)
        .count();
    let sharing = reads_sharing_a_load(world, key);
    let is_leased = !world.settings().is_local()
        && world.nodes.iter().any(|node| node.leases.iter().any(|lease| lease.key == key));
    let name = world.naming.brief_key(key);

    if wanting > CROWD && is_leased {
        Some(format!("One read has the lease for {name}. The others wait for its result."))
    } else if loads >= CROWD && sharing < CROWD {
        let value = world.naming.value_of(key);
        Some(match world.capped_rate() {
            Some(rate) => format!("{loads} reads load {name} at once, {rate}."),
            None => format!("{loads} reads ask the database the same thing: {value}."),
        })
    } else if loads > 0 && sharing >= CROWD {
        let reads = number(loads + sharing);
        Some(format!("{reads} reads share {} of {name}.", count(loads, "load")))
    } else {
        None
    }
}

/// How many reads wait for another read's load of this key.
fn reads_sharing_a_load(world: &World, key: KeyId) -> usize {
    let flights = world.clients.iter().flat_map(|client| &client.flights);
    let at_clients = flights.filter(|flight| flight.key == key).map(|flight| flight.waiting.len());
    let loads = world.nodes.iter().flat_map(|node| &node.loads);
    let at_nodes = loads.filter(|load| load.key == key).map(|load| load.waiting.len());
    at_clients.chain(at_nodes).sum()
}

/// Explains why the cache and the database have different values for a key.
pub fn two_prices(world: &World, key: KeyId) -> String {
    let Some(entry) = world.entry(key) else { return String::new() };
    let name = world.naming.brief_key(key);
    let cached = world.naming.value(key, entry.version);
    let stored = world.naming.value(key, world.row(key).version);
    let head = world.naming.brief_key_capitalised(key);
    let is = world.naming.value_verb();

    // If the entry is not stale, it is newer than the database.
    let Some(cause) = world.usage(entry).stale_cause else {
        let flush = world.nodes.iter().find_map(|node| node.dirty(key)?.in_flight);
        return if flush.is_some_and(|flush| flush.version == entry.version) {
            format!("A flush is now saving {cached} for {name} in the database.")
        } else {
            format!("Dirty: only the cache knows that {name} {is} {cached} now.")
        };
    };

    if world.settings().is_local() {
        let owner = world.naming.client_within(world.home(key).unwrap_or(0), NOTE_LETTERS);
        format!("{head} {is} {stored} now, but {owner}’s server still has {cached}.")
    } else if entry.expires.is_some() && world.settings().write == WriteStrategy::Around {
        format!("{head} {is} {stored} now. The cache says {cached} until its TTL runs out.")
    } else if let StaleCause::StoredStale(source) = cause {
        let who = source.words();
        format!("{head} has a newer {}, but {who} then stored {cached}.", world.naming.value_noun())
    } else if cause == StaleCause::StoredAfterDelete {
        format!("{head} {is} {stored} now. A read stored {cached} after the delete.")
    } else if world.settings().write.deletes() {
        format!("{head} {is} {stored} now. No delete has reached the cached {cached}.")
    } else {
        format!("{head} {is} {stored} now, but the cache still says {cached}.")
    }
}

/// Says what a write-back cache has not yet saved to the database.
pub fn unsaved(world: &World) -> String {
    let naming = &world.naming;
    let mut dirty = world.nodes.iter().flat_map(|node| &node.dirty);
    let with_stale_entry = dirty.find_map(|write| {
        let entry = world.entry(write.key)?;
        world.stale_since(entry).map(|_| (write, entry))
    });
    let what = match with_stale_entry {
        Some((dirty, entry)) => {
            let new = naming.value(dirty.key, dirty.version);
            let old = naming.value(dirty.key, entry.version);
            format!("{new} for {}, and a slow read has put {old} back", naming.brief_key(dirty.key))
        }
        None => count(world.dirty_count(), naming.value_noun()) + " in the database",
    };
    format!("Write-back has yet to save {what}.")
}

fn lost_writes(world: &World) -> String {
    let crashes: u32 = world.nodes.iter().map(|node| node.crashes).sum();
    let cause = if crashes > 1 { "Crashes" } else { "The crash" };
    format!(
        "{cause} took {} that the database never got.",
        count(world.stats().lost_writes, "write")
    )
}

/// What else has come of the user's finished request.
pub fn consequence(world: &World, request: &Request) -> Option<String> {
    let key = request.key;
    let naming = &world.naming;
    if request.kind == OpKind::Write {
        let cached = match world.entry(key) {
            Some(entry) if world.stale_since(entry).is_some() => "but its entry is stale",
            Some(_) => "in the cache too",
            None => "and is not cached",
        };
        let value = naming.value(key, world.history(key).newest);
        Some(format!(
            "{} {} {value} now, {cached}.",
            naming.brief_key_capitalised(key),
            naming.value_verb()
        ))
    } else if world.is_stale(request) {
        let is_write_lost = world.history(key).newest < world.freshness(request).newest;
        is_write_lost.then(|| lost_writes(world))
    } else if has_overlapped_write(world, request) {
        Some("The read overlapped a write, so it is not stale.".into())
    } else if world.settings().rate == 0 {
        eviction(world, world.cache_for(request), request.began)
    } else {
        // Under a workload, another request may have caused the eviction.
        None
    }
}

/// Says why a key has left this node's cache, if one was evicted after `since`.
pub fn eviction(world: &World, node: Option<NodeId>, since: Micros) -> Option<String> {
    let victim =
        world.tally(world.node(node?)?).victims.back().filter(|victim| victim.at > since)?;
    let why = match victim.reason {
        EvictionReason::Oldest { .. } => "it came first",
        EvictionReason::Newest { .. } => "it came last",
        EvictionReason::LeastRecent { .. } => "it was least recently used",
        EvictionReason::MostRecent { .. } => "it was used last",
        EvictionReason::LeastFrequent { .. } => "none had fewer reads",
        EvictionReason::Unvisited { .. } => "the hand found no mark on it",
        _ => "the cache was full",
    };
    Some(format!("{} was evicted: {why}.", world.naming.brief_key_capitalised(victim.key)))
}

/// Sums up a finished workload, with its worst consequence.
pub fn totals(world: &World) -> String {
    let stats = world.stats();
    let cost = if stats.lost_writes > 0 {
        format!("The crash lost {}", count(stats.lost_writes, "write"))
    } else if stats.failed_from_overload > 0
        && stats.failed_from_overload == world.failed_requests()
    {
        format!("{} failed from overload", count(world.failed_requests(), "request"))
    } else if world.failed_requests() > 0 {
        format!("{} failed", count(world.failed_requests(), "request"))
    } else if stats.peak_loads as usize >= CROWD {
        let peak = format!("One key had {} loads at once", number(stats.peak_loads));
        if let Some(rate) = world.capped_rate() {
            return format!("{peak}, {rate}.");
        }
        peak
    } else {
        format!("The database had {}", count(stats.db_reads, "load"))
    };
    // The hit ratio under the picture leaves out the reads that found the cache down.
    if world.reads_without_cache() > 0 && world.cache_lookups() > 0 {
        return format!(
            "Of {}, {} hit; {} {} stale. {cost}.",
            count(world.cache_lookups(), "lookup"),
            number(stats.hits),
            count(stats.stale, "read"),
            was_or_were(stats.stale)
        );
    }
    format!(
        "Of {}, {} hit and {} got a stale {}. {cost}.",
        count(stats.reads, "read"),
        number(stats.hits),
        number(stats.stale),
        world.naming.value_noun()
    )
}

/// Sums up a run that is too busy for notes about single requests.
pub fn summary(picture: &Picture, shelved: &[Shelved]) -> String {
    let world = picture.world;
    let stats = picture.world.stats();
    let noun = world.naming.key_noun();
    let shows_scan = shelved
        .iter()
        .any(|placed| !pieces::is_dot(placed.cell) && picture.is_from_scan(placed.key));
    if world.setup.bloom.is_some() {
        format!("The filter has stopped {} of unknown {noun}s.", count(stats.filtered, "read"))
    } else if world.settings().key_pattern == KeyPattern::Scan && shows_scan {
        format!("The scan has put the grey {noun}s in the cache.")
    } else if picture.has(Extra::Loads) {
        format!(
            "The database has had {} for {}.",
            count(stats.db_reads, "load"),
            count(stats.reads, "read")
        )
    } else if world.cache_lookups() == 0 {
        "The cache has not answered a read yet.".into()
    } else {
        let answered = format!(
            "has answered {} of {}",
            number(stats.hits),
            count(world.cache_lookups(), "read")
        );
        match world.failed_requests() {
            0 => format!("The cache {answered}."),
            failed => format!("The cache {answered}, and {} failed.", count(failed, "request")),
        }
    }
}
