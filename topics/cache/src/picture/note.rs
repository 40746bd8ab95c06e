//! The sentence about what matters most now, and the line between two prices that differ.

use super::action_note::{self, story};
use super::{Extra, Picture, Shelved, pieces, road};
use crate::model::{EvictionReason, Policy};
use crate::naming::NOTE_LETTERS;
use crate::readouts::CROWD;
use crate::settings::{KeyPattern, WriteStrategy};
use crate::types::{KeyId, NodeId, OpKind, Outcome, Request};
use crate::wording::rounded_time;
use crate::world::World;
use draw::scene::Token;
use explainer::words::{count, number};
use sim::Micros;
use sketch::sizes::{ICON, LINE_HEIGHT, MEDIUM};
use sketch::{Area, Em, Path, Place, Point, Sketch, Style, Text};

const SIGN_RADIUS: Em = Em(0.85);
/// From the middle of a price tag to its end.
const TAG_REACH: Em = Em(1.5);
/// In a wider cell, a line fits between two price tags.
const WIDE_CELL: Em = Em(4.5);

/// A sentence, and the point to which its line leads.
type Note = (String, Option<Point>);

/// Joins a product on the shelf to its row in the database. Returns the bottom of the sign “≠” on
/// that line.
pub fn draw_mismatch(sketch: &mut Sketch, picture: &Picture, shelved: Shelved, row: Area) -> Point {
    let lane = picture.layout.mismatch;
    let is_stale = picture
        .world
        .entry(shelved.key)
        .is_some_and(|entry| picture.world.stale_since(entry).is_some());
    let style = Style::line(if is_stale { Token::Red } else { pieces::WRITE }, MEDIUM);
    let foot = Point::new(shelved.cell.middle().x, lane.y);
    // Along the free part of the plank, the line keeps clear of the ways to the shelf.
    let is_alone =
        matches!(&picture.world.nodes[..], [node] if node.entry_count == 1) && foot.x < lane.x;
    let has_gap =
        picture.world.nodes.len() == 1 && foot.x < lane.x && shelved.cell.w > WIDE_CELL * sketch.em;
    let is_sideways = is_alone || has_gap;
    let down_x = if has_gap { shelved.cell.right() } else { foot.x };
    let start = if is_sideways { foot.moved(TAG_REACH * sketch.em, -sketch.em) } else { foot };
    let low = if is_alone { lane.point(0.35, 0.5) } else { Point::new(down_x, lane.middle().y) };
    let turn = lane.right_middle().left(SIGN_RADIUS * sketch.em);
    let corners = [
        start,
        Point { x: low.x, ..start },
        low,
        turn,
        Point { y: row.middle().y, ..turn },
        row.left_middle(),
    ];
    sketch.path(
        &Path::rounded(&corners[usize::from(!is_sideways)..], sketch.space.medium),
        style.dashed(),
    );
    let radius = (SIGN_RADIUS * sketch.em).min(0.42 * lane.h);
    let middle = Point { x: low.x.max(lane.x), ..low }.along(turn, 0.5);
    sketch.circle(middle, radius, Style { fill: Some(Token::Card.into()), ..style });
    let sign = Area::of_disc(middle, radius / 2.0);
    for stroke in [[(0.0, 0.3), (1.0, 0.3)], [(0.0, 0.7), (1.0, 0.7)], [(0.75, -0.1), (0.25, 1.1)]]
    {
        sketch.path(&Path::in_area(sign, &stroke), style);
    }
    middle.down(radius)
}

pub fn draw(
    sketch: &mut Sketch,
    picture: &Picture,
    shelved: &[Shelved],
    mismatch: Option<(KeyId, Point)>,
) {
    let Picture { world, layout, .. } = picture;
    if layout.note.is_empty() {
        return;
    }
    let is_on_top = layout.note.y < layout.shelves.y;
    // From above, a line ends on a product, and only where no caption is in its way.
    let product = |key: KeyId| {
        let cell = shelved.iter().find(|it| it.key == key)?.cell;
        let is_clear = picture.is_open_above()
            && cell.y <= layout.shelves.y
            && cell.right() < layout.shelves.middle().x;
        is_clear.then(|| cell.bottom_part(cell.shorter_side()).point(0.45, 0.33))
    };
    let chosen =
        chosen(sketch, picture, shelved).filter(|_| mismatch.is_none()).map(|(words, target)| {
            if is_on_top && !shelved.is_empty() && target.y >= layout.ways.y {
                (
                    words,
                    picture
                        .recent
                        .first()
                        .filter(|_| trouble(picture).is_none())
                        .and_then(|it| product(it.key)),
                )
            } else {
                (words, Some(target))
            }
        });
    let prices = mismatch.map(|(key, sign)| {
        (two_prices(world, key), if is_on_top { product(key) } else { Some(sign) })
    });
    // The notes by priority: the first that applies is shown.
    let note = on_own_action(picture, chosen, prices.as_ref(), mismatch.map(|(key, _)| key))
        .or_else(|| trouble(picture).map(without_line))
        .or_else(|| on_end_of_workload(picture))
        .or(prices)
        .or_else(|| on_latest_trip(picture, shelved));
    let Some((words, target)) = note else { return };
    match target {
        Some(target) => sketch.note(layout.note, Text::note(&words), target),
        None => sketch.label(Text::note(&words), Place::left_in(layout.note)),
    }
}

