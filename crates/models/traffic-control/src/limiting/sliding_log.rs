//! The sliding window log: it keeps the timestamp of each request for one window. That is exact,
//! but needs memory for `limit` timestamps.

use super::{Meter, Nanos, Rule};
use std::collections::VecDeque;

#[derive(Clone, Debug, Default)]
pub(super) struct SlidingLog {
    /// The oldest first. A request has one for each unit of its cost.
    pub timestamps: VecDeque<Nanos>,
}

impl Meter for SlidingLog {
    fn catch_up(&mut self, rule: Rule, now: Nanos) {
        while self.timestamps.pop_front_if(|at| *at + rule.window < now).is_some() {}
    }

    fn wait(&self, rule: Rule, now: Nanos, cost: u64) -> Nanos {
        // Only the newest `limit − cost` entries may stay, so the one before them has to expire.
        let blocking = self.timestamps.iter().nth_back((rule.limit - cost) as usize);
        blocking.map_or(0, |at| at + rule.window + 1 - now)
    }

    fn count(&mut self, rule: Rule, now: Nanos, cost: u64) {
        self.timestamps.extend((0..cost).map(|_| now));
        // Refused requests may be logged too, but only the newest entries can block another.
        let excess = self.timestamps.len().saturating_sub(rule.limit as usize);
        self.timestamps.drain(..excess);
    }

    fn allowance(&self, rule: Rule, _now: Nanos) -> f64 {
        rule.limit as f64 - self.timestamps.len() as f64
    }
}
