//! Producer retries for records that the leader rejected or never acknowledged.

use super::sending::{PendingRecord, SendQueue, SendState};
use super::{Producer, ProducerMessage, Producers};
use crate::settings::Acks;
use crate::system::Context;
use crate::system::cluster::ClusterMessage;
use crate::system::network::Message;
use crate::system::report::{ProducerReport, Report};
use crate::types::{BrokerId, PartId, RecordId};
use explainer::impossible;
use sim::{Micros, SECOND};

/// `delivery.timeout.ms`: a producer gives up a record that is not acknowledged by then.
pub const DELIVERY_TIMEOUT: Micros = 120 * SECOND;
/// `request.timeout.ms` of a produce request: a leader refuses a record that is not replicated by
/// then.
const REQUEST_TIMEOUT: Micros = 30 * SECOND;

impl SendQueue {
    /// Lets the records that have failed wait for another attempt.
    fn requeue(&mut self, is_idempotent: bool, has_failed: &dyn Fn(&PendingRecord) -> bool) {
        let mut moved = Vec::new();
        self.records.retain_mut(|pending| {
            if !has_failed(pending) {
                return true;
            }
            if matches!(pending.state, SendState::Appended(_)) {
                self.waiting -= 1;
                pending.maybe_appended = true;
            }
            pending.is_retry = true;
            pending.state = SendState::Queued;
            pending.due = 0;
            if !is_idempotent {
                moved.push(pending.clone());
            }
            is_idempotent
        });
        // Without idempotence, each failed request goes to the head of the queue. So the request
        // that failed last is sent first.
        let head = self
            .records
            .iter()
            .position(|it| it.state == SendState::Queued)
            .unwrap_or(self.records.len());
        for request in moved.chunk_by(|one, next| one.sent == next.sent) {
            for (place, pending) in (head..).zip(request) {
                self.records.insert(place, pending.clone());
            }
        }
    }

    fn has_queued(&self) -> bool {
        self.records.iter().any(|it| it.state == SendState::Queued)
    }

    /// Refuses the records that the leader has not replicated in time, and returns the first of
    /// them.
    fn refuse_overdue(&mut self, cx: &Context) -> Option<RecordId> {
        let mut first = None;
        for pending in
            self.records.iter_mut().filter(|it| matches!(it.state, SendState::Appended(_)))
        {
            if pending.sent + cx.net.latency() + REQUEST_TIMEOUT <= cx.now {
                pending.respond(SendState::Refused, cx);
                pending.maybe_appended = true;
                self.waiting -= 1;
                self.ordered = false;
                first.get_or_insert(pending.record.id);
            }
        }
        first
    }
}

impl Producers {
    /// Requests in flight to the dead broker get no response.
    pub(super) fn close_connections(&mut self, broker: BrokerId, cx: &mut Context) {
        for part in cx.cluster.partition_ids() {
            if cx.cluster.partition(part).leader == Some(broker) && !cx.cluster.serves(broker) {
                self.all.iter_mut().for_each(|producer| producer.connection_closed(part, cx));
            }
        }
        cx.net.report(Report::ConnectionsClosed(broker));
    }

    pub(super) fn refuse_overdue(&mut self, cx: &mut Context) {
        let mut is_any_slow = false;
        for producer in &mut self.all {
            for index in 0..producer.queues.len() {
                let queue = &mut producer.queues[index];
                let part = queue.part;
                if queue.waiting == 0 || cx.cluster.leader(part).is_none() {
                    continue;
                }
                let mut appended =
                    queue.records.iter().filter(|it| matches!(it.state, SendState::Appended(_)));
                is_any_slow |= appended.any(|it| it.sent + cx.net.latency() + SECOND < cx.now);
                if let Some(record) = queue.refuse_overdue(cx) {
                    producer.send_refusal(part, record, "REQUEST_TIMED_OUT", cx);
                }
            }
        }
        if is_any_slow {
            cx.net.tell(Message::Cluster(ClusterMessage::KeepChecking));
        }
    }
}

impl Producer {
    pub(super) fn schedule_retry(&mut self, at: Micros, cx: &mut Context) {
        if self.next_retry.is_none_or(|scheduled| at < scheduled) {
            self.next_retry = Some(at);
            cx.net.schedule(at, Message::Producers(ProducerMessage::Retry(self.id)));
        }
    }

    pub(super) fn refusals_arrived(&mut self, part: PartId, cx: &mut Context) {
        let now = cx.now;
        self.retry_later(part, &|it| it.state == SendState::Refused && it.due <= now, cx);
    }

    fn connection_closed(&mut self, part: PartId, cx: &mut Context) {
        if cx.settings.acks != Acks::None {
            self.retry_later(
                part,
                &|it| matches!(it.state, SendState::Sent | SendState::Appended(_)),
                cx,
            );
        } else if let Some(queue) = self.queue_of(part) {
            let records = queue.take_sent(&|_| true);
            self.report(ProducerReport::NeverArrived { part, records }, cx);
            self.drop_if_empty(part);
        }
    }

    fn retry_later(
        &mut self,
        part: PartId,
        has_failed: &dyn Fn(&PendingRecord) -> bool,
        cx: &mut Context,
    ) {
        // The producer may have nothing pending there.
        let Some(queue) = self.queue_of(part) else { return };
        queue.requeue(cx.settings.is_idempotent(), has_failed);
        if queue.has_queued() {
            queue.ordered = false;
            if queue.retry_at.is_none() {
                let at = queue.back_off(cx.now);
                self.schedule_retry(at, cx);
            }
        }
    }

    /// Tries again to send the records that wait in the producer's queues.
    pub(super) fn send_retries(&mut self, cx: &mut Context) {
        // An earlier timer may have replaced this one.
        if self.next_retry.take_if(|due| *due == cx.now).is_none() {
            return;
        }
        // A producer that cannot send refreshes its metadata.
        self.refresh_metadata(cx);
        let due = self.queues.iter().filter(|it| it.retry_at.is_some_and(|at| at <= cx.now));
        for part in due.map(|queue| queue.part).collect::<Vec<_>>() {
            self.retry(part, cx);
        }
        if let Some(next) = self.queues.iter().filter_map(|it| it.retry_at).min() {
            self.schedule_retry(next, cx);
        }
    }

    fn retry(&mut self, part: PartId, cx: &mut Context) {
        let id = self.id;
        let Some(queue) = self.queue_of(part) else { return impossible!("a retry has a queue") };
        queue.records.retain(|it| {
            let has_expired =
                it.state == SendState::Queued && it.record.at + DELIVERY_TIMEOUT <= cx.now;
            if has_expired {
                cx.net.report(Report::Producer(
                    id,
                    ProducerReport::GaveUp { part, record: it.record.id },
                ));
            }
            !has_expired
        });
        if queue.has_queued() && cx.cluster.leader(part).is_none() {
            queue.back_off(cx.now);
            return;
        }
        queue.retry_at = None;
        let mut sent = Vec::new();
        for pending in queue.records.iter_mut().filter(|it| it.state == SendState::Queued) {
            pending.state = SendState::Sent;
            pending.sent = cx.now;
            sent.push(pending.record.id);
            if pending.is_retry {
                cx.net.report(Report::Producer(id, ProducerReport::Retried));
            }
        }
        sent.iter().for_each(|record| self.note_sent(*record, cx));
        match sent.first() {
            Some(first) => self.send_request(part, *first, cx),
            None => self.drop_if_empty(part),
        }
    }
}
