//! Finds a ring of waiting sessions, and chooses the one that is rolled back.

use super::MariaDb;
use crate::model::Session;

/// How much of a transaction's work would be lost. The lightest in a ring is the victim.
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
    /// The ring to which the waits lead from `start`, in the order in which InnoDB weighs it. It
    /// follows only the first lock in each waiter's way, and finds the ring by Brent's method.
    pub(super) fn ring_from(&self, start: Session) -> Option<Vec<Weight>> {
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
            (tortoise, stride) = (hare, stride * 2);
        }
    }
}

/// Among the lightest, the session at which the search began, or else the first.
pub fn victim(ring: &[Weight], start: Session) -> Option<Session> {
    ring.iter()
        .min_by_key(|weight| (weight.total(), weight.session != start))
        .map(|weight| weight.session)
}
