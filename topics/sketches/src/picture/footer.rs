//! Up to three panels under the sketch: a gauge with the estimate, the true value and the range
//! that theory promises; a chart of the error so far; and the memory beside the memory that an
//! exact answer needs.

use super::parts::QUIET;
use super::{Extra, FOLLOWED, GAUGE, OTHERS, Stage};
use crate::experiment::{Experiment, Sample, Union, items};
use crate::settings::Method;
use draw::scene::{Ink, Token};
use explainer::words::{bytes, number, percent, shortened};
use sketch::sizes::{CELL_CORNER, DOT_RADIUS, HAIRLINE, MEDIUM, THIN};
use sketch::{Area, Em, Key, Path, Place, Sketch, Style, Text, Track, WIRE};
use std::ops::Range;

const PROMISE: Token = Token::Green;
const LEAST_HEIGHT: Em = Em(3.9);
const MOST_HEIGHT: Em = Em(6.0);
const MIN_PANEL_WIDTH: Em = Em(17.0);
const SCALE_HEIGHT: Em = Em(0.7);
const ESTIMATE_RADIUS: Em = Em(0.48);
const BARS_HEIGHT: Em = Em(1.8);

type Panel = fn(&mut Sketch, &Stage, Area);

/// The panels that are asked for and have room.
pub fn panels(sketch: &Sketch, has: impl Fn(Extra) -> bool) -> Vec<Panel> {
    let all: [(Extra, Panel); 3] =
        [(Extra::Error, draw_gauge), (Extra::History, draw_history), (Extra::Memory, draw_memory)];
    let room = (sketch.frame().w / (MIN_PANEL_WIDTH * sketch.em)).max(1.0) as usize;
    let mut asked: Vec<_> = all.into_iter().filter(|(part, _)| has(*part)).collect();
    if asked.len() > room {
        asked.retain(|(part, _)| *part != Extra::History);
    }
    asked.into_iter().take(room).map(|(_, panel)| panel).collect()
}

pub fn track(sketch: &Sketch, panels: &[Panel]) -> Track {
    Track::rest()
        .at_least(LEAST_HEIGHT * sketch.em)
        .at_most(MOST_HEIGHT * sketch.em)
        .only_if(!panels.is_empty())
}

pub fn draw(sketch: &mut Sketch, stage: &Stage, area: Area, panels: &[Panel]) {
    if !area.is_empty() {
        sketch.line(area.top_left(), area.top_right(), Style::line(Token::Line, HAIRLINE));
    }
    let (_, body) = area.split_top(sketch.space.small);
    for (panel, column) in panels.iter().zip(body.grid(panels.len(), 1, sketch.space.large).cells())
    {
        panel(sketch, stage, column);
    }
}

/// Writes a panel's title and its figure. Returns the room for its shape, and for a legend below.
fn draw_heading(
    sketch: &mut Sketch,
    area: Area,
    title: &str,
    figure: &str,
    colour: Token,
) -> [Area; 2] {
    const FIGURE_SCALE: f32 = 1.15;
    let [head, body, legend] =
        area.rows(0.0, [sketch.lines(1), Track::rest(), Track::fixed(sketch.em)]);
    let figure = Text::name(figure).scaled(FIGURE_SCALE).ink(colour);
    let (left, right) = head.split_right(sketch.width_of(&figure) + sketch.space.small);
    sketch.label(sketch.clipped(Text::name(title).small(), left.w), Place::left_in(left));
    sketch.label(figure, Place::right_in(right));
    [body, legend]
}

/// An estimate on a scale, with the value that it is judged by and the range that is promised.
struct Gauge {
    title: String,
    figure: String,
    estimate: f64,
    mark: f64,
    mark_name: Text,
    promised: Option<(Range<f64>, Text)>,
}

