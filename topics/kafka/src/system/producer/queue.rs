//! The records of one producer for one partition, from their creation to their acknowledgement.
//!
//! A record stays in its producer's queue all that time, and its `SendState` says where it is in
//! reality. So the leader's decisions about a request are made here, too. A *request* is the set of
//! records that were sent at the same time.
//!
//! An *idempotent* producer numbers its records. The leader then recognises a retry of a record
//! that it has already, and refuses a record whose predecessor is missing.

use crate::settings::Acks;
use crate::system::Context;
use crate::system::cluster::{ClusterMessage, Partition};
use crate::system::network::Message;
use crate::types::{PartitionId, Record, RecordId};
use sim::{MS, Micros, SECOND, order};
use std::collections::VecDeque;

/// `retry.backoff.ms` and `retry.backoff.max.ms`: a retry waits 100 ms, the next 200 ms, up to a
/// second (KIP-580).
const BACKOFF: Micros = 100 * MS;
const BACKOFF_MAX: Micros = SECOND;
/// This many doublings of `BACKOFF` exceed `BACKOFF_MAX`.
const MAX_DOUBLINGS: u8 = 4;
/// `request.timeout.ms` of a produce request: a leader refuses a record that is not replicated by
/// then.
const REQUEST_TIMEOUT: Micros = 30 * SECOND;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum SendState {
    /// The record waits at the producer.
    Queued,
    /// The record is on its way to the leader.
    Sent,
    /// The record is in the leader's log at this offset, and not replicated yet.
    Appended(u64),
    /// A refusal is on its way back to the producer.
    Refused,
    /// An acknowledgement is on its way back to the producer.
    Acking,
}

/// A record that the producer is still trying to deliver.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PendingRecord {
    /// The record's time is when it was created.
    pub record: Record,
    pub state: SendState,
    /// When the record was last sent.
    pub(super) sent_at: Micros,
    /// When the leader's response about the record reaches the producer; 0 until it is sent.
    pub(super) response_due: Micros,
    /// Whether the record has been sent before.
    pub is_retry: bool,
    /// Whether the record may be in a log already, since an earlier attempt got no answer.
    pub(super) maybe_appended: bool,
}

impl PendingRecord {
    pub(super) fn awaits_replication(&self) -> bool {
        matches!(self.state, SendState::Appended(_))
    }

