//! Checks that no acknowledged write is lost: some disk must still hold its version, or one that
//! has rightly replaced it, or it must be on its way to a disk.
//!
//! A write is lost if all its disks are wiped, or if a clock gives the later timestamp to a write
//! that had ended before it began. A write that loses to a *concurrent* one is only counted, as
//! `dropped`.

use super::ConsistencyChecker;
use crate::invariant::Invariant;
use crate::model::entry::Entry;
use crate::model::version::{Relation, Stamp};
use crate::protocol::{Due, Protocol};
use crate::types::{KeyId, Message, Op, OpKind, only};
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
    /// Checks that every acknowledged write survives. Called when a disk changes, and when a write
    /// may have ended its way without reaching one.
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
        let preserves_it = |entry: &Entry| *entry == write.version || rightly_replaces_it(entry);

        let stored = self.on_disk(key).chain(self.observer.checker.purged(key));
        !stored.chain(self.on_way_to_disk(key)).any(preserves_it)
    }

    /// The versions of a key that a scheduled event will store, unless a fault prevents it.
    fn on_way_to_disk(&self, key: KeyId) -> impl Iterator<Item = &Entry> {
        let messages = self.queue.iter().filter_map(|(_, due)| self.message_stored_by(due));
        messages.filter(move |message| message.key == key).flat_map(|sent| sent.versions.iter())
    }

    /// The message whose versions this event will store, in a replica or as a hint.
    fn message_stored_by(&self, due: &Due) -> Option<&Message> {
        let arriving = match *due {
            Due::Arrive(id, index) => self.op(id)?.messages.get(usize::from(index))?,
            Due::ArriveInBackground(id, _) => self.background_message(id)?,
            Due::CoordinatorTimeout(id) => return self.write_hinted_at_timeout(self.op(id)?),
            _ => return None,
        };
        let will_be_stored = arriving.is_for_disk()
            && arriving.lost.is_none()
            && self.lacks_any_of(arriving.to.as_node()?, arriving.key, &arriving.versions);
        will_be_stored.then_some(arriving)
    }

    /// The write that a coordinator will keep as a hint, unless the silent replicas answer in time.
    fn write_hinted_at_timeout<'a>(&self, op: &'a Op) -> Option<&'a Message> {
        let keeps_hints = op.kind == OpKind::Write && self.setup.settings.hinted_handoff;
        let owners = op.waiting & !op.past_hint_window & !only(op.coordinator);
        if !keeps_hints || op.is_forgotten || owners == 0 {
            return None;
        }
        op.messages.iter().find(|message| message.is_write())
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
