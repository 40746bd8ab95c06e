//! What all servers share: the ring that names a user's server, and the log with the cursors of the
//! devices.

use super::layout::{Arrangement, Layout};
use super::screens::position;
use crate::model::{Cursor, Entry, Order};
use crate::picture::plan::RING_DOOR;
use crate::picture::{draw_store_frame, phone};
use crate::world::talk::{Talk, USERS};
use draw::scene::Token;
use sketch::sizes::{
    BADGE_RADIUS, CELL_CORNER, DOT_RADIUS, HAIRLINE, LINE_HEIGHT, MEDIUM, THICK, THIN,
};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, WIRE, hue};

/// The side of a sign on the ring, as a share of the ring's, and its limits.
const SIGN_SHARE: f32 = 0.2;
const SMALLEST_SIGN: Em = Em(1.05);
const LARGEST_SIGN: Em = Em(1.5);
/// The height of a row with a door.
const DOOR_ROW: Em = Em(1.8);
const SHORT_NAME_WIDTH: Em = Em(2.5);
const ENTRY_WIDTH: Em = Em(4.6);
const ENTRY_HEIGHT: Em = Em(1.7);
const TWO_LINE_ENTRY: Em = Em(3.0);
const FEWEST_SLOTS: usize = 2;
const FLAG_SIDE: Em = Em(1.15);

/// The share of the ring that lies before a position.
fn turn(position: u64) -> f32 {
    (position >> 40) as f32 / (1 << 24) as f32
}

/// A small shape with a letter or a digit in it.
fn draw_sign(sketch: &mut Sketch, area: Area, corner: f32, style: Style, letter: &str, ink: Token) {
    sketch.rect(area, corner, style);
    sketch.label(Text::name(letter).small().ink(ink), Place::inside(area));
}

pub fn draw_ring(sketch: &mut Sketch, talk: &Talk, square: Area, caption: Area) {
    let em = sketch.em;
    let ring = square.inset(BADGE_RADIUS * em);
    let side = (SIGN_SHARE * square.h).min(LARGEST_SIGN * em).max(SMALLEST_SIGN * em);
    let sign = |position: u64| {
        Area::around(ring.middle().on_circle(ring.w / 2.0, turn(position)), side, side)
    };
    let directory = &talk.directory;
    sketch.circle(ring.middle(), ring.w / 2.0, Style::line(WIRE, THIN));
    for (user, (position, server)) in directory.users.iter().enumerate() {
        let Some((point, _)) = directory.points.iter().find(|point| Some(point.1) == *server)
        else {
            continue;
        };
        let start = turn(*position);
        let arc = Path::default().arc(ring, start, start + turn(point.wrapping_sub(*position)));
        sketch.path(&arc, Style::line(hue(user), DOT_RADIUS * em));
    }

    for (position, server) in &directory.points {
        let outline = if talk.servers[*server].crashed.is_some() { Token::Red } else { Token::Ink };
        let style = Style::filled(Token::Card).outlined(outline, THIN);
        draw_sign(
            sketch,
            sign(*position),
            CELL_CORNER * em,
            style,
            &(server + 1).to_string(),
            Token::Ink,
        );
    }

    for (user, (position, _)) in directory.users.iter().enumerate() {
        draw_sign(
            sketch,
            sign(*position),
            side,
            Style::filled(hue(user)),
            USERS[user],
            hue(user).text_on(),
        );
    }

    if caption.is_empty() {
        return sketch.label(Text::soft("ring"), Place::at(ring.middle()));
    }
    let [door, words] =
        caption.rows(sketch.space.small, [Track::fixed(DOOR_ROW * em), sketch.lines(3).optional()]);
    sketch.door(door.left_middle(), "ring", RING_DOOR);
    sketch.label(
        Text::soft("a user’s server is the next one clockwise").wrapping().optional(),
        Place::left_in(words),
    );
}

