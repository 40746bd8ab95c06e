//! Rate limiters for one client. They read no clock: the caller passes each request's timestamp, in
//! nanoseconds.
//!
//! A limiter keeps a client to `limit` requests in a `window`, on average. The algorithms differ in
//! the bursts that they let through, and in the memory that they need. Each is explained in its own
//! module. None needs a timer: the state catches up with the time when a request arrives. Decisions
//! use only integers.
//!
//! Use a [`Limiter`] with one algorithm, and with timestamps that never decrease.

mod bucket;
mod gcra;
mod sliding_log;
mod window;

use bucket::Bucket;
use gcra::Gcra;
use sliding_log::SlidingLog;
use std::collections::VecDeque;
use std::hash::{Hash, Hasher};
use window::WindowCounter;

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

/// What every algorithm does. All methods but `catch_up` expect it to have caught up with `now`.
trait Meter {
    /// Advances to `now`: refills the bucket, starts a new window or drops expired log entries.
    fn catch_up(&mut self, rule: Rule, now: Nanos);
    /// How long it is until a request of this cost would pass. The cost is within the capacity.
    fn wait(&self, rule: Rule, now: Nanos, cost: u64) -> Nanos;
    /// Counts a request towards the limit.
    fn count(&mut self, rule: Rule, now: Nanos, cost: u64);
    /// How many requests could pass now.
    fn allowance(&self, rule: Rule, now: Nanos) -> f64;
}

/// The state for one client. It is created without a rule, so it has a field for each family of
/// algorithms. Only one of them is used, and the others stay zero or empty.
#[derive(Clone, Debug, Default)]
pub struct Limiter {
    bucket: Bucket,
    gcra: Gcra,
    window: WindowCounter,
    log: SlidingLog,
}

/// Merges the families' fields, so that the unused ones add nothing to a snapshot's digest or size.
impl Hash for Limiter {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let used = self.bucket.missing + self.window.current;
        (self.deadline(), used, self.window.previous, self.log()).hash(state);
    }
}

impl Limiter {
    fn meter(&self, rule: Rule) -> &dyn Meter {
        match rule.algorithm {
            Algorithm::TokenBucket | Algorithm::LeakyQueue => &self.bucket,
            Algorithm::Gcra => &self.gcra,
            Algorithm::SlidingLog => &self.log,
            Algorithm::FixedWindow | Algorithm::WindowFromFirst | Algorithm::SlidingCounter => {
                &self.window
            }
        }
    }

    fn meter_mut(&mut self, rule: Rule) -> &mut dyn Meter {
        match rule.algorithm {
            Algorithm::TokenBucket | Algorithm::LeakyQueue => &mut self.bucket,
            Algorithm::Gcra => &mut self.gcra,
            Algorithm::SlidingLog => &mut self.log,
            Algorithm::FixedWindow | Algorithm::WindowFromFirst | Algorithm::SlidingCounter => {
                &mut self.window
            }
        }
    }

    /// Decides on a request that arrives now, and counts it. An ordinary request has the cost 1.
    pub fn decide(&mut self, rule: Rule, now: Nanos, cost: u64) -> Decision {
        self.meter_mut(rule).catch_up(rule, now);
        let capacity = if rule.is_bucket() { rule.burst } else { rule.limit };
        let is_possible = cost <= capacity;
        let passes = is_possible && self.meter(rule).wait(rule, now, cost) == 0;
        let is_queue = rule.algorithm == Algorithm::LeakyQueue;
        let delay = if is_queue { self.bucket.time_to_drain(rule) } else { 0 };

        if passes || (rule.counts_refused && !rule.is_bucket()) {
            self.meter_mut(rule).count(rule, now, cost);
        }

        if passes {
            Decision::Pass(delay)
        } else if is_possible {
            // Counting a refused request may have made the wait longer.
            Decision::Refuse(self.meter(rule).wait(rule, now, cost))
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
        limiter.meter_mut(rule).catch_up(rule, now);
        limiter
    }

    /// Like `remaining`, for a limiter that has caught up with `now`.
    pub fn allowance(&self, rule: Rule, now: Nanos) -> f64 {
        self.meter(rule).allowance(rule, now)
    }

    /// How many tokens have spilled over a full bucket since its last request. Negative while
    /// tokens are missing.
    pub fn surplus(&self, rule: Rule, now: Nanos) -> f64 {
        self.bucket.surplus(rule, now)
    }

    /// The end of the current window, or GCRA's theoretical arrival time. For a bucket, its last
    /// refill.
    pub fn deadline(&self) -> Nanos {
        self.window.ends.max(self.gcra.full_at).max(self.bucket.refilled_at)
    }

    /// The counts of the previous and the current window.
    pub fn window_counts(&self) -> (u64, u64) {
        (self.window.previous, self.window.current)
    }

    /// The timestamps of a sliding window log, the oldest first.
    pub fn log(&self) -> &VecDeque<Nanos> {
        &self.log.timestamps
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
