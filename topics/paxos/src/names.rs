//! The names and colours of servers, values and messages, which the picture and the event log
//! share.
//!
//! Acceptors are A, B, C, …, and proposers P1, P2 and P3. Their inputs are X, Y and Z, or X1, X2, …
//! in a log. In a plain vote, the proposers are the buyers Xena, Yuri and Zoe.

use crate::model::plain::{BuyerId, named_buyer};
use crate::model::{
    AcceptorId, AcceptorSet, Ballot, Body, Config, Message, ProposerId, Slots, Value, filled,
};
use crate::world::World;
use draw::scene::Token;
use explainer::words::listed;

pub fn acceptor(id: AcceptorId) -> String {
    char::from(b'A' + id).to_string()
}

/// “A, B and C”.
pub fn acceptors(set: AcceptorSet) -> String {
    let names: Vec<String> = set.iter().map(acceptor).collect();
    listed(&names)
}

pub fn proposer(id: ProposerId) -> String {
    format!("P{}", id + 1)
}

/// A buyer's initial is the input of the proposer with the same id.
pub fn buyer(id: BuyerId) -> &'static str {
    match id {
        0 => "Xena",
        1 => "Yuri",
        _ => "Zoe",
    }
}

pub fn value(value: Value) -> String {
    value.to_string()
}

/// “X1, no-op, X3”.
pub fn values(slots: &Slots<Value>) -> String {
    let names: Vec<String> = slots.iter().flatten().copied().map(value).collect();
    names.join(", ")
}

/// The label on a message, such as “accept 2: X”.
pub(crate) fn message(world: &World, message: &Message) -> String {
    if world.is_plain_vote() { plain_vote_message(&message.body) } else { paxos_message(message) }
}

fn paxos_message(Message { ballot, body, .. }: &Message) -> String {
    let summary = |slots: &Slots<Value>| match filled(slots).count() {
        1 => values(slots),
        several => format!("{several} slots"),
    };
    match body {
        Body::Prepare => format!("prepare {ballot}"),
        Body::Promise(votes) if filled(votes).count() == 0 => format!("promise {ballot}"),
        Body::Promise(votes) => {
            let reported_values = votes.map(|vote| Some(vote?.value));
            format!("promise {ballot}: {}", summary(&reported_values))
        }
        Body::Accept(slots) => format!("accept {ballot}: {}", summary(slots)),
        Body::Accepted(_) => format!("accepted {ballot}"),
        Body::Refused(_) => format!("refused {ballot}"),
    }
}

fn plain_vote_message(body: &Body) -> String {
    match (body, named_buyer(body).map(buyer)) {
        (Body::Prepare, _) => "voted yet?".into(),
        (Body::Promise(_), None) => "not yet".into(),
        (Body::Promise(_), Some(name)) => format!("for {name}"),
        (Body::Accept(_), name) => format!("vote {}", name.unwrap_or_default()),
        (Body::Accepted(_), _) => "yes".into(),
        (Body::Refused(_), _) => "no".into(),
    }
}

/// The quoted label, and where the message goes or comes from: “prepare 1” to A.
pub(crate) fn message_with_acceptor(world: &World, sent: &Message) -> String {
    let label = message(world, sent);
    let direction = if sent.is_request() { "to" } else { "from" };
    format!("“{label}” {direction} {}", acceptor(sent.acceptor))
}

/// Whether it takes a majority to choose a value. That is not so in Flexible Paxos, or if the rule
/// is switched off.
pub fn is_quorum_a_majority(config: &Config) -> bool {
    2 * config.vote_quorum() > config.acceptors.into()
}

/// The word for a set of voters that is large enough.
pub fn quorum(config: &Config) -> &'static str {
    if is_quorum_a_majority(config) { "majority" } else { "quorum" }
}

pub fn proposer_colour(id: ProposerId) -> Token {
    sketch::hue(id.into())
}

/// A ballot has the colour of the proposer that owns it.
pub fn ballot_colour(config: &Config, ballot: Ballot) -> Token {
    proposer_colour(config.owner(ballot))
}

/// A value has the colour of the proposer whose input it is, whoever proposes it.
pub fn value_colour(value: Value) -> Token {
    match value {
        Value::NoOp => Token::Soft,
        Value::Input { proposer, .. } => proposer_colour(proposer),
    }
}
