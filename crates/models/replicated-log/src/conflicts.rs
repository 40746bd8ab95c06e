//! Conflict resolution for two leaders that both accept writes to the same key.

use super::{Entry, Replica};
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Resolution {
    LastWriterWins,
    /// The value is a set, and each write adds an element.
    Merge,
    /// A read returns all conflicting values, and the next write replaces them.
    Ask,
}

impl Entry {
    fn origin(&self) -> usize {
        usize::from(self.epoch.leader % 2)
    }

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
    let both = latest(log);
    let is_replaced = |entry: &Entry| {
        both[1 - entry.origin()].is_some_and(|other| entry.is_known_in(other.version))
    };
    both.into_iter()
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
            last.map(|entry| entry.value).into_iter().collect::<Vec<_>>()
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
