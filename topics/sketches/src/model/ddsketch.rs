//! DDSketch (Masson, Rim and Lee 2019): percentiles from buckets that widen with their values.

use sim::histogram;

/// Bucket 0 counts zeros. Bucket `n` ends at the growth factor to the power of `n - 1`.
#[derive(Clone, Debug, Hash)]
pub struct DdSketch {
    error_percent: u32,
    counts: Vec<u32>,
}

impl DdSketch {
    pub fn new(error_percent: u32) -> Self {
        DdSketch { error_percent: error_percent.clamp(1, 99), counts: Vec::new() }
    }

    /// The share of the true value by which an estimate may be off.
    pub fn relative_error(&self) -> f64 {
        f64::from(self.error_percent) / 100.0
    }

    fn growth(&self) -> f64 {
        (1.0 + self.relative_error()) / (1.0 - self.relative_error())
    }

    pub fn bucket_of(&self, value: u16) -> usize {
        match value {
            0 => 0,
            _ => 1 + libm::ceil(libm::log(value.into()) / libm::log(self.growth())) as usize,
        }
    }

    /// A bucket counts the values above the first limit, up to and including the second.
    pub fn limits(&self, bucket: usize) -> [f64; 2] {
        let upper =
            bucket.checked_sub(1).map_or(0.0, |power| libm::pow(self.growth(), power as f64));
        [upper / self.growth(), upper]
    }

    pub fn add(&mut self, value: u16) {
        let bucket = self.bucket_of(value);
        self.counts.resize(self.counts.len().max(bucket + 1), 0);
        self.counts[bucket] += 1;
    }

    /// The buckets that are not empty, with their counts.
    pub fn buckets(&self) -> impl Iterator<Item = (usize, u32)> {
        self.counts.iter().copied().enumerate().filter(|(_, count)| *count > 0)
    }

    /// The bucket that holds a percentile.
    pub fn bucket_at(&self, percentile: u32) -> usize {
        let counts = self.counts.iter().map(|count| u64::from(*count));
        let rank = (counts.clone().sum::<u64>() * u64::from(percentile)).div_ceil(100);
        histogram::find(counts, rank).map_or(0, |place| place.bin)
    }

    /// The value that is within the relative error of everything in the percentile's bucket.
    pub fn estimate(&self, percentile: u32) -> f64 {
        let [_, upper] = self.limits(self.bucket_at(percentile));
        upper * (1.0 - self.relative_error())
    }
}
