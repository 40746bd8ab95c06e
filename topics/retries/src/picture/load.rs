//! Draws the chart of attempts and successes per second against the servers' capacity, and the
//! *scores*: bars for the failure rate and the mean latency of the whole run.
//!
//! A *lane* is one variant of the system. If several are compared, they share their scales.

use super::{Extra, Lane};
use crate::model::breaker::State;
use crate::records::{SECONDS_KEPT, Second};
use draw::motion::between;
use draw::scene::{Ink, Token};
use explainer::Readout;
use explainer::words::{number, quantity};
use flow::{Health, TICK};
use sim::{Micros, SECOND, decimal};
use sketch::sizes::LINE_HEIGHT;
use sketch::{
    Area, Band, Em, Place, Series, Size, Sketch, Style, Text, TimeChart, TimeScale, Track,
};

/// A chart begins with this span. It then grows as far as the records reach, and then scrolls.
const FIRST_SPAN: Micros = 15 * SECOND;
const OPEN_SHADE: Ink = Ink::with_alpha(Token::Soft, 30);
const MAX_SCORE_HEIGHT: Em = Em(2.4);
const SCORE_LABEL_WIDTH: Em = Em(12.6);

/// A value for each whole second, and the last once more at the end of its second.
fn values(lane: Lane, value: &dyn Fn(&Second) -> f64) -> Vec<(Micros, f64)> {
    let mut values: Vec<_> =
        lane.calls.records.seconds.iter().map(|second| (second.began, value(second))).collect();
    values.extend(values.last().map(|&(at, value)| (at + SECOND, value)));
    values
}

/// The labels of the last whole second's attempts and successes. The successes have no number,
/// because it would read as a share of these attempts, although some belong to earlier ones.
fn labels(lane: Lane) -> [String; 2] {
    let (attempts, good) =
        lane.calls.records.seconds.back().map_or((0, 0), |second| (second.attempts, second.good));
    let noun = if attempts == 1 { "attempt" } else { "attempts" };
    let successes = if good == 0 { "no success" } else { "successes" };
    [format!("{} {noun}", number(attempts as usize)), successes.into()]
}

/// The times of faults. One that contains the end of the latest stall is labelled "stall".
pub fn faults(lane: Lane) -> Vec<Band<'static>> {
    let is_stall = |band: &Band| {
        let end = lane.system.stalled_until;
        end > band.from && band.until <= end + TICK
    };
    let name =
        |band: Band<'static>| if is_stall(&band) { Band { label: "stall", ..band } } else { band };
    lane.system.fault_bands("fault").into_iter().map(name).collect()
}

/// The chart of the only lane.
pub fn draw(sketch: &mut Sketch, area: Area, lane: Lane) {
    // On a phone, the labels of three lines reach up beside the title.
    let title =
        if sketch.size == Size::Phone { "attempts a second" } else { "load, in attempts a second" };
    draw_chart(sketch, area, lane, title, &faults(lane), Sketch::time_chart);
}

/// The chart of one of several lanes. The last one names the faults, and writes the time axis into
/// the row `axis`.
pub fn draw_in_lane(sketch: &mut Sketch, area: Area, lane: Lane, axis: Option<Area>) {
    let title = if sketch.size == Size::Phone { "attempts/s" } else { "attempts a second" };
    let bands = if axis.is_some() { faults(lane) } else { lane.system.fault_bands("") };
    let scale = draw_chart(sketch, area, lane, title, &bands, Sketch::time_lane);
    if let Some(axis) = axis {
        sketch.time_axis(TimeScale { plot: scale.plot.in_row(axis.top_part(0.0)), ..scale });
    }
}

/// Draws a chart in one of its forms: alone, or as one of several lanes.
type Form = fn(&mut Sketch, Area, &TimeChart) -> TimeScale;

