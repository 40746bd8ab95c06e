//! What becomes of each record, from its producer to its processing.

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
    /// Three counters: producer retries, duplicates written by those retries, and acknowledged
    /// records that were lost.
    pub retries: u64,
    pub copies: u64,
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
    pub made: u32,
    /// Whether these have been reported since the producer's latest acknowledgement.
    pub(super) is_refused: bool,
    pub(super) gives_up: bool,
}

impl Observation<'_> {
    pub(super) fn on_producer(&mut self, id: ProducerId, report: ProducerReport) {
        match report {
            ProducerReport::Made { record: Record { key, poison, at, .. }, topic } => {
                self.seen.fates.push(RecordStatus {
                    producer: id,
                    topic,
                    key,
                    made: at,
                    poison,
                    ..Default::default()
                });
                self.seen.stats.produced += 1;
                self.producer(id).made += 1;
            }
            ProducerReport::Request { partition, record } => {
                self.draw_produce_request(id, partition, record)
            }
            ProducerReport::Response { partition, record, error } => {
                self.draw_produce_response(id, partition, record, error)
            }
            ProducerReport::SentUnconfirmed(record) => self.count_written(record, false),
            ProducerReport::Acknowledged(record) => {
                self.count_written(record, true);
                let producer = self.producer(id);
                producer.is_refused = false;
                producer.gives_up = false;
            }
            ProducerReport::NeverArrived { partition, records } => {
                self.count_never_arrived(partition, &records)
            }
            ProducerReport::TooFewInSync(partition) => {
                if !std::mem::replace(&mut self.producer(id).is_refused, true) {
                    self.caption_too_few_in_sync(id, partition);
                }
            }
            ProducerReport::Retried => self.seen.stats.retries += 1,
            ProducerReport::RetriesArrived { partition, copies, recognised } => {
                self.seen.stats.copies += copies;
                if copies > 0 {
                    self.watch_duplicate(partition);
                }
                self.caption_retried(id, partition, copies, recognised);
            }
            ProducerReport::GaveUp { partition, record } => {
                self.fate(record).into_iter().for_each(|fate| fate.given_up = true);
                if !std::mem::replace(&mut self.producer(id).gives_up, true) {
                    self.caption_given_up(id, partition);
                }
            }
        }
    }

    fn producer(&mut self, id: ProducerId) -> &mut ProducerHistory {
        &mut self.seen.producers[id.index()]
    }

    /// `None` for a record from before the run.
    fn fate(&mut self, record: RecordId) -> Option<&mut RecordStatus> {
        self.seen.fates.get_mut(record as usize)
    }

    fn count_written(&mut self, record: RecordId, has_waited: bool) {
        let at = self.at;
        if let Some(fate) = self.fate(record).filter(|fate| !fate.acked) {
            fate.acked = true;
            let waited = if has_waited { at - fate.made } else { 0 };
            self.seen.stats.acked += 1;
            self.seen.stats.ack_wait += waited;
        }
    }

    /// Returns whether the record counted as written until now.
    fn lose(&mut self, record: RecordId) -> bool {
        let Some(fate) = self.fate(record).filter(|fate| fate.acked && !fate.lost) else {
            return false;
        };
        fate.lost = true;
        self.seen.stats.lost += 1;
        true
    }

    fn count_never_arrived(&mut self, partition: PartitionId, records: &[RecordId]) {
        let lost = records.iter().filter(|record| self.lose(**record)).count();
        self.seen.never_arrived += lost as u32;
        if lost > 0 {
            self.watch_lost(&[partition], lost as u64, LossCause::NeverArrived);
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
            if let Some(fate) = self.fate(record.id).filter(|fate| fate.lost) {
                fate.lost = false;
                self.seen.stats.lost -= 1;
                self.seen.outage.records_back += 1;
            }
        }
        let mut kept = Vec::new();
        if !gone.is_empty() && (self.seen.stats.copies > 0 || !gained.is_empty()) {
            kept.extend(partition.log.iter().map(|record| (u64::from(record.id), 0)));
            order::sort(&mut kept);
        }
        let is_kept = |record: &Record| kept.binary_search(&(u64::from(record.id), 0)).is_ok();
        let lost = gone.iter().filter(|record| !is_kept(record) && self.lose(record.id)).count();
        if lost > 0 {
            self.seen.outage.lost.push((id, lost as u64));
        }
    }

    pub(super) fn on_attempt(&mut self, who: ConsumerId, work: Work, outcome: Outcome) {
        self.seen.journal.add_attempt(who, work.fetched, self.at);
        match outcome {
            Outcome::Processed => self.count_processed(who, work),
            Outcome::Uncommitted => {}
            Outcome::Blocked => {
                if self.consumer(who).blocked_by.replace(work.fetched) != Some(work.fetched) {
                    self.caption_blocked(who, work.fetched);
                }
            }
            Outcome::Failed(to) => self.count_failed(who, work, to),
        }
    }

    fn count_failed(&mut self, who: ConsumerId, work: Work, to: Option<PartitionId>) {
        if work.failed > 0 {
            self.watch_order(who, work);
        }
        let failed = work.failed.saturating_add(1);
        if to.is_none() || failed >= MAX_ATTEMPTS {
            self.fate(work.fetched.record).into_iter().for_each(|fate| fate.set_aside = true);
            self.seen.stats.set_aside += 1;
        }
        self.caption_failed(who, work.fetched, failed, to);
    }

    pub(super) fn count_processed(&mut self, who: ConsumerId, work: Work) {
        let mut before = RecordStatus::default();
        if let Some(fate) = self.fate(work.fetched.record) {
            before = *fate;
            fate.processed = fate.processed.saturating_add(1);
        }
        self.consumer(who).has_processed = true;
        self.seen.stats.processed += 1;
        if before.processed > 0 {
            self.seen.stats.again += 1;
            return self.on_repeat(who, work.fetched);
        }
        // A pasted backlog can have millions of records, whose delays would fill the memory.
        if work.fetched.record != RecordId::MAX || self.seen.stats.delays.len() < MAX_RECORDS {
            let delay = self.at.saturating_sub(work.appended.unwrap_or(before.made));
            self.seen.stats.delays.push((delay / MS).min(u64::from(u32::MAX)) as u32);
        }
        self.watch_order(who, work);
    }

    /// Repeats are merged into one event until the consumer goes a second without any.
    fn on_repeat(&mut self, who: ConsumerId, fetched: FetchedRecord) {
        let at = self.at;
        let interval = SECOND + 2 * self.system.settings.processing_time.micros();
        if self.consumer(who).last_repeat.replace(at).is_some_and(|last| at < last + interval) {
            return;
        }
        let why = if self.is_copy(fetched) {
            "a producer’s retry has left duplicates in the log"
        } else if self.seen.stats.lost > 0 && self.system.settings.unclean_election {
            "their commit is missing, or an unclean election has undone it"
        } else {
            "these records had been processed, but not committed"
        };
        self.watch_repeat(who, fetched.partition, why);
        self.caption_repeat(who, fetched, why);
    }

    /// Whether a fetched record is a duplicate: its partition's log has the same record at an
    /// earlier offset.
    fn is_copy(&self, fetched: FetchedRecord) -> bool {
        let partition = self.system.cluster.partition(fetched.partition);
        let earlier =
            || partition.log.iter().take(fetched.offset.saturating_sub(partition.base) as usize);
        self.seen.stats.copies > 0
            && partition
                .record(fetched.offset)
                .is_some_and(|now| earlier().any(|it| it.id == now.id))
    }
}
