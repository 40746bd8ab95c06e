//! The charts of a question in Explore, as SVG. Each curve shows one result for every *stop*, which
//! is one value of the question's slider. Positions are in per cent, so a curve is as wide as the
//! slider below it.

use super::{Html, div, fragment, handle, tag};
use draw::scale::Scale;
use questions::{Chart, Level, Metric, Nature, Point, Series};
use sim::decimal::trimmed;

/// How many characters of tick labels fit side by side, with their gaps.
const TICK_LETTERS: usize = 44;
const TICK_GAP: usize = 2;

pub fn is_cost(series: &Series) -> bool {
    series.metric.nature != Nature::Neutral
}

pub fn colour_class(series: &Series) -> &'static str {
    if is_cost(series) { "cost" } else { "" }
}

/// The sentence above a chart. `**` encloses its bold part.
pub fn heading(chart: Option<&Chart>) -> String {
    let Some(chart) = chart else { return "This chart does not apply to your settings.".into() };
    let label = &chart.scale.label;
    if !chart.is_complete() {
        return format!("**{label}:** computing its effect…");
    }
    chart.sentence().unwrap_or_else(|| format!("What **{label}** changes"))
}

/// Keeps the results with these names, or all if it has none of them. The heading may rest on all
/// results, so take it first.
pub fn keep_results(chart: &mut Chart, names: &[String]) {
    let is_named = |series: &Series| names.iter().any(|name| name == series.metric.name);
    if chart.series.iter().any(is_named) {
        chart.series.retain(is_named);
    }
}

/// One small chart for each result, with a dot and its number at the stop `dot`.
pub fn curves(chart: &Chart, dot: Option<usize>) -> Html {
    let all = chart.series.iter().map(|series| curve(chart, series, dot));
    div("curves").children(all).child(ticks(chart))
}

/// The vertical axis of a curve, or the horizontal one of a column of bars.
pub struct Axis(Scale);

impl Axis {
    pub fn of(series: &Series) -> Axis {
        let metric = series.metric;
        let points = series.cells.iter().filter_map(|cell| cell.point());
        let drawn = points.flat_map(|point| {
            if metric.band.is_empty() { [point.mean; 2] } else { [point.low, point.high] }
        });
        let values = drawn.chain(series.mark.map(|mark| mark.value));
        let low = if metric.is_logarithmic {
            // Half, so that the smallest value does not look like none.
            values.clone().filter(|value| *value > 0.0).fold(f64::MAX, f64::min) / 2.0
        } else {
            values.clone().fold(metric.floor.value, f64::min)
        };
        Axis(Scale { is_log: metric.is_logarithmic, min: low, max: values.fold(low, f64::max) })
    }

    /// Columns of bars with the same unit share one axis, so that their lengths can be compared.
    pub fn of_bars(chart: &Chart, series: &Series) -> Axis {
        let Metric { unit, is_logarithmic, .. } = *series.metric;
        let is_comparable = |other: &&Series| {
            other.metric.unit == unit && other.metric.is_logarithmic == is_logarithmic
        };
        let scales = chart.series.iter().filter(is_comparable).map(|other| Axis::of(other).0);
        Axis(scales.fold(Axis::of(series).0, Scale::joined))
    }

    /// Follows the name of the result.
    pub fn remark(&self) -> &'static str {
        if self.0.is_log { " (log scale)" } else { "" }
    }

    /// How far along the axis a value lies, from 0 to 1.
    pub fn share(&self, value: f64) -> f64 {
        let is_flat = self.0.max <= self.0.min;
        if is_flat { 0.0 } else { self.0.share(value).max(0.0) }
    }

    /// Whether the label of a horizontal line is at its start, and whether it is below the line. It
    /// goes to the end where the curve is further away.
    pub fn place_of_label(&self, value: f64, series: &Series) -> (bool, bool) {
        let y = self.y(value);
        let distance = |stop| series.mean(stop).map_or(0.0, |mean| (self.y(mean) - y).abs());
        (distance(0) > distance(series.cells.len().saturating_sub(1)), y < 30.0)
    }

    fn y(&self, value: f64) -> f64 {
        100.0 * (1.0 - self.share(value))
    }
}

fn x_of(stop: usize, stops: usize) -> f64 {
    100.0 * stop as f64 / stops.saturating_sub(1).max(1) as f64
}

fn percent(value: f64) -> String {
    trimmed(value, 1) + "%"
}

