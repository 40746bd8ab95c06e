//! The metrics and invariant checks that the page shows beside the picture. Four metrics are the
//! same for every incident, and most incidents add one about their mechanism.

use crate::settings::Incident;
use crate::world::{Outcome, World};
use designer::model::{Figures, Metric, WHOLE};
use explainer::report::Violations;
use explainer::{Check, Ranked, Readout, Readouts};
use sim::{Micros, SECOND};

explainer::checks! {
    pub enum Invariant {
        Recovers = (
            "recovers",
            "The outage is over when the replay ends",
            "The outage goes on when the replay ends"
        ),
        ChargedOnce = ("once", "No top-up is charged twice", "A top-up was charged more than once"),
        WritesKept = (
            "kept",
            "The primary has every confirmed write",
            "The primary lacks a confirmed write"
        ),
    }
}

/// A second belongs to the outage if more than this share of its requests fail.
const TOLERATED_PERCENT: f64 = 5.0;

fn is_outage(outcome: &Outcome) -> bool {
    outcome.failed_percent().is_some_and(|percent| percent > TOLERATED_PERCENT)
}

/// A readout in per cent, of a share that the engine gives in millionths.
fn percentage(key: &'static str, millionths: Option<u64>, decimals: u32, label: &str) -> Readout {
    let percent = millionths.map(|millionths| 100.0 * millionths as f64 / WHOLE as f64);
    Readout::number(key, percent, decimals, "%", label)
}

impl Readouts for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("errors", "failed requests"),
        Ranked::lower_is_better("outage", "outage"),
        Ranked::lower_is_better("failing", "failing at the end"),
        Ranked::lower_is_better("charges", "last top-up’s charges"),
        Ranked::lower_is_better("stranded", "unreplicated writes"),
        Ranked::lower_is_better("wait", "final wait"),
        Ranked::higher_is_better("hits", "final hit ratio"),
        Ranked::neutral("load", "load at the end"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let script = self.incident.script();
        let outcomes = self.outcomes();
        let failing_now = outcomes.last().and_then(|outcome| outcome.failed_percent());
        let outage_seconds = outcomes.iter().filter(|outcome| is_outage(outcome)).count() as f64;
        let clients = self.run.design().find(script.clients);
        let errors = clients.map(|part| self.run.engine().totals_of(part).get(Metric::Errors));
        let load = self.recent(script.focus).map(|figures| figures.load);

        let of_requests = if self.incident == Incident::Ebs {
            "of the requests of users-b"
        } else {
            "of the requests"
        };
        let failing_label = format!("{of_requests} failed in the last second");
        let outage_label = "in which over 5% of the requests failed";

        let mut readouts = vec![
            Readout::number("failing", failing_now, 0, "%", &failing_label),
            percentage("errors", errors, 1, &format!("{of_requests} so far have failed")),
            Readout::number("outage", Some(outage_seconds), 0, "s", outage_label),
            percentage("load", load, 0, &format!("load on {}", script.focus)),
        ];
        readouts.extend(self.mechanism_readout());
        readouts
    }

    fn checks(&self) -> Vec<Check> {
        let mut violations = Violations::default();

        let length = self.incident.script().length;
        let last_second = (length / SECOND) as usize - 1;
        if self.outcomes().get(last_second).is_some_and(is_outage) {
            let why = "Over 5% of the requests still fail.";
            violations.add_with(Invariant::Recovers, length, || why.into());
        }
        if let Some(at) = self.end_of_first_second_with(|figures| figures.duplicates > 0) {
            let why = "A retry has charged a card again.";
            violations.add_with(Invariant::ChargedOnce, at, || why.into());
        }
        if let Some(at) = self.end_of_first_second_with(|figures| figures.lost > 0) {
            let why = "A replica has taken over without the latest writes.";
            violations.add_with(Invariant::WritesKept, at, || why.into());
        }

        violations.check_each(match self.incident {
            Incident::Twilio => &[Invariant::ChargedOnce],
            Incident::GitHub => &[Invariant::Recovers, Invariant::WritesKept],
            _ => &[Invariant::Recovers],
        })
    }
}

impl World {
    /// The readout that only this incident has, if any.
    fn mechanism_readout(&self) -> Option<Readout> {
        let readout = match self.incident {
            Incident::Twilio => {
                let charges = self.top_ups().last().map(|top_up| top_up.charges as f64);
                Readout::number("charges", charges, 0, "", "card charges for the latest top-up")
            }
            Incident::Ebs => {
                Readout::count("busy", self.threads().used as usize, "threads are in use")
            }
            Incident::DynamoDb => {
                Readout::seconds("wait", Some(self.wait()), "of waiting in the queue")
            }
            Incident::Slack => {
                let hits = self.recent("cache").and_then(|figures| figures.hit_ratio());
                percentage("hits", hits, 0, "of the reads hit the cache")
            }
            Incident::GitHub => {
                let lost = self.run.engine().totals().lost as usize;
                Readout::count("stranded", lost, "confirmed writes are unreplicated")
            }
            Incident::Netflix => return None,
        };
        Some(readout)
    }

    /// The end of the first second whose figures meet a condition.
    fn end_of_first_second_with(&self, condition: fn(&Figures) -> bool) -> Option<Micros> {
        let seconds = self.run.engine().seconds();
        let index = seconds.iter().position(|second| condition(&second.figures))?;
        Some((index as u64 + 1) * SECOND)
    }
}
