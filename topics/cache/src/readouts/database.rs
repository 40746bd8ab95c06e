//! The readouts about the database's load and what protects it, and the run's plain totals.

use super::CROWD;
use super::numbers::*;
use crate::types::{EntryState, KeyId};
use crate::wording::rate_decimals;
use crate::world::World;
use explainer::Readout;
use explainer::words::{count, number, percent_number};
use sim::{MS, Micros, SECOND, decimal};

/// The most popular key, which the picture shows as a mug.
const MUG: KeyId = 0;

impl World {
    pub(super) fn add_database_load(&self, readouts: &mut Vec<Readout>) {
        let stats = self.stats();
        let settings = self.settings();
        let until = self.end_of_traffic();
        let seconds = until as f64 / SECOND as f64;
        let per_second = (until > 0).then(|| stats.db_operations as f64 / seconds);
        let utilisation = self.utilisation(until);

        // The utilisation law: the busy share is the rate times the mean time, for each slot.
        let mean_ms = match ratio(stats.service_time, stats.db_operations) {
            Some(mean) => mean / MS as f64,
            None => settings.operation_time.0 as f64,
        };
        let predicted = per_second.unwrap_or(0.0) * mean_ms / 1_000.0 / self.db.slots.max(1) as f64;

        let mut label = format!(
            "operations of the database, on average while requests came; {busy}% of {slots} \
             busy (rate × {time} ms predicts {predicted}%), and up to {queue} waited at once",
            busy = percent_number(utilisation.unwrap_or(0.0)),
            slots = count(self.db.slots, "slot"),
            time = decimal::fixed(mean_ms, 1),
            predicted = percent_number(predicted),
            queue = number(stats.peak_queue),
        );
        label += &limit_clause(settings.rate, self.setup.chosen.rate, "requests a second");

        let load = per_second.map(|rate| (rate, decimal::fixed(rate, rate_decimals(rate))));
        readouts.push(Readout { label, ..with_unit("load", load, "/s") });
        readouts.push(percentage("busy", utilisation));
    }

    /// The present, or else when the last request ended. A run may go on after that, to wait for a
    /// timer, which must not lower the database's average load.
    fn end_of_traffic(&self) -> Micros {
        if !self.db.serving.is_empty() {
            return self.now;
        }
        let last_arrival = self.messages().back().map_or(0, |message| message.arrives);
        last_arrival.max(self.settings().workload_length()).min(self.now)
    }

    /// `None` without a Bloom filter.
    pub(super) fn false_positives_readout(&self) -> Option<Readout> {
        let filter = self.setup.bloom.as_ref()?;
        let stats = self.stats();
        let absent_reads = stats.filtered + stats.false_positives;

        let reads = count(absent_reads, "read");
        let theory = percent_number(filter.false_positives(u64::from(self.setup.keys)));
        let label =
            format!("of {reads} of absent keys passed the Bloom filter; in theory {theory}%");
        let share = ratio(stats.false_positives, absent_reads);
        Some(Readout { label, ..percentage("false-positives", share) })
    }

    pub fn failed_requests(&self) -> u64 {
        self.stats().failed_reads + self.stats().failed_writes
    }

    pub(super) fn failed_requests_readout(&self) -> Readout {
        let failed = self.failed_requests();
        let label = match failed {
            0 => "",
            1 => "request failed",
            _ => "requests failed",
        };
        Readout { label: label.into(), ..total("failed", failed) }
    }

    /// The most loads of one key at once. It is listed only if there was a stampede.
    pub(super) fn stampede_readout(&self) -> Readout {
        let loads = self.stats().peak_loads;
        let mut readout = total("loads", loads.into());
        if loads as usize >= CROWD {
            readout.label = "loads of one key at once, at the peak of a stampede".into();
            if let Some(rate) = self.capped_rate() {
                readout.label += &format!(", simulated {rate}");
            }
        }
        readout
    }

    /// Totals that the page does not list, for lessons.
    pub(super) fn add_totals(&self, readouts: &mut Vec<Readout>) {
        let stats = self.stats();
        let mug_evictions =
            self.entry_changes_of(MUG).filter(|change| change.state == EntryState::Evicted).count();
        for (key, value) in [
            ("queue", u64::from(stats.peak_queue)),
            ("waiting", self.db.waiting.len() as u64),
            ("turned-away", stats.refused_operations),
            ("db-reads", stats.db_reads),
            ("flushes", stats.flushes),
            ("requests", stats.reads + stats.writes),
            ("reads", stats.reads),
            ("writes", stats.writes),
            ("hit-count", stats.hits),
            ("misses", stats.misses),
            ("shared", stats.shared),
            ("early", stats.early),
            ("refreshes", stats.refreshes),
            ("filtered", stats.filtered),
            ("passed", stats.false_positives),
            ("evictions", stats.evictions),
            ("mug-evictions", mug_evictions as u64),
            ("expired", stats.expired),
            ("refused-sets", stats.refused_sets),
            ("bypassed", stats.bypassed),
            ("lost-deletes", stats.lost_deletes),
        ] {
            readouts.push(total(key, value));
        }
    }
}
