//! Records on their way from producers to leaders, and acknowledgements on their way back.
//!
//! A record stays in its producer's queue until it is acknowledged, and its state says where it is.
//! So the leader's decisions about a request are made here, too.

use super::{Producer, ProducerMessage, Producers};
use crate::settings::Acks;
use crate::system::Context;
use crate::system::cluster::{ClusterMessage, Partition};
use crate::system::network::Message;
use crate::system::report::{ProducerReport, Report};
use crate::types::{PartId, Record, RecordId};
use sim::{MS, Micros, SECOND, order};
use std::collections::VecDeque;

/// `retry.backoff.ms` and `retry.backoff.max.ms`: a retry waits 100 ms, the next 200 ms, up to a
/// second (KIP-580).
const BACKOFF: Micros = 100 * MS;
const BACKOFF_MAX: Micros = SECOND;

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
    /// Its time is that of its creation.
    pub record: Record,
    pub state: SendState,
    /// When the record was last sent.
    pub(super) sent: Micros,
    /// When the leader's answer about the record reaches the producer.
    pub(super) due: Micros,
    /// Whether the record has been sent before.
    pub is_retry: bool,
    /// Whether the record may be in a log already, since an earlier attempt got no answer.
    pub(super) maybe_appended: bool,
}

/// The records of one producer for one partition, in the order in which they are sent.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SendQueue {
    pub(super) part: PartId,
    pub records: VecDeque<PendingRecord>,
    /// The number of records that are in the leader's log but not replicated yet
    /// (`SendState::Appended`).
    pub(super) waiting: u32,
    /// Whether `records` is sorted by state and time. A retry breaks the ordering.
    pub(super) ordered: bool,
    /// How many times in a row the producer has failed to send the records of this queue.
    attempts: u8,
    /// When the producer tries again to send the records of this queue. `None`: no record waits for
    /// another attempt.
    pub(super) retry_at: Option<Micros>,
}

/// What a leader has done with a request.
#[derive(Default)]
struct Answer {
    /// The first record that it acknowledges at once, and the first that it refuses.
    acknowledged: Option<RecordId>,
    refused: Option<RecordId>,
    /// Of the records that the log had already: how many it appends again, and how many it
    /// recognises.
    copies: u64,
    recognised: usize,
}

impl SendQueue {
    fn new(part: PartId) -> SendQueue {
        SendQueue {
            part,
            records: VecDeque::new(),
            waiting: 0,
            ordered: true,
            attempts: 0,
            retry_at: None,
        }
    }

    /// Returns the time of the next attempt to send the records of this queue.
    pub(super) fn back_off(&mut self, now: Micros) -> Micros {
        let wait = (BACKOFF << self.attempts.min(4)).min(BACKOFF_MAX);
        self.attempts = self.attempts.saturating_add(1);
        self.retry_at = Some(now + wait);
        now + wait
    }

    /// Removes the records on their way that fit, and returns them.
    pub(super) fn take_sent(&mut self, fits: &dyn Fn(&PendingRecord) -> bool) -> Vec<RecordId> {
        let mut taken = Vec::new();
        self.records.retain(|it| {
            let is_taken = it.state == SendState::Sent && fits(it);
            if is_taken {
                taken.push(it.record.id);
            }
            !is_taken
        });
        taken
    }

    /// The leader appends or refuses the records that were sent at the time `sent`.
    fn receive(&mut self, sent: Micros, refuses_all: bool, cx: &mut Context) -> Answer {
        let partition = cx.cluster.partition(self.part);
        let is_idempotent = cx.settings.is_idempotent();
        let is_in_request = |it: &PendingRecord| it.state == SendState::Sent && it.sent == sent;
        let is_before_request = |it: &PendingRecord| it.state != SendState::Sent || it.sent < sent;
        let start = if self.ordered { self.records.partition_point(is_before_request) } else { 0 };
        let unsure =
            self.records.range(start..).filter(|it| it.maybe_appended && is_in_request(it));
        let in_log = first_offsets(partition, unsure.map(|it| it.record).collect());

        let mut answer = Answer::default();
        let mut log_end = partition.end();
        let mut has_gap = false;
        for pending in self.records.range_mut(start..) {
            if !is_in_request(pending) {
                if self.ordered && pending.sent > sent {
                    break;
                }
                let is_appended =
                    matches!(pending.state, SendState::Appended(_) | SendState::Acking);
                has_gap |= !is_appended && !pending.maybe_appended;
                continue;
            }
            if refuses_all || (has_gap && is_idempotent) {
                pending.respond(SendState::Refused, cx);
                answer.refused.get_or_insert(pending.record.id);
                continue;
            }
            let known = in_log
                .binary_search_by_key(&pending.record.id, |(id, _)| *id)
                .ok()
                .map(|it| in_log[it].1);
            let offset = match known {
                Some(offset) if is_idempotent => {
                    answer.recognised += 1;
                    offset
                }
                _ => {
                    answer.copies += u64::from(known.is_some());
                    cx.net
                        .tell(Message::Cluster(ClusterMessage::Append(self.part, pending.record)));
                    log_end += 1;
                    log_end - 1
                }
            };
            if cx.settings.acks != Acks::All
                || offset < partition.high_watermark
                || partition.is_leader_alone()
            {
                pending.respond(SendState::Acking, cx);
                answer.acknowledged.get_or_insert(pending.record.id);
            } else {
                pending.state = SendState::Appended(offset);
                self.waiting += 1;
            }
        }
        self.ordered &= answer.refused.is_none();
        answer
    }

