//! Draws the order service's database as a cylinder.
//!
//! Each transaction is an outline around two icons ("signs"): a slip of paper for the order and,
//! with an outbox, an envelope for its event. With change data capture, the write-ahead log is a
//! row of cells at the bottom.

use super::{ENVELOPE_ASPECT, colour, latest};
use crate::model::outbox::Outbox;
use crate::model::tables::{Reader, Row, State};
use crate::subjects::DATABASE;
use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, HAIRLINE, ICON, LINE_HEIGHT, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Entry, Look, Path, Place, Size, Sketch, Style, Text, Track, WIRE};

/// The least height of a row, without its padding.
const MIN_ROW_HEIGHT: Em = Em(1.5);
const MIN_LOG_HEIGHT: Em = Em(1.45);
const MIN_COMMIT_WIDTH: Em = Em(2.2);
const MAX_SIGN_HEIGHT: Em = Em(6.5);
/// The room for a row's state beside its sign.
const STATE_WIDTH: Em = Em(5.4);
const LID_SHARE: f32 = 0.12;
const SLIP_ASPECT: f32 = 0.8;

pub fn draw(sketch: &mut Sketch, area: Area, outbox: &Outbox) {
    let reader = outbox.publish.reader();
    sketch.hit_area(area, DATABASE, "The database");
    let inner = draw_cylinder(
        sketch,
        area,
        Look::Plain,
        Text::name("Database"),
        (LID_SHARE * area.h).max(LINE_HEIGHT * sketch.em),
    );
    let log =
        Track::rest().at_least(MIN_LOG_HEIGHT * sketch.em).only_if(reader == Some(Reader::Log));
    let [tables, log] = inner.rows(sketch.space.tiny, [Track::share(4.5), log]);
    let [head, body] = tables.rows(0.0, [sketch.lines(1), Track::rest()]);

    let names: &[&str] = if reader.is_some() { &["Orders", "Outbox"] } else { &["Orders"] };
    for (name, table) in names.iter().zip(tables.grid(names.len(), 1, sketch.space.small).cells()) {
        sketch.label(Text::name(name).small(), Place::inside(table.in_row(head)));
    }

    let room = ((body.h / (MIN_ROW_HEIGHT * sketch.em + sketch.space.medium)) as usize).max(1);
    let places = body.grid(1, outbox.expected_orders().min(room), sketch.space.tiny);
    for (index, row) in latest(&outbox.tables.rows, room).iter().enumerate() {
        let is_named = places.rows == 1 && reader.is_some();
        let cells = draw_transaction(sketch, places.cell(index), row.state, is_named);
        draw_row(sketch, cells, outbox, *row);
    }

    if !log.is_empty() {
        draw_log(sketch, log, outbox);
    }
}

/// A cylinder with its name on its lid, which is flatter than the lid of `Sketch::database`.
/// Returns the room in it.
pub fn draw_cylinder(
    sketch: &mut Sketch,
    area: Area,
    look: Look,
    name: Text,
    lid_height: f32,
) -> Area {
    let lid = area.top_part(lid_height);
    let base = area.bottom_part(lid.h);
    sketch.path(&Path::default().arc(lid, -0.25, 0.25).arc(base, 0.25, 0.75).close(), look.style());
    sketch.path(&Path::default().arc(lid, 0.25, 0.75), Style::line(Token::Soft, THIN));
    sketch.label(name, Place::inside(lid));
    Area::between(
        lid.bottom_left().down(sketch.space.small),
        base.right_middle().up(sketch.space.small),
    )
    .padded(sketch.space.medium, 0.0)
}

/// The outline around the rows of one order. Returns the room for them.
fn draw_transaction(sketch: &mut Sketch, area: Area, state: State, is_named: bool) -> Area {
    let outline = match state {
        State::Open => Style::line(Token::Ink, MEDIUM).dashed(),
        _ => Style::filled(Token::Card).outlined(WIRE, HAIRLINE),
    };
    sketch.rect(area, CARD_CORNER * sketch.em, outline);
    let rows = Track::rest().at_least(MIN_ROW_HEIGHT * sketch.em);
    let [rows, foot] = area
        .inset(sketch.space.tiny)
        .rows(0.0, [rows, sketch.lines(1).optional().only_if(is_named)]);
    if !foot.is_empty() {
        sketch.label(Text::soft("one transaction").on_patch(), Place::inside(foot));
    }
    rows
}

