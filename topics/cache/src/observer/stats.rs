//! The totals of a run, and the samples for its charts.

use super::Observer;
use crate::protocol::{Due, Protocol};
use crate::types::*;
use crate::world::World;
use sim::Micros;
use sim::cow_vec::CowVec;

/// Statistics for one sampling interval, which begins at the previous sample.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Sample {
    /// The end of the interval.
    pub at: Micros,
    /// The number of successful reads.
    pub reads: u32,
    pub hits: u32,
    /// The number of reads that missed in the cache and then failed in the database.
    pub failed_misses: u32,
    /// The sum of the latencies of the successful reads, in µs.
    pub read_time: u64,
    /// The number of stale reads.
    pub stale: u32,
    /// The number of operations that the database has finished.
    pub db_operations: u32,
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
    // From here to `failed_reads`: the number of reads with each `Outcome`.
    pub hits: u64,
    pub misses: u64,
    pub shared: u64,
    pub early: u64,
    pub filtered: u64,
    pub direct: u64,
    pub failed_reads: u64,
    /// The number of failed reads that had missed in the cache before.
    pub failed_misses: u64,
    /// The number of failed reads that had gone to the database without an answer from a cache.
    pub failed_direct: u64,
    pub failed_writes: u64,
    /// How many of the failed reads and writes did not get their turn at the database.
    pub failed_from_overload: u64,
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
    pub read_latency: CowVec<Micros>,
    /// The latencies of hits in µs, in the order in which the hits ended.
    pub hit_latency: CowVec<Micros>,
    /// The latencies of successful reads other than hits, in µs, in completion order.
    pub miss_latency: CowVec<Micros>,
    /// The number of reads that belonged to a scan and asked the cache, including failed ones.
    pub scan_reads: u64,
    /// The number of reads that belonged to a scan and found their key in the cache.
    pub scan_hits: u64,
    /// The number of stale reads.
    pub stale: u64,
    /// The longest time from the acknowledgement of a key's latest write to a read that returned an
    /// older value, in µs.
    pub longest_missed_write: Micros,
    /// The sum over the stale reads of the time since their value was first replaced, in µs.
    pub stale_ages: u64,
    /// The longest time from the replacement of a value to a stale read that returned it, in µs.
    pub longest_stale_age: Micros,
    pub lost_deletes: u64,
    /// The longest time for which any entry was stale before it was removed or replaced, in µs.
    pub longest_stale_entry: Micros,
    /// The number of acknowledged writes that no longer exist anywhere.
    pub lost_writes: u64,
    pub evictions: u64,
    pub expired: u64,
    /// The number of values that a cache did not store, because the lease for loading them was no
    /// longer valid.
    pub refused_sets: u64,
    /// The number of values that a cache did not store, because they were too large or the eviction
    /// policy did not admit them.
    pub bypassed: u64,
    /// The number of operations that the database has finished.
    pub db_operations: u64,
    /// How many of the database's finished operations were reads.
    pub db_reads: u64,
    /// How many of the database's finished operations were flushes.
    pub flushes: u64,
    /// The total time that the database worked on its finished operations, in µs.
    pub service_time: u64,
    /// The number of writes that write-back caches have acknowledged.
    pub write_back_writes: u64,
    /// The number of values flushed to the database.
    pub flushed: u64,
    /// The number of acknowledged writes coalesced into the flushed values.
    pub flushed_writes: u64,
    /// The number of operations that the database refused, because it was down or overloaded.
    pub refused_operations: u64,
    /// The peak length of the database's queue.
    pub peak_queue: u32,
    /// The peak number of concurrent loads of a single key.
    pub peak_loads: u32,
    /// The number of loads that caches began in the background.
    pub refreshes: u64,
    /// The number of requests for absent keys that the Bloom filter let pass.
    pub false_positives: u64,
    pub samples: CowVec<Sample>,
}

