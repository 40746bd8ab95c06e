//! Two panels about the backlog, the messages that wait. One is a chart of its size over time. The
//! other has two bars, for the rate of arrivals and for the consumers' capacity, whose difference
//! makes the backlog grow or drain.

use super::bars::{self, Bar};
use super::{Extra, Moment};
use crate::records::Drain;
use draw::scene::Token;
use explainer::grouped;
use explainer::words::quantity;
use sim::decimal::fixed;
use sim::{Micros, SECOND};
use sketch::sizes::{LINE_HEIGHT, THIN};
use sketch::{Area, Em, Look, Place, Point, Series, Sketch, Style, Text, TimeChart, Track};

const MIN_SPAN: Micros = 20 * SECOND;
const MAX_SPAN: Micros = 60 * SECOND;

/// Messages a second.
pub struct Rates {
    pub arriving: f64,
    pub capacity: f64,
}

impl Rates {
    pub fn of(moment: Moment) -> Rates {
        let Moment { broker, system, has_theory, .. } = moment;
        let measured = || f64::from(system.stats.count_in_last_seconds(1, |counts| counts.arrived));
        let by_settings = if has_theory { broker.constant_rate() } else { None };
        let arriving = by_settings.unwrap_or_else(measured);
        Rates { arriving, capacity: broker.capacity(system) }
    }

    pub fn spare(&self) -> f64 {
        self.capacity - self.arriving
    }
}

/// A backlog has to stay under its peak for a second before it counts as draining.
fn is_past_peak(moment: Moment, drain: &Drain) -> bool {
    moment.now >= drain.began + SECOND
}

pub fn is_draining(moment: Moment) -> bool {
    moment
        .broker
        .records
        .drain
        .is_some_and(|drain| drain.ended.is_none() && is_past_peak(moment, &drain))
}

/// A backlog that drains or has drained, with the seconds that theory gives it.
pub fn draining(moment: Moment) -> Option<(Drain, f64)> {
    let drain = moment
        .broker
        .records
        .drain
        .filter(|drain| moment.has_theory && is_past_peak(moment, drain))?;
    Some((drain, moment.broker.drain_by_theory(moment.system)?))
}

/// The straight line on which theory expects a backlog to drain, up to now.
fn line_by_theory(moment: Moment, since: Micros) -> Vec<(Micros, f64)> {
    const STEPS: Micros = 150;
    let Some((drain, takes)) = draining(moment) else { return Vec::new() };
    let takes = (takes * SECOND as f64) as Micros;
    let from = drain.began.max(since);
    let to = moment.now.min(drain.began.saturating_add(takes));
    let left =
        |at: Micros| drain.peak as f64 * (1.0 - (at - drain.began) as f64 / takes.max(1) as f64);
    if from >= to {
        return Vec::new();
    }
    let moments = (0..=STEPS).map(|step| from + (to - from) * step / STEPS);
    moments.map(|at| (at, left(at))).collect()
}

/// The backlog above which autoscaling adds a worker. It rises with each worker.
fn scaling_threshold(moment: Moment, since: Micros) -> Vec<(Micros, f64)> {
    let Moment { broker, settings, now, .. } = moment;
    if settings.scaling_backlog == 0 {
        return Vec::new();
    }

    let added = || broker.workers_of(0).map(|worker| broker.records.workers[worker].added_at);
    let threshold = |at: Micros| {
        (settings.scaling_backlog * added().filter(|added| *added <= at).count()) as f64
    };
    let moments = added().map(|at| at.max(since)).chain([now]);
    moments.map(|at| (at, threshold(at))).collect()
}

