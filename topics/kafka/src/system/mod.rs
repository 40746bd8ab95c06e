//! Kafka itself, divided as Kafka is: brokers, the group coordinator, consumers and producers.
//!
//! Each part changes only its own state, and reaches the others by messages. `System` delivers
//! these, and hands on the parts' reports. It has no observer, so nothing that only the picture or
//! the readouts need can affect the protocol.

pub mod cluster;
pub mod consumer;
pub mod coordinator;
pub mod inspect;
pub mod network;
pub mod owners;
pub mod producer;
pub mod random;
pub mod report;
pub mod second_group;
mod start;

use crate::settings::Settings;
use crate::types::{ConsumerId, PartId};
use cluster::Cluster;
use consumer::{Consumer, ConsumerMessage, Step};
use coordinator::{Connection, Coordinator, CoordinatorReply, Offsets};
use derive_where::derive_where;
use explainer::impossible;
use network::{Message, Network, News, Next};
use owners::Owners;
use producer::Producers;
use random::RandomStreams;
use report::{ConsumerReport, Report};
use second_group::SecondGroup;
use sim::Micros;
use std::rc::Rc;

/// The maximum number of partitions across all topics.
pub const MAX_PARTITIONS: usize = 2_000;
/// The maximum number of consumers in a run.
pub const MAX_CONSUMERS: usize = 500;

#[derive(Clone)]
#[derive_where(Hash)]
pub struct System {
    #[derive_where(skip)]
    pub settings: Rc<Settings>,
    pub cluster: Cluster,
    pub coordinator: Coordinator,
    pub consumers: Vec<Rc<Consumer>>,
    pub producers: Producers,
    pub second_group: SecondGroup,
    pub owners: Owners,
    pub net: Network,
    pub random: RandomStreams,
}

/// What a client has while it handles a message. It may read the brokers' state, which stands for
/// metadata requests and for the contents of fetch responses, and the committed offsets, to leave
/// out commits that change nothing.
pub struct Context<'a> {
    pub now: Micros,
    pub settings: &'a Settings,
    pub cluster: &'a Cluster,
    pub offsets: &'a Offsets,
    pub random: &'a mut RandomStreams,
    pub net: &'a mut Network,
}

/// The parts that get a `Context`.
struct Clients<'a> {
    consumers: &'a mut [Rc<Consumer>],
    producers: &'a mut Producers,
    second_group: &'a mut SecondGroup,
}

impl System {
    /// Runs until a part has something to report. `None`: the time `to` is reached.
    pub fn run_until(&mut self, to: Micros) -> Option<Report> {
        loop {
            match self.net.next() {
                Some(Next::Report(report)) => return Some(report),
                Some(Next::Message(message)) => self.deliver(message),
                None if self.start_next(to) => {}
                None => return None,
            }
        }
    }

    /// The same for what the parts have been told. No time passes, and the queue stays as it is.
    pub fn finish_effects(&mut self) -> Option<Report> {
        loop {
            match self.net.next()? {
                Next::Report(report) => return Some(report),
                Next::Message(message) => self.deliver(message),
            }
        }
    }

    /// When the coordinator's next timer is due; `None` without a coordinator.
    pub fn next_group_timer(&self) -> Option<Micros> {
        self.cluster.coordinator.and_then(|_| self.coordinator.group.due())
    }

    /// Moves on to the next message or timer, and handles it. Returns `false` if there is none
    /// until `to`.
    fn start_next(&mut self, to: Micros) -> bool {
        // If a message and a timer of the coordinator are due at the same moment, the timer comes
        // first. A real heartbeat is always a little late, and so learns of a session that has just
        // ended.
        let limit = self.net.queue.next_at().map_or(to, |next| next.min(to));
        if let Some(due) = self.next_group_timer().filter(|due| *due <= limit) {
            self.net.set_time(due);
            self.coordinator.fire_timer(&mut self.net);
        } else if let Some((at, message)) = self.net.queue.pop(to) {
            self.net.set_time(at);
            self.deliver(message);
        } else {
            self.net.set_time(to);
            return false;
        }
        true
    }

