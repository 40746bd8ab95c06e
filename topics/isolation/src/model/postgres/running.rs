//! How PostgreSQL executes one statement: it scans the table or the index for the versions that its
//! snapshot sees, and locks and writes those that match. It can stop at a lock, and go on later.
//! Every read and write is reported to the tracker of serializable conflicts.

use super::Postgres;
use super::heap::{TransactionId, VersionId};
use super::row_locks::LockRequest;
use super::serializable::Granule;
use crate::model::sql::{Plan, Record, Verb, row_of};
use crate::model::{Answer, Failure, IfLocked, Level, Mode, Row, Session, Status};
use std::sync::Arc;

/// A statement in progress.
#[derive(Clone, Debug, Hash)]
pub struct Running {
    pub session: Session,
    pub transaction: TransactionId,
    pub level: Level,
    snapshot: u32,
    plan: Arc<Plan>,
    /// What the scan has still to hand over, the last one first. `None` before it has begun.
    ahead: Option<Vec<Found>>,
    /// The row that the statement wants to lock, or has inserted.
    pub request: Option<LockRequest>,
    /// The rows that it has returned or written so far.
    rows: Vec<(Row, VersionId)>,
}

#[derive(Clone, Copy, Debug, Hash)]
enum Found {
    /// An index scan looks at a row only when its turn has come.
    IndexEntry(VersionId),
    Visible(VersionId),
}

pub enum Stop {
    Waits,
    Failed(Failure),
}

impl From<Failure> for Stop {
    fn from(failure: Failure) -> Stop {
        Stop::Failed(failure)
    }
}

impl Running {
    pub fn new(
        session: Session,
        transaction: TransactionId,
        level: Level,
        snapshot: u32,
        plan: Arc<Plan>,
    ) -> Self {
        Running {
            session,
            transaction,
            level,
            snapshot,
            plan,
            ahead: None,
            request: None,
            rows: Vec::new(),
        }
    }

    pub fn version(&self) -> Option<VersionId> {
        self.request.as_ref().map(|request| request.version)
    }

    pub fn is_queued(&self) -> bool {
        self.request.as_ref().is_some_and(LockRequest::is_queued)
    }

    fn writes(&self) -> bool {
        self.plan.query.writes()
    }
}

impl Postgres {
    /// Runs a statement, or what remains of it. `place` is its index among the waiting statements.
    pub(super) fn run(&mut self, running: &mut Running, place: usize) -> Result<Answer, Stop> {
        let plan = running.plan.clone();
        let lock = match plan.query.verb {
            Verb::Insert(_) => {
                for row in plan.new_rows.iter().skip(running.rows.len()) {
                    self.insert(running, &row.clone()?)?;
                }
                let changed = running.rows.len() as u32;
                return Ok(Answer::Changed { changed, matched: changed });
            }
            Verb::Read => None,
            Verb::Lock(mode, if_locked) => Some((mode, if_locked)),
            Verb::Update(_) | Verb::Delete => Some((Mode::Update, IfLocked::Wait)),
        };

        // A statement that is resumed has its scan already.
        if running.ahead.is_none() {
            running.ahead = Some(self.begin_scan(running)?);
        }
        while running.rows.len() < plan.most_rows() {
            if running.request.is_none() {
                let Some(version) = self.next_match(running)? else { break };
                running.request = Some(LockRequest::new(version));
            }
            let version = match lock {
                Some((mode, if_locked)) => self.lock_row(running, mode, if_locked, place)?,
                None => running.version(),
            };
            running.request = None;
            // After a wait, read committed tests the row's newest version again. It stays locked
            // either way.
            let Some(version) = version else { continue };
            let Some(row) = self.heap.tuple(version).row() else { continue };
            let (_, cells) = &row;
            if !plan.matches(cells) {
                continue;
            }

            if running.writes() {
                let value = plan.row_after(cells)?;
                let touched = [Granule::Version(version), Granule::TablePage, Granule::Table];
                self.tracker.before_write(running.transaction, &touched, &self.heap)?;
                self.heap.replace(version, value, running.transaction);
            }
            running.rows.push((row_of(&row), version));
        }
        let changed = running.rows.len() as u32;
        Ok(if running.writes() {
            Answer::Changed { changed, matched: changed }
        } else {
            Answer::Rows(running.rows.clone())
        })
    }

    /// Chooses how to scan, and returns what the scan will hand over, the last one first.
    ///
    /// A lookup of one id, or a `LIMIT` in the order of the key, walks the index lazily. Other
    /// ranges of ids fetch all their index entries at once. Anything else reads the whole table.
    fn begin_scan(&mut self, running: &Running) -> Result<Vec<Found>, Failure> {
        let plan = &running.plan;
        let ranges = plan.ranges();
        let has_key = plan.schema.key.is_some();
        let walks_index = plan.wanted_id().is_some()
            || (has_key && plan.query.order.is_empty() && plan.most_rows() < usize::MAX);
        let reads_whole_table = ranges.is_none() && !walks_index;
        let granule = if reads_whole_table { Granule::Table } else { Granule::IndexPage };
        self.tracker.lock(running.transaction, granule);

        let is_in_range =
            |id| ranges.as_ref().is_none_or(|ranges| ranges.iter().any(|range| range.contains(id)));
        if walks_index {
            let last_first = self.heap.index().into_iter().rev();
            let entries = last_first.filter(|entry| is_in_range(self.heap.tuple(*entry).id));
            return Ok(entries.map(Found::IndexEntry).collect());
        }

        let mut visible = Vec::new();
        for version in self.heap.versions() {
            let tuple = self.heap.tuple(version);
            if reads_whole_table {
                if tuple.value.is_some() && self.check_visibility(running, version)? {
                    visible.push(version);
                }
            } else if tuple.is_indexed && is_in_range(tuple.id) {
                visible.extend(self.fetch(running, version)?);
            }
        }

        // Queries sort the rows, but writes take them as they lie in the table.
        let is_ordered =
            plan.query.is_in_key_order || !plan.query.order.is_empty() || plan.schema.is_pair();
        if is_ordered && !running.writes() {
            visible = self.sorted_for(plan, visible);
        }
        Ok(visible.into_iter().rev().map(Found::Visible).collect())
    }

