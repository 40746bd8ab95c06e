//! The totals of a run, and the samples for its charts.

use super::Observer;
use crate::protocol::{Due, Protocol};
use crate::types::*;
use crate::world::World;
use sim::cow_vec::CowVec;
use sim::{Micros, quantile};

/// Statistics for one sampling interval.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Sample {
    /// When the statistics sample was taken.
    pub at: Micros,
    /// The number of successful reads since the previous sample.
    pub reads: u32,
    pub hits: u32,
    /// The number of reads since the previous sample that missed in the cache and then failed in
    /// the database.
    pub failed: u32,
    /// The sum of the latencies of the successful reads since the previous sample, in µs.
    pub time: u64,
    /// The 99th percentile of the latencies of the successful reads since the previous sample, in
    /// µs.
    pub p99: u32,
    /// The number of stale reads since the previous sample.
    pub stale: u32,
    /// The number of operations that the database has finished since the previous sample.
    pub queries: u32,
    /// The length of the database's queue when the sample was taken.
    pub queue: u32,
    /// The number of dirty values in all caches when the sample was taken.
    pub dirty: u32,
}

/// Totals since the beginning of the run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Stats {
    /// The number of finished reads, including failed ones.
    pub reads: u64,
    /// The number of finished writes, including failed ones.
    pub writes: u64,
    pub hits: u64,
    pub misses: u64,
    pub shared: u64,
    pub early: u64,
    pub filtered: u64,
    pub direct: u64,
    pub failed_reads: u64,
    /// The number of failed reads that had missed in the cache before.
    pub failed_misses: u64,
    pub failed_writes: u64,
    /// The sum of the latencies of successful reads, in µs.
    pub read_time: u64,
    /// The sum of the latencies of successful writes, in µs.
    pub write_time: u64,
    /// The sum of the latencies of hits, in µs.
    pub hit_time: u64,
    /// The sum of the latencies of misses, in µs. Reads that shared the load of another read do not
    /// count.
    pub miss_time: u64,
    /// The latencies of successful reads in µs, in the order in which they ended.
    pub read_latency: CowVec<u32>,
    /// The latencies of hits in µs, in the order in which the hits ended.
    pub hit_latency: CowVec<u32>,
    /// The latencies of successful reads other than hits, in µs, in completion order.
    pub miss_latency: CowVec<u32>,
    /// The number of reads that belonged to a scan and asked the cache, including failed ones.
    pub scan_reads: u64,
    /// The number of reads that belonged to a scan and found their key in the cache.
    pub scan_hits: u64,
    pub stale: u64,
    /// The longest time from the acknowledgement of a key's latest write to a read that returned an
    /// older value, in µs.
    pub oldest: Micros,
    /// The sum over the stale reads of the time since their value was first replaced, in µs.
    pub stale_ages: u64,
    /// The longest time from the replacement of a value to a stale read that returned it, in µs.
    pub longest_stale_age: Micros,
    pub lost_deletes: u64,
    /// The longest time for which any entry was stale before it was removed or replaced, in µs.
    pub disagreed: Micros,
    /// The number of acknowledged writes that no longer exist anywhere.
    pub lost: u64,
    pub evictions: u64,
    pub expired: u64,
    /// The number of values that a cache did not store, because the lease for loading them was no
    /// longer valid.
    pub refused_sets: u64,
    /// The number of values that a cache did not store, because they were too large or the eviction
    /// policy did not admit them.
    pub bypassed: u64,
    /// The number of operations that the database has finished.
    pub queries: u64,
    /// How many of the database's finished operations were reads.
    pub db_reads: u64,
    /// How many of the database's finished operations were flushes.
    pub flushes: u64,
    /// The total time that the database worked on its finished operations, in µs.
    pub served: u64,
    /// The number of writes that write-back caches have acknowledged.
    pub taken: u64,
    /// The number of values flushed to the database.
    pub flushed: u64,
    /// The number of acknowledged writes coalesced into the flushed values.
    pub flushed_writes: u64,
    /// The number of operations that the database refused, because it was down or overloaded.
    pub turned_away: u64,
    /// The peak length of the database's queue.
    pub queue: u32,
    /// The peak number of concurrent loads of a single key.
    pub loads: u32,
    /// The number of loads that caches began in the background.
    pub refreshes: u64,
    /// The number of requests for absent keys that the Bloom filter let pass.
    pub passed: u64,
    pub samples: CowVec<Sample>,
}

/// What the protocol has the observer count.
#[derive(Clone, Copy)]
pub enum Count {
    LostDelete,
    Refresh,
    RefusedSet,
    Bypass,
    Expiry,
    Refusal,
    DatabaseRead,
    Flush,
    TakenWrite,
    FalsePositive,
}

impl Observer {
    #[inline]
    pub fn count(&mut self, what: Count) {
        let stats = &mut self.stats;
        let total = match what {
            Count::LostDelete => &mut stats.lost_deletes,
            Count::Refresh => &mut stats.refreshes,
            Count::RefusedSet => &mut stats.refused_sets,
            Count::Bypass => &mut stats.bypassed,
            Count::Expiry => &mut stats.expired,
            Count::Refusal => &mut stats.turned_away,
            Count::DatabaseRead => &mut stats.db_reads,
            Count::Flush => &mut stats.flushes,
            Count::TakenWrite => &mut stats.taken,
            Count::FalsePositive => &mut stats.passed,
        };
        *total += 1;
    }

    /// Counts an operation that the database has finished.
    pub fn count_served(&mut self, took: Micros) {
        self.stats.queries += 1;
        self.stats.served += took;
        self.sample.queries += 1;
    }

