//! The tries of a crowd over time: each is a dot, heaped up at the moment at which it was sent.

use super::{Lane, load, timeline};
use crate::records::Story;
use draw::scene::Token;
use explainer::words::{number, seconds};
use flow::Outcome;
use sketch::sizes::{HAIRLINE, THIN};
use sketch::{Area, FAULT_SHADE, Place, Point, Sketch, Style, Text, TimeScale, WIRE};

const HEAPS: usize = 20;
/// Tries that have succeeded, are under way, and have failed, from the bottom up.
const COLOURS: [Token; 3] = [Token::Green, Token::Soft, Token::Red];
const MOST_ABREAST: usize = 12;
/// The share of its room that a heap or a dot fills.
const FILL: f32 = 0.86;
const TOTALS_SCALE: f32 = 1.25;

type Heap = [usize; COLOURS.len()];

/// Returns the top of the second heap, where a note may point.
pub fn draw(sketch: &mut Sketch, area: Area, lane: Lane) -> Option<Point> {
    let plot = area.padded(sketch.space.medium, 0.0);
    let axis = time_scale(plot, lane);
    for band in load::faults(lane) {
        sketch.rect(axis.during(band.from, band.until, plot), 0.0, Style::filled(FAULT_SHADE));
    }
    sketch.line(plot.bottom_left(), plot.bottom_right(), Style::line(WIRE, HAIRLINE));
    sketch.time_axis(axis);
    let heaps = count_tries(axis, lane);
    let largest = heaps.iter().map(|heap| heap.iter().sum()).fold(1, usize::max);
    let pitch = |abreast: usize| {
        (FILL * plot.w / (HEAPS * abreast) as f32).min(plot.h / largest.div_ceil(abreast) as f32)
    };
    let abreast = (1..=MOST_ABREAST)
        .fold(1, |best, next| if pitch(next) > pitch(best) { next } else { best });
    let mut tops = Vec::new();
    for (index, heap) in heaps.into_iter().enumerate().filter(|(_, heap)| *heap != Heap::default())
    {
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
    let [good, _, failed] =
        [0, 1, 2].map(|kind| heaps.iter().map(|heap| heap[kind]).sum::<usize>());
    let totals =
        total(failed, " attempts failed", Token::Red).over(total(good, " succeeded", Token::Green));
    sketch.label(totals.shrinking(), Place::aligned_in(plot, 1.0, 0.0));
    tops.get(1).or(tops.first()).copied()
}

fn stories(lane: Lane<'_>) -> impl Iterator<Item = &Story> {
    lane.calls.records.clients.all().iter().flat_map(|client| &client.stories)
}

/// The time line's scale, without its empty ends.
fn time_scale(plot: Area, lane: Lane) -> TimeScale {
    let whole = timeline::time_scale(plot, lane);
    let length = whole.to - whole.from;
    let sent = || stories(lane).flat_map(|story| &story.tries).map(|attempt| attempt.sent);
    let Some(from) = sent().min().filter(|first| *first >= whole.from) else { return whole };
    TimeScale { plot, from, to: sent().fold(from + length / 2, u64::max) + length / HEAPS as u64 }
}

/// Arrows for some long waits, each ending above the heap of its retry. Clients that wait together
/// share one.
fn draw_waits(sketch: &mut Sketch, axis: TimeScale, lane: Lane, tops: &[Point]) {
    const ROWS: usize = 9;
    const FREE_ROWS: std::ops::Range<usize> = 3..8;
    let long = (axis.to - axis.from) / 6;
    let mut waits: Vec<(u64, u64)> = Vec::new();
    for story in stories(lane) {
        for (one, next) in story.tries.iter().zip(story.tries.iter().skip(1)) {
            let is_long = one.sent > axis.from + long && next.sent > one.sent + long;
            if is_long && waits.len() < FREE_ROWS.len() && !waits.contains(&(one.sent, next.sent)) {
                let earlier = waits.iter().filter(|(_, until)| *until < next.sent).count();
                waits.insert(earlier, (one.sent, next.sent));
            }
        }
    }
    for (row, (from, until)) in FREE_ROWS.rev().zip(waits) {
        let span = axis.during(from, until, axis.plot.row(row, ROWS));
        let column = axis.plot.column(heap_at(axis, until).unwrap_or(0), HEAPS);
        let Some(&retry) = tops.iter().find(|top| top.x >= column.x) else { continue };
        let x = retry.x - span.w;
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

fn heap_at(axis: TimeScale, time: u64) -> Option<usize> {
    let step = ((axis.to - axis.from) / HEAPS as u64).max(1);
    time.checked_sub(axis.from).map(|since| (since / step) as usize)
}

fn count_tries(axis: TimeScale, lane: Lane) -> [Heap; HEAPS] {
    let mut heaps = [Heap::default(); HEAPS];
    for attempt in stories(lane).flat_map(|story| &story.tries) {
        let index = heap_at(axis, attempt.sent);
        let Some([good, running, failed]) = index.and_then(|index| heaps.get_mut(index)) else {
            continue;
        };
        match attempt.ended {
            Some((_, Outcome::Good)) => *good += 1,
            Some(_) => *failed += 1,
            None => *running += 1,
        }
    }
    heaps
}

/// Returns the heap's top.
fn draw_heap(sketch: &mut Sketch, foot: Point, heap: Heap, abreast: usize, pitch: f32) -> Point {
    let place = |dot: usize| {
        foot.right(pitch * ((dot % abreast) as f32 + 0.5))
            .up(pitch * ((dot / abreast) as f32 + 0.5))
    };
    let mut below = 0;
    for (count, colour) in heap.into_iter().zip(COLOURS) {
        sketch.dots(
            (below..below + count).map(place).collect::<Vec<_>>(),
            FILL * pitch / 2.0,
            colour,
        );
        below += count;
    }
    place(below.saturating_sub(1)).up(pitch / 2.0)
}
