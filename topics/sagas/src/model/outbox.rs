//! A service that stores an order and has to publish its event: by a dual write, or through an
//! outbox.
//!
//! A dual write commits to the database and publishes to the broker separately, so a crash between
//! the two loses an event, or publishes one without an order. With an outbox, the event is a row in
//! the order's own transaction, and a relay publishes it afterwards. A relay that crashes may
//! publish it twice, so the consumer, shipping, has to remember ids. An event has its order's id.

use super::tables::{Reader, State, Tables};
use super::{Arrivals, Breach, Downtime};
use crate::readouts::Invariant;

/// The beats for which a slow transaction stays open.
const SLOW_BEATS: u8 = 8;

explainer::choice! {
    pub enum Publish {
        CommitFirst = ("commit-first", "Dual write: commit first"),
        PublishFirst = ("publish-first", "Dual write: publish first"),
        Unsent = ("unsent", "Outbox: poll unsent rows"),
        LastId = ("last-id", "Outbox: poll above the last id"),
        Cdc = ("cdc", "Outbox: change data capture"),
    }
}

impl Publish {
    pub fn has_relay(self) -> bool {
        self.reader().is_some()
    }

    /// How the relay finds new events. `None` for a dual write, which has no relay.
    pub fn reader(self) -> Option<Reader> {
        match self {
            Publish::CommitFirst | Publish::PublishFirst => None,
            Publish::Unsent => Some(Reader::Unsent),
            Publish::LastId => Some(Reader::AboveLastId),
            Publish::Cdc => Some(Reader::Log),
        }
    }
}

/// What the relay has in its memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Relay {
    Idle,
    Publishing(u32),
    /// The broker has the event, and the database does not know that yet.
    Acknowledged(u32),
}

