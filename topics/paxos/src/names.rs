//! The names and colours of things, which picture and captions share.

use crate::model::plain::named_buyer;
use crate::model::{Ballot, Body, Config, Group, Message, Slots, Value, filled};
use draw::scene::{Subject, Token};
use explainer::words::listed;

pub fn acceptor(index: u8) -> String {
    char::from(b'A' + index).to_string()
}

pub fn proposer(index: u8) -> String {
    format!("P{}", index + 1)
}

/// A buyer's initial is the value of the proposer with the same index.
pub fn buyer(index: u8) -> &'static str {
    match index {
        0 => "Xena",
        1 => "Yuri",
        _ => "Zoe",
    }
}

/// “A, B and C”.
pub fn group(group: Group) -> String {
    listed(&group.members().map(acceptor).collect::<Vec<_>>())
}

pub fn value(value: Value) -> String {
    match value {
        Value::NoOp => "no-op".into(),
        Value::Wish { proposer, number: 0 } => char::from(b'X' + proposer).to_string(),
        Value::Wish { proposer, number } => format!("{}{number}", char::from(b'X' + proposer)),
    }
}

/// “X1, no-op, X3”.
pub fn values(slots: &Slots<Value>) -> String {
    filled(slots).map(|(_, it)| value(it)).collect::<Vec<_>>().join(", ")
}

/// The words on a message.
pub fn message(Message { ballot, body, .. }: &Message, is_plain: bool) -> String {
    if is_plain {
        return plain_message(body);
    }
    let content = |slots: &Slots<Value>| match filled(slots).count() {
        1 => values(slots),
        several => format!("{several} slots"),
    };
    match body {
        Body::Prepare => format!("prepare {ballot}"),
        Body::Promise(votes) if filled(votes).count() == 0 => format!("promise {ballot}"),
        Body::Promise(votes) => {
            format!("promise {ballot}: {}", content(&votes.map(|vote| Some(vote?.value))))
        }
        Body::Accept(slots) => format!("accept {ballot}: {}", content(slots)),
        Body::Accepted(_) => format!("accepted {ballot}"),
        Body::Refused(_) => format!("refused {ballot}"),
    }
}

fn plain_message(body: &Body) -> String {
    match (body, named_buyer(body).map(buyer)) {
        (Body::Prepare, _) => "voted yet?".into(),
        (Body::Promise(_), None) => "not yet".into(),
        (Body::Promise(_), Some(name)) => format!("for {name}"),
        (Body::Accept(_), name) => format!("vote {}", name.unwrap_or_default()),
        (Body::Accepted(_), _) => "yes".into(),
        (Body::Refused(_), _) => "no".into(),
    }
}

/// “prepare 1 to A”.
pub fn addressed(it: &Message, is_plain: bool) -> String {
    format!(
        "“{}” {} {}",
        message(it, is_plain),
        if it.is_request() { "to" } else { "from" },
        acceptor(it.acceptor)
    )
}

/// What a quorum is called. It is no majority if that rule is off, or in Flexible Paxos.
pub fn quorum(config: &Config) -> &'static str {
    if 2 * config.quorum() > config.acceptors.into() { "majority" } else { "quorum" }
}

pub fn proposer_colour(index: u8) -> Token {
    sketch::hue(index.into())
}

/// A value has the colour of the proposer that wanted it first.
pub fn value_colour(value: Value) -> Token {
    match value {
        Value::NoOp => Token::Soft,
        Value::Wish { proposer, .. } => proposer_colour(proposer),
    }
}

pub fn acceptor_subject(index: u8) -> Subject {
    Subject { kind: "acceptor", id: u32::from(index) + 1 }
}

pub fn proposer_subject(index: u8) -> Subject {
    Subject { kind: "proposer", id: u32::from(index) + 1 }
}

pub fn ballot_subject(ballot: Ballot) -> Subject {
    Subject { kind: "ballot", id: ballot.into() }
}

pub fn votes_subject(buyer: u8) -> Subject {
    Subject { kind: "votes", id: u32::from(buyer) + 1 }
}

pub fn slot_subject(slot: usize) -> Subject {
    Subject { kind: "slot", id: slot as u32 + 1 }
}

pub fn message_subject(id: u32) -> Subject {
    Subject { kind: "message", id }
}
