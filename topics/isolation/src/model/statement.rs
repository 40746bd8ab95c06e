//! The statements that a session can send to the default table of ids and values, and the answers
//! that it can get.

/// Counted from 0.
pub type Session = u8;
/// A row's primary key.
pub type Id = i32;
pub type Value = i32;
pub type Row = (Id, Value);

/// The isolation levels, from the weakest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Level {
    ReadUncommitted,
    ReadCommitted,
    RepeatableRead,
    Serializable,
}

/// The rows that a statement is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Rows {
    /// `WHERE id = …`
    Id(Id),
    /// `WHERE id = … AND value = …`
    IdAndValue(Id, Value),
    /// `WHERE id BETWEEN … AND …`
    Between(Id, Id),
    /// `WHERE value >= …`
    ValueAtLeast(Value),
    /// `ORDER BY id LIMIT 1`
    First,
}

/// A lock is shared, or exclusive (`Update`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Mode {
    Share,
    Update,
}

/// What a locking read does at a row that another transaction has locked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum IfLocked {
    Wait,
    /// `NOWAIT`
    Fail,
    /// `SKIP LOCKED`
    Skip,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Statement {
    Begin(Level),
    Read(Rows),
    Lock(Rows, Mode, IfLocked),
    /// `UPDATE t SET value = …`
    Set(Rows, Value),
    /// `UPDATE t SET value = value + …`
    Add(Rows, Value),
    Insert(Id, Value),
    Delete(Rows),
    Commit,
    Rollback,
    /// Not SQL: the session's wait for a lock reaches its limit.
    Timeout,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    Begun,
    /// The rows, and the number of the `Version` in which each was read.
    Rows(Vec<(Row, u32)>),
    /// MariaDB does not count a row that already has the new value as changed.
    Changed {
        changed: u32,
        matched: u32,
    },
    Committed,
    RolledBack,
    Failed(Failure),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Failure {
    /// PostgreSQL: the row has been changed or deleted since the snapshot.
    ConcurrentUpdate,
    /// PostgreSQL: serializable snapshot isolation has found a dangerous pattern of reads and
    /// writes.
    Dependencies,
    Deadlock,
    LockTimeout,
    NoWait,
    DuplicateKey,
    /// The new value does not fit its column's type or constraints.
    OutOfRange,
    /// PostgreSQL: an earlier statement of the transaction has failed.
    Aborted,
}
