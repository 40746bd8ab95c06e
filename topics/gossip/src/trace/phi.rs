//! The level of suspicion, *phi*, that a phi accrual failure detector would have. Phi grows with
//! the time since a member's last heartbeat, relative to the usual gap between them. It is only
//! shown: the simulated nodes decide by a fixed timeout.

use super::OBSERVER;
use crate::World;
use crate::member::Detector;
use cluster::NodeId;
use sim::{Micros, SECOND};
use std::f64::consts::LOG10_E;

/// The default of Cassandra's `phi_convict_threshold`.
pub const THRESHOLD: f64 = 8.0;
/// Arrivals are recorded in clusters up to this size.
pub const MOST_NODES: usize = 40;
const MAX_ARRIVALS: usize = 32;
/// As in Cassandra, longer gaps do not count towards the mean, so that an outage does not make the
/// detector patient.
const MAX_GAP: Micros = 2 * SECOND;

/// When one member's latest heartbeats reached the observer.
#[derive(Clone, Default, Hash)]
pub struct Arrivals {
    counter: u16,
    pub times: Vec<Micros>,
}

impl Arrivals {
    /// The time since the latest heartbeat, or since the start of the run if there was none.
    pub fn silence(&self, now: Micros) -> Micros {
        now - self.times.last().copied().unwrap_or(0)
    }

    /// Cassandra's formula: −log₁₀ of the chance of so long a silence, if the gaps are distributed
    /// exponentially.
    pub fn phi(&self, at: Micros) -> f64 {
        let times = &self.times[..self.times.partition_point(|time| *time <= at)];
        let gaps = || times.windows(2).map(|pair| pair[1] - pair[0]).filter(|gap| *gap <= MAX_GAP);
        let mean_gap =
            gaps().sum::<Micros>().checked_div(gaps().count() as Micros).unwrap_or(SECOND);
        times.last().map_or(0.0, |last| LOG10_E * (at - last) as f64 / mean_gap.max(1) as f64)
    }
}

/// The member whose phi is shown, and its heartbeats. `None` if there are no heartbeats on record.
pub fn watched_member(world: &World) -> Option<(NodeId, &Arrivals)> {
    // The observer does not watch itself.
    let member = world.record.tracked.subject.max(OBSERVER + 1);
    let arrivals = world.record.trace.arrivals.get(usize::from(member))?;
    (world.count() <= MOST_NODES && world.is_up(OBSERVER)).then_some((member, arrivals))
}

/// Notes the time for each member whose counter has risen in the observer's table.
pub fn record_arrivals(world: &mut World) {
    if world.count() > MOST_NODES {
        return;
    }
    let Some(observer) = world.node(OBSERVER) else { return };
    let Detector::Heartbeats(table) = &observer.detector else { return };
    for (member, counter) in table.counters.clone().into_iter().enumerate() {
        let arrivals = world.record.trace.arrivals.entry(member);
        // Every counter is 1 before the first heartbeat.
        if counter > arrivals.counter.max(1) {
            if arrivals.times.len() == MAX_ARRIVALS {
                arrivals.times.remove(0);
            }
            arrivals.counter = counter;
            arrivals.times.push(world.now);
        }
    }
}
