//! A histogram of when a crowd of clients sent their attempts. Each attempt is a dot, coloured by
//! its outcome, and the dots of one time interval form a *heap*. Retries without jitter show up as
//! a few tall heaps.

use super::{Lane, load, timeline};
use crate::records::RequestHistory;
use draw::scene::Token;
use explainer::words::{number, seconds};
use flow::Outcome;
use sketch::sizes::{HAIRLINE, THIN};
use sketch::{Area, FAULT_SHADE, Place, Point, Sketch, Style, Text, TimeScale, WIRE};

const HEAPS: usize = 20;
/// The most dots side by side in one heap.
const MOST_ABREAST: usize = 12;
/// The share of its room that a heap or a dot fills.
const FILL: f32 = 0.86;
const TOTALS_SCALE: f32 = 1.25;

/// The attempts that were sent in one interval, by their outcome.
#[derive(Clone, Copy, Default)]
struct Heap {
    succeeded: usize,
    running: usize,
    failed: usize,
}

impl Heap {
    fn total(&self) -> usize {
        self.succeeded + self.running + self.failed
    }
}

/// Returns the top of the second heap, where a note may point.
pub fn draw(sketch: &mut Sketch, area: Area, lane: Lane) -> Option<Point> {
    let plot = area.padded(sketch.space.medium, 0.0);
    let axis = time_scale(plot, lane);
    for band in load::faults(lane) {
        sketch.rect(axis.during(band.from, band.until, plot), 0.0, Style::filled(FAULT_SHADE));
    }
    sketch.line(plot.bottom_left(), plot.bottom_right(), Style::line(WIRE, HAIRLINE));
    sketch.time_axis(axis);

    let heaps = count_attempts(axis, lane);
    let largest = heaps.iter().map(Heap::total).fold(1, usize::max);

    // Choose how many dots are side by side, so that they are as large as possible. `pitch` is the
    // distance between two dots.
    let pitch = |abreast: usize| {
        (FILL * plot.w / (HEAPS * abreast) as f32).min(plot.h / largest.div_ceil(abreast) as f32)
    };
    let abreast = (1..=MOST_ABREAST)
        .fold(1, |best, next| if pitch(next) > pitch(best) { next } else { best });

    let mut tops = Vec::new();
    for (index, heap) in heaps.into_iter().enumerate().filter(|(_, heap)| heap.total() > 0) {
        tops.push(draw_heap(
            sketch,
            plot.column(index, HEAPS).bottom_left().up(THIN),
            heap,
            abreast,
            pitch(abreast),
        ));
    }
    if lane.is_manual() {
        draw_waits(sketch, axis, lane, &tops);
    }

    let total =
        |count, words, ink| Text::name(&(number(count) + words)).scaled(TOTALS_SCALE).ink(ink);
    let good: usize = heaps.iter().map(|heap| heap.succeeded).sum();
    let failed: usize = heaps.iter().map(|heap| heap.failed).sum();
    let totals =
        total(failed, " attempts failed", Token::Red).over(total(good, " succeeded", Token::Green));
    sketch.label(totals.shrinking(), Place::aligned_in(plot, 1.0, 0.0));
    tops.get(1).or(tops.first()).copied()
}

fn histories(lane: Lane<'_>) -> impl Iterator<Item = &RequestHistory> {
    lane.calls.records.clients.all().iter().flat_map(|client| &client.histories)
}

/// The time line's scale, without its empty ends.
fn time_scale(plot: Area, lane: Lane) -> TimeScale {
    let whole = timeline::time_scale(plot, lane);
    let length = whole.to - whole.from;
    let sent = || histories(lane).flat_map(|history| &history.attempts).map(|attempt| attempt.sent);
    let Some(from) = sent().min().filter(|first| *first >= whole.from) else { return whole };
    TimeScale { plot, from, to: sent().fold(from + length / 2, u64::max) + length / HEAPS as u64 }
}

