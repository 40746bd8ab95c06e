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
const MAX_STEPS_AHEAD: usize = 5_000;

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
        let mut latest = self.at;
        for id in self.requests.clone() {
            latest = latest.max(world.request(id)?.ended?);
        }
        Some(latest)
    }

    /// Simulates ahead to the moment at which its requests have ended, and the cache has stored
    /// what they loaded.
    pub fn completes_at(&self, world: &World) -> Option<Micros> {
        let mut future = world.clone();
        for _ in 0..MAX_STEPS_AHEAD {
            if let Some(at) = self.answered_at(&future) {
                return Some(at + world.settings().delay_to_cache());
            }
            future.advance(future.queue.next_at()?);
        }
        None
    }
}

impl World {
    /// The latest action, until the workload has replaced its result.
    pub(crate) fn shown_action(&self) -> Option<&LatestAction> {
        let action = self.latest_action()?;
        let Some(answered_at) = action.answered_at(self) else { return Some(action) };

        let shown_until = answered_at + self.settings().delay_to_cache() + READING_TIME;
        let is_replaced = self.requests.last().is_some_and(|newest| newest.began > shown_until);
        if is_replaced { None } else { Some(action) }
    }

    /// The requests of the shown action, the newest first.
    pub(crate) fn shown_requests(&self) -> Vec<&Request> {
        let Some(action) = self.shown_action() else { return Vec::new() };
        action.requests.clone().rev().filter_map(|id| self.request(id)).collect()
    }
}
