//! Tracks what becomes of each record (acknowledged, lost, processed, repeated or set aside), and
//! keeps the totals of the run.

use super::Observation;
use super::invariants::LossCause;
use crate::settings::MAX_RECORDS;
use crate::system::consumer::{MAX_ATTEMPTS, Work};
use crate::system::report::{Outcome, ProducerReport};
use crate::types::*;
use sim::cow_vec::CowVec;
use sim::{MS, Micros, SECOND, order};
use std::rc::Rc;

/// A record's delivery and processing status, shared by all copies of the record.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct RecordStatus {
    /// Whether the producer considers the record written: it was acknowledged, or acks=0.
    pub acked: bool,
    /// Whether the producer gave the record up.
    pub given_up: bool,
    /// How often a consumer finished processing the record.
    pub processed: u16,
    /// Whether this is a poison record: every attempt to process it fails.
    pub poison: bool,
    /// Whether the record was skipped, or went to the dead-letter topic.
    pub set_aside: bool,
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
    /// For each record, the time from its append to the end of its first processing, in ms.
    pub delays: CowVec<u32>,
    /// Samples of the group's total lag: the time of each sample, and the lag as a number of
    /// records.
    pub lag: CowVec<(Micros, u32)>,
    /// The lag of each partition at the times in `lag`, by `PartitionId`; empty if there are too
    /// many partitions.
    pub lags: CowVec<Rc<[u32]>>,
}

#[derive(Clone, Copy, Debug, Default, Hash)]
pub struct ProducerHistory {
    /// The number of records that it has made.
    pub made: u32,
    /// Whether a refusal has got an event since the producer's latest acknowledgement. Further ones
    /// get none.
    pub(super) is_refused: bool,
    /// The same for a record that the producer has given up.
    pub(super) gives_up: bool,
}

impl Observation<'_> {
    pub(super) fn on_producer(&mut self, id: ProducerId, report: ProducerReport) {
        match report {
            ProducerReport::Made { record: Record { key, poison, at, .. }, topic } => {
                self.observer.fates.push(RecordStatus {
                    producer: id,
                    topic,
                    key,
                    made: at,
                    poison,
                    ..Default::default()
                });
                self.observer.stats.produced += 1;
                self.producer(id).made += 1;
            }
            ProducerReport::Request { partition, record } => {
                self.log_produce_request(id, partition, record)
            }
            ProducerReport::Response { partition, record, error } => {
                self.log_produce_response(id, partition, record, error)
            }
            ProducerReport::SentUnconfirmed(record) => _ = self.count_written(record),
            ProducerReport::Acknowledged(record) => {
                if let Some(made) = self.count_written(record) {
                    self.observer.stats.ack_wait += self.at - made;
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
            ProducerReport::Retried => self.observer.stats.retries += 1,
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

    /// Notes that the producer considers a record written. Returns when the record was made, or
    /// `None` if it has been counted before.
    fn count_written(&mut self, record: RecordId) -> Option<Micros> {
        let status = self.status_of(record).filter(|status| !status.acked)?;
        status.acked = true;
        let made = status.made;
        self.observer.stats.acked += 1;
        Some(made)
    }

    /// Marks a record as lost if it has counted as written until now. Returns whether it has.
    fn lose(&mut self, record: RecordId) -> bool {
        let Some(status) = self.status_of(record).filter(|status| status.acked && !status.lost)
        else {
            return false;
        };
        status.lost = true;
        self.observer.stats.lost += 1;
        true
    }

    fn count_never_arrived(&mut self, partition: PartitionId, records: &[RecordId]) {
        let lost = records.iter().filter(|record| self.lose(**record)).count();
        self.observer.never_arrived += lost as u32;
        if lost > 0 {
            self.flag_lost(&[partition], lost as u64, LossCause::NeverArrived);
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
                self.observer.stats.lost -= 1;
                self.observer.outage.records_back += 1;
            }
        }

        // A record that was cut off is not lost if the new log has another copy of it. The ids are
        // paired with 0 because `order::sort`, which the download has anyway, sorts pairs.
        let may_have_copies = self.observer.stats.copies > 0 || !gained.is_empty();
        let mut kept = Vec::new();
        if !gone.is_empty() && may_have_copies {
            let ids = partition.log.iter().map(|record| record.id);
            kept = order::sorted_by_key(ids, |id| u64::from(*id));
        }

        let mut lost = 0;
        for record in gone {
            let is_kept = kept.binary_search(&record.id).is_ok();
            if !is_kept && self.lose(record.id) {
                lost += 1;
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
                status.set_aside = true;
            }
            self.observer.stats.set_aside += 1;
        }
        self.caption_failed(who, work.fetched, failed, to);
    }

    pub(super) fn count_processed(&mut self, who: ConsumerId, work: Work) {
        let mut before = RecordStatus::default();
        if let Some(status) = self.status_of(work.fetched.record) {
            before = *status;
            status.processed = status.processed.saturating_add(1);
        }
        self.consumer(who).has_processed = true;
        self.observer.stats.processed += 1;
        if before.processed > 0 {
            self.observer.stats.again += 1;
            return self.on_repeat(who, work.fetched);
        }

        // A pasted backlog can have millions of records, whose delays would fill the memory.
        let is_from_backlog = work.fetched.record == Record::BEFORE_THE_RUN.id;
        if !is_from_backlog || self.observer.stats.delays.len() < MAX_RECORDS {
            let delay = self.at.saturating_sub(work.appended.unwrap_or(before.made));
            self.observer.stats.delays.push((delay / MS).min(u64::from(u32::MAX)) as u32);
        }
        self.check_order(who, work);
    }

    /// Repeats are merged into one event until the consumer goes a second without any.
    fn on_repeat(&mut self, who: ConsumerId, fetched: FetchedRecord) {
        let at = self.at;
        let interval = SECOND + 2 * self.system.settings.processing_time.micros();
        let previous_repeat = self.consumer(who).last_repeat.replace(at);
        if previous_repeat.is_some_and(|previous| at < previous + interval) {
            return;
        }

        let why = if self.is_copy(fetched) {
            "a producer’s retry has left duplicates in the log"
        } else if self.observer.stats.lost > 0 && self.system.settings.unclean_election {
            "their commit is missing, or an unclean election has undone it"
        } else {
            "these records had been processed, but not committed"
        };
        self.flag_repeat(who, fetched.partition, why);
        self.caption_repeat(who, fetched, why);
    }

    /// Whether a fetched record is a duplicate: its partition's log has the same record at an
    /// earlier offset.
    fn is_copy(&self, fetched: FetchedRecord) -> bool {
        if self.observer.stats.copies == 0 {
            return false;
        }
        let partition = self.system.cluster.partition(fetched.partition);
        let Some(record) = partition.record(fetched.offset) else { return false };
        let position = fetched.offset.saturating_sub(partition.base) as usize;
        partition.log.iter().take(position).any(|earlier| earlier.id == record.id)
    }
}
