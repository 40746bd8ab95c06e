//! The token bucket, which behaves like Go's `x/time/rate`.
//!
//! A bucket holds up to `burst` tokens, and gains `limit` of them in each `window`. A request takes
//! tokens, or is refused. No timer adds the tokens: each request first adds those that were earned
//! since the request before it.

use super::tracing::{seconds, whole_seconds};
use super::{Decision, Nanos, Rule};
use sim::trace;
use std::cmp::min;

// ANCHOR: token-bucket
/// Tokens are counted in units so small that every refill is a whole number.
type Units = i128;

#[derive(Clone, Debug, Hash)]
pub(super) struct TokenBucket {
    /// How many units make one token.
    one_token: u64,
    capacity: Units,
    /// The units that are earned in a nanosecond.
    rate: u64,
    /// What the bucket held at the time `last`.
    tokens: Units,
    /// The time of the latest refill.
    last: Nanos,
}

impl TokenBucket {
    /// Adds the tokens that were earned since `last`.
    pub fn refill(&mut self, now: Nanos) {
        let elapsed = now.saturating_sub(self.last);
        let earned = Units::from(elapsed * self.rate);
        trace!("earned", "{}", self.in_tokens(earned));
        self.tokens = min(self.capacity, self.tokens + earned);
        trace!("refill", "{}", self.in_tokens(self.tokens));
        self.last = now;
        trace!("set-last");
    }

    /// Handles a request. An ordinary one has the cost 1.
    pub fn decide(&mut self, now: Nanos, cost: u64) -> Decision {
        self.refill(now);

        let cost = Units::from(cost * self.one_token);
        let has_token = self.tokens >= cost;
        trace!("has-token", has_token);
        if has_token {
            self.tokens -= cost;
            trace!("take", "{}", self.in_tokens(self.tokens));
            Decision::Pass(0)
        } else {
            let shortfall = (cost - self.tokens) as u64;
            let wait = shortfall.div_ceil(self.rate);
            trace!("wait", "{}", seconds(wait));
            trace!("retry-after", "{}", whole_seconds(wait));
            Decision::Refuse(wait)
        }
    }
}
// ANCHOR_END: token-bucket

impl TokenBucket {
    /// A full bucket.
    pub fn new(rule: Rule) -> TokenBucket {
        let capacity = Units::from(rule.burst) * Units::from(rule.window);
        TokenBucket {
            one_token: rule.window,
            capacity,
            rate: rule.limit,
            tokens: capacity,
            last: 0,
        }
    }

    /// Takes the capacity and the rate from a rule that may have changed. What has been spent stays
    /// spent, so a smaller capacity can leave fewer than 0 tokens.
    pub fn adopt(&mut self, rule: Rule) {
        *self = TokenBucket::resumed(rule, self.missing(), self.last);
    }

    /// A bucket that lacked `missing` units at the time `last`.
    pub fn resumed(rule: Rule, missing: u64, last: Nanos) -> TokenBucket {
        let full = TokenBucket::new(rule);
        TokenBucket { tokens: full.capacity - Units::from(missing), last, ..full }
    }

    pub fn last(&self) -> Nanos {
        self.last
    }

    /// The units that are missing from a full bucket.
    pub fn missing(&self) -> u64 {
        (self.capacity - self.tokens) as u64
    }

    pub fn allowance(&self, rule: Rule) -> f64 {
        rule.burst as f64 - self.missing() as f64 / rule.window as f64
    }

    /// The tokens in the bucket, as text.
    pub fn tokens_text(&self) -> String {
        self.in_tokens(self.tokens)
    }

    fn in_tokens(&self, units: Units) -> String {
        super::tracing::rounded_down(units as i64, self.one_token)
    }
}
