//! When a run's lag and delays look better than a real system's would: the producers stop, and the
//! group catches up or pauses without traffic.

use crate::settings::{MAX_RECORDS, Processing, Setting, Settings};
use crate::wording::secs;
use crate::world::World;
use explainer::words::{count, duration, number, quantity};
use sim::{MS, Micros, SECOND};

/// The producers write more than the group can handle. Both rates are in records a second.
#[derive(Clone, Copy, Debug)]
pub struct Overload {
    pub rate: u32,
    pub capacity: f64,
    /// Set if the round trips limit the group, and not the processing.
    pub round_trip: Option<RoundTrip>,
}

/// The time that a consumer waits for the commit of each batch.
#[derive(Clone, Copy, Debug)]
pub struct RoundTrip {
    time: Micros,
    records: usize,
}

impl RoundTrip {
    fn words(self) -> String {
        format!(
            "{} ms round trip per commit of {}",
            number(self.time / MS),
            count(self.records, "record")
        )
    }
}

impl Overload {
    /// One sentence in two wordings, the longer first.
    pub fn wordings(self) -> [String; 2] {
        let capacity = quantity(self.capacity);
        let rate = number(self.rate);
        match self.round_trip {
            Some(trip) => [
                format!("The {} allows only {capacity}/s.", trip.words()),
                format!("Round trips limit the group to {capacity}/s."),
            ],
            None => [
                format!("The group can handle {capacity}/s, but gets {rate}/s."),
                format!("The group can handle only {capacity}/s."),
            ],
        }
    }
}

impl Settings {
    /// Compares a rate with what this many consumers handle if each has a partition, and gets only
    /// full batches.
    pub fn overload(&self, rate: u32, readers: usize) -> Option<Overload> {
        let work = self.full_batch_time();
        let waits_for_commits = self.processing == Processing::Inline && !self.commit.has_timer();
        let commit = if waits_for_commits { 2 * self.latency() } else { 0 };
        let per_second = |per_batch: Micros| {
            (readers * self.max_poll_records) as f64 * SECOND as f64 / per_batch as f64
        };
        let capacity = per_second(work + commit);
        let commits_limit = commit > work || per_second(work) > f64::from(rate);
        let round_trip =
            commits_limit.then_some(RoundTrip { time: commit, records: self.max_poll_records });
        (readers > 0 && f64::from(rate) > capacity).then_some(Overload {
            rate,
            capacity,
            round_trip,
        })
    }

    /// Warnings about the rate, as `(setting key, warning)`.
    pub(super) fn traffic_caveats(&self) -> Vec<(Setting, String)> {
        let mut all = Vec::new();
        if self.is_full_batch_too_slow() {
            let why = format!(
                "A full batch of {} takes {}, but the next poll is due within {}. With such a \
                 backlog, a consumer leaves the group before it has finished. Raise this limit, \
                 or make batches shorter.",
                count(self.max_poll_records, "record"),
                duration(self.full_batch_time()),
                duration(self.max_poll_interval.micros())
            );
            all.push((Setting::MaxPollInterval, why));
        } else if self.modern()
            && self.client.has_poll_limit()
            && self.processing == Processing::Inline
            && 2 * self.full_batch_time() >= self.max_poll_interval.micros()
        {
            let why = "With KIP-848 and a backlog, the Java client 4.3 restarts this timer only \
                       at every second poll. Leave room for two full batches.";
            all.push((Setting::MaxPollInterval, why.into()));
        }
        let pooled_topics = if self.assigns_by_topic() { 1 } else { self.topics };
        let readers = self.consumers.min(pooled_topics * self.partitions_per_topic() as usize);
        if let Some(overload) = self.overload(self.rate, readers) {
            let why = format!(
                "With {}, the group can handle at most {} records a second, but it gets {}. Its \
                 lag grows until the producers stop.",
                count(readers, "reading consumer"),
                quantity(overload.capacity),
                number(self.rate)
            );
            all.push(match overload.round_trip {
                Some(trip) => {
                    let remedy = "A larger max.poll.records needs fewer commits, but a crash then \
                                  affects more records.";
                    (
                        Setting::MaxPollRecords,
                        format!("{why} The cause is the {}. {remedy}", trip.words()),
                    )
                }
                None => (Setting::ProcessingTime, why),
            });
        }
        if self.lasts() < self.production_time.micros() {
            let why = format!(
                "Producers stop after {}, not after the production time of {} s, because a run \
                 has at most {} records. For longer traffic, lower the rate.",
                secs(self.lasts()),
                number(self.production_time.0),
                number(MAX_RECORDS)
            );
            all.push((Setting::ProductionTime, why));
        }
        all
    }
}

impl World {
    /// When the producers stopped, if they have.
    pub fn producers_stopped(&self) -> Option<Micros> {
        let last_possible = self.observer.fates.get(MAX_RECORDS - 1);
        Some(last_possible.map_or(self.system.producers.until, |record| record.made))
            .filter(|end| *end < self.now)
    }

    /// Whether the producers have stopped at the limit of `MAX_RECORDS`, before the production time
    /// was over.
    pub fn is_cut_short(&self) -> bool {
        self.producers_stopped().is_some()
            && self.system.producers.until < self.settings().production_time.micros()
    }

    /// Whether a partition has been without a reader since the producers stopped.
    pub fn has_paused_without_traffic(&self) -> bool {
        self.producers_stopped().is_some_and(|end| self.pauses(end, self.now).total > 0)
    }

    /// Goes by the latest rate, even if the producers have stopped.
    pub fn overload(&self) -> Option<Overload> {
        let consumers = if self.rollout.is_under_way() {
            self.rollout.size as usize
        } else {
            self.shares().len()
        };
        self.settings().overload(self.system.producers.rate, consumers.min(self.most_readers()))
    }
}
