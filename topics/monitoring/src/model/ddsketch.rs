//! DDSketch (Masson, Rim and Lee 2019) for positive values, with the ranks of Datadog’s library for
//! Python.

use super::histogram::Histogram;

pub struct DdSketch {
    /// Each bound is this many times as high as the one before.
    growth: f64,
    pub buckets: Histogram,
}

impl DdSketch {
    /// `error_percent` is from 1 to 99.
    pub fn of(error_percent: u32, values: &[u32]) -> DdSketch {
        let growth = f64::from(100 + error_percent) / f64::from(100 - error_percent);
        let highest = f64::from(values.iter().copied().max().unwrap_or(1));
        let bounds =
            std::iter::successors(Some(1.0), |bound| (*bound < highest).then_some(bound * growth));
        DdSketch { growth, buckets: Histogram::of(bounds.collect(), values) }
    }

    /// The value that is within the allowed error of everything in the quantile’s bucket.
    pub fn quantile(&self, quantile: f64) -> Option<f64> {
        let rank = (quantile * (self.buckets.total() - 1.0)).max(0.0);
        let bucket = self.buckets.cumulative.partition_point(|count| *count <= rank);
        self.buckets.upper_bounds.get(bucket).map(|bound| bound * 2.0 / (1.0 + self.growth))
    }
}