/// Returns the point for a note about a fetch or a resend, if a line can reach it.
pub fn draw_log(
    sketch: &mut Sketch,
    talk: &Talk,
    layout: &Layout,
    shows_ids: bool,
    shows_cursors: bool,
) -> Option<Point> {
    let em = sketch.em;
    let is_upright = layout.arrangement == Arrangement::Pair;
    let inside = layout.log.inset(sketch.space.small);
    let (title, body) = if is_upright {
        inside.split_top(LINE_HEIGHT * em + sketch.space.medium)
    } else {
        inside.split_left(SHORT_NAME_WIDTH * em)
    };
    let (list, foot) = body.split_bottom(if shows_cursors { FLAG_SIDE * em + THICK } else { 0.0 });
    draw_store_frame(sketch, layout.log);
    sketch.label(Text::name("Log").small(), Place::inside(title));

    let entries = in_order(talk);
    let room = if is_upright { list.h / (ENTRY_HEIGHT * em) } else { list.w / (ENTRY_WIDTH * em) };
    let slots = (room as usize).min(entries.len().max(FEWEST_SLOTS)).max(1);
    let slot =
        |index: usize| if is_upright { list.row(index, slots) } else { list.column(index, slots) };
    let shown = &entries[entries.len().saturating_sub(slots)..];
    let mut target = None;
    for (index, entry) in shown.iter().enumerate() {
        let cell = slot(index).inset(THIN);
        let fetch = talk.last_fetch.filter(|(_, fetched)| {
            index + fetched >= shown.len() && talk.trail.iter().all(|hop| hop.2.is_none())
        });
        let is_resent = talk.recognised.contains(&entry.message);
        let look = if fetch.is_some() || is_resent { Look::Solid } else { Look::Tinted };
        draw_entry(
            sketch,
            talk,
            cell,
            *entry,
            look(hue(talk.message(entry.message).user)),
            shows_ids,
        );
        if let Some((client, _)) = fetch.filter(|_| is_upright) {
            let from = cell.point(client as f32, 0.5);
            let to = layout.phones[client].in_row(cell).point(1.0 - client as f32, 0.5);
            sketch.arrow(from, to, Style::line(hue(client), THICK));
            target = Some(layout.phones[client].top_middle());
        } else if is_resent && is_upright && entries.len() == 1 && slots > 1 {
            target = Some(cell.point(0.85, 0.0));
            let dropped = slot(1).inset(THIN).moved(0.0, foot.h).split_top(sketch.space.small).1;
            sketch.rect(dropped, CELL_CORNER * em, Look::Ghost(Token::Soft).style());
            sketch.label(
                Text::soft("same id:").optional().over(Text::soft("dropped")),
                Place::inside(dropped),
            );
        }
    }

    if !shows_cursors {
        return target;
    }
    let next = |cursor: Cursor| slot(shown.len().saturating_sub(talk.log.after(cursor).len()));
    let nexts: Vec<_> = talk.clients.iter().map(|client| next(client.device.cursor())).collect();
    draw_cursors(sketch, talk, layout, &nexts, foot.flattened_to(FLAG_SIDE * em));
    let place = if is_upright {
        Place::inside(slot(shown.len()).top_part(foot.h))
    } else {
        Place::right_in(foot).or(Place::right_in(foot.split_right(foot.h * nexts.len() as f32).0))
    };
    sketch.label(Text::soft("cursors").optional(), place);
    target
}

fn in_order(talk: &Talk) -> Vec<Entry> {
    let mut sorted: Vec<Entry> = Vec::new();
    for entry in talk.log.entries() {
        sorted.insert(
            sorted.partition_point(|other| {
                talk.settings.order != Order::Clock || other.stamp < entry.stamp
            }),
            *entry,
        );
    }
    sorted
}

fn draw_entry(
    sketch: &mut Sketch,
    talk: &Talk,
    cell: Area,
    entry: Entry,
    look: Look,
    shows_ids: bool,
) {
    sketch.rect(cell, CELL_CORNER * sketch.em, look.style());
    let place = position(talk, entry);
    let id = talk.id_of(entry.message);
    let head = match shows_ids {
        true => Text::name(&format!("{place} · id {id}")).or(&format!("{place} {id}")).or(&place),
        false => Text::name(&place),
    };
    let words = phone::cut_to_fit(&talk.message(entry.message).text);
    let is_flat = cell.h < TWO_LINE_ENTRY * sketch.em && cell.w > 2.0 * cell.h && !shows_ids;
    let text = if is_flat { head.then(words).small() } else { head.over(words).shrinking() };
    sketch.label(text.ink(look.text()), Place::inside(cell));
}

/// A flag for each device. `nexts` has the slot of the first entry that each one lacks.
fn draw_cursors(sketch: &mut Sketch, talk: &Talk, layout: &Layout, nexts: &[Area], foot: Area) {
    for (index, (client, next)) in talk.clients.iter().zip(nexts).enumerate() {
        let (from, to, flag) = if layout.arrangement == Arrangement::Pair {
            let end = next.padded(-foot.h / 2.0, 0.0).point(index as f32, 0.0);
            (next.top_middle(), end, Area::around(end, foot.h, foot.h))
        } else {
            let sharing = |slots: &[Area]| slots.iter().filter(|other| *other == next).count();
            let group = Area::around(
                Point { x: next.x, ..foot.middle() },
                foot.h * sharing(nexts) as f32,
                foot.h,
            );
            let flag = group.moved_into(foot).column(sharing(&nexts[..index]), sharing(nexts));
            (next.top_left(), next.bottom_left(), flag.padded(HAIRLINE / 2.0, 0.0))
        };
        sketch.line(from, to, Style::line(Token::Ink, MEDIUM));
        let letter = if client.name == USERS[client.user] { client.name } else { "t" };
        let look = Look::Solid(hue(client.user));
        draw_sign(sketch, flag, CELL_CORNER * sketch.em, look.style(), letter, look.text());
        sketch.keep_clear(flag);
    }
}
