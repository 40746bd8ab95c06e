//! Messages as things that the reader can point at.

use crate::observer::messages::{MessageKind, Place, SentMessage};
use crate::subjects::SubjectKind;
use crate::types::*;
use crate::world::World;
use draw::scene::Subject;

/// Identifies a message, so that it can be highlighted. Messages have no ids, so a digest of the
/// message's content is the id.
pub fn message(message: &SentMessage) -> Subject {
    let content =
        (message.kind, message.from, message.to, message.sent, message.part, message.record);
    SubjectKind::Message.subject(sim::digest(&content) as u32 | 1)
}

pub fn message_of(world: &World, subject: Subject) -> Option<&SentMessage> {
    world
        .observer
        .messages
        .iter()
        .rev()
        .map(|message| &**message)
        .find(|known| message(known) == subject)
}

/// The consumer that a message comes from or goes to.
pub fn consumer_of(message: &SentMessage) -> Option<ConsumerId> {
    match (message.from, message.to) {
        (Place::Consumer(id), _) | (_, Place::Consumer(id)) => Some(id),
        _ => None,
    }
}

fn place_name(place: Place) -> String {
    match place {
        Place::Producer(id) => format!("P{}", id + 1),
        Place::Broker(id) => format!("B{}", id + 1),
        Place::Coordinator => "coordinator".into(),
        Place::Consumer(id) => format!("C{}", id + 1),
    }
}

/// The name of the Kafka API that a message belongs to.
fn api_name(kind: MessageKind) -> &'static str {
    use MessageKind as Kind;
    match kind {
        Kind::Produce | Kind::ProduceAck => "Produce",
        Kind::Fetch | Kind::Fetched(_) => "Fetch",
        Kind::FindCoordinator | Kind::Coordinator => "FindCoordinator",
        Kind::JoinGroup | Kind::JoinAnswer => "JoinGroup",
        Kind::SyncGroup | Kind::SyncAnswer => "SyncGroup",
        Kind::Heartbeat | Kind::HeartbeatAnswer => "Heartbeat",
        Kind::GroupHeartbeat | Kind::GroupHeartbeatAnswer => "ConsumerGroupHeartbeat",
        Kind::LeaveGroup | Kind::LeaveAnswer => "LeaveGroup",
        Kind::OffsetFetch | Kind::Offsets => "OffsetFetch",
        Kind::OffsetCommit | Kind::CommitAnswer => "OffsetCommit",
    }
}

/// Whether `kind` is a response rather than a request.
fn answers(kind: MessageKind) -> bool {
    use MessageKind as Kind;
    matches!(
        kind,
        Kind::ProduceAck
            | Kind::Fetched(_)
            | Kind::Coordinator
            | Kind::JoinAnswer
            | Kind::SyncAnswer
            | Kind::HeartbeatAnswer
            | Kind::GroupHeartbeatAnswer
            | Kind::LeaveAnswer
            | Kind::Offsets
            | Kind::CommitAnswer
    )
}

/// A label for the message `subject`, with its sender and receiver. `None` if `subject` is not a
/// message or is no longer stored.
pub fn name(world: &World, subject: Subject) -> Option<String> {
    let message =
        message_of(world, Some(subject).filter(|it| SubjectKind::Message.includes(*it))?)?;
    let answer = if answers(message.kind) { " answered" } else { "" };
    let from = place_name(message.from);
    let to = place_name(message.to);
    Some(format!("{}{answer}, {from} to {to}", api_name(message.kind)))
}