    /// Sorts versions into the order of a query's result, by stable insertion.
    fn sorted_for(&self, plan: &Plan, versions: Vec<VersionId>) -> Vec<VersionId> {
        let mut sorted: Vec<VersionId> = Vec::new();
        for version in versions {
            let comes_first = |other: &VersionId| {
                let rows = self.heap.tuple(*other).row().zip(self.heap.tuple(version).row());
                rows.is_some_and(|(other, row)| plan.order(&other, &row).is_le())
            };
            sorted.insert(sorted.partition_point(comes_first), version);
        }
        sorted
    }

    /// Advances the scan to the next visible version that satisfies the statement's condition.
    fn next_match(&mut self, running: &mut Running) -> Result<Option<VersionId>, Failure> {
        while let Some(found) = running.ahead.as_mut().and_then(Vec::pop) {
            let version = match found {
                Found::IndexEntry(entry) => self.fetch(running, entry)?,
                Found::Visible(version) => Some(version),
            };
            let row = version.and_then(|version| self.heap.tuple(version).row());
            if let Some((_, value)) = row
                && running.plan.matches(&value)
            {
                if running.writes() {
                    // The new value is computed, and the xid assigned, before any wait.
                    running.plan.row_after(&value)?;
                    self.heap.assign_xid(running.transaction);
                }
                return Ok(version);
            }
        }
        Ok(None)
    }

    /// Follows an index entry to the version that the statement sees.
    fn fetch(&mut self, running: &Running, entry: VersionId) -> Result<Option<VersionId>, Failure> {
        let chain: Vec<VersionId> = self.heap.chain(entry).collect();
        for version in chain {
            if self.check_visibility(running, version)? {
                if self.heap.tuple(version).writer != Some(running.transaction) {
                    self.tracker.lock(running.transaction, Granule::Version(version));
                }
                return Ok(Some(version));
            }
        }
        Ok(None)
    }

    /// Whether the statement sees a version. If a write outside its snapshot has made or replaced
    /// the version, that is reported as a conflict.
    fn check_visibility(&mut self, running: &Running, version: VersionId) -> Result<bool, Failure> {
        let heap = &self.heap;
        let is_visible = heap.is_visible(version, running.transaction, running.snapshot);
        let unseen = if is_visible { heap.successor(version) } else { Some(version) };
        let writer = unseen.and_then(|unseen| heap.tuple(unseen).writer);
        let writer = writer.filter(|writer| !heap.is_in_snapshot(Some(*writer), running.snapshot));
        self.tracker.after_read(running.transaction, writer, heap)?;
        Ok(is_visible)
    }

    /// The row goes into the table first. The index then waits for whoever is writing a row with
    /// the same id.
    fn insert(&mut self, running: &mut Running, row: &Record) -> Result<(), Stop> {
        let me = running.transaction;
        if running.request.is_none() {
            self.heap.assign_xid(me);
            self.tracker.before_write(me, &[Granule::Table], &self.heap)?;
            running.request = Some(LockRequest::new(self.heap.insert(row.clone(), me)));
        }

        // Look for another version with this id that exists, or may yet turn out to exist.
        let heap = &self.heap;
        let (id, _) = row;
        let is_settled = |version: VersionId| {
            let writer = heap.tuple(version).writer;
            writer == Some(me) || heap.status(writer) == Status::Committed
        };
        let may_exist = |version: &VersionId| {
            heap.status(heap.tuple(*version).writer) != Status::Undone
                && !heap.successor(*version).is_some_and(is_settled)
        };
        let entries = heap.index().into_iter().filter(|entry| heap.tuple(*entry).id == *id);
        let duplicate = entries.flat_map(|entry| heap.chain(entry)).find(may_exist);

        // If an open transaction is writing or replacing it, wait for the outcome.
        let unsettled = match duplicate {
            Some(version) if is_settled(version) => heap.successor(version),
            unsettled_or_none => unsettled_or_none,
        };
        if let Some(version) = unsettled
            && let Some(writer) = heap.tuple(version).writer
            && let Some(request) = &mut running.request
        {
            request.awaited = vec![writer];
            return Err(Stop::Waits);
        }

        self.tracker.before_write(me, &[Granule::IndexPage], &self.heap)?;
        if duplicate.is_some() {
            return Err(Failure::DuplicateKey.into());
        }
        let version = running.version().ok_or(Failure::DuplicateKey)?;
        self.heap.change(version, |tuple| tuple.is_indexed = true);
        running.rows.push((row_of(row), version));
        running.request = None;
        Ok(())
    }
}
