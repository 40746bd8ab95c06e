//! Chooses a quality by the speed of past downloads, as Shaka Player does.

use std::f64::consts::LN_2;
use std::hash::{Hash, Hasher};

/// A smaller download says more about the round trip than about the bandwidth.
pub const LEAST_SAMPLE_BYTES: u64 = 16_000;
/// A quicker download is taken to come from the browser's cache.
const LEAST_SAMPLE_MS: u64 = 5;
const BYTES_UNTIL_TRUSTED: u64 = 128_000;
/// In bits a second.
const FIRST_GUESS: f64 = 1e6;
/// A quality may need this share of the estimate.
const USABLE_SHARE: f64 = 0.95;
const HALF_LIVES_SECONDS: [f64; 2] = [2.0, 5.0];

/// A moving average, in which a sample loses half its weight with each half-life of later
/// downloading.
#[derive(Clone)]
struct Average {
    half_life_seconds: f64,
    sampled_seconds: f64,
    sum: f64,
}

impl Hash for Average {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (self.sampled_seconds.to_bits(), self.sum.to_bits()).hash(hasher);
    }
}

impl Average {
    /// The share of its weight that a sample keeps. This rounds as Shaka Player does, because the
    /// last digit decides when a bitrate is exactly the usable share of a steady bandwidth.
    fn kept_after(&self, seconds: f64) -> f64 {
        libm::pow(libm::exp(-LN_2 / self.half_life_seconds), seconds)
    }

    fn add(&mut self, seconds: f64, value: f64) {
        let kept = self.kept_after(seconds);
        self.sum = kept * self.sum + (1.0 - kept) * value;
        self.sampled_seconds += seconds;
    }

    fn value(&self) -> f64 {
        self.sum / (1.0 - self.kept_after(self.sampled_seconds))
    }
}

#[derive(Clone, Hash)]
pub struct ByThroughput {
    averages: [Average; 2],
    sampled_bytes: u64,
    interval_ms: u64,
    next_choice_ms: u64,
    pub rung: usize,
}

impl ByThroughput {
    /// `interval_ms` is the least time between two choices.
    pub fn new(ladder: &[u32], interval_ms: u64) -> ByThroughput {
        let averages = HALF_LIVES_SECONDS.map(|half_life_seconds| Average {
            half_life_seconds,
            sampled_seconds: 0.0,
            sum: 0.0,
        });
        let rung = best_within(ladder, FIRST_GUESS);
        ByThroughput { averages, sampled_bytes: 0, interval_ms, next_choice_ms: 0, rung }
    }

    /// In bits a second. The lower of the two averages falls quickly, and rises slowly.
    pub fn estimate(&self) -> f64 {
        let [fast, slow] = &self.averages;
        if self.sampled_bytes < BYTES_UNTIL_TRUSTED {
            FIRST_GUESS
        } else {
            fast.value().min(slow.value())
        }
    }

    /// Takes note of a segment or a part of one, and chooses anew if a choice is due.
    pub fn downloaded(&mut self, ladder: &[u32], now_ms: u64, took_ms: u64, bytes: u64) {
        if bytes >= LEAST_SAMPLE_BYTES && took_ms >= LEAST_SAMPLE_MS {
            self.sampled_bytes += bytes;
            for average in &mut self.averages {
                average.add(took_ms as f64 / 1e3, bytes as f64 * 8_000.0 / took_ms as f64);
            }
        }
        if self.sampled_bytes >= BYTES_UNTIL_TRUSTED && now_ms >= self.next_choice_ms {
            self.rung = best_within(ladder, self.estimate());
            self.next_choice_ms = now_ms + self.interval_ms;
        }
    }
}

fn best_within(ladder: &[u32], estimate: f64) -> usize {
    ladder.iter().rposition(|bitrate| f64::from(*bitrate) / USABLE_SHARE <= estimate).unwrap_or(0)
}
