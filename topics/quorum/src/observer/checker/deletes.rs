//! Checks that deleted values stay deleted.
//!
//! A delete is stored as a *tombstone*, which replicas *purge* after a grace period. If one replica
//! has missed the delete until then, nothing beats its old value any more: the value is
//! *resurrected*. A repair within the grace period prevents that.

use crate::invariant::Invariant;
use crate::model::entry::Entry;
use crate::model::version;
use crate::protocol::Protocol;
use crate::types::*;
use crate::world::World;
use sim::Micros;
use std::rc::Rc;

impl Protocol {
    pub(crate) fn observe_purged(&mut self, key: KeyId, tombstones: &[Entry]) {
        if let Some(purged) = self.observer.checker.purged.get_mut(usize::from(key)) {
            version::merge_all(Rc::make_mut(purged), tombstones);
        }
    }

    /// A read's versions, plus the tombstones that it has seen in effect. A read that returns none
    /// of the values which a delete has replaced has seen that delete, even without its tombstone.
    pub(super) fn with_implied_tombstones(&self, read: &Op) -> Versions {
        let purged = self.observer.checker.purged(read.key);
        let acked = read.freshness().newest_acked.iter().filter(|entry| entry.is_tombstone);

        let mut seen = read.versions.clone();
        for tombstone in purged.iter().chain(acked) {
            let is_deleted_value = |entry: &Entry| !entry.is_tombstone && tombstone.covers(entry);
            if !read.versions.iter().any(is_deleted_value) {
                version::merge(Rc::make_mut(&mut seen), *tombstone);
            }
        }
        seen
    }

    /// Whether this is a value that an acknowledged delete had replaced, and whose tombstone has
    /// been purged.
    fn is_resurrected(&self, key: KeyId, entry: &Entry) -> bool {
        let had_replaced_it = |tombstone: &Entry| {
            let delete = self.write_record(tombstone.value);
            let was_acknowledged = delete.is_some_and(|delete| delete.acked.is_some());
            let was_invoked_later = tombstone.value > entry.value;
            was_acknowledged && was_invoked_later && tombstone.covers(entry)
        };
        !entry.is_tombstone && self.observer.checker.purged(key).iter().any(had_replaced_it)
    }

    fn holders_of_resurrected_value(&self, key: KeyId) -> NodeSet {
        let holds_one = |node: &NodeId| {
            self.stored_versions(*node, key).iter().any(|entry| self.is_resurrected(key, entry))
        };
        collect_set(self.replicas(key).iter().copied().filter(holds_one))
    }

    pub(super) fn check_read_of_deleted_value(&mut self, at: Micros, read: &Op) {
        let resurrected = read.versions.iter().find(|entry| self.is_resurrected(read.key, entry));
        let Some(entry) = resurrected else { return };

        let read_name = self.linked_op_name(read.id);
        let value = self.naming.value(entry.value);
        let key_name = self.naming.the_key(read.key);
        self.observer.checker.violations.add_with(Invariant::StaysDeleted, at, || {
            format!(
                "{read_name} returned {value} for {key_name}: a replica missed its delete, and \
                 the tombstone is purged"
            )
        });
    }

    /// Even if nobody reads it, a deleted value is back once a running replica has it and none has
    /// a tombstone to beat it.
    pub(crate) fn check_resurrection(&mut self, at: Micros, key: KeyId) {
        if self.observer.checker.purged(key).is_empty() {
            return;
        }
        let newest = self.newest_on_running_replicas(key);
        let Some(entry) = newest.iter().find(|entry| self.is_resurrected(key, entry)) else {
            return;
        };

        let day = self.calendar.today;
        let holders = self.holders_of_resurrected_value(key);
        self.observer.checker.violations.add_with(Invariant::StaysDeleted, at, || {
            let value = self.naming.value(entry.value);
            let key_name = self.naming.the_key(key);
            let holders = self.naming.nodes(holders);
            format!(
                "On day {day}, the deleted {value} for {key_name} is on {holders}, and its \
                 tombstone is purged"
            )
        });
    }

    /// If a write is a delete, checks that a repair is scheduled within its grace period.
    pub(super) fn check_repair_schedule(&mut self, at: Micros, write: &Op) {
        let Some(delete) = self.write_record(write.value).filter(|record| record.is_delete) else {
            return;
        };
        let purged_on = delete.day + self.setup.settings.grace_days;
        if self.setup.settings.repairs_between(delete.day, purged_on) {
            return;
        }

        let delete_name = self.linked_op_name(write.id);
        let value = self.naming.value_noun();
        self.observer.checker.violations.add_with(Invariant::RepairInTime, at, || {
            format!(
                "The tombstone of {delete_name} is purged on day {purged_on}, before any repair. \
                 From that day, a replica that has missed the delete can bring the {value} back"
            )
        });
    }
}

impl World {
    /// The replicas that have missed the key's latest delete, and the day on which its tombstone
    /// will be purged. `None` if no replica has missed it, or if a repair is due before that day.
    pub fn coming_resurrection(&self, key: KeyId) -> Option<(NodeSet, u32)> {
        let settings = &self.setup.settings;
        let today = self.calendar.today;
        let tombstone =
            *self.checker().newest_acked(key).iter().find(|entry| entry.is_tombstone)?;
        let deleted_on = self.write_record(tombstone.value)?.day;
        let purged_on = deleted_on + settings.grace_days;

        // On the day of the delete, the tombstone may still be on its way.
        let is_within_grace_period = deleted_on < today && today < purged_on;
        if !is_within_grace_period || settings.repairs_between(today, purged_on) {
            return None;
        }

        let missed_by = self.replicas_that_missed_delete(key, &[tombstone]);
        (missed_by != 0).then_some((missed_by, purged_on))
    }

    /// The replicas that hold a deleted value whose tombstone has been purged.
    pub fn replicas_with_resurrected_value(&self, key: KeyId) -> NodeSet {
        self.holders_of_resurrected_value(key)
    }
}
