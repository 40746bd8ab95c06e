//! A classic histogram of Prometheus, with `histogram_quantile`.
//!
//! It keeps only a count for each bucket. A quantile is estimated by finding its bucket, and
//! assuming that the values are spread evenly within it. The last bucket, `+Inf`, has no bound.

/// Two counts that differ by less than this share of their sum are taken as equal.
const ROUNDING_ERROR: f64 = 1e-12;

/// Whether a count is above another by more than the rounding errors of a query.
pub fn exceeds(count: f64, other: f64) -> bool {
    count - other > ROUNDING_ERROR * (count + other)
}

#[derive(Clone)]
pub struct Histogram {
    /// The finite upper bounds of the buckets, rising.
    pub upper_bounds: Vec<f64>,
    /// How many values are at most each bound, and then how many there are in all. It never falls.
    pub cumulative: Vec<f64>,
}

impl Histogram {
    pub fn of(upper_bounds: Vec<f64>, values: &[u32]) -> Histogram {
        let up_to =
            |bound: &f64| values.iter().filter(|value| f64::from(**value) <= *bound).count() as f64;
        Histogram {
            cumulative: upper_bounds.iter().chain(&[f64::INFINITY]).map(up_to).collect(),
            upper_bounds,
        }
    }

    /// As in Prometheus, a count that does not exceed the one before is replaced by that one.
    pub fn from_counts(upper_bounds: Vec<f64>, mut cumulative: Vec<f64>) -> Histogram {
        for bucket in 1..cumulative.len() {
            if !exceeds(cumulative[bucket], cumulative[bucket - 1]) {
                cumulative[bucket] = cumulative[bucket - 1];
            }
        }
        Histogram { upper_bounds, cumulative }
    }

    pub fn total(&self) -> f64 {
        self.cumulative[self.upper_bounds.len()]
    }

    pub fn count_below(&self, bucket: usize) -> f64 {
        bucket.checked_sub(1).map_or(0.0, |lower| self.cumulative[lower])
    }

    pub fn count_in(&self, bucket: usize) -> f64 {
        self.cumulative[bucket] - self.count_below(bucket)
    }

    /// The first bucket begins at zero, unless it ends there or below.
    pub fn lower_bound(&self, bucket: usize) -> f64 {
        if bucket == 0 {
            self.upper_bounds.first().map_or(0.0, |bound| bound.min(0.0))
        } else {
            self.upper_bounds[bucket - 1]
        }
    }

    pub fn bucket_at(&self, quantile: f64) -> usize {
        self.cumulative[..self.upper_bounds.len()]
            .partition_point(|count| *count < quantile * self.total())
    }

    /// `quantile` is from 0 to 1. `None` stands for the answer NaN.
    pub fn quantile(&self, quantile: f64) -> Option<f64> {
        if self.upper_bounds.is_empty() || self.total() == 0.0 {
            return None;
        }
        let bucket = self.bucket_at(quantile);
        let lower = self.lower_bound(bucket);
        let Some(upper) = self.upper_bounds.get(bucket).filter(|upper| **upper > lower) else {
            return Some(lower);
        };
        let share = (quantile * self.total() - self.count_below(bucket)) / self.count_in(bucket);
        share.is_finite().then_some(lower + (upper - lower) * share)
    }
}
