//! The products on a shelf, each with its time to live, its price, and what the eviction policy
//! remembers about it.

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
/// Several rows of narrower cells have records without names.
const NAMED_WIDTH: Em = Em(3.5);
/// In a narrower cell, a count is a bar.
const NUMBERED_WIDTH: Em = Em(4.6);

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
    for row in cells
        .chunk_by(|one, next| one.y == next.y)
        .rev()
        .skip(1)
        .filter(|row| row.len() > 2 && !list.ghost)
    {
        let plank = row.iter().copied().reduce(Area::union).unwrap_or_default();
        sketch.line(plank.bottom_left(), plank.bottom_right(), Style::line(Token::Line, MEDIUM));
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
        let before = match index {
            // Cards would hide each other in passing, so this one grows in the gap that the others
            // leave.
            0 if picture.world.naming.has_named_keys() => cell.left_part(0.0),
            0 if from < list.entries.len() => cells[from],
            0 => cell.scaled(0.0),
            _ if index <= from => cells[index - 1],
            _ => *cell,
        };
        let cell = before.blended(*cell, progress);
        shelved.push(Shelved { key, cell });
        let is_overtaking = index == 0 && from > 0 && progress < 1.0;
        let disc = disc_in(cell);
        let front = board.filter(|_| !is_overtaking).map(|board| cell.in_row(board));
        sketch.hit_area(
            front.map_or(cell, |front| front.union(disc)),
            subjects::key(key),
            &picture.world.naming.key(key),
        );
        let plate = Plate::fitting(sketch, picture.world, key, cell.in_row(disc).padded(THIN, 0.0))
            .filter(|_| board.is_some() || cell.w >= NAMED_WIDTH * sketch.em);
        draw_product(sketch, picture, node, key, entry, disc, plate);
        draw_mark(
            sketch,
            listed.mark,
            most,
            board.is_some() && cell.w >= NUMBERED_WIDTH * sketch.em,
            disc,
        );
        if let Some(front) = front {
            let look = match picture.world.stale_since(entry) {
                Some(_) => Look::Tinted(Token::Red),
                None if node.is_dirty(key) => Look::Solid(WRITE),
                None if is_hit(picture, node, key) => Look::Tinted(pieces::HIT),
                None => pieces::price_look(picture.world, entry.version),
            };
            pieces::tag(
                sketch,
                picture.world,
                front.inset(1.0),
                &pieces::price(picture.world, key, entry.version),
                look,
            );
            // These actions do not say whose cache is meant.
            if picture.world.settings().is_local() {
                continue;
            }
            if entry.expires.is_some() && picture.offered.contains(&key) {
                sketch.handle(disc, "Let it expire", &Action::Expire(key + 1));
            }
            pieces::read_handle(sketch, picture, disc.scaled(0.5), key);
        }
    }
}

/// The index from which the first product is coming to the front, and how far it has come. A new
/// product comes from beyond the last index.
fn latest_move(
    picture: &Picture,
    node: &Node,
    Section { list, board, .. }: &Section,
) -> Option<(usize, f32)> {
    let key = list.entries.first().filter(|_| board.is_some() && picture.has(Extra::Order))?.key;
    // Playback is about to rest on the user's result, and must not freeze another product halfway.
    let is_about_to_rest =
        picture.world.settings().rate > 0 && picture.world.shown_action().is_some();
    if is_about_to_rest
        && picture.recent.iter().find(|it| it.key == key).is_none_or(|it| !it.is_from_user)
    {
        return None;
    }
    let entry = node.entry(key)?;
    let last_use = |entry| picture.world.usage(entry).last_used;
    let progress = |since| ease(between(picture.at, since, since + GLIDE));
    match node.cache.rule() {
        Policy::Lru if last_use(entry) > entry.stored_at => {
            let mut hits = picture
                .recent
                .iter()
                .filter(|it| it.key == key && it.outcome == Some(Outcome::Hit));
            let before = hits
                .nth(1)
                .map_or(0, |it| it.began + picture.world.settings().delay_to_cache())
                .max(entry.stored_at);
            let others = list.entries.iter().skip(1).filter_map(|it| node.entry(it.key));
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

fn is_hit(picture: &Picture, node: &Node, key: KeyId) -> bool {
    let world = picture.world;
    let asks_node = |request| {
        world
            .cache_for(request)
            .and_then(|id| world.node(id))
            .is_some_and(|it| std::ptr::eq(it, node))
    };
    picture.trips.iter().any(|it| {
        it.request.key == key && it.request.outcome == Some(Outcome::Hit) && asks_node(it.request)
    })
}

fn alarm(picture: &Picture, node: &Node, key: KeyId) -> Option<Token> {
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
    let alarm = alarm(picture, node, key);
    sketch.circle(middle, radius, Style::filled(Token::Card));
    if let Some(colour) = alarm.or(is_hit(picture, node, key).then_some(pieces::HIT)) {
        sketch.circle(middle, radius / IN_CELL, Style::filled(tint(colour)));
    }
    if let Some(expires) = entry.expires {
        let life = if entry.origin == Origin::Warm {
            picture.world.settings().ttl.micros()
        } else {
            expires - entry.stored_at
        };
        let left = between(expires.saturating_sub(picture.at), 0, life);
        sketch.timer_ring(middle, radius, left, alarm.unwrap_or(Token::Soft));
    } else if let Some(colour) = alarm {
        sketch.circle(middle, radius, Style::line(colour, MEDIUM).dashed());
    }
    let size = disc.w * if entry.expires.is_some() || alarm.is_some() { IN_RING } else { 0.78 };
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
            let gauge = disc.right_part(thickness).moved(thickness / 2.0, 0.0);
            sketch.rect(gauge, 0.0, Style::filled(Token::Line));
            sketch.rect(
                gauge.bottom_part(gauge.h * count as f32 / most as f32),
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
        Some(it) if !list.ghost => {
            alarm(picture, node, it.key).unwrap_or(picture.world.naming.colour(it.key))
        }
        _ => Token::Line,
    };
    let colours: Vec<_> = (0..cells.len()).map(colour_at).collect();
    for colour in (0..HUES).map(hue).chain([Token::Line, Token::Red]) {
        let alike = cells.iter().zip(&colours).filter(|(_, it)| **it == colour);
        sketch.dots(alike.map(|(cell, _)| cell.middle()), radius, colour);
    }
}
