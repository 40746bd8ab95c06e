//! Draws calls in series and in parallel as a tracing tool does, with time to the right. The upper
//! panel shows typical requests, and the lower one slow requests. Each has a row for every
//! top-level step (*part*), in which a fan-out has a thin *lane* for each call. A note, a table of
//! percentiles and the assumptions follow below.

use super::waterfall::budget_colour;
use super::{Frame, change, percentiles};
use crate::budget::{Budget, BudgetStatus};
use crate::calls::ASSUMPTIONS;
use crate::legs::Leg;
use crate::model::sample::{Row, Share};
use crate::model::show::part;
use crate::request_times::{self, median, p99};
use crate::subjects::step;
use draw::scene::{Ink, Token};
use sketch::sizes::{HAIRLINE, THIN};
use sketch::{Area, Em, Place, Point, Size, Sketch, Style, Text, Track, faded};
use std::ops::Range;

const THICKEST_CALL: Em = Em(1.3);
const SHORT_NAME_LETTERS: usize = 12;
const MIN_PANEL_HEIGHT: Em = Em(3.6);
/// A fan-out's share of a panel's height, where calls in series have 1.
const FAN_OUT_SHARE: f32 = 4.0;
/// A budget beyond this multiple of p99 would make the calls too short, and gets no line.
const BUDGET_TOO_FAR: f64 = 3.0;
/// The least room for one call: its height in a fan-out, and its width in a series.
const LEAST_CALL_PX: f32 = 2.5;
/// The share of its lane that a call of a fan-out fills.
const LANE_FILL: f32 = 0.7;
/// Shuffles the calls of a fan-out. It is a prime above the number of drawn calls.
const STRIDE: usize = 137;

/// The requests that a panel is about.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Group {
    Typical,
    Slow,
}

impl Group {
    fn colour(self) -> Token {
        match self {
            Group::Typical => Token::Blue,
            Group::Slow => Token::Orange,
        }
    }

    fn share(self, row: &Row) -> Share {
        match self {
            Group::Typical => row.middle,
            Group::Slow => row.slow,
        }
    }
}

struct Trace<'a> {
    frame: Frame<'a>,
    parts: &'a [&'a Leg],
    /// The column of the names. Empty on a phone, where they are written beside the typical bars.
    names: Area,
    plot: Area,
    /// The time at the right end of the plot, in ns.
    end: f64,
    /// The time up to which the bars have grown, in ns.
    now: f64,
}

pub fn draw(sketch: &mut Sketch, area: Area, frame: Frame, parts: &[&Leg]) {
    let world = frame.world;
    let setup = &frame.world.setup;
    let panel = Track::rest().at_least(MIN_PANEL_HEIGHT * sketch.em);
    let is_phone = sketch.size == Size::Phone;
    let note = sketch.note_row(if is_phone { 2 } else { 1 }).optional().only_if(parts.len() > 1);
    let assumptions = sketch.lines(if is_phone { 2 } else { 1 });
    let table = sketch.lines(percentiles::line_count(setup, parts)).optional();
    let [typical, slow, note, table, assumptions] =
        area.rows(sketch.space.medium, [panel, panel, note, table, assumptions]);

    let names: Vec<_> = parts.iter().map(|leg| Text::soft(&leg.arranged_label())).collect();
    let names = sketch.column_for(&names).at_most(area.w / 4.0).only_if(!is_phone);
    let [names, plot] = area.columns(sketch.space.medium, [names, Track::rest()]);
    let slow_ns = setup.outcome().p99;
    let budget = setup
        .path
        .budget
        .map(|(budget, _)| budget)
        .filter(|budget| *budget <= BUDGET_TOO_FAR * slow_ns);
    let end = slow_ns.max(budget.unwrap_or(0.0)).max(world.baseline_end());
    let now = frame.progress().map_or(f64::MAX, |share| slow_ns * f64::from(share));
    let trace = Trace { frame, parts, names, plot, end, now };

    trace.draw_panel(sketch, typical, Group::Typical);
    let targets = trace.draw_panel(sketch, slow, Group::Slow);
    if !note.is_empty() {
        let cause = Text::note(&request_times::cause(world));
        let slowest = request_times::slowest(world)
            .and_then(|line| parts.iter().rposition(|leg| leg.line <= line));
        match slowest.and_then(|index| targets.get(index)) {
            Some(target) => sketch.note(note, cause, *target),
            None => sketch.label(cause, Place::inside(note)),
        }
    }
    if !table.is_empty() {
        percentiles::draw(sketch, table, world, parts);
    }
    sketch.label(Text::soft(ASSUMPTIONS).wrapping(), Place::inside(assumptions));
}