/// An event that only increments one of the totals in `Stats`.
#[derive(Clone, Copy)]
pub enum Count {
    LostDelete,
    Refresh,
    RefusedSet,
    Bypass,
    Expiry,
    RefusedOperation,
    DatabaseRead,
    Flush,
    WriteBackWrite,
    FalsePositive,
}

impl Observer {
    #[inline]
    pub fn count(&mut self, event: Count) {
        let stats = &mut self.stats;
        let total = match event {
            Count::LostDelete => &mut stats.lost_deletes,
            Count::Refresh => &mut stats.refreshes,
            Count::RefusedSet => &mut stats.refused_sets,
            Count::Bypass => &mut stats.bypassed,
            Count::Expiry => &mut stats.expired,
            Count::RefusedOperation => &mut stats.refused_operations,
            Count::DatabaseRead => &mut stats.db_reads,
            Count::Flush => &mut stats.flushes,
            Count::WriteBackWrite => &mut stats.write_back_writes,
            Count::FalsePositive => &mut stats.false_positives,
        };
        *total += 1;
    }

    /// Counts an operation that the database has finished.
    pub fn count_served(&mut self, service_time: Micros) {
        self.stats.db_operations += 1;
        self.stats.service_time += service_time;
        self.sample.db_operations += 1;
    }

    /// Counts a flushed value, into which this many writes were coalesced.
    pub fn count_flushed(&mut self, writes: u32) {
        self.stats.flushed += 1;
        self.stats.flushed_writes += u64::from(writes);
    }

    /// Counts a request that has ended, successfully or not.
    pub(super) fn count_request(&mut self, at: Micros, request: &Request) {
        let latency = at.saturating_sub(request.began);
        let has_failed = request.outcome == Some(Outcome::Failed);
        match request.kind {
            OpKind::Write => {
                self.stats.writes += 1;
                if has_failed {
                    self.stats.failed_writes += 1;
                } else {
                    self.stats.write_time += latency;
                }
            }
            OpKind::Read => {
                self.stats.count_read_by_outcome(request);
                if !has_failed {
                    self.stats.add_read_latency(request, latency);
                    self.add_read_to_sample(request, latency);
                }
            }
        }
    }

    fn add_read_to_sample(&mut self, read: &Request, latency: Micros) {
        self.sample.reads += 1;
        if read.outcome == Some(Outcome::Hit) {
            self.sample.hits += 1;
        }
        if read.freshness.inner.is_stale {
            self.sample.stale += 1;
        }
        self.sample.read_time += latency;
    }

    /// Counts a read whose value has been out of date for the time `age`.
    pub(super) fn count_stale_read(&mut self, at: Micros, read: &Request, age: Micros) {
        let stats = &mut self.stats;
        stats.stale += 1;
        stats.stale_ages += age;
        stats.longest_stale_age = stats.longest_stale_age.max(age);

        let since_acknowledgement = at.saturating_sub(read.freshness.inner.newest_at);
        stats.longest_missed_write = stats.longest_missed_write.max(since_acknowledgement);
    }

    /// The total busy time of all database slots.
    fn busy_time_until(&self, at: Micros, database: &Database) -> Micros {
        let busy_slots = database.serving.len() as u64;
        self.busy_time + at.saturating_sub(self.busy_counted_until) * busy_slots
    }
}

impl Stats {
    fn count_read_by_outcome(&mut self, read: &Request) {
        self.reads += 1;
        let total = match read.outcome {
            Some(Outcome::Hit) => &mut self.hits,
            Some(Outcome::Shared) => &mut self.shared,
            Some(Outcome::Early) => &mut self.early,
            Some(Outcome::Filtered) => &mut self.filtered,
            Some(Outcome::Direct) => &mut self.direct,
            Some(Outcome::Failed) => &mut self.failed_reads,
            _ => &mut self.misses,
        };
        *total += 1;

        if read.is_in_scan {
            if read.outcome == Some(Outcome::Hit) {
                self.scan_reads += 1;
                self.scan_hits += 1;
            } else if needs_load(read.outcome) {
                self.scan_reads += 1;
            }
        }
    }