    /// Counts a flushed value, into which this many writes were coalesced.
    pub fn count_flushed(&mut self, writes: u32) {
        self.stats.flushed += 1;
        self.stats.flushed_writes += u64::from(writes);
    }

    fn busy_time(&self, at: Micros, database: &Database) -> u64 {
        self.busy + at.saturating_sub(self.busy_counted_until) * database.serving.len() as u64
    }
}

impl Protocol {
    /// Call this before the number of the database's busy slots changes.
    pub(crate) fn count_busy_time(&mut self, at: Micros) {
        self.observer.busy = self.observer.busy_time(at, &self.db);
        self.observer.busy_counted_until = self.observer.busy_counted_until.max(at);
    }

    pub(crate) fn observe_queue(&mut self) {
        self.observer.stats.queue = self.observer.stats.queue.max(self.db.waiting.len() as u32);
    }

    /// Counts a failed request. `before` is the outcome that it was heading for.
    pub(crate) fn count_failure(&mut self, at: Micros, request: &Request, before: Option<Outcome>) {
        // A read that misses and then fails in the database still counts as a miss. Else the hit
        // ratio would rise with every failure.
        if request.kind == OpKind::Read
            && matches!(before, Some(Outcome::Miss | Outcome::Shared | Outcome::Early))
        {
            self.observer.stats.failed_misses += 1;
            self.observer.stats.scan_reads += u64::from(request.scan);
            self.observer.sample.failed += 1;
        }
        self.count_request(at, request);
    }

    /// Adds a finished request to the statistics.
    pub(super) fn count_request(&mut self, at: Micros, request: &Request) {
        let took = at.saturating_sub(request.began);
        let s = &mut self.observer.stats;
        let sample = &mut self.observer.sample;
        let failed = request.outcome == Some(Outcome::Failed);
        match request.kind {
            OpKind::Write => {
                s.writes += 1;
                s.failed_writes += u64::from(failed);
                s.write_time += if failed { 0 } else { took };
            }
            OpKind::Read => {
                s.reads += 1;
                let count = match request.outcome {
                    Some(Outcome::Hit) => &mut s.hits,
                    Some(Outcome::Shared) => &mut s.shared,
                    Some(Outcome::Early) => &mut s.early,
                    Some(Outcome::Filtered) => &mut s.filtered,
                    Some(Outcome::Direct) => &mut s.direct,
                    Some(Outcome::Failed) => &mut s.failed_reads,
                    _ => &mut s.misses,
                };
                *count += 1;
                let asked = matches!(
                    request.outcome,
                    Some(Outcome::Hit | Outcome::Miss | Outcome::Shared | Outcome::Early)
                );
                if request.scan && asked {
                    s.scan_reads += 1;
                    s.scan_hits += u64::from(request.outcome == Some(Outcome::Hit));
                }
                match request.outcome {
                    Some(Outcome::Hit) => s.hit_time += took,
                    Some(Outcome::Miss) => s.miss_time += took,
                    _ => {}
                }
                if !failed {
                    sample.reads += 1;
                    s.read_time += took;
                    let short = took.min(Micros::from(u32::MAX)) as u32;
                    s.read_latency.push(short);
                    match request.outcome {
                        Some(Outcome::Hit) => s.hit_latency.push(short),
                        _ => s.miss_latency.push(short),
                    };
                    sample.hits += u32::from(request.outcome == Some(Outcome::Hit));
                    sample.time += took;
                    sample.stale += u32::from(request.freshness.0.stale);
                    self.observer.times.push(took);
                }
            }
        }
    }

    /// Records that a load of a key has begun.
    pub(crate) fn count_load(&mut self, at: Micros, key: KeyId, request: Option<RequestId>) {
        let Some(row) = self.row_mut(key) else { return };
        row.history.0.loads = row.history.0.loads.saturating_add(1);
        let loads = row.history.0.loads;
        self.observer.stats.loads = self.observer.stats.loads.max(u32::from(loads));
        if loads > 1 {
            self.check_loads(at, key, loads, request);
        }
    }

    /// Records that loads of a key have ended, or can no longer store their value.
    pub(crate) fn uncount_loads(&mut self, key: KeyId, loads: u16) {
        debug_assert!(self.row(key).history.0.loads >= loads, "each load is counted once");
        if loads > 0
            && let Some(row) = self.row_mut(key)
        {
            row.history.0.loads = row.history.0.loads.saturating_sub(loads);
        }
    }

    /// Stores a statistics sample, and schedules the next one.
    pub(crate) fn sample(&mut self, at: Micros) {
        let sorted = quantile::sorted(&std::mem::take(&mut self.observer.times));
        let p99 =
            quantile::of_sorted(&sorted, 0.99).unwrap_or(0).min(Micros::from(u32::MAX)) as u32;
        let queue = self.db.waiting.len() as u32;
        let dirty = self.dirty();
        let sample = Sample { at, p99, queue, dirty, ..std::mem::take(&mut self.observer.sample) };
        self.observer.stats.samples.push(sample);
        if at < self.work_ends() {
            self.queue.schedule(at + self.setup.sample, Due::Sample);
        }
    }
}

impl World {
    /// The share of time for which a slot of the database was busy, on average over all slots, from
    /// 0 to 1.
    pub fn utilisation(&self, at: Micros) -> Option<f64> {
        let busy = self.observer.busy_time(at, &self.db);
        (at > 0).then(|| busy as f64 / (at as f64 * self.db.slots.max(1) as f64))
    }
}
