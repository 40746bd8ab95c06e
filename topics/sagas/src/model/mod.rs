//! The three mechanisms. Each advances in beats: in one beat, every message makes one hop and every
//! part does one piece of work. Faults fall between beats.

pub mod books;
pub mod event_log;
pub mod outbox;
pub mod saga;
pub mod tables;

use crate::readouts::Invariant;

/// A crashed part runs again after this many beats.
pub const RESTART_BEATS: u8 = 5;
/// The beats between two orders that arrive by themselves.
pub const ORDER_GAP: u8 = 3;
pub const MOST_ORDERS: u32 = 12;

/// A check that does not hold, and why.
pub type Breach = (Invariant, String);

/// Whether a part runs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Downtime {
    /// The beats until it runs again.
    left: u8,
    pub has_crashed: bool,
}

impl Downtime {
    pub fn is_down(self) -> bool {
        self.left > 0
    }

    pub fn crash(&mut self) -> Result<(), String> {
        if self.is_down() {
            return Err("that part is already down; wait until it runs again".into());
        }
        *self = Downtime { left: RESTART_BEATS, has_crashed: true };
        Ok(())
    }

    /// Returns whether the part restarts in this beat.
    fn beat(&mut self) -> bool {
        let restarts = self.left == 1;
        self.left = self.left.saturating_sub(1);
        restarts
    }
}

/// The orders that will arrive by themselves.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Arrivals {
    left: u32,
    wait: u8,
}

impl Arrivals {
    fn new(orders: u32) -> Arrivals {
        Arrivals { left: orders, wait: 0 }
    }

    /// Returns whether an order arrives in this beat.
    fn beat(&mut self) -> bool {
        self.wait = self.wait.saturating_sub(1);
        let arrives = self.left > 0 && self.wait == 0;
        if arrives {
            *self = Arrivals { left: self.left - 1, wait: ORDER_GAP };
        }
        arrives
    }

    /// Says why the reader cannot add an order to those that were placed.
    fn admit(self, placed: usize, service: Downtime) -> Result<(), String> {
        if service.is_down() {
            return Err("the part that takes orders is down; wait until it runs again".into());
        }
        match placed as u32 + self.left < MOST_ORDERS {
            true => Ok(()),
            false => Err(format!("a run has at most {MOST_ORDERS} orders; start a new run")),
        }
    }
}
