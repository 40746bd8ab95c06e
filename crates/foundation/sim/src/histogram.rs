//! Histograms of durations, which estimate quantiles without keeping the values.
//!
//! Their bins get wider as the durations get longer, so that the relative error is about the same
//! everywhere. The three types differ in their bins and in the estimate within a bin, so a
//! simulation's results change if it switches to another one. [`Means`] is the usual choice.

use super::{Micros, quantile};

/// Where a value lies in a histogram.
pub struct Place {
    pub bin: usize,
    /// The value's rank among those in its bin, from 1.
    pub rank: u64,
    /// How many values the bin has.
    pub count: u64,
}

/// Finds the value with this rank, from 1, given the count of each bin. `None` if there are fewer
/// values.
pub fn find(counts: impl Iterator<Item = u64>, mut rank: u64) -> Option<Place> {
    for (bin, count) in counts.enumerate() {
        if rank <= count {
            return Some(Place { bin, rank, count });
        }
        rank -= count;
    }
    None
}

/// The rank, from 1, of the value that is a percentile by the nearest-rank method.
fn percentile_rank(percent: u64, value_count: u64) -> u64 {
    (value_count * percent).div_ceil(100).max(1)
}

/// [`Means`] and [`Counts`] split the range from one power of two to the next into 2^5 = 32 bins.
const PRECISION_BITS: u32 = 5;

/// The bin of a number on a log-linear scale. The numbers up to 63 each have their own bin. From
/// there on, every 32 bins are twice as wide as the 32 before them.
fn log_linear_bin(number: u64) -> usize {
    let width_log2 = number.max(1).ilog2().saturating_sub(PRECISION_BITS);
    let leading_bits = number >> width_log2;
    ((u64::from(width_log2) << PRECISION_BITS) + leading_bits) as usize
}

/// The inverse of [`log_linear_bin`]: the smallest number in a bin, and the bin's width as a power
/// of two.
fn log_linear_start_and_width_log2(bin: u64) -> (u64, u64) {
    let width_log2 = (bin >> PRECISION_BITS).saturating_sub(1);
    let leading_bits = bin - (width_log2 << PRECISION_BITS);
    (leading_bits << width_log2, width_log2)
}

/// Has 32 bins for each doubling, and estimates a percentile as the mean of its bin. That is exact
/// if the durations in the bin are equal.
#[derive(Clone, Default, Hash)]
pub struct Means {
    bins: Vec<Bin>,
}

#[derive(Clone, Copy, Default, Hash)]
struct Bin {
    count: u64,
    sum: Micros,
}

impl Means {
    const MIN_BIN_WIDTH: Micros = 32;

    pub fn add(&mut self, duration: Micros) {
        let bin = log_linear_bin(duration / Self::MIN_BIN_WIDTH);
        if self.bins.len() <= bin {
            self.bins.resize(bin + 1, Bin::default());
        }
        self.bins[bin].count += 1;
        self.bins[bin].sum += duration;
    }

    fn counts(&self) -> impl Iterator<Item = u64> {
        self.bins.iter().map(|bin| bin.count)
    }

    /// `None` without durations.
    pub fn mean(&self) -> Option<Micros> {
        let sum: Micros = self.bins.iter().map(|bin| bin.sum).sum();
        sum.checked_div(self.counts().sum())
    }

    /// `None` without durations.
    pub fn percentile(&self, percent: u64) -> Option<Micros> {
        let rank = percentile_rank(percent, self.counts().sum());
        let place = find(self.counts(), rank)?;
        Some(self.bins.get(place.bin)?.sum / place.count)
    }
}

/// Has 32 bins for each doubling, and takes the durations in a bin to be spread evenly. A bin needs
/// a quarter of the memory that it needs in [`Means`].
#[derive(Clone, Default, Hash)]
pub struct Counts {
    bins: Vec<u32>,
    count: u64,
    sum: Micros,
}

impl Counts {
    pub fn add(&mut self, duration: Micros) {
        let bin = log_linear_bin(duration);
        if self.bins.len() <= bin {
            self.bins.resize(bin + 1, 0);
        }
        self.bins[bin] += 1;
        self.count += 1;
        self.sum += duration;
    }

    /// `None` without durations.
    pub fn mean(&self) -> Option<Micros> {
        self.sum.checked_div(self.count)
    }

    /// `None` without durations.
    pub fn percentile(&self, percent: u64) -> Option<Micros> {
        let counts = self.bins.iter().map(|count| u64::from(*count));
        let place = find(counts, percentile_rank(percent, self.count))?;

        let (start, width_log2) = log_linear_start_and_width_log2(place.bin as u64);
        let offset_in_bin = (place.rank << width_log2) / (place.count + 1);
        Some(start + offset_in_bin)
    }
}

/// A precise histogram for statistics over many trials, with times as floats in ms.
///
/// It has 1,024 bins for each doubling from 2⁻¹⁰ to 2²³ ms (1 µs to over two hours), so a quantile
/// is off by less than 1/1,024. Before these come two special bins: one for values up to 0, and one
/// for positive values below 2⁻¹⁰. The values in a bin are taken to be spread evenly.
#[derive(Clone, Debug)]
pub struct Fine(Vec<u32>);

impl Default for Fine {
    fn default() -> Self {
        Fine(vec![0; Fine::BINS])
    }
}

impl Fine {
    const ZERO_BIN: usize = 0;
    const TINY_BIN: usize = 1;
    const FIRST_REGULAR_BIN: usize = 2;
    const DOUBLINGS: usize = 33;
    const BINS: usize = Fine::FIRST_REGULAR_BIN + Fine::DOUBLINGS * 1_024;

