//! A table of heartbeat counters (van Renesse, Minsky and Hayden, 1998). Each member raises its own
//! counter once a period. A member whose counter has not risen for too long is considered dead.

use super::{Change, MemberId, State};
use std::rc::Rc;

/// Heartbeat counters indexed by member id, with 0 for members that are not considered alive.
pub type Counters = Rc<Vec<u16>>;

#[derive(Clone, Debug, Hash)]
pub struct Table {
    id: MemberId,
    /// A member is considered dead once its heartbeat counter has not increased for more than this
    /// many periods.
    timeout: u8,
    /// The highest heartbeat counter received for each member, or 0 if the member is unknown or
    /// forgotten.
    pub counters: Vec<u16>,
    /// For each member, the number of gossip periods since its heartbeat counter last increased.
    pub ages: Vec<u8>,
}

impl Table {
    /// Creates the table of member `id`, which initially knows itself and members `0..known`.
    pub fn new(id: MemberId, known: usize, timeout: u8) -> Table {
        let mut table = Table { id, timeout, counters: vec![1; known], ages: vec![0; known] };
        table.merge_counter(id, 1, &mut Vec::new());
        table
    }

    pub fn state(&self, id: MemberId) -> State {
        let index = usize::from(id);
        let is_known = self.counters.get(index).is_some_and(|counter| *counter > 0);
        if !is_known {
            return State::Unknown;
        }
        if self.ages[index] > self.timeout { State::Dead } else { State::Alive }
    }

    /// Increments this member's counter, to at least `least`, and returns it. After a restart,
    /// `least` must come from the clock, or peers would discard the new heartbeats as stale.
    pub fn beat(&mut self, least: u16) -> u16 {
        let own = &mut self.counters[usize::from(self.id)];
        *own = least.max(own.saturating_add(1));
        *own
    }

    /// Ages all entries by one period. Dead members are kept for `remember` periods, so that stale
    /// gossip cannot revive them.
    pub fn age(&mut self, remember: u8, changes: &mut Vec<Change>) {
        for ((counter, age), subject) in self.counters.iter_mut().zip(&mut self.ages).zip(0..) {
            if *counter == 0 || subject == self.id {
                continue;
            }
            if *age == self.timeout {
                changes.push(Change { subject, was: State::Alive, now: State::Dead, is_own: true });
            }
            *age += 1;
            if *age > self.timeout + remember {
                // Forget the member.
                *counter = 0;
            }
        }
    }

    /// The counters to gossip: those of the members that are considered alive.
    pub fn alive(&self) -> Counters {
        let entries = self.counters.iter().zip(&self.ages);
        let counters =
            entries.map(|(counter, age)| if *age <= self.timeout { *counter } else { 0 });
        Rc::new(counters.collect())
    }

    /// Records one member's counter. If it is higher than the known one, the member is alive.
    pub fn merge_counter(&mut self, subject: MemberId, counter: u16, changes: &mut Vec<Change>) {
        let place = usize::from(subject);
        let was = self.state(subject);
        if place >= self.counters.len() {
            self.counters.resize(place + 1, 0);
            self.ages.resize(place + 1, 0);
        }
        if counter > self.counters[place] {
            self.counters[place] = counter;
            self.ages[place] = 0;
            if was != State::Alive {
                changes.push(Change { subject, was, now: State::Alive, is_own: false });
            }
        }
    }

    /// Merges received counters, keeping the higher one for each member. If they come from a
    /// central monitor, a counter of 0 marks that member as dead.
    pub fn merge(&mut self, counters: &[u16], is_from_monitor: bool, changes: &mut Vec<Change>) {
        for (&counter, subject) in counters.iter().zip(0..) {
            // A member beyond the end of the table is unknown, which a counter of 0 expresses.
            let known_counter = self.counters.get(usize::from(subject)).copied().unwrap_or(0);
            let is_declared_dead = is_from_monitor && counter == 0 && subject != self.id;
            if counter > known_counter {
                self.merge_counter(subject, counter, changes);
            } else if is_declared_dead && self.state(subject) == State::Alive {
                self.ages[usize::from(subject)] = self.timeout + 1;
                changes.push(Change {
                    subject,
                    was: State::Alive,
                    now: State::Dead,
                    is_own: false,
                });
            }
        }
    }
}
