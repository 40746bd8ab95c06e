//! The internal state of a database (row versions, snapshots, locks and waits), in the same terms
//! for both products. The picture draws it to explain the answers.

use super::{Id, Mode, Session, Value};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct EngineState {
    /// Every version that was ever written, in that order. Its index is its number.
    pub versions: Vec<Version>,
    pub snapshots: Vec<Snapshot>,
    /// The locks that are held.
    pub locks: Vec<Lock>,
    pub waits: Vec<Wait>,
    pub conflicts: Vec<Conflict>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Version {
    pub id: Id,
    /// `None` if this version deletes the row.
    pub value: Option<Value>,
    /// `None` for the rows with which the table began.
    pub writer: Option<Session>,
    pub status: Status,
}

/// What has become of a transaction, or of a version that it wrote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Status {
    Open,
    Committed,
    Undone,
}

/// The snapshot that an open transaction keeps, or that its last statement has used.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Snapshot {
    pub session: Session,
    /// The newest version of each row that was committed when the snapshot was taken.
    pub versions: Vec<u32>,
}

/// What a lock is on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Target {
    Row(Id),
    /// InnoDB: the ids between two rows. `None` is the end of the table.
    Gap {
        after: Option<Id>,
        before: Option<Id>,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Lock {
    pub session: Session,
    pub target: Target,
    pub mode: Mode,
}

impl Lock {
    /// Adds this lock to a list that has one lock for each session and target, in the strongest
    /// mode.
    pub(super) fn merge_into(self, locks: &mut Vec<Lock>) {
        let is_same = |lock: &&mut Lock| lock.session == self.session && lock.target == self.target;
        match locks.iter_mut().find(is_same) {
            Some(lock) if self.mode == Mode::Update => lock.mode = Mode::Update,
            Some(_) => {}
            None => locks.push(self),
        }
    }
}

/// `session` waits for a lock on `target`, and the session `behind` is in its way.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Wait {
    pub session: Session,
    pub target: Target,
    pub behind: Session,
}

/// PostgreSQL at serializable: one transaction has read something that another, concurrent one has
/// then changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Conflict {
    pub reader: Session,
    pub writer: Session,
}
