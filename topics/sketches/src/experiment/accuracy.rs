//! Compares a sketch with the exact answers: how wrong it is, how wrong theory allows it to be, and
//! how much memory it saves.

use super::{Experiment, Union};
use crate::experiment::Invariant;
use crate::model::{Bloom, Summary};
use explainer::words::{number, percent};
use std::hash::{Hash, Hasher};
use steps::Story;

/// A Bloom filter's false positives are measured with this many items that were never added.
const PROBES: u32 = 10_000;
/// The error of counts is followed on the first distinct items.
const FOLLOWED_ITEMS: usize = 200;
/// HyperLogLog is within this many standard errors in about 95% of all streams.
const STANDARD_ERRORS: f64 = 2.0;

/// The error after some items. It is a share for Bloom filters and HyperLogLog, a count for
/// count-min and lossy counting, and a time in ms for percentiles.
#[derive(Clone, Copy, Debug)]
pub struct Sample {
    pub items: u32,
    pub error: f64,
    /// What theory expects or allows.
    pub promised: Option<f64>,
    /// The estimate of frugal streaming.
    pub time: i64,
}

impl Hash for Sample {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.items, self.error.to_bits(), self.promised.map(f64::to_bits), self.time).hash(state);
    }
}

/// An answer of a sketch, beside the true one.
#[derive(Clone, Copy, Debug)]
pub struct Reading {
    pub estimate: i64,
    pub truth: i64,
    /// The lowest and the highest estimate that theory allows.
    pub promised: Option<(i64, i64)>,
}

impl Reading {
    pub fn error(self) -> i64 {
        self.estimate - self.truth
    }

    pub fn relative_error(self) -> f64 {
        self.error().abs() as f64 / self.truth.max(1) as f64
    }

    pub fn is_out_of_bounds(self) -> bool {
        self.promised.is_some_and(|(lowest, highest)| !(lowest..=highest).contains(&self.estimate))
    }
}

impl Experiment {
    /// The answer to the question that this sketch is for. A Bloom filter gives no number.
    pub fn reading(&self) -> Option<Reading> {
        let reading = self.reading_for(&self.watched)?;

        // With two HyperLogLogs, the answer depends on how the reader has combined them.
        let [a, b] = &self.servers[..] else { return Some(reading) };
        let (Summary::HyperLogLog(a), Summary::HyperLogLog(b)) = (&**a, &**b) else {
            return Some(reading);
        };
        let sum = (a.count() + b.count()) as i64;
        let true_sum = (self.truth.distinct_on(0) + self.truth.distinct_on(1)) as i64;
        Some(match self.union {
            Union::Apart => Reading { estimate: sum, promised: None, ..reading },
            Union::Merged => reading,
            // The items on both servers are A's items plus B's items, less the merged count.
            Union::Intersected => Reading {
                estimate: sum - reading.estimate,
                truth: true_sum - reading.truth,
                promised: None,
            },
        })
    }

    /// The merged sketch's answer. Only the sketches that count each item look at `item`.
    pub(super) fn reading_for(&self, item: &str) -> Option<Reading> {
        let count = i64::from(self.truth.count(item));
        let (estimate, truth, promised) = match &*self.summary {
            Summary::Bloom(_) | Summary::Counting(_) => return None,
            Summary::CountMin(table, _) => (
                table.estimate(item.as_bytes()).into(),
                count,
                Some((count, count + table.error_bound() as i64)),
            ),
            Summary::Lossy(table) => (
                table.estimate(item).into(),
                count,
                Some(((count - i64::from(table.ended())).max(0), count)),
            ),
            Summary::HyperLogLog(registers) => {
                let truth = self.truth.distinct() as i64;
                let margin =
                    libm::ceil(STANDARD_ERRORS * registers.standard_error() * truth as f64) as i64;
                (registers.count() as i64, truth, Some((truth - margin, truth + margin)))
            }
            Summary::List => (self.truth.distinct() as i64, self.truth.distinct() as i64, None),
            Summary::DdSketch(sketch) => {
                let truth = i64::from(self.truth.time_at(10 * self.settings.percentile));
                let margin = libm::ceil(sketch.relative_error() * truth as f64) as i64;
                let estimate = libm::round(sketch.estimate(self.settings.percentile)) as i64;
                (estimate, truth, Some((truth - margin, truth + margin)))
            }
            Summary::Frugal(frugal) => {
                (frugal.estimate(), self.truth.time_at(10 * self.settings.percentile).into(), None)
            }
        };
        Some(Reading { estimate, truth, promised })
    }

