//! Draws the results at the bottom of the picture: tiles with the main figures of the run so far,
//! and charts of the load, the latency and the errors in each second.

use super::Shown;
use super::figures::READ;
use crate::model::{Kind, Metric, WHOLE};
use crate::workbench::Run;
use draw::scene::Token;
use sim::{MS, Micros, SECOND};
use sketch::sizes::HAIRLINE;
use sketch::{Area, Band, Em, Place, Series, Size, Sketch, Style, Text, TimeChart, Track};

const FIGURES_HEIGHT: Em = Em(2.6);
/// The width of the figures where they stand beside the charts, in two rows.
const FIGURES_WIDTH: Em = Em(19.0);
const LEAST_FOR_SIDE_BY_SIDE: Em = Em(48.0);
const MIN_CHART_HEIGHT: Em = Em(6.2);
const MAX_CHART_HEIGHT: Em = Em(8.7);
/// The share that the charts take of the room which the parts can spare.
const CHART_SHARE: f32 = 0.4;
const MIN_CHART_WIDTH: Em = Em(11.0);
const VALUE_SCALE: f32 = 1.15;
/// A chart's axis reaches at least this far: in its own unit, and for the load as a multiple of the
/// usual one.
const LEAST_TOP: f64 = 2.0;
const LEAST_TOP_OF_LOAD: f64 = 1.2;

/// A figure with a label, and a shorter label for a narrow tile.
#[derive(Clone, Copy)]
struct Tile {
    metric: Metric,
    label: &'static str,
    short: &'static str,
}

const P50: Tile = Tile { metric: Metric::P50, label: "p50 so far", short: "p50" };
const P99: Tile = Tile { metric: Metric::P99, label: "p99 so far", short: "p99" };
const ERRORS: Tile = Tile { metric: Metric::Errors, label: "errors so far", short: "errors" };
const STALE: Tile = Tile { metric: Metric::Stale, label: "stale reads", short: "stale" };
const LOST: Tile = Tile { metric: Metric::Lost, label: "lost writes", short: "lost" };
const MACHINES: Tile = Tile { metric: Metric::Machines, label: "machines", short: "machines" };
const DUPLICATES: Tile = Tile { metric: Metric::Duplicates, label: "duplicates", short: "twice" };
const COST: Tile = Tile { metric: Metric::Cost, label: "a month", short: "cost" };

/// Whether the figures can stand beside the charts.
fn is_wide(sketch: &Sketch, area: Area) -> bool {
    area.w >= LEAST_FOR_SIDE_BY_SIDE * sketch.em
}

/// The height of the results. `spare` is the room that the parts can do without: the charts need
/// it, while the tiles take their height in any case.
pub fn height(sketch: &Sketch, spare: Area, shown: Shown) -> f32 {
    let figures = if shown.figures { FIGURES_HEIGHT * sketch.em } else { 0.0 };
    let above_charts = if is_wide(sketch, spare) { 0.0 } else { figures };
    let room = spare.h - above_charts;
    if !shown.chart || room < MIN_CHART_HEIGHT * sketch.em {
        return figures;
    }
    above_charts
        + (CHART_SHARE * room).max(MIN_CHART_HEIGHT * sketch.em).min(MAX_CHART_HEIGHT * sketch.em)
}

pub fn draw(sketch: &mut Sketch, area: Area, run: &Run, shown: Shown) {
    if area.is_empty() {
        return;
    }
    sketch.line(area.top_left(), area.top_right(), Style::line(Token::Line, HAIRLINE));
    let has_charts = area.h >= TimeChart::LEAST_HEIGHT * sketch.em;
    let is_beside = has_charts && is_wide(sketch, area);
    let tracks =
        |figures: Em| [Track::fixed(figures * sketch.em).only_if(shown.figures), Track::rest()];
    let [tiles, charts] = if is_beside {
        area.columns(sketch.space.large, tracks(FIGURES_WIDTH))
    } else {
        area.rows(0.0, tracks(FIGURES_HEIGHT))
    };
    if shown.figures {
        draw_tiles(sketch, tiles, run, if is_beside { 2 } else { 1 });
    }
    if has_charts {
        draw_charts(sketch, charts.split_top(sketch.space.small).1, run);
    }
}

fn draw_tiles(sketch: &mut Sketch, area: Area, run: &Run, rows: usize) {
    let totals = run.engine().totals();
    let goals = run.design().goals_or_usual();
    // Duplicates and cost replace other figures in a run in which they matter.
    let has_goal = |metric: Metric| goals.iter().any(|goal| goal.metric == metric);
    let first =
        if has_goal(Metric::Duplicates) || totals.duplicates > 0 { DUPLICATES } else { P50 };
    let last = if has_goal(Metric::Cost) { COST } else { MACHINES };
    let mut shown = vec![first, P99, ERRORS, STALE, LOST, last];
    if sketch.size == Size::Phone {
        shown.retain(|tile| match tile.metric {
            Metric::P50 => false,
            Metric::Stale | Metric::Lost => totals.get(tile.metric) > 0,
            _ => true,
        });
    }
    let tiles = area.split_top(sketch.space.small).1.grid(shown.len().div_ceil(rows), rows, 0.0);
    for (Tile { metric, label, short }, tile) in shown.into_iter().zip(tiles.cells()) {
        let is_known = match metric {
            Metric::Machines => true,
            Metric::P50 | Metric::P99 => totals.reads + totals.writes > 0,
            _ => totals.requests() > 0,
        };
        let value = if is_known { metric.unit().show(totals.get(metric)) } else { "–".into() };
        let goal = goals.iter().find(|goal| goal.metric == metric);
        let result = goal.map(|goal| totals.judge(*goal, &goals));
        let is_missed = is_known && result.is_some_and(|result| !result.is_met);
        let label = match result.and_then(|result| result.errors) {
            Some(_) => &format!("{short} of successes"),
            None => label,
        };
        let value = Text::name(&value).ink(if is_missed { Token::Red } else { Token::Ink });
        let [number, caption] = tile.rows(0.0, [sketch.lines(1); 2]);
        sketch.label(
            value.scaled(VALUE_SCALE).shrinking(),
            Place::inside(number.padded(sketch.space.medium, 0.0)),
        );
        sketch.label(Text::soft(label).or(short), Place::inside(caption));
    }
}

