//! Models the circuit breakers of opossum 9, cockatiel 3.2 and pybreaker 1.4. Callers pass in the
//! current time in ms.
//!
//! A *closed* breaker lets calls run and counts their failures. After too many it *opens*, and
//! refuses all calls for a while. Then it is *half-open*: a trial call decides whether it closes or
//! opens again.

use std::collections::VecDeque;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Library {
    Opossum,
    Cockatiel,
    Pybreaker,
}

/// The condition that trips (opens) a closed breaker.
#[derive(Clone, Copy, Debug, Hash)]
pub enum Trip {
    InARow(u32),
    /// Trips if the sliding window holds at least `volume` calls and more than `percent`% of them
    /// failed. The window has `buckets` buckets, each covering `bucket_ms`, or a single call if
    /// `bucket_ms` is 0.
    Rate {
        percent: u32,
        volume: u32,
        buckets: usize,
        bucket_ms: u64,
    },
}

#[derive(Clone, Copy, Debug, Hash)]
pub struct Config {
    pub library: Library,
    pub trip: Trip,
    /// How long the breaker stays open, as (initial, maximum). The duration doubles after each
    /// failed trial call.
    pub open_ms: (u64, u64),
    pub successes_to_close: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum State {
    Closed,
    Open,
    HalfOpen,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Admission {
    Runs {
        is_trial: bool,
    },
    Refused,
    /// The caller must wait, and request admission again when a running call ends.
    Waits,
}

#[derive(Clone, Copy, Debug, Hash)]
struct Bucket {
    began: u64,
    calls: u32,
    failures: u32,
}

#[derive(Clone, Debug, Hash)]
pub struct Breaker {
    config: Config,
    state: State,
    opened: u64,
    open_ms: u64,
    /// Whether a half-open trial call is running. For pybreaker, which locks around every call, any
    /// call counts.
    is_busy: bool,
    failures_in_a_row: u32,
    trials_passed: u32,
    buckets: VecDeque<Bucket>,
}

impl Breaker {
    pub fn new(config: Config) -> Breaker {
        Breaker {
            config,
            state: State::Closed,
            opened: 0,
            open_ms: 0,
            is_busy: false,
            failures_in_a_row: 0,
            trials_passed: 0,
            buckets: VecDeque::new(),
        }
    }

    /// Whether the breaker has been open for long enough to allow a trial call.
    fn has_rested(&self, now: u64) -> bool {
        self.state == State::Open && now >= self.opened + self.open_ms
    }

    /// The state at time `now`. opossum turns half-open on a timer; cockatiel and pybreaker wait
    /// for the next call.
    pub fn state(&self, now: u64) -> State {
        if self.config.library == Library::Opossum && self.has_rested(now) {
            State::HalfOpen
        } else {
            self.state
        }
    }

    /// Adds to the sliding window, if the breaker has one.
    fn count(&mut self, now: u64, calls: u32, failures: u32) {
        let Trip::Rate { buckets, bucket_ms, .. } = self.config.trip else { return };
        let mut began = now;
        // Only opossum expires buckets by time. cockatiel rotates them when a call ends, so old
        // failures can linger.
        if self.config.library == Library::Opossum {
            began -= now % bucket_ms.max(1);
            self.buckets.retain(|bucket| bucket.began + buckets as u64 * bucket_ms > began);
        }
        match self.buckets.back_mut().filter(|last| now < last.began + bucket_ms) {
            Some(last) => {
                last.calls += calls;
                last.failures += failures;
            }
            None => self.buckets.push_back(Bucket { began, calls, failures }),
        }
        self.buckets.drain(..self.buckets.len().saturating_sub(buckets));
    }

    /// Asks whether a call may run. If it does, report its end with `end`.
    pub fn call(&mut self, now: u64) -> Admission {
        let library = self.config.library;
        if library == Library::Opossum {
            self.count(now, 1, 0);
        }
        if self.has_rested(now) {
            self.state = State::HalfOpen;
            self.is_busy = false;
            self.trials_passed = 0;
        }
        if self.state == State::Open {
            return Admission::Refused;
        }
        let is_trial = self.state == State::HalfOpen;
        let runs_alone = is_trial || library == Library::Pybreaker;
        if self.is_busy && runs_alone {
            return if library == Library::Opossum { Admission::Refused } else { Admission::Waits };
        }
        self.is_busy = true;
        Admission::Runs { is_trial }
    }

    /// Records the end of a call. `is_trial` is the value from its `Admission`.
    pub fn end(&mut self, now: u64, is_trial: bool, has_failed: bool) {
        let library = self.config.library;
        let (least_ms, most_ms) = self.config.open_ms;
        self.state = self.state(now);
        let is_half_open = self.state == State::HalfOpen;
        // While half-open, opossum treats any call that ends as the trial call.
        let decides = if library == Library::Opossum { is_half_open } else { is_trial };
        if library == Library::Cockatiel && decides && !has_failed {
            self.buckets.clear();
        }

        // opossum has counted the call when it began.
        let calls = if library == Library::Opossum { 0 } else { 1 };
        self.count(now, calls, has_failed.into());
        if decides || library == Library::Pybreaker {
            self.is_busy = false;
        }
        self.failures_in_a_row = if has_failed { self.failures_in_a_row + 1 } else { 0 };
        if decides && !has_failed {
            self.trials_passed += 1;
        }

        if has_failed && self.state != State::Open && (decides || self.trips()) {
            self.open_ms = if is_half_open { most_ms.min(2 * self.open_ms) } else { least_ms };
            self.state = State::Open;
            self.opened = now;
        } else if decides && is_half_open && self.trials_passed >= self.config.successes_to_close {
            self.state = State::Closed;
        }
    }

    /// Opens the breaker, whatever its calls have done.
    pub fn open(&mut self, now: u64) {
        self.state = State::Open;
        self.opened = now;
        (self.open_ms, _) = self.config.open_ms;
    }

    /// When the breaker last opened, and when it allows a trial call after that.
    pub fn open_time(&self) -> (u64, u64) {
        (self.opened, self.opened + self.open_ms)
    }

    pub fn trip(&self) -> Trip {
        self.config.trip
    }

    pub fn failures_in_a_row(&self) -> u32 {
        self.failures_in_a_row
    }

    /// The calls and the failures in the sliding window.
    pub fn window(&self) -> (u32, u32) {
        self.buckets.iter().fold((0, 0), |(calls, failures), bucket| {
            (calls + bucket.calls, failures + bucket.failures)
        })
    }

    fn trips(&self) -> bool {
        let (calls, failures) = self.window();
        match self.config.trip {
            Trip::InARow(most) => self.failures_in_a_row >= most,
            Trip::Rate { percent, volume, .. } => {
                calls >= volume && 100 * failures > percent * calls
            }
        }
    }
}
