//! The checks, and the numbers that the page shows beside the picture.

use crate::calls::Calls;
use explainer::report::Claim;
use explainer::{Ranked, Readout};
use flow::{Health, Readouts, System};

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

impl Readouts for Calls {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("errors", "failed requests"),
        Ranked::lower_is_better("factor", "calls per request"),
        Ranked::lower_is_better("wasted", "total wasted responses"),
        Ranked::lower_is_better("duplicates", "duplicates"),
        Ranked::lower_is_better("p99", "p99 latency"),
        Ranked::neutral("good", "total successes"),
    ];

    const CHECKS: &'static [Claim] = Invariant::CLAIMS;

    fn readouts(&self, system: &System) -> Vec<Readout> {
        let received: usize = system.stations.iter().map(|station| station.received).sum();
        let calls_per_request = received as f64 / f64::from(system.stats.total.arrived);
        let running =
            system.stations.iter().filter(|station| station.health != Health::Down).count();
        let recovered = if self.recovery.took.is_some() {
            (1.0, "working".into())
        } else {
            (0.0, "down".into())
        };
        // A readout without a label is not shown, but lessons can quote it.
        let trips_label = if self.breaker.is_some() { "times the breaker has opened" } else { "" };
        vec![
            Readout::seconds(
                "recovery",
                self.recovery.took,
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
                self.counts.duplicates,
                "items took effect more than once",
            ),
            Readout::count("trips", self.counts.trips, trips_label),
            Readout::word("recovered", Some(recovered), ""),
            Readout::count("calls", received, ""),
            Readout::count("held", self.counts.most_held, ""),
            Readout::count("running", running, ""),
        ]
    }
}
