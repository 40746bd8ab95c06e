//! Messages on their way. They travel by themselves, or wait beside their acceptor until they are
//! delivered.

use super::World;
use crate::model::search::Step;
use crate::model::{Body, Message};
use sim::{MS, Micros, SECOND};

/// How long a held message takes to the place where it waits.
pub const DOCKING: Micros = 400 * MS;
/// How long it takes from there to its receiver.
const UNDOCKING: Micros = 400 * MS;
/// How long a lost message stays in the picture.
const LINGERING: Micros = 900 * MS;
const DELAY: Micros = SECOND;
/// An accept carries the value, which takes longer.
const ACCEPT_DELAY: Micros = 1_500 * MS;
/// Each acceptor is this much farther away than the one before.
const STAGGER: Micros = 100 * MS;

#[derive(Clone, Hash)]
pub struct Flight {
    pub id: u32,
    pub message: Message,
    pub sent: Micros,
    /// Its place among the held messages of its acceptor. `None` if it travels by itself.
    pub dock: Option<u32>,
    /// When it sets off for its receiver, and when it arrives. `None` while it waits.
    pub leg: Option<(Micros, Micros)>,
    /// When it is lost. That may be in the future.
    pub lost: Option<Micros>,
    /// Whether the answer to it travels by itself, although other messages are held.
    pub is_answered_at_once: bool,
}

impl Flight {
    pub fn ends(&self) -> Option<Micros> {
        self.lost.map(|lost| lost + LINGERING).or(self.leg.map(|(_, arrives)| arrives))
    }

    pub fn is_waiting(&self) -> bool {
        self.leg.is_none() && self.lost.is_none()
    }

    pub fn release(&mut self, at: Micros) {
        let leaves = at.max(self.sent + DOCKING);
        self.leg = Some((leaves, leaves + UNDOCKING));
    }
}

impl World {
    pub(super) fn send(&mut self, at: Micros, message: Message, is_held: bool) {
        self.sent += 1;
        self.last_message += 1;
        let mut flight = Flight {
            id: self.last_message,
            message,
            sent: at,
            dock: None,
            leg: None,
            lost: None,
            is_answered_at_once: false,
        };
        if is_held {
            let is_taken = |dock| {
                self.flights
                    .iter()
                    .any(|it| (it.message.acceptor, it.dock) == (message.acceptor, Some(dock)))
            };
            flight.dock = (0..).find(|dock| !is_taken(*dock));
            let is_unused = !self.script.is_empty()
                && self.script.iter().all(|(_, step)| *step != Step::Exchange(message));
            flight.lost = is_unused.then_some(at + DOCKING);
        } else {
            let delay = if matches!(message.body, Body::Accept(_)) { ACCEPT_DELAY } else { DELAY };
            let delay = delay + STAGGER * Micros::from(message.acceptor);
            flight.leg = Some((at, at + delay));
            let is_lost =
                !self.holds_messages() && u64::from(self.random.below(100)) < self.settings.loss.0;
            flight.lost = is_lost.then_some(at + delay / 2);
        }
        self.flights.push(flight);
    }

    pub fn flight(&self, id: u32) -> Option<&Flight> {
        self.flights.iter().find(|flight| flight.id == id)
    }

    pub fn waiting(&self) -> impl Iterator<Item = &Flight> {
        self.flights.iter().filter(|flight| flight.is_waiting())
    }
}
