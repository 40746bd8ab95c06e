//! What a full queue of RabbitMQ does. Only waiting messages count towards the limit.

use super::Broker;
use crate::records::Mishap;
use crate::settings::Overflow;
use explainer::Tone;
use flow::message_queue::{Queue, QueueType};
use flow::{Place, Request, System};

/// A quorum queue that refuses messages takes them again once it is down to this share of its
/// limit.
const RESUME_PERCENT: usize = 80;

impl Broker {
    pub fn is_full(&self, queue: &Queue) -> bool {
        queue.is_refusing
            || (self.settings.has_limit() && queue.ready.len() >= self.settings.queue_limit)
    }

    /// Whether a queue refuses a new message now.
    pub(super) fn refuses(&self, queue: &Queue) -> bool {
        match self.settings.queue_type() {
            QueueType::Quorum => queue.is_refusing,
            QueueType::Classic => {
                self.settings.overflow == Overflow::RejectPublish && self.is_full(queue)
            }
            QueueType::Sqs => false,
        }
    }

    pub(super) fn refuse(&mut self, system: &mut System, index: usize, request: Request) {
        let why =
            "The queue is full. The producer is told so only because it uses publisher confirms.";
        self.log_message_event(system, Tone::Warn, &request, "is refused", why);
        self.queues[index].refused.add(system.now, request);
        self.report(system, Mishap::Refused, index, request);
        system.refuse(request, Place::Gate(index));
    }

    /// Deals with a queue that a new or a returned message has made too long.
    pub(super) fn enforce_limit(&mut self, system: &mut System, index: usize) {
        if !self.settings.has_limit() {
            return;
        }
        let limit = self.settings.queue_limit;
        let queue_type = self.settings.queue_type();
        match self.settings.overflow {
            Overflow::DropHead => {
                while self.queues[index].ready.len() > limit
                    && let Some(head) = self.queues[index].pop(queue_type)
                {
                    self.queues[index].advanced_at = system.now;
                    self.discard(system, index, head, Mishap::Dropped);
                }
            }
            Overflow::RejectPublish if queue_type == QueueType::Quorum => {
                let queue = &mut self.queues[index];
                let most = if queue.is_refusing { limit * RESUME_PERCENT / 100 } else { limit };
                queue.is_refusing = queue.ready.len() > most;
            }
            Overflow::RejectPublish | Overflow::Block => {}
        }
    }
}