fn gauge(experiment: &Experiment) -> Option<Gauge> {
    if let Some((measured, expected)) = experiment.false_positive_rates() {
        let wanted =
            |rate: f64| (0.0..rate, Text::soft(&format!("wanted {}", percent(rate))).or("wanted"));
        return Some(Gauge {
            title: "False positives".into(),
            figure: percent(measured),
            estimate: measured,
            mark: expected,
            mark_name: Text::soft(&format!("theory {}", percent(expected))),
            promised: experiment.settings.wanted_error().map(wanted),
        });
    }

    let reading = experiment.reading()?;
    let (title, unit) = match (experiment.settings.method, experiment.union) {
        (Method::HyperLogLog, Union::Intersected) => ("Items on both servers".into(), ""),
        (Method::HyperLogLog, _) if !experiment.is_whole() => {
            ("A’s estimate + B’s estimate".into(), "")
        }
        (Method::HyperLogLog | Method::List, _) => ("Distinct items".into(), ""),
        (Method::Frugal | Method::DdSketch, _) => {
            (format!("Estimated {}", experiment.percentile_name()), " ms")
        }
        _ => (format!("Count of {}", shortened(&experiment.watched, 12)), ""),
    };

    let promise = |(low, high): (i64, i64)| {
        let name = promise_name(experiment);
        let range = format!("{} to {}", number(low), number(high));
        (low as f64..high as f64, Text::soft(&format!("{name} {range}")).or(&range).or(name))
    };
    Some(Gauge {
        title,
        figure: number(reading.estimate) + unit,
        estimate: reading.estimate as f64,
        mark: reading.truth as f64,
        mark_name: Text::soft(&format!("true {}{unit}", number(reading.truth))),
        promised: reading.promised.map(promise),
    })
}

impl Gauge {
    /// The values at the two ends of the scale. A narrow promise is enlarged, so it begins at 0
    /// only if 0 is near.
    fn scale(&self) -> Range<f64> {
        const MARGIN_SHARE: f64 = 0.25;
        const MIN_RANGE: f64 = 1e-3;
        let promised = self.promised.as_ref().map_or(0.0..0.0, |(range, _)| range.clone());
        let least = self.estimate.min(self.mark).min(promised.start);
        let most = self.estimate.max(self.mark).max(promised.end);
        let margin = MARGIN_SHARE * (most - least).max(MIN_RANGE);
        let start = if least < 0.0 { least - margin } else { (least - margin).max(0.0) };
        start..most + margin
    }
}

/// The colour that the estimate has in the mechanism.
fn estimate_colour(experiment: &Experiment) -> Token {
    if experiment.settings.is_timed() { OTHERS } else { FOLLOWED }
}

/// HyperLogLog leaves its range in one stream of twenty.
fn promise_name(experiment: &Experiment) -> &'static str {
    if experiment.settings.method == Method::HyperLogLog { "likely" } else { "promised" }
}

fn draw_gauge(sketch: &mut Sketch, stage: &Stage, area: Area) {
    let experiment = stage.now;
    let Some(gauge) = gauge(experiment) else { return };
    // A count is about one item, and is known once the item has reached its cells.
    let is_count = matches!(experiment.settings.method, Method::CountMin | Method::Lossy);
    let is_unknown =
        is_count && experiment.servers.is_empty() && (stage.focus.is_none() || stage.reach() < 1.0);
    let colour = estimate_colour(experiment);
    let title = if is_unknown && stage.focus.is_none() { "Count of an item" } else { &gauge.title };
    sketch.hit_area(area, GAUGE, "The error");
    let [body, legend] =
        draw_heading(sketch, area, title, if is_unknown { "?" } else { &gauge.figure }, colour);
    let track =
        body.padded(ESTIMATE_RADIUS * sketch.em, 0.0).flattened_to(SCALE_HEIGHT * sketch.em);
    sketch.rect(track, CELL_CORNER * sketch.em, Style::filled(Token::Line));
    if is_unknown {
        return;
    }

    let scale = gauge.scale();
    let up_to = |value: f64| {
        track.left_part(track.w * ((value - scale.start) / (scale.end - scale.start)) as f32)
    };
    let mut keys = vec![Key::drawn(gauge.mark_name, DOT_RADIUS, draw_mark)];
    if let Some((range, name)) = gauge.promised {
        let band = Style::filled(Ink { token: PROMISE, ..QUIET });
        let (_, promised) = up_to(range.end).split_left(up_to(range.start).w);
        sketch.rect(promised, CELL_CORNER * sketch.em, band);
        keys.push(Key::square(name, band));
    }

    let dot = Style::filled(colour).outlined(Token::Card, THIN);
    sketch.circle(up_to(gauge.estimate).right_middle(), ESTIMATE_RADIUS * sketch.em, dot);
    draw_mark(
        sketch,
        Area::around(up_to(gauge.mark).right_middle(), 0.0, track.h + 2.0 * sketch.space.small),
    );
    sketch.legend(legend, keys);
}

