//! Draws a DDSketch as two histograms on one axis of response times: all times above, which the
//! sketch does not keep, and its buckets below. The bucket with the percentile is highlighted.

use super::parts::{BAR_CORNER, CHIP_HEIGHT, between_levels, slim, thread};
use super::times::{Axis, draw_times, draw_truth, range};
use super::{FOLLOWED, Note, OTHERS, Stage};
use crate::experiment::{Phase, size_in_words};
use crate::model::DdSketch;
use explainer::words::number;
use sketch::sizes::HAIRLINE;
use sketch::{Place, Sketch, Style, Text, Track};

const LEAST_TOP: u32 = 4;
/// A bucket that is narrower than this has no gap to its neighbours.
const MIN_WIDTH_WITH_GAP_PX: f32 = 2.0;

pub fn draw(sketch: &mut Sketch, stage: &Stage, buckets: &DdSketch) -> Note {
    let line = sketch.lines(1);
    let numbers = Track::fixed(CHIP_HEIGHT * sketch.em);
    let [truth, pile, numbers, _, bars] =
        stage.area.rows(0.0, [line, Track::share(2.0), numbers, line, Track::share(3.0)]);
    let chosen = buckets.bucket_at(stage.now.settings.percentile);
    let [_, chosen_end] = buckets.limits(chosen);
    let axis = Axis { row: numbers, end: range(stage, chosen_end as u32) };
    let column = |bucket| {
        let [left, right] = buckets.limits(bucket).map(|ms| axis.across(ms as f32, bars));
        let whole = left.union(right);
        if whole.w < MIN_WIDTH_WITH_GAP_PX {
            whole.padded(-HAIRLINE / 2.0, 0.0)
        } else {
            slim(whole)
        }
    };
    stage.side_label(sketch, pile, "all times", "not stored");
    stage.side_label(sketch, bars, "the sketch", &size_in_words(&stage.now.summary));
    draw_times(sketch, stage, pile, &axis);

    let unit = bars.h / buckets.buckets().map(|(_, count)| count).fold(LEAST_TOP, u32::max) as f32;
    for (bucket, count) in buckets.buckets() {
        let bar =
            between_levels(column(bucket), 1.0, 0.0..(unit * count as f32).max(sketch.space.small));
        sketch.rect(
            bar,
            BAR_CORNER,
            Style::filled(if bucket == chosen { OTHERS } else { FOLLOWED }),
        );
        let text = Text::soft(&number(count)).on_patch().optional();
        if sketch.width_of(&text) <= bar.w {
            sketch.label(text, Place::above(bar));
        }
    }
    draw_truth(sketch, stage, &axis, [pile, bars], truth);

    if let Some(focus) = stage.focus.filter(|focus| focus.phase != Phase::Batch) {
        thread(
            sketch,
            stage.origin,
            column(buckets.bucket_of(focus.time)).bottom_middle(),
            stage.reach(),
        );
    }

    // An empty sketch has no note.
    buckets.buckets().next()?;
    let [lower, upper] = buckets.limits(chosen).map(|ms| number(libm::round(ms) as u32));
    let name = stage.now.percentile_name();
    let text = Text::note(&format!("The {name} is in this bucket: {lower} to {upper} ms."));
    Some((text.or(&format!("The {name} is in this bucket.")), column(chosen).bottom_middle()))
}
