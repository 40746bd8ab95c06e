//! Keeps a log of recent network messages, with their times of departure and arrival, so that the
//! picture can animate them. Nothing in the simulation depends on this log.

use super::Observation;
use crate::group::types::{Error, Request, Response};
use crate::system::coordinator::{CoordinatorReply, CoordinatorRequest};
use crate::types::{BrokerId, ConsumerId, PartitionId, ProducerId, RecordId};
use sim::Micros;
use std::rc::Rc;

/// The maximum number of delivered messages kept for drawing.
const MAX_MESSAGES: usize = 240;
/// Records and fetches are not drawn above this many records per second.
const MAX_SHOWN_RATE: u32 = 100;

/// The sender or the receiver of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Place {
    Producer(ProducerId),
    Broker(BrokerId),
    /// The broker that coordinates the group.
    Coordinator,
    Consumer(ConsumerId),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum MessageKind {
    Produce,
    ProduceAck,
    Fetch,
    /// The answer to a fetch, with the number of its records.
    Fetched(u16),
    FindCoordinator,
    Coordinator,
    JoinGroup,
    JoinAnswer,
    SyncGroup,
    SyncAnswer,
    Heartbeat,
    HeartbeatAnswer,
    /// A heartbeat of the protocol of KIP-848.
    GroupHeartbeat,
    GroupHeartbeatAnswer,
    LeaveGroup,
    LeaveAnswer,
    OffsetFetch,
    Offsets,
    OffsetCommit,
    CommitAnswer,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SentMessage {
    pub kind: MessageKind,
    pub from: Place,
    pub to: Place,
    pub sent: Micros,
    pub arrives: Micros,
    /// When the message was lost, because its receiver is down or its sender died.
    pub lost: Option<Micros>,
    /// Kafka's name of the error in the message; empty: no error.
    pub error: &'static str,
    /// The partition of a produce or fetch message.
    pub partition: Option<PartitionId>,
    /// The record in a produce request.
    pub record: Option<RecordId>,
    /// The group generation or member epoch carried by the message.
    pub epoch: Option<i32>,
}

impl SentMessage {
    pub fn in_flight(&self, at: Micros) -> bool {
        self.sent <= at && at < self.lost.unwrap_or(self.arrives)
    }

    /// Whether the message is between a member and the coordinator.
    pub fn is_group_message(&self) -> bool {
        use MessageKind as Kind;
        !matches!(self.kind, Kind::Produce | Kind::ProduceAck | Kind::Fetch | Kind::Fetched(_))
    }
}

impl Observation<'_> {
    /// A message that is sent now, without any details.
    fn message(&self, kind: MessageKind, from: Place, to: Place) -> SentMessage {
        let arrives = self.at + self.system.net.latency();
        SentMessage {
            kind,
            from,
            to,
            sent: self.at,
            arrives,
            lost: None,
            error: "",
            partition: None,
            record: None,
            epoch: None,
        }
    }

    /// Appends a message, and evicts the oldest delivered ones if the log is full.
    fn log_message(&mut self, message: SentMessage) {
        let messages = &mut self.observer.messages;
        while messages.len() >= MAX_MESSAGES
            && messages.front().is_some_and(|old| !old.in_flight(self.at))
        {
            messages.pop_front();
        }
        if message.is_group_message() {
            self.observer.stats.group_messages += 1;
        }
        messages.push_back(Rc::new(message));
    }

    pub(super) fn log_search_for_coordinator(&mut self, who: ConsumerId, broker: BrokerId) {
        self.log_message(self.message(
            MessageKind::FindCoordinator,
            Place::Consumer(who),
            Place::Broker(broker),
        ));
    }

    pub(super) fn log_request(
        &mut self,
        who: ConsumerId,
        request: &CoordinatorRequest,
        epoch: i32,
    ) {
        let kind = match request {
            CoordinatorRequest::Group(Request::JoinGroup(_)) => MessageKind::JoinGroup,
            CoordinatorRequest::Group(Request::SyncGroup(_)) => MessageKind::SyncGroup,
            CoordinatorRequest::Group(Request::Heartbeat(_)) => MessageKind::Heartbeat,
            CoordinatorRequest::Group(Request::LeaveGroup(_)) => MessageKind::LeaveGroup,
            CoordinatorRequest::Group(Request::ConsumerGroupHeartbeat(_)) => {
                MessageKind::GroupHeartbeat
            }
            CoordinatorRequest::Group(Request::OffsetCommit(_)) | CoordinatorRequest::Commit(_) => {
                MessageKind::OffsetCommit
            }
            CoordinatorRequest::Offsets(_) => MessageKind::OffsetFetch,
        };

        let mut message = self.message(kind, Place::Consumer(who), Place::Coordinator);
        if epoch > 0 {
            message.epoch = Some(epoch);
        }
        if !self.system.cluster.is_coordinator_up() {
            let halfway = (message.sent + message.arrives) / 2;
            message.lost = Some(halfway);
        }
        if kind == MessageKind::OffsetCommit {
            self.observer.stats.commits += 1;
        }
        self.log_message(message);
    }

    pub(super) fn log_reply(&mut self, who: ConsumerId, reply: &CoordinatorReply) {
        let (kind, error, epoch) = match reply {
            CoordinatorReply::Group(Response::JoinGroup(response)) => (
                MessageKind::JoinAnswer,
                response.error,
                Some(response.generation).filter(|generation| *generation >= 0),
            ),
            CoordinatorReply::Group(Response::SyncGroup(response)) => {
                (MessageKind::SyncAnswer, response.error, None)
            }
            CoordinatorReply::Group(Response::Heartbeat(error)) => {
                (MessageKind::HeartbeatAnswer, *error, None)
            }
            CoordinatorReply::Group(Response::LeaveGroup(error, _)) => {
                (MessageKind::LeaveAnswer, *error, None)
            }
            CoordinatorReply::Group(Response::ConsumerGroupHeartbeat(response)) => {
                (MessageKind::GroupHeartbeatAnswer, response.error, Some(response.epoch))
            }
            CoordinatorReply::Group(Response::OffsetCommit(error))
            | CoordinatorReply::Commit(error) => (MessageKind::CommitAnswer, *error, None),
            CoordinatorReply::Offsets(_) => (MessageKind::Offsets, Error::None, None),
        };

        let error = if error == Error::None { "" } else { error.name() };
        self.log_message(SentMessage {
            error,
            epoch,
            ..self.message(kind, Place::Coordinator, Place::Consumer(who))
        });
    }

    /// Logs a fetch or its response, unless there are too many for the picture.
    pub(super) fn log_fetch(&mut self, kind: MessageKind, from: Place, to: Place) {
        if self.system.settings.rate <= MAX_SHOWN_RATE && self.is_group_small() {
            self.log_message(self.message(kind, from, to));
        }
    }

    /// The partition's leader. `None` also if there are too many records to show each.
    fn shown_leader(&self, partition: PartitionId) -> Option<BrokerId> {
        if self.system.producers.rate > MAX_SHOWN_RATE {
            return None;
        }
        self.system.cluster.partition(partition).leader
    }

    pub(super) fn log_produce_request(
        &mut self,
        id: ProducerId,
        partition: PartitionId,
        record: RecordId,
    ) {
        if let Some(leader) = self.shown_leader(partition) {
            let message =
                self.message(MessageKind::Produce, Place::Producer(id), Place::Broker(leader));
            let lost =
                if self.system.cluster.serves(leader) { None } else { Some(message.arrives) };
            self.log_message(SentMessage {
                lost,
                partition: Some(partition),
                record: Some(record),
                ..message
            });
        }
    }

    pub(super) fn log_produce_response(
        &mut self,
        id: ProducerId,
        partition: PartitionId,
        record: RecordId,
        error: &'static str,
    ) {
        if let Some(leader) = self.shown_leader(partition) {
            let message =
                self.message(MessageKind::ProduceAck, Place::Broker(leader), Place::Producer(id));
            self.log_message(SentMessage {
                error,
                partition: Some(partition),
                record: Some(record),
                ..message
            });
        }
    }

    /// Marks the messages that are on their way to a broker that has crashed as lost.
    pub(super) fn lose_messages_to(&mut self, broker: BrokerId) {
        for message in &mut self.observer.messages {
            if message.to == Place::Broker(broker) && message.in_flight(self.at) {
                Rc::make_mut(message).lost = Some(message.arrives);
            }
        }
    }
}
