//! The network between the parts: the messages that they exchange, and the order in which these
//! arrive.

use super::cluster::ClusterMessage;
use super::consumer::ConsumerMessage;
use super::coordinator::{Connection, CoordinatorMessage, CoordinatorReply};
use super::owners::OwnersMessage;
use super::producer::ProducerMessage;
use super::report::Report;
use super::second_group::SecondGroupMessage;
use crate::types::{BrokerId, ConsumerId, PartId};
use sim::{Micros, Queue};
use std::hash::{Hash, Hasher};
use std::ops::Range;
use std::rc::Rc;

/// A message, with the part that it is for. A timer is a message from a part to itself.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    Cluster(ClusterMessage),
    Coordinator(CoordinatorMessage),
    Consumer(ConsumerId, ConsumerMessage),
    Producers(ProducerMessage),
    SecondGroup(SecondGroupMessage),
    Owners(OwnersMessage),
    /// Leaves the coordinator, unless the connection is closed. The number is the generation in the
    /// request, if any.
    Reply(Connection, Rc<CoordinatorReply>, Option<i32>),
    News(News),
    Alarm(Alarm),
}

/// A change that concerns several parts.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum News {
    /// A partition's high watermark has risen.
    Replicated(PartId),
    /// A partition may have records for a waiting consumer, because it has a new leader or reader.
    Readable(PartId),
    /// A partition's log differs from the former one, from the offset `fork` on (KIP-320).
    Truncated { part: PartId, fork: u64 },
    /// The connections to a broker have closed.
    BrokerDown { broker: BrokerId, was_coordinator: bool },
    /// A topic has more partitions.
    TopicsGrew,
    /// The coordinator has accepted a consumer's transaction for these offsets.
    TransactionCommitted { who: ConsumerId, part: PartId, offsets: Range<u64> },
}

/// A timer of something outside Kafka. It is in the queue so that it has a fixed place among
/// simultaneous messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Alarm {
    SampleLag,
    ContinueDeploy,
}

/// What a part has done while it handled a message.
#[derive(Clone, Debug)]
enum Effect {
    Later(Micros, Message),
    Now(Message),
    Report(Report),
}

/// What has to be handled before any more time passes.
pub(super) enum Next {
    Message(Message),
    Report(Report),
}

#[derive(Clone, Debug)]
pub struct Network {
    now: Micros,
    latency: Micros,
    /// Messages on their way, and timers.
    pub queue: Queue<Message>,
    /// The effects of the latest handler, in order.
    outbox: Vec<Effect>,
    /// Whether that handler has called `tell`. Until then, its messages can skip the outbox and
    /// keep their order.
    has_told: bool,
    /// The remaining effects of earlier handlers, with the next one last.
    pending: Vec<Effect>,
}

/// Between two moments, only the queue is left.
impl Hash for Network {
    fn hash<H: Hasher>(&self, state: &mut H) {
        debug_assert!(
            self.outbox.is_empty() && self.pending.is_empty(),
            "an effect has not been handled"
        );
        self.queue.hash(state);
    }
}

impl Network {
    pub(super) fn new(latency: Micros) -> Network {
        Network {
            now: 0,
            latency,
            queue: Queue::default(),
            outbox: Vec::new(),
            has_told: false,
            pending: Vec::new(),
        }
    }

    pub fn now(&self) -> Micros {
        self.now
    }

    pub fn latency(&self) -> Micros {
        self.latency
    }

    /// Sends a message to another machine.
    pub fn send(&mut self, message: Message) {
        self.schedule(self.now + self.latency, message);
    }

    /// Delivers a message at the time `at`, after those that are scheduled for that time already.
    pub fn schedule(&mut self, at: Micros, message: Message) {
        if self.has_told {
            // Those who were told may schedule messages, too, and theirs come first.
            self.outbox.push(Effect::Later(at, message));
        } else {
            self.queue.schedule(at, message);
        }
    }

    /// Delivers a message as soon as the present handler has returned, and before that handler's
    /// later effects.
    pub fn tell(&mut self, message: Message) {
        self.has_told = true;
        self.outbox.push(Effect::Now(message));
    }

    /// Lets the observer know. It sees the system as the present handler leaves it.
    pub(super) fn report(&mut self, report: Report) {
        self.outbox.push(Effect::Report(report));
    }

    pub(super) fn set_time(&mut self, now: Micros) {
        self.now = now;
    }

    pub(super) fn next(&mut self) -> Option<Next> {
        self.has_told = false;
        while let Some(effect) = self.outbox.pop() {
            self.pending.push(effect);
        }
        loop {
            match self.pending.pop()? {
                Effect::Later(at, message) => self.queue.schedule(at, message),
                Effect::Now(message) => return Some(Next::Message(message)),
                Effect::Report(report) => return Some(Next::Report(report)),
            }
        }
    }
}
