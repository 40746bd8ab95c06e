//! The panel "Phi accrual": a chart of how strongly one node, the observer, suspects another.
//!
//! Phi rises while no heartbeat arrives (see `trace::phi`). Dots on the time axis are heartbeats, a
//! dashed line is Cassandra's threshold, and shaded bands show when the observer's fixed timeout
//! considered the node dead.

use super::beliefs::{ALIVE, SUSPECT};
use super::draw_title;
use crate::World;
use crate::trace::phi::{self, MOST_NODES, THRESHOLD};
use crate::trace::{Belief, OBSERVER};
use draw::scene::Token;
use sim::{Micros, SECOND};
use sketch::sizes::THIN;
use sketch::{
    Area, Band, Em, FAULT_SHADE, Key, Place, Point, Series, Sketch, Style, Text, TimeChart, Track,
};

const MIN_SPAN: Micros = 10 * SECOND;
const MAX_SPAN: Micros = 26 * SECOND;
const SAMPLES: Micros = 260;
/// The top of the chart. A higher phi is cut off there.
const MAX_PHI: f64 = 10.0;
/// The label "heartbeats" is drawn just above this value of phi.
const PHI_AT_HEARTBEAT_LABEL: f64 = 1.6;
const MAX_PANEL_HEIGHT: Em = Em(26.0);
const HEARTBEAT_RADIUS: Em = Em(0.3);

/// The spans of time, as (from, until), in which the observer's fixed timeout considered the
/// tracked member dead.
pub fn verdicts(world: &World) -> Vec<(Micros, Micros)> {
    let mut spans: Vec<(Micros, Micros)> = Vec::new();
    for update in world.record.trace.updates.iter().filter(|update| update.node == OBSERVER) {
        // Any later change of belief ends the latest span.
        if let Some((_, until)) = spans.last_mut() {
            *until = update.at.min(*until);
        }
        if matches!(update.belief, Belief::Dead | Belief::Nothing) {
            spans.push((update.at, world.now));
        }
    }
    spans
}

/// Shades the times in `verdicts`. Returns the point of the present phi, if there is one.
pub fn draw(
    sketch: &mut Sketch,
    world: &World,
    area: Area,
    verdicts: &[(Micros, Micros)],
) -> Option<Point> {
    let area = area.flattened_to(MAX_PANEL_HEIGHT * sketch.em);
    let Some((member, arrivals)) = phi::watched_member(world) else {
        let rest = draw_title(sketch, area, Text::new("Phi accrual"));
        let words = format!(
            "Phi is shown for the methods with heartbeats, in clusters of up to {MOST_NODES} \
             nodes."
        );
        sketch.label(Text::soft(&words).wrapping(), Place::aligned_in(rest, 0.0, 0.0));
        return None;
    };

    let to = world.now.max(MIN_SPAN);
    let from = to.saturating_sub(MAX_SPAN);
    let moments = (0..SAMPLES)
        .map(|sample| from + (to - from) * sample / SAMPLES)
        .filter(|at| *at < world.now);
    let values: Vec<_> =
        moments.chain([world.now]).map(|at| (at, arrivals.phi(at).min(MAX_PHI))).collect();
    let spans = if member == world.record.tracked.subject { verdicts } else { &[] };
    let bands: Vec<_> =
        spans.iter().map(|&(from, until)| Band { from, until, label: "" }).collect();
    let series = [Series { label: "", colour: SUSPECT, is_filled: true, values: &values }];
    let chart = TimeChart {
        title: "",
        from,
        to,
        series: &series,
        least_top: MAX_PHI,
        limit: None,
        bands: &bands,
    };

    let observer = world.name(OBSERVER);
    let name = world.name(member);

    // The chart leaves a line free for its title, which is drawn here with a shorter fallback.
    let heading = Text::new(&format!("Phi: how strongly {observer} suspects {name}"));
    draw_title(sketch, area, heading.or(&format!("Phi of {name} at {observer}")));
    let [chart_area, legend] =
        area.rows(0.0, [Track::rest(), sketch.lines(1).only_if(!spans.is_empty())]);
    let scale = sketch.time_chart(chart_area, &chart);

    let plot = scale.plot;
    let y = |phi: f64| plot.bottom() - plot.h * (phi / MAX_PHI).min(1.0) as f32;
    let beats = arrivals
        .times
        .iter()
        .filter(|at| **at >= from)
        .map(|at| Point::new(scale.x(*at), plot.bottom()));
    let radius = HEARTBEAT_RADIUS * sketch.em;
    sketch.dots(beats, radius, ALIVE);
    draw_threshold(sketch, plot, y(THRESHOLD));

    if let Some(first) = arrivals.times.iter().find(|at| **at >= from) {
        let start = Point::new(scale.x(*first), y(PHI_AT_HEARTBEAT_LABEL) - sketch.em / 2.0);
        sketch.label(
            Text::name("heartbeats").small().ink(ALIVE).optional(),
            Place::starting_at(start),
        );
    }
    if !spans.is_empty() {
        let text =
            Text::soft(&format!("dead by the {} s timeout", world.settings.heartbeat_timeout.0));
        sketch.legend(legend, vec![Key::square(text.or("timed out"), Style::filled(FAULT_SHADE))]);
    }
    Some(Point::new(scale.x(world.now), y(arrivals.phi(world.now))))
}

/// A dashed line across the plot at height `y`, labelled below or else above.
fn draw_threshold(sketch: &mut Sketch, plot: Area, y: f32) {
    let (above, below) = plot.split_top(y - plot.y);
    sketch.line(below.top_left(), below.top_right(), Style::line(Token::Soft, THIN).dashed());

    let margin = sketch.space.medium;
    let place = Place::aligned_in(below.inset(margin), 0.0, 0.0).or(Place::aligned_in(
        above.inset(margin),
        0.0,
        1.0,
    ));
    sketch.label(Text::soft("Cassandra’s threshold: 8").or("threshold: 8"), place);
}
