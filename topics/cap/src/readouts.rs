//! Checks and readouts, and what a request would cost in each design.

use crate::model::{Design, Key, Operation, Version, trial};
use crate::record::Call;
use crate::verdicts::{Guarantee, Invariant, is_broken, verdict};
use crate::{Settings, World};
use cluster::NodeId;
use explainer::{Check, Ranked, Readout, Readouts};
use histories::order::Verdict;
use sim::Micros;

impl Readouts<Settings> for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("stale", "stale reads"),
        Ranked::lower_is_better("unanswered", "unanswered requests"),
        Ranked::lower_is_better("write-latency", "mean write latency"),
        Ranked::lower_is_better("read-latency", "mean read latency"),
        Ranked::neutral("answered", "answered requests"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let calls = &self.record.calls;
        let shown = |version: Version| (f64::from(version.value), version.value.to_string());
        let answered = calls.iter().filter(|call| call.answer().is_some()).count();
        let last_read =
            calls.iter().rfind(|call| !call.is_write()).filter(|call| call.ended().is_some());
        let last_read = last_read.map(|call| call.answer().map_or((-1.0, "timeout".into()), shown));
        let broken =
            Guarantee::ALL.into_iter().filter(|guarantee| is_broken(self, *guarantee)).count();
        let frankfurt =
            self.node(self.settings.replicas() - 1).map(|replica| shown(replica.version(Key::X)));
        let stale = calls
            .iter()
            .filter(|call| !call.is_write() && self.record.write_missed_by(call).is_some());
        vec![
            Readout::count(
                "unanswered",
                calls.iter().filter(|call| call.has_timed_out()).count(),
                "requests got no answer",
            ),
            Readout::count("broken", broken, "guarantees are broken"),
            Readout::ms(
                "write-latency",
                mean_latency(self, Call::is_write),
                "for a write, on average",
            ),
            Readout::ms(
                "read-latency",
                mean_latency(self, |call| !call.is_write()),
                "for a read, on average",
            ),
            Readout::count("answered", answered, "requests were answered"),
            Readout::ms(
                "last-latency",
                calls.last().and_then(Call::latency),
                "for the last request",
            ),
            Readout::word("last-read", last_read, "is the result of the last read"),
            Readout::word("frankfurt", frankfurt, "is the value of x in Frankfurt"),
            Readout::count(
                "written",
                calls.iter().filter(|call| call.has_written()).count(),
                "writes succeeded",
            ),
            Readout::count("stale", stale.count(), ""),
        ]
    }

    /// A check either holds or is broken, so an undecided guarantee is not among them.
    fn checks(&self) -> Vec<Check> {
        let mut claims = vec![Invariant::Available.claim()];
        let decided = Guarantee::ALL
            .into_iter()
            .filter(|guarantee| verdict(self, *guarantee) != Verdict::Undecided);
        claims.extend(decided.map(Guarantee::claim));
        self.violations.checks(&claims)
    }
}

/// The average time of a message between two replicas, as the network is now; `None` if it cannot
/// arrive.
pub fn one_way(world: &World, from: NodeId, to: NodeId) -> Option<Micros> {
    let slow = world.network.connection(from).slow.max(world.network.connection(to).slow);
    let time =
        world.settings.distance(from, to) + world.settings.mean_delay.micros() * Micros::from(slow);
    (world.is_up(to) && !world.network.is_cut(from, to)).then_some(time)
}

/// How long a request to the replica `via` would take now in a design; `None` if no answer would
/// come in time.
pub fn cost(world: &World, design: Design, via: NodeId, operation: Operation) -> Option<Micros> {
    let latency = trial(design, world.settings.replicas(), via, operation, &|from, to| {
        one_way(world, from, to)
    });
    latency.filter(|latency| world.is_up(via) && *latency < world.settings.timeout.micros().max(1))
}

fn mean_latency(world: &World, is_counted: fn(&Call) -> bool) -> Option<Micros> {
    let calls = world.record.calls.iter().filter(|call| is_counted(call));
    let (sum, count) = calls
        .filter_map(Call::latency)
        .fold((0, 0), |(sum, count), latency| (sum + latency, count + 1));
    sum.checked_div(count)
}
