//! The same record in four formats, one below the other and to one scale.

use super::bytes::{READABLE_BYTE, draw_byte, draw_piece, span_in};
use super::{above_note, draw_note, items_reached};
use crate::model::record::{Format, Message};
use crate::world::World;
use explainer::words::count;
use sketch::sizes::LINE_HEIGHT;
use sketch::{Em, Place, Sketch, Text, Track};

const MAX_BYTE_HEIGHT: Em = Em(3.4);
const ROOMY_LINE_BYTES: usize = 18;

pub fn draw(sketch: &mut Sketch, world: &World, progress: f32) {
    let [stage, note] = above_note(sketch, sketch.stage());
    let messages = Format::ALL.map(|format| world.message(format));
    let colours = world.field_colours();
    let longest = messages.iter().map(|message| message.bytes.len()).max().unwrap_or(1);
    let written = items_reached(longest, progress);

    // Messages wrap if every byte can then be read. Otherwise each is one bar.
    let gap = sketch.space.large;
    let heading = LINE_HEIGHT * sketch.em + sketch.space.tiny;
    let room = stage.h + gap - messages.len() as f32 * (gap + heading);
    let lines_of =
        |message: &Message, per_line: usize| message.bytes.len().div_ceil(per_line).max(1);
    let line_height = |per_line| {
        room / messages.iter().map(|message| lines_of(message, per_line)).sum::<usize>() as f32
    };
    let readable = ((stage.w / (READABLE_BYTE * sketch.em)) as usize).clamp(1, longest);
    let wraps = [readable.min(ROOMY_LINE_BYTES), readable];
    let per_line =
        wraps.into_iter().find(|bytes| line_height(*bytes) >= heading).unwrap_or(longest);
    let height = line_height(per_line).max(0.0).min(MAX_BYTE_HEIGHT * sketch.em);
    let tracks = messages
        .each_ref()
        .map(|message| Track::fixed(heading + height * lines_of(message, per_line) as f32));

    for (message, lane) in messages.iter().zip(stage.rows(gap, tracks)) {
        let (title, body) = lane.split_top(heading);
        let length = message.bytes.len();
        let size =
            count(length.min(written), "byte") + if written < length { " so far" } else { "" };
        sketch.label(
            Text::name(&format!("{}: {size}", message.format.name())),
            Place::left_in(title),
        );
        let lines = body.grid(1, lines_of(message, per_line), sketch.space.tiny);
        for piece in &message.pieces {
            if per_line == longest {
                draw_piece(
                    sketch,
                    span_in(body, &piece.bytes, longest),
                    message,
                    piece,
                    written,
                    &colours,
                );
                continue;
            }

            for offset in piece.bytes.clone().filter(|offset| *offset < written) {
                let cell = lines.cell(offset / per_line).column(offset % per_line, per_line);
                draw_byte(sketch, cell, message, piece, offset, &colours);
            }
        }
    }
    draw_note(sketch, world, note, None);
}
