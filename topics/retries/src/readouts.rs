//! The readouts.

use crate::calls::{Calls, ONCE};
use crate::recovery::RECOVERS;
use explainer::report::Claim;
use explainer::{Ranked, Readout};
use flow::{Health, Readouts, System};

impl Readouts for Calls {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("errors", "failed requests"),
        Ranked::lower_is_better("factor", "calls per request"),
        Ranked::lower_is_better("wasted", "total wasted responses"),
        Ranked::lower_is_better("duplicates", "duplicates"),
        Ranked::lower_is_better("p99", "p99 latency"),
        Ranked::neutral("good", "total successes"),
    ];

    const CHECKS: &'static [Claim] = &[RECOVERS, ONCE];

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
