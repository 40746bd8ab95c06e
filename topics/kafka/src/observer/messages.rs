//! The messages that the picture shows on their way.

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
    pub fn of_group(&self) -> bool {
        use MessageKind as Kind;
        !matches!(self.kind, Kind::Produce | Kind::ProduceAck | Kind::Fetch | Kind::Fetched(_))
    }
}

impl Observation<'_> {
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

    /// Evicts the oldest delivered message if the buffer is full.
    fn draw(&mut self, message: SentMessage) {
        let messages = &mut self.seen.messages;
        while messages.len() >= MAX_MESSAGES
            && messages.front().is_some_and(|old| !old.in_flight(self.at))
        {
            messages.pop_front();
        }
        self.seen.stats.group_messages += u64::from(message.of_group());
        messages.push_back(Rc::new(message));
    }

    pub(super) fn draw_search_for_coordinator(&mut self, who: ConsumerId, broker: BrokerId) {
        self.draw(self.message(
            MessageKind::FindCoordinator,
            Place::Consumer(who),
            Place::Broker(broker),
        ));
    }

    pub(super) fn draw_request(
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
        message.epoch = Some(epoch).filter(|epoch| *epoch > 0);
        if !self.system.cluster.is_coordinator_up() {
            message.lost = Some((message.sent + message.arrives) / 2);
        }
        self.seen.stats.commits += u64::from(kind == MessageKind::OffsetCommit);
        self.draw(message);
    }

    pub(super) fn draw_reply(&mut self, who: ConsumerId, reply: &CoordinatorReply) {
        let (kind, error, epoch) = match reply {
            CoordinatorReply::Group(Response::JoinGroup(it)) => (
                MessageKind::JoinAnswer,
                it.error,
                Some(it.generation).filter(|generation| *generation >= 0),
            ),
            CoordinatorReply::Group(Response::SyncGroup(it)) => {
                (MessageKind::SyncAnswer, it.error, None)
            }
            CoordinatorReply::Group(Response::Heartbeat(error)) => {
                (MessageKind::HeartbeatAnswer, *error, None)
            }
            CoordinatorReply::Group(Response::LeaveGroup(error, _)) => {
                (MessageKind::LeaveAnswer, *error, None)
            }
            CoordinatorReply::Group(Response::ConsumerGroupHeartbeat(it)) => {
                (MessageKind::GroupHeartbeatAnswer, it.error, Some(it.epoch))
            }
            CoordinatorReply::Group(Response::OffsetCommit(error))
            | CoordinatorReply::Commit(error) => (MessageKind::CommitAnswer, *error, None),
            CoordinatorReply::Offsets(_) => (MessageKind::Offsets, Error::None, None),
        };
        let error = if error == Error::None { "" } else { error.name() };
        self.draw(SentMessage {
            error,
            epoch,
            ..self.message(kind, Place::Coordinator, Place::Consumer(who))
        });
    }

    /// Draws a fetch or its response, if the picture has room for each.
    pub(super) fn draw_fetch(&mut self, kind: MessageKind, from: Place, to: Place) {
        if self.system.settings.rate <= MAX_SHOWN_RATE && self.is_group_small() {
            self.draw(self.message(kind, from, to));
        }
    }

    fn drawn_leader(&self, partition: PartitionId) -> Option<BrokerId> {
        self.system
            .cluster
            .partition(partition)
            .leader
            .filter(|_| self.system.producers.rate <= MAX_SHOWN_RATE)
    }

    pub(super) fn draw_produce_request(
        &mut self,
        id: ProducerId,
        partition: PartitionId,
        record: RecordId,
    ) {
        if let Some(leader) = self.drawn_leader(partition) {
            let message =
                self.message(MessageKind::Produce, Place::Producer(id), Place::Broker(leader));
            let lost =
                if self.system.cluster.serves(leader) { None } else { Some(message.arrives) };
            self.draw(SentMessage {
                lost,
                partition: Some(partition),
                record: Some(record),
                ..message
            });
        }
    }

    pub(super) fn draw_produce_response(
        &mut self,
        id: ProducerId,
        partition: PartitionId,
        record: RecordId,
        error: &'static str,
    ) {
        if let Some(leader) = self.drawn_leader(partition) {
            let message =
                self.message(MessageKind::ProduceAck, Place::Broker(leader), Place::Producer(id));
            self.draw(SentMessage {
                error,
                partition: Some(partition),
                record: Some(record),
                ..message
            });
        }
    }

    pub(super) fn lose_messages_to(&mut self, broker: BrokerId) {
        for message in &mut self.seen.messages {
            if message.to == Place::Broker(broker) && message.in_flight(self.at) {
                Rc::make_mut(message).lost = Some(message.arrives);
            }
        }
    }
}
