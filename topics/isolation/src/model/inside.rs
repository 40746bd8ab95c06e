//! The state of a database that explains its answers, in the same terms for both products.

use super::{Id, Mode, Session, Value};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Inside {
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
    pub fate: Fate,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Fate {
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