    /// The leader acknowledges the records below its high watermark. Returns the first of them.
    fn acknowledge_below(&mut self, high_watermark: u64, cx: &Context) -> Option<RecordId> {
        let start = if self.ordered {
            self.records.partition_point(|it| it.state == SendState::Acking)
        } else {
            0
        };
        let mut first = None;
        for pending in self.records.range_mut(start..) {
            if self.waiting == 0 {
                break;
            }
            if matches!(pending.state, SendState::Appended(offset) if offset < high_watermark) {
                pending.respond(SendState::Acking, cx);
                self.waiting -= 1;
                first.get_or_insert(pending.record.id);
            } else if self.ordered {
                break;
            }
        }
        first
    }
}

impl PendingRecord {
    /// Puts the leader's response on its way.
    pub(super) fn respond(&mut self, state: SendState, cx: &Context) {
        self.state = state;
        self.due = cx.now + cx.net.latency();
    }
}

/// Finds records in a partition's log. Returns each found record with its first offset, sorted by
/// record.
fn first_offsets(partition: &Partition, records: Vec<Record>) -> Vec<(RecordId, u64)> {
    let Some(earliest) = records.iter().map(|record| record.at).min() else { return Vec::new() };
    let mut ids: Vec<_> = records.iter().map(|record| (u64::from(record.id), 0)).collect();
    order::sort(&mut ids);
    let mut offsets = vec![None; ids.len()];
    let start = partition.log.partition_point(|record| record.at < earliest);
    for (record, offset) in partition.log.from(start).zip(partition.base + start as u64..) {
        if let Ok(place) = ids.binary_search(&(u64::from(record.id), 0)) {
            offsets[place].get_or_insert(offset);
        }
    }
    ids.into_iter()
        .zip(offsets)
        .filter_map(|((id, _), offset)| Some((id as RecordId, offset?)))
        .collect()
}

impl Producers {
    /// The high watermark has risen: with acks=all, the leader acknowledges the records below it.
    pub(in crate::system) fn acknowledge_replicated(&mut self, part: PartId, cx: &mut Context) {
        let high_watermark = cx.cluster.partition(part).high_watermark;
        let mut is_any_acknowledged = false;
        for producer in &mut self.all {
            let queue = producer.queue_of(part).filter(|queue| queue.waiting > 0);
            if let Some(record) =
                queue.and_then(|queue| queue.acknowledge_below(high_watermark, cx))
            {
                is_any_acknowledged = true;
                producer.report(ProducerReport::Response { part, record, error: "" }, cx);
            }
        }
        if is_any_acknowledged {
            cx.net.send(Message::Producers(ProducerMessage::Acked(part)));
        }
    }
}

impl Producer {
    /// `None` if no record for the partition is pending.
    pub(super) fn queue_of(&mut self, part: PartId) -> Option<&mut SendQueue> {
        let place = self.queues.binary_search_by_key(&part, |queue| queue.part).ok()?;
        self.queues.get_mut(place)
    }

    fn queue_or_new(&mut self, part: PartId) -> &mut SendQueue {
        let place = self.queues.partition_point(|queue| queue.part < part);
        if self.queues.get(place).is_none_or(|queue| queue.part != part) {
            self.queues.insert(place, SendQueue::new(part));
        }
        &mut self.queues[place]
    }

    pub(super) fn drop_if_empty(&mut self, part: PartId) {
        if let Ok(place) = self.queues.binary_search_by_key(&part, |queue| queue.part)
            && self.queues[place].records.is_empty()
        {
            self.queues.remove(place);
        }
    }

