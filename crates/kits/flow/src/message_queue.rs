//! One subscriber's queue in a message broker: the order of its messages, and the order in which
//! its workers get them.

use crate::{Request, RequestKind};
use sim::{CowVec, Micros};
use std::collections::VecDeque;

/// After this many urgent messages, a quorum queue gives a normal one its turn.
const URGENT_IN_A_ROW: u8 = 2;

/// The rules that a queue follows. Classic and quorum queues are RabbitMQ's.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum QueueType {
    Classic,
    Quorum,
    Sqs,
}

/// What a broker knows about a message.
#[derive(Clone, Copy, Default, Hash)]
pub struct Message {
    pub work: Micros,
    pub is_poison: bool,
    pub is_processed: bool,
    pub is_deleted: bool,
    pub is_lost: bool,
    pub delivered_at: Micros,
    pub previous_worker: Option<u8>,
}

/// How many messages have met some fate, and which one did so last.
#[derive(Clone, Copy, Default, Hash)]
pub struct Tally {
    pub count: usize,
    pub latest: Option<(Micros, Request)>,
}

impl Tally {
    pub fn add(&mut self, now: Micros, request: Request) {
        *self = Tally { count: self.count + 1, latest: Some((now, request)) };
    }
}

#[derive(Clone, Default, Hash)]
pub struct Queue {
    /// The waiting messages, urgent ones before normal ones. In a quorum queue, returned messages
    /// are before both.
    pub ready: VecDeque<Request>,
    pub dead_letters: CowVec<Request>,
    /// When a message last left the queue after it had waited.
    pub advanced_at: Micros,
    pub refused: Tally,
    /// The messages that the queue has lost: when it was full, after too many deliveries, or in a
    /// restart.
    pub dropped: Tally,
    /// The state of each message, indexed by message id.
    pub messages: CowVec<Message>,
    /// The highest processed message id of each user.
    pub latest: CowVec<u32>,
    /// SQS: the worker that asks for a message next.
    pub next_worker: usize,
    /// RabbitMQ: the workers in the order of their turns.
    pub turns: VecDeque<u8>,
    /// Whether a quorum queue has told its producer to stop.
    pub is_refusing: bool,
    /// A quorum queue's place in its cycle of urgent and normal turns.
    priority_turn: u8,
}

fn is_returned(request: &Request) -> bool {
    request.kind == RequestKind::Retry
}

impl Queue {
    /// Adds a message at the end, or an urgent one before all normal ones.
    pub fn push(&mut self, queue_type: QueueType, request: Request) {
        if queue_type == QueueType::Quorum && request.is_urgent {
            self.ready.insert(self.first_normal(), request);
        } else {
            request.enqueue(&mut self.ready);
        }
    }

    /// Returns a delivered message: to its old place, or in a quorum queue behind those that were
    /// returned before.
    pub fn put_back(&mut self, queue_type: QueueType, request: Request) {
        let rank = |request: &Request| (!request.is_urgent, request.id);
        let place = match queue_type {
            QueueType::Quorum => self.ready.partition_point(is_returned),
            QueueType::Classic | QueueType::Sqs => {
                self.ready.partition_point(|other| rank(other) < rank(&request))
            }
        };
        self.ready.insert(place, Request { kind: RequestKind::Retry, ..request });
    }

    /// Removes the message that is next to be delivered, or to be dropped from the full queue.
    pub fn pop(&mut self, queue_type: QueueType) -> Option<Request> {
        let first = *self.ready.front()?;
        if queue_type != QueueType::Quorum || is_returned(&first) {
            return self.ready.pop_front();
        }
        let is_normal_turn = self.priority_turn == URGENT_IN_A_ROW;
        self.priority_turn = if is_normal_turn { 0 } else { self.priority_turn + 1 };
        // Even in its turn, a normal message does not overtake an older urgent one.
        let normal = self.first_normal();
        let overtakes =
            is_normal_turn && self.ready.get(normal).is_some_and(|normal| normal.id < first.id);
        self.ready.remove(if overtakes { normal } else { 0 })
    }

    fn first_normal(&self) -> usize {
        self.ready.partition_point(|other| is_returned(other) || other.is_urgent)
    }
}
