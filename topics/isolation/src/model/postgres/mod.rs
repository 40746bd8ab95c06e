//! PostgreSQL 15: row versions with snapshots (`heap`), row locks (`row_locks`), and serializable
//! snapshot isolation (`serializable`). This file begins and ends transactions, and starts, parks
//! and resumes their statements; `running` executes one.
//!
//! The table and its index have one page each, and were never analysed, which decides how a query
//! is planned.

mod heap;
mod row_locks;
mod running;
mod serializable;

use super::sql::{Cells, Plan, Record, SqlEngine, record_of, row_of, value_of};
use super::{
    Answer, Engine, EngineState, Failure, Level, Lock, Mode, Row, Session, Snapshot, Statement,
    Status, Target, Version, Wait,
};
use heap::{Heap, TransactionId};
use running::{Running, Stop};
use serializable::ConflictTracker;
use std::collections::BTreeMap;
use std::sync::Arc;

#[derive(Clone, Debug, Hash)]
pub struct Postgres {
    heap: Heap,
    tracker: ConflictTracker,
    /// The sessions that are in a transaction.
    blocks: BTreeMap<Session, Block>,
    /// The statements that wait, in the order in which they began to.
    waiting: Vec<Running>,
}

/// A session's transaction, which PostgreSQL calls a transaction block.
#[derive(Clone, Copy, Debug, Hash)]
struct Block {
    transaction: TransactionId,
    level: Level,
    /// Whether the transaction is one statement, without `BEGIN`.
    is_implicit: bool,
    /// The number of commits before the latest snapshot.
    snapshot: Option<u32>,
}

impl Postgres {
    pub fn new(rows: &[Row]) -> Postgres {
        Postgres::with_records(&rows.iter().map(record_of).collect::<Vec<_>>())
    }

    pub fn with_records(rows: &[Record]) -> Postgres {
        Postgres {
            heap: Heap::new(rows),
            tracker: ConflictTracker::default(),
            blocks: BTreeMap::new(),
            waiting: Vec::new(),
        }
    }

    /// Returns the session's transaction, and begins one if it has none.
    fn begin(&mut self, session: Session, level: Level, is_implicit: bool) -> Block {
        let begin =
            || Block { transaction: self.heap.begin(session), level, is_implicit, snapshot: None };
        *self.blocks.entry(session).or_insert_with(begin)
    }

    fn commit(&mut self, session: Session) -> Answer {
        let Some(Block { transaction, .. }) = self.blocks.remove(&session) else {
            return Answer::Committed;
        };
        if !self.heap.is_open(transaction) {
            return Answer::RolledBack;
        }
        if let Err(failure) = self.tracker.prepare(transaction) {
            self.end(transaction, Status::Undone);
            return Answer::Failed(failure);
        }
        self.end(transaction, Status::Committed);
        Answer::Committed
    }

    fn end(&mut self, transaction: TransactionId, status: Status) {
        if self.heap.is_open(transaction) {
            self.heap.end(transaction, status);
            self.tracker.end(transaction, &self.heap);
        }
    }

    /// Starts a statement that reads or writes rows.
    fn start(&mut self, session: Session, plan: Arc<Plan>, level: Option<Level>) -> Option<Answer> {
        let mut block = self.begin(session, level.unwrap_or(Level::ReadCommitted), true);
        if !self.heap.is_open(block.transaction) {
            return Some(Answer::Failed(Failure::Aborted));
        }
        if block.snapshot.is_none() && block.level == Level::Serializable {
            self.tracker.begin(block.transaction, &self.heap);
        }

        // From repeatable read on, a transaction keeps its first snapshot.
        let snapshot = match block.snapshot {
            Some(first) if block.level >= Level::RepeatableRead => first,
            _ => self.heap.commits(),
        };
        block.snapshot = Some(snapshot);
        self.blocks.insert(session, block);

        let running = Running::new(session, block.transaction, block.level, snapshot, plan);
        self.resume(running, self.waiting.len())
    }

    /// Runs a statement until it ends, or has to wait (`None`). `place` is its index in `waiting`.
    fn resume(&mut self, mut running: Running, place: usize) -> Option<Answer> {
        let result = match self.run(&mut running, place) {
            Ok(answer) => Ok(answer),
            Err(Stop::Failed(failure)) => Err(failure),
            Err(Stop::Waits) => {
                // A place in the queue for a row is kept. Every other wait is a new one.
                let place = if running.is_queued() { place } else { self.waiting.len() };
                let session = running.session;
                self.waiting.insert(place, running);
                if !self.closes_cycle(session) {
                    return None;
                }
                running = self.waiting.remove(place);
                Err(Failure::Deadlock)
            }
        };
        Some(self.conclude(&running, result))
    }

    /// Ends a statement, and commits it if it is its own transaction. An error aborts the
    /// transaction and frees its locks at once, but the session stays in it until `COMMIT` or
    /// `ROLLBACK`.
    fn conclude(&mut self, running: &Running, result: Result<Answer, Failure>) -> Answer {
        if result.is_err() {
            self.end(running.transaction, Status::Undone);
        }
        if self.blocks.get(&running.session).is_some_and(|block| block.is_implicit)
            && let failed @ Answer::Failed(_) = self.commit(running.session)
        {
            return failed;
        }
        result.unwrap_or_else(Answer::Failed)
    }

