//! Draws the entries of a cache as products on a shelf. Each is a disc with the key's symbol, a
//! ring for its time to live, and a mark for what the eviction policy remembers about it. If the
//! shelf has a *board* along its front, the value is there as a price tag.
//!
//! A *ghost* list has keys that the policy remembers, but that are no longer cached.

use super::pieces::{self, IN_RING, Plate, WRITE};
use super::shelf::Section;
use super::{Extra, GLIDE, Picture, Shelved, close_up};
use crate::model::{Mark, Policy};
use crate::naming::HUES;
use crate::settings::Action;
use crate::subjects;
use crate::types::{Entry, KeyId, Node, Origin, Outcome};
use draw::motion::{between, ease};
use draw::scene::Token;
use explainer::words::abbreviated;
use sketch::sizes::{DOT_RADIUS, MEDIUM, THIN};
use sketch::{Area, Em, Look, Place, Sketch, Style, Text, faded, hue, tint};

/// A product's diameter, as a share of its cell.
const IN_CELL: f32 = 0.88;
/// The size of a bestseller's badge, as a share of its product's.
const BADGE_IN_DISC: f32 = 0.38;
/// In a shelf of several rows, a narrower cell has no room for a key's name.
const NAMED_WIDTH: Em = Em(3.5);
/// In a narrower cell, a count is a bar.
const NUMBERED_WIDTH: Em = Em(4.6);

/// Draws one list of the policy, and adds each cached key with its place to `shelved`.
pub fn draw(
    sketch: &mut Sketch,
    picture: &Picture,
    node: &Node,
    section: &Section,
    shelved: &mut Vec<Shelved>,
) {
    let Section { list, cells, board } = section;
    if cells.first().is_none_or(|cell| pieces::is_dot(*cell)) {
        if !list.ghost {
            shelved.extend(
                list.entries.iter().zip(cells).map(|(it, &cell)| Shelved { key: it.key, cell }),
            );
        }
        return draw_dots(sketch, picture, node, section);
    }

    let disc_in = |cell: Area| {
        let standing = if board.is_some() { cell.bottom_part(cell.shorter_side()) } else { cell };
        standing.fitted(1.0).scaled(IN_CELL)
    };
    if !list.ghost {
        draw_planks(sketch, cells);
    }
    for free in cells.iter().skip(list.entries.len()).map(|cell| disc_in(*cell)) {
        sketch.circle(
            free.middle(),
            free.w / 2.0,
            Style::filled(Token::Card).outlined(Token::Line, THIN).dashed(),
        );
    }

    let count = |mark| if let Mark::Count(count) = mark { count } else { 0 };
    let most = list.entries.iter().fold(1, |most, it| count(it.mark).max(most));
    let (from, progress) = latest_move(picture, node, section).unwrap_or((0, 1.0));
    for (index, (listed, cell)) in list.entries.iter().zip(cells).enumerate() {
        let key = listed.key;
        let disc = disc_in(*cell);
        let Some(entry) = node.entry(key) else {
            pieces::sign(
                sketch,
                picture.world,
                key,
                disc.middle(),
                disc.w.min(sketch.em),
                tint(Token::Ink),
            );
            continue;
        };

        // Where the entry was before the latest move.
        let before = if index > from {
            *cell
        } else if index > 0 {
            cells[index - 1]
        } else if picture.world.naming.has_named_keys() {
            // Cards would hide each other in passing, so this one grows in the gap that the others
            // leave.
            cell.left_part(0.0)
        } else if from < list.entries.len() {
            cells[from]
        } else {
            cell.scaled(0.0)
        };
        let cell = before.blended(*cell, progress);
        shelved.push(Shelved { key, cell });
        let is_overtaking = index == 0 && from > 0 && progress < 1.0;
        let disc = disc_in(cell);
        let front = if is_overtaking { None } else { board.map(|board| cell.in_row(board)) };
        sketch.hit_area(
            front.map_or(cell, |front| front.union(disc)),
            subjects::key(key),
            &picture.world.naming.key(key),
        );

        let plate = if board.is_some() || cell.w >= NAMED_WIDTH * sketch.em {
            Plate::fitting(sketch, picture.world, key, cell.in_row(disc).padded(THIN, 0.0))
        } else {
            None
        };
        draw_product(sketch, picture, node, key, entry, disc, plate);
        let is_numbered = board.is_some() && cell.w >= NUMBERED_WIDTH * sketch.em;
        draw_mark(sketch, listed.mark, most, is_numbered, disc);
        if let Some(front) = front {
            draw_price(sketch, picture, node, key, entry, front);
            add_handles(sketch, picture, key, entry, disc);
        }
    }
}