    /// Puts the leader's response on its way.
    fn respond(&mut self, state: SendState, cx: &Context) {
        self.state = state;
        self.response_due = cx.now + cx.net.latency();
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SendQueue {
    pub(super) partition: PartitionId,
    /// In the order in which they are sent.
    pub records: VecDeque<PendingRecord>,
    /// The number of records in the state `Appended`.
    pub(super) unreplicated_count: u32,
    /// Whether `records` is sorted by progress: `Acking`, `Appended`, and then the rest by time.
    /// That holds until the first failure, and lets searches skip most of a long queue.
    pub(super) is_ordered: bool,
    /// How many times in a row the producer has failed to send the records of this queue.
    pub(super) failed_attempts: u8,
    /// When the producer tries again to send the records of this queue. `None`: no record waits for
    /// another attempt.
    pub(super) retry_at: Option<Micros>,
}

/// What a leader has done with a request.
#[derive(Default)]
pub(super) struct RequestOutcome {
    /// The first record that it acknowledges at once.
    pub first_acknowledged: Option<RecordId>,
    pub first_refused: Option<RecordId>,
    /// How many records it has appended although the log had them already.
    pub copies: u64,
    /// How many records it has recognised as being in the log already.
    pub recognised: u64,
}

impl SendQueue {
    pub(super) fn new(partition: PartitionId) -> SendQueue {
        SendQueue {
            partition,
            records: VecDeque::new(),
            unreplicated_count: 0,
            is_ordered: true,
            failed_attempts: 0,
            retry_at: None,
        }
    }

    pub(super) fn has_queued(&self) -> bool {
        self.records.iter().any(|pending| pending.state == SendState::Queued)
    }

    /// Sets the time of the next attempt to send the records of this queue, and returns it.
    pub(super) fn back_off(&mut self, now: Micros) -> Micros {
        let wait = (BACKOFF << self.failed_attempts.min(MAX_DOUBLINGS)).min(BACKOFF_MAX);
        self.failed_attempts = self.failed_attempts.saturating_add(1);
        self.retry_at = Some(now + wait);
        now + wait
    }

    /// Removes those records on their way to the leader that are lost, and returns them.
    pub(super) fn take_sent(&mut self, is_lost: &dyn Fn(&PendingRecord) -> bool) -> Vec<RecordId> {
        let mut taken = Vec::new();
        self.records.retain(|pending| {
            let is_taken = pending.state == SendState::Sent && is_lost(pending);
            if is_taken {
                taken.push(pending.record.id);
            }
            !is_taken
        });
        taken
    }

    /// The leader appends or refuses the records that were sent at the time `sent_at`.
    pub(super) fn receive_at_leader(
        &mut self,
        sent_at: Micros,
        refuses_all: bool,
        cx: &mut Context,
    ) -> RequestOutcome {
        let partition = cx.cluster.partition(self.partition);
        let is_idempotent = cx.settings.is_idempotent();
        let is_in_request = |pending: &PendingRecord| {
            pending.state == SendState::Sent && pending.sent_at == sent_at
        };

        // Look up the retries that an earlier attempt may have left in the log.
        let start = self
            .search_start(|pending| pending.state != SendState::Sent || pending.sent_at < sent_at);
        let request = self.records.range(start..).filter(|pending| is_in_request(pending));
        let uncertain = request.filter(|pending| pending.maybe_appended);
        let in_log =
            LoggedRecords::find(partition, uncertain.map(|pending| pending.record).collect());

        let mut outcome = RequestOutcome::default();
        // The appends take effect only after this function, so it counts the offsets itself.
        let mut next_offset = partition.end();
        let mut lacks_earlier_record = false;
        for pending in self.records.range_mut(start..) {
            if !is_in_request(pending) {
                if self.is_ordered && pending.sent_at > sent_at {
                    break;
                }
                let is_appended =
                    pending.awaits_replication() || pending.state == SendState::Acking;
                lacks_earlier_record |= !is_appended && !pending.maybe_appended;
                continue;
            }
            if refuses_all || (is_idempotent && lacks_earlier_record) {
                pending.respond(SendState::Refused, cx);
                outcome.first_refused.get_or_insert(pending.record.id);
                continue;
            }

            let count = u64::from(pending.record.count);
            let earlier_offset = in_log.offset_of(pending.record.id);
            let offset = if is_idempotent && let Some(offset) = earlier_offset {
                outcome.recognised += count;
                offset
            } else {
                let record = Record { is_duplicate: earlier_offset.is_some(), ..pending.record };
                if record.is_duplicate {
                    outcome.copies += count;
                }
                let append = ClusterMessage::Append(self.partition, record);
                cx.net.deliver_now(Message::Cluster(append));
                next_offset += count;
                next_offset - count
            };

            let must_await_replication = cx.settings.acks == Acks::All
                && offset >= partition.high_watermark
                && !partition.is_leader_alone();
            if must_await_replication {
                pending.state = SendState::Appended(offset);
                self.unreplicated_count += 1;
            } else {
                pending.respond(SendState::Acking, cx);
                outcome.first_acknowledged.get_or_insert(pending.record.id);
            }
        }

        if outcome.first_refused.is_some() {
            self.is_ordered = false;
        }
        outcome
    }

    /// Where a search can begin: after the records to skip, if the queue is ordered.
    fn search_start(&self, can_skip: impl Fn(&PendingRecord) -> bool) -> usize {
        if self.is_ordered { self.records.partition_point(can_skip) } else { 0 }
    }

    /// The leader acknowledges the records below its high watermark, which all in-sync replicas
    /// have. Returns the first of them.
    pub(super) fn acknowledge_below(
        &mut self,
        high_watermark: u64,
        cx: &Context,
    ) -> Option<RecordId> {
        if self.unreplicated_count == 0 {
            return None;
        }
        let start = self.search_start(|pending| pending.state == SendState::Acking);
        let mut first = None;
        for pending in self.records.range_mut(start..) {
            if self.unreplicated_count == 0 {
                break;
            }
            if matches!(pending.state, SendState::Appended(offset) if offset < high_watermark) {
                pending.respond(SendState::Acking, cx);
                self.unreplicated_count -= 1;
                first.get_or_insert(pending.record.id);
            } else if self.is_ordered {
                break;
            }
        }
        first
    }

    /// The leader refuses the records that it has not replicated in time. Returns the first of
    /// them.
    pub(super) fn refuse_overdue(&mut self, cx: &Context) -> Option<RecordId> {
        let mut first = None;
        for pending in &mut self.records {
            let deadline = pending.sent_at + cx.net.latency() + REQUEST_TIMEOUT;
            if pending.awaits_replication() && deadline <= cx.now {
                pending.respond(SendState::Refused, cx);
                pending.maybe_appended = true;
                self.unreplicated_count -= 1;
                self.is_ordered = false;
                first.get_or_insert(pending.record.id);
            }
        }
        first
    }

    /// Lets the records that have failed wait for another attempt.
    pub(super) fn requeue(
        &mut self,
        is_idempotent: bool,
        has_failed: &dyn Fn(&PendingRecord) -> bool,
    ) {
        let mut displaced = Vec::new();
        self.records.retain_mut(|pending| {
            if !has_failed(pending) {
                return true;
            }
            if pending.awaits_replication() {
                self.unreplicated_count -= 1;
                pending.maybe_appended = true;
            }
            pending.is_retry = true;
            pending.state = SendState::Queued;
            pending.response_due = 0;

            // Only an idempotent producer keeps its records in their order.
            if !is_idempotent {
                displaced.push(pending.clone());
            }
            is_idempotent
        });

        // Each failed request goes before all queued records. So the request that failed last is
        // sent first.
        let first_queued =
            self.records.iter().position(|pending| pending.state == SendState::Queued);
        let front = first_queued.unwrap_or(self.records.len());
        for request in displaced.chunk_by(|pending, next| pending.sent_at == next.sent_at) {
            for (position, pending) in (front..).zip(request) {
                self.records.insert(position, pending.clone());
            }
        }
    }
}

/// Where certain records are in a partition's log.
#[derive(Default)]
struct LoggedRecords {
    /// The ids of the records, sorted.
    ids: Vec<RecordId>,
    /// For each of `ids`, the first offset at which the log has that record, if any.
    offsets: Vec<Option<u64>>,
}

impl LoggedRecords {
    fn find(partition: &Partition, records: Vec<Record>) -> LoggedRecords {
        let Some(earliest) = records.iter().map(|record| record.at).min() else {
            return LoggedRecords::default();
        };
        let ids = order::sorted_by_key(records.iter().map(|record| record.id), |id| u64::from(*id));
        let mut found = LoggedRecords { offsets: vec![None; ids.len()], ids };

        // A record cannot have been appended before it was made.
        let start = partition.log.partition_point(|record| record.at < earliest);
        for record in partition.log.from(start) {
            if let Some(position) = found.position_of(record.id) {
                found.offsets[position].get_or_insert(record.offset);
            }
        }
        found
    }

    fn position_of(&self, id: RecordId) -> Option<usize> {
        self.ids.binary_search(&id).ok()
    }

    fn offset_of(&self, id: RecordId) -> Option<u64> {
        *self.offsets.get(self.position_of(id)?)?
    }
}
