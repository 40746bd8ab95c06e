//! A bar chart of the job's time with more and more workers, up to the chosen number. Each bar is
//! split into work and the overhead of starting tasks. A dashed line is the time of one machine.

use crate::run::Run;

use draw::scene::Token;
use explainer::words::{duration, number, quantity};
use sim::{Micros, SECOND};
use sketch::sizes::{HAIRLINE, THIN};
use sketch::{Area, Key, Place, Sketch, Style, Text, Track, WIRE, faded};

const BAR_SHARE: f32 = 0.7;

pub fn draw(sketch: &mut Sketch, area: Area, run: &Run) {
    let line = sketch.lines(1);
    let [title, legend, _, plot, names, unit] =
        area.rows(sketch.space.tiny, [line, sketch.lines(2), line, Track::rest(), line, line]);
    let alone = Style::line(Token::Ink, THIN).dashed();
    sketch.label(Text::name("Seconds for the whole job"), Place::left_in(title));
    let keys = vec![
        Key::square(Text::soft("working"), Style::filled(Token::Blue)),
        Key::square(
            Text::soft("added by starting tasks").or("starting tasks"),
            Style::filled(Token::Orange),
        ),
        Key::line(
            Text::soft(&format!("one machine alone: {}", duration(run.time_alone())))
                .or("one machine"),
            alone,
        ),
    ];
    sketch.legend(legend, keys);
    sketch.label(Text::soft("workers"), Place::inside(unit));

    let timings = run.timings();
    let shown =
        &timings[..timings.partition_point(|timing| timing.workers <= run.settings.workers)];
    let longest = shown.iter().map(|timing| timing.total).fold(run.time_alone(), Micros::max);
    let height = |time: Micros| plot.h * time as f32 / longest as f32;
    for (index, timing) in timings.iter().enumerate() {
        let column = plot.column(index, timings.len());
        let is_chosen = index + 1 == shown.len();
        let text = if is_chosen { Text::name } else { Text::soft };
        sketch.label(text(&number(timing.workers)), Place::at(column.in_row(names).middle()));
        if index >= shown.len() {
            continue;
        }
        let bar = column.narrowed_to(BAR_SHARE * column.w).bottom_part(height(timing.total));

        let (starting, working) = bar.split_bottom(height(timing.working));
        for (part, colour) in [(starting, Token::Orange), (working, Token::Blue)] {
            sketch.rect(
                part,
                0.0,
                Style::filled(if is_chosen { colour.into() } else { faded(colour) }),
            );
        }
        let seconds = quantity(timing.total as f64 / SECOND as f64);
        sketch.label(text(&seconds).optional_if(!is_chosen), Place::above(bar));
    }

    sketch.line(plot.bottom_left(), plot.bottom_right(), Style::line(WIRE, HAIRLINE));
    let level = plot.bottom_part(height(run.time_alone()));
    sketch.line_behind_labels(level.top_left(), level.top_right(), alone);
}
