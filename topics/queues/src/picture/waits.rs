//! Two panels about how long messages wait: what queueing theory expects, beside what the run has
//! measured. Waits are in *service times*, the mean time that one message takes to process.
//!
//! One panel has bars. The other plots the wait against the *load*, the share of their time that
//! the consumers are busy. That curve has a *knee*, beyond which it rises steeply.

use super::Moment;
use super::bars::{self, Bar};
use super::notes::Note;
use crate::theory::knee;
use draw::scene::Token;
use explainer::words::{count, quantity, whole_percent};
use sim::decimal::fixed;
use sketch::sizes::{DOT_RADIUS, MARK_ARM, MEDIUM, THIN};
use sketch::{Area, Em, Key, Look, Path, Place, Point, Sketch, Style, Text, Track};

/// A mean of fewer messages says little. Theory appears with the measurement, so that the reader
/// can guess it first.
const LEAST_SAMPLE: u64 = 20;
const THEORY: Token = Token::Soft;
const MEASURED: Token = Token::Blue;
/// The longest wait on the axis of the knee.
const KNEE_TOP: f64 = 20.0;
/// A load in the bend of one worker's curve, between two of the marked points.
const KNEE_LOAD: f64 = 0.84;
/// A bar has at least this many blocks.
const BLOCKS: f64 = 10.0;

struct Waits {
    load: Option<f64>,
    theory: Option<f64>,
    measured: Option<f64>,
}

impl Waits {
    fn of(moment: Moment) -> Waits {
        let Moment { broker, system, has_theory, .. } = moment;
        let has_sample = broker.records.waits >= LEAST_SAMPLE;
        Waits {
            load: if has_theory { broker.load(system) } else { None },
            theory: if has_sample && has_theory { broker.wait_by_theory() } else { None },
            measured: if has_sample { broker.measured_wait() } else { None },
        }
    }
}

/// Bars for the load and for the two waits. Returns a note about them, once there is a measurement.
pub fn draw_bars(sketch: &mut Sketch, moment: Moment, area: Area) -> Option<Note> {
    let Waits { load, theory, measured } = Waits::of(moment);
    let load = load.filter(|load| *load < 1.0);
    let scale = theory.unwrap_or(0.0).max(measured.unwrap_or(0.0)).max(BLOCKS);
    let wait_bar = |label, wait: Option<f64>, look| Bar {
        label,
        value: wait.map_or("…".into(), |wait| fixed(wait, 1)),
        remark: Text::soft(if wait.is_some() { "service times" } else { "" }),
        stretches: vec![(wait.unwrap_or(0.0), look)],
        scale,
    };

    let mut rows = Vec::new();
    if let Some(load) = load {
        rows.push(Bar {
            label: "load",
            value: whole_percent(load) + " busy",
            remark: Text::soft(&(whole_percent(1.0 - load) + " spare")).ink(Token::Green),
            stretches: vec![
                (BLOCKS * load, Look::Plain),
                (BLOCKS * (1.0 - load), Look::Solid(Token::Green)),
            ],
            scale: BLOCKS,
        });
    }
    if moment.has_theory && moment.broker.wait_by_theory().is_some() {
        rows.push(wait_bar("wait by theory", theory, Look::Ghost(MEASURED)));
    }
    rows.push(wait_bar("wait, measured", measured, Look::Solid(MEASURED)));
    let title = format!("1 service time is {} ms", moment.settings.service_time.0);
    let tracks = bars::draw(sketch, area.split_right(sketch.space.large).0, &title, &rows);

    let busy = whole_percent(load?);
    let words = match (theory, measured?) {
        (_, 0.0) => {
            format!("At {busy} busy, each message still finds a free consumer. None waits.")
        }
        (Some(theory), measured) => {
            format!(
                "The mean wait is {} service times by theory, and {} in this run.",
                fixed(theory, 1),
                fixed(measured, 1)
            )
        }
        (None, _) => return None,
    };
    Some(Note { words, target: tracks.last()?.right_middle().right(sketch.space.medium) })
}

