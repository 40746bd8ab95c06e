//! Conflict resolution for two leaders that both accept writes to the same key.
//!
//! Each write carries a version vector: how many writes of each leader its own leader had seen. One
//! write replaces another if its vector includes that write. If neither includes the other, they
//! are concurrent, and a [`Resolution`] decides what a read returns.

use super::{Entry, Replica};
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Resolution {
    /// The write with the latest wall-clock time wins.
    LastWriterWins,
    /// The value is a set, and each write adds an element.
    Merge,
    /// A read returns all conflicting values, and the next write replaces them.
    Ask,
}

impl Entry {
    /// Which leader accepted this write: 0 or 1, its index in a version vector.
    fn origin(&self) -> usize {
        usize::from(self.epoch.leader % 2)
    }

    /// Whether the version vector `version` includes this write.
    fn is_known_in(&self, version: [u32; 2]) -> bool {
        self.version[self.origin()] <= version[self.origin()]
    }
}

/// The latest write of each leader.
fn latest(log: &[Entry]) -> [Option<&Entry>; 2] {
    [0, 1].map(|leader| log.iter().rfind(|entry| entry.origin() == leader))
}

/// The log's version vector: how many writes it contains from each leader.
pub fn version(log: &[Entry]) -> [u32; 2] {
    latest(log).map(|entry| entry.map_or(0, |entry| entry.version[entry.origin()]))
}

/// The values that no causally later write has overwritten. Two values mean a conflict.
pub fn siblings(log: &[Entry]) -> Vec<u32> {
    let latest_writes = latest(log);
    let is_replaced = |entry: &Entry| {
        let of_other_leader = latest_writes[1 - entry.origin()];
        of_other_leader.is_some_and(|other| entry.is_known_in(other.version))
    };
    latest_writes
        .into_iter()
        .flatten()
        .filter(|entry| !is_replaced(entry))
        .map(|entry| entry.value)
        .collect()
}

/// The values that a read returns after conflict resolution, regardless of the order in which the
/// writes arrived.
pub fn resolve(log: &[Entry], resolution: Resolution) -> Vec<u32> {
    let of_leader = |leader| log.iter().filter(move |entry| entry.origin() == leader);
    match resolution {
        Resolution::LastWriterWins => {
            let last = log.iter().max_by_key(|entry| (entry.timestamp, entry.value));
            last.map(|entry| entry.value).into_iter().collect()
        }
        Resolution::Merge => of_leader(0).chain(of_leader(1)).map(|entry| entry.value).collect(),
        Resolution::Ask => siblings(log),
    }
}

impl Replica {
    /// Appends the writes in the other leader's log that this replica lacks.
    pub fn merge_missing_writes(&mut self, other: &[Entry]) {
        let known = version(&self.log);
        Rc::make_mut(&mut self.log).extend(other.iter().filter(|entry| !entry.is_known_in(known)));
    }
}