impl Trace<'_> {
    fn x(&self, ns: f64) -> f32 {
        self.plot.x + self.plot.w * (ns / self.end).clamp(0.0, 1.0) as f32
    }

    /// Draws the average request of a group. Returns a point on the last call of each part.
    fn draw_panel(&self, sketch: &mut Sketch, area: Area, group: Group) -> Vec<Point> {
        let world = self.frame.world;
        let outcome = self.frame.world.setup.outcome();
        let [head, body] = area.rows(sketch.space.tiny, [sketch.lines(1), Track::rest()]);
        let (long, short, time_text, stretch) = match group {
            Group::Typical => (
                "Typical requests, p50: ",
                "Typical, p50: ",
                median(world),
                outcome.median / outcome.middle,
            ),
            Group::Slow => {
                ("Slow requests, p99: ", "Slow, p99: ", p99(world), outcome.p99 / outcome.slow)
            }
        };
        let name = if sketch.size == Size::Phone { short } else { long };
        let words = format!("{name}{time_text}");
        let title = Text::name(&words).ink(group.colour()).important();
        let rest_of_head = head.split_left(sketch.width_of(&title) + sketch.space.medium).1;
        sketch.label(title, Place::left_in(head));
        if group == Group::Slow {
            let words =
                Text::soft("drawn as their average: which call is slow varies").or("their average");
            sketch.label(words.optional(), Place::left_in(rest_of_head));
        }

        let has_lanes = |leg: &Leg| leg.copies.is_some();
        let tracks = self
            .parts
            .iter()
            .map(|leg| Track::share(if has_lanes(leg) { FAN_OUT_SHARE } else { 1.0 }));
        let mut start = 0.0;
        let mut targets = Vec::new();
        for (leg, row) in self.parts.iter().zip(body.rows_of(sketch.space.tiny, tracks.collect())) {
            // The group's requests lie around its percentile, so their average is stretched to end
            // exactly there.
            let took =
                stretch * outcome.rows.get(leg.line).map_or(0.0, |row| group.share(row).took);
            let name = leg.arranged_label();
            sketch.hit_area(row.inset(sketch.space.tiny), step(leg.line), &name);
            if !self.names.is_empty() {
                let text_of =
                    |label: &str| Text::soft(&leg.label_with_arrangement(label)).optional();
                let name =
                    sketch.clipped_among(&leg.label, &world.setup.labels(), self.names.w, &text_of);
                sketch.label(name, Place::right_in(self.names.in_row(row)));
            } else if group == Group::Typical {
                self.draw_name_beside(sketch, row, leg, self.x(start)..self.x(start + took));
            }
            let last = if has_lanes(leg) {
                self.draw_fan_out(sketch, row, leg, start..start + took, group.colour())
            } else {
                self.draw_series(sketch, row, leg, start..start + took, group.colour())
            };
            targets.push(Point::new(self.x(start + took / 2.0), last.bottom()));
            start += took;
        }

        if let Some((baseline, label)) = world.baseline() {
            let [median_ns, p99_ns] = request_times::shown_times(baseline);
            let ns = if group == Group::Slow { p99_ns } else { median_ns };
            change::draw_baseline(sketch, self.plot.in_row(body), self.x(ns), label, ns);
        }
        self.draw_budget(sketch, body, (group == Group::Typical).then_some(rest_of_head));
        targets
    }

    /// The x coordinate of the budget's line, if the line is within the plot.
    fn budget_x(&self) -> Option<f32> {
        let (ns, _) = self.frame.world.setup.path.budget?;
        if ns <= self.end { Some(self.x(ns)) } else { None }
    }

    /// Writes a part's name after its bars or before them, clear of the budget's line.
    fn draw_name_beside(&self, sketch: &mut Sketch, row: Area, leg: &Leg, bars: Range<f32>) {
        let gap = sketch.space.small;
        let line = self.budget_x().unwrap_or(row.right());

        // The free ranges of x after the bars and before them, on either side of the line.
        let after = [(bars.end, line), (bars.end.max(line), row.right())];
        let before = [(line, bars.start), (row.x, bars.start.min(line))];
        let short = self.frame.world.setup.short_label(&leg.label, SHORT_NAME_LETTERS);
        for name in
            [leg.arranged_label(), leg.label_with_count(&leg.label), leg.label_with_count(&short)]
        {
            let text = Text::soft(&name).optional();
            let w = sketch.width_of(&text) + 2.0 * gap;
            let fits = |(from, to): &&(f32, f32)| to - from >= w;
            let x = after
                .iter()
                .find(fits)
                .map(|room| room.0)
                .or(before.iter().find(fits).map(|room| room.1 - w));
            if let Some(x) = x {
                return sketch.label(text, Place::inside(Area { x, w, ..row }));
            }
        }
    }

    /// Draws one call between two times in ns, as far as it has been played.
    fn draw_call(&self, sketch: &mut Sketch, lane: Area, from: f64, to: f64, ink: Ink) {
        if from < self.now {
            let width = (self.x(to.min(self.now)) - self.x(from) - THIN).max(HAIRLINE);
            sketch.rect(Area { x: self.x(from), w: width, ..lane }, HAIRLINE, Style::filled(ink));
        }
    }

    /// Draws calls behind each other, and returns their lane.
    fn draw_series(
        &self,
        sketch: &mut Sketch,
        row: Area,
        leg: &Leg,
        span: Range<f64>,
        colour: Token,
    ) -> Area {
        let lane = row.flattened_to(row.h.min(THICKEST_CALL * sketch.em));
        let fit = ((self.x(span.end) - self.x(span.start)) / LEAST_CALL_PX) as u32;
        let drawn = if leg.is_parallel() { 1 } else { leg.count.min(fit).max(1) };
        let begin_of =
            |call: u32| span.start + (span.end - span.start) * f64::from(call) / f64::from(drawn);
        for call in 0..drawn {
            self.draw_call(sketch, lane, begin_of(call), begin_of(call + 1), colour.into());
        }
        lane
    }

    /// Draws calls that start together, and returns the lane of the one that ends the wait. That
    /// lane is the lowest.
    fn draw_fan_out(
        &self,
        sketch: &mut Sketch,
        row: Area,
        leg: &Leg,
        span: Range<f64>,
        colour: Token,
    ) -> Area {
        let times = leg.copies.as_ref().map_or(&[][..], |copies| &copies.ns);
        let lanes = times.len().min((row.h / LEAST_CALL_PX) as usize).max(1);
        let lane_at = |index: usize| {
            let lane = row.row(index, lanes);
            lane.flattened_to((LANE_FILL * lane.h).min(THICKEST_CALL * sketch.em))
        };
        let all_lanes: Vec<_> = (0..lanes).map(lane_at).collect();
        let Some((lowest, others)) = all_lanes.split_last() else { return row };
        for (index, lane) in others.iter().enumerate() {
            // Shuffle the lanes, and spread them over the sorted times of the calls.
            let rank = (index * STRIDE + 1) % others.len() * times.len() / lanes;
            let end = span.start + times.get(rank).copied().unwrap_or(0.0);
            self.draw_call(sketch, *lane, span.start, end.min(span.end), faded(colour));
        }
        self.draw_call(sketch, *lowest, span.start, span.end, colour.into());
        *lowest
    }

    /// Draws the budget across a panel's body. `words` is the room for the share of requests that
    /// keep it.
    fn draw_budget(&self, sketch: &mut Sketch, body: Area, words: Option<Area>) {
        let setup = &self.frame.world.setup;
        let Some((budget, within)) = Budget::of(setup).zip(setup.outcome().within) else { return };
        let colour = budget_colour(setup);
        if let Some(x) = self.budget_x() {
            let top = Point::new(x, body.y);
            sketch.line_behind_labels(top, top.down(body.h), Style::line(colour, THIN).dashed());
        }
        if let Some(room) = words {
            let sentence = |middle: &str| [&part(within), middle, &budget.time()].concat();
            let text = match budget.status {
                BudgetStatus::TooClose => {
                    Text::name(&format!("budget {}: too close to call", budget.time()))
                        .or(&(budget.time() + ": too close to call"))
                        .or(&(budget.time() + ": too close"))
                }
                _ => Text::name(&sentence("% within the budget of "))
                    .or(&sentence("% within "))
                    .or(&sentence("% ≤ ")),
            };
            let text = text.small().ink(colour);
            let at_line = Area::around(
                Point::new(self.x(budget.ns), room.middle().y),
                sketch.width_of(&text),
                room.h,
            );
            sketch.label(text, Place::inside(at_line.narrowed_to(room.w).moved_into(room)));
        }
    }
}
