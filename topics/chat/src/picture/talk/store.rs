//! Draws what all servers share: the hash ring that assigns users to servers, and the message log.
//!
//! The log is a row of cells under the servers, or a column between two phones. A flag for each
//! device marks its cursor: the point up to which it has received the log.

use super::layout::{Arrangement, Layout};
use super::screens::position;
use crate::model::{Cursor, Entry, Order};
use crate::picture::plan::RING_LINK;
use crate::picture::{draw_store_frame, phone};
use crate::world::talk::{Talk, USERS};
use draw::scene::Token;
use sketch::sizes::{
    BADGE_RADIUS, CELL_CORNER, DOT_RADIUS, HAIRLINE, LINE_HEIGHT, MEDIUM, THICK, THIN,
};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, WIRE, hue};

/// The side of a sign on the ring, as a share of the ring's, and its limits.
const SIGN_SHARE: f32 = 0.2;
const MIN_SIGN_SIZE: Em = Em(1.05);
const MAX_SIGN_SIZE: Em = Em(1.5);
/// The height of the row with the link to the explainer of hash rings.
const LINK_ROW: Em = Em(1.8);
const SHORT_NAME_WIDTH: Em = Em(2.5);
const ENTRY_WIDTH: Em = Em(4.6);
const ENTRY_HEIGHT: Em = Em(1.7);
const TWO_LINE_ENTRY: Em = Em(3.0);
const FEWEST_SLOTS: usize = 2;
const FLAG_SIDE: Em = Em(1.15);

/// The share of the ring that lies before a position.
fn turn(position: u64) -> f32 {
    // An `f32` has room for the top 24 bits.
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
    let side = (SIGN_SHARE * square.h).min(MAX_SIGN_SIZE * em).max(MIN_SIGN_SIZE * em);
    let sign = |position: u64| {
        Area::around(ring.middle().on_circle(ring.w / 2.0, turn(position)), side, side)
    };
    let directory = &talk.directory;
    sketch.circle(ring.middle(), ring.w / 2.0, Style::line(WIRE, THIN));

    // An arc leads from each user clockwise to the user's server.
    for (index, user) in directory.users.iter().enumerate() {
        let owner = directory.points.iter().find(|point| Some(point.server) == user.server);
        let Some(owner) = owner else { continue };
        let start = turn(user.position);
        let length = turn(owner.position.wrapping_sub(user.position));
        let arc = Path::default().arc(ring, start, start + length);
        sketch.path(&arc, Style::line(hue(index), DOT_RADIUS * em));
    }

    for point in &directory.points {
        let has_crashed = talk.servers[point.server].crashed.is_some();
        let outline = if has_crashed { Token::Red } else { Token::Ink };
        let style = Style::filled(Token::Card).outlined(outline, THIN);
        let digit = (point.server + 1).to_string();
        draw_sign(sketch, sign(point.position), CELL_CORNER * em, style, &digit, Token::Ink);
    }

    for (index, user) in directory.users.iter().enumerate() {
        let colour = hue(index);
        let style = Style::filled(colour);
        draw_sign(sketch, sign(user.position), side, style, USERS[index], colour.text_on());
    }

    if caption.is_empty() {
        return sketch.label(Text::soft("ring"), Place::at(ring.middle()));
    }
    let [link, words] =
        caption.rows(sketch.space.small, [Track::fixed(LINK_ROW * em), sketch.lines(3).optional()]);
    sketch.link_button(link.left_middle(), "ring", RING_LINK);
    sketch.label(
        Text::soft("a user’s server is the next one clockwise").wrapping().optional(),
        Place::left_in(words),
    );
}

