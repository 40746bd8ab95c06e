//! Request statistics for one simulated system: totals for the run, and a snapshot every 100 ms.

use sim::{CowVec, MS, Micros, SECOND, histogram};

/// The time between two snapshots, and between two calls of `Topic::tick`.
pub const TICK: Micros = 100 * MS;
pub const TICKS_PER_SECOND: usize = (SECOND / TICK) as usize;

#[derive(Clone, Copy, Default, Hash)]
pub struct Counts {
    /// The number of new requests, excluding retries.
    pub arrived: u32,
    /// The number of attempts, including retries.
    pub sent: u32,
    /// The number of attempts that succeeded.
    pub good: u32,
    pub refused: u32,
    /// The number of attempts that failed or timed out.
    pub failed: u32,
    /// Attempts that were served after their clients had given up.
    pub wasted: u32,
}

#[derive(Clone, Copy, Default, Hash)]
pub struct Tick {
    /// The counts from the start of the run to the end of this tick.
    pub total: Counts,
    /// The value of `Topic::level` at the end of this tick, multiplied by 100.
    pub level: u32,
}

#[derive(Clone, Default, Hash)]
pub struct Stats {
    pub total: Counts,
    /// Requests whose last attempt has failed.
    pub given_up: u32,
    pub ticks: CowVec<Tick>,
    pub latency: histogram::Means,
    pub(crate) latency_this_second: histogram::Means,
    /// The median and 99th-percentile latency for each second of the run.
    pub percentiles: CowVec<[Option<Micros>; 2]>,
    /// The total service time of all jobs started so far.
    pub(crate) work_started: Micros,
    pub(crate) jobs_started: u64,
    /// The worker slots that have a job.
    pub(crate) busy_slots: TimeWeightedCount,
    /// The worker slots of the servers that are not down.
    pub(crate) slots: TimeWeightedCount,
    /// The requests that have arrived, and have neither succeeded nor been given up.
    pub(crate) in_flight: TimeWeightedCount,
}

/// A count whose mean over time is exact, because every change is recorded when it happens.
///
/// Sampling at each tick would be biased. Evenly spaced requests can keep in step with the ticks,
/// so that a server which is busy half of the time is busy at every tick, or at none.
#[derive(Clone, Copy, Default, Hash)]
pub(crate) struct TimeWeightedCount {
    count: usize,
    changed_at: Micros,
    /// The integral of the count from the start of the run to `changed_at`.
    integral: u64,
}

impl TimeWeightedCount {
    pub fn add(&mut self, now: Micros, amount: usize) {
        self.set(now, self.count + amount);
    }

    pub fn subtract(&mut self, now: Micros, amount: usize) {
        self.set(now, self.count - amount);
    }

    fn set(&mut self, now: Micros, count: usize) {
        self.integral = self.integral_until(now);
        self.changed_at = now;
        self.count = count;
    }

    fn integral_until(&self, now: Micros) -> u64 {
        self.integral + self.count as u64 * (now - self.changed_at)
    }

    /// The mean from the start of the run until `now`. It is NaN if no time has passed.
    pub fn mean(&self, now: Micros) -> f64 {
        self.integral_until(now) as f64 / now as f64
    }
}

impl Stats {
    /// The increase in a counter from the start of tick `from` to the start of tick `to`, or until
    /// now if `to` is in the future.
    pub fn between(&self, from: usize, to: usize, count: fn(&Counts) -> u32) -> u32 {
        let at = |tick: usize| {
            let Some(previous) = tick.checked_sub(1) else { return 0 };
            count(self.ticks.get(previous).map_or(&self.total, |tick| &tick.total))
        };
        at(to) - at(from)
    }

    /// The increase in a counter over the last `seconds` seconds.
    pub fn count_in_last_seconds(&self, seconds: usize, count: fn(&Counts) -> u32) -> u32 {
        self.between(
            self.ticks.len().saturating_sub(seconds * TICKS_PER_SECOND),
            self.ticks.len(),
            count,
        )
    }
}
