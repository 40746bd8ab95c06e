//! Histograms of durations, which estimate quantiles without keeping the values. They differ in
//! their bins and in the estimate within a bin, so a topic's figures change if it takes another
//! one. [`Means`] is the usual choice.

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

/// The nearest rank, from 1, of a percentile of this many values.
fn rank_of(percent: u64, values: u64) -> u64 {
    (values * percent).div_ceil(100).max(1)
}

/// [`Means`] and [`Counts`] split each doubling into two to the power of this many bins.
const BITS: u32 = 5;

/// The bin of a number on a log-linear scale. Each of the smallest numbers has its own.
fn log_linear_bin(number: u64) -> usize {
    let shift = number.max(1).ilog2().saturating_sub(BITS);
    ((u64::from(shift) << BITS) + (number >> shift)) as usize
}

/// Has 32 bins for each doubling, and estimates a percentile as the mean of its bin. That is exact
/// if the durations in the bin are equal.
#[derive(Clone, Default, Hash)]
pub struct Means(Vec<Bin>);

#[derive(Clone, Copy, Default, Hash)]
struct Bin {
    count: u64,
    sum: Micros,
}

impl Means {
    const NARROWEST_BIN: Micros = 32;

    pub fn add(&mut self, duration: Micros) {
        let bin = log_linear_bin(duration / Self::NARROWEST_BIN);
        if self.0.len() <= bin {
            self.0.resize(bin + 1, Bin::default());
        }
        self.0[bin].count += 1;
        self.0[bin].sum += duration;
    }

    fn counts(&self) -> impl Iterator<Item = u64> {
        self.0.iter().map(|bin| bin.count)
    }

    pub fn mean(&self) -> Option<Micros> {
        self.0.iter().map(|bin| bin.sum).sum::<Micros>().checked_div(self.counts().sum())
    }

    pub fn percentile(&self, percent: u64) -> Option<Micros> {
        let place = find(self.counts(), rank_of(percent, self.counts().sum()))?;
        Some(self.0.get(place.bin)?.sum / place.count)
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

    pub fn mean(&self) -> Option<Micros> {
        self.sum.checked_div(self.count)
    }

    pub fn percentile(&self, percent: u64) -> Option<Micros> {
        let place =
            find(self.bins.iter().map(|count| u64::from(*count)), rank_of(percent, self.count))?;
        let bin = place.bin as u64;
        let shift = (bin >> BITS).saturating_sub(1);
        let start = (bin - (shift << BITS)) << shift;
        Some(start + (place.rank << shift) / (place.count + 1))
    }
}

/// For studies, with times as floats in ms. It has 1,024 bins for each doubling from 2⁻¹⁰ to 2²³ ms
/// (1 µs to over two hours), so a quantile is off by less than 1/1,024. One extra bin holds values
/// up to 0, and another holds positive values below 2⁻¹⁰. The values in a bin are taken to be
/// spread evenly.
#[derive(Clone, Debug)]
pub struct Fine(Vec<u32>);

impl Default for Fine {
    fn default() -> Self {
        Fine(vec![0; Fine::BINS])
    }
}

impl Fine {
    /// The bits of 2⁻¹⁰ as an `f32`.
    const FIRST: u32 = (127 - 10) << 23;
    const BINS: usize = 2 + 33 * 1_024;

    /// The bin follows from the bits of the float: the exponent, and ten bits of the fraction.
    #[inline]
    fn bin(ms: f64) -> usize {
        if ms.is_nan() || ms <= 0.0 {
            return 0;
        }
        let bits = (ms as f32).to_bits();
        if bits < Fine::FIRST {
            1
        } else {
            (((bits - Fine::FIRST) >> 13) as usize + 2).min(Fine::BINS - 1)
        }
    }

    /// The smallest time in a bin.
    fn begin(bin: usize) -> f64 {
        match bin {
            0 | 1 => 0.0,
            _ => f64::from(f32::from_bits(Fine::FIRST + ((bin as u32 - 2) << 13))),
        }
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

    pub fn total(&self) -> u64 {
        self.counts().sum()
    }

    /// The share of the values that are at most `ms`.
    pub fn up_to(&self, ms: f64) -> f64 {
        let bin = Fine::bin(ms);
        let before = self.counts().take(bin).sum::<u64>() as f64;
        let inside = f64::from(self.0.get(bin).copied().unwrap_or(0));
        let from = Fine::begin(bin);
        let to = Fine::begin(bin + 1);
        let part = if bin == 0 { 1.0 } else { ((ms - from) / (to - from)).clamp(0.0, 1.0) };
        (before + inside * part) / self.total().max(1) as f64
    }

    /// The `p` quantile (0 to 1) by nearest rank, or 0 without values.
    pub fn quantile(&self, p: f64) -> f64 {
        let index = quantile::rank(self.total() as usize, p);
        let Some(place) = index.and_then(|index| find(self.counts(), index as u64 + 1)) else {
            return 0.0;
        };
        let from = Fine::begin(place.bin);
        let to = Fine::begin(place.bin + 1);
        from + (to - from) * (place.rank as f64 - 0.5) / place.count as f64
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::MS;

    #[test]
    fn percentiles_are_within_two_per_cent() {
        let mut means = Means::default();
        let mut counts = Counts::default();
        assert_eq!(
            [means.mean(), means.percentile(50), counts.mean(), counts.percentile(50)],
            [None; 4]
        );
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
    fn bins_are_as_fine_as_said() {
        for (bin, v) in [
            (0, 0.0),
            (0, -3.0),
            (0, f64::NAN),
            (1, 1e-5),
            (2, 1.0 / 1024.0),
            (Fine::BINS - 1, 1e12),
        ] {
            assert_eq!(Fine::bin(v), bin, "{v}");
        }
        let mut v = 0.001;
        while v < 8e6 {
            let here = Fine::bin(v);
            assert!(
                Fine::begin(here) <= v * (1.0 + 1e-7) && v < Fine::begin(here + 1) * (1.0 + 1e-7),
                "{v}"
            );
            assert!(Fine::begin(here + 1) / Fine::begin(here) <= 1.0 + 1.0 / 1024.0, "{v}");
            v *= 1.000_37;
        }
    }

    #[test]
    fn quantiles_and_parts_of_a_histogram() {
        let mut counts = Fine::default();
        (0..1_000).for_each(|i| counts.add(f64::from(i) - 299.0));
        assert_eq!(counts.quantile(0.3), 0.0);
        for (p, v) in [(0.301, 1.0), (0.5, 200.0), (1.0, 700.0)] {
            assert!((counts.quantile(p) / v - 1.0).abs() < 1e-3, "{p}: {}", counts.quantile(p));
        }
        assert_eq!(counts.up_to(0.0), 0.3);
        assert!((counts.up_to(100.5) - 0.4).abs() < 1e-9);
    }
}
