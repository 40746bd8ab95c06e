//! The algorithms that count requests in consecutive windows of time.
//!
//! A fixed window allows `limit` requests, and then starts again at 0. So twice the limit can pass
//! around a boundary. The sliding window counter avoids most of that: it also counts the previous
//! window, with a weight that falls from 1 to 0 during the current one.

use super::{Algorithm, Meter, Nanos, Rule};

#[derive(Clone, Debug, Default)]
pub(super) struct WindowCounter {
    /// The end of the current window.
    pub ends: Nanos,
    pub current: u64,
    pub previous: u64,
}

impl WindowCounter {
    fn wait_of_sliding_counter(&self, rule: Rule, now: Nanos, cost: u64) -> Nanos {
        // If the current count leaves room, the previous window has to fade. Otherwise the current
        // one has to, during the next window.
        let allowed = rule.limit - cost;
        let (fading, room, faded_at) = match allowed.checked_sub(self.current) {
            Some(room) => (self.previous, room, self.ends),
            None => (self.current, allowed, self.ends + rule.window),
        };
        if fading == 0 {
            return 0;
        }
        // The weighted count is `fading × overlap ÷ window`, rounded down. It must be at most
        // `room`.
        let longest_overlap = ((room + 1) * rule.window - 1) / fading;
        (faded_at - now).saturating_sub(longest_overlap)
    }
}

impl Meter for WindowCounter {
    fn catch_up(&mut self, rule: Rule, now: Nanos) {
        if now < self.ends {
            return;
        }
        if rule.algorithm == Algorithm::WindowFromFirst {
            self.ends = now + rule.window;
        } else {
            let is_next_window = now < self.ends + rule.window;
            self.previous = if is_next_window { self.current } else { 0 };
            self.ends = (now / rule.window + 1) * rule.window;
        }
        self.current = 0;
    }

    fn wait(&self, rule: Rule, now: Nanos, cost: u64) -> Nanos {
        if rule.algorithm == Algorithm::SlidingCounter {
            self.wait_of_sliding_counter(rule, now, cost)
        } else if self.current + cost > rule.limit {
            self.ends - now
        } else {
            0
        }
    }

    fn count(&mut self, _rule: Rule, _now: Nanos, cost: u64) {
        self.current += cost;
    }

    fn allowance(&self, rule: Rule, now: Nanos) -> f64 {
        let mut used = self.current;
        if rule.algorithm == Algorithm::SlidingCounter {
            let overlap = self.ends - now;
            used += self.previous * overlap / rule.window;
        }
        rule.limit.saturating_sub(used) as f64
    }
}