/// The load, the latency and the errors side by side. A phone has the errors, or the latency while
/// there are none.
fn draw_charts(sketch: &mut Sketch, area: Area, run: &Run) {
    if sketch.size == Size::Phone {
        return draw_metric(
            sketch,
            area,
            run,
            if run.engine().totals().errors > 0 { Metric::Errors } else { Metric::P99 },
        );
    }
    let chart = Track::rest().at_least(MIN_CHART_WIDTH * sketch.em);
    let [load, latency, errors] = area.columns(0.0, [chart.optional(), chart, chart]);
    if !load.is_empty() {
        draw_load(sketch, load, run);
    }
    draw_metric(sketch, latency, run, Metric::P99);
    draw_metric(sketch, errors, run, Metric::Errors);
}

/// Charts the errors or the p99 latency. A second without answers has no latency, so that line has
/// a shaded gap there.
fn draw_metric(sketch: &mut Sketch, area: Area, run: &Run, metric: Metric) {
    let (title, unit, colour) = match metric {
        Metric::Errors => ("errors in %", (WHOLE / 100) as f64, Token::Red),
        _ => ("p99 in ms", MS as f64, Token::Ink),
    };
    // Split the run into stretches of seconds that have a value, and the gaps between them.
    let mut stretches: Vec<Vec<(Micros, f64)>> = Vec::new();
    let mut gaps: Vec<Band> = Vec::new();
    let mut now = 0;
    for figures in run.engine().seconds().iter().map(|second| &second.figures) {
        let from = now;
        now += SECOND;
        if metric == Metric::Errors || figures.reads + figures.writes > 0 {
            let ends = [from, now].map(|at| (at, figures.get(metric) as f64 / unit));
            let follows_gap = gaps.last().is_some_and(|gap| gap.until >= from);
            match stretches.last_mut() {
                Some(values) if !follows_gap => values.extend(ends),
                _ => stretches.push(ends.into()),
            }
        } else if let Some(gap) = gaps.last_mut().filter(|gap| gap.until == from) {
            gap.until = now;
        } else {
            gaps.push(Band { from, until: now, label: "" });
        }
    }
    let goals = run.design().goals_or_usual();
    let limit = goals
        .iter()
        .find(|goal| goal.metric == metric)
        .map(|goal| (goal.most as f64 / unit, "goal"));
    let series = &stretches
        .iter()
        .map(|values| Series { label: "", colour, is_filled: true, values })
        .collect::<Vec<_>>();
    let chart = TimeChart {
        title,
        from: 0,
        to: run.end(),
        series,
        least_top: LEAST_TOP,
        limit,
        bands: &gaps,
    };
    let scale = sketch.time_chart(area, &chart);
    for gap in &gaps {
        // The label may reach beyond a narrow gap into the time that is still to come.
        let shade = scale.during(gap.from, gap.until, scale.plot);
        let room = if gap.until == now {
            shade.union(area.in_row(shade).right_middle().into())
        } else {
            shade
        };
        let at = |height: f32| {
            Place::aligned_in(room.padded(sketch.space.small, sketch.space.tiny), 0.0, height)
        };
        sketch.label(Text::new("no reply").small().optional(), at(0.0).or(at(1.0)));
    }
}

/// The new requests of all clients, second by second.
fn draw_load(sketch: &mut Sketch, area: Area, run: &Run) {
    let mut values = Vec::new();
    for (start, second) in (0..).zip(run.engine().seconds().iter()) {
        let clients = run
            .design()
            .parts
            .iter()
            .zip(&second.parts)
            .filter(|(part, _)| part.kind == Kind::Clients);
        let rate = clients.map(|(_, figures)| figures.calls).sum::<u64>() as f64 / 1_000.0;
        values.extend([(start * SECOND, rate), ((start + 1) * SECOND, rate)]);
    }
    let series = &[Series { label: "", colour: READ, is_filled: true, values: &values }];
    let least_top = LEAST_TOP_OF_LOAD * run.design().rate() as f64 / 1_000.0;
    let chart = TimeChart {
        title: "requests in 1,000/s",
        from: 0,
        to: run.end(),
        series,
        least_top,
        limit: None,
        bands: &[],
    };
    sketch.time_chart(area, &chart);
}
