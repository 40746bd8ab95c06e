//! Finds a cycle of sessions that wait for each other, and chooses the one that is rolled back.

use super::MariaDb;
use crate::model::Session;

/// How much of a transaction's work would be lost. The lightest in a cycle is the victim.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Weight {
    pub session: Session,
    pub lock_structs: u32,
    pub changes: u32,
}

impl Weight {
    fn total(&self) -> u32 {
        self.lock_structs + self.changes
    }
}

impl MariaDb {
    /// The cycle to which the waits lead from `start`, in the order in which InnoDB weighs it. It
    /// follows only the first lock in each waiter's way, and finds the cycle by Brent’s algorithm.
    pub(super) fn cycle_from(&self, start: Session) -> Option<Vec<Weight>> {
        let mut tortoise = start;
        let mut stride = 1;
        loop {
            let mut hare = tortoise;
            let mut path = Vec::new();
            for _ in 0..stride {
                hare = self.locks.behind(hare)?;
                let lock_structs = self.locks.structs_of(hare);
                let changes = self.table.changes(hare);
                path.push(Weight { session: hare, lock_structs, changes });
                if hare == tortoise {
                    return Some(path);
                }
            }
            tortoise = hare;
            stride *= 2;
        }
    }
}

/// Among the lightest, the session at which the search began, or else the first.
pub fn victim(cycle: &[Weight], start: Session) -> Option<Session> {
    cycle
        .iter()
        .min_by_key(|weight| (weight.total(), weight.session != start))
        .map(|weight| weight.session)
}
