//! Registers: one value that every replica may overwrite.

use super::{Author, Id, Seen};
use std::rc::Rc;

explainer::choice! {
    pub enum RegisterRule {
        Lww = ("lww", "Last write wins"),
        Multi = ("mv", "Multi-value"),
        Arrival = ("arrival", "Wrong: the last message wins"),
    }
}

#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Write {
    pub id: Id,
    pub value: Rc<str>,
    /// What the author's clock said.
    pub timestamp: u64,
    /// The writes that its author had seen, and this one.
    pub seen: Seen,
}

#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Register {
    pub rule: RegisterRule,
    /// Sorted by id. Only a multi-value register has more than one.
    pub writes: Vec<Write>,
    pub seen: Seen,
}

impl Register {
    pub fn new(rule: RegisterRule) -> Register {
        Register { rule, writes: Vec::new(), seen: Seen::default() }
    }

    pub fn values(&self) -> Vec<&str> {
        self.writes.iter().map(|write| &*write.value).collect()
    }

    /// A local write obeys the same rule as one that arrives, so it can lose to a higher timestamp
    /// at once.
    pub fn write(&mut self, author: Author, value: &str, timestamp: u64) -> Write {
        let id = self.seen.count_next(author);
        let write = Write { id, value: value.into(), timestamp, seen: self.seen };
        self.merge_write(&write);
        write
    }

    pub fn merge(&mut self, other: &Register) {
        self.seen.merge(&other.seen);
        for write in &other.writes {
            self.merge_write(write);
        }
    }

    /// Stores a write unless a held one replaces it, and drops the held ones that it replaces.
    fn merge_write(&mut self, new: &Write) {
        let rule = self.rule;
        let replaces = |winner: &Write, loser: &Write| match rule {
            RegisterRule::Lww => (winner.timestamp, winner.id) >= (loser.timestamp, loser.id),
            RegisterRule::Multi => winner.seen.has(loser.id),
            RegisterRule::Arrival => winner.id == new.id,
        };
        if self.writes.iter().any(|held| replaces(held, new)) {
            return;
        }
        self.writes.retain(|held| !replaces(new, held));
        let place = self.writes.partition_point(|held| held.id < new.id);
        self.writes.insert(place, new.clone());
    }
}
