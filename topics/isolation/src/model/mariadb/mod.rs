//! MariaDB 10.11 with InnoDB, and with `innodb_snapshot_isolation` off, as it is by default.
//!
//! Plain reads see a *read view*, InnoDB's snapshot. Writes and locking reads see the newest
//! version, and lock every record that they scan. This file has the connections and their
//! transactions; `access` runs a statement, and `locks` has the lock queue.

mod access;
mod deadlock;
mod locks;
mod state;
mod table;

use access::{Stop, Work};
pub use deadlock::Weight;
use locks::{LockStruct, Locks};
use table::{Place, ReadView, Table};

use super::sql::{Cells, Plan, Record, SqlEngine, Verb, record_of, row_of};
use super::{Answer, Engine, EngineState, Failure, Level, Mode, Row, Session, Statement};
use std::sync::Arc;

const DEFAULT_LEVEL: Level = Level::RepeatableRead;

#[derive(Clone, Debug, Hash)]
pub struct MariaDb {
    table: Table,
    locks: Locks,
    connections: Vec<Connection>,
    /// The sessions in the order of their first use of the table. On new connections, that is the
    /// order of their transactions in memory, in which InnoDB searches for the deadlocks that a
    /// released lock has uncovered.
    arrivals: Vec<Session>,
    latest_deadlock: Vec<Weight>,
}

#[derive(Clone, Debug, Hash)]
struct Connection {
    session: Session,
    /// The session keeps this level after the transaction for which it was set.
    level: Level,
    is_in_transaction: bool,
    view: Option<ReadView>,
    /// The statement that waits for a lock.
    waiting: Option<Work>,
}

type Answers = Vec<(Session, Answer)>;

fn locks_gaps(level: Level) -> bool {
    level >= Level::RepeatableRead
}

impl MariaDb {
    pub fn new(rows: &[Row]) -> Self {
        Self::with_records(&rows.iter().map(record_of).collect::<Vec<_>>())
    }

    pub fn with_records(rows: &[Record]) -> Self {
        Self {
            table: Table::new(rows),
            locks: Locks::default(),
            connections: Vec::new(),
            arrivals: Vec::new(),
            latest_deadlock: Vec::new(),
        }
    }

    /// The transactions in the cycle of the latest deadlock, as `SHOW ENGINE INNODB STATUS` lists
    /// them.
    pub fn latest_deadlock(&self) -> &[Weight] {
        &self.latest_deadlock
    }

    fn connection(&self, session: Session) -> Option<&Connection> {
        self.connections.iter().find(|connection| connection.session == session)
    }

    fn change_connection<T>(
        &mut self,
        session: Session,
        change: impl FnOnce(&mut Connection) -> T,
    ) -> Option<T> {
        self.connections.iter_mut().find(|connection| connection.session == session).map(change)
    }

    fn level(&self, session: Session) -> Level {
        self.connection(session).map_or(DEFAULT_LEVEL, |connection| connection.level)
    }

    fn take_waiting_work(&mut self, session: Session) -> Option<Work> {
        self.change_connection(session, |connection| connection.waiting.take())?
    }

    fn start(&mut self, session: Session, statement: Statement, answers: &mut Answers) {
        match statement {
            Statement::Begin(level) => {
                self.commit(session);
                self.change_connection(session, |connection| {
                    connection.level = level;
                    connection.is_in_transaction = true;
                });
                answers.push((session, Answer::Begun));
            }
            Statement::Commit => {
                self.commit(session);
                answers.push((session, Answer::Committed));
            }
            Statement::Rollback => {
                self.roll_back(session);
                answers.push((session, Answer::RolledBack));
            }
            _ => {
                if let Some(plan) = Plan::of(statement) {
                    self.start_plan(session, plan, answers);
                }
            }
        }
    }

    fn connect(&mut self, session: Session) {
        if self.connection(session).is_none() {
            self.connections.push(Connection {
                session,
                level: DEFAULT_LEVEL,
                is_in_transaction: false,
                view: None,
                waiting: None,
            });
        }
    }

    fn start_plan(&mut self, session: Session, plan: Arc<Plan>, answers: &mut Answers) {
        if !self.arrivals.contains(&session) {
            self.arrivals.push(session);
        }

        // In a serializable transaction, plain reads take shared locks.
        let reads_lock =
            self.level(session) == Level::Serializable && self.is_in_transaction(session);
        if plan.query.verb == Verb::Read && !reads_lock {
            let answer = self.consistent_read(session, &plan);
            return self.finish(session, answer, answers);
        }
        self.run(session, Work::new(plan, self.table.rows()), answers);
    }

    fn run(&mut self, session: Session, mut work: Work, answers: &mut Answers) {
        match self.advance(session, &mut work) {
            Ok(answer) => self.finish(session, answer, answers),
            Err(Stop::Failed(failure)) => self.fail(session, &work, failure, answers),
            Err(Stop::Blocked { request, behind }) => {
                self.locks.enqueue(request, behind);
                self.change_connection(session, |connection| connection.waiting = Some(work));
                self.resolve_deadlock(session, answers);
            }
        }
    }

