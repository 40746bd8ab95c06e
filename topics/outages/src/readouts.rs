//! The readouts and checks.

use crate::settings::Incident;
use crate::world::{Outcome, World};
use designer::model::{Figures, Metric, WHOLE};
use explainer::report::{Claim, Violations};
use explainer::{Check, Ranked, Readout, Readouts};
use sim::{Micros, SECOND};

const RECOVERS: Claim = Claim::new(
    "recovers",
    "The outage is over when the replay ends",
    "The outage goes on when the replay ends",
);
const ONCE: Claim =
    Claim::new("once", "No top-up is charged twice", "A top-up was charged more than once");
const KEPT: Claim = Claim::new(
    "kept",
    "The primary has every confirmed write",
    "The primary lacks a confirmed write",
);

/// A second belongs to the outage if more of its requests fail.
const TOLERATED_PERCENT: f64 = 5.0;

fn is_outage(outcome: &Outcome) -> bool {
    outcome.failed_percent().is_some_and(|percent| percent > TOLERATED_PERCENT)
}

fn share(key: &'static str, millionths: Option<u64>, decimals: u32, label: &str) -> Readout {
    Readout::number(
        key,
        millionths.map(|it| 100.0 * it as f64 / WHOLE as f64),
        decimals,
        "%",
        label,
    )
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
        let engine = self.run.engine();
        let script = self.incident.script();
        let outcomes = self.outcomes();
        let totals =
            self.run.design().find(script.clients).map(|clients| engine.totals_of(clients));
        let whose = if self.incident == Incident::Ebs {
            "of the requests of users-b"
        } else {
            "of the requests"
        };
        let failing = outcomes.last().and_then(|it| it.failed_percent());
        let outage = outcomes.iter().filter(|it| is_outage(it)).count();
        let load = self.recent(script.focus).map(|it| it.load);
        let mut readouts = vec![
            Readout::number(
                "failing",
                failing,
                0,
                "%",
                &format!("{whose} failed in the last second"),
            ),
            share(
                "errors",
                totals.map(|it| it.get(Metric::Errors)),
                1,
                &format!("{whose} so far have failed"),
            ),
            Readout::number(
                "outage",
                Some(outage as f64),
                0,
                "s",
                "in which over 5% of the requests failed",
            ),
            share("load", load, 0, &format!("load on {}", script.focus)),
        ];
        readouts.extend(match self.incident {
            Incident::Twilio => {
                let charges = self.top_ups().last().map(|it| it.charges as f64);
                Some(Readout::number(
                    "charges",
                    charges,
                    0,
                    "",
                    "card charges for the latest top-up",
                ))
            }
            Incident::Ebs => {
                Some(Readout::count("busy", self.threads().used as usize, "threads are in use"))
            }
            Incident::DynamoDb => {
                Some(Readout::seconds("wait", Some(self.wait()), "of waiting in the queue"))
            }
            Incident::Slack => {
                let hits = self.recent("cache").and_then(|it| it.hit_ratio());
                Some(share("hits", hits, 0, "of the reads hit the cache"))
            }
            Incident::GitHub => Some(Readout::count(
                "stranded",
                engine.totals().lost as usize,
                "confirmed writes are unreplicated",
            )),
            Incident::Netflix => None,
        });
        readouts
    }

    fn checks(&self) -> Vec<Check> {
        let mut violations = Violations::default();
        let length = self.incident.script().length;
        if self.outcomes().get((length / SECOND) as usize - 1).is_some_and(is_outage) {
            violations.add(RECOVERS, length, "Over 5% of the requests still fail.".into());
        }
        if let Some(at) = self.end_of_first_second(|it| it.duplicates > 0) {
            violations.add(ONCE, at, "A retry has charged a card again.".into());
        }
        if let Some(at) = self.end_of_first_second(|it| it.lost > 0) {
            violations.add(KEPT, at, "A replica has taken over without the latest writes.".into());
        }
        violations.checks(match self.incident {
            Incident::Twilio => &[ONCE],
            Incident::GitHub => &[RECOVERS, KEPT],
            _ => &[RECOVERS],
        })
    }
}

impl World {
    fn end_of_first_second(&self, fits: fn(&Figures) -> bool) -> Option<Micros> {
        let index = self.run.engine().seconds().iter().position(|second| fits(&second.figures))?;
        Some((index as u64 + 1) * SECOND)
    }
}
