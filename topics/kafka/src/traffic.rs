//! Finds out whether the group can keep up with the producers, and whether these have stopped.
//!
//! Producers stop during a run, after which even an overloaded group catches up, and a pause in
//! reading delays no record. The lag and the delays then look better than a real system's would, so
//! the page warns of these cases.

use crate::settings::{Setting, Settings};
use crate::world::World;
use explainer::SettingRules;
use explainer::words::{count, duration, number, quantity};
use sim::{MS, Micros, SECOND};

/// The producers write more than the group can handle.
#[derive(Clone, Copy, Debug)]
pub struct Overload {
    /// The records that the producers write in a second.
    pub rate: u32,
    /// The records that the group can handle in a second.
    pub capacity: f64,
    /// Set if the round trips limit the group, and not the processing.
    pub round_trip: Option<RoundTrip>,
}

/// The time that a consumer waits for the commit of each batch.
#[derive(Clone, Copy, Debug)]
pub struct RoundTrip {
    time: Micros,
    batch_size: usize,
}

impl RoundTrip {
    fn description(self) -> String {
        let millis = number(self.time / MS);
        let records = count(self.batch_size, "record");
        format!("{millis} ms round trip per commit of {records}")
    }
}

impl Overload {
    /// One sentence in two wordings, the longer first.
    pub fn wordings(self) -> [String; 2] {
        let capacity = quantity(self.capacity);
        let rate = number(self.rate);
        match self.round_trip {
            Some(trip) => [
                format!("The {} allows only {capacity}/s.", trip.description()),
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
    /// The records that this many consumers handle in a second, if each has a partition, and gets
    /// only full batches.
    pub fn capacity(&self, readers: usize) -> f64 {
        self.throughput(readers, self.full_batch_time() + self.commit_wait())
    }

    fn throughput(&self, readers: usize, batch_time: Micros) -> f64 {
        (readers * self.max_poll_records) as f64 * SECOND as f64 / batch_time as f64
    }

    /// Compares a rate with the `capacity` of this many consumers. `None` if they keep up, or if
    /// there are none.
    pub fn overload(&self, rate: u32, readers: usize) -> Option<Overload> {
        let work_time = self.full_batch_time();
        let commit_time = self.commit_wait();
        let capacity = self.capacity(readers);
        if readers == 0 || f64::from(rate) <= capacity {
            return None;
        }

        let keeps_up_without_commits = self.throughput(readers, work_time) > f64::from(rate);
        let round_trip = if commit_time > work_time || keeps_up_without_commits {
            Some(RoundTrip { time: commit_time, batch_size: self.max_poll_records })
        } else {
            None
        };
        Some(Overload { rate, capacity, round_trip })
    }

    /// Warnings about the load, each with the setting beside which the page shows it.
    pub(super) fn traffic_caveats(&self) -> Vec<(Setting, String)> {
        let caveats = [self.poll_interval_caveat(), self.overload_caveat(), self.fetch_caveat()];
        caveats.into_iter().flatten().collect()
    }

    fn poll_interval_caveat(&self) -> Option<(Setting, String)> {
        if self.is_full_batch_too_slow() {
            let records = count(self.max_poll_records, "record");
            let batch_time = duration(self.full_batch_time());
            let limit = duration(self.max_poll_interval.micros());
            let warning = format!(
                "A full batch of {records} takes {batch_time}, but the next poll is due within \
                 {limit}. With such a backlog, a consumer leaves the group before it has \
                 finished. Raise this limit, or make batches shorter."
            );
            return Some((Setting::MaxPollInterval, warning));
        }
        if self.uses_kip_848() && self.exceeds_poll_interval(2 * self.full_batch_time()) {
            let warning = "With KIP-848 and a backlog, Java clients 4.2.0 to 4.4.0 restart this \
                           timer only at every second poll. Leave room for two full batches.";
            return Some((Setting::MaxPollInterval, warning.into()));
        }
        None
    }

    /// Warns if fetches cannot carry the records, even if all partitions get the same share.
    fn fetch_caveat(&self) -> Option<(Setting, String)> {
        let partitions = self.topics as u64 * u64::from(self.partitions_per_topic());
        let connections = (self.consumers * self.brokers) as u64;
        let limits = [
            (Setting::PartitionFetchBytes, self.partition_fetch_bytes, partitions),
            (Setting::FetchBytes, self.fetch_bytes, connections.min(partitions)),
            (Setting::ReplicaFetchBytes, self.replica_fetch_bytes, partitions),
        ];
        for (setting, bytes, at_once) in limits {
            let records = self.records_in(bytes);
            let per_second = at_once * records * SECOND / (2 * self.latency());
            if self.matters(setting) && per_second < u64::from(self.rate) {
                let warning = format!(
                    "This limit lets through {} per round trip. In all, that is at most {} a \
                     second, but producers write {}.",
                    count(records, "record"),
                    number(per_second),
                    number(self.rate)
                );
                return Some((setting, warning));
            }
        }
        None
    }

    fn overload_caveat(&self) -> Option<(Setting, String)> {
        // A range assignor gives each topic to the same first consumers, so more topics bring no
        // more readers.
        let pooled_topics = if self.assigns_by_topic() { 1 } else { self.topics };
        let reader_count = self.consumers.min(pooled_topics * self.partitions_per_topic() as usize);
        let overload = self.overload(self.rate, reader_count)?;

        let readers = count(reader_count, "reading consumer");
        let capacity = quantity(overload.capacity);
        let rate = number(self.rate);
        let warning = format!(
            "With {readers}, the group can handle at most {capacity} records a second, but it \
             gets {rate}. Its lag grows until the producers stop."
        );
        let Some(round_trip) = overload.round_trip else {
            return Some((Setting::ProcessingTime, warning));
        };

        let cause = round_trip.description();
        let warning = format!(
            "{warning} The cause is the {cause}. A larger max.poll.records needs fewer commits, \
             but a crash then affects more records."
        );
        Some((Setting::MaxPollRecords, warning))
    }
}

impl World {
    /// When the producers stopped, if they have.
    pub fn producers_stopped(&self) -> Option<Micros> {
        let end = self.system.producers.until;
        if end < self.now { Some(end) } else { None }
    }

    /// Whether a partition has been without a reader since the producers stopped.
    pub fn has_paused_without_traffic(&self) -> bool {
        self.producers_stopped().is_some_and(|end| self.pauses(end, self.now).total > 0)
    }

    /// Whether the current group is too slow for the latest rate, even if the producers have
    /// stopped.
    pub fn overload(&self) -> Option<Overload> {
        self.settings().overload(self.system.producers.rate, self.reader_count())
    }

    /// How many consumers share the work. During a deploy, the group counts with its full size.
    pub fn reader_count(&self) -> usize {
        let consumers = if self.deploy.is_under_way() {
            self.deploy.size as usize
        } else {
            self.shares().len()
        };
        consumers.min(self.most_readers())
    }
}
