//! The token bucket, and the leaky bucket as a queue.
//!
//! A token bucket holds up to `burst` tokens, and gains `limit` of them in each `window`. A request
//! takes tokens, or is refused. The leaky bucket is its mirror image: the tokens that are missing
//! are the requests that wait, and they leave at the rate of the refill.

use super::{Algorithm, Meter, Nanos, Rule};

#[derive(Clone, Debug, Default)]
pub(super) struct Bucket {
    /// The tokens missing from a full bucket, times `window`, so that a refill needs no fractions.
    pub missing: u64,
    pub refilled_at: Nanos,
}

impl Bucket {
    /// How long the requests that wait in a leaky bucket need to leave.
    pub fn time_to_drain(&self, rule: Rule) -> Nanos {
        self.missing / rule.limit
    }

    /// See `Limiter::surplus`.
    pub fn surplus(&self, rule: Rule, now: Nanos) -> f64 {
        let refill = now.saturating_sub(self.refilled_at) as f64 * rule.limit as f64;
        (refill - self.missing as f64) / rule.window as f64
    }
}

impl Meter for Bucket {
    fn catch_up(&mut self, rule: Rule, now: Nanos) {
        let refill = now.saturating_sub(self.refilled_at) * rule.limit;
        self.missing = self.missing.saturating_sub(refill);
        self.refilled_at = now;
    }

    fn wait(&self, rule: Rule, _now: Nanos, cost: u64) -> Nanos {
        // A queue admits a request while at most `burst` others are ahead of it.
        let needed = if rule.algorithm == Algorithm::LeakyQueue { 0 } else { cost * rule.window };
        let shortfall = (self.missing + needed).saturating_sub(rule.burst * rule.window);
        shortfall.div_ceil(rule.limit)
    }

    fn count(&mut self, rule: Rule, _now: Nanos, cost: u64) {
        self.missing += cost * rule.window;
    }

    fn allowance(&self, rule: Rule, _now: Nanos) -> f64 {
        if rule.algorithm == Algorithm::LeakyQueue {
            // The request that is leaving takes no place in the queue.
            let waiting = self.missing.div_ceil(rule.window).saturating_sub(1);
            (rule.burst - waiting) as f64
        } else {
            rule.burst as f64 - self.missing as f64 / rule.window as f64
        }
    }
}
