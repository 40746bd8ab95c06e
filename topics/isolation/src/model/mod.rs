//! Models of two databases, PostgreSQL and MariaDB, that run the interleaved statements of several
//! sessions on one table.
//!
//! Concurrent transactions must not see each other's unfinished work, yet should rarely wait. Both
//! products therefore keep several *versions* of each row. A plain read picks the versions of a
//! *snapshot* and takes no lock, while a write locks its row until its transaction ends. The
//! isolation level decides when snapshots are taken and what else is locked. To be serializable,
//! PostgreSQL aborts transactions whose reads and writes conflict dangerously, and MariaDB turns
//! plain reads into locking reads.
//!
//! Invariants: a row that one session has locked exclusively is locked by no other; a waiting
//! session waits behind another session; and a cycle of waits is broken by failing one statement.
//!
//! Unlike the real servers, the models have no index but the primary key, never remove old
//! versions, find deadlocks at once, and wake sessions in a fixed order.
//!
//! `Statement` addresses the table `t (id int PRIMARY KEY, value int NOT NULL)`. The module `sql`
//! has other tables and statements for the same two engines.

mod mariadb;
mod postgres;
pub mod sql;
mod state;
mod statement;

pub use mariadb::{MariaDb, Weight};
pub use postgres::Postgres;
pub use state::{Conflict, EngineState, Lock, Snapshot, Status, Target, Version, Wait};
pub use statement::{
    Answer, Failure, Id, IfLocked, Level, Mode, Row, Rows, Session, Statement, Value,
};

/// A database server with its sessions.
pub trait Engine {
    /// Sends a statement to a session that is not waiting. Returns the answers that arrive because
    /// of it: its own, unless it has to wait, and the answers of the sessions that it has freed. A
    /// waiting session takes only `Statement::Timeout`, which has no answer of its own. Outside a
    /// transaction, a statement commits by itself.
    fn execute(&mut self, session: Session, statement: Statement) -> Vec<(Session, Answer)>;
    fn is_waiting(&self, session: Session) -> bool;
    /// Whether the session has begun a transaction that has not ended, even if the transaction can
    /// only roll back.
    fn is_in_transaction(&self, session: Session) -> bool;
    /// What a new session would read, in the order of the ids.
    fn committed_rows(&self) -> Vec<Row>;
    /// The current versions, snapshots, locks and waits.
    fn state(&self) -> EngineState;
}
