//! Rate limiters for one client. They read no clock: the caller passes each request's timestamp, in
//! nanoseconds.
//!
//! A limiter keeps a client to `limit` requests in a `window`, on average. The algorithms differ in
//! the bursts that they let through, and in the memory that they need. None needs a timer: the
//! state catches up with the time when a request arrives. Decisions use only integers.
//!
//! - A token bucket holds up to `burst` tokens, and gains `limit` of them in each `window`. A
//!   request takes tokens, or is refused. The leaky bucket is its mirror image: the tokens that are
//!   missing are the requests that wait, and they leave at the rate of the refill.
//! - GCRA is a token bucket that stores only one number. Each request moves a moment in the future
//!   on by the interval between two requests at the allowed rate. A request is refused if that
//!   moment would then be more than `burst` intervals ahead.
//! - A fixed window allows `limit` requests, and then starts again at 0. So twice the limit can
//!   pass around a boundary. The sliding window counter avoids most of that: it also counts the
//!   previous window, with a weight that falls from 1 to 0 during the current one.
//! - The sliding window log keeps the timestamp of each request for one window. That is exact, but
//!   needs memory for `limit` timestamps.

use std::collections::VecDeque;

pub type Nanos = u64;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Algorithm {
    /// A token bucket that behaves like Go's `x/time/rate`.
    TokenBucket,
    /// The leaky bucket as a queue: up to `burst` requests wait, and leave evenly spaced.
    LeakyQueue,
    /// The generic cell rate algorithm (a leaky bucket used as a meter), as in the `governor`
    /// crate.
    Gcra,
    /// Counts requests in windows that are aligned to multiples of the window length.
    FixedWindow,
    /// A window starts with the first request after the previous window has expired, as with Redis'
    /// `INCR` and `EXPIRE`.
    WindowFromFirst,
    SlidingLog,
    /// Adds a weighted share of the previous window's count to the current window's count, as in
    /// Python's `limits`.
    SlidingCounter,
}

#[derive(Clone, Copy, Debug, Hash)]
pub struct Rule {
    pub algorithm: Algorithm,
    /// The number of requests allowed per `window`. For bucket algorithms this is the rate, and
    /// `burst` is the capacity.
    pub limit: u64,
    pub window: Nanos,
    pub burst: u64,
    /// Whether refused requests count towards the limit. Bucket algorithms ignore this option.
    pub counts_refused: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decision {
    /// The request passes after this delay.
    Pass(Nanos),
    /// The request is refused. A retry would pass after this delay, if no other request arrived
    /// first.
    Refuse(Nanos),
    /// The request can never pass, because its cost exceeds the limiter's capacity.
    Never,
}

/// The state for one client. It is created without a rule, so the algorithms share its fields.
#[derive(Clone, Debug, Default, Hash)]
pub struct Limiter {
    /// Depends on the algorithm: a bucket's last refill time, GCRA's theoretical arrival time, or
    /// the end of the current window.
    time: Nanos,
    /// Depends on the algorithm: the tokens missing from the bucket (scaled by `window`), or the
    /// request count of the current window.
    used: u64,
    /// The request count of the previous window.
    previous: u64,
    /// A sliding log's timestamps, the oldest first. A request has one for each unit of its cost.
    log: VecDeque<Nanos>,
}

impl Limiter {
    /// Advances the limiter to `now`: refills the bucket, starts a new window or drops expired log
    /// entries.
    fn catch_up(&mut self, Rule { algorithm, limit, window, .. }: Rule, now: Nanos) {
        match algorithm {
            Algorithm::TokenBucket | Algorithm::LeakyQueue => {
                let refill = now.saturating_sub(self.time) * limit;
                self.used = self.used.saturating_sub(refill);
                self.time = now;
            }
            Algorithm::Gcra => self.time = self.time.max(now),
            Algorithm::SlidingLog => {
                while self.log.pop_front_if(|at| *at + window < now).is_some() {}
            }
            _ if now < self.time => {}
            Algorithm::WindowFromFirst => {
                self.time = now + window;
                self.used = 0;
            }
            Algorithm::FixedWindow | Algorithm::SlidingCounter => {
                self.previous = if now < self.time + window { self.used } else { 0 };
                self.time = (now / window + 1) * window;
                self.used = 0;
            }
        }
    }

    /// How long it is until a request of this cost would pass.
    fn wait(
        &self,
        Rule { algorithm, limit, window, burst, .. }: Rule,
        now: Nanos,
        cost: u64,
    ) -> Nanos {
        match algorithm {
            Algorithm::TokenBucket => {
                (self.used + cost * window).saturating_sub(burst * window).div_ceil(limit)
            }
            // A queue admits a request while at most `burst` others are ahead of it.
            Algorithm::LeakyQueue => self.used.saturating_sub(burst * window).div_ceil(limit),
            Algorithm::Gcra => self.time.saturating_sub(now + (burst - cost) * (window / limit)),
            Algorithm::FixedWindow | Algorithm::WindowFromFirst => {
                if self.used + cost > limit {
                    self.time - now
                } else {
                    0
                }
            }
            Algorithm::SlidingLog => {
                // Only the newest `limit − cost` entries may stay, so the one before has to expire.
                let blocking = self.log.iter().nth_back((limit - cost) as usize);
                blocking.map_or(0, |at| at + window + 1 - now)
            }
            Algorithm::SlidingCounter => self.wait_of_sliding_counter(window, now, limit - cost),
        }
    }

