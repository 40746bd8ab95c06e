//! The leaky bucket as a queue: up to `burst` requests wait, and `limit` of them leave in each
//! `window`, evenly spaced.
//!
//! It is the mirror image of the token bucket: the tokens that are missing there are the requests
//! that wait here.

use super::{Decision, Nanos, Rule};

#[derive(Clone, Debug, Default, Hash)]
pub(super) struct LeakyQueue {
    /// The requests in the bucket at the time `last`, times `window`, so that a leak needs no
    /// fractions.
    pub backlog: u64,
    /// The time of the latest leak.
    pub last: Nanos,
}

impl LeakyQueue {
    pub fn decide(&mut self, rule: Rule, now: Nanos, cost: u64) -> Decision {
        self.leak(rule, now);

        // A request is admitted while at most `burst` others are ahead of it.
        let excess = self.backlog.saturating_sub(rule.burst * rule.window);
        if excess > 0 {
            return Decision::Refuse(excess.div_ceil(rule.limit));
        }
        let delay = self.backlog / rule.limit;
        self.backlog += cost * rule.window;
        Decision::Pass(delay)
    }

    pub fn leak(&mut self, rule: Rule, now: Nanos) {
        let leaked = now.saturating_sub(self.last) * rule.limit;
        self.backlog = self.backlog.saturating_sub(leaked);
        self.last = now;
    }

    pub fn allowance(&self, rule: Rule) -> f64 {
        // The request that is leaving takes no place in the queue.
        let waiting = self.backlog.div_ceil(rule.window).saturating_sub(1);
        (rule.burst - waiting) as f64
    }
}