    /// Lets every statement go on whose wait is over.
    fn wake(&mut self, answers: &mut Vec<(Session, Answer)>) {
        while let Some(place) = (0..self.waiting.len()).find(|place| self.can_go_on(*place)) {
            let running = self.waiting.remove(place);
            let session = running.session;
            if let Some(answer) = self.resume(running, place) {
                answers.push((session, answer));
            }
        }
    }

    /// A session's own answer, if it has one, and then the answers of the statements that it has
    /// freed.
    fn answer_and_wake(&mut self, session: Session, own: Option<Answer>) -> Vec<(Session, Answer)> {
        let mut answers = Vec::new();
        if let Some(answer) = own {
            answers.push((session, answer));
        }
        self.wake(&mut answers);
        answers
    }

    /// Runs a statement of a session that is not waiting. `None` if it has no answer yet.
    fn answer(&mut self, session: Session, statement: Statement) -> Option<Answer> {
        match statement {
            Statement::Timeout => None,
            Statement::Begin(level) => {
                let block = self.begin(session, level, false);
                let is_open = self.heap.is_open(block.transaction);
                Some(if is_open { Answer::Begun } else { Answer::Failed(Failure::Aborted) })
            }
            Statement::Commit => Some(self.commit(session)),
            Statement::Rollback => {
                if let Some(block) = self.blocks.remove(&session) {
                    self.end(block.transaction, Status::Undone);
                }
                Some(Answer::RolledBack)
            }
            _ => self.start(session, Plan::of(statement)?, None),
        }
    }

    /// The row locks of the open transactions.
    fn locks(&self) -> Vec<Lock> {
        let mut locks: Vec<Lock> = Vec::new();
        for tuple in self.heap.tuples() {
            // A writer holds its row exclusively, unless its insert still waits for the key.
            let is_waiting_insert = tuple.predecessor.is_none() && !tuple.is_indexed;
            let writer = if is_waiting_insert { None } else { tuple.writer };
            let write_lock = writer.map(|writer| (writer, Mode::Update));

            for (holder, mode) in tuple.lockers.iter().copied().chain(write_lock) {
                if self.heap.is_open(holder) {
                    let session = self.heap.session(holder);
                    Lock { session, target: Target::Row(tuple.id), mode }.merge_into(&mut locks);
                }
            }
        }
        locks
    }
}

impl Engine for Postgres {
    fn execute(&mut self, session: Session, statement: Statement) -> Vec<(Session, Answer)> {
        let answer = match self.waiting.iter().position(|running| running.session == session) {
            None => self.answer(session, statement),
            Some(place) if statement == Statement::Timeout => {
                let running = self.waiting.remove(place);
                Some(self.conclude(&running, Err(Failure::LockTimeout)))
            }
            Some(_) => None,
        };
        self.answer_and_wake(session, answer)
    }

    fn is_waiting(&self, session: Session) -> bool {
        self.waiting.iter().any(|running| running.session == session)
    }

    fn is_in_transaction(&self, session: Session) -> bool {
        self.blocks.get(&session).is_some_and(|block| !block.is_implicit)
    }

    fn committed_rows(&self) -> Vec<Row> {
        self.committed_records().iter().map(row_of).collect()
    }

    fn state(&self) -> EngineState {
        let heap = &self.heap;
        let versions = heap.tuples().iter().map(|tuple| Version {
            id: tuple.id,
            value: tuple.value.as_deref().map(value_of),
            writer: tuple.writer.map(|writer| heap.session(writer)),
            status: heap.status(tuple.writer),
        });
        let open = self.blocks.iter().filter(|(_, block)| heap.is_open(block.transaction));
        let snapshots = open.filter_map(|(&session, block)| {
            Some(Snapshot { session, versions: heap.newest_committed(block.snapshot?) })
        });
        let waits = self.waiting.iter().enumerate().filter_map(|(place, running)| {
            let behind = *self.blockers(running, place).first()?;
            Some(Wait {
                session: running.session,
                target: Target::Row(heap.tuple(running.version()?).id),
                behind,
            })
        });
        EngineState {
            versions: versions.collect(),
            snapshots: snapshots.collect(),
            locks: self.locks(),
            waits: waits.collect(),
            conflicts: self.tracker.conflicts(heap),
        }
    }
}

impl SqlEngine for Postgres {
    fn submit(
        &mut self,
        session: Session,
        plan: Arc<Plan>,
        level: Option<Level>,
    ) -> Vec<(Session, Answer)> {
        let answer = if self.is_waiting(session) { None } else { self.start(session, plan, level) };
        self.answer_and_wake(session, answer)
    }

    fn contents(&self) -> Vec<Option<Cells>> {
        self.heap.tuples().iter().map(|tuple| tuple.value.clone()).collect()
    }

    fn committed_records(&self) -> Vec<Record> {
        let newest = self.heap.newest_committed(self.heap.commits());
        newest.into_iter().filter_map(|version| self.heap.tuple(version).row()).collect()
    }
}