pub fn draw_chart(sketch: &mut Sketch, moment: Moment, area: Area) {
    let Moment { broker, settings, system, now, .. } = moment;
    let from = now.saturating_sub(MAX_SPAN);
    let to = now.max(MIN_SPAN);
    let backlog = broker.backlog(system);
    let mut measured = system.levels(from);
    measured.push((now, backlog as f64));
    let shows_theory = moment.shows(Extra::Drain) && broker.queues.len() == 1;
    let theory = if shows_theory { line_by_theory(moment, from) } else { Vec::new() };
    let label =
        if theory.is_empty() { grouped(backlog as i64) + " now" } else { "measured".into() };
    let threshold = scaling_threshold(moment, from);

    let series = [
        Series {
            label: "adds a consumer",
            colour: Token::Green,
            is_filled: false,
            values: &threshold,
        },
        Series { label: &label, colour: Token::Blue, is_filled: true, values: &measured },
        Series { label: "by theory", colour: Token::Soft, is_filled: false, values: &theory },
    ];

    // Messages can also wait at the producer, at the consumers, or in a second queue.
    let is_elsewhere_too =
        !broker.blocked.is_empty() || system.queued() > 0 || broker.queues.len() > 1;
    let title = if is_elsewhere_too { "messages waiting anywhere" } else { "messages waiting" };
    let limit = settings.has_limit().then_some((settings.queue_limit as f64, "the queue’s limit"));
    let bands = system.fault_bands("fault");
    let scale = sketch.time_chart(
        area,
        &TimeChart { title, from, to, series: &series, least_top: 10.0, limit, bands: &bands },
    );

    let added =
        broker.workers_of(0).map(|worker| (worker, broker.records.workers[worker].added_at));
    for (worker, at) in added.filter(|(_, at)| *at > from) {
        sketch.moment_line(scale, at, Style::line(Token::Green, THIN));
        let text = Text::soft(&format!("+ consumer {}", flow::Place::letter(worker)))
            .ink(Token::Green)
            .optional();
        let rows = scale.plot.padded(0.0, LINE_HEIGHT * sketch.em / 2.0);
        let [top, bottom] =
            [rows.y, rows.bottom()].map(|y| Place::right_of(Point::new(scale.x(at), y)));
        sketch.label(text, bottom.or(top));
    }
}

pub fn draw_rates(sketch: &mut Sketch, moment: Moment, area: Area) {
    const LEAST_SCALE: f64 = 8.0;
    const MIN_BARS_HEIGHT: Em = Em(4.6);
    const MAX_BARS_HEIGHT: Em = Em(11.0);
    let rates = Rates::of(moment);
    let Rates { arriving, capacity } = rates;
    let matched = arriving.min(capacity);
    let spare = rates.spare();

    // Both bars have the same length up to `matched`. The rest of the longer one is the surplus or
    // the spare capacity.
    let rest = |rest: f64, what: &str| {
        if rest > 0.0 { format!("({} {what})", quantity(rest)) } else { String::new() }
    };
    let scale = arriving.max(capacity).max(LEAST_SCALE);
    let rows = [
        Bar {
            label: "arrive",
            value: quantity(arriving),
            remark: Text::soft(&rest(-spare, "too many")).ink(Token::Red),
            stretches: vec![
                (matched, Look::Tinted(Token::Blue)),
                (-spare, Look::Solid(Token::Red)),
            ],
            scale,
        },
        Bar {
            label: "capacity",
            value: quantity(capacity),
            remark: Text::soft(&rest(spare, "spare")).ink(Token::Green),
            stretches: vec![(matched, Look::Plain), (spare, Look::Solid(Token::Green))],
            scale,
        },
    ];

    let top =
        Track::rest().at_least(MIN_BARS_HEIGHT * sketch.em).at_most(MAX_BARS_HEIGHT * sketch.em);
    let [top, bottom] = area.rows(
        sketch.space.small,
        [top, sketch.lines(3).optional().only_if(moment.shows(Extra::Drain))],
    );
    bars::draw(sketch, top, "Messages a second", &rows);

    if !bottom.is_empty()
        && let Some((drain, takes)) = draining(moment)
    {
        let theory = format!("{} ÷ {}", grouped(drain.peak as i64), quantity(spare));
        let takes = fixed(takes, 0);
        let theory =
            Text::name(&format!("{theory} spare = {takes} s")).or(&format!("{theory} = {takes} s"));
        let measured = match moment.broker.measured_drain() {
            Some(seconds) => fixed(seconds, 0) + " s",
            None => format!("{} s so far", (moment.now - drain.began) / SECOND),
        };
        draw_time_to_drain(sketch, bottom, [theory, Text::name(&measured)]);
    }
}

/// `values` are the time by theory, and the measured one.
fn draw_time_to_drain(sketch: &mut Sketch, area: Area, values: [Text; 2]) {
    let kinds = ["by theory", "measured"].map(Text::soft);
    let [left, right] =
        area.columns(sketch.space.medium, [sketch.column_for(&kinds), Track::rest()]);
    sketch.label(Text::name("Time to drain"), Place::left_in(area.row(0, 3)));
    for (row, (kind, value)) in (1..).zip(kinds.into_iter().zip(values)) {
        sketch.label(kind, Place::left_in(left.row(row, 3)));
        sketch.label(value, Place::left_in(right.row(row, 3)));
    }
}
