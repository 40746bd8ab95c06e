//! How long an entry stays in the cache after it is stored: until a write ends its life, it
//! expires, or it is evicted.
//!
//! Eviction follows Che's approximation of LRU (Che, Tung & Wang 2002). In a large cache, an entry
//! that nobody uses takes nearly always the same time to reach the end of the list. So it is
//! evicted after its first gap of that *eviction age* between two reads.
//!
//! Che's formula needs only the mean time until that gap, (e^(r·T) − 1) / r for r reads a second
//! and the eviction age T. Writes and expiry need its distribution, so a life has two phases here.
//! Up to T, no entry is evicted. Those that were read by then are evicted at the constant rate
//! that gives Che's mean. Times are in seconds, and rates are per second.

use super::renewal::{chance, mean_wait};
use libm::{exp, expm1};

/// The number of points at which a phase is integrated.
const STEPS: u32 = 48;
/// Hardly any phase lasts longer than this many times its mean.
const MAX_MEANS: f64 = 20.0;
/// If fewer entries than this share end within a phase, its hits are spread evenly over it.
const HARDLY_ANY: f64 = 1e-4;
/// A key with more reads than this in an eviction age is never evicted.
const READS_TO_STAY: f64 = 40.0;

/// A part of a life, in which it ends at a constant rate.
#[derive(Clone, Copy)]
struct Phase {
    start: f64,
    length: f64,
    /// The probability that the entry is still cached at the start.
    reached: f64,
    end_rate: f64,
}

impl Phase {
    /// The mean time that an entry spends in this phase.
    fn mean(&self) -> f64 {
        self.reached * mean_wait(self.end_rate, self.length)
    }

    /// The probability that the entry is still cached after this much of the phase.
    fn chance_after(&self, time: f64) -> f64 {
        self.reached * exp(-self.end_rate * time)
    }

    /// The entry's mean age at a hit in this phase.
    fn mean_age(&self) -> f64 {
        let ends = self.end_rate * self.length;
        if ends < HARDLY_ANY {
            return self.start + self.length / 2.0;
        }
        let cut_off = if ends.is_finite() { self.length / expm1(ends) } else { 0.0 };
        self.start + 1.0 / self.end_rate - cut_off
    }
}

pub struct Life {
    before_evictions: Phase,
    /// `None` if the entry expires before it can be evicted.
    with_evictions: Option<Phase>,
    write_rate: f64,
    /// Infinite if nothing ends the life. Nothing else has a meaning then.
    pub mean: f64,
    /// The probability that the life ends by expiry or eviction.
    pub chance_of_no_write: f64,
}

impl Life {
    /// `write_rate` counts only the writes that delete or replace the entry.
    pub fn new(read_rate: f64, write_rate: f64, ttl: f64, eviction_age: f64) -> Life {
        let first =
            Phase { start: 0.0, length: ttl.min(eviction_age), reached: 1.0, end_rate: write_rate };
        let outlasts_first = first.chance_after(first.length);
        let mut life = Life {
            before_evictions: first,
            with_evictions: None,
            write_rate,
            mean: first.mean(),
            chance_of_no_write: outlasts_first,
        };
        if ttl <= eviction_age {
            return life;
        }

        let eviction_rate = eviction_rate(read_rate, eviction_age);
        let second = Phase {
            start: eviction_age,
            length: ttl - eviction_age,
            reached: outlasts_first * chance(read_rate, eviction_age),
            end_rate: write_rate + eviction_rate,
        };
        let evicted_unread = outlasts_first * exp(-read_rate * eviction_age);
        let evicted_later = eviction_rate * second.mean();
        let expired = second.chance_after(second.length);

        life.with_evictions = Some(second);
        life.mean += second.mean();
        life.chance_of_no_write = evicted_unread + evicted_later + expired;
        life
    }

    fn phases(&self) -> impl Iterator<Item = Phase> {
        std::iter::once(self.before_evictions).chain(self.with_evictions)
    }

    /// The probability that a write ends the life.
    pub fn chance_of_write(&self) -> f64 {
        self.write_rate * self.mean
    }

    /// The entry's mean age at a hit.
    pub fn mean_age(&self) -> f64 {
        if self.mean == 0.0 {
            return 0.0;
        }
        self.phases().map(|phase| phase.mean() / self.mean * phase.mean_age()).sum()
    }

    /// Divides the life into steps. `add` gets the entry's age in the middle of each, and the mean
    /// time for which the entry is cached during it.
    pub fn integrate(&self, add: &mut dyn FnMut(f64, f64)) {
        for phase in self.phases() {
            let length = phase.length.min(MAX_MEANS / phase.end_rate);
            for step in 0..STEPS {
                // The midpoint rule, with elapsed = length · x³ for x from 0 to 1. So the points
                // lie closer together early in the phase, where a key with many writes turns stale.
                let x = (f64::from(step) + 0.5) / f64::from(STEPS);
                let elapsed = length * x * x * x;
                let step_length = 3.0 * elapsed / x / f64::from(STEPS);
                add(phase.start + elapsed, phase.chance_after(elapsed) * step_length);
            }
        }
    }
}

/// The rate at which entries are evicted once they have outlived their first eviction age.
fn eviction_rate(read_rate: f64, eviction_age: f64) -> f64 {
    let reads = read_rate * eviction_age;
    if reads > READS_TO_STAY {
        return 0.0;
    }
    // For very few reads, the difference is lost in rounding, and its series' first term applies.
    let later_hits = (expm1(reads) - reads).max(reads * reads / 2.0);
    chance(read_rate, eviction_age) * read_rate / later_hits
}
