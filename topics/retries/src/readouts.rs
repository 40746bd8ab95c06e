//! The checks, and the numbers that the page shows beside the picture.

use crate::{Settings, World};
use draw::chart::Chart;
use explainer::{Check, Ranked, Readout, Readouts};
use flow::{Health, Lane};

explainer::checks! {
    pub enum Invariant {
        Recovers = (
            "recovers",
            "The system recovers by itself within 10 s after a fault ends",
            "The system had not recovered 10 s after the fault ended",
        ),
        Once = ("once", "No request takes effect twice", "A request took effect twice"),
    }
}

impl Readouts<Settings> for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("errors", "failed requests"),
        Ranked::lower_is_better("factor", "calls per request"),
        Ranked::lower_is_better("wasted", "total wasted responses"),
        Ranked::lower_is_better("duplicates", "duplicates"),
        Ranked::lower_is_better("p99", "p99 latency"),
        Ranked::neutral("good", "total successes"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let Lane { topic: calls, system } = self.first();
        let received: usize = system.stations.iter().map(|station| station.received).sum();
        let calls_per_request = received as f64 / f64::from(system.stats.total.arrived);
        let running =
            system.stations.iter().filter(|station| station.health != Health::Down).count();
        let recovered = if calls.recovery.took.is_some() {
            (1.0, "working".into())
        } else {
            (0.0, "down".into())
        };
        // A readout without a label is not shown, but lessons can quote it.
        let trips_label = if calls.breaker.is_some() { "times the breaker has opened" } else { "" };
        self.with_common_readouts(vec![
            Readout::seconds(
                "recovery",
                calls.recovery.took,
                "from the end of the fault until the system worked again",
            ),
            Readout::number(
                "factor",
                Some(calls_per_request),
                1,
                "",
                "calls reach the servers for each request",
            ),
            Readout::count(
                "duplicates",
                calls.counts.duplicates,
                "items took effect more than once",
            ),
            Readout::count("trips", calls.counts.trips, trips_label),
            Readout::word("recovered", Some(recovered), ""),
            Readout::count("calls", received, ""),
            Readout::count("held", calls.counts.most_held, ""),
            Readout::count("running", running, ""),
        ])
    }

    fn checks(&self) -> Vec<Check> {
        self.first().system.violations.checks(Invariant::CLAIMS)
    }

    fn charts(&self) -> Vec<Chart> {
        self.common_charts()
    }
}