    /// How long it is until the weighted count of both windows is at most `allowed`.
    fn wait_of_sliding_counter(&self, window: Nanos, now: Nanos, allowed: u64) -> Nanos {
        // If the current count leaves room, the previous window has to fade. Otherwise the current
        // one has to, during the next window.
        let (fading, room, faded_at) = match allowed.checked_sub(self.used) {
            Some(room) => (self.previous, room, self.time),
            None => (self.used, allowed, self.time + window),
        };
        if fading == 0 {
            return 0;
        }
        // The weighted count is `fading × overlap ÷ window`, rounded down. It must be at most
        // `room`.
        let longest_overlap = ((room + 1) * window - 1) / fading;
        (faded_at - now).saturating_sub(longest_overlap)
    }

    /// Counts a request towards the limit.
    fn count(&mut self, rule: Rule, now: Nanos, cost: u64) {
        match rule.algorithm {
            Algorithm::TokenBucket | Algorithm::LeakyQueue => self.used += cost * rule.window,
            Algorithm::Gcra => self.time += cost * (rule.window / rule.limit),
            Algorithm::SlidingLog => {
                self.log.extend((0..cost).map(|_| now));
                self.log.drain(..self.log.len().saturating_sub(rule.limit as usize));
            }
            _ => self.used += cost,
        }
    }

    /// Decides on a request that arrives now, and counts it. An ordinary request has the cost 1.
    pub fn decide(&mut self, rule: Rule, now: Nanos, cost: u64) -> Decision {
        self.catch_up(rule, now);
        let capacity = if rule.is_bucket() { rule.burst } else { rule.limit };
        let is_possible = cost <= capacity;
        let passes = is_possible && self.wait(rule, now, cost) == 0;
        let delay =
            if rule.algorithm == Algorithm::LeakyQueue { self.used / rule.limit } else { 0 };
        if passes || (rule.counts_refused && !rule.is_bucket()) {
            self.count(rule, now, cost);
        }
        if passes {
            Decision::Pass(delay)
        } else if is_possible {
            // Counting a refused request may have made the wait longer.
            Decision::Refuse(self.wait(rule, now, cost))
        } else {
            Decision::Never
        }
    }

    /// How many requests could pass now. May be fractional for a token bucket or GCRA.
    pub fn remaining(&self, rule: Rule, now: Nanos) -> f64 {
        self.at(rule, now).allowance(rule, now)
    }

    /// A copy that has caught up with `now`.
    pub fn at(&self, rule: Rule, now: Nanos) -> Limiter {
        let mut limiter = self.clone();
        limiter.catch_up(rule, now);
        limiter
    }

    /// Like `remaining`, for a limiter that has caught up with `now`.
    pub fn allowance(&self, rule: Rule, now: Nanos) -> f64 {
        let Limiter { time, used, previous, ref log } = *self;
        let Rule { limit, window, burst, .. } = rule;
        match rule.algorithm {
            Algorithm::TokenBucket => burst as f64 - used as f64 / window as f64,
            // The request that is leaving takes no place in the queue.
            Algorithm::LeakyQueue => (burst + 1 - used.div_ceil(window).max(1)) as f64,
            Algorithm::Gcra => burst as f64 - (time - now) as f64 / (window / limit) as f64,
            Algorithm::SlidingLog => limit as f64 - log.len() as f64,
            Algorithm::SlidingCounter => {
                limit.saturating_sub(used + previous * (time - now) / window) as f64
            }
            _ => limit.saturating_sub(used) as f64,
        }
    }

    /// How many tokens have spilled over a full bucket since its last request. Negative while
    /// tokens are missing.
    pub fn surplus(&self, rule: Rule, now: Nanos) -> f64 {
        (now.saturating_sub(self.time) as f64 * rule.limit as f64 - self.used as f64)
            / rule.window as f64
    }

    /// The end of the current window, or GCRA's theoretical arrival time.
    pub fn deadline(&self) -> Nanos {
        self.time
    }

    /// The counts of the previous and the current window.
    pub fn window_counts(&self) -> (u64, u64) {
        (self.previous, self.used)
    }

    /// The timestamps of a sliding window log, the oldest first.
    pub fn log(&self) -> &VecDeque<Nanos> {
        &self.log
    }
}

impl Rule {
    pub fn is_bucket(&self) -> bool {
        matches!(self.algorithm, Algorithm::TokenBucket | Algorithm::LeakyQueue | Algorithm::Gcra)
    }

    /// How many numbers the algorithm stores for each client at most.
    pub fn numbers_stored(&self) -> u64 {
        match self.algorithm {
            Algorithm::Gcra => 1,
            Algorithm::SlidingCounter => 3,
            Algorithm::SlidingLog => self.limit,
            _ => 2,
        }
    }
}
