//! Translates InnoDB's read views and lock queue into the state that both products report.

use super::MariaDb;
use super::locks::{Kind, LockStruct};
use super::table::Place;
use crate::model::{EngineState, Lock, Mode, Snapshot, Target, Wait};

impl MariaDb {
    pub(super) fn describe(&self) -> EngineState {
        let snapshots = self.connections.iter().filter_map(|connection| {
            Some(Snapshot { session: connection.session, versions: connection.view.clone()? })
        });
        EngineState {
            versions: self.table.versions.clone(),
            snapshots: snapshots.collect(),
            locks: self.held_locks(),
            waits: self.locks.queue.iter().filter_map(|lock| self.wait_of(lock)).collect(),
            conflicts: Vec::new(),
        }
    }

    /// One lock for each session and target, in the strongest mode that it holds. Implicit locks
    /// are among them.
    fn held_locks(&self) -> Vec<Lock> {
        let mut held: Vec<Lock> = Vec::new();
        let mut hold = |session, target, mode| Lock { session, target, mode }.merge_into(&mut held);
        for lock in self.locks.queue.iter().filter(|lock| lock.behind.is_none()) {
            for &place in &lock.places {
                if lock.kind.covers_gap() {
                    hold(lock.session, self.gap_before(place), lock.mode);
                }
                if let Place::Record(id) = place
                    && lock.kind.covers_record()
                {
                    hold(lock.session, Target::Row(id), lock.mode);
                }
            }
        }
        for id in self.table.ids() {
            if let Some(session) = self.table.implicit_holder(id) {
                hold(session, Target::Row(id), Mode::Update);
            }
        }
        held
    }

    fn wait_of(&self, lock: &LockStruct) -> Option<Wait> {
        let target = match lock.waiting_request()?.place {
            Place::Record(id) if lock.kind != Kind::InsertIntention => Target::Row(id),
            place => self.gap_before(place),
        };
        Some(Wait { session: lock.session, target, behind: lock.behind? })
    }

    fn gap_before(&self, place: Place) -> Target {
        let before = match place {
            Place::Record(id) => Some(id),
            Place::Supremum => None,
        };
        Target::Gap { after: self.table.before(place), before }
    }
}
