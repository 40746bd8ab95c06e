//! One sale in one format: each field beside its bytes, and below them the bits of the price.

use super::bytes::draw_piece;
use super::{items_reached, mark_subject};
use crate::model::record::{Field, Format, Message, Piece, Role, Value};
use crate::model::varint::{Cursor, MORE};
use crate::model::versions::Meaning;
use crate::subjects::{SubjectKind, colour_of};
use crate::words::shown;
use crate::world::World;
use draw::scene::Token;
use explainer::words::{count, number};
use sketch::sizes::{CARD_CORNER, HAIRLINE, LINE_HEIGHT, THIN};
use sketch::{Area, Em, Look, Place, Size, Sketch, Style, Text, Track, faded, tint};

const CARD_WIDTH: Em = Em(8.0);
const NARROW_CARD_WIDTH: Em = Em(5.2);
const MAX_BYTE_WIDTH: Em = Em(3.6);
const MAX_BITS_WIDTH: Em = Em(13.0);
const PRICE: usize = Meaning::Price as usize;
/// Longer numbers are not written out as a sum.
const MAX_SUM_LENGTH: usize = 3;

pub fn draw(sketch: &mut Sketch, world: &World, progress: f32) {
    let format = world.settings.format;
    let fields = world.record();
    let colours = world.field_colours();
    let message = world.message(format);
    let written = items_reached(message.bytes.len(), progress);
    let bits =
        sketch.lines(if sketch.size == Size::Desk { 4 } else { 3 }).only_if(format != Format::Json);
    let [title, body, bits] =
        sketch.stage().rows(sketch.space.large, [sketch.lines(1), Track::rest(), bits]);
    let card_width =
        if sketch.size == Size::Phone { NARROW_CARD_WIDTH } else { CARD_WIDTH } * sketch.em;
    let [cards, lanes] = body.columns(sketch.space.huge, [Track::fixed(card_width), Track::rest()]);
    sketch.label(Text::name("One sale"), Place::left_in(title));
    let extent = if written < message.bytes.len() { "so far" } else { "in all" };
    sketch.label(
        Text::name(&format!("{}: {} {extent}", format.name(), count(written, "byte"))),
        Place::left_in(lanes.in_row(title)),
    );

    // An opening mark stands with the first field, and a closing one with the last.
    let row_of =
        |piece: &Piece| piece.field.unwrap_or(if piece.bytes.start == 0 { 0 } else { PRICE });
    let pieces_in = |row| message.pieces.iter().filter(move |piece| row_of(piece) == row);
    let longest = (0..fields.len())
        .map(|row| pieces_in(row).map(|piece| piece.bytes.len()).sum::<usize>())
        .max();
    let byte_width = (lanes.w / longest.unwrap_or(1) as f32).min(MAX_BYTE_WIDTH * sketch.em);
    for (index, field) in fields.iter().enumerate() {
        let byte_height = Track::rest().at_most(MAX_BYTE_WIDTH * sketch.em);
        let [mut lane, captions] =
            lanes.row(index, fields.len()).rows(sketch.space.tiny, [byte_height, sketch.lines(1)]);
        let card = cards.in_row(lane);
        draw_written_field(sketch, world, card, field, index);
        let gap = sketch.space.small;
        sketch.arrow(
            card.right_middle().right(gap),
            lane.left_middle().left(gap),
            Style::line(colours[index], THIN),
        );
        if world.has_ended && message.span_of(index).is_none() {
            sketch.label(
                Text::soft("not written: the reader assumes it").or("not written"),
                Place::left_in(lane),
            );
        }

        for piece in pieces_in(index) {
            let (area, rest) = lane.split_left(byte_width * piece.bytes.len() as f32);
            draw_piece(sketch, area, &message, piece, written, &colours);
            if let Some(text) = caption(piece, field, format)
                && piece.bytes.end <= written
            {
                sketch.label(text.optional(), Place::inside(area.in_row(captions)));
            }
            lane = rest;
        }

        if format.has_field_numbers()
            && message.span_of(index).is_some_and(|span| span.end <= written)
        {
            let kind = if matches!(field.value, Value::Text(_)) { "a text" } else { "a number" };
            // Thrift counts from the field before.
            let which = if format == Format::Thrift {
                "next field".into()
            } else {
                format!("field {}", field.number)
            };
            let text = Text::soft(&format!("the tag says: {which}, {kind}")).optional();
            sketch.label(text, Place::left_in(lane.padded(sketch.space.large, 0.0)));
        }
    }

    if world.has_ended {
        draw_bits(sketch, bits, &message, world.sale.price);
    }
}

