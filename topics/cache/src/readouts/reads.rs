//! The readouts about reads: hit ratios and latencies, with theoretical values for comparison.

use super::numbers::*;
use crate::settings::{CapacityUnit, KeyPattern};
use crate::types::OpKind;
use crate::world::World;
use explainer::Readout;
use explainer::words::{count, entries, milliseconds_number, number, percent_number};
use sim::cow_vec::CowVec;
use sim::{MS, Micros, decimal, quantile};

/// Two estimates of the mean read latency in ms, from the hit ratio h.
#[derive(Clone, Copy)]
struct LatencyEstimates {
    /// h·t_cache + (1 − h)·t_db.
    simple: f64,
    /// h·t_cache + (1 − h)·(t_cache + t_db), since a miss asks the cache, too.
    with_lookup: f64,
}

impl World {
    /// The number of finished reads that did not fail.
    pub fn answered_reads(&self) -> u64 {
        self.stats().reads.saturating_sub(self.stats().failed_reads)
    }

    /// The number of finished reads that asked the cache, including those that then failed in the
    /// database.
    pub fn cache_lookups(&self) -> u64 {
        let stats = self.stats();
        stats.hits + stats.misses + stats.shared + stats.early + stats.failed_misses
    }

    /// The number of finished reads that found no running cache, including those that then failed
    /// in the database.
    pub fn reads_without_cache(&self) -> u64 {
        self.stats().direct + self.stats().failed_direct
    }

    /// The share of hits among the reads that asked the cache, from 0 to 1.
    pub fn hit_ratio(&self) -> Option<f64> {
        ratio(self.stats().hits, self.cache_lookups())
    }

    /// The latency of a cache hit.
    pub fn cache_read_ms(&self) -> f64 {
        self.settings().cache_round_trip.0 as f64
    }

    /// The latency of a database read that does not have to wait.
    pub fn database_read_ms(&self) -> f64 {
        (self.settings().database_round_trip.0 + self.settings().operation_time.0) as f64
    }

    pub(super) fn hit_ratio_readout(&self) -> Readout {
        let hit_ratio = self.hit_ratio();
        let label = match hit_ratio {
            Some(_) => self.hit_ratio_label(),
            None => "of the reads were hits".into(),
        };
        Readout { label, ..percentage("hits", hit_ratio) }
    }

    fn hit_ratio_label(&self) -> String {
        let stats = self.stats();
        let settings = self.settings();
        let so_far = self.so_far();

        let mut label = match self.cache_lookups() {
            1 => format!("of 1 read{so_far} was a hit"),
            reads => format!("of {} reads{so_far} were hits", number(reads)),
        };
        if self.reads_without_cache() > 0 {
            label += &format!("; {} more found the cache down", number(self.reads_without_cache()));
        }
        if stats.failed_misses > 0 {
            label += &format!("; {} missed and then failed", number(stats.failed_misses));
        }
        if stats.early > 0 {
            label += &format!("; {} loaded a value again before it expired", number(stats.early));
        }
        if let Some(share) = self.predicted_hit_ratio() {
            label += &format!("; the cache has room for {}% of the keys", percent_number(share));
        }

        let served = count(stats.db_reads, "read");
        let evicted = entries(stats.evictions);
        let were = was_or_were(stats.evictions);
        label += &format!("; the database served {served}, and {evicted} {were} evicted");

        label += &limit_clause(settings.keys, self.setup.chosen.keys, "keys");
        label
    }

    /// If all keys are equally popular and none expires, the hit ratio is the share of the keys
    /// that fit into the cache.
    fn predicted_hit_ratio(&self) -> Option<f64> {
        let settings = self.settings();
        let is_uniform =
            settings.key_pattern == KeyPattern::Uniform && settings.hot_key_share.is_zero();
        let counts_entries = settings.capacity_unit == CapacityUnit::Entries;
        if is_uniform && counts_entries && settings.ttl.is_zero() {
            let capacity = self.capacity.saturating_mul(settings.shards());
            Some((capacity as f64 / f64::from(self.setup.keys)).min(1.0))
        } else {
            None
        }
    }

    /// Separate hit ratios for the reads of a scan, and for the other reads, which it harms.
    pub(super) fn add_scan_hit_ratios(&self, readouts: &mut Vec<Readout>) {
        let stats = self.stats();
        let other_reads = self.cache_lookups() - stats.scan_reads;
        let of_others = ratio(stats.hits - stats.scan_hits, other_reads);
        let of_scan = ratio(stats.scan_hits, stats.scan_reads);

        let mut label = format!(
            "of {} outside the scan{} were hits",
            count(other_reads, "read"),
            self.so_far()
        );
        if let Some(share) = of_scan {
            let reads = count(stats.scan_reads, "read");
            label += &format!("; of the scan’s own {reads} {}%", percent_number(share));
        }
        readouts.push(Readout { label, ..percentage("hits-others", of_others) });
        readouts.push(percentage("hits-scan", of_scan));
    }