/// Draws a line under each row of cells but the last.
fn draw_planks(sketch: &mut Sketch, cells: &[Area]) {
    let rows = cells.chunk_by(|cell, next| cell.y == next.y);
    for row in rows.rev().skip(1).filter(|row| row.len() > 2) {
        let plank = row.iter().copied().reduce(Area::union).unwrap_or_default();
        sketch.line(plank.bottom_left(), plank.bottom_right(), Style::line(Token::Line, MEDIUM));
    }
}

fn draw_price(
    sketch: &mut Sketch,
    picture: &Picture,
    node: &Node,
    key: KeyId,
    entry: &Entry,
    area: Area,
) {
    let world = picture.world;
    let look = if world.stale_since(entry).is_some() {
        Look::Tinted(Token::Red)
    } else if node.is_dirty(key) {
        Look::Solid(WRITE)
    } else if is_hit(picture, node, key) {
        Look::Tinted(pieces::HIT)
    } else {
        pieces::price_look(world, entry.version)
    };
    pieces::tag(sketch, world, area.inset(1.0), &pieces::price(world, key, entry.version), look);
}

/// Lets the user click on an entry to read it, or on its ring to make it expire.
fn add_handles(sketch: &mut Sketch, picture: &Picture, key: KeyId, entry: &Entry, disc: Area) {
    // With local caches, these actions would not say whose cache is meant.
    if picture.world.settings().is_local() {
        return;
    }
    if entry.expires.is_some() && picture.offered.contains(&key) {
        sketch.action_button(disc, "Let it expire", &Action::Expire(key + 1));
    }
    pieces::read_handle(sketch, picture, disc.scaled(0.5), key);
}

/// The index from which the first entry is moving to the front, and how far it has come, from 0 to
/// 1. A new entry comes from beyond the last index.
fn latest_move(
    picture: &Picture,
    node: &Node,
    Section { list, board, .. }: &Section,
) -> Option<(usize, f32)> {
    if board.is_none() || !picture.has(Extra::Order) {
        return None;
    }
    let key = list.entries.first()?.key;
    // Playback is about to rest on the user's result, and must not freeze another product halfway.
    let is_about_to_rest =
        picture.world.settings().rate > 0 && picture.world.shown_action().is_some();
    if is_about_to_rest
        && picture
            .recent
            .iter()
            .find(|request| request.key == key)
            .is_none_or(|request| !request.is_from_user)
    {
        return None;
    }

    let entry = node.entry(key)?;
    let last_use = |entry| picture.world.usage(entry).last_used;
    let progress = |since| ease(between(picture.at, since, since + GLIDE));
    match node.cache.rule() {
        Policy::Lru if last_use(entry) > entry.stored_at => {
            // The entry was behind all those that have been used since its previous use.
            let mut hits = picture
                .recent
                .iter()
                .filter(|request| request.key == key && request.outcome == Some(Outcome::Hit));
            let before = hits
                .nth(1)
                .map_or(0, |request| request.began + picture.world.settings().delay_to_cache())
                .max(entry.stored_at);
            let others = list.entries.iter().skip(1).filter_map(|listed| node.entry(listed.key));
            Some((
                others.filter(|other| last_use(other) > before).count(),
                progress(last_use(entry)),
            ))
        }
        Policy::Lru | Policy::Fifo | Policy::Sieve if entry.origin == Origin::Load => {
            Some((list.entries.len(), progress(entry.stored_at)))
        }
        _ => None,
    }
}

/// Whether a request in the picture has hit this key in this node.
fn is_hit(picture: &Picture, node: &Node, key: KeyId) -> bool {
    let world = picture.world;
    let asks_node = |request| {
        world
            .cache_for(request)
            .and_then(|id| world.node(id))
            .is_some_and(|other| std::ptr::eq(other, node))
    };
    picture.trips.iter().any(|trip| {
        trip.request.key == key
            && trip.request.outcome == Some(Outcome::Hit)
            && asks_node(trip.request)
    })
}