    fn deliver(&mut self, message: Message) {
        match message {
            Message::Cluster(message) => self.cluster.handle(message, &mut self.net),
            Message::Coordinator(message) => {
                self.coordinator.handle(message, &self.cluster, &mut self.net)
            }
            Message::Consumer(who, message) => {
                let (clients, mut cx) = self.clients();
                match clients.consumers.get_mut(usize::from(who)) {
                    Some(consumer) => Rc::make_mut(consumer).handle(message, &mut cx),
                    None => impossible!("a message is for a consumer that exists"),
                }
            }
            Message::Producers(message) => {
                let (clients, mut cx) = self.clients();
                clients.producers.handle(message, &mut cx);
            }
            Message::SecondGroup(message) => {
                let rate = self.producers.rate;
                let (clients, mut cx) = self.clients();
                clients.second_group.handle(message, rate, &mut cx);
            }
            Message::Owners(message) => {
                self.owners.handle(
                    message,
                    &self.consumers,
                    &self.coordinator.group,
                    &mut self.net,
                );
            }
            Message::Reply(to, reply, generation) => self.send_reply(to, reply, generation),
            Message::News(news) => self.announce(news),
            Message::Alarm(alarm) => self.net.report(Report::Alarm(alarm)),
        }
    }

    fn send_reply(&mut self, to: Connection, reply: Rc<CoordinatorReply>, generation: Option<i32>) {
        let is_open =
            self.consumer(to.who).is_some_and(|consumer| consumer.life == to.life && consumer.up());
        if is_open {
            self.net.report(Report::Consumer(to.who, ConsumerReport::Reply(reply.clone())));
            let step = Step::Reply(reply, generation);
            self.net.send(Message::Consumer(to.who, ConsumerMessage::Step { life: to.life, step }));
        }
    }

    /// Passes news to each part that it concerns.
    fn announce(&mut self, news: News) {
        match news {
            News::Replicated(part) => {
                let (clients, mut cx) = self.clients();
                clients.producers.acknowledge_replicated(part, &mut cx);
                self.wake_readers(part);
            }
            News::Readable(part) => self.wake_readers(part),
            News::Truncated { part, fork } => {
                self.coordinator.offsets.note_truncation(part, fork);
                self.second_group.rewind(part, fork);
                self.tell_consumers(&ConsumerMessage::Rewind { part, fork }, &|it| {
                    it.claim(part).is_some()
                });
            }
            News::BrokerDown { broker, was_coordinator } => {
                self.tell_consumers(
                    &ConsumerMessage::BrokerDown { broker, was_coordinator },
                    &Consumer::up,
                );
            }
            News::TopicsGrew => {
                let (clients, mut cx) = self.clients();
                clients.producers.schedule_metadata_refresh(&mut cx);
                for consumer in clients.consumers.iter().filter(|it| it.up()) {
                    consumer.schedule_metadata_refresh(&mut cx);
                }
                SecondGroup::schedule_assignment(&mut cx);
                self.coordinator.update_topics(&self.cluster, &mut self.net);
            }
            News::TransactionCommitted { who, part, offsets } => {
                let message = ConsumerMessage::TransactionCommitted { by: who, part, offsets };
                self.tell_consumers(&message, &Consumer::has_open_results);
            }
        }
    }

    /// Stands for the fetches that wait at a partition's leader.
    fn wake_readers(&mut self, part: PartId) {
        self.second_group.wake(&mut self.net);
        if let Some(broker) = self.cluster.leader(part)
            && let Some(who) = self.owners.holder(part).owner()
        {
            self.deliver(Message::Consumer(who, ConsumerMessage::RecordsReady(broker)));
        }
    }

    fn tell_consumers(
        &mut self,
        message: &ConsumerMessage,
        is_concerned: &dyn Fn(&Consumer) -> bool,
    ) {
        for consumer in self.consumers.iter().filter(|it| is_concerned(it)) {
            self.net.tell(Message::Consumer(consumer.id, message.clone()));
        }
    }

    fn clients(&mut self) -> (Clients<'_>, Context<'_>) {
        let clients = Clients {
            consumers: &mut self.consumers,
            producers: &mut self.producers,
            second_group: &mut self.second_group,
        };
        let context = Context {
            now: self.net.now(),
            settings: &self.settings,
            cluster: &self.cluster,
            offsets: &self.coordinator.offsets,
            random: &mut self.random,
            net: &mut self.net,
        };
        (clients, context)
    }

    pub fn consumer(&self, who: ConsumerId) -> Option<&Consumer> {
        self.consumers.get(usize::from(who)).map(|consumer| &**consumer)
    }
}