/// A request in the order service's memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Job {
    /// An open transaction that commits after this many beats.
    Commit { id: u32, beats: u8 },
    /// The second half of a dual write that commits first.
    Publish(u32),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Handling {
    Shipped,
    /// The event was recognised as a duplicate.
    Skipped,
    ShippedAgain,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Happening {
    /// The order's transaction has begun.
    Began(u32),
    Committed(u32),
    /// The event is on its way to the broker.
    Sent(u32),
    /// The broker has the event.
    Stored(u32),
    /// The relay has recorded in the database that the event was sent.
    Confirmed(u32),
    Handled(u32, Handling),
    ServiceRestarted,
    RelayRestarted,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Outbox {
    pub publish: Publish,
    pub tables: Tables,
    pub relay: Relay,
    /// The events on their way to the broker.
    pub travelling: Vec<u32>,
    /// The events that the broker has stored.
    pub broker: Vec<u32>,
    /// What the consumer did with each event of the broker.
    pub handled: Vec<(u32, Handling)>,
    pub service_downtime: Downtime,
    pub relay_downtime: Downtime,
    /// Whether the consumer remembers the ids that it has handled.
    has_keys: bool,
    jobs: Vec<Job>,
    arrivals: Arrivals,
    is_first_slow: bool,
}

impl Outbox {
    pub fn new(publish: Publish, has_keys: bool, orders: u32, is_first_slow: bool) -> Outbox {
        Outbox {
            publish,
            tables: Tables::default(),
            relay: Relay::Idle,
            travelling: Vec::new(),
            broker: Vec::new(),
            handled: Vec::new(),
            service_downtime: Downtime::default(),
            relay_downtime: Downtime::default(),
            has_keys,
            jobs: Vec::new(),
            arrivals: Arrivals::new(orders),
            is_first_slow,
        }
    }

    /// The orders that were placed, and those that will arrive by themselves.
    pub fn expected_orders(&self) -> usize {
        self.tables.rows.len() + self.arrivals.left as usize
    }

    /// Returns the order's id.
    pub fn place(&mut self, is_slow: bool) -> Result<u32, String> {
        self.arrivals.admit(self.tables.rows.len(), self.service_downtime)?;
        Ok(self.begin(is_slow))
    }

    fn begin(&mut self, is_slow: bool) -> u32 {
        let id = self.tables.insert();
        let mut usual_beats = 1;
        if self.publish == Publish::PublishFirst {
            self.travelling.push(id);
            // The service waits for the broker before it commits.
            usual_beats += 1;
        }
        let beats = if is_slow { SLOW_BEATS } else { usual_beats };
        self.jobs.push(Job::Commit { id, beats });
        id
    }

    pub fn crash_service(&mut self) -> Result<(), String> {
        self.service_downtime.crash()?;
        for job in std::mem::take(&mut self.jobs) {
            if let Job::Commit { id, .. } = job {
                self.tables.roll_back(id);
            }
        }
        Ok(())
    }

    pub fn crash_relay(&mut self) -> Result<(), String> {
        if !self.publish.has_relay() {
            return Err("a dual write has no relay; choose an outbox first".into());
        }
        self.relay_downtime.crash()?;
        self.relay = Relay::Idle;
        Ok(())
    }

    /// Whether nothing more will happen without an action.
    pub fn is_quiet(&self) -> bool {
        let is_running = !self.service_downtime.is_down() && !self.relay_downtime.is_down();
        let has_row =
            self.publish.reader().is_some_and(|reader| self.tables.next(reader).is_some());
        let is_delivered = self.travelling.is_empty() && self.handled.len() == self.broker.len();
        is_running && is_delivered && !has_row && self.jobs.is_empty() && self.arrivals.left == 0
    }

    /// The parts work from the consumer backwards, so that an event makes one hop in a beat.
    pub fn beat(&mut self) -> Vec<Happening> {
        let mut happenings: Vec<_> = self.consume().into_iter().collect();
        happenings.extend(self.travelling.iter().map(|id| Happening::Stored(*id)));
        self.broker.append(&mut self.travelling);

        if self.relay_downtime.beat() {
            happenings.push(Happening::RelayRestarted);
        }
        if self.service_downtime.beat() {
            happenings.push(Happening::ServiceRestarted);
        }
        happenings.extend(self.run_relay());
        for job in std::mem::take(&mut self.jobs) {
            happenings.extend(self.run_job(job));
        }
        if !self.service_downtime.is_down() && self.arrivals.beat() {
            let is_slow = std::mem::take(&mut self.is_first_slow);
            happenings.push(Happening::Began(self.begin(is_slow)));
        }
        happenings
    }

    fn consume(&mut self) -> Option<Happening> {
        let id = *self.broker.get(self.handled.len())?;
        let is_duplicate = self.handled.iter().any(|(earlier, _)| *earlier == id);
        let handling = if !is_duplicate {
            Handling::Shipped
        } else if self.has_keys {
            Handling::Skipped
        } else {
            Handling::ShippedAgain
        };
        self.handled.push((id, handling));
        Some(Happening::Handled(id, handling))
    }

    fn run_relay(&mut self) -> Option<Happening> {
        if self.relay_downtime.is_down() {
            return None;
        }
        let reader = self.publish.reader()?;
        match self.relay {
            Relay::Idle => {
                let id = self.tables.next(reader)?;
                self.travelling.push(id);
                self.relay = Relay::Publishing(id);
                Some(Happening::Sent(id))
            }
            Relay::Publishing(id) => {
                self.relay = Relay::Acknowledged(id);
                None
            }
            Relay::Acknowledged(id) => {
                self.tables.confirm(reader, id);
                self.relay = Relay::Idle;
                Some(Happening::Confirmed(id))
            }
        }
    }

    fn run_job(&mut self, job: Job) -> Option<Happening> {
        match job {
            Job::Commit { id, beats: ..=1 } => {
                self.tables.commit(id);
                if self.publish == Publish::CommitFirst {
                    self.jobs.push(Job::Publish(id));
                }
                Some(Happening::Committed(id))
            }
            Job::Commit { id, beats } => {
                self.jobs.push(Job::Commit { id, beats: beats - 1 });
                None
            }
            Job::Publish(id) => {
                self.travelling.push(id);
                Some(Happening::Sent(id))
            }
        }
    }

    /// The committed orders whose event is not in the broker, once nothing is under way.
    pub fn lost(&self) -> Vec<u32> {
        if !self.is_quiet() {
            return Vec::new();
        }
        self.tables.commits.iter().copied().filter(|id| !self.broker.contains(id)).collect()
    }

    /// The events in the broker whose order was rolled back.
    pub fn phantoms(&self) -> Vec<u32> {
        let rolled_back = self.tables.rows.iter().filter(|row| row.state == State::RolledBack);
        rolled_back.map(|row| row.id).filter(|id| self.broker.contains(id)).collect()
    }

    pub fn breaches(&self) -> Vec<Breach> {
        let mut breaches = Vec::new();
        for id in self.lost() {
            let why = format!("The event of committed order {id} is never published.");
            breaches.push((Invariant::Kept, why));
        }
        for id in self.phantoms() {
            breaches.push((Invariant::Real, format!("Event {id} is out, but has no order.")));
        }
        for (id, handling) in &self.handled {
            if *handling == Handling::ShippedAgain {
                let why =
                    format!("Event {id} was published again, so its order was shipped twice.");
                breaches.push((Invariant::Once, why));
            }
        }
        breaches
    }
}
