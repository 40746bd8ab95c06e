//! The optional charts below the lanes, which show what has become of the requests: a strip of
//! their latencies, bars for p50 and p99, and errors over time.
//!
//! A *lane* is one policy's simulation. With two lanes, each chart compares them.

use super::lane::Lane;
use crate::pool::TAKEOVER;
use draw::scene::{Ink, Token};
use explainer::settings::Choice;
use explainer::words::milliseconds;
use sim::{MS, Micros, SECOND};
use sketch::sizes::{HAIRLINE, LINE_HEIGHT, THICK};
use sketch::{
    Area, Band, Em, Path, Place, Point, Series, Sketch, Style, Text, TimeChart, Track, WIRE,
};

/// The time that the chart of errors covers.
const WINDOW: Micros = 10 * SECOND;
/// The height of a lane's latencies, with their labels and without a gap.
const STRIP_HEIGHT: Em = Em(1.9);
/// The height of the strokes, one for each request, which together form a rug plot.
const RUG_HEIGHT: Em = Em(0.7);

/// A logarithmic axis over whole powers of ten.
struct Axis {
    area: Area,
    lowest: Micros,
    decades: u32,
}

impl Axis {
    fn new(area: Area, lanes: &[Lane]) -> Axis {
        let service_time =
            lanes.first().map_or(MS, |lane| lane.pool.settings.service_time.micros());

        // The axis starts at a power of ten, at least ten times below the mean service time, but
        // not below 0.1 ms.
        let lowest = (10 as Micros).pow((service_time / 10).max(MS / 10).ilog10());
        let slowest = lanes
            .iter()
            .filter_map(|lane| lane.system.stats.latency.percentile(99))
            .fold(lowest, Micros::max);
        Axis { area, lowest, decades: ((slowest / lowest).ilog10() + 1).max(3) }
    }

    fn x(&self, latency: Micros) -> f32 {
        let decades = libm::log10f(latency.max(self.lowest) as f32 / self.lowest as f32);
        self.area.x + self.area.w * (decades / self.decades as f32).min(1.0)
    }
}

/// The row for the latencies of this many lanes, with their axis.
pub fn latency_row(sketch: &Sketch, lanes: usize) -> Track {
    Track::fixed(
        (STRIP_HEIGHT * sketch.em + 2.0 * sketch.space.tiny) * lanes as f32
            + LINE_HEIGHT * sketch.em,
    )
}

/// For each lane, a stroke for each of the latest requests, and marks at the percentiles of the
/// whole run.
pub fn draw_latencies(sketch: &mut Sketch, area: Area, lanes: &[Lane]) {
    let Sketch { em, space, .. } = *sketch;
    let (strips, foot) = area.split_bottom(LINE_HEIGHT * em);
    let title = Text::soft("latency");
    let policy = |lane: &Lane| Text::name(lane.pool.settings.policy.label()).small();
    let longest =
        lanes.iter().fold(0.0, |longest, lane| sketch.width_of(&policy(lane)).max(longest));
    let has_policies = lanes.len() > 1 && longest <= area.w / 4.0;
    let names_width = if has_policies { longest } else { sketch.width_of(&title) + space.large };
    let [names, plot] = strips.columns(space.large, [Track::fixed(names_width), Track::rest()]);
    let axis = Axis::new(plot.split_right(space.medium).0, lanes);

    for (index, lane) in lanes.iter().enumerate() {
        let strip = strips.row(index, lanes.len()).padded(0.0, space.tiny);
        let rug = strip.bottom_part(RUG_HEIGHT * em);
        if lanes.len() > 1 {
            let position = Text::name(if index == 0 { "upper" } else { "lower" }).small();
            let name = if has_policies { policy(lane) } else { position };
            sketch.label(name, Place::starting_at(names.in_row(rug).left_middle()));
        }
        let mut strokes = Path::default();
        for latency in &lane.pool.trail.latencies {
            let top = Point::new(axis.x(*latency), rug.y);
            strokes = strokes.jump_to(top).line_to(top.down(rug.h));
        }
        sketch.path(&strokes, Style::line(Ink::with_alpha(Token::Soft, 110), HAIRLINE));
        draw_percentiles(sketch, lane, &axis, strip);
    }

    sketch.line(axis.area.bottom_left(), axis.area.bottom_right(), Style::line(WIRE, HAIRLINE));
    sketch.label(title, Place::aligned_in(foot, 0.0, 1.0));
    for latency in (0..=axis.decades).map(|decade| axis.lowest * (10 as Micros).pow(decade)) {
        let tick = Point::new(axis.x(latency), foot.y);
        let words = match latency {
            ..MS => "0.1 ms".into(),
            MS..SECOND => milliseconds(latency),
            SECOND.. => format!("{} s", latency / SECOND),
        };
        sketch.line(tick, tick.down(space.small), Style::line(WIRE, HAIRLINE));
        sketch.label(Text::soft(&words).optional(), Place::below(tick));
    }
}

