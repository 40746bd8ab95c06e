//! Producer retries for records that the leader has refused or never acknowledged.
//!
//! A failed record goes back to the state `Queued`. Its queue then *backs off*: it waits, longer
//! after each failure, before it sends all its queued records again.

use super::queue::{PendingRecord, SendState};
use super::{Producer, ProducerMessage, Producers};
use crate::settings::Acks;
use crate::system::Context;
use crate::system::cluster::ClusterMessage;
use crate::system::network::Message;
use crate::system::report::{ProducerReport, Report};
use crate::types::{BrokerId, PartitionId, Record};
use explainer::impossible;
use sim::{Micros, SECOND};

/// `delivery.timeout.ms`: a producer gives up a record that is not acknowledged by then.
pub const DELIVERY_TIMEOUT: Micros = 120 * SECOND;
/// The cluster keeps checking for overdue requests while one has waited at its leader for this
/// long.
const SLOW_REPLICATION: Micros = SECOND;

impl Producers {
    /// Fails the requests in flight to a dead broker, which get no response.
    pub(super) fn close_connections(&mut self, broker: BrokerId, cx: &mut Context) {
        for (id, partition) in cx.cluster.partitions_with_ids() {
            if partition.leader == Some(broker) && !cx.cluster.serves(broker) {
                for producer in &mut self.all {
                    producer.connection_closed(id, cx);
                }
            }
        }
        cx.net.report(Report::ConnectionsClosed(broker));
    }

    /// The leaders refuse all records that they have not replicated in time.
    pub(super) fn refuse_overdue(&mut self, cx: &mut Context) {
        let mut is_any_slow = false;
        for producer in &mut self.all {
            for index in 0..producer.queues.len() {
                let queue = &mut producer.queues[index];
                let partition = queue.partition;
                if queue.unreplicated_count == 0 || cx.cluster.leader(partition).is_none() {
                    continue;
                }
                is_any_slow |= queue.records.iter().any(|pending| {
                    let reached_leader = pending.sent_at + cx.net.latency();
                    pending.awaits_replication() && reached_leader + SLOW_REPLICATION < cx.now
                });
                if let Some(record) = queue.refuse_overdue(cx) {
                    producer.send_refusal(partition, record, "REQUEST_TIMED_OUT", cx);
                }
            }
        }
        if is_any_slow {
            cx.net.deliver_now(Message::Cluster(ClusterMessage::KeepChecking));
        }
    }
}

impl Producer {
    /// A producer has one timer for all its queues, which is set to the earliest retry.
    pub(super) fn schedule_retry(&mut self, at: Micros, cx: &mut Context) {
        if self.next_retry.is_none_or(|scheduled| at < scheduled) {
            self.next_retry = Some(at);
            cx.net.schedule(at, Message::Producers(ProducerMessage::Retry(self.id)));
        }
    }

    pub(super) fn refusals_arrived(&mut self, partition: PartitionId, cx: &mut Context) {
        let now = cx.now;
        let is_refused = |pending: &PendingRecord| {
            pending.state == SendState::Refused && pending.response_due <= now
        };
        self.retry_later(partition, &is_refused, cx);
    }

    fn connection_closed(&mut self, partition: PartitionId, cx: &mut Context) {
        if cx.settings.acks != Acks::None {
            let is_unanswered = |pending: &PendingRecord| {
                pending.state == SendState::Sent || pending.awaits_replication()
            };
            self.retry_later(partition, &is_unanswered, cx);
        } else if let Some(queue) = self.queue_of(partition) {
            // With acks=0, the producer believes that these records are written.
            let records = queue.take_sent(&|_| true);
            self.report(ProducerReport::NeverArrived { partition, records }, cx);
            self.drop_queue_if_empty(partition);
        }
    }

    fn retry_later(
        &mut self,
        partition: PartitionId,
        has_failed: &dyn Fn(&PendingRecord) -> bool,
        cx: &mut Context,
    ) {
        // The producer may have nothing pending there.
        let Some(queue) = self.queue_of(partition) else { return };
        queue.requeue(cx.settings.is_idempotent(), has_failed);
        if !queue.has_queued() {
            return;
        }
        queue.is_ordered = false;
        if queue.retry_at.is_none() {
            let retry_at = queue.back_off(cx.now);
            self.schedule_retry(retry_at, cx);
        }
    }

    /// Tries again to send the records of each queue whose wait is over.
    pub(super) fn send_retries(&mut self, cx: &mut Context) {
        // An earlier timer may have replaced this one.
        if self.next_retry != Some(cx.now) {
            return;
        }
        self.next_retry = None;

        // A producer that cannot send refreshes its metadata.
        self.refresh_metadata(cx);
        let due = self.queues.iter().filter(|queue| queue.retry_at.is_some_and(|at| at <= cx.now));
        let partitions: Vec<PartitionId> = due.map(|queue| queue.partition).collect();
        for partition in partitions {
            self.retry(partition, cx);
        }

        if let Some(next) = self.queues.iter().filter_map(|queue| queue.retry_at).min() {
            self.schedule_retry(next, cx);
        }
    }

    fn retry(&mut self, partition: PartitionId, cx: &mut Context) {
        let id = self.id;
        let Some(queue) = self.queue_of(partition) else {
            return impossible!("a retry has a queue");
        };

        // Give up the records that are too old.
        queue.records.retain(|pending| {
            let Record { id: record, at: made_at, .. } = pending.record;
            let has_expired =
                pending.state == SendState::Queued && made_at + DELIVERY_TIMEOUT <= cx.now;
            if has_expired {
                cx.net.report(Report::Producer(id, ProducerReport::GaveUp { partition, record }));
            }
            !has_expired
        });
        if queue.has_queued() && cx.cluster.leader(partition).is_none() {
            queue.back_off(cx.now);
            return;
        }

        // Send all others in one request.
        queue.retry_at = None;
        let mut sent = Vec::new();
        for pending in queue.records.iter_mut().filter(|pending| pending.state == SendState::Queued)
        {
            pending.state = SendState::Sent;
            pending.sent_at = cx.now;
            sent.push(pending.record.id);
            if pending.is_retry {
                let retried = ProducerReport::Retried(pending.record.count);
                cx.net.report(Report::Producer(id, retried));
            }
        }
        self.send_request(partition, &sent, cx);
        self.drop_queue_if_empty(partition);
    }
}