/// Draws the latest entries of the log, and highlights those that were just fetched or sent again.
/// Returns where a note about that should point, if the layout leaves room for its line.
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

    // A fetch stays highlighted until a new message has travelled.
    let is_fetch_latest = talk.trail.iter().all(|hop| hop.message.is_none());
    let mut target = None;
    for (index, entry) in shown.iter().enumerate() {
        let cell = slot(index).inset(THIN);
        let fetched_by = match talk.last_fetch {
            Some(fetch) if is_fetch_latest && index + fetch.messages >= shown.len() => {
                Some(fetch.client)
            }
            _ => None,
        };
        let is_resent = talk.recognised.contains(&entry.message);
        let colour = hue(talk.message(entry.message).user);
        let is_highlighted = fetched_by.is_some() || is_resent;
        let look = if is_highlighted { Look::Solid(colour) } else { Look::Tinted(colour) };
        draw_entry(sketch, talk, cell, *entry, look, shows_ids);

        if is_upright && let Some(client) = fetched_by {
            draw_fetch_arrow(sketch, cell, layout.phones[client], client);
            target = Some(layout.phones[client].top_middle());
        } else if is_resent && is_upright && entries.len() == 1 && slots > 1 {
            target = Some(cell.point(0.85, 0.0));
            draw_dropped_retry(sketch, slot(1).inset(THIN).moved(0.0, foot.h));
        }
    }
    if !shows_cursors {
        return target;
    }

    let first_lacking =
        |cursor: Cursor| slot(shown.len().saturating_sub(talk.log.after(cursor).len()));
    let nexts: Vec<_> =
        talk.clients.iter().map(|client| first_lacking(client.device.cursor())).collect();
    draw_cursors(sketch, talk, layout, &nexts, foot.flattened_to(FLAG_SIDE * em));
    let place = if is_upright {
        Place::inside(slot(shown.len()).top_part(foot.h))
    } else {
        Place::right_in(foot).or(Place::right_in(foot.split_right(foot.h * nexts.len() as f32).0))
    };
    sketch.label(Text::soft("cursors").optional(), place);
    target
}

/// An arrow from a cell of the upright log to the phone on its left (client 0) or right (client 1).
fn draw_fetch_arrow(sketch: &mut Sketch, cell: Area, phone: Area, client: usize) {
    let side = client as f32;
    let from = cell.point(side, 0.5);
    let to = phone.in_row(cell).point(1.0 - side, 0.5);
    sketch.arrow(from, to, Style::line(hue(client), THICK));
}

/// The outline of the entry that a retry would have become, had the log not recognised its id.
fn draw_dropped_retry(sketch: &mut Sketch, slot: Area) {
    let (_, cell) = slot.split_top(sketch.space.small);
    sketch.rect(cell, CELL_CORNER * sketch.em, Look::Ghost(Token::Soft).style());
    let text = Text::soft("same id:").optional().over(Text::soft("dropped"));
    sketch.label(text, Place::inside(cell));
}

/// The entries of the log, sorted by timestamp if that is the chosen order.
fn in_order(talk: &Talk) -> Vec<Entry> {
    if talk.settings.order != Order::Clock {
        return talk.log.entries().to_vec();
    }
    let mut sorted: Vec<Entry> = Vec::new();
    for entry in talk.log.entries() {
        let index = sorted.partition_point(|earlier| earlier.stamp < entry.stamp);
        sorted.insert(index, *entry);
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
    let head = if shows_ids {
        Text::name(&format!("{place} · id {id}")).or(&format!("{place} {id}")).or(&place)
    } else {
        Text::name(&place)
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
            // The flag is on the side of its phone.
            let end = next.padded(-foot.h / 2.0, 0.0).point(index as f32, 0.0);
            (next.top_middle(), end, Area::around(end, foot.h, foot.h))
        } else {
            // The flags of devices with the same cursor are side by side.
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

        let is_tablet = client.name != USERS[client.user];
        let letter = if is_tablet { "t" } else { client.name };
        let look = Look::Solid(hue(client.user));
        draw_sign(sketch, flag, CELL_CORNER * sketch.em, look.style(), letter, look.text());
        sketch.keep_clear(flag);
    }
}