/// Marks p50, p90 and p99. Each label is above its mark, or as near to it as the other labels
/// allow.
fn draw_percentiles(sketch: &mut Sketch, lane: &Lane, axis: &Axis, strip: Area) {
    let Sketch { em, space, .. } = *sketch;
    let (mut free, marks) = strip.split_top(em);

    // Labels are placed from right to left. Each leaves room for those still to come on its left.
    for (percent, labels_before) in [(99, 2.0), (90, 1.0), (50, 0.0)] {
        let Some(latency) = lane.system.stats.latency.percentile(percent) else { return };
        let top = Point::new(axis.x(latency), marks.y + space.tiny);
        sketch.line(top, Point { y: marks.bottom(), ..top }, Style::line(Token::Ink, THICK));

        let words = format!("p{percent} {}", milliseconds(latency));
        let text = if percent == 99 { Text::name(&words) } else { Text::new(&words) }.small();
        let w = sketch.width_of(&text);
        // The labels of p90 and p99 reach away from each other, because their marks are often
        // close.
        let x = if percent == 99 { top.x - em / 2.0 } else { top.x + em / 2.0 - w };
        let leftmost = free.x + labels_before * (w + space.medium);
        let label = Area { x: x.max(leftmost).min(free.right() - w), w, ..free };
        sketch.label(text, Place::inside(label));
        let foot = Point::new(top.x.max(label.x).min(label.right()), label.bottom());
        sketch.line(foot, top, Style::line(WIRE, HAIRLINE));
        free = free.left_part(label.x - space.medium - free.x);
    }
}

/// For each lane, p50 and p99 as bars on one linear scale.
pub fn draw_tails(sketch: &mut Sketch, area: Area, lanes: &[Lane]) {
    const BAR_OF_ROW: f32 = 0.65;
    let percentile = |lane: &Lane, percent| lane.system.stats.latency.percentile(percent);
    let longest = lanes.iter().filter_map(|lane| percentile(lane, 99)).fold(1, Micros::max);
    let column_for = |widest: &str| Track::fixed(sketch.width_of(&Text::name(widest)));
    let marks = column_for("p99");
    let times = column_for("88,888 ms");
    let [names, marks, bars, _] =
        area.columns(sketch.space.medium, [Track::rest(), marks, Track::share(2.5), times]);

    let rows = area.grid(1, lanes.len(), sketch.space.small);
    for ((lane, rows), position) in lanes.iter().zip(rows.cells()).zip(["upper", "lower"]) {
        let short_name = if lanes.len() > 1 { position } else { "latency" };
        let name = Text::name(lane.pool.settings.policy.label()).or(short_name);
        sketch.label(name.small().optional(), Place::left_in(names.in_row(rows)));
        for (index, (percent, colour)) in
            [(50, Token::Soft), (99, Token::Red)].into_iter().enumerate()
        {
            let row = rows.row(index, 2);
            sketch.label(
                Text::name(&format!("p{percent}")).small().ink(colour),
                Place::left_in(marks.in_row(row)),
            );
            let Some(latency) = percentile(lane, percent) else { continue };
            let bar = bars.in_row(row).left_part(bars.w * latency as f32 / longest as f32);
            sketch.rect(bar.flattened_to(BAR_OF_ROW * row.h), 0.0, Style::filled(colour));
            sketch.label(Text::new(&milliseconds(latency)).small(), Place::right_of(bar));
        }
    }
}

/// A chart of the last seconds: successes and failures of one lane, or the failures of two. Faults
/// are shaded.
pub fn draw_errors(sketch: &mut Sketch, area: Area, lanes: &[Lane]) {
    let Some(first) = lanes.first() else { return };
    let from = first.now().saturating_sub(WINDOW);
    let errors =
        |lane: &Lane| lane.system.per_second(from, |counts| counts.failed + counts.refused);
    let (title, lines) = match lanes.get(1) {
        Some(second) => (
            "errors a second",
            [
                ("upper lane", Token::Soft, errors(first)),
                ("lower lane", Token::Red, errors(second)),
            ],
        ),
        None => {
            let good = first.system.per_second(from, |counts| counts.good);
            (
                "requests a second",
                [("succeed", Token::Green, good), ("fail", Token::Red, errors(first))],
            )
        }
    };
    let series = lines.each_ref().map(|(label, colour, values)| Series {
        label,
        colour: *colour,
        is_filled: *colour == Token::Red,
        values,
    });

    let mut bands = first.system.fault_bands("");
    let outage = if first.pool.settings.has_standby { TAKEOVER } else { first.now() };
    let crashes = first.pool.trail.balancer_crashes.iter();
    bands.extend(crashes.map(|at| Band {
        from: *at,
        until: first.now().min(at + outage),
        label: "no balancer",
    }));
    let to = from + WINDOW;
    sketch.time_chart(
        area,
        &TimeChart { title, from, to, series: &series, least_top: 0.0, limit: None, bands: &bands },
    );
}