    /// Queues a record for a partition, and sends it if it can.
    pub(super) fn enqueue(&mut self, part: PartId, record: Record, cx: &mut Context) {
        let leader = cx.cluster.partition(part).leader.map(|leader| cx.cluster.broker(leader));
        // A producer notices that a broker has died when the connection closes.
        let is_connected =
            leader.is_some_and(|it| it.serving || (!it.up && cx.now < it.since + cx.net.latency()));
        let queue = self.queue_or_new(part);
        let state = if is_connected && queue.retry_at.is_none() {
            SendState::Sent
        } else {
            SendState::Queued
        };
        let pending = PendingRecord {
            record,
            state,
            sent: cx.now,
            due: 0,
            is_retry: false,
            maybe_appended: false,
        };
        queue.records.push_back(pending);
        if state == SendState::Sent {
            self.note_sent(record.id, cx);
            self.send_request(part, record.id, cx);
        } else if queue.retry_at.is_none() {
            let at = queue.back_off(cx.now);
            self.schedule_retry(at, cx);
        }
    }

    pub(super) fn note_sent(&self, record: RecordId, cx: &mut Context) {
        if cx.settings.acks == Acks::None {
            self.report(ProducerReport::SentUnconfirmed(record), cx);
        }
    }

    /// Sends the records that have just become `SendState::Sent`, of which `record` is the first.
    pub(super) fn send_request(&self, part: PartId, record: RecordId, cx: &mut Context) {
        cx.net.send(Message::Producers(ProducerMessage::Arrive(self.id, part, cx.now)));
        self.report(ProducerReport::Request { part, record }, cx);
    }

    /// The records that the producer sent at the time `sent` reach the partition's leader.
    pub(super) fn records_arrived(&mut self, part: PartId, sent: Micros, cx: &mut Context) {
        let acks = cx.settings.acks;
        // With acks=0, a closed connection may have taken them.
        let Some(queue) = self.queue_of(part) else { return };
        if cx.cluster.leader(part).is_none() {
            // Otherwise, the producer notices the dead leader when the connection closes, and sends
            // them again.
            if acks == Acks::None {
                let records = queue.take_sent(&|it| it.sent == sent);
                self.report(ProducerReport::NeverArrived { part, records }, cx);
                self.drop_if_empty(part);
            }
            return;
        }
        let has_too_few = acks == Acks::All && cx.cluster.partition(part).is_under_min_isr();
        let answer = queue.receive(sent, has_too_few, cx);
        if acks == Acks::None {
            queue.records.retain(|it| it.state != SendState::Acking);
            self.drop_if_empty(part);
        } else if let Some(record) = answer.acknowledged {
            cx.net.send(Message::Producers(ProducerMessage::Acked(part)));
            self.report(ProducerReport::Response { part, record, error: "" }, cx);
        }
        if let Some(record) = answer.refused {
            let error =
                if has_too_few { "NOT_ENOUGH_REPLICAS" } else { "OUT_OF_ORDER_SEQUENCE_NUMBER" };
            self.send_refusal(part, record, error, cx);
            if has_too_few {
                self.report(ProducerReport::TooFewInSync(part), cx);
            }
        }
        if answer.copies > 0 || answer.recognised > 0 {
            let Answer { copies, recognised, .. } = answer;
            self.report(ProducerReport::RetriesArrived { part, copies, recognised }, cx);
        }
    }

    pub(super) fn send_refusal(
        &self,
        part: PartId,
        record: RecordId,
        error: &'static str,
        cx: &mut Context,
    ) {
        cx.net.send(Message::Producers(ProducerMessage::Refused(self.id, part)));
        self.report(ProducerReport::Response { part, record, error }, cx);
    }

    pub(super) fn acks_arrived(&mut self, part: PartId, cx: &mut Context) {
        let id = self.id;
        // The acknowledgements may be for other producers.
        let Some(queue) = self.queue_of(part) else { return };
        let before = queue.records.len();
        let mut take = |it: &PendingRecord| {
            let has_arrived = it.state == SendState::Acking && it.due <= cx.now;
            if has_arrived {
                cx.net.report(Report::Producer(id, ProducerReport::Acknowledged(it.record.id)));
            }
            has_arrived
        };
        if queue.ordered {
            while queue.records.pop_front_if(|it| take(it)).is_some() {}
        } else {
            queue.records.retain(|it| !take(it));
        }
        if queue.records.len() < before {
            queue.attempts = 0;
            self.drop_if_empty(part);
        }
    }
}
