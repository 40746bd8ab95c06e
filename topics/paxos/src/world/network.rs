//! The simulated network.
//!
//! Normally a message travels by itself, and may be lost at random. While the user or a replay
//! decides what arrives, messages are *held*: each waits in a queue beside its acceptor until it is
//! released or dropped.

use super::World;
use crate::model::search::Step;
use crate::model::{AcceptorId, Body, Message};
use crate::settings::Network;
use sim::{MS, Micros, SECOND};

/// How long a held message takes from its sender to the queue.
pub const TIME_TO_QUEUE: Micros = 400 * MS;
/// How long it takes from the queue to its receiver.
const TIME_FROM_QUEUE: Micros = 400 * MS;
/// How long a lost message stays in the picture.
const LOST_MESSAGE_LIFETIME: Micros = 900 * MS;
const DELAY: Micros = SECOND;
/// An `Accept` carries the value, which takes longer.
const ACCEPT_DELAY: Micros = 1_500 * MS;
/// Each acceptor is this much farther away than the one before.
const EXTRA_DELAY_PER_ACCEPTOR: Micros = 100 * MS;

/// When a message sets off for its receiver, and when it gets there.
#[derive(Clone, Copy, Hash)]
pub struct Trip {
    pub departs_at: Micros,
    pub arrives_at: Micros,
}

/// A message in the network.
#[derive(Clone, Hash)]
pub struct Flight {
    pub id: u32,
    pub message: Message,
    pub sent_at: Micros,
    /// Its position among the held messages of its acceptor. `None` if it was never held.
    pub queue_position: Option<u32>,
    /// `None` until a held message is released.
    pub trip: Option<Trip>,
    /// This time may be in the future.
    pub lost_at: Option<Micros>,
    /// Whether the answer to this request travels by itself, although other messages are held.
    pub is_answered_at_once: bool,
}

impl Flight {
    /// When it leaves the network, or `None` while it waits.
    pub fn ends_at(&self) -> Option<Micros> {
        match self.lost_at {
            Some(lost_at) => Some(lost_at + LOST_MESSAGE_LIFETIME),
            None => self.trip.map(|trip| trip.arrives_at),
        }
    }

    /// Whether it is held, and has been neither released nor dropped.
    pub fn is_waiting(&self) -> bool {
        self.trip.is_none() && self.lost_at.is_none()
    }

    pub fn is_lost_by(&self, at: Micros) -> bool {
        self.lost_at.is_some_and(|lost_at| lost_at <= at)
    }

    /// Lets a held message go on to its receiver, as soon as it has reached the queue.
    pub fn release(&mut self, at: Micros) {
        let departs_at = at.max(self.sent_at + TIME_TO_QUEUE);
        self.trip = Some(Trip { departs_at, arrives_at: departs_at + TIME_FROM_QUEUE });
    }

    /// Releases a request, and lets its answer pass without being held.
    pub fn release_with_answer(&mut self, at: Micros) {
        self.release(at);
        self.is_answered_at_once = true;
    }
}

impl World {
    pub fn flight(&self, id: u32) -> Option<&Flight> {
        self.flights.iter().find(|flight| flight.id == id)
    }

    pub fn waiting_flights(&self) -> impl Iterator<Item = &Flight> {
        self.flights.iter().filter(|flight| flight.is_waiting())
    }

    pub fn has_waiting_flights(&self) -> bool {
        self.waiting_flights().next().is_some()
    }

    pub(super) fn holds_messages(&self) -> bool {
        self.settings.network == Network::Hand || !self.replay.is_empty()
    }

    pub(super) fn send(&mut self, at: Micros, message: Message) {
        if self.holds_messages() {
            self.send_to_queue(at, message);
        } else {
            self.send_without_holding(at, message);
        }
    }

    fn send_to_queue(&mut self, at: Micros, message: Message) {
        let mut flight = self.new_flight(at, message);
        flight.queue_position = self.first_free_queue_position(message.acceptor);

        // In a replay, a message that no step delivers is lost as it reaches the queue.
        let is_replaying = !self.replay.is_empty();
        if is_replaying && self.replay.iter().all(|(_, step)| *step != Step::Exchange(message)) {
            flight.lost_at = Some(at + TIME_TO_QUEUE);
        }
        self.flights.push(flight);
    }

    pub(super) fn send_without_holding(&mut self, at: Micros, message: Message) {
        let base_delay = if matches!(message.body, Body::Accept(_)) { ACCEPT_DELAY } else { DELAY };
        let delay = base_delay + EXTRA_DELAY_PER_ACCEPTOR * Micros::from(message.acceptor);
        let mut flight = self.new_flight(at, message);
        flight.trip = Some(Trip { departs_at: at, arrives_at: at + delay });

        // Nothing is lost at random while the user or a replay decides what arrives.
        let loss_percent = self.settings.loss.0;
        if !self.holds_messages() && u64::from(self.random.below(100)) < loss_percent {
            flight.lost_at = Some(at + delay / 2);
        }
        self.flights.push(flight);
    }

    /// Counts a message as sent, and gives it an id.
    fn new_flight(&mut self, at: Micros, message: Message) -> Flight {
        self.messages_sent += 1;
        self.last_message_id += 1;
        Flight {
            id: self.last_message_id,
            message,
            sent_at: at,
            queue_position: None,
            trip: None,
            lost_at: None,
            is_answered_at_once: false,
        }
    }

    fn first_free_queue_position(&self, acceptor: AcceptorId) -> Option<u32> {
        let is_taken = |position| {
            self.flights.iter().any(|flight| {
                flight.message.acceptor == acceptor && flight.queue_position == Some(position)
            })
        };
        (0..).find(|position| !is_taken(*position))
    }
}