fn draw_row(sketch: &mut Sketch, area: Area, outbox: &Outbox, Row { id, state, is_sent }: Row) {
    let colour = colour(id);
    let reader = outbox.publish.reader();
    let (look, remark) = match state {
        State::Open => (Look::Ghost(colour), "not committed"),
        State::Committed => (Look::Solid(colour), "committed"),
        State::RolledBack => (Look::Down, "rolled back"),
    };
    let tables = if reader.is_some() { 2 } else { 1 };
    let cell = |index: usize| area.column(index, tables);
    let slip = place_sign(sketch, cell(0), SLIP_ASPECT, remark);
    draw_order(sketch, slip, look, id);

    // The outbox row looks like its order, unless there is more to say about the relay's progress.
    // `last_id` moves only for a relay that polls above it.
    let Some(reader) = reader else { return };
    let is_passed = id <= outbox.tables.last_id;
    let (look, remark) = match state {
        State::Committed if is_sent => (Look::Tinted(colour), "sent"),
        State::Committed if reader == Reader::Unsent => (look, "unsent"),
        State::Committed if is_passed && !outbox.broker.contains(&id) => {
            (Look::Solid(Token::Red), "skipped")
        }
        State::Committed if id == outbox.tables.last_id => (Look::Tinted(colour), "last id"),
        State::Committed if is_passed => (Look::Tinted(colour), "sent"),
        _ => (look, remark),
    };
    let envelope = place_sign(sketch, cell(1), ENVELOPE_ASPECT, remark);
    sketch.envelope(envelope, look, &id.to_string());
}

/// Writes a row's state under its sign, or beside it if that leaves the sign much larger. Returns
/// the room of the sign, which is `aspect` times as wide as high.
fn place_sign(sketch: &mut Sketch, cell: Area, aspect: f32, state: &str) -> Area {
    /// The text goes under the sign if the sign then keeps this share of the height that it would
    /// have with the text beside it.
    const LEAST_STACKED: f32 = 0.8;
    let text = Text::new(state).or(if state == "not committed" { "open" } else { "" }).shrinking();
    let cell = cell.padded(sketch.space.tiny, sketch.space.small);
    let highest = cell.h.min(MAX_SIGN_HEIGHT * sketch.em);

    // Lay out both arrangements, and compare the sizes of their signs.
    let sign = Track::rest().at_most(highest);
    let [over, under] = cell.rows(0.0, [sign, Track::fixed(sketch.em + sketch.space.small)]);
    let sign = Track::rest()
        .at_least(ENVELOPE_ASPECT * highest.min(ICON * sketch.em))
        .at_most(ENVELOPE_ASPECT * highest);
    let [left, right] =
        cell.columns(sketch.space.small, [sign, Track::content(0.0, STATE_WIDTH * sketch.em)]);
    let is_stacked =
        over.fitted(ENVELOPE_ASPECT).h >= LEAST_STACKED * left.fitted(ENVELOPE_ASPECT).h;

    let (room, text_place) = if is_stacked {
        (over.padded(sketch.space.medium, 0.0), Place::inside(under))
    } else {
        (left, Place::left_in(right))
    };
    sketch.label(text, text_place);
    room.fitted(ENVELOPE_ASPECT).fitted(aspect)
}

/// An order, as a slip with a folded corner. A large one has lines of writing.
fn draw_order(sketch: &mut Sketch, slip: Area, look: Look, id: u32) {
    const OUTLINE: [(f32, f32); 5] = [(0.0, 0.0), (0.7, 0.0), (1.0, 0.24), (1.0, 1.0), (0.0, 1.0)];
    const MIN_HEIGHT_WITH_WRITING: Em = Em(2.6);
    sketch.path(&Path::in_area(slip, &OUTLINE).close(), look.style());
    let mut face = slip;
    if slip.h > MIN_HEIGHT_WITH_WRITING * sketch.em {
        face = slip.top_part(0.75 * slip.h);
        for line in [0.7, 0.84] {
            sketch.line(
                slip.point(0.18, line),
                slip.point(0.82, line),
                Style::line(look.text(), THIN),
            );
        }
    }
    let number = Text::name(&id.to_string()).ink(look.text()).scaled(0.4 * face.h / sketch.em);
    sketch.label(number, Place::inside(face));
}

/// The commits in their order, and the relay's position. Those that it has confirmed are pale.
fn draw_log(sketch: &mut Sketch, area: Area, outbox: &Outbox) {
    let title =
        Text::name(if sketch.size == Size::Phone { "Log" } else { "Write-ahead log" }).small();
    let [name, log] =
        area.columns(sketch.space.small, [Track::fixed(sketch.width_of(&title)), Track::rest()]);
    sketch.label(title, Place::left_in(name));

    let confirmed = outbox.tables.confirmed as usize;
    let room = ((log.w / log.h.max(MIN_COMMIT_WIDTH * sketch.em)) as usize).max(1);
    let shown = latest(&outbox.tables.commits, room);
    let hidden = outbox.tables.commits.len() - shown.len();
    let passed = confirmed.saturating_sub(hidden);
    for (place, id) in shown.iter().enumerate() {
        let look =
            if place < passed { Look::Tinted(colour(*id)) } else { Look::Solid(colour(*id)) };
        let cell = log.column(place, room).padded(sketch.space.tiny, 0.0);
        sketch.log_cell(cell, Some(Entry { head: &id.to_string(), content: "", look }));
    }

    let position = log.column(passed, room);
    sketch.line(position.top_left(), position.bottom_left(), Style::line(Token::Ink, THICK));
    let used_width = log.column(shown.len(), room).x - log.x;
    let (_, free) = log.split_left(used_width + sketch.space.small);
    sketch.label(Text::soft(&format!("position {confirmed}")).optional(), Place::left_in(free));
}
