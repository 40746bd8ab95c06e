//! Adds up the pauses of all partitions: the periods in which one had no consumer. The readouts and
//! the pictures all get their totals from here.

use crate::observer::history::Pauses;
use crate::world::World;
use sim::Micros;

impl World {
    /// The pauses between two moments, of the partitions that the group should read.
    pub fn pauses(&self, from: Micros, to: Micros) -> Pauses {
        let read =
            self.partitions().filter(|partition| self.cluster().is_read(partition.partition));
        read.flat_map(|partition| partition.history.each_pause(from, to))
            .fold(Pauses::default(), Pauses::with)
    }

    /// The time without a leader, added up over all partitions.
    pub fn leaderless(&self, at: Micros) -> Micros {
        let spans = self.partitions().flat_map(|partition| partition.history.leaderless.iter());
        spans.map(move |(from, until)| (*until).min(at).saturating_sub(*from)).sum()
    }
}
