//! The leaky bucket as a queue: up to `burst` requests wait, and `limit` of them leave in each
//! `window`, evenly spaced.
//!
//! It is the mirror image of the token bucket: the tokens that are missing there are the requests
//! that wait here.

use super::{Decision, Nanos, Rule, product, saturated};
use std::hash::{Hash, Hasher};

#[derive(Clone, Debug, Default)]
pub(super) struct LeakyQueue {
    /// The requests in the bucket at the time `last`, times `window`, so that a leak needs no
    /// fractions.
    pub backlog: u128,
    /// The time of the latest leak.
    pub last: Nanos,
}

/// The recorded state hashes of links take the backlog as 64 bits, which no simulation exceeds.
impl Hash for LeakyQueue {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (saturated(self.backlog), self.last).hash(state);
    }
}

impl LeakyQueue {
    pub fn decide(&mut self, rule: Rule, now: Nanos, cost: u64) -> Decision {
        self.leak(rule, now);

        // A request is admitted while at most `burst` others are ahead of it.
        let excess = self.backlog.saturating_sub(product(rule.burst, rule.window));
        if excess > 0 {
            return Decision::Refuse(saturated(excess.div_ceil(rule.limit.into())));
        }
        let delay = saturated(self.backlog / u128::from(rule.limit));
        self.backlog += product(cost, rule.window);
        Decision::Pass(delay)
    }

    pub fn leak(&mut self, rule: Rule, now: Nanos) {
        let leaked = product(rule.limit, now.saturating_sub(self.last));
        self.backlog = self.backlog.saturating_sub(leaked);
        self.last = self.last.max(now);
    }

    pub fn allowance(&self, rule: Rule) -> f64 {
        // The request that is leaving takes no place in the queue.
        let waiting = saturated(self.backlog.div_ceil(rule.window.into())).saturating_sub(1);
        // A costly request may overfill the queue, and so may a new rule with a smaller `burst`.
        rule.burst.saturating_sub(waiting) as f64
    }
}