/// The colour that marks a stale entry, or one whose write has not reached the database.
fn warning_colour(picture: &Picture, node: &Node, key: KeyId) -> Option<Token> {
    if picture.world.stale_since(node.entry(key)?).is_some() {
        Some(Token::Red)
    } else if node.is_dirty(key) {
        Some(WRITE)
    } else {
        None
    }
}

fn draw_product(
    sketch: &mut Sketch,
    picture: &Picture,
    node: &Node,
    key: KeyId,
    entry: &Entry,
    disc: Area,
    plate: Option<Plate>,
) {
    let middle = disc.middle();
    let radius = disc.w / 2.0;
    let warning_colour = warning_colour(picture, node, key);
    sketch.circle(middle, radius, Style::filled(Token::Card));
    if let Some(colour) = warning_colour.or(is_hit(picture, node, key).then_some(pieces::HIT)) {
        sketch.circle(middle, radius / IN_CELL, Style::filled(tint(colour)));
    }
    if let Some(expires) = entry.expires {
        let life = if entry.origin == Origin::Warm {
            picture.world.settings().ttl.micros()
        } else {
            expires - entry.stored_at
        };
        let left = between(expires.saturating_sub(picture.at), 0, life);
        sketch.timer_ring(middle, radius, left, warning_colour.unwrap_or(Token::Soft));
    } else if let Some(colour) = warning_colour {
        sketch.circle(middle, radius, Style::line(colour, MEDIUM).dashed());
    }

    let size =
        disc.w * if entry.expires.is_some() || warning_colour.is_some() { IN_RING } else { 0.78 };
    match (plate, picture.is_from_scan(key)) {
        (Some(plate), true) => plate.greyed().draw(sketch),
        (Some(plate), false) => plate.draw(sketch),
        (None, true) => pieces::sign(sketch, picture.world, key, middle, size, faded(Token::Soft)),
        (None, false) => pieces::product(sketch, picture.world, key, middle, size),
    }

    if picture.has(Extra::Bestsellers) && close_up::is_bestseller(picture.world, key) {
        let badge = disc.point(0.12, 0.12);
        sketch.circle(
            badge,
            BADGE_IN_DISC * radius,
            Style::filled(Token::Ink).outlined(Token::Card, THIN),
        );
        sketch.crown(badge, 1.25 * BADGE_IN_DISC * radius, Token::Card);
    }
}

/// A dot for a policy's mark, and a number or a bar for its counter. `most` is the list's highest
/// count.
fn draw_mark(sketch: &mut Sketch, mark: Mark, most: u32, is_numbered: bool, disc: Area) {
    let thickness = (DOT_RADIUS * sketch.em).min(disc.w / 6.0);
    match mark {
        Mark::None | Mark::Bit(false) => {}
        Mark::Bit(true) => {
            sketch.circle(
                disc.point(0.9, 0.12),
                1.6 * thickness,
                Style::filled(Token::Ink).outlined(Token::Card, THIN),
            );
        }
        Mark::Count(count) if is_numbered => {
            let corner = disc.point(0.8, 1.0).up(sketch.em / 2.0 + thickness);
            sketch.label(
                Text::tag(&abbreviated(count), Look::Plain).optional(),
                Place::starting_at(corner),
            );
        }
        Mark::Count(count) => {
            let bar = disc.right_part(thickness).moved(thickness / 2.0, 0.0);
            sketch.rect(bar, 0.0, Style::filled(Token::Line));
            sketch.rect(
                bar.bottom_part(bar.h * count as f32 / most as f32),
                0.0,
                Style::filled(Token::Soft),
            );
        }
    }
}

/// Hundreds of entries, as one shape for each colour.
fn draw_dots(
    sketch: &mut Sketch,
    picture: &Picture,
    node: &Node,
    Section { list, cells, .. }: &Section,
) {
    let radius = cells.first().map_or(0.0, |cell| IN_CELL * cell.shorter_side() / 2.0);
    let colour_at = |index: usize| match list.entries.get(index) {
        Some(listed) if !list.ghost => warning_colour(picture, node, listed.key)
            .unwrap_or(picture.world.naming.colour(listed.key)),
        _ => Token::Line,
    };
    let colours: Vec<_> = (0..cells.len()).map(colour_at).collect();
    for colour in (0..HUES).map(hue).chain([Token::Line, Token::Red]) {
        let alike = cells.iter().zip(&colours).filter(|(_, other)| **other == colour);
        sketch.dots(alike.map(|(cell, _)| cell.middle()), radius, colour);
    }
}