/// The wait by theory at every load, with this run's measurement as a dot.
pub fn draw_knee(sketch: &mut Sketch, moment: Moment, area: Area) -> Option<Note> {
    const KEY_HEIGHT: Em = Em(1.15);
    const HIGH_PLOT: Em = Em(12.0);
    let Sketch { em, space, .. } = *sketch;
    let Waits { load, theory, measured } = Waits::of(moment);
    let workers = moment.broker.workers_per_queue();
    let load = load.filter(|load| *load < 1.0);
    let plot = draw_knee_axes(sketch, area);
    let place = |load: f64, wait: f64| {
        plot.point(load.min(1.0) as f32, 1.0 - (wait / KNEE_TOP).min(1.0) as f32)
    };

    let mut keys = Vec::new();
    let mut draw_curve = |workers: usize, ink: Token| {
        let style = Style::line(ink, MEDIUM).dashed();
        sketch.path(&curve(workers, &place), style);
        let consumers = count(workers, "consumer");
        keys.push(Key::line(
            Text::soft(&format!("{consumers}, by theory")).or(&consumers).ink(ink),
            style,
        ));
    };
    draw_curve(1, if workers == 1 { Token::Ink } else { THEORY });
    if workers > 1 && measured.is_some() {
        draw_curve(workers, Token::Green);
    }
    if let Some(wait) = load.and(measured) {
        keys.push(Key::dot(
            Text::soft(&format!("measured: {}", fixed(wait, 1))).ink(MEASURED),
            Style::filled(MEASURED),
        ));
    }
    // In a high plot, the keys leave the top to the label of the highest point.
    let above_keys = if plot.h >= HIGH_PLOT * em { 2.0 * (KEY_HEIGHT * em) } else { 0.0 };
    let (_, beside_axis) = plot.split_left(space.medium);
    let (_, for_keys) = beside_axis.split_top(above_keys);
    let first_row = for_keys.top_part(KEY_HEIGHT * em);
    for (nth, key) in keys.into_iter().enumerate() {
        sketch.legend(first_row.moved(0.0, first_row.h * nth as f32), vec![key]);
    }

    // Label a few points on the curve for one consumer.
    let load = load?;
    let marked: &[f64] = if workers == 1 { &[0.95, 0.9, 0.8, 0.5] } else { &[load] };
    for &marked in marked {
        let Some(wait) = knee(1, marked).filter(|wait| *wait <= KNEE_TOP) else { continue };
        let dot = Area::of_disc(place(marked, wait), DOT_RADIUS * em);
        sketch.circle(
            dot.middle(),
            dot.w / 2.0,
            Style::filled(Token::Card).outlined(Token::Ink, THIN),
        );
        let text = Text::new(&format!("{} → {}", whole_percent(marked), quantity(wait))).small();
        let beside =
            Place::left_of(dot.moved(0.0, -em / 2.0)).or(Place::left_of(dot)).or(Place::above(dot));
        sketch.label(text.optional_if(marked < load), beside);
    }
    sketch.circle(place(load, measured?), MARK_ARM * em, Style::filled(MEASURED));

    // The curves hold only for random arrivals and service times.
    if !moment.broker.is_memoryless() {
        return None;
    }
    let theory = theory?;
    if workers == 1 {
        let words = "This bend is the knee. Beyond it, a little more load adds a long wait.".into();
        return Some(Note { words, target: place(KNEE_LOAD, knee(1, KNEE_LOAD)?) });
    }
    let alone = quantity(knee(1, load)?);
    let together = fixed(theory, 1);
    let words = format!(
        "By theory, {workers} consumers cut the wait from {alone} to {together} service times."
    );
    Some(Note { words, target: place(load, theory) })
}

/// Returns the area between the axes.
fn draw_knee_axes(sketch: &mut Sketch, area: Area) -> Area {
    const WAITS_WIDTH: Em = Em(1.8);
    let [head, body, _] =
        area.rows(sketch.space.tiny, [sketch.lines(1), Track::rest(), Track::fixed(sketch.em)]);
    let (_, beside_labels) = body.split_left(WAITS_WIDTH * sketch.em);
    let (plot, _) = beside_labels.split_right(sketch.em);
    let plot = plot.padded(0.0, sketch.space.tiny);
    sketch.label(Text::name("Mean wait, in service times").shrinking(), Place::left_in(head));
    sketch.wire(&Path::through([plot.top_left(), plot.bottom_left(), plot.bottom_right()]));
    for (share, busy) in [(0.0, "0"), (0.5, "50% busy"), (1.0, "100%")] {
        let wait = quantity(KNEE_TOP * f64::from(share));
        let level = plot.padded(0.0, sketch.space.small).point(0.0, 1.0 - share);
        sketch.label(Text::soft(&wait).optional(), Place::left_of(level));
        sketch.label(
            Text::soft(busy).optional_if(share == 0.0),
            Place::below(plot.point(share, 1.0)),
        );
    }
    plot
}

/// The wait by theory for this many workers. `place` turns a load and a wait into a point.
fn curve(workers: usize, place: &dyn Fn(f64, f64) -> Point) -> Path {
    // The steps get shorter towards full load, where the line is steep.
    let loads = std::iter::successors(Some(0.0), |load| Some(load + (1.0 - load) * 0.08)).take(80);
    let points =
        loads.map_while(|load| Some((load, knee(workers, load).filter(|wait| *wait <= KNEE_TOP)?)));
    Path::through(points.map(|(load, wait)| place(load, wait)))
}