    fn add_read_latency(&mut self, read: &Request, latency: Micros) {
        self.read_time += latency;
        self.read_latency.push(latency);
        if read.outcome == Some(Outcome::Hit) {
            self.hit_time += latency;
            self.hit_latency.push(latency);
        } else {
            self.miss_latency.push(latency);
        }
        if read.outcome == Some(Outcome::Miss) {
            self.miss_time += latency;
        }
    }
}

/// Whether a read has asked the cache, but needs a value from the database.
fn needs_load(outcome: Option<Outcome>) -> bool {
    matches!(outcome, Some(Outcome::Miss | Outcome::Shared | Outcome::Early))
}

impl Protocol {
    /// Call this before the number of the database's busy slots changes.
    pub(crate) fn count_busy_time(&mut self, at: Micros) {
        self.observer.busy_time = self.observer.busy_time_until(at, &self.db);
        self.observer.busy_counted_until = self.observer.busy_counted_until.max(at);
    }

    pub(crate) fn observe_queue(&mut self) {
        let stats = &mut self.observer.stats;
        stats.peak_queue = stats.peak_queue.max(self.db.waiting.len() as u32);
    }

    /// Counts a failed request. `outcome_before` is the outcome that it was heading for.
    pub(crate) fn count_failure(
        &mut self,
        at: Micros,
        request: &Request,
        outcome_before: Option<Outcome>,
    ) {
        // A read that misses and then fails in the database still counts as a miss. Else the hit
        // ratio would rise with every failure.
        if request.kind == OpKind::Read && needs_load(outcome_before) {
            self.observer.stats.failed_misses += 1;
            self.observer.sample.failed_misses += 1;
            if request.is_in_scan {
                self.observer.stats.scan_reads += 1;
            }
        }
        if outcome_before == Some(Outcome::Direct) {
            self.observer.stats.failed_direct += 1;
        }
        if matches!(request.error, Some(MessageKind::Overloaded(_))) {
            self.observer.stats.failed_from_overload += 1;
        }
        self.observer.count_request(at, request);
    }

    /// Records that a load of a key has begun.
    pub(crate) fn count_load(&mut self, at: Micros, key: KeyId, request: Option<RequestId>) {
        let Some(history) = self.key_history_mut(key) else { return };
        history.loads += 1;
        let loads = history.loads;

        let stats = &mut self.observer.stats;
        stats.peak_loads = stats.peak_loads.max(loads);
        if loads > 1 {
            self.record_duplicate_load(at, key, loads - 1, request);
        }
    }

    /// Records that loads of a key have ended, or can no longer store their value.
    pub(crate) fn uncount_loads(&mut self, key: KeyId, loads: u32) {
        debug_assert!(self.key_history(key).loads >= loads, "each load is counted once");
        if loads > 0
            && let Some(history) = self.key_history_mut(key)
        {
            history.loads = history.loads.saturating_sub(loads);
        }
    }

    /// Ends a sampling interval, and schedules the end of the next one.
    pub(crate) fn take_sample(&mut self, at: Micros) {
        let sample = Sample {
            at,
            queue: self.db.waiting.len() as u32,
            dirty: self.dirty_count(),
            ..std::mem::take(&mut self.observer.sample)
        };
        self.observer.stats.samples.push(sample);

        if at < self.work_ends() {
            self.queue.schedule(at + self.setup.sample_interval, Due::Sample);
        }
    }
}

impl World {
    /// The share of time for which a slot of the database was busy, on average over all slots, from
    /// 0 to 1.
    pub fn utilisation(&self, at: Micros) -> Option<f64> {
        if at == 0 {
            return None;
        }
        let available_time = at as f64 * self.db.slots.max(1) as f64;
        Some(self.observer.busy_time_until(at, &self.db) as f64 / available_time)
    }
}
