//! Opens the turns in which the model reports the lines of its algorithm, and reports the variables
//! that the lesson “The algorithm” shows. Every client has the same ring, so the ring is the only
//! participant.

use crate::points::degrees_of;
use crate::subjects;
use crate::world::World;
use explainer::words::count;
use sim::trace::{self, TurnGuard};
use sim::{Micros, trace_state};

/// The positions of more points do not fit beside a line of the rules.
const MOST_LISTED_POINTS: usize = 8;

pub fn turn(at: Micros) -> TurnGuard {
    let ring = subjects::ring();
    trace::turn(at, ring.kind, ring.id)
}

impl World {
    pub(super) fn trace_start(&self) {
        let _turn = turn(0);
        self.report_ring();
    }

    pub(super) fn report_ring(&self) {
        trace_state!("ring", "{}", self.positions_text());
    }

    /// Runs the latest lookup again, as far as the picture has come with it at this moment.
    /// `Lookup::new` cannot report ahead, because a later action may cut the animation short.
    pub(super) fn trace_lookup(&self, at: Micros) {
        let Some(lookup) = &self.lookup else { return };
        let is_outdated = self.changed_at().is_some_and(|changed_at| changed_at > lookup.at);
        if is_outdated || at < lookup.search_begins_at() {
            return;
        }

        // The event log has one entry for all replicas, but the picture shows them one by one.
        let is_walking = at >= lookup.replica_at(0);
        let last_replica_at = lookup.replica_at(lookup.replicas.len().saturating_sub(1));
        let _turn = turn(if is_walking { last_replica_at } else { at });
        if !trace::is_on() {
            return;
        }

        let key = lookup.key.as_bytes();
        let mut replicas = Vec::new();
        if is_walking {
            self.placement.replicas(key, self.replication_factor(), &mut replicas);
        } else if at >= lookup.found_at() {
            self.placement.owner(key);
        } else {
            self.placement.position(key);
        }
        let names: Vec<&str> =
            replicas.iter().map(|index| self.server_name(self.id_of(*index))).collect();
        trace_state!("replicas", "{}", names.join(", "));
    }

    /// “12° 95° 240°”, or “10 points”.
    fn positions_text(&self) -> String {
        let points = self.placement.points();
        if points.is_empty() || points.len() > MOST_LISTED_POINTS {
            return count(points.len(), "point");
        }
        let positions: Vec<String> =
            points.iter().map(|point| format!("{}°", degrees_of(point.position))).collect();
        positions.join(" ")
    }
}