    /// Answers a statement. Outside a transaction, it commits by itself.
    fn finish(&mut self, session: Session, answer: Answer, answers: &mut Answers) {
        if !self.is_in_transaction(session) {
            self.commit(session);
        }
        answers.push((session, answer));
    }

    /// Undoes only the statement. The locks that it has taken stay.
    fn fail(&mut self, session: Session, work: &Work, failure: Failure, answers: &mut Answers) {
        self.undo(session, work.changes());
        self.finish(session, Answer::Failed(failure), answers);
    }

    fn resolve_deadlock(&mut self, start: Session, answers: &mut Answers) {
        let Some(cycle) = self.cycle_from(start) else { return };
        let Some(victim) = deadlock::victim(&cycle, start) else { return };
        self.latest_deadlock = cycle;
        self.take_waiting_work(victim);
        self.locks.cancel_wait(victim);
        self.roll_back(victim);
        answers.push((victim, Answer::Failed(Failure::Deadlock)));
    }

    /// Resolves new deadlocks, and resumes the sessions whose wait has ended. In the server they
    /// race; here they go in the order in which they were woken.
    fn settle(&mut self, answers: &mut Answers) {
        loop {
            let suspect =
                self.arrivals.iter().find(|session| self.locks.suspects.contains(session));
            if let Some(&suspect) = suspect {
                self.locks.suspects.retain(|&other| other != suspect);
                self.resolve_deadlock(suspect, answers);
            } else if !self.locks.woken.is_empty() {
                let session = self.locks.woken.remove(0);
                if let Some(work) = self.take_waiting_work(session) {
                    self.run(session, work, answers);
                }
            } else {
                return;
            }
        }
    }

    fn commit(&mut self, session: Session) {
        self.table.commit(session);
        self.end_transaction(session);
    }

    fn roll_back(&mut self, session: Session) {
        self.undo(session, self.table.changes(session));
        self.end_transaction(session);
    }

    fn end_transaction(&mut self, session: Session) {
        self.locks.release_all(session);
        self.change_connection(session, |connection| {
            connection.is_in_transaction = false;
            connection.view = None;
        });
    }

    /// Undoes the session's latest changes. If that removes an inserted record, the next record
    /// inherits its locks as gap locks.
    fn undo(&mut self, session: Session, changes: u32) {
        for _ in 0..changes {
            let Some(gone) = self.table.undo_last(session) else { continue };
            // A share lock may guard a check for duplicates, so it is inherited at every level.
            let is_inherited = |lock: &LockStruct| {
                let is_owner = |connection: &&Connection| connection.session == lock.session;
                let owner = self.connections.iter().find(is_owner);
                lock.mode == Mode::Share || owner.is_some_and(|owner| locks_gaps(owner.level))
            };
            self.locks.remove_record(Place::Record(gone), self.table.after(gone), &is_inherited);
        }
    }
}

impl Engine for MariaDb {
    fn execute(&mut self, session: Session, statement: Statement) -> Vec<(Session, Answer)> {
        self.connect(session);
        let mut answers = Vec::new();
        if !self.is_waiting(session) {
            self.start(session, statement, &mut answers);
        } else if statement == Statement::Timeout
            && let Some(work) = self.take_waiting_work(session)
        {
            self.locks.cancel_wait(session);
            self.fail(session, &work, Failure::LockTimeout, &mut answers);
        }
        self.settle(&mut answers);
        answers
    }

    fn is_waiting(&self, session: Session) -> bool {
        self.connection(session).is_some_and(|connection| connection.waiting.is_some())
    }

    fn is_in_transaction(&self, session: Session) -> bool {
        self.connection(session).is_some_and(|connection| connection.is_in_transaction)
    }

    fn committed_rows(&self) -> Vec<Row> {
        self.committed_records().iter().map(row_of).collect()
    }

    fn state(&self) -> EngineState {
        self.describe()
    }
}

impl SqlEngine for MariaDb {
    fn submit(&mut self, session: Session, plan: Arc<Plan>, level: Option<Level>) -> Answers {
        self.connect(session);
        let mut answers = Vec::new();
        if !self.is_waiting(session) {
            if let Some(level) = level
                && !self.is_in_transaction(session)
            {
                self.change_connection(session, |connection| connection.level = level);
            }
            self.start_plan(session, plan, &mut answers);
        }
        self.settle(&mut answers);
        answers
    }

    fn contents(&self) -> Vec<Option<Cells>> {
        self.table.contents.clone()
    }

    fn committed_records(&self) -> Vec<Record> {
        self.table.ids().filter_map(|id| Some((id, self.table.committed_cells(id)?))).collect()
    }
}
