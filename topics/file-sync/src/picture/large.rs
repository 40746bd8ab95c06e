//! The pictures of a large file. `draw_uploads` has a strip of the file for each method, in which
//! what must be uploaded is orange. `draw_sizes` has a bar for the size of each chunk.

use super::pieces::NEW;
use crate::model::delta::Delta;
use crate::run::large::Large;
use crate::subjects::method;
use draw::scene::Token;
use explainer::words::{bytes, count, number};
use sketch::sizes::{HAIRLINE, MEDIUM};
use sketch::{Area, Em, Key, Look, Place, Sketch, Style, Text, Track, WIRE, faded, tint};
use std::ops::Range;

const MAX_STRIP_HEIGHT: Em = Em(3.2);
const EDIT_MARK: Em = Em(0.6);
/// Narrower chunks are drawn without their cuts.
const MIN_CHUNK_WIDTH_PX: f32 = 2.5;
const AIM_WIDTH: Em = Em(2.8);
const BAR_SHARE: f32 = 0.75;
const MOST_BARS: usize = 400;

/// The part of a strip that some bytes of the file take. It is never too thin to be seen.
fn span(strip: Area, bytes: &Range<usize>, length: usize) -> Area {
    let scale = strip.w / length.max(1) as f32;
    Area {
        x: strip.x + bytes.start as f32 * scale,
        w: (bytes.len() as f32 * scale).max(HAIRLINE),
        ..strip
    }
}

/// The reader's old version, and an empty place for the new one.
pub fn draw_waiting(sketch: &mut Sketch, room: Area, large: &Large) {
    let stored = format!("{}, on the server", count(large.length, "byte"));
    let steps = [
        ("1. Your old version", stored.as_str(), Look::Tinted(Token::Blue)),
        (
            "2. Your new version",
            "Choose it under “Your data”, in the top menu",
            Look::Ghost(Token::Soft),
        ),
    ];

    let rows = room.grid(1, steps.len(), sketch.space.large);
    for (index, (name, state, look)) in steps.into_iter().enumerate() {
        let [head, area] =
            rows.cell(index).rows(sketch.space.tiny, [sketch.lines(1), Track::rest()]);
        sketch.label(Text::name(name), Place::left_in(head));
        sketch.card(area, 0.0, look);
        sketch.label(Text::new(state), Place::inside(area));
    }
}

/// `progress` says how much of the last shown strip is drawn.
pub fn draw_uploads(sketch: &mut Sketch, room: Area, large: &Large, progress: f32) {
    let tracks =
        [sketch.lines(1), Track::fixed(EDIT_MARK * sketch.em), Track::rest(), sketch.lines(1)];
    let [title, marks, rows, legend] = room.rows(sketch.space.small, tracks);
    sketch.label(Text::name(&large.title).shrinking(), Place::left_in(title));
    let mut keys = vec![
        Key::square(Text::soft("uploaded data"), Style::filled(NEW)),
        Key::square(
            Text::soft("already on the server").or("on the server"),
            Look::Tinted(Token::Blue).style(),
        ),
    ];
    if !large.edits.is_empty() {
        sketch.line(marks.left_middle(), marks.right_middle(), Style::line(WIRE, HAIRLINE));
        sketch.dots(
            large.edits.iter().map(|edit| span(marks, edit, large.length).middle()),
            marks.h / 3.0,
            Token::Ink,
        );
        keys.push(Key::dot(Text::soft("edit"), Style::filled(Token::Ink)));
    }

    sketch.legend(legend, keys);
    let rows = rows.grid(1, large.outcomes.len(), sketch.space.small);
    for (index, outcome) in large.outcomes.iter().enumerate() {
        let tracks = [sketch.lines(1), Track::rest().at_most(MAX_STRIP_HEIGHT * sketch.em)];
        let [head, area] = rows.cell(index).rows(sketch.space.tiny, tracks);
        sketch.hit_area(area, method(index), outcome.name);
        sketch.label(Text::name(outcome.name), Place::left_in(head));
        if index >= large.shown {
            sketch.card(area, 0.0, Look::Ghost(Token::Soft));
        } else {
            let delta = &outcome.delta;
            draw_strip(
                sketch,
                area,
                delta,
                large.length,
                if index + 1 == large.shown { progress } else { 1.0 },
            );

            let [total, hashes] =
                [delta.total_bytes(), delta.hash_bytes].map(|size| bytes(size as u64));
            let text = Text::name(&total).then(
                Text::soft(&format!("including {hashes} of hashes"))
                    .or(&format!("({hashes} are hashes)")),
            );
            sketch.label(text, Place::right_in(head));
        }
    }
}

