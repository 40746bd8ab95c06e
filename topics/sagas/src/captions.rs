//! Turns what the models report into the captions that the reader sees: a headline, a sentence of
//! explanation, and a tone that says how serious it is.

use crate::model::Breach;
use crate::model::books::{Line, Outcome, PRICE, Repeat, Service};
use crate::model::event_log::{self, Basis, EventLog};
use crate::model::outbox::{self, Handling, Outbox};
use crate::model::saga::{self, Flaw, Node, OnTimeout, Saga, Status};
use crate::readouts::Invariant;
use crate::words::{self, dollars};
use explainer::Tone;

pub struct Caption {
    pub head: String,
    pub text: String,
    pub tone: Tone,
}

impl Caption {
    pub fn plain(head: impl Into<String>, text: impl Into<String>) -> Caption {
        Caption { head: head.into(), text: text.into(), tone: Tone::Plain }
    }

    pub fn warning(head: impl Into<String>, text: impl Into<String>) -> Caption {
        Caption { tone: Tone::Warn, ..Caption::plain(head, text) }
    }

    /// Merges the captions of one beat into the most serious one, and appends the headline of the
    /// first of the others.
    pub fn joined(mut captions: Vec<Caption>) -> Option<Caption> {
        // Searching backwards makes the earliest win a tie.
        let gravest = (0..captions.len()).rev().max_by_key(|index| captions[*index].tone as u8)?;
        let mut caption = captions.remove(gravest);
        if let Some(other) = captions.first() {
            caption.text = format!("{} {}.", caption.text, other.head);
        }
        Some(caption)
    }
}

pub fn crash(name: &str) -> Caption {
    let text = "It loses its memory, keeps what is on disk, and restarts soon.";
    Caption { tone: Tone::Bad, ..Caption::plain(format!("{name} crashes"), text) }
}

/// The caption for an invariant that is still violated at the end of a run.
pub fn of_breach((claim, why): &Breach) -> Caption {
    let head = match *claim {
        Invariant::Ends => "A saga never ends",
        Invariant::Books => "The ledgers do not add up",
        Invariant::Isolated => "A sale is lost",
        Invariant::Kept => "An event is lost",
        Invariant::Real => "A parcel has no order",
        Invariant::Once => "One parcel too many",
        Invariant::Fresh => "An answer was stale",
        Invariant::Faithful => "The read model is wrong",
        Invariant::Covered => "Too much was withdrawn",
    };
    Caption { tone: Tone::Bad, ..Caption::plain(head, why) }
}

fn restart(name: &str) -> Caption {
    Caption::plain(format!("{name} runs again"), "It knows only what is on disk.")
}

/// A line of a service's ledger, as a sentence without its full stop.
pub fn of_line(service: Service, Line { order, outcome, repeat }: Line) -> String {
    let words::Words { name, refusal, .. } = words::of(service);
    let again = match repeat {
        Repeat::Recognised => return format!("{name} knows the key of order {order}"),
        Repeat::Empty => return format!("{name} has nothing to undo for order {order}"),
        Repeat::Overtaken => return format!("{name} refuses order {order}: already undone"),
        Repeat::Twice => " again",
        Repeat::First => "",
    };
    match (outcome, service) {
        (Outcome::Refused, _) => format!("{name} refuses order {order}: {refusal}"),
        (Outcome::Done, Service::Payment) => {
            format!("Payment charges ${PRICE} for order {order}{again}")
        }
        (Outcome::Done, Service::Stock) => {
            format!("Stock reserves an item for order {order}{again}")
        }
        (Outcome::Done, Service::Shipping) => {
            format!("Shipping sends the parcel of order {order}{again}")
        }
        (Outcome::Undone, Service::Payment) => {
            format!("Payment refunds ${PRICE} for order {order}{again}")
        }
        (Outcome::Undone, _) => format!("Stock releases the item of order {order}{again}"),
        (Outcome::Irreversible, _) => format!("Shipping cannot recall the parcel of order {order}"),
    }
}

fn of_commit(service: Service, line: Line) -> Caption {
    let (tone, text) = match line.repeat {
        Repeat::Twice => (Tone::Bad, "Without a key, the request looks new."),
        Repeat::Recognised => (Tone::Plain, "The first outcome stands."),
        Repeat::Empty => (Tone::Plain, "The command has had no effect so far."),
        Repeat::Overtaken => (Tone::Plain, "The compensation arrived before this command."),
        Repeat::First => match line.outcome {
            Outcome::Done => {
                (Tone::Plain, "This local transaction is committed, and everybody can see it.")
            }
            Outcome::Undone => (Tone::Plain, "The compensation is a new transaction."),
            Outcome::Refused => (Tone::Warn, "The saga cannot go forward."),
            Outcome::Irreversible => (Tone::Bad, "This step has no compensation."),
        },
    };
    Caption { tone, ..Caption::plain(of_line(service, line), text) }
}

fn of_new_status(saga: &Saga, order: u32, status: Status) -> Caption {
    let head = format!("Order {order} is {}", words::status(status));
    match status {
        Status::Doing(step) => {
            let command = words::of(saga.service(step)).command;
            let text = format!("The next command is “{command}”.");
            Caption::plain(format!("Order {order} goes forward"), text)
        }
        Status::Undoing(step) => {
            let undo = words::of(saga.service(step)).undo;
            let text = format!("The next compensation is “{undo}”.");
            Caption::plain(format!("Order {order} goes back"), text)
        }
        Status::Complete => Caption::plain(head, "All three steps are committed."),
        Status::Undone => Caption::plain(head, "No step is left to compensate."),
        _ => Caption::warning(head, "A person has to settle it."),
    }
}

