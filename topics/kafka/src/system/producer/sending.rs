//! Records on their way from producers to the leaders of their partitions, and acknowledgements on
//! their way back.
//!
//! The setting `acks` says when a record counts as written: as soon as it is sent (0), when the
//! leader has it (1), or when all in-sync replicas have it (all).

use super::queue::{PendingRecord, RequestOutcome, SendQueue, SendState};
use super::{Producer, ProducerMessage, Producers};
use crate::settings::Acks;
use crate::system::Context;
use crate::system::network::Message;
use crate::system::report::{ProducerReport, Report};
use crate::types::{PartitionId, Record, RecordId};
use sim::Micros;

/// The name of the error in a response that is an acknowledgement.
const NO_ERROR: &str = "";

impl Producers {
    /// The in-sync replicas of a partition have more records: with acks=all, the leader
    /// acknowledges these.
    pub(in crate::system) fn acknowledge_replicated(
        &mut self,
        partition: PartitionId,
        cx: &mut Context,
    ) {
        let high_watermark = cx.cluster.partition(partition).high_watermark;
        let mut is_any_acknowledged = false;
        for producer in &mut self.all {
            if let Some(queue) = producer.queue_of(partition)
                && let Some(record) = queue.acknowledge_below(high_watermark, cx)
            {
                is_any_acknowledged = true;
                producer
                    .report(ProducerReport::Response { partition, record, error: NO_ERROR }, cx);
            }
        }
        if is_any_acknowledged {
            cx.net.send(Message::Producers(ProducerMessage::Acked(partition)));
        }
    }
}

/// Whether a producer believes that it can reach a partition's leader. It notices that a broker has
/// died only when the closing of the connection has crossed the network.
fn seems_reachable(partition: PartitionId, cx: &Context) -> bool {
    let Some(leader) = cx.cluster.partition(partition).leader else { return false };
    let broker = cx.cluster.broker(leader);
    let has_just_crashed = !broker.up && cx.now < broker.since + cx.net.latency();
    broker.serving || has_just_crashed
}

impl Producer {
    /// The index of a partition's queue, or the index at which it would be inserted.
    fn find_queue(&self, partition: PartitionId) -> Result<usize, usize> {
        self.queues.binary_search_by_key(&partition, |queue| queue.partition)
    }

    /// `None` if no record for the partition is pending.
    pub(super) fn queue_of(&mut self, partition: PartitionId) -> Option<&mut SendQueue> {
        let index = self.find_queue(partition).ok()?;
        self.queues.get_mut(index)
    }

    fn queue_or_new(&mut self, partition: PartitionId) -> &mut SendQueue {
        let index = match self.find_queue(partition) {
            Ok(index) => index,
            Err(index) => {
                self.queues.insert(index, SendQueue::new(partition));
                index
            }
        };
        &mut self.queues[index]
    }

    pub(super) fn drop_queue_if_empty(&mut self, partition: PartitionId) {
        if let Ok(index) = self.find_queue(partition)
            && self.queues[index].records.is_empty()
        {
            self.queues.remove(index);
        }
    }

    /// Queues a new record for a partition, and sends it if it can.
    pub(super) fn enqueue(&mut self, partition: PartitionId, record: Record, cx: &mut Context) {
        let queue = self.queue_or_new(partition);
        let is_backing_off = queue.retry_at.is_some();
        let can_send = !is_backing_off && seems_reachable(partition, cx);
        queue.records.push_back(PendingRecord {
            record,
            state: if can_send { SendState::Sent } else { SendState::Queued },
            sent_at: cx.now,
            response_due: 0,
            is_retry: false,
            maybe_appended: false,
        });

        if can_send {
            self.send_request(partition, &[record.id], cx);
        } else if !is_backing_off {
            let retry_at = queue.back_off(cx.now);
            self.schedule_retry(retry_at, cx);
        }
    }

