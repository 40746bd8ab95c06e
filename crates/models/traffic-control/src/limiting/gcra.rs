//! The generic cell rate algorithm: a token bucket that stores only one number.
//!
//! Each request moves a moment in the future on by the interval between two requests at the allowed
//! rate. A request is refused if that moment would then be more than `burst` intervals ahead.

use super::{Meter, Nanos, Rule};

#[derive(Clone, Debug, Default)]
pub(super) struct Gcra {
    /// The *theoretical arrival time*: when the whole burst is available again.
    pub full_at: Nanos,
}

fn interval(rule: Rule) -> Nanos {
    rule.window / rule.limit
}

impl Meter for Gcra {
    fn catch_up(&mut self, _rule: Rule, now: Nanos) {
        self.full_at = self.full_at.max(now);
    }

    fn wait(&self, rule: Rule, now: Nanos, cost: u64) -> Nanos {
        let latest_allowed = now + (rule.burst - cost) * interval(rule);
        self.full_at.saturating_sub(latest_allowed)
    }

    fn count(&mut self, rule: Rule, _now: Nanos, cost: u64) {
        self.full_at += cost * interval(rule);
    }

    fn allowance(&self, rule: Rule, now: Nanos) -> f64 {
        let spent = (self.full_at - now) as f64 / interval(rule) as f64;
        rule.burst as f64 - spent
    }
}
