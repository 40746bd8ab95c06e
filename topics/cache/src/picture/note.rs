//! Chooses and draws the note, which is one sentence about what matters most in the frame. A line
//! may lead from it to the thing that it is about. Also draws the dashed line between a cached
//! value and a different one in the database.
//!
//! Keys are drawn as products on a shelf, and their values as prices. `sentences.rs` has the
//! wording of most notes, and `action_note.rs` the wording of notes about the user's actions.

use super::action_note::{self, story};
use super::sentences::{
    consequence, eviction, stampede, summary, totals, trouble, two_prices, unsaved,
};
use super::{Extra, Picture, Shelved, pieces, road};
use crate::model::Policy;
use crate::settings::WriteStrategy;
use crate::types::{KeyId, Origin, Outcome, Request};
use crate::world::World;
use draw::scene::Token;
use sketch::sizes::{ICON, LINE_HEIGHT, MEDIUM};
use sketch::{Area, Em, Path, Place, Point, Sketch, Style, Text};

const SIGN_RADIUS: Em = Em(0.85);
/// From the middle of a price tag to its end.
const TAG_REACH: Em = Em(1.5);
/// In a wider cell, a line fits between two price tags.
const WIDE_CELL: Em = Em(4.5);

/// A sentence, and the point to which its line leads.
type Note = (String, Option<Point>);

/// Joins a product on the shelf to its `row` in the database. Returns the bottom of the sign “≠” on
/// that line.
pub fn draw_mismatch(sketch: &mut Sketch, picture: &Picture, shelved: Shelved, row: Area) -> Point {
    let lane = picture.layout.mismatch;
    let is_stale = picture
        .world
        .entry(shelved.key)
        .is_some_and(|entry| picture.world.stale_since(entry).is_some());
    let style = Style::line(if is_stale { Token::Red } else { pieces::WRITE }, MEDIUM);

    // The line normally drops straight from the product. If that would cross the arrows between the
    // clients and the shelf, it first runs sideways: along the free part of the shelf, or to the
    // gap beside the product.
    let foot = Point::new(shelved.cell.middle().x, lane.y);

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
    let corners = if is_sideways { &corners[..] } else { &corners[1..] };
    sketch.path(&Path::rounded(corners, sketch.space.medium), style.dashed());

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
        let cell = shelved.iter().find(|placed| placed.key == key)?.cell;
        let is_clear = picture.is_open_above()
            && cell.y <= layout.shelves.y
            && cell.right() < layout.shelves.middle().x;
        is_clear.then(|| cell.bottom_part(cell.shorter_side()).point(0.45, 0.33))
    };
    let from_step = if mismatch.is_some() { None } else { chosen(sketch, picture, shelved) };
    let chosen = from_step.map(|(words, target)| {
        let would_cross_shelf = is_on_top && !shelved.is_empty() && target.y >= layout.ways.y;
        if !would_cross_shelf {
            (words, Some(target))
        } else if trouble(picture).is_some() {
            (words, None)
        } else {
            (words, picture.recent.first().and_then(|latest| product(latest.key)))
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

/// The note about what the user has just done, or else the one that a lesson step has `chosen`.
/// `prices` is the note about the key `outdated`.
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
                !picture.hides_workload && picture.own.iter().all(|request| request.is_open());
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

/// Whether the workload has ended, and its requests were the last.
fn is_over(Picture { world, at, recent, .. }: &Picture) -> bool {
    let length = world.settings().workload_length();
    *at > length
        && !world.nodes.is_empty()
        && recent.first().is_some_and(|latest| latest.began < length && !latest.is_from_user)
        && world.clients.iter().all(|client| client.open_requests == 0)
}

/// Where a summary's line meets a shelf of one row, if the summary is about the shelf.
fn on_shelf(picture: &Picture, shelved: &[Shelved]) -> Option<Point> {
    let Picture { world, layout, .. } = picture;
    let first = shelved.first().filter(|placed| placed.cell.y <= layout.shelves.y)?;
    let point = if picture.is_open_above() {
        first.cell.bottom_right()
    } else {
        layout.shelves.point(0.95, 1.0)
    };
    (world.nodes.len() == 1 && world.setup.bloom.is_none() && !picture.has(Extra::Loads))
        .then_some(point)
}

/// The note that a lesson step has asked for, and the point that it is about.
fn chosen(sketch: &Sketch, picture: &Picture, shelved: &[Shelved]) -> Option<(String, Point)> {
    let Picture { world, layout, recent, .. } = picture;
    if world.settings().is_local() {
        return None;
    }
    let latest = picture.own.first().or(recent.first())?;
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
        if version == 0 || stored.version != version {
            return None;
        }
        let how = match world.settings().write {
            write if write.stores() && stored.origin != Origin::Write => "A read loaded the value",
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

/// The note about the latest eviction, or else the next one. `caption` is the height of the words
/// above the products.
fn victim(
    Picture { world, layout, own, .. }: &Picture,
    shelved: &[Shelved],
    caption: f32,
) -> Option<(String, Point)> {
    let node = world.node(0)?;
    if let Some(gone) =
        world.tally(node).victims.back().filter(|victim| node.entry(victim.key).is_none())
    {
        let hand = node.cache.lists().first()?.hand.and_then(|index| shelved.get(index));
        let Some(next) = hand else {
            let words = if own.first().is_some_and(|request| request.began > gone.at) {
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
    if node.used != world.capacity || node.cache.rule() != Policy::Lru {
        return None;
    }

    let last = shelved.last()?;
    Some((
        format!(
            "One more {}, and {} is evicted.",
            world.naming.key_noun(),
            world.naming.brief_key(last.key)
        ),
        last.cell.point(0.25, 0.3),
    ))
}
