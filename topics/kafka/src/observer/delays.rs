//! Measures the *delay* of records: the time from their append until they are first processed.

use crate::system::cluster::Partition;
use crate::system::consumer::Work;
use sim::cow_vec::CowVec;
use sim::{MS, Micros, order, quantile};

/// The quantiles cover the records of this many milliseconds, or else the latest `FEWEST_RECORDS`,
/// if these are more.
const WINDOW_MILLIS: u32 = 10_000;
const FEWEST_RECORDS: usize = 10_000;

/// Records that a consumer has finished in one step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Sample {
    finished_millis: u32,
    /// The delay of the middle one.
    delay_millis: u32,
    records: u32,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Delays {
    /// Oldest first. Those far outside the window are dropped.
    samples: CowVec<Sample>,
    /// By `PartitionId`, the delay of the first record of the latest entry.
    of_first_record: Vec<Micros>,
    /// How many entries consumers have begun to process.
    pub begun_entries: usize,
}

fn millis(time: Micros) -> u32 {
    u32::try_from(time / MS).unwrap_or(u32::MAX)
}

impl Delays {
    /// Adds records that were `appended` to a partition, and have taken the time `each`. The last
    /// one is finished `now`.
    pub(super) fn add(
        &mut self,
        now: Micros,
        work: Work,
        appended: Micros,
        each: Micros,
        partition: &Partition,
    ) {
        let index = u64::from(work.fetched.index);
        let count = u64::from(work.fetched.count);
        let since_append = |nth: u64| now.saturating_sub(appended + (count - 1 - nth) * each);

        let of_first = super::entry(&mut self.of_first_record, work.fetched.partition.index());
        if index == 0 {
            *of_first = since_append(0);
            self.begun_entries += 1;
        }

        // A later record waits longer than the first only if the consumer is slower than the
        // producers.
        let middle = count / 2;
        let came_later = partition.time_within_entry(index + middle);
        let waited = since_append(middle);
        let delay = waited.saturating_sub(came_later).max(waited.min(*of_first));

        let finished_millis = millis(now);
        let records = work.fetched.count;
        self.samples.push(Sample { finished_millis, delay_millis: millis(delay), records });
        if self.samples.len() > 2 * FEWEST_RECORDS {
            self.samples.drop_front_if(|old| old.finished_millis + WINDOW_MILLIS < finished_millis);
        }
    }

    /// The quantiles (0 to 1) of the latest records' delays, in ms; `None` without records.
    pub fn quantiles<const N: usize>(&self, shares: [f64; N]) -> [Option<u64>; N] {
        let end = self.samples.last().map_or(0, |sample| sample.finished_millis);
        let mut latest = Vec::new();
        let mut total = 0;
        for sample in self.samples.iter().rev() {
            if total >= FEWEST_RECORDS as u64 && sample.finished_millis + WINDOW_MILLIS < end {
                break;
            }
            total += u64::from(sample.records);
            latest.push((u64::from(sample.delay_millis), sample.records));
        }
        order::sort(&mut latest);

        shares.map(|share| {
            let rank = quantile::rank(usize::try_from(total).unwrap_or(usize::MAX), share)? as u64;
            let mut passed = 0;
            for &(delay, records) in &latest {
                passed += u64::from(records);
                if passed > rank {
                    return Some(delay);
                }
            }
            None
        })
    }

    /// The memory of the samples that have been added since a moment.
    pub fn bytes_since(&self, time: Micros) -> usize {
        let older = self.samples.partition_point(|sample| sample.finished_millis < millis(time));
        (self.samples.len() - older) * size_of::<Sample>()
    }
}
