//! The user's latest action, which the picture follows to its result. It has no effect on the
//! simulation.

use crate::settings::Action;
use crate::types::{Request, RequestId};
use crate::world::World;
use explainer::Simulation;
use sim::{MS, Micros};
use std::ops::Range;

/// How long a result stays in the picture before the workload's requests replace it.
pub const READING_TIME: Micros = 40 * MS;
/// The search for the moment of a result gives up after this many steps, so that a click stays
/// quick.
const MOST_STEPS_AHEAD: usize = 5_000;

#[derive(Clone)]
pub struct LatestAction {
    pub at: Micros,
    pub action: Action,
    /// The requests that the action has started.
    pub requests: Range<RequestId>,
}

impl LatestAction {
    /// When the last of its requests ended. `None` while one is open.
    pub fn answered_at(&self, world: &World) -> Option<Micros> {
        self.requests
            .clone()
            .try_fold(self.at, |latest, id| Some(latest.max(world.request(id)?.ended?)))
    }

    /// Simulates ahead to the moment at which its requests have ended, and the cache has stored
    /// what they loaded.
    pub fn completes_at(&self, world: &World) -> Option<Micros> {
        let mut future = world.clone();
        for _ in 0..MOST_STEPS_AHEAD {
            if let Some(at) = self.answered_at(&future) {
                return Some(at + world.settings().to_cache());
            }
            future.advance(future.queue.next_at()?);
        }
        None
    }
}

impl World {
    /// The latest action, until the workload has replaced its result.
    pub(crate) fn shown_action(&self) -> Option<&LatestAction> {
        let newest = self.requests.last().map_or(0, |request| request.began);
        let hold = READING_TIME + self.settings().to_cache();
        self.latest_action().filter(|it| it.answered_at(self).is_none_or(|at| newest <= at + hold))
    }

    /// The requests of the shown action, the newest first.
    pub(crate) fn shown_requests(&self) -> Vec<&Request> {
        let ids = self.shown_action().map_or(0..0, |it| it.requests.clone());
        ids.rev().filter_map(|id| self.request(id)).collect()
    }
}