fn draw_mark(sketch: &mut Sketch, area: Area) {
    sketch.line(area.top_middle(), area.bottom_middle(), Style::line(Token::Ink, MEDIUM));
}

fn draw_history(sketch: &mut Sketch, stage: &Stage, area: Area) {
    const LEAST_TOP: f64 = 1e-4;
    let experiment = stage.now;
    let history = &experiment.history;
    let Some(last) = history.last() else { return };
    let rounded = explainer::words::quantity;
    let (title, words): (&str, fn(f64) -> String) = match experiment.settings.method {
        Method::Bloom | Method::Counting => ("As the filter fills", percent),
        Method::CountMin => ("Mean error so far", rounded),
        Method::HyperLogLog | Method::List => ("Error so far", percent),
        Method::Lossy => ("Largest error so far", rounded),
        Method::Frugal | Method::DdSketch => ("Error so far, in ms", rounded),
    };

    let [plot, foot] = draw_heading(sketch, area, title, &words(last.error), FOLLOWED);
    let plot = plot.inset(sketch.space.tiny);
    let end = history.iter().map(|sample| sample.items).fold(experiment.length().max(1), u32::max);
    let highest = |sample: &Sample| sample.error.max(sample.promised.unwrap_or(0.0));
    let top = history.iter().map(highest).fold(LEAST_TOP, f64::max);
    let point =
        |items: u32, value: f64| plot.point(items as f32 / end as f32, 1.0 - (value / top) as f32);
    let errors = history.iter().map(|sample| point(sample.items, sample.error));
    let promises = history.iter().filter_map(|sample| Some(point(sample.items, sample.promised?)));
    let promise = Style::line(PROMISE, THIN).dashed();
    sketch.line(plot.bottom_left(), plot.bottom_right(), Style::line(WIRE, HAIRLINE));
    sketch.path(&Path::through(errors), Style::line(FOLLOWED, MEDIUM));
    sketch.path(&Path::through(promises), promise);
    sketch.circle(point(last.items, last.error), DOT_RADIUS * sketch.em, Style::filled(FOLLOWED));

    let axis = Text::soft(&items(end));
    let (legend, axis_end) = foot.split_right(sketch.width_of(&axis));
    sketch.label(axis, Place::right_in(axis_end));
    if let Some(promised) = last.promised {
        let name =
            if experiment.settings.is_filter() { "theory" } else { promise_name(experiment) };
        let limit = if experiment.settings.is_filter() { "" } else { "≤ " };
        let text = Text::soft(&format!("{name} {limit}{}", words(promised))).or(name);
        sketch.legend(legend, vec![Key::line(text, promise)]);
    }
}

fn draw_memory(sketch: &mut Sketch, stage: &Stage, area: Area) {
    const MIN_BAR_LENGTH_PX: f32 = 2.0;
    let own = stage.now.used_bytes();
    let exact = stage.now.exact_bytes();
    let [body, legend] = draw_heading(sketch, area, "Memory", &bytes(own), FOLLOWED);
    let rows = body.padded(0.0, sketch.space.tiny).flattened_to(BARS_HEIGHT * sketch.em).grid(
        1,
        2,
        sketch.space.tiny,
    );
    for ((size, ink), row) in [(own, FOLLOWED.into()), (exact, QUIET)].into_iter().zip(rows.cells())
    {
        let bar = row
            .left_part((row.w * size as f32 / own.max(exact).max(1) as f32).max(MIN_BAR_LENGTH_PX));
        sketch.rect(bar, CELL_CORNER * sketch.em, Style::filled(ink));
    }
    let text = Text::soft(&format!("exact: at least {}", bytes(exact)));
    sketch.legend(legend, vec![Key::square(text, Style::filled(QUIET))]);
}
