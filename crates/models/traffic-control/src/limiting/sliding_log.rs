//! The sliding window log: it keeps the timestamp of each request for one window. That is exact,
//! but needs memory for `limit` timestamps.

use super::{Decision, Nanos, Rule};
use std::collections::VecDeque;

#[derive(Clone, Debug, Default, Hash)]
pub(super) struct SlidingLog {
    /// The oldest first. A request has one timestamp for each unit of its cost.
    pub timestamps: VecDeque<Nanos>,
}

impl SlidingLog {
    pub fn decide(&mut self, rule: Rule, now: Nanos, cost: u64) -> Decision {
        self.drop_expired(rule, now);

        let has_room = self.timestamps.len() as u64 + cost <= rule.limit;
        if has_room || rule.counts_refused {
            self.count(rule, now, cost);
        }
        if has_room {
            return Decision::Pass(0);
        }

        // Only the newest `limit − cost` entries may stay, so the one before has to expire.
        let blocking = self.timestamps.iter().nth_back((rule.limit - cost) as usize);
        Decision::Refuse(blocking.map_or(0, |at| at + rule.window + 1 - now))
    }

    pub fn drop_expired(&mut self, rule: Rule, now: Nanos) {
        while self.timestamps.pop_front_if(|at| *at + rule.window < now).is_some() {}
    }

    /// Logs a request. Only the newest `limit` timestamps can affect a decision.
    pub fn count(&mut self, rule: Rule, now: Nanos, cost: u64) {
        self.timestamps.extend((0..cost).map(|_| now));
        let excess = self.timestamps.len().saturating_sub(rule.limit as usize);
        self.timestamps.drain(..excess);
    }

    pub fn allowance(&self, rule: Rule) -> f64 {
        rule.limit as f64 - self.timestamps.len() as f64
    }
}