    /// The bits of the `f32` at which the first regular bin begins, 2⁻¹⁰.
    const FIRST_REGULAR_BITS: u32 = (1.0f32 / 1_024.0).to_bits();
    /// The bits of an `f32` grow with its value, so they can serve as the index of a bin. Dropping
    /// 13 of the 23 bits of the fraction leaves 1,024 bins for each exponent.
    const DROPPED_BITS: u32 = 13;

    #[inline]
    fn bin(ms: f64) -> usize {
        if ms.is_nan() || ms <= 0.0 {
            return Fine::ZERO_BIN;
        }
        let bits = (ms as f32).to_bits();
        if bits < Fine::FIRST_REGULAR_BITS {
            return Fine::TINY_BIN;
        }
        let offset = ((bits - Fine::FIRST_REGULAR_BITS) >> Fine::DROPPED_BITS) as usize;
        (Fine::FIRST_REGULAR_BIN + offset).min(Fine::BINS - 1)
    }

    /// The smallest time in a bin.
    fn start_of(bin: usize) -> f64 {
        if bin < Fine::FIRST_REGULAR_BIN {
            return 0.0;
        }
        let offset = (bin - Fine::FIRST_REGULAR_BIN) as u32;
        f64::from(f32::from_bits(Fine::FIRST_REGULAR_BITS + (offset << Fine::DROPPED_BITS)))
    }

    #[inline]
    pub fn add(&mut self, ms: f64) {
        if let Some(count) = self.0.get_mut(Fine::bin(ms)) {
            *count += 1;
        }
    }

    fn counts(&self) -> impl Iterator<Item = u64> {
        self.0.iter().map(|count| u64::from(*count))
    }

    /// The number of values.
    pub fn total(&self) -> u64 {
        self.counts().sum()
    }

    /// The share of the values that are at most `ms`.
    pub fn up_to(&self, ms: f64) -> f64 {
        let bin = Fine::bin(ms);
        let in_earlier_bins = self.counts().take(bin).sum::<u64>() as f64;
        let in_this_bin = f64::from(self.0.get(bin).copied().unwrap_or(0));

        let start = Fine::start_of(bin);
        let end = Fine::start_of(bin + 1);
        let share_of_bin = if bin == Fine::ZERO_BIN {
            1.0
        } else {
            ((ms - start) / (end - start)).clamp(0.0, 1.0)
        };
        (in_earlier_bins + in_this_bin * share_of_bin) / self.total().max(1) as f64
    }

    /// The `p` quantile (0 to 1) by nearest rank, or 0 without values.
    pub fn quantile(&self, p: f64) -> f64 {
        let Some(index) = quantile::rank(self.total() as usize, p) else { return 0.0 };
        let Some(place) = find(self.counts(), index as u64 + 1) else { return 0.0 };

        // Each value is taken to lie in the middle of its equal share of the bin.
        let start = Fine::start_of(place.bin);
        let end = Fine::start_of(place.bin + 1);
        start + (end - start) * (place.rank as f64 - 0.5) / place.count as f64
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::MS;

    #[test]
    fn an_empty_histogram_has_no_mean_and_no_percentile() {
        assert_eq!(Means::default().mean(), None);
        assert_eq!(Means::default().percentile(50), None);
        assert_eq!(Counts::default().mean(), None);
        assert_eq!(Counts::default().percentile(50), None);
    }

    #[test]
    fn percentiles_are_within_two_per_cent() {
        let mut means = Means::default();
        let mut counts = Counts::default();
        for ms in 1..=10_000 {
            means.add(ms * MS);
            counts.add(ms * MS);
        }

        for percent in [1, 50, 99] {
            let exact = percent * 100 * MS;
            for found in [means.percentile(percent).unwrap(), counts.percentile(percent).unwrap()] {
                assert!(found.abs_diff(exact) * 50 < exact, "{found}");
            }
        }
    }

    #[test]
    fn extreme_values_go_into_the_first_and_last_fine_bins() {
        assert_eq!(Fine::bin(0.0), 0);
        assert_eq!(Fine::bin(-3.0), 0);
        assert_eq!(Fine::bin(f64::NAN), 0);
        assert_eq!(Fine::bin(1e-5), 1);
        assert_eq!(Fine::bin(1.0 / 1024.0), 2);
        assert_eq!(Fine::bin(1e12), Fine::BINS - 1);
    }

    #[test]
    fn a_fine_bin_contains_its_values_and_is_at_most_one_1024th_wide() {
        // Allows for the rounding from `f64` to `f32`.
        const ROUNDING: f64 = 1.0 + 1e-7;

        let mut ms = 0.001;
        while ms < 8e6 {
            let bin = Fine::bin(ms);
            let start = Fine::start_of(bin);
            let end = Fine::start_of(bin + 1);
            assert!(start <= ms * ROUNDING && ms < end * ROUNDING, "{ms}");
            assert!(end / start <= 1.0 + 1.0 / 1024.0, "{ms}");
            ms *= 1.000_37;
        }
    }

    #[test]
    fn a_fine_histogram_gives_quantiles_and_shares() {
        // 1,000 values, of which 300 are at most 0.
        let mut histogram = Fine::default();
        for ms in -299..=700 {
            histogram.add(f64::from(ms));
        }

        assert_eq!(histogram.quantile(0.3), 0.0);
        for (p, expected) in [(0.301, 1.0), (0.5, 200.0), (1.0, 700.0)] {
            let found = histogram.quantile(p);
            assert!((found / expected - 1.0).abs() < 1e-3, "{p}: {found}");
        }
        assert_eq!(histogram.up_to(0.0), 0.3);
        assert!((histogram.up_to(100.5) - 0.4).abs() < 1e-9);
    }
}
