//! The fixed window counter: it allows `limit` requests, and starts again at 0 when the window
//! ends. So twice the limit can pass around a boundary.
//!
//! Its two variants differ only in where a window begins.

use super::{Algorithm, Decision, Nanos, Rule};

#[derive(Clone, Debug, Default, Hash)]
pub(super) struct FixedWindow {
    /// The count of the window before, if windows are aligned. No decision depends on it.
    pub previous: u64,
    /// The requests that were counted in the current window.
    pub current: u64,
    /// When the current window ends.
    pub end: Nanos,
}

impl FixedWindow {
    pub fn decide(&mut self, rule: Rule, now: Nanos, cost: u64) -> Decision {
        self.catch_up(rule, now);

        let has_room = self.current + cost <= rule.limit;
        if has_room || rule.counts_refused {
            self.current += cost;
        }
        if has_room { Decision::Pass(0) } else { Decision::Refuse(self.end - now) }
    }

    /// Starts a new window if the current one is over.
    pub fn catch_up(&mut self, Rule { algorithm, window, .. }: Rule, now: Nanos) {
        if now < self.end {
            return;
        }
        if algorithm == Algorithm::WindowFromFirst {
            self.end = now + window;
        } else {
            let is_next_window = now < self.end + window;
            self.previous = if is_next_window { self.current } else { 0 };
            self.end = (now / window + 1) * window;
        }
        self.current = 0;
    }

    pub fn allowance(&self, rule: Rule) -> f64 {
        rule.limit.saturating_sub(self.current) as f64
    }
}
