//! The readouts and checks. Both wait for the end of the experiment.

use crate::experiment::{Experiment, P99, Timed};
use crate::model::incidents::{BUDGET, Outcome};
use crate::model::requests::mean;
use crate::model::shop;
use crate::settings::Show;
use crate::words::figure;
use crate::world::World;
use explainer::{Check, Ranked, Readout, Readouts, Simulation, Verdict};

explainer::checks! {
    pub enum Invariant {
        Accurate = (
            "accurate",
            "The reported p99 is within 10% of the true one",
            "The reported p99 is off by more than 10%",
        ),
        Noticed = (
            "noticed",
            "The last rule fires for every serious incident",
            "The last rule missed a serious incident",
        ),
        Quiet = ("quiet", "The last rule gives no false alarm", "The last rule gave a false alarm"),
        Answered = (
            "answered",
            "The window has enough samples for a rate",
            "The window has too few samples for a rate",
        ),
        Traced = (
            "traced",
            "The trace of every slow request is kept",
            "The trace of a slow request was dropped",
        ),
    }
}

const TOLERANCE: f64 = 0.1;

fn whole(key: &'static str, value: impl Into<f64>, unit: &'static str, label: &str) -> Readout {
    Readout::number(key, Some(value.into().round()), 0, unit, label)
}

impl Readouts for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::neutral("reported", "reported p99"),
        Ranked::neutral("p99", "true p99"),
        Ranked::lower_is_better("error", "p99 error"),
        Ranked::neutral("mean", "mean latency"),
        Ranked::neutral("cpu", "CPU use of host 1"),
        Ranked::lower_is_better("failed", "error rate"),
        Ranked::neutral("orders", "orders per minute"),
        Ranked::neutral("rate", "rate() per second"),
        Ranked::neutral("increase", "increase()"),
        Ranked::neutral("served", "true increase"),
        Ranked::lower_is_better("series", "time series"),
        Ranked::lower_is_better("missed", "missed incidents"),
        Ranked::lower_is_better("false-alarms", "false alarms"),
        Ranked::lower_is_better("delay", "longest alert delay"),
        Ranked::higher_is_better("lasts", "error budget lasts"),
        Ranked::higher_is_better("slow-kept", "slow traces kept"),
        Ranked::lower_is_better("kept", "traces stored"),
        Ranked::neutral("took", "request duration"),
        Ranked::neutral("long", "spans over a second"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let shown = |readout: Readout| {
            if self.is_done {
                readout
            } else {
                Readout { value: None, text: "–".into(), ..readout }
            }
        };
        self.results().into_iter().map(shown).collect()
    }

    fn checks(&self) -> Vec<Check> {
        let settings = &self.settings;
        let check = |claim: Invariant, holds: bool| {
            let verdict = if holds || !self.is_done {
                Verdict::Holds
            } else {
                Verdict::Broken(self.settled(), self.summary())
            };
            claim.judged(verdict)
        };
        match (&*self.experiment, settings.show) {
            (Experiment::Requests(timed), Show::Buckets | Show::Sketch | Show::Hosts) => {
                vec![check(Invariant::Accurate, timed.error() <= TOLERANCE)]
            }
            (Experiment::Requests(timed), Show::Sampling) => {
                vec![check(Invariant::Traced, timed.slow_kept() == settings.slow as usize)]
            }
            (Experiment::Counter(_, series), _) => {
                vec![check(
                    Invariant::Answered,
                    series.rate(settings.query_second, settings.window_seconds).is_some(),
                )]
            }
            (Experiment::Alerts(watches), _) => {
                let never = |outcome| watches[settings.rules as usize].count(outcome) == 0;
                vec![
                    check(Invariant::Noticed, never(Outcome::Missed)),
                    check(Invariant::Quiet, never(Outcome::FalseAlarm)),
                ]
            }
            _ => Vec::new(),
        }
    }
}

impl World {
    fn results(&self) -> Vec<Readout> {
        let settings = &self.settings;
        match &*self.experiment {
            Experiment::Levels(minutes) => {
                let [cpu, failed, orders] = minutes[shop::MINUTES - 1];
                vec![
                    whole("cpu", cpu, "%", "of host 1’s processor is in use"),
                    whole("failed", failed, "%", "of all requests fail"),
                    whole("orders", orders, "", "orders a minute"),
                ]
            }
            Experiment::Counter(counter, series) => {
                let end = settings.query_second;
                let window = settings.window_seconds;
                let trimmed = |value: f64| (value, sim::decimal::trimmed(value, 2));
                let served =
                    counter.served_until(end) - counter.served_until(end.saturating_sub(window));
                vec![
                    Readout::word(
                        "rate",
                        series.rate(end, window).map(trimmed),
                        "requests a second, says rate()",
                    ),
                    Readout::word(
                        "increase",
                        series.increase(end, window).map(trimmed),
                        "requests, says increase()",
                    ),
                    Readout::count("served", served as usize, "requests really came in the window"),
                ]
            }
            Experiment::Requests(timed) => self.results_of_requests(timed),
            Experiment::Pasted(histogram) => {
                vec![Readout::word(
                    "reported",
                    histogram.quantile(P99).map(|p99| (p99, figure(p99))),
                    "is the reported p99",
                )]
            }
            Experiment::Labels => {
                vec![whole("series", settings.series() as f64, "", "series to store")]
            }
            Experiment::Alerts(watches) => {
                let watch = &watches[settings.rules as usize];
                vec![
                    Readout::count("missed", watch.count(Outcome::Missed), "incidents are missed"),
                    Readout::count(
                        "false-alarms",
                        watch.count(Outcome::FalseAlarm),
                        "false alarms",
                    ),
                    Readout::number(
                        "delay",
                        watch.longest_delay().map(f64::from),
                        0,
                        "min",
                        "is the longest delay",
                    ),
                ]
            }
            Experiment::Budget(fault, watch) => vec![
                whole(
                    "lasts",
                    f64::from(BUDGET / fault.per_thousand) / 60.0,
                    "hours",
                    "until the budget is empty",
                ),
                Readout::number(
                    "delay",
                    watch.longest_delay().map(f64::from),
                    0,
                    "min",
                    "until the alert fires",
                ),
            ],
        }
    }

    fn results_of_requests(&self, timed: &Timed) -> Vec<Readout> {
        let true_p99 = whole("p99", timed.true_p99, "ms", "is the true p99");
        match self.settings.show {
            Show::Times => vec![whole("mean", mean(&timed.times), "ms", "is the mean"), true_p99],
            Show::Sampling => vec![
                Readout::count("slow-kept", timed.slow_kept(), "slow traces are kept"),
                Readout::count("kept", timed.kept().count(), "traces are kept in all"),
            ],
            Show::Trace | Show::Signals => {
                let request = timed.requests[timed.traced()];
                let spans = request.trace(self.settings.culprit as usize);
                let long = spans.iter().filter(|span| span.end_ms - span.start_ms > 1000).count();
                vec![
                    whole("took", request.ms, "ms", "for the whole request"),
                    Readout::count("long", long, "spans take over a second"),
                ]
            }
            _ => vec![
                whole("reported", timed.reported_p99, "ms", "is the reported p99"),
                true_p99,
                whole("error", timed.error() * 100.0, "%", "is the error of the report"),
            ],
        }
    }
}
