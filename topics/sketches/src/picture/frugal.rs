//! Frugal streaming: response times fall on a number line, and each pulls the estimate a little
//! towards itself. The pile of all times above the line is what the sketch does not keep; the
//! estimate's way hangs below.

use super::parts::{CHIP_HEIGHT, chip, thread};
use super::times::{Axis, draw_times, draw_truth, range};
use super::{FOLLOWED, Note, OTHERS, Stage};
use crate::experiment::size_in_words;
use crate::model::{Frugal, Summary};
use draw::motion::lerp;
use draw::scene::Token;
use explainer::words::number;
use sketch::sizes::{MARK_ARM, MEDIUM, THICK, THIN};
use sketch::{Area, Path, Sketch, Style, Text, Track};

const ESTIMATE: Token = OTHERS;

pub fn draw(sketch: &mut Sketch, stage: &Stage, frugal: &Frugal) -> Note {
    let chip_row = Track::fixed(CHIP_HEIGHT * sketch.em);
    let [pile, numbers, marker, trail, foot] = stage
        .area
        .rows(0.0, [Track::share(3.0), chip_row, chip_row, Track::share(2.5), sketch.lines(1)]);
    let axis = Axis { row: numbers, end: range(stage, frugal.estimate() as u32) };
    let old = if let Summary::Frugal(old) = &*stage.before.summary { old.estimate() } else { 0 };
    let estimate = axis.across(lerp(old as f32, frugal.estimate() as f32, stage.motion), numbers);

    stage.side_label(sketch, pile, "all times", "not stored");
    stage.side_label(sketch, marker, "the sketch", &size_in_words(&stage.now.summary));
    stage.side_label(sketch, trail.union(foot), "its past", "oldest below");
    draw_times(sketch, stage, pile, &axis);
    draw_truth(sketch, stage, &axis, [pile, marker.union(trail)], foot);
    draw_past(sketch, stage, trail, &axis);
    let label = draw_estimate(sketch, frugal, estimate, marker);

    let focus = stage.focus?;
    let landing = axis.at(focus.time.into());
    thread(sketch, stage.origin, landing, stage.reach());
    if stage.reach() >= 1.0 {
        sketch.circle(landing, MARK_ARM * sketch.em, Style::filled(FOLLOWED));
    }

    stage.done()?;
    let time = number(focus.time);
    let words = match frugal.estimate() - old {
        0 if i64::from(focus.time) == old => format!("{time} ms is the estimate, so it stays."),
        0 => "The coin says to ignore this response.".into(),
        by if by > 0 => format!("{time} ms is above it, so it moves up by {}.", number(by)),
        by => format!("{time} ms is below it, so it moves down by {}.", number(-by)),
    };
    Some((Text::note(&words), label.bottom_right().left(sketch.em)))
}

/// The estimate's way, with the latest value on top.
fn draw_past(sketch: &mut Sketch, stage: &Stage, trail: Area, axis: &Axis) {
    const FEWEST_TIMES: u32 = 12;
    let total = stage.now.truth.total();
    let way = stage.now.history.iter().map(|sample| {
        let age = total.saturating_sub(sample.items) as f32 / total.max(FEWEST_TIMES) as f32;
        axis.across(sample.time as f32, trail).point(0.0, age)
    });
    sketch.path(&Path::through(way), Style::line(ESTIMATE, MEDIUM));
}

/// A pin on the number line, from which a chip with the sketch's numbers hangs. Returns the chip.
fn draw_estimate(sketch: &mut Sketch, frugal: &Frugal, pin: Area, row: Area) -> Area {
    let step = match frugal.step() {
        Some(step) if step < 1 => format!(", step {} (moves by 1)", number(step)),
        Some(step) => format!(", step {}", number(step)),
        None => String::new(),
    };
    let text = Text::new(&format!("estimate {} ms{step}", number(frugal.estimate()))).small();
    let area = Area::around(pin.in_row(row).middle(), sketch.width_of(&text) + sketch.em, row.h)
        .moved_into(row);
    chip(sketch, area, Some(ESTIMATE), text);
    sketch.line(pin.top_middle(), pin.bottom_middle(), Style::line(ESTIMATE, THICK));
    let radius = MARK_ARM * sketch.em + THIN;
    sketch.circle(
        sketch.disc_inside(pin.top_middle(), radius),
        radius,
        Style::filled(ESTIMATE).outlined(Token::Card, THIN),
    );
    sketch.keep_clear(pin.padded(-THICK, THICK));
    area
}
