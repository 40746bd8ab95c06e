//! Tracks what becomes of each record (acknowledged, lost, processed, repeated or set aside), and
//! keeps the totals of the run.

use super::Observation;
use super::delays::Delays;
use super::invariants::LossCause;
use crate::system::consumer::{MAX_ATTEMPTS, Work};
use crate::system::report::{Outcome, ProducerReport};
use crate::types::*;
use sim::{Micros, SECOND, order};

/// The delivery and processing status of a record, or of a batch that is one entry of a log. All
/// its copies share it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct RecordStatus {
    /// The number of records.
    pub count: u32,
    /// How many of them lie before the furthest point to which a consumer has processed them.
    pub reached: u32,
    /// Whether the producer considers the record written: it was acknowledged, or acks=0.
    pub acked: bool,
    /// Whether the producer gave the record up.
    pub given_up: bool,
    /// How often a consumer finished processing the record, or the last one of a batch.
    pub processed: u8,
    /// Whether this is a poison record: every attempt to process it fails.
    pub poison: bool,
    /// How many of the records have failed, and were skipped or went to the dead-letter topic.
    pub set_aside: u32,
    /// Whether the record was acknowledged, but is in no readable log any more.
    pub lost: bool,
    /// The record's producer, topic and key, and when the record was made.
    pub producer: ProducerId,
    pub topic: u16,
    pub key: KeyId,
    pub made: Micros,
}

/// Totals of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Stats {
    pub produced: u64,
    pub acked: u64,
    /// The times from a record's creation to its acknowledgement, added up.
    pub ack_wait: Micros,
    /// How often a producer has sent a record again.
    pub retries: u64,
    /// The number of duplicates that those retries have written.
    pub copies: u64,
    /// The number of acknowledged records that were lost.
    pub lost: u64,
    /// The number of records processed. `again` counts how many of them were repeats.
    pub processed: u64,
    pub again: u64,
    /// The number of records that were committed but never processed.
    pub skipped: u64,
    pub commits: u64,
    pub commits_refused: u64,
    pub set_aside: u64,
    /// How often the coordinator has removed a member because a timer ran out.
    pub evictions: u32,
    /// The number of messages between members and the coordinator.
    pub group_messages: u64,
    pub delays: Delays,
}

#[derive(Clone, Copy, Debug, Default, Hash)]
pub struct ProducerHistory {
    /// The number of records that it has made.
    pub made: u64,
    /// Whether a refusal has got an event since the producer's latest acknowledgement. Further ones
    /// get none.
    pub(super) is_refused: bool,
    /// The same for a record that the producer has given up.
    pub(super) gives_up: bool,
}

