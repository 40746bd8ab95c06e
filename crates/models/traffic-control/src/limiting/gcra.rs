//! The generic cell rate algorithm (GCRA): a token bucket that stores only one number.
//!
//! Each request moves a moment in the future on by the interval between two requests at the allowed
//! rate. A request is refused if that moment would then be more than `burst` intervals ahead.

use super::{Decision, Nanos, Rule};

#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Gcra {
    /// The theoretical arrival time: when all spent tokens will be back.
    pub arrival_time: Nanos,
}

impl Gcra {
    pub fn decide(&mut self, rule: Rule, now: Nanos, cost: u64) -> Decision {
        self.catch_up(now);

        let interval = rule.window / rule.limit;
        let latest_allowed = now + (rule.burst - cost) * interval;
        if self.arrival_time > latest_allowed {
            return Decision::Refuse(self.arrival_time - latest_allowed);
        }
        self.arrival_time += cost * interval;
        Decision::Pass(0)
    }

    pub fn catch_up(&mut self, now: Nanos) {
        self.arrival_time = self.arrival_time.max(now);
    }

    pub fn allowance(&self, rule: Rule, now: Nanos) -> f64 {
        let interval = rule.window / rule.limit;
        let spent = (self.arrival_time - now) as f64 / interval as f64;
        rule.burst as f64 - spent
    }
}