    /// Sends the records that have just become `SendState::Sent`, if there are any.
    pub(super) fn send_request(
        &self,
        partition: PartitionId,
        records: &[RecordId],
        cx: &mut Context,
    ) {
        let Some(&first) = records.first() else { return };
        if cx.settings.acks == Acks::None {
            for &record in records {
                self.report(ProducerReport::SentUnconfirmed(record), cx);
            }
        }
        cx.net.send(Message::Producers(ProducerMessage::Arrive(self.id, partition, cx.now)));
        self.report(ProducerReport::Request { partition, record: first }, cx);
    }

    /// The records that the producer sent at the time `sent_at` reach the partition's leader.
    pub(super) fn records_arrived(
        &mut self,
        partition: PartitionId,
        sent_at: Micros,
        cx: &mut Context,
    ) {
        let acks = cx.settings.acks;
        // With acks=0, a closed connection may have taken them.
        let Some(queue) = self.queue_of(partition) else { return };
        if cx.cluster.leader(partition).is_none() {
            // With acks=0, they are lost. Any other producer sends them again when it notices that
            // the connection has closed.
            if acks == Acks::None {
                let records = queue.take_sent(&|pending| pending.sent_at == sent_at);
                self.report(ProducerReport::NeverArrived { partition, records }, cx);
                self.drop_queue_if_empty(partition);
            }
            return;
        }

        let lacks_replicas =
            acks == Acks::All && cx.cluster.partition(partition).is_under_min_isr();
        let RequestOutcome { first_acknowledged, first_refused, copies, recognised } =
            queue.receive_at_leader(sent_at, lacks_replicas, cx);

        if acks == Acks::None {
            // The producer waits for no acknowledgement.
            queue.records.retain(|pending| pending.state != SendState::Acking);
            self.drop_queue_if_empty(partition);
        } else if let Some(record) = first_acknowledged {
            cx.net.send(Message::Producers(ProducerMessage::Acked(partition)));
            self.report(ProducerReport::Response { partition, record, error: NO_ERROR }, cx);
        }

        if let Some(record) = first_refused {
            if lacks_replicas {
                self.send_refusal(partition, record, "NOT_ENOUGH_REPLICAS", cx);
                self.report(ProducerReport::TooFewInSync(partition), cx);
            } else {
                self.send_refusal(partition, record, "OUT_OF_ORDER_SEQUENCE_NUMBER", cx);
            }
        }
        if copies > 0 || recognised > 0 {
            self.report(ProducerReport::RetriesArrived { partition, copies, recognised }, cx);
        }
    }

    /// Sends the leader's refusal to this producer. `record` is the first record that it refuses.
    pub(super) fn send_refusal(
        &self,
        partition: PartitionId,
        record: RecordId,
        error: &'static str,
        cx: &mut Context,
    ) {
        cx.net.send(Message::Producers(ProducerMessage::Refused(self.id, partition)));
        self.report(ProducerReport::Response { partition, record, error }, cx);
    }

    /// Removes the records whose acknowledgements have reached the producer.
    pub(super) fn acks_arrived(&mut self, partition: PartitionId, cx: &mut Context) {
        let id = self.id;
        // The acknowledgements may be for other producers.
        let Some(queue) = self.queue_of(partition) else { return };
        let count_before = queue.records.len();

        let mut report_if_acknowledged = |pending: &PendingRecord| {
            let is_acknowledged =
                pending.state == SendState::Acking && pending.response_due <= cx.now;
            if is_acknowledged {
                cx.net
                    .report(Report::Producer(id, ProducerReport::Acknowledged(pending.record.id)));
            }
            is_acknowledged
        };
        if queue.is_ordered {
            // They are all at the front, so the rest of the queue need not be visited.
            while queue.records.front().is_some_and(&mut report_if_acknowledged) {
                queue.records.pop_front();
            }
        } else {
            queue.records.retain(|pending| !report_if_acknowledged(pending));
        }

        if queue.records.len() < count_before {
            queue.failed_attempts = 0;
            self.drop_queue_if_empty(partition);
        }
    }
}