fn without_line(words: String) -> Note {
    (words, None)
}

/// The note about what the user has just done, or else the one that a step has `chosen`. `prices`
/// is the note about the key `outdated`.
fn on_own_action(
    picture: &Picture,
    chosen: Option<Note>,
    prices: Option<&Note>,
    outdated: Option<KeyId>,
) -> Option<Note> {
    match picture.own[..] {
        [] => action_note::fault(picture).map(without_line).or(chosen),
        [_] if picture.has(Extra::Way) && chosen.is_some() => chosen,
        [request] => {
            let state = if outdated == Some(request.key) { prices.cloned() } else { chosen };
            Some(own_request(picture.world, request, state))
        }
        [latest, ..] => {
            let is_crowd_waiting =
                !picture.hides_workload && picture.own.iter().all(|it| it.is_open());
            let stampede = if is_crowd_waiting { stampede(picture, latest.key) } else { None };
            stampede.or_else(|| action_note::burst(picture.world, &picture.own)).map(without_line)
        }
    }
}

fn on_end_of_workload(picture: &Picture) -> Option<Note> {
    if is_over(picture) { Some(without_line(totals(picture.world))) } else { None }
}

fn on_latest_trip(picture: &Picture, shelved: &[Shelved]) -> Option<Note> {
    let world = picture.world;
    let latest = picture.trips.first()?.request;
    let words = if world.nodes.is_empty() && world.settings().rate > 0 {
        "Every request goes to the database.".into()
    } else if !picture.is_calm() {
        return Some((summary(picture, shelved), on_shelf(picture, shelved)));
    } else if world.dirty_count() > 0 {
        unsaved(world)
    } else {
        eviction(world, world.cache_for(latest), latest.began)
            .unwrap_or_else(|| story(world, latest))
    };
    Some(without_line(words))
}

/// The progress of the user's request. Once it has ended: its result, and then `state` or what else
/// has come of it.
fn own_request(world: &World, request: &Request, state: Option<Note>) -> Note {
    let state = state.or_else(|| Some((consequence(world, request)?, None)));
    match action_note::result(world, request).zip(state) {
        Some((result, (state, target))) => (format!("{result} {state}"), target),
        None => (story(world, request), None),
    }
}

fn consequence(world: &World, request: &Request) -> Option<String> {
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
        Some(lost_writes(world))
            .filter(|_| world.history(key).newest < world.freshness(request).newest)
    } else {
        // Under a workload, another request may have caused the eviction.
        eviction(world, world.cache_for(request), request.began)
            .filter(|_| world.settings().rate == 0)
    }
}

