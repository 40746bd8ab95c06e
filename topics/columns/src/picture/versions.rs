//! The writer’s fields above, the bytes in the middle, and the reader’s fields below. Wires show
//! where each value goes.

use super::bytes::{draw_piece, span_in};
use super::record::{draw_field, draw_written_field};
use super::{above_note, draw_note, items_reached, phase};
use crate::model::record::Format;
use crate::model::versions::{Exchange, Fate};
use crate::settings::Age;
use crate::subjects::colour_of;
use crate::words::{shown, worst_field};
use crate::world::World;
use draw::scene::Token;
use sketch::sizes::{BADGE_RADIUS, CARD_CORNER, DOT_RADIUS, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Grid, Look, Path, Place, Point, Size, Sketch, Style, Text, Track, faded};

const CODE_HEIGHT: Em = Em(6.0);
const LOW_CODE_HEIGHT: Em = Em(5.0);
const MAX_BYTE_SIZE: Em = Em(2.8);

pub fn draw(sketch: &mut Sketch, world: &World, progress: f32) {
    let exchange = world.exchange();
    let colours = world.field_colours();
    let settings = &world.settings;
    let message = &exchange.message;
    let [stage, note] = above_note(sketch, sketch.stage());
    let code = || {
        Track::fixed(
            if sketch.size == Size::Phone { LOW_CODE_HEIGHT } else { CODE_HEIGHT } * sketch.em,
        )
    };
    let bytes = Track::share(0.7).at_most(MAX_BYTE_SIZE * sketch.em);
    let [writer, _, row, _, reader] =
        stage.rows(0.0, [code(), Track::rest(), bytes, Track::rest(), code()]);
    let row = row.narrowed_to(MAX_BYTE_SIZE * sketch.em * message.bytes.len() as f32);
    let span_of =
        |field| message.span_of(field).map(|bytes| span_in(row, &bytes, message.bytes.len()));
    let places = exchange.writer.fields.len().max(exchange.reader.fields.len());
    let [writer_age, reader_age] =
        if settings.reader == Age::Old { ["New", "Old"] } else { ["Old", "New"] };

    let [title, cards] =
        draw_panel(sketch, writer).rows(sketch.space.tiny, [sketch.lines(1), Track::rest()]);
    sketch.label(
        Text::name(&format!("{writer_age} code writes")).then(Text::new(settings.format.name())),
        Place::left_in(title),
    );
    let cards = cards.grid(places, 1, sketch.space.medium);
    for (index, field) in exchange.writer.fields.iter().enumerate() {
        draw_written_field(sketch, world, cards.cell(index), field, index);
        if let Some(span) = span_of(index) {
            draw_wire(
                sketch,
                cards.cell(index).bottom_middle(),
                span.top_middle(),
                colours[index],
                phase(progress, 0, 3),
            );
            if world.has_ended && exchange.skips(index) {
                sketch.label(Text::tag("skipped", Look::Down), Place::below(span));
            }
        }
    }

    let written = items_reached(message.bytes.len(), phase(progress, 1, 3));
    for piece in &message.pieces {
        draw_piece(
            sketch,
            span_in(row, &piece.bytes, message.bytes.len()),
            message,
            piece,
            written,
            &colours,
        );
    }

    let [cards, title] =
        draw_panel(sketch, reader).rows(sketch.space.tiny, [Track::rest(), sketch.lines(1)]);
    let way = match settings.format {
        Format::Json => "by name",
        Format::Protobuf | Format::Thrift => "by field number",
        Format::Avro if settings.has_writer_schema => "by name, with the writer’s schema",
        Format::Avro => "by position, with its own schema",
    };
    sketch.label(
        Text::name(&format!("{reader_age} code reads"))
            .then(Text::soft(way).or(way.split(',').next().unwrap_or(way))),
        Place::left_in(title),
    );
    let cards = cards.grid(places, 1, sketch.space.medium);
    for (index, slot) in exchange.slots().iter().enumerate() {
        if let Some((source, span)) = slot.source.zip(slot.source.and_then(span_of)) {
            draw_wire(
                sketch,
                span.bottom_middle(),
                cards.cell(index).top_middle(),
                colours[source],
                phase(progress, 2, 3),
            );
        }
    }

    draw_read_fields(sketch, world, &exchange, &cards);
    if world.has_ended && exchange.result.is_err() {
        let between = row.bottom_middle().along(reader.top_middle(), 0.5);
        sketch.label(
            Text::tag("error: the record is refused", Look::Solid(Token::Red)),
            Place::at(between),
        );
    }

    draw_note(
        sketch,
        world,
        note,
        worst_field(&exchange).map(|(field, _)| cards.cell(field).bottom_middle()),
    );
}

/// Returns the room within it.
fn draw_panel(sketch: &mut Sketch, area: Area) -> Area {
    sketch.rect(area, CARD_CORNER * sketch.em, Style::line(Token::Line, THIN));
    area.inset(sketch.space.medium.min(CARD_CORNER * sketch.em))
}

/// A value travels along the wire, which then stays as its trail.
fn draw_wire(sketch: &mut Sketch, from: Point, to: Point, colour: Token, progress: f32) {
    let wire = Path::at(from).sweep_upright_to(to);
    if progress > 0.0 {
        sketch.path(
            &wire,
            Style::line(if progress < 1.0 { faded(colour) } else { colour.into() }, MEDIUM),
        );
        sketch.circle(wire.point_at(progress), DOT_RADIUS * sketch.em, Style::filled(colour));
    }
}

fn draw_read_fields(sketch: &mut Sketch, world: &World, exchange: &Exchange, cards: &Grid) {
    let fates = exchange.fates();
    let lacks_defaults = world.settings.format == Format::Avro && !world.settings.has_defaults;
    for (index, field) in exchange.reader.fields.iter().enumerate() {
        let card = cards.cell(index);
        let colour = colour_of(exchange.reader.meanings[index]);
        let slot = if world.has_ended { exchange.slots().get(index) } else { None };
        let is_sent = exchange.writer.fields.iter().any(|sent| sent.name == field.name);
        let (value, look) = match slot.map(|slot| (&slot.value, slot.source)) {
            None if lacks_defaults && !is_sent => ("no default".into(), Look::Ghost(colour)),
            None => ("?".into(), Look::Ghost(colour)),
            Some((None, _)) => ("unset".into(), Look::Ghost(colour)),
            Some((Some(value), None)) => (format!("default {}", shown(value)), Look::Ghost(colour)),
            Some((Some(value), Some(_))) => (shown(value), Look::Tinted(colour)),
        };

        let is_wrong = slot.is_some() && fates[index] >= Fate::Lost;
        draw_field(
            sketch,
            card,
            field,
            world.settings.format,
            &value,
            if is_wrong { Look::Tinted(Token::Red) } else { look },
        );
        if is_wrong {
            sketch.rect(card, CARD_CORNER * sketch.em, Style::line(Token::Red, THICK));
            sketch.failure_badge(card.top_right(), BADGE_RADIUS * sketch.em);
        }
    }
}
