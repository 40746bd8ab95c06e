//! PostgreSQL 15: row versions with snapshots, row locks, and serializable snapshot isolation.
//!
//! The table and its index have one page each, and were never analysed, which decides how a query
//! is planned.

mod heap;
mod row_locks;
mod running;
mod serializable;

use super::sql::{Cells, Plan, Record, SqlEngine, record_of, row_of, value_of};
use super::{
    Answer, Engine, Failure, Fate, Inside, Level, Lock, Mode, Row, Session, Snapshot, Statement,
    Target, Version, Wait,
};
use heap::{Heap, TransactionId};
use running::{Running, Stop};
use serializable::Watch;
use std::collections::BTreeMap;
use std::sync::Arc;

#[derive(Clone, Debug, Hash)]
pub struct Postgres {
    heap: Heap,
    watch: Watch,
    /// The sessions that are in a transaction.
    blocks: BTreeMap<Session, Block>,
    /// The statements that wait, in the order in which they began to.
    waiting: Vec<Running>,
}

/// A session's transaction.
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
            watch: Watch::default(),
            blocks: BTreeMap::new(),
            waiting: Vec::new(),
        }
    }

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
        if let Err(failure) = self.watch.prepare(transaction) {
            self.end(transaction, Fate::Undone);
            return Answer::Failed(failure);
        }
        self.end(transaction, Fate::Committed);
        Answer::Committed
    }

    fn end(&mut self, transaction: TransactionId, fate: Fate) {
        if self.heap.is_open(transaction) {
            self.heap.end(transaction, fate);
            self.watch.end(transaction, &self.heap);
        }
    }

    /// Starts a statement that reads or writes rows.
    fn start(&mut self, session: Session, plan: Arc<Plan>, level: Option<Level>) -> Option<Answer> {
        let mut block = self.begin(session, level.unwrap_or(Level::ReadCommitted), true);
        if !self.heap.is_open(block.transaction) {
            return Some(Answer::Failed(Failure::Aborted));
        }
        if block.snapshot.is_none() && block.level == Level::Serializable {
            self.watch.begin(block.transaction, &self.heap);
        }
        let snapshot = block
            .snapshot
            .filter(|_| block.level >= Level::RepeatableRead)
            .unwrap_or(self.heap.commits());
        block.snapshot = Some(snapshot);
        self.blocks.insert(session, block);
        self.resume(
            Running::new(session, block.transaction, block.level, snapshot, plan),
            self.waiting.len(),
        )
    }

    /// Runs a statement until it ends or waits. `place` is its place among those that wait.
    fn resume(&mut self, mut running: Running, place: usize) -> Option<Answer> {
        let result = match self.run(&mut running, place) {
            Ok(answer) => Ok(answer),
            Err(Stop::Failed(failure)) => Err(failure),
            Err(Stop::Waits) => {
                // A place in the queue for a row is kept. Every other wait is a new one.
                let place = if running.is_queued() { place } else { self.waiting.len() };
                let session = running.session;
                self.waiting.insert(place, running);
                if !self.closes_ring(session) {
                    return None;
                }
                running = self.waiting.remove(place);
                Err(Failure::Deadlock)
            }
        };
        Some(self.conclude(&running, result))
    }

    /// An error ends the transaction and frees its locks at once, but the session stays in it until
    /// it says so.
    fn conclude(&mut self, running: &Running, result: Result<Answer, Failure>) -> Answer {
        if result.is_err() {
            self.end(running.transaction, Fate::Undone);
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
            answers.extend(self.resume(running, place).map(|answer| (session, answer)));
        }
    }

    fn locks(&self) -> Vec<Lock> {
        let mut locks: Vec<Lock> = Vec::new();
        for tuple in self.heap.tuples() {
            let writer = tuple.writer.map(|writer| (writer, Mode::Update));
            let is_waiting_insert = tuple.predecessor.is_none() && !tuple.is_indexed;
            for (holder, mode) in
                tuple.lockers.iter().copied().chain(writer.filter(|_| !is_waiting_insert))
            {
                let session = self.heap.session(holder);
                let target = Target::Row(tuple.id);
                match locks.iter_mut().find(|lock| (lock.session, lock.target) == (session, target))
                {
                    _ if !self.heap.is_open(holder) => {}
                    Some(lock) if mode == Mode::Update => lock.mode = mode,
                    Some(_) => {}
                    None => locks.push(Lock { session, target, mode }),
                }
            }
        }
        locks
    }
}

impl Engine for Postgres {
    fn execute(&mut self, session: Session, statement: Statement) -> Vec<(Session, Answer)> {
        let answer =
            match (statement, self.waiting.iter().position(|running| running.session == session)) {
                (Statement::Timeout, Some(place)) => {
                    let running = self.waiting.remove(place);
                    Some(self.conclude(&running, Err(Failure::LockTimeout)))
                }
                (Statement::Timeout, None) | (_, Some(_)) => None,
                (Statement::Begin(level), None) => {
                    let block = self.begin(session, level, false);
                    Some(if self.heap.is_open(block.transaction) {
                        Answer::Begun
                    } else {
                        Answer::Failed(Failure::Aborted)
                    })
                }
                (Statement::Commit, None) => Some(self.commit(session)),
                (Statement::Rollback, None) => {
                    if let Some(block) = self.blocks.remove(&session) {
                        self.end(block.transaction, Fate::Undone);
                    }
                    Some(Answer::RolledBack)
                }
                (_, None) => Plan::of(statement).and_then(|plan| self.start(session, plan, None)),
            };
        let mut answers: Vec<_> = answer.map(|answer| (session, answer)).into_iter().collect();
        self.wake(&mut answers);
        answers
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

    fn inside(&self) -> Inside {
        let heap = &self.heap;
        let versions = heap.tuples().iter().map(|tuple| Version {
            id: tuple.id,
            value: tuple.value.as_deref().map(value_of),
            writer: tuple.writer.map(|writer| heap.session(writer)),
            fate: heap.fate(tuple.writer),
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
        Inside {
            versions: versions.collect(),
            snapshots: snapshots.collect(),
            locks: self.locks(),
            waits: waits.collect(),
            conflicts: self.watch.conflicts(heap),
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
        let mut answers: Vec<_> = answer.map(|answer| (session, answer)).into_iter().collect();
        self.wake(&mut answers);
        answers
    }

    fn contents(&self) -> Vec<Option<Cells>> {
        self.heap.tuples().iter().map(|tuple| tuple.value.clone()).collect()
    }

    fn committed_records(&self) -> Vec<Record> {
        let newest = self.heap.newest_committed(self.heap.commits());
        newest.into_iter().filter_map(|version| self.heap.tuple(version).row()).collect()
    }
}