    pub(super) fn add_mean_read_latency(&self, readouts: &mut Vec<Readout>) {
        let mean_ms =
            ratio(self.stats().read_time, self.answered_reads()).map(|mean| mean / MS as f64);
        let estimates = self.latency_estimates();
        let simple = estimates.map(|estimates| estimates.simple);
        let with_lookup = estimates.map(|estimates| estimates.with_lookup);

        let mut label = "average read latency".to_string();
        if mean_ms.is_some()
            && let Some(estimates) = estimates
        {
            let simple = decimal::fixed(estimates.simple, 1);
            let with_lookup = decimal::fixed(estimates.with_lookup, 1);
            if self.nodes.is_empty() {
                label += &format!("; {simple} ms if no read has to wait");
            } else {
                let cache = decimal::fixed(self.cache_read_ms(), 0);
                let database = decimal::fixed(self.database_read_ms(), 0);
                label += &format!(
                    "; h · {cache} + (1 − h) · {database} predicts {simple} ms, or {with_lookup} \
                     ms if a miss takes both times"
                );
            }
        }

        readouts.push(Readout { label, ..one_decimal("mean", mean_ms, "ms") });
        readouts.push(one_decimal("formula", simple, "ms"));
        readouts.push(one_decimal("formula-both", with_lookup, "ms"));
    }

    fn latency_estimates(&self) -> Option<LatencyEstimates> {
        let cache = self.cache_read_ms();
        let database = self.database_read_ms();
        if self.nodes.is_empty() {
            return Some(LatencyEstimates { simple: database, with_lookup: database });
        }
        let h = self.hit_ratio()?;
        Some(LatencyEstimates {
            simple: h * cache + (1.0 - h) * database,
            with_lookup: h * cache + (1.0 - h) * (cache + database),
        })
    }

    /// Gives the 99th percentile for hits and other reads separately, too, because the mean hides
    /// the gap between them.
    pub(super) fn add_read_percentiles(&self, readouts: &mut Vec<Readout>) {
        let stats = self.stats();
        let sorted = |latencies: &CowVec<Micros>| {
            quantile::sorted(&latencies.iter().copied().collect::<Vec<_>>())
        };
        let latencies = sorted(&stats.read_latency);
        let p99 = quantile::of_sorted(&latencies, 0.99);
        let p99_of_hits = quantile::of_sorted(&sorted(&stats.hit_latency), 0.99);
        let p99_of_others = quantile::of_sorted(&sorted(&stats.miss_latency), 0.99);

        let reads = count(latencies.len(), "answered read");
        let label = if let (Some(hits), Some(others)) = (p99_of_hits, p99_of_others) {
            let hits = milliseconds_number(hits);
            let others = milliseconds_number(others);
            format!(
                "99% of {reads} took at most this; for hits alone {hits} ms, for other \
                 reads {others} ms"
            )
        } else if let Some(median) = quantile::of_sorted(&latencies, 0.5) {
            let median = milliseconds_number(median);
            format!("99% of {reads} took at most this; half of them took at most {median} ms")
        } else {
            "99% of the reads take at most this".into()
        };

        readouts.push(Readout { label, ..milliseconds("p99", p99) });
        readouts.push(milliseconds("p99-hits", p99_of_hits));
        readouts.push(milliseconds("p99-misses", p99_of_others));
        readouts.push(one_decimal("slowest", latencies.last().copied().map(in_ms), "ms"));
    }

    /// The busiest node's share of all lookups, and the share of reads that the cache has kept
    /// away from the database.
    pub(super) fn add_load_shares(&self, readouts: &mut Vec<Readout>) {
        let mut all_lookups = 0;
        let mut most_lookups = 0;
        for node in &self.nodes {
            let lookups = self.tally(node).hits + self.tally(node).misses;
            all_lookups += lookups;
            most_lookups = lookups.max(most_lookups);
        }
        readouts.push(one_decimal("busiest", ratio(most_lookups * 100, all_lookups), "%"));

        if !self.nodes.is_empty() {
            let reached_database = ratio(self.stats().db_reads, self.answered_reads());
            let saved = reached_database.map(|share| (1.0 - share) * 100.0);
            readouts.push(one_decimal("saved", saved, "%"));
            readouts.push(one_decimal("missed", saved.map(|saved| 100.0 - saved), "%"));
        }
    }

    /// The result and the latency of the user's latest request, if the request is a read and has
    /// ended.
    pub(super) fn add_latest_user_read(&self, readouts: &mut Vec<Readout>) {
        let Some(read) = self.latest_user_request().and_then(|id| self.request(id)) else { return };
        if read.kind != OpKind::Read || read.is_open() {
            return;
        }

        let answer = if self.is_absent(read.key) {
            None
        } else {
            Some((f64::from(read.version), self.naming.value(read.key, read.version)))
        };
        readouts.push(Readout::word("answer", answer, ""));
        readouts.push(one_decimal("took", read.latency().map(in_ms), "ms"));
    }
}
