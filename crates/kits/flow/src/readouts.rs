//! The readouts and charts shared by all request-flow explainers.
//!
//! A readout is a number beside the picture. `Readout::number` takes its key, its value, the number
//! of decimals, its unit, and a label that continues the sentence after the number.

use crate::stats::{Counts, TICKS_PER_SECOND};
use crate::{Distribution, Lane, Pattern, System, Topic, Traffic, World, queueing};
use draw::chart::{Axis, Chart, Series};
use draw::scene::Token;
use explainer::Readout;
use sim::decimal::fixed;
use sim::{MS, Micros, SECOND};

/// The mean latency that theory predicts if `share` of the traffic goes to one queue with this many
/// slots. There is a formula only for Poisson arrivals, with exponential service times or a single
/// slot.
pub fn queueing_theory(traffic: Traffic, share: f64, slots: usize, label: &str) -> Option<Readout> {
    let has_formula = traffic.pattern == Pattern::Poisson
        && (slots == 1 || traffic.distribution == Distribution::Exponential);
    if !has_formula {
        return None;
    }
    let work_ms = traffic.service_time.0 as f64;
    let load = traffic.rate as f64 * share * work_ms / 1_000.0;
    let wait = queueing::mean_wait(load, slots, traffic.distribution.variability())?;
    let kind = traffic.distribution.kendall_letter();
    let label = format!("{label} (M/{kind}/{slots})");
    Some(Readout::number("theory", Some(work_ms * (1.0 + wait)), 0, "ms", &label))
}

impl<T: Topic> World<T> {
    /// The topic's readouts, followed by those that all topics on this kit have.
    pub fn with_common_readouts(&self, mut all: Vec<Readout>) -> Vec<Readout> {
        let system = &self.first().system;
        all.extend(readouts(system));
        // Queueing theory assumes the traffic of the settings.
        if self.has_imported_arrivals() {
            all.retain(|readout| readout.key != "theory");
        }
        // A readout without a label is not shown.
        for readout in &mut all {
            if !T::HAS_STATIONS && ABOUT_STATIONS.contains(&readout.key) {
                readout.label.clear();
            }
        }
        if let Some(second) = self.lanes.get(1) {
            all.extend(second_lane(system, &second.system));
        }
        all
    }

    /// The time-series charts of the first lane.
    pub fn common_charts(&self) -> Vec<Chart> {
        let Lane { topic, system } = self.first();
        let (level_name, _) = topic.level(system);
        charts(system, &topic.lane_name(), level_name)
    }
}

/// The keys of the readouts that mean something only if requests go to stations.
const ABOUT_STATIONS: [&str; 6] = ["throughput", "busy", "inside", "queued", "failed", "wasted"];

fn readouts(system: &System) -> Vec<Readout> {
    let stats = &system.stats;
    let total = stats.total;
    let seconds = system.now as f64 / SECOND as f64;
    let per_second = |key, count: u32, label| {
        Readout::number(key, Some(f64::from(count) / seconds), 1, "", label)
    };
    let little =
        f64::from(total.good) * stats.latency.mean().unwrap_or(0) as f64 / system.now.max(1) as f64;
    let inside = format!(
        "requests are in flight, on average; goodput × latency (Little’s law): {}",
        fixed(little, 1)
    );
    let busy_percent = 100.0 * stats.busy_slots.mean(system.now) / stats.slots.mean(system.now);
    let mean_in_flight = stats.in_flight.mean(system.now);

    vec![
        Readout::ms("mean", stats.latency.mean(), "is the mean latency"),
        Readout::ms("median", stats.latency.percentile(50), "is the median latency"),
        Readout::ms("p99", stats.latency.percentile(99), "is the 99th percentile of the latency"),
        per_second("goodput", total.good, "requests per second succeed (goodput)"),
        per_second(
            "throughput",
            total.good + total.wasted,
            "per second are served, with wasted work (throughput)",
        ),
        Readout::number("busy", Some(busy_percent), 0, "%", "of the slots are busy (utilisation)"),
        Readout::number("inside", Some(mean_in_flight), 1, "", &inside),
        Readout::count("queued", system.queued(), "requests wait at the servers"),
        Readout::count("good", total.good as usize, "requests have succeeded"),
        Readout::count("refused", total.refused as usize, "attempts were refused"),
        Readout::count("failed", total.failed as usize, "attempts failed or timed out"),
        Readout::count(
            "wasted",
            total.wasted as usize,
            "requests were served when nobody waited any more",
        ),
        Readout::number(
            "errors",
            Some(system.error_percent()),
            0,
            "%",
            "of the requests ended with an error",
        ),
    ]
}

/// The main readouts of the second simulated variant (lane), for lessons that compare two variants.
fn second_lane(first: &System, system: &System) -> [Readout; 4] {
    let means = first.stats.latency.mean().zip(system.stats.latency.mean());
    let lead_ms = means.map(|(first, second)| (first as f64 - second as f64) / MS as f64);
    [
        Readout::number("lead", lead_ms, 0, "ms", ""),
        Readout::ms("mean-below", system.stats.latency.mean(), ""),
        Readout::count("good-below", system.stats.total.good as usize, ""),
        Readout::number("errors-below", Some(system.error_percent()), 0, "%", ""),
    ]
}

impl System {
    /// The percentage of the finished requests whose last attempt has failed.
    pub fn error_percent(&self) -> f64 {
        let finished = self.stats.given_up + self.stats.total.good;
        100.0 * f64::from(self.stats.given_up) / f64::from(finished.max(1))
    }
}

/// Builds one lane's time-series charts. `lane` is its name, and `level` names the metric from
/// `Topic::level`.
fn charts(system: &System, lane: &str, level: &str) -> Vec<Chart> {
    let stats = &system.stats;
    // A line with one point at the end of each second, which is counted from 1.
    let line = |name: &str, ink, value: &dyn Fn(usize) -> Option<f64>| {
        let seconds = 1..=stats.percentiles.len();
        let points = seconds.filter_map(|second| Some((second as f64, value(second)?)));
        Series::measured(name, ink, points.collect())
    };
    let rate = |name, ink, count: fn(&Counts) -> u32| {
        line(name, ink, &|second| {
            let end = second * TICKS_PER_SECOND;
            Some(stats.between(end - TICKS_PER_SECOND, end, count).into())
        })
    };
    let latency = |name, ink, pick: fn([Option<Micros>; 2]) -> Option<Micros>| {
        line(name, ink, &|second| {
            Some(pick(*stats.percentiles.get(second - 1)?)? as f64 / MS as f64)
        })
    };

    let sent = rate("sent", Token::Orange, |counts| counts.sent);
    let succeeded = rate("succeeded", Token::Green, |counts| counts.good);
    let p99 = latency("p99", Token::Orange, |[_, p99]| p99);
    let median = latency("median", Token::Blue, |[median, _]| median);
    let levels = line(level, Token::Blue, &|second| {
        Some(f64::from(stats.ticks.get(second * TICKS_PER_SECOND - 1)?.level) / 100.0)
    });

    let chart = |key, title: &str, series| {
        Chart::lines(key, title, lane, Axis::from_zero("seconds"), Axis::from_zero(""), series)
    };
    vec![
        chart("traffic", "Requests per second", vec![sent, succeeded]),
        chart("latency", "Latency in ms, second by second", vec![p99, median]),
        chart("level", &format!("Over time: {level}"), vec![levels]),
    ]
}