/// Arrows for some long waits, each ending above the heap of its retry. Clients that wait together
/// share one.
fn draw_waits(sketch: &mut Sketch, axis: TimeScale, lane: Lane, tops: &[Point]) {
    /// The plot is divided into this many rows, of which these may hold an arrow.
    const ROWS: usize = 9;
    const FREE_ROWS: std::ops::Range<usize> = 3..8;

    let waits = long_waits(lane, axis, FREE_ROWS.len());
    for (row, (from, until)) in FREE_ROWS.rev().zip(waits) {
        let span = axis.during(from, until, axis.plot.row(row, ROWS));
        let column = axis.plot.column(heap_at(axis, until).unwrap_or(0), HEAPS);
        let Some(&retry) = tops.iter().find(|top| top.x >= column.x) else { continue };
        let x = retry.x - span.w;

        // Lift the arrow over the heaps that it passes.
        let passed = tops.iter().filter(|top| (x - column.w..=retry.x).contains(&top.x));
        let y = passed.fold(span.y, |y, top| y.min(top.y - sketch.space.medium));
        let gap = Area { x, y, ..span };
        sketch.line(gap.top_right(), retry, Style::line(WIRE, HAIRLINE).dashed());
        let wait = seconds(until - from);
        sketch.arrow(gap.top_left(), gap.top_right(), Style::line(Token::Ink, THIN));
        let text = Text::new(&format!("wait {wait}")).or(&wait).small().optional();
        sketch.label(text, Place::above(gap).within(gap.w));
    }
}

/// Up to `most` distinct long waits between two attempts, as (from, until), ordered by their ends.
fn long_waits(lane: Lane, axis: TimeScale, most: usize) -> Vec<(u64, u64)> {
    let long = (axis.to - axis.from) / 6;
    let mut waits: Vec<(u64, u64)> = Vec::new();
    for history in histories(lane) {
        for (attempt, next) in history.attempts.iter().zip(history.attempts.iter().skip(1)) {
            let wait = (attempt.sent, next.sent);
            let is_long = attempt.sent > axis.from + long && next.sent > attempt.sent + long;
            if is_long && waits.len() < most && !waits.contains(&wait) {
                let earlier = waits.iter().filter(|(_, until)| *until < next.sent).count();
                waits.insert(earlier, wait);
            }
        }
    }
    waits
}

/// The index of the heap for a moment. `None` if it is before the axis begins.
fn heap_at(axis: TimeScale, time: u64) -> Option<usize> {
    let step = ((axis.to - axis.from) / HEAPS as u64).max(1);
    time.checked_sub(axis.from).map(|since| (since / step) as usize)
}

fn count_attempts(axis: TimeScale, lane: Lane) -> [Heap; HEAPS] {
    let mut heaps = [Heap::default(); HEAPS];
    for attempt in histories(lane).flat_map(|history| &history.attempts) {
        let index = heap_at(axis, attempt.sent);
        let Some(heap) = index.and_then(|index| heaps.get_mut(index)) else {
            continue;
        };
        match attempt.ended {
            Some((_, Outcome::Good)) => heap.succeeded += 1,
            Some(_) => heap.failed += 1,
            None => heap.running += 1,
        }
    }
    heaps
}

/// Piles up a heap's dots from its lower left corner, `foot`. Returns the heap's top.
fn draw_heap(sketch: &mut Sketch, foot: Point, heap: Heap, abreast: usize, pitch: f32) -> Point {
    let place = |dot: usize| {
        foot.right(pitch * ((dot % abreast) as f32 + 0.5))
            .up(pitch * ((dot / abreast) as f32 + 0.5))
    };
    let mut below = 0;
    let layers =
        [(heap.succeeded, Token::Green), (heap.running, Token::Soft), (heap.failed, Token::Red)];
    for (count, colour) in layers {
        sketch.dots(
            (below..below + count).map(place).collect::<Vec<_>>(),
            FILL * pitch / 2.0,
            colour,
        );
        below += count;
    }
    place(below.saturating_sub(1)).up(pitch / 2.0)
}