fn curve(chart: &Chart, series: &Series, position: Option<usize>) -> Html {
    let metric = series.metric;
    let axis = Axis::of(series);
    let name = tag("span").text(&series.label).child(tag("small").text(axis.remark()));
    let heading = tag("p")
        .child(name)
        .text(" ")
        .child(tag("b").text(&position.map(|stop| series.text(stop)).unwrap_or_default()));
    let levels = std::iter::once(metric.floor).chain(series.mark);
    let levels = levels.map(|each| level(each, series, &axis));
    let plot = tag("svg")
        .attr("role", "img")
        .label(&chart.describe(series))
        .child(paths(series, &axis))
        .children(levels)
        .child(band_label(series))
        .children(position.map(|stop| dot(series, &axis, stop)));
    div(&format!("curve {}", colour_class(series)))
        .child(heading)
        .child(handle::CURVE_PLOT.div().child(plot))
}

/// The stretches of a curve, as stops with their points. It has a gap where a point has no value.
pub fn pieces(series: &Series) -> Vec<Vec<(usize, Point)>> {
    let points: Vec<_> =
        series.cells.iter().enumerate().map(|(stop, cell)| Some((stop, cell.point()?))).collect();
    let pieces = points.split(Option::is_none).filter(|piece| !piece.is_empty());
    pieces.map(|piece| piece.iter().flatten().copied().collect()).collect()
}

/// The line and its band.
fn paths(series: &Series, axis: &Axis) -> Html {
    let stops = series.cells.len();
    let pair =
        |stop, value| [trimmed(x_of(stop, stops), 1), trimmed(axis.y(value), 1)].join(",") + " ";
    let mut canvas = tag("svg").attr("viewBox", "0 0 100 100").attr("preserveAspectRatio", "none");
    for piece in pieces(series) {
        let piece = piece.iter();
        if !series.metric.band.is_empty() {
            let upper = piece.clone().map(|(stop, point)| pair(*stop, point.high));
            let lower = piece.clone().rev().map(|(stop, point)| pair(*stop, point.low));
            canvas = canvas
                .child(tag("polygon").attr("points", &upper.chain(lower).collect::<String>()));
        }
        let line: String = piece.map(|(stop, point)| pair(*stop, point.mean)).collect();
        canvas = canvas.child(tag("polyline").attr("points", &line));
    }
    canvas
}

fn line([x1, y1, x2, y2]: [f64; 4]) -> Html {
    let ends = [("x1", x1), ("y1", y1), ("x2", x2), ("y2", y2)];
    ends.into_iter().fold(tag("line"), |line, (name, value)| line.attr(name, &percent(value)))
}

/// A text that stays within the chart's width.
fn label(text: &str, x: f64, y: f64) -> Html {
    let anchor = match x {
        ..=0.0 => "start",
        100.0.. => "end",
        _ => "middle",
    };
    tag("text").attr("x", &percent(x)).attr("y", &percent(y)).attr("text-anchor", anchor).text(text)
}

/// A horizontal reference line.
fn level(Level { value, label: text }: Level, series: &Series, axis: &Axis) -> Html {
    let y = axis.y(value);
    let (is_at_start, is_below) = axis.place_of_label(value, series);
    let x = if is_at_start { 0.0 } else { 100.0 };
    let shift = if is_below { "1.1em" } else { "-0.35em" };
    fragment().child(line([0.0, y, 100.0, y])).child(label(text, x, y).attr("dy", shift))
}

fn band_label(series: &Series) -> Html {
    match series.metric.band {
        "" => fragment(),
        band => label(&format!("shaded: {band}"), 50.0, 0.0).attr("dy", "0.8em"),
    }
}

fn dot(series: &Series, axis: &Axis, position: usize) -> Html {
    let Some(mean) = series.mean(position) else { return fragment() };
    let x = x_of(position, series.cells.len());
    let y = axis.y(mean);
    let circle = tag("circle").attr("cx", &percent(x)).attr("cy", &percent(y)).attr("r", "6");
    fragment().child(line([x, y, x, 100.0]).class("stem")).child(circle)
}

/// The index and the label of both ends, and of as many stops at even distances as have room.
pub fn labelled_stops(chart: &Chart) -> impl Iterator<Item = (usize, &str)> {
    let stops = &chart.scale.stops;
    let last = stops.len().saturating_sub(1).max(1);
    let longest = stops.iter().map(|stop| stop.label.chars().count()).max().unwrap_or(0);
    // A label at an end reaches inwards by its whole width, and its neighbour by half.
    let stride = (last * (longest * 3 / 2 + TICK_GAP)).div_ceil(TICK_LETTERS);
    let has_room = move |index: usize| {
        index == 0 || index == last || (index.is_multiple_of(stride) && index + stride <= last)
    };
    stops.iter().map(|stop| &*stop.label).enumerate().filter(move |(index, _)| has_room(*index))
}

fn ticks(chart: &Chart) -> Html {
    let stops = chart.scale.stops.len();
    let labels = labelled_stops(chart).map(|(index, text)| label(text, x_of(index, stops), 80.0));
    let name = tag("p").text(&chart.scale.label);
    div("curve-ticks").attr("aria-hidden", "true").child(tag("svg").children(labels)).child(name)
}