/// A field of the writer. A click on the price changes it.
pub fn draw_written_field(
    sketch: &mut Sketch,
    world: &World,
    card: Area,
    field: &Field,
    index: usize,
) {
    let colour = world.field_colours()[index];
    mark_subject(sketch, world, card, SubjectKind::Field, index);
    if colour == colour_of(Meaning::Price) {
        let button = world.price_button();
        sketch.action_button(card, &button.label, &button.act);
    }
    draw_field(
        sketch,
        card,
        field,
        world.settings.format,
        &shown(&field.value),
        Look::Tinted(colour),
    );
}

pub fn draw_field(
    sketch: &mut Sketch,
    card: Area,
    field: &Field,
    format: Format,
    value: &str,
    look: Look,
) {
    sketch.rect(card, CARD_CORNER * sketch.em, look.style());
    let name = if format.has_field_numbers() {
        format!("{}: {}", field.number, field.name)
    } else {
        field.name.clone()
    };
    let value = sketch.clipped(Text::name(value), card.w);
    sketch.label(Text::new(&name).small().over(value), Place::at(card.middle()));
}

fn caption(piece: &Piece, field: &Field, format: Format) -> Option<Text> {
    Some(match (piece.role, &field.value) {
        (Role::Name, _) => Text::soft("name"),
        (Role::Tag, _) => Text::soft("tag"),
        (Role::Length, _) => Text::soft("length").or("len"),
        (Role::Number, value) => Text::soft(&format!("= {}", shown(value))).or(&shown(value)),
        (Role::Letters, Value::Text(_)) => Text::soft("letters"),
        (Role::Letters, _) => Text::soft("digits"),
        (Role::Mark, _) if format == Format::Thrift => Text::soft("stop"),
        (Role::Mark, _) => return None,
    })
}

/// The price’s bytes as bits, and how they add up.
fn draw_bits(sketch: &mut Sketch, area: Area, message: &Message, price: i64) {
    let Some(piece) = message
        .pieces
        .iter()
        .find(|piece| piece.field == Some(PRICE) && piece.role == Role::Number)
    else {
        return;
    };
    let bytes = &message.bytes[piece.bytes.clone()];
    let (title, rest) = area.split_top(LINE_HEIGHT * sketch.em);
    let (row, sum) = rest.split_bottom(LINE_HEIGHT * sketch.em);
    let about =
        Text::soft("a grey 1 says that another byte follows").or("grey 1: another byte follows");
    sketch.label(Text::name("The price in bits:").then(about), Place::left_in(title));
    let row = row
        .flattened_to(super::QUERY_HEIGHT * sketch.em)
        .left_part(MAX_BITS_WIDTH * sketch.em * bytes.len() as f32);
    for (byte, cell) in bytes.iter().zip(row.grid(bytes.len(), 1, sketch.space.medium).cells()) {
        for (place, bit) in cell.grid(u8::BITS as usize, 1, HAIRLINE).cells().enumerate() {
            let is_set = (byte << place) & MORE != 0;
            let colour = if place == 0 { Token::Soft } else { colour_of(Meaning::Price) };
            sketch.rect(
                bit,
                THIN,
                Style::filled(if is_set { faded(colour) } else { tint(colour) }),
            );
            if bytes.len() <= MAX_SUM_LENGTH {
                sketch.label(
                    Text::new(if is_set { "1" } else { "0" }).small().optional(),
                    Place::inside(bit),
                );
            }
        }
    }

    sketch.label(
        Text::new(&sum_in_words(bytes, price, message.format)).shrinking(),
        Place::left_in(sum),
    );
}

fn sum_in_words(bytes: &[u8], price: i64, format: Format) -> String {
    if format == Format::Protobuf && price < 0 {
        return format!("All 64 bits need {}, and the tag one more.", count(bytes.len(), "byte"));
    }
    let mut words = number(Cursor { bytes, at: 0 }.unsigned().unwrap_or(0));
    if (2..=MAX_SUM_LENGTH).contains(&bytes.len()) {
        let term = |(place, byte): (usize, &u8)| match place {
            0 => number(byte & !MORE),
            _ => format!("{} × {}", byte & !MORE, number(1 << (7 * place))),
        };
        let terms: Vec<_> = bytes.iter().enumerate().map(term).collect();
        words = format!("{} = {words}", terms.join(" + "));
    }

    if format == Format::Protobuf {
        words
    } else {
        format!("{words}, zigzag for {}", number(price))
    }
}
