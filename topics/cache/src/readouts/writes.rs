//! The readouts about what a write strategy costs: stale reads and entries, lost writes, and the
//! latency of writes.

use super::numbers::*;
use crate::settings::WriteStrategy;
use crate::types::Entry;
use crate::wording::{rounded_time, share_readout, time_readout};
use crate::world::World;
use explainer::Readout;
use explainer::words::{count, number};
use sim::{MS, Micros};
use std::rc::Rc;

/// For how long the values of the stale reads had been out of date, in µs.
#[derive(Clone, Copy)]
pub(super) struct Ages {
    pub mean: f64,
    pub longest: f64,
}

impl World {
    pub(super) fn add_staleness(&self, readouts: &mut Vec<Readout>) {
        let stats = self.stats();
        readouts.push(self.stale_share_readout());
        readouts.push(Readout { label: self.stale_reads_label(), ..total("stale", stats.stale) });

        let longest_missed_write = (stats.stale > 0).then_some(stats.longest_missed_write);
        readouts.push(milliseconds("oldest", longest_missed_write));
        readouts.push(total("stale-entries", self.stale_entries().count() as u64));
    }

    fn stale_share_readout(&self) -> Readout {
        let stats = self.stats();
        let answered = self.answered_reads();

        let reads = count(answered, "answered read");
        let mut label = format!("of {reads}{} {} stale", self.so_far(), was_or_were(answered));
        if stats.failed_reads > 0 {
            label += &format!("; {} more failed", number(stats.failed_reads));
        }
        if self.settings().is_short_for_ttl() {
            let ttl = rounded_time(self.settings().ttl.micros() as f64);
            label += &format!(
                "; this run is too short for a time to live of {ttl}, so see the steady state"
            );
        }
        share_readout("stale-share", ratio(stats.stale, answered), &label)
    }

    fn stale_reads_label(&self) -> String {
        let Some(ages) = self.ages_of_stale_reads() else {
            return "reads were stale: a newer write had been acknowledged before".into();
        };
        let noun = self.naming.value_noun();
        let mean = rounded_time(ages.mean);
        if self.stats().stale == 1 {
            return format!("read was stale: its {noun} was out of date by {mean}");
        }
        let longest = rounded_time(ages.longest);
        format!(
            "reads were stale: their {noun}s were out of date by {mean} on average, and {longest} \
             at most"
        )
    }

    /// `None` if no read was stale.
    pub(super) fn ages_of_stale_reads(&self) -> Option<Ages> {
        let stats = self.stats();
        let mean = ratio(stats.stale_ages, stats.stale)?;
        Some(Ages { mean, longest: stats.longest_stale_age as f64 })
    }

    /// The entries that are stale now, in all caches.
    pub(super) fn stale_entries(&self) -> impl Iterator<Item = &Entry> {
        let entries = self.nodes.iter().flat_map(|node| node.entries.iter().flatten());
        entries.map(Rc::as_ref).filter(|entry| self.stale_since(entry).is_some())
    }

    /// The longest time for which any entry was stale, counting those that still are.
    pub(super) fn longest_stale_entry_readout(&self) -> Readout {
        let mut stale_now = 0;
        let mut longest = self.stats().longest_stale_entry;
        for since in self.stale_entries().filter_map(|entry| self.stale_since(entry)) {
            stale_now += 1;
            longest = longest.max(self.now.saturating_sub(since));
        }

        let mut label = String::new();
        if longest > 0 {
            let entries_are = match stale_now {
                0u64 => "no entry is".to_string(),
                1 => "1 entry is".to_string(),
                _ => format!("{} entries are", number(stale_now)),
            };
            label = format!("longest time that an entry was stale; {entries_are} stale now");
            label += &self.remaining_staleness();
        }
        time_readout("disagree", Some(longest as f64), &label)
    }

    /// A clause that says how long the stale entries can stay. Empty if there are none.
    fn remaining_staleness(&self) -> String {
        let last_expiry: Option<Option<Micros>> =
            self.stale_entries().map(|entry| entry.expires).max();
        match last_expiry {
            None => String::new(),
            Some(None) => ", with no time to live".into(),
            Some(Some(at)) => {
                format!(", for up to {} more", rounded_time(at.saturating_sub(self.now) as f64))
            }
        }
    }

    /// The lost writes and the dirty values. They are listed only under write-back.
    pub(super) fn add_write_back(&self, readouts: &mut Vec<Readout>) {
        let lost_writes = self.stats().lost_writes;
        let mut lost = total("lost", lost_writes);
        let mut dirty = total("dirty", self.dirty_count().into());
        if self.settings().write_strategy() == WriteStrategy::Back {
            let writes = if lost_writes == 1 { "write" } else { "writes" };
            lost.label = format!("acknowledged {writes} lost");
            dirty.label = self.dirty_values_label();
        }
        readouts.push(lost);
        readouts.push(dirty);
    }

    fn dirty_values_label(&self) -> String {
        let stats = self.stats();
        let values_are = if self.dirty_count() == 1 { "value is" } else { "values are" };
        let flushes =
            number(stats.flushes) + if stats.flushes == 1 { " flush" } else { " flushes" };
        let values = count(stats.flushed, "value");
        let merged = stats.flushed_writes.saturating_sub(stats.flushed);
        let writes = count(merged, "write");
        let were = was_or_were(merged);
        format!(
            "{values_are} dirty now; {flushes} wrote {values} to the database, and {writes} \
             {were} merged into later writes"
        )
    }

    pub(super) fn mean_write_latency_readout(&self) -> Readout {
        let stats = self.stats();
        let acknowledged = stats.writes.saturating_sub(stats.failed_writes);
        let mean_ms = ratio(stats.write_time, acknowledged).map(|mean| mean / MS as f64);

        let mut readout = one_decimal("write-mean", mean_ms, "ms");
        if acknowledged > 0 {
            readout.label =
                format!("average latency of {}", count(acknowledged, "acknowledged write"));
        }
        readout
    }
}
