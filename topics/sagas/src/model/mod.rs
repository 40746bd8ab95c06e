//! Three ways to keep data consistent where no transaction spans all the systems that hold it.
//!
//! - [`saga`]: each service commits its step alone, and a failure is repaired by compensating the
//!   earlier steps. Every order ends complete or undone if each step is recorded, is idempotent,
//!   and can be compensated or comes last. [`books`] has the services' ledgers.
//! - [`outbox`]: an order and its event are written in one transaction, and a relay publishes the
//!   event later, at least once. [`tables`] has the database.
//! - [`event_log`]: the events themselves are the record, and a read model follows them.
//!
//! Each model advances in ticks that are called beats: in one, every message makes one hop and
//! every component does one piece of work. Faults fall between beats. A model's `beat` returns what
//! has happened, and its `breaches` the invariants that are violated.
//!
//! Unlike in real systems, the broker and the disks never fail, timeouts have no backoff, and
//! idempotency keys never expire. Only [`tables`] is compared with a real system, PostgreSQL.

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

/// Whether a component is down after a crash, and for how much longer.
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
    /// The beats until the next one.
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

    /// Checks that the reader may add an order to those that were placed and those still to come.
    fn admit(self, placed: usize, service: Downtime) -> Result<(), String> {
        if service.is_down() {
            return Err("the part that takes orders is down; wait until it runs again".into());
        }
        if placed as u32 + self.left >= MOST_ORDERS {
            return Err(format!("a run has at most {MOST_ORDERS} orders; start a new run"));
        }
        Ok(())
    }
}