fn draw_chart(
    sketch: &mut Sketch,
    area: Area,
    lane: Lane,
    title: &str,
    bands: &[Band],
    form: Form,
) -> TimeScale {
    /// Keeps the highest line below the label of the scale's top.
    const HEADROOM: f64 = 1.2;
    let settings = &lane.calls.settings;
    let [attempts_label, good_label] = labels(lane);
    let attempts = values(lane, &|second| second.attempts.into());
    let good = values(lane, &|second| second.good.into());
    let mut capacity =
        values(lane, &|second| f64::from(second.running) * settings.server_capacity());
    let running =
        lane.system.stations.iter().filter(|station| station.health != Health::Down).count();
    capacity.push((lane.now(), running as f64 * settings.server_capacity()));

    let mut series = vec![
        Series { label: &good_label, colour: Token::Green, is_filled: true, values: &good },
        Series { label: &attempts_label, colour: Token::Ink, is_filled: false, values: &attempts },
    ];

    // Capacity is a fixed limit, unless crashes have changed it. Then it is a line of its own, for
    // whose label only a single lane has room.
    let has_lost_servers =
        lane.is_alone() && capacity.iter().any(|(_, value)| *value < settings.capacity());
    let shown_capacity = if has_lost_servers {
        running as f64 * settings.server_capacity()
    } else {
        settings.capacity()
    };
    let capacity_label = format!("capacity {}", quantity(shown_capacity));
    if has_lost_servers {
        series.insert(
            0,
            Series {
                label: &capacity_label,
                colour: Token::Blue,
                is_filled: false,
                values: &capacity,
            },
        );
    }

    // All lanes share one scale, on which the label of the capacity stays under the title.
    let least_top = if lane.is_alone() { 0.0 } else { 2.0 * settings.capacity() };
    let all_seconds = lane.each().flat_map(|lane| &lane.calls.records.seconds);
    let chart = TimeChart {
        title,
        from: lane.now().saturating_sub(SECONDS_KEPT * SECOND),
        to: lane.now().max(FIRST_SPAN),
        series: &series,
        least_top: all_seconds
            .map(|second| HEADROOM * f64::from(second.attempts))
            .fold(least_top, f64::max),
        limit: (!has_lost_servers).then_some((settings.capacity(), &capacity_label)),
        bands,
    };
    let scale = form(sketch, area, &chart);
    draw_open_times(sketch, scale, lane);
    scale
}

/// Shades the times in which the breaker was open.
fn draw_open_times(sketch: &mut Sketch, scale: TimeScale, lane: Lane) {
    for (opened, until, state) in lane.calls.records.breaker_spans(lane.now()) {
        if state == State::Open && until > scale.from {
            let shade = scale.during(opened, until, scale.plot);
            sketch.rect(shade, 0.0, Style::filled(OPEN_SHADE));
            let text = Text::new("breaker open").or("open").small().optional();
            let room = shade.inset(sketch.space.tiny);
            sketch.label(text, Place::aligned_in(room, 1.0, 0.0).or(Place::right_in(room)));
        }
    }
}

/// A row for the bars of failed requests and of latency, as far as they are shown.
pub fn scores_row(sketch: &Sketch, lane: Lane) -> Track {
    const SHARE: f32 = 0.4;
    let count =
        [Extra::Errors, Extra::Latency].into_iter().filter(|part| lane.shows(*part)).count() as f32;
    let track = Track::share(SHARE * count).at_least(LINE_HEIGHT * sketch.em * count);
    track.at_most(MAX_SCORE_HEIGHT * sketch.em * count).only_if(count > 0.0)
}

pub fn draw_scores(sketch: &mut Sketch, area: Area, lane: Lane) {
    let [errors, latency] = area.rows(
        0.0,
        [Extra::Errors, Extra::Latency].map(|part| Track::rest().only_if(lane.shows(part))),
    );
    if !errors.is_empty() {
        let percent = lane.system.error_percent();
        let words = format!("{}% failed so far", decimal::fixed(percent, 0));
        draw_score(sketch, errors, &words, percent as f32 / 100.0, Token::Red);
    }
    if !latency.is_empty() {
        let mean = |lane: Lane| lane.system.stats.latency.mean();
        let longest = lane.each().filter_map(mean).fold(SECOND, Micros::max);
        let words = format!("mean latency {} ms", Readout::ms("", mean(lane), "").text);
        draw_score(
            sketch,
            latency,
            &words,
            between(mean(lane).unwrap_or(0), 0, longest),
            Token::Blue,
        );
    }
}

fn draw_score(sketch: &mut Sketch, row: Area, words: &str, share: f32, colour: Token) {
    let (label, bar) = row.split_left(SCORE_LABEL_WIDTH * sketch.em);
    sketch.label(Text::name(words).ink(colour).shrinking(), Place::left_in(label));
    sketch.meter(bar.flattened_to(row.h / 2.0), share, colour);
}