fn draw_strip(sketch: &mut Sketch, area: Area, delta: &Delta, length: usize, progress: f32) {
    let done = area.left_part(area.w * progress);
    sketch.rect(done, 0.0, Style::filled(tint(Token::Blue)).outlined(Token::Soft, HAIRLINE));
    // Uploads that touch become one shape, so that a file has no more shapes than the strip has
    // pixels.
    let mut runs: Vec<Area> = Vec::new();
    for next in delta
        .uploads()
        .map(|piece| span(area, &piece.bytes, length))
        .filter(|upload| upload.x < done.right())
    {
        match runs.last_mut() {
            Some(last) if next.x <= last.right() + HAIRLINE / 2.0 => *last = last.union(next),
            _ => runs.push(next),
        }
    }

    for run in runs {
        sketch.rect(run, 0.0, Style::filled(NEW));
    }
    if delta.pieces.len() as f32 * MIN_CHUNK_WIDTH_PX <= area.w {
        for piece in delta.pieces.iter().skip(1).map(|piece| span(area, &piece.bytes, length)) {
            if piece.x < done.right() && piece.w > MEDIUM {
                sketch.line(
                    piece.top_left(),
                    piece.bottom_left(),
                    Style::line(Token::Card, HAIRLINE),
                );
            }
        }
    }
}

/// `aim` is the size in bytes that both rules aim at.
pub fn draw_sizes(sketch: &mut Sketch, room: Area, large: &Large, aim: usize) {
    let highest = large.outcomes.iter().map(|outcome| outcome.extremes().1).fold(aim, usize::max);
    let rows = room.grid(1, large.outcomes.len(), sketch.space.large);
    for (index, outcome) in large.outcomes.iter().enumerate() {
        let [head, plot] =
            rows.cell(index).rows(sketch.space.small, [sketch.lines(1), Track::rest()]);
        let (gutter, plot) = plot.split_left(AIM_WIDTH * sketch.em);
        sketch.hit_area(plot, method(index), outcome.name);
        sketch.label(Text::name(outcome.name), Place::left_in(head));
        sketch.line(plot.bottom_left(), plot.bottom_right(), Style::line(WIRE, HAIRLINE));
        if index >= large.shown {
            continue;
        }

        let (smallest, largest) = outcome.extremes();
        let range = format!("chunks of {} to {}", number(smallest), count(largest, "byte"));
        sketch.label(Text::new(&range), Place::right_in(head));
        let sizes: Vec<_> = outcome.sizes().take(MOST_BARS).collect();
        for (at, size) in sizes.iter().enumerate() {
            let column = plot.column(at, sizes.len());
            let bar = column
                .narrowed_to(column.w * BAR_SHARE)
                .bottom_part((plot.h * *size as f32 / highest as f32).max(MEDIUM));
            let is_extreme = [smallest, largest].contains(size);
            sketch.rect(
                bar,
                0.0,
                Style::filled(if is_extreme { Token::Ink.into() } else { faded(Token::Blue) }),
            );
        }

        let aimed = plot.bottom_part(plot.h * aim as f32 / highest as f32);
        sketch.line(
            aimed.top_left(),
            aimed.top_right(),
            Style::line(Token::Ink, HAIRLINE).dashed(),
        );
        sketch.label(Text::soft("aim").optional(), Place::at(gutter.in_row(aimed).top_middle()));
    }
}
