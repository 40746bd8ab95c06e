//! The samples of a counter, with `increase` and `rate` as Prometheus 3 computes them.

use std::ops::Range;

/// A gap to the window’s edge of this many sample intervals means that the series began or ended
/// there.
const MAX_GAP_IN_INTERVALS: f64 = 1.1;

#[derive(Clone, Copy)]
pub struct Sample {
    pub second: u32,
    pub value: u64,
    /// The sum of all rises up to this sample. After a drop, the rise counts from zero.
    pub risen: u64,
}

#[derive(Clone, Default)]
pub struct Series {
    pub samples: Vec<Sample>,
}

impl Series {
    /// `second` must be later than the last sample.
    pub fn push(&mut self, second: u32, value: u64) {
        let risen = self
            .samples
            .last()
            .map_or(0, |last| last.risen + value.checked_sub(last.value).unwrap_or(value));
        self.samples.push(Sample { second, value, risen });
    }

    /// A sample on the right edge belongs to the window, and one on the left edge does not.
    pub fn window(&self, end: u32, seconds: u32) -> &[Sample] {
        let first = self.samples.partition_point(|sample| sample.second + seconds <= end);
        &self.samples[first..self.samples.partition_point(|sample| sample.second <= end)]
    }

    pub fn increase(&self, end: u32, seconds: u32) -> Option<f64> {
        self.rise_and_stretch(end, seconds).map(|(rise, stretch)| rise * stretch)
    }

    pub fn rate(&self, end: u32, seconds: u32) -> Option<f64> {
        self.rise_and_stretch(end, seconds)
            .map(|(rise, stretch)| rise * (stretch / f64::from(seconds)))
    }

    /// The rise between the window’s samples, and the factor that extrapolates it towards the
    /// window’s edges.
    pub fn rise_and_stretch(&self, end: u32, seconds: u32) -> Option<(f64, f64)> {
        let samples @ [first, .., last] = self.window(end, seconds) else { return None };
        let rise = (last.risen - first.risen) as f64;
        let covered = f64::from(last.second - first.second);
        let interval = covered / (samples.len() - 1) as f64;

        // How long before the first sample the counter would have been at zero.
        let since_zero =
            if rise > 0.0 { covered * (first.value as f64 / rise) } else { f64::INFINITY };
        let bridged =
            |gap: f64| if gap < interval * MAX_GAP_IN_INTERVALS { gap } else { interval / 2.0 };
        // The counter cannot have been below zero.
        let before = bridged(f64::from(first.second + seconds - end)).min(since_zero);
        let after = bridged(f64::from(end - last.second));
        Some((rise, (covered + before + after) / covered))
    }
}

/// A host that counts evenly spaced requests in its memory.
pub struct Counter {
    pub per_minute: u32,
    pub restart_seconds: Vec<u32>,
}

impl Counter {
    /// The true number of requests so far, to the nearest whole one.
    pub fn served_until(&self, second: u32) -> u32 {
        (second * self.per_minute + 30) / 60
    }

    /// What the counter shows: the requests since the last restart.
    pub fn value_at(&self, second: u32) -> u32 {
        let started =
            self.restart_seconds.iter().copied().filter(|restart| *restart <= second).max();
        self.served_until(second) - self.served_until(started.unwrap_or(0))
    }

    /// The part of the count that a restart erases before any scrape has read it.
    pub fn unseen_before(&self, restart: u32, interval: u32) -> Range<u32> {
        let scraped = restart.saturating_sub(1) / interval * interval;
        let since = self
            .restart_seconds
            .iter()
            .copied()
            .filter(|other| *other < restart)
            .fold(scraped, u32::max);
        let seen = self.value_at(since);
        seen..seen + self.served_until(restart) - self.served_until(since)
    }

    pub fn scraped(&self, interval: u32, until: u32) -> Series {
        let mut series = Series::default();
        for second in (0..=until).step_by(interval as usize) {
            series.push(second, self.value_at(second).into());
        }
        series
    }
}