pub fn of_saga(saga: &Saga, happening: saga::Happening) -> Caption {
    use saga::Happening::*;
    match happening {
        Placed(order) => Caption::plain(
            format!("Order {order} is placed"),
            match saga.order(order).map(|order| order.flaw) {
                Some(Flaw::Address) => "Its address is bad, which only shipping can tell.",
                Some(Flaw::Card) => "Its card is bad, which only payment can tell.",
                _ => "Its saga begins.",
            },
        ),
        Committed(service, line) => of_commit(service, line),
        Moved(order, status) => of_new_status(saga, order, status),
        TimedOut(order) => Caption::warning(
            format!("No response comes for order {order}"),
            match saga.rules.on_timeout {
                OnTimeout::Retry => "The orchestrator sends the command again.",
                OnTimeout::GiveUp => "The orchestrator counts the command as failed.",
                OnTimeout::Compensate => "The orchestrator sends the compensation of this step.",
            },
        ),
        Missed(message) => Caption::warning(
            format!("“{}” does not arrive", words::message(saga, message)),
            if saga.is_orchestrated() {
                "Nobody is told that the message is lost."
            } else {
                "The broker keeps the event, to deliver it again."
            },
        ),
        Duplicated(message) => Caption::warning(
            format!("“{}” is duplicated", words::message(saga, message)),
            "The copy follows a moment later.",
        ),
        Delayed(message) => Caption::warning(
            format!("“{}” is delayed", words::message(saga, message)),
            "Later messages can overtake it.",
        ),
        Crashed(Node::Orders) => crash(words::leader(saga)),
        Crashed(Node::Step(step)) => crash(words::of(saga.service(step)).name),
        Restarted(Node::Orders) => restart(words::leader(saga)),
        Restarted(Node::Step(step)) => restart(words::of(saga.service(step)).name),
    }
}

pub fn of_outbox(model: &Outbox, happening: outbox::Happening) -> Caption {
    use outbox::Happening::*;
    let has_outbox = model.publish.has_relay();
    match happening {
        Began(id) => Caption::plain(
            format!("Order {id} is inserted"),
            if has_outbox {
                "The same transaction inserts its event."
            } else {
                "Its transaction is still open."
            },
        ),
        Committed(id) => Caption::plain(
            format!("Order {id} is committed"),
            if has_outbox {
                "Both rows become visible together."
            } else {
                "The broker has no part in this commit."
            },
        ),
        Sent(id) => {
            Caption::plain(format!("Event {id} is published"), "It is on its way to the broker.")
        }
        Stored(id) => {
            Caption::plain(format!("The broker stores event {id}"), "Shipping can read it now.")
        }
        Confirmed(id) => Caption::plain(
            format!("The relay records event {id} as sent"),
            "It will not send it again.",
        ),
        Handled(id, Handling::Shipped) if model.phantoms().contains(&id) => {
            Caption::warning(format!("Order {id} is shipped"), "The database has no such order.")
        }
        Handled(id, Handling::Shipped) => {
            Caption::plain(format!("Order {id} is shipped"), "Its event has arrived.")
        }
        Handled(id, Handling::Skipped) => {
            Caption::plain(format!("Shipping ignores event {id}"), "It knows this id.")
        }
        Handled(id, Handling::ShippedAgain) => Caption::warning(
            format!("Order {id} is shipped again"),
            "Shipping does not remember event ids.",
        ),
        ServiceRestarted => restart("The order service"),
        RelayRestarted => restart("The relay"),
    }
}

pub fn of_log(log: &EventLog, happening: event_log::Happening) -> Caption {
    use event_log::Happening::*;
    match happening {
        Appended(amount) if amount < 0 && log.balance() < 0 => Caption::warning(
            format!("A withdrawal of {} overdraws the account", dollars(-amount)),
            match log.rules.basis {
                Basis::Log => "The log has grown since it was checked.",
                Basis::ReadModel => "It was checked against the read model.",
            },
        ),
        Appended(amount) => {
            let kind = if amount < 0 { "withdrawal" } else { "deposit" };
            let head = format!("A {kind} of {} is appended", dollars(amount.abs()));
            Caption::plain(head, format!("It is event {} of the log.", log.version()))
        }
        Rejected(amount) => Caption::warning(
            format!("A withdrawal of {} is rejected", dollars(-amount)),
            match log.rules.basis {
                Basis::Log => "The log has too little money, so no event is written.",
                Basis::ReadModel => "The read model has too little money, so no event is written.",
            },
        ),
        Conflict(expected) => Caption::warning(
            "The log refuses a withdrawal",
            format!("It expected version {expected}, but the log is at version {}.", log.version()),
        ),
        Applied(event) => Caption::plain(
            format!("The projector applies event {event}"),
            format!("The read model says {}.", dollars(log.shown)),
        ),
        Answered(balance) => Caption::plain(
            format!("The query gets {}", dollars(balance)),
            "The answer comes from the read model.",
        ),
        Restarted => restart("The projector"),
    }
}
