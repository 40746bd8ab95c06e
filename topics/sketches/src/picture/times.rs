//! The number line of response times, which the sketches of percentiles share.

use super::Stage;
use super::parts::{BAR_CORNER, QUIET, between_levels, slim};
use draw::scene::Token;
use explainer::words::number;
use sketch::sizes::THIN;
use sketch::{Area, Place, Point, Sketch, Style, Text, WIRE};

const BINS: usize = 50;

/// The end of the number line in ms: a round number above nearly all times. Each bin is a whole
/// number of ms wide.
pub fn range(stage: &Stage, estimate: u32) -> u32 {
    let needed = stage.now.truth.time_at(992).max(estimate);
    let least = if needed < 100 && stage.now.truth.total() > 100 { 50 } else { 250 };
    let round = [10, 100, 1_000, 10_000]
        .into_iter()
        .flat_map(|decade| [5 * decade, 10 * decade, 25 * decade]);
    round.filter(|end| *end >= least).find(|end| *end >= needed).unwrap_or(needed)
}

/// The number line, from 0 to `end` ms.
pub struct Axis {
    /// The row under the line, which holds its numbers.
    pub row: Area,
    pub end: u32,
}

impl Axis {
    /// A time on the line.
    pub fn at(&self, ms: f32) -> Point {
        self.row.point((ms / self.end as f32).clamp(0.0, 1.0), 0.0)
    }

    /// The upright line through a row at a time.
    pub fn across(&self, ms: f32, row: Area) -> Area {
        Area::from(self.at(ms)).in_row(row)
    }
}

/// The pile of all times, on the number line.
pub fn draw_times(sketch: &mut Sketch, stage: &Stage, pile: Area, axis: &Axis) {
    const LEAST_TOP: u32 = 6;
    const STEPS: u32 = 5;
    let mut bins = [0; BINS];
    for (time, count) in stage.now.truth.times().iter().enumerate() {
        bins[(time * BINS / axis.end as usize).min(BINS - 1)] += count;
    }

    let unit =
        (pile.h - sketch.space.large).max(1.0) / bins.into_iter().fold(LEAST_TOP, u32::max) as f32;
    for (bin, count) in bins.into_iter().enumerate().filter(|(_, count)| *count > 0) {
        sketch.rect(
            between_levels(slim(pile.column(bin, BINS)), unit, 0.0..count as f32),
            BAR_CORNER,
            Style::filled(QUIET),
        );
    }

    sketch.line(pile.bottom_left(), pile.bottom_right(), Style::line(WIRE, THIN));
    sketch.label(
        Text::soft(&(number(axis.end) + " ms +")).optional(),
        Place::ending_at(axis.row.right_middle()),
    );
    for tick in (0..STEPS).map(|step| axis.end * step / STEPS) {
        sketch.label(
            Text::soft(&number(tick)).optional(),
            Place::at(axis.across(tick as f32, axis.row).middle()),
        );
    }
}

/// A dashed line at the true value through some rows, with its label at their foot.
pub fn draw_truth(sketch: &mut Sketch, stage: &Stage, axis: &Axis, rows: [Area; 2], foot: Area) {
    if stage.now.truth.total() == 0 {
        return;
    }
    let Some(reading) = stage.now.reading() else { return };
    for line in rows.map(|row| axis.across(reading.truth as f32, row)) {
        sketch.line(
            line.top_middle(),
            line.bottom_middle(),
            Style::line(Token::Ink, THIN).dashed(),
        );
    }
    let text =
        Text::name(&format!("true {}: {} ms", stage.now.percentile_name(), number(reading.truth)))
            .small();
    let area =
        sketch.area_of(&text, axis.across(reading.truth as f32, foot).middle()).moved_into(foot);
    sketch.label(text, Place::at(area.middle()));
}
