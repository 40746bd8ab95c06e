//! Two databases that run the statements of several sessions on `t (id int PRIMARY KEY, value int
//! NOT NULL)`. The module `sql` has other tables and statements for the same two databases.

mod inside;
mod mariadb;
mod postgres;
pub mod sql;
mod statement;

pub use inside::{Conflict, Fate, Inside, Lock, Snapshot, Target, Version, Wait};
pub use mariadb::{MariaDb, Weight};
pub use postgres::Postgres;
pub use statement::{
    Answer, Failure, Id, IfLocked, Level, Mode, Row, Rows, Session, Statement, Value,
};

/// A database server with its sessions.
pub trait Engine {
    /// Sends a statement to a session that is not waiting. Returns the answers that arrive because
    /// of it: its own, unless it has to wait, and those of the sessions that it has freed. A
    /// waiting session takes only `Statement::Timeout`, which has no answer of its own. Outside a
    /// transaction, a statement commits by itself.
    fn execute(&mut self, session: Session, statement: Statement) -> Vec<(Session, Answer)>;
    fn is_waiting(&self, session: Session) -> bool;
    /// Whether the session has begun a transaction that has not ended, even if that can only roll
    /// back.
    fn is_in_transaction(&self, session: Session) -> bool;
    /// What a new session would read, in the order of the ids.
    fn committed_rows(&self) -> Vec<Row>;
    fn inside(&self) -> Inside;
}
