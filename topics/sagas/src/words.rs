//! The words that captions and pictures share.

use crate::model::books::{Outcome, PRICE, Service};
use crate::model::saga::{Content, Fault, Message, Node, Saga, Status};

/// The vocabulary of one service.
pub struct Words {
    pub name: &'static str,
    pub command: &'static str,
    pub done: &'static str,
    pub undo: &'static str,
    pub undone: &'static str,
    pub refusal: &'static str,
}

pub fn of(service: Service) -> Words {
    let [name, command, done, undo, undone, refusal] = match service {
        Service::Payment => ["Payment", "charge", "charged", "refund", "refunded", "bad card"],
        Service::Stock => ["Stock", "reserve", "reserved", "release", "released", "sold out"],
        Service::Shipping => ["Shipping", "ship", "shipped", "recall", "recalled", "bad address"],
    };
    Words { name, command, done, undo, undone, refusal }
}

pub fn outcome(service: Service, outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Done => of(service).done,
        Outcome::Refused => "refused",
        Outcome::Undone => of(service).undone,
        Outcome::Irreversible => "too late",
    }
}

/// A message's content and the number of its order, such as “charge 1”.
pub fn message(saga: &Saga, message: Message) -> String {
    format!("{} {}", content(saga, message), message.order)
}

/// One word for what a message says, such as “charge” or “refunded”.
pub fn content(saga: &Saga, message: Message) -> &'static str {
    match (message.from, message.to, message.content) {
        (Node::Step(step), _, Content::Report(result)) => outcome(saga.service(step), result),
        (_, Node::Step(step), Content::Undo) => of(saga.service(step)).undo,
        (_, Node::Step(step), _) if saga.is_orchestrated() => of(saga.service(step)).command,
        _ => "placed",
    }
}

/// The name of the service that takes orders.
pub fn leader(saga: &Saga) -> &'static str {
    if saga.is_orchestrated() { "The orchestrator" } else { "The order service" }
}

pub fn status(status: Status) -> &'static str {
    match status {
        Status::Doing(_) | Status::Pending => "pending",
        Status::Undoing(_) => "undoing",
        Status::Complete => "complete",
        Status::Undone => "undone",
        Status::Stuck(_) => "stuck",
        Status::Forgotten => "forgotten",
    }
}

/// What a service has now.
pub fn holdings(saga: &Saga, service: Service) -> String {
    let total = saga.book(service).total();
    match service {
        Service::Payment => format!("{} taken", dollars(total * PRICE)),
        Service::Stock => format!("{} left", saga.on_shelf()),
        Service::Shipping => format!("{total} sent"),
    }
}

pub fn dollars(amount: i32) -> String {
    format!("{}${}", if amount < 0 { "−" } else { "" }, amount.unsigned_abs())
}

/// A change of money, which always has a sign.
pub fn change(amount: i32) -> String {
    format!("{}{}", if amount < 0 { "" } else { "+" }, dollars(amount))
}

/// The announcement of a fault that waits for the next message.
pub fn announce_armed_fault(fault: Fault) -> String {
    let fate = match fault {
        Fault::Loss => "lost",
        Fault::Duplicate => "duplicated",
        Fault::Delay => "delayed",
    };
    format!("The next message will be {fate}")
}
