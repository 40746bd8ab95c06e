//! Checks that no acknowledged write is lost: some disk must still hold its version, or one that
//! has rightly replaced it.
//!
//! A write is lost if all its disks are wiped, or if a clock gives the later timestamp to a write
//! that had ended before it began. A write that loses to a *concurrent* one is only counted, as
//! `dropped`.

use super::ConsistencyChecker;
use crate::invariant::Invariant;
use crate::model::entry::Entry;
use crate::model::version::{Relation, Stamp};
use crate::protocol::Protocol;
use crate::types::KeyId;
use explainer::impossible;
use sim::Micros;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct AckedWrite {
    pub version: Entry,
    pub invoked: Micros,
    pub acked: Micros,
}

impl ConsistencyChecker {
    /// Adds a newly acknowledged write to those that must survive, in place of those that it
    /// replaces.
    pub(super) fn expect_to_survive(&mut self, key: KeyId, new: AckedWrite) {
        let Some(must_survive) = self.must_survive.get_mut(usize::from(key)) else {
            return impossible!("each key is checked");
        };
        let overlaps_in_time = |old: &AckedWrite| old.acked >= new.invoked;
        let beats_new = |old: &AckedWrite| old.version.relation(&new.version) == Relation::After;
        let is_replaced = |old: &AckedWrite| new.version.covers(&old.version);

        // Of two overlapping writes to a key, the store keeps one and drops the other without
        // telling its client. Vector clocks prevent that: they keep both writes as siblings, or
        // show that one write had seen the other.
        let drops_silently = !matches!(new.version.stamp, Stamp::Vector(_));

        if must_survive.iter().any(|old| beats_new(old) && overlaps_in_time(old)) {
            if drops_silently {
                self.dropped += 1;
            }
            return;
        }

        if drops_silently {
            let losers =
                must_survive.iter().filter(|old| is_replaced(old) && overlaps_in_time(old));
            self.dropped += losers.count() as u64;
        }
        must_survive.retain(|old| !is_replaced(old));
        must_survive.push(new);
    }
}

impl Protocol {
    /// Called when a disk changes: checks that every acknowledged write is still stored somewhere.
    pub(crate) fn check_durability(&mut self, at: Micros, key: KeyId) {
        while let Some(write) = self.take_lost_write(key) {
            self.report_lost_write(at, key, &write.version);
        }
    }

    /// Removes the first write that is lost from those that must survive.
    fn take_lost_write(&mut self, key: KeyId) -> Option<AckedWrite> {
        let Some(must_survive) = self.observer.checker.must_survive.get(usize::from(key)) else {
            impossible!("each key is checked");
            return None;
        };
        let index = must_survive.iter().position(|write| self.is_write_lost(key, write))?;
        Some(self.observer.checker.must_survive.get_mut(usize::from(key))?.remove(index))
    }

    fn is_write_lost(&self, key: KeyId, write: &AckedWrite) -> bool {
        let rightly_replaces_it = |stored: &Entry| {
            stored.covers(&write.version) && !self.was_acked_before(stored.value, write.invoked)
        };
        let mut versions = self.on_disk(key).chain(self.observer.checker.purged(key));
        !versions.any(|stored| *stored == write.version || rightly_replaces_it(stored))
    }

    fn report_lost_write(&mut self, at: Micros, key: KeyId, version: &Entry) {
        self.observer.checker.lost += 1;
        if self.observer.checker.is_broken(Invariant::Durable) {
            return;
        }

        // An older write that has wrongly replaced this one, if that is the cause.
        let winner = self.on_disk(key).find(|stored| stored.covers(version));
        let winner = winner.map(|winner| winner.value);

        let lost = self.written_text(version.value);
        let key_name = self.naming.the_key(key);
        let why = match winner.map(|winner| self.written_text(winner)) {
            Some(winner) => format!(
                "{lost} for {key_name} was acknowledged, but {winner}, which had ended before \
                 {lost} began, has the later timestamp and replaces it"
            ),
            None => format!("{lost} for {key_name} was acknowledged, but no disk has it any more"),
        };
        self.observer.checker.violations.add_with(Invariant::Durable, at, || why);
        self.log_lost(at, version.value, key, winner);
    }

    /// Every version of a key on any disk, including hints and the disks of crashed nodes.
    pub(crate) fn on_disk(&self, key: KeyId) -> impl Iterator<Item = &Entry> {
        self.nodes.iter().flat_map(move |node| node.versions_on_disk(key))
    }
}