impl Observation<'_> {
    pub(super) fn on_producer(&mut self, id: ProducerId, report: ProducerReport) {
        match report {
            ProducerReport::Made { record: Record { count, key, poison, at, .. }, topic } => {
                self.observer.fates.push(RecordStatus {
                    count,
                    producer: id,
                    topic,
                    key,
                    made: at,
                    poison,
                    ..Default::default()
                });
                self.observer.stats.produced += u64::from(count);
                self.producer(id).made += u64::from(count);
            }
            ProducerReport::Request { partition, record } => {
                self.log_produce_request(id, partition, record)
            }
            ProducerReport::Response { partition, record, error } => {
                self.log_produce_response(id, partition, record, error)
            }
            ProducerReport::SentUnconfirmed(record) => _ = self.count_written(record),
            ProducerReport::Acknowledged(record) => {
                if let Some(RecordStatus { made, count, .. }) = self.count_written(record) {
                    self.observer.stats.ack_wait += (self.at - made) * u64::from(count);
                }
                let producer = self.producer(id);
                producer.is_refused = false;
                producer.gives_up = false;
            }
            ProducerReport::NeverArrived { partition, records } => {
                self.count_never_arrived(partition, &records)
            }
            ProducerReport::TooFewInSync(partition) => {
                if !self.producer(id).is_refused {
                    self.producer(id).is_refused = true;
                    self.caption_too_few_in_sync(id, partition);
                }
            }
            ProducerReport::Retried(count) => self.observer.stats.retries += u64::from(count),
            ProducerReport::RetriesArrived { partition, copies, recognised } => {
                self.observer.stats.copies += copies;
                if copies > 0 {
                    self.flag_duplicate(partition);
                }
                self.caption_retried(id, partition, copies, recognised);
            }
            ProducerReport::GaveUp { partition, record } => {
                if let Some(status) = self.status_of(record) {
                    status.given_up = true;
                }
                if !self.producer(id).gives_up {
                    self.producer(id).gives_up = true;
                    self.caption_given_up(id, partition);
                }
            }
        }
    }

    fn producer(&mut self, id: ProducerId) -> &mut ProducerHistory {
        &mut self.observer.producers[id.index()]
    }

    /// `None` for a record from before the run.
    fn status_of(&mut self, record: RecordId) -> Option<&mut RecordStatus> {
        self.observer.fates.get_mut(record as usize)
    }

    /// Notes that the producer considers a record written. Returns its status, or `None` if it has
    /// been counted before.
    fn count_written(&mut self, record: RecordId) -> Option<RecordStatus> {
        let status = self.status_of(record).filter(|status| !status.acked)?;
        status.acked = true;
        let status = *status;
        self.observer.stats.acked += u64::from(status.count);
        Some(status)
    }

    /// Marks an entry as lost if it has counted as written until now. Returns how many records that
    /// loses.
    fn lose(&mut self, record: RecordId) -> u64 {
        let Some(status) = self.status_of(record).filter(|status| status.acked && !status.lost)
        else {
            return 0;
        };
        status.lost = true;
        let count = u64::from(status.count);
        self.observer.stats.lost += count;
        count
    }

    fn count_never_arrived(&mut self, partition: PartitionId, records: &[RecordId]) {
        let lost: u64 = records.iter().map(|record| self.lose(*record)).sum();
        self.observer.never_arrived += lost;
        if lost > 0 {
            self.flag_lost(&[partition], lost, LossCause::NeverArrived);
        }
    }

    /// Counts the acknowledged records that no log has any more, and the lost ones that are in a
    /// log again.
    pub(super) fn count_lost(&mut self, id: PartitionId, gone: &[Record], gained: &[Record]) {
        let partition = self.system.cluster.partition(id);
        if !self.system.cluster.is_source(partition) {
            return;
        }

        for record in gained {
            if let Some(status) = self.status_of(record.id).filter(|status| status.lost) {
                status.lost = false;
                self.observer.stats.lost -= u64::from(record.count);
                self.observer.outage.records_back += u64::from(record.count);
            }
        }

        // A record that was cut off is not lost if the new log has another copy of it.
        let may_have_copies = self.observer.stats.copies > 0 || !gained.is_empty();
        let mut kept = Vec::new();
        if !gone.is_empty() && may_have_copies {
            let ids = partition.log.iter().map(|record| record.id);
            kept = order::sorted_by_key(ids, |id| u64::from(*id));
        }

        let mut lost = 0;
        for record in gone {
            let is_kept = kept.binary_search(&record.id).is_ok();
            if !is_kept {
                lost += self.lose(record.id);
            }
        }
        if lost > 0 {
            self.observer.outage.lost.push((id, lost));
        }
    }

    pub(super) fn on_attempt(&mut self, who: ConsumerId, work: Work, outcome: Outcome) {
        self.observer.journal.add_attempt(who, work.fetched, self.at);
        match outcome {
            Outcome::Processed => self.count_processed(who, work),
            Outcome::Uncommitted => {}
            Outcome::Blocked => {
                let previous = self.consumer(who).blocked_by.replace(work.fetched);
                if previous != Some(work.fetched) {
                    self.caption_blocked(who, work.fetched);
                }
            }
            Outcome::Failed(to) => self.count_failed(who, work, to),
        }
    }

    /// `to` is the partition of the retry or dead-letter topic. Without one, the record is skipped.
    fn count_failed(&mut self, who: ConsumerId, work: Work, to: Option<PartitionId>) {
        if work.failed > 0 {
            self.check_order(who, work);
        }
        let failed = work.failed.saturating_add(1);
        if to.is_none() || failed >= MAX_ATTEMPTS {
            if let Some(status) = self.status_of(work.fetched.record) {
                status.set_aside = status.count.min(status.set_aside + work.fetched.count);
            }
            self.observer.stats.set_aside += u64::from(work.fetched.count);
        }
        self.caption_failed(who, work.fetched, failed, to);
    }

    pub(super) fn count_processed(&mut self, who: ConsumerId, work: Work) {
        let fetched = work.fetched;
        let new = self.observer.mark_processed(fetched);
        self.consumer(who).has_processed = true;
        self.observer.stats.processed += u64::from(fetched.count);
        if new < fetched.count {
            self.observer.stats.again += u64::from(fetched.count - new);
            return self.on_repeat(who, work);
        }
        self.record_delay(work);
        self.check_order(who, work);
    }

    fn record_delay(&mut self, work: Work) {
        // The records of a pasted backlog have no status, and count from the start of the run.
        let made = self.observer.fates.get(work.fetched.record as usize).map_or(0, |it| it.made);
        let appended = work.appended.unwrap_or(made);
        let each = self.system.settings.processing_time;
        let partition = self.system.cluster.partition(work.fetched.partition);
        self.observer.stats.delays.add(self.at, work, appended, each, partition);
    }

    /// Repeats are merged into one event until the consumer goes a second without any.
    fn on_repeat(&mut self, who: ConsumerId, work: Work) {
        let fetched = work.fetched;
        let at = self.at;
        let interval = SECOND + 2 * self.system.settings.processing_time;
        let previous_repeat = self.consumer(who).last_repeat.replace(at);
        if previous_repeat.is_some_and(|previous| at < previous + interval) {
            return;
        }

        let is_owner = self.system.owners.holder(fetched.partition).owner() == Some(who);
        let why = if work.is_duplicate {
            "a producer’s retry has left duplicates in the log"
        } else if is_owner && let Some(start) = work.start {
            start.reason_for_repeats()
        } else {
            "it still works on this partition, although it is no longer the owner"
        };
        self.flag_repeat(who, fetched.partition, why);
        self.caption_repeat(who, fetched, why);
    }
}

impl Start {
    fn reason_for_repeats(self) -> &'static str {
        match self {
            Start::Committed | Start::Reset => {
                "these records had been processed, but not committed"
            }
            Start::Truncated => "it has gone back, because a new leader’s log differs",
            Start::FailedCommit => "it has gone back, because its commit has failed",
        }
    }
}