fn unsaved(world: &World) -> String {
    let naming = &world.naming;
    let mut dirty = world.nodes.iter().flat_map(|node| &node.dirty);
    let what = match dirty.find_map(|it| {
        Some((it, world.entry(it.key).filter(|entry| world.stale_since(entry).is_some())?))
    }) {
        Some((dirty, entry)) => {
            let [new, old] =
                [dirty.version, entry.version].map(|version| naming.value(dirty.key, version));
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

/// Whether the workload has ended, and its requests were the last.
fn is_over(Picture { world, at, recent, .. }: &Picture) -> bool {
    let length = world.settings().workload_length();
    *at > length
        && !world.nodes.is_empty()
        && recent.first().is_some_and(|latest| latest.began < length && !latest.is_from_user)
        && world.clients.iter().all(|client| client.open_requests == 0)
}

fn totals(world: &World) -> String {
    let stats = world.stats();
    let cost = if stats.lost_writes > 0 {
        format!("The crash lost {}", count(stats.lost_writes, "write"))
    } else if world.failed_requests() > 0 && stats.refused_operations > 0 && world.db.since == 0 {
        format!("{} failed from overload", count(world.failed_requests(), "request"))
    } else if world.failed_requests() > 0 {
        format!("{} failed", count(world.failed_requests(), "request"))
    } else if stats.peak_loads as usize >= CROWD {
        let peak = format!("One key had {} loads at once", number(stats.peak_loads));
        if let Some(rate) = world.capped_rate() {
            return format!("{peak}, {rate}.");
        }
        peak
    } else if world.settings().is_cut_short_by_write_back() {
        format!(
            "Write-back runs stop at {}",
            rounded_time(world.settings().workload_length() as f64)
        )
    } else {
        format!("The database had {}", count(stats.db_reads, "load"))
    };
    format!(
        "Of {}, {} hit and {} got a stale {}. {cost}.",
        count(stats.reads, "read"),
        number(stats.hits),
        number(stats.stale),
        world.naming.value_noun()
    )
}

/// Where a summary's line meets a shelf of one row, if the summary is about the shelf.
fn on_shelf(picture: &Picture, shelved: &[Shelved]) -> Option<Point> {
    let Picture { world, layout, .. } = picture;
    let first = shelved.first().filter(|it| it.cell.y <= layout.shelves.y)?;
    let point = if picture.is_open_above() {
        first.cell.bottom_right()
    } else {
        layout.shelves.point(0.95, 1.0)
    };
    (world.nodes.len() == 1 && world.setup.bloom.is_none() && !picture.has(Extra::Loads))
        .then_some(point)
}

/// The note about the subject that a step has chosen, and what it points at.
fn chosen(sketch: &Sketch, picture: &Picture, shelved: &[Shelved]) -> Option<(String, Point)> {
    let Picture { world, layout, recent, .. } = picture;
    let latest = picture.own.first().or(recent.first()).filter(|_| !world.settings().is_local())?;
    let road = road::first_bend(sketch, picture);
    let short_way = layout.client(latest.client).in_row(layout.ways).point(0.47, 0.5);
    if let Some(words) = trouble(picture) {
        let people = layout.crowd.split_bottom(LINE_HEIGHT * sketch.em).0;
        let front = pieces::top_of_crowd(people, world.db.waiting.len(), ICON * sketch.em);
        picture.has(Extra::Queue).then_some((words, front))
    } else if picture.has(Extra::Victim) {
        victim(picture, shelved, LINE_HEIGHT * sketch.em)
    } else if picture.has(Extra::Way) {
        Some((story(world, latest), if latest.outcome? == Outcome::Hit { short_way } else { road }))
    } else if picture.has(Extra::Write) && !latest.is_open() {
        let stored = world.entry(latest.key)?;
        let version = world.row(latest.key).version;
        let how = match world.settings().write {
            _ if version == 0 || stored.version != version => return None,
            WriteStrategy::Through => "The write went through the cache",
            WriteStrategy::Back => "The flush has reached the database",
            WriteStrategy::Around => "The stale entry left, and a miss replaced it",
            WriteStrategy::Set => {
                &format!("The writer stored the new {}", world.naming.value_noun())
            }
            _ => "The entry was invalidated, and a miss replaced it",
        };
        Some((format!("{how}: both places say {}.", world.naming.value(latest.key, version)), road))
    } else {
        None
    }
}

/// The latest eviction, or else the next one. `caption` is the height of the words above the
/// products.
fn victim(
    Picture { world, layout, own, .. }: &Picture,
    shelved: &[Shelved],
    caption: f32,
) -> Option<(String, Point)> {
    let node = world.node(0)?;
    if let Some(gone) = world.tally(node).victims.back().filter(|it| node.entry(it.key).is_none()) {
        let hand = node.cache.lists().first()?.hand.and_then(|index| shelved.get(index));
        let Some(next) = hand else {
            let words = if own.first().is_some_and(|it| it.began > gone.at) {
                format!("Earlier, {} was evicted.", world.naming.brief_key(gone.key))
            } else {
                eviction(world, Some(0), 0)?
            };
            return Some((words, layout.drop.point(0.6, 0.4)));
        };
        let [evicted, name] = [gone.key, next.key].map(|key| world.naming.brief_key(key));
        let words =
            format!("The hand evicted {evicted}, which had no mark. It checks {name} next.");
        return Some((words, next.cell.top_middle().up(caption)));
    }
    let last = shelved
        .last()
        .filter(|_| node.used == world.capacity && node.cache.rule() == Policy::Lru)?;
    Some((
        format!(
            "One more {}, and {} is evicted.",
            world.naming.key_noun(),
            world.naming.brief_key(last.key)
        ),
        last.cell.point(0.25, 0.3),
    ))
}

/// The note about many reads that wait for one key.
pub fn stampede(Picture { world, recent, .. }: &Picture, key: KeyId) -> Option<String> {
    let loads = usize::from(world.history(key).loads);
    let wanting =
        recent.iter().filter(|it| it.key == key && it.is_open() && it.kind == OpKind::Read).count();
    let sharing = reads_sharing_a_load(world, key);
    Some(
        if wanting > CROWD
            && !world.settings().is_local()
            && world.nodes.iter().any(|node| node.leases.iter().any(|it| it.key == key))
        {
            format!(
                "One read has the lease for {}. The others wait for its result.",
                world.naming.brief_key(key)
            )
        } else if loads >= CROWD && sharing < CROWD {
            match world.capped_rate() {
                Some(rate) => {
                    format!("{loads} reads load {} at once, {rate}.", world.naming.brief_key(key))
                }
                None => format!(
                    "{loads} reads ask the database the same thing: {}.",
                    world.naming.value_of(key)
                ),
            }
        } else if loads > 0 && sharing >= CROWD {
            format!(
                "{} reads share {} of {}.",
                number(loads + sharing),
                count(loads, "load"),
                world.naming.brief_key(key)
            )
        } else {
            return None;
        },
    )
}

fn trouble(picture: &Picture) -> Option<String> {
    let world = picture.world;
    let is_node_down = world.nodes.iter().any(|node| !node.up);
    Some(if !world.db.up && world.nodes.iter().any(|node| node.up) {
        "The database is down. Only the cache can answer.".into()
    } else if !world.db.up {
        "The database is down, and no cache can answer.".into()
    } else if world.stats().lost_writes > 0 && is_node_down {
        lost_writes(world)
    } else if is_node_down && world.stats().write_back_writes > 0 {
        "A cache node is down. It lost no write, as none was waiting for a flush.".into()
    } else if is_node_down {
        "A cache node is down, so its reads go to the database.".into()
    } else if let Some(words) = stampede(picture, picture.recent.first().map_or(0, |it| it.key)) {
        words
    } else if world.db.waiting.len() >= CROWD {
        match world.failed_requests() {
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

/// How many reads wait for another read's load of this key.
fn reads_sharing_a_load(world: &World, key: KeyId) -> usize {
    let flights =
        world.clients.iter().flat_map(|client| &client.flights).filter(|it| it.key == key);
    let loads = world.nodes.iter().flat_map(|node| &node.loads).filter(|it| it.key == key);
    flights.map(|it| it.waiting.len()).chain(loads.map(|it| it.waiting.len())).sum()
}

fn two_prices(world: &World, key: KeyId) -> String {
    let Some(entry) = world.entry(key) else { return String::new() };
    let name = world.naming.brief_key(key);
    let cached = world.naming.value(key, entry.version);
    let stored = world.naming.value(key, world.row(key).version);
    let head = world.naming.brief_key_capitalised(key);
    let is = world.naming.value_verb();
    let flying = world.nodes.iter().find_map(|node| node.dirty(key)?.in_flight);
    match world.stale_since(entry) {
        Some(_) if world.settings().is_local() => {
            let owner = world.naming.client_within(world.home(key).unwrap_or(0), NOTE_LETTERS);
            format!("{head} {is} {stored} now, but {owner}’s server still has {cached}.")
        }
        None if flying.is_some_and(|flush| flush.version == entry.version) => {
            format!("A flush is now saving {cached} for {name} in the database.")
        }
        None => format!("Dirty: only the cache knows that {name} {is} {cached} now."),
        Some(_) if entry.expires.is_some() && world.settings().write == WriteStrategy::Around => {
            format!("{head} {is} {stored} now. The cache says {cached} until its TTL runs out.")
        }
        Some(since) if since == entry.stored_at => {
            let who = world.source_of_stale_store(entry).unwrap_or_default();
            format!(
                "{head} has a newer {}, but {who} then stored {cached}.",
                world.naming.value_noun()
            )
        }
        Some(_) if world.deletes_before_every_write() => {
            format!("{head} {is} {stored} now. A read stored {cached} after the delete.")
        }
        Some(_) if world.settings().write.deletes() => {
            format!("{head} {is} {stored} now. No delete has reached the cached {cached}.")
        }
        Some(_) => format!("{head} {is} {stored} now, but the cache still says {cached}."),
    }
}

fn summary(picture: &Picture, shelved: &[Shelved]) -> String {
    let world = picture.world;
    let stats = picture.world.stats();
    let noun = world.naming.key_noun();
    let shows_scan =
        shelved.iter().any(|it| !pieces::is_dot(it.cell) && picture.is_from_scan(it.key));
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

/// Why a product has left since this moment, from this node’s shelf.
fn eviction(world: &World, node: Option<NodeId>, since: Micros) -> Option<String> {
    let victim = world.tally(world.node(node?)?).victims.back().filter(|it| it.at > since)?;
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