    pub(super) fn sample(&self) -> Sample {
        let followed = self.truth.items().take(FOLLOWED_ITEMS);
        let errors = followed
            .filter_map(|(item, _)| self.reading_for(&item))
            .map(|reading| reading.error().abs() as f64);
        let overall = self.reading_for("");
        let of_filter = |filter: &Bloom| {
            (
                self.probes.accepted_by(filter),
                Some(filter.shape().expected_rate(self.truth.distinct() as u64)),
            )
        };

        let (error, promised) = match &*self.summary {
            Summary::Bloom(filter) => of_filter(filter),
            Summary::Counting(counting) => of_filter(counting.filter()),
            Summary::CountMin(table, _) => {
                let count = self.truth.distinct().clamp(1, FOLLOWED_ITEMS);
                (errors.sum::<f64>() / count as f64, Some(table.error_bound()))
            }
            Summary::Lossy(table) => (errors.fold(0.0, f64::max), Some(table.ended().into())),
            Summary::HyperLogLog(registers) => (
                overall.map_or(0.0, Reading::relative_error),
                Some(STANDARD_ERRORS * registers.standard_error()),
            ),
            Summary::Frugal(_) | Summary::DdSketch(_) | Summary::List => {
                (overall.map_or(0.0, |reading| reading.error().abs() as f64), None)
            }
        };
        let time = if let Summary::Frugal(frugal) = &*self.summary { frugal.estimate() } else { 0 };
        Sample { items: self.truth.total(), error, promised, time }
    }

    /// The measured and the expected share of false positives, if the sketch is a Bloom filter.
    pub fn false_positive_rates(&self) -> Option<(f64, f64)> {
        if !self.settings.is_filter() {
            return None;
        }
        let sample = self.history.last()?;
        Some((sample.error, sample.promised?))
    }

    pub fn used_bytes(&self) -> u64 {
        match &*self.summary {
            Summary::List => self.exact_bytes(),
            sketch => sketch.bytes(),
        }
    }

    /// The bytes of the exact answer, without any overhead: each distinct item, perhaps with a
    /// count, or each time.
    pub fn exact_bytes(&self) -> u64 {
        match &*self.summary {
            Summary::Frugal(_) | Summary::DdSketch(_) => 4 * u64::from(self.truth.total()),
            Summary::CountMin(..) | Summary::Lossy(_) => {
                self.truth.name_bytes() + 4 * self.truth.distinct() as u64
            }
            _ => self.truth.name_bytes(),
        }
    }

    /// A filter that is sized for a rate breaks its promise when it has too many items, and clearly
    /// errs more often.
    pub(super) fn check_planned_rate(&self, story: &mut Story<Self>) {
        let distinct = self.truth.distinct();
        let capacity = self.settings.capacity;
        if let (Some((measured, _)), Some(wanted)) =
            (self.false_positive_rates(), self.settings.wanted_error())
            && distinct > capacity as usize
            && measured > 1.5 * wanted
        {
            let why = format!(
                "The filter was sized for {} with {} distinct items. With {}, it has {} false \
                 positives.",
                percent(wanted),
                number(capacity),
                number(distinct),
                percent(measured)
            );
            story.violate(Invariant::WithinBound, why);
        }
    }
}

/// The bits of items that are never added. They are hashed once, because a filter is measured after
/// each change.
#[derive(Default)]
pub struct Probes(Vec<u32>);

/// The probes follow from the filter's shape.
impl Hash for Probes {
    fn hash<H: Hasher>(&self, _state: &mut H) {}
}

impl Probes {
    pub fn new(filter: &Bloom) -> Probes {
        let mut positions = Vec::new();
        for probe in 0..u64::from(PROBES) {
            // No item has the byte 0xff, because items are UTF-8.
            positions.extend(filter.shape().positions(&(probe << 8 | 0xff).to_le_bytes()));
        }
        Probes(positions)
    }

    /// The share of the probes that get a “maybe”.
    fn accepted_by(&self, filter: &Bloom) -> f64 {
        let is_accepted =
            |positions: &&[u32]| positions.iter().all(|position| filter.is_set(*position));
        let probes = self.0.chunks(filter.shape().hashes() as usize);
        probes.filter(is_accepted).count() as f64 / f64::from(PROBES)
    }
}

/// How many items of the top-k list belong there. Of items with equal counts, each does.
pub fn top_items_right(experiment: &Experiment) -> Option<usize> {
    let Summary::CountMin(table, top) = &*experiment.summary else { return None };
    let listed = top.ranked(table);
    let least = experiment.truth.highest_counts(listed.len()).pop().unwrap_or(0);
    Some(listed.iter().filter(|(item, _)| experiment.truth.count(item) >= least).count())
}
