//! A statement on its way through the rows. It can stop at a lock, and go on later.

use super::Postgres;
use super::heap::{TransactionId, VersionId};
use super::row_locks::Claim;
use super::serializable::Granule;
use crate::model::sql::{Plan, Record, Verb, row_of};
use crate::model::{Answer, Failure, Fate, IfLocked, Level, Mode, Row, Session};
use std::sync::Arc;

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
    pub claim: Option<Claim>,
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
            claim: None,
            rows: Vec::new(),
        }
    }

    pub fn version(&self) -> Option<VersionId> {
        self.claim.as_ref().map(|claim| claim.version)
    }

    pub fn is_queued(&self) -> bool {
        self.claim.as_ref().is_some_and(Claim::is_queued)
    }

    fn writes(&self) -> bool {
        self.plan.query.writes()
    }
}

impl Postgres {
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
        if running.ahead.is_none() {
            running.ahead = Some(self.begin_scan(running)?);
        }
        while running.rows.len() < plan.most_rows() {
            if running.claim.is_none() {
                let Some(version) = self.next_match(running)? else { break };
                running.claim = Some(Claim::new(version));
            }
            let version = match lock {
                Some((mode, if_locked)) => self.lock_row(running, mode, if_locked, place)?,
                None => running.version(),
            };
            running.claim = None;
            // After a wait, read committed tests the row's newest version again. It stays locked
            // either way.
            let found =
                version.and_then(|version| Some((self.heap.tuple(version).row()?, version)));
            let Some((row, version)) = found.filter(|(row, _)| plan.matches(&row.1)) else {
                continue;
            };
            if running.writes() {
                let value = plan.applied(&row.1)?;
                let touched = [Granule::Version(version), Granule::TablePage, Granule::Table];
                self.watch.before_write(running.transaction, &touched, &self.heap)?;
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

    /// A condition on the value reads the whole table, and a range all its index entries at once.
    /// Queries then sort the rows, but updates take them as they lie in the table.
    fn begin_scan(&mut self, running: &Running) -> Result<Vec<Found>, Failure> {
        let plan = &running.plan;
        let ranges = plan.ranges();
        let has_key = plan.schema.key.is_some();
        let walks_index = plan.wanted_id().is_some()
            || (has_key && plan.query.order.is_empty() && plan.most_rows() < usize::MAX);
        let is_scan = ranges.is_none() && !walks_index;
        self.watch
            .lock(running.transaction, if is_scan { Granule::Table } else { Granule::IndexPage });
        let is_in_range =
            |id| ranges.as_ref().is_none_or(|ranges| ranges.iter().any(|range| range.contains(id)));
        if walks_index {
            let entries = self
                .heap
                .index()
                .into_iter()
                .rev()
                .filter(|entry| is_in_range(self.heap.tuple(*entry).id));
            return Ok(entries.map(Found::IndexEntry).collect());
        }
        let mut visible = Vec::new();
        match ranges {
            Some(_) => {
                for entry in self.heap.versions() {
                    let tuple = self.heap.tuple(entry);
                    if tuple.is_indexed && is_in_range(tuple.id) {
                        visible.extend(self.fetch(running, entry)?);
                    }
                }
            }
            None => {
                for version in self.heap.versions() {
                    if self.heap.tuple(version).value.is_some() && self.look_at(running, version)? {
                        visible.push(version);
                    }
                }
            }
        }
        let is_ordered =
            plan.query.is_in_key_order || !plan.query.order.is_empty() || plan.schema.is_pair();
        if is_ordered && !running.writes() {
            for version in std::mem::take(&mut visible) {
                let rows = |other: &VersionId| {
                    self.heap.tuple(*other).row().zip(self.heap.tuple(version).row())
                };
                let is_before = |other: &VersionId| {
                    rows(other).is_some_and(|(other, row)| plan.order(&other, &row).is_le())
                };
                visible.insert(visible.partition_point(is_before), version);
            }
        }
        Ok(visible.into_iter().rev().map(Found::Visible).collect())
    }

    fn next_match(&mut self, running: &mut Running) -> Result<Option<VersionId>, Failure> {
        while let Some(found) = running.ahead.as_mut().and_then(Vec::pop) {
            let version = match found {
                Found::IndexEntry(entry) => self.fetch(running, entry)?,
                Found::Visible(version) => Some(version),
            };
            let row = version.and_then(|version| self.heap.tuple(version).row());
            if let Some((_, value)) = row.filter(|row| running.plan.matches(&row.1)) {
                if running.writes() {
                    // The new value is computed, and the xid assigned, before any wait.
                    running.plan.applied(&value)?;
                    self.heap.assign_xid(running.transaction);
                }
                return Ok(version);
            }
        }
        Ok(None)
    }

    /// Follows an index entry to the version that the statement sees.
    fn fetch(&mut self, running: &Running, entry: VersionId) -> Result<Option<VersionId>, Failure> {
        for version in self.heap.chain(entry).collect::<Vec<_>>() {
            if self.look_at(running, version)? {
                if self.heap.tuple(version).writer != Some(running.transaction) {
                    self.watch.lock(running.transaction, Granule::Version(version));
                }
                return Ok(Some(version));
            }
        }
        Ok(None)
    }

    /// Whether the statement sees a version. A write that it passes without seeing it is a
    /// conflict.
    fn look_at(&mut self, running: &Running, version: VersionId) -> Result<bool, Failure> {
        let heap = &self.heap;
        let is_visible = heap.is_visible(version, running.transaction, running.snapshot);
        let unseen = if is_visible { heap.successor(version) } else { Some(version) };
        let writer = unseen.and_then(|unseen| heap.tuple(unseen).writer);
        let writer = writer.filter(|writer| !heap.is_in_snapshot(Some(*writer), running.snapshot));
        self.watch.after_read(running.transaction, writer, heap)?;
        Ok(is_visible)
    }

    /// The row goes into the table first. The index then waits for whoever is writing a row with
    /// the same id.
    fn insert(&mut self, running: &mut Running, row: &Record) -> Result<(), Stop> {
        let me = running.transaction;
        if running.claim.is_none() {
            self.heap.assign_xid(me);
            self.watch.before_write(me, &[Granule::Table], &self.heap)?;
            running.claim = Some(Claim::new(self.heap.insert(row.clone(), me)));
        }
        let heap = &self.heap;
        let is_settled = |version: VersionId| {
            let writer = heap.tuple(version).writer;
            writer == Some(me) || heap.fate(writer) == Fate::Committed
        };
        let may_exist = |version: &VersionId| {
            heap.fate(heap.tuple(*version).writer) != Fate::Undone
                && !heap.successor(*version).is_some_and(is_settled)
        };
        let entries = heap.index().into_iter().filter(|entry| heap.tuple(*entry).id == row.0);
        let rival = entries.flat_map(|entry| heap.chain(entry)).find(may_exist);
        let unsettled = rival
            .and_then(|rival| if is_settled(rival) { heap.successor(rival) } else { Some(rival) });
        if let Some((claim, writer)) =
            running.claim.as_mut().zip(unsettled.and_then(|it| heap.tuple(it).writer))
        {
            claim.awaited = vec![writer];
            return Err(Stop::Waits);
        }
        self.watch.before_write(me, &[Granule::IndexPage], &self.heap)?;
        let version = running.version().filter(|_| rival.is_none()).ok_or(Failure::DuplicateKey)?;
        self.heap.change(version, |tuple| tuple.is_indexed = true);
        running.rows.push((row_of(row), version));
        running.claim = None;
        Ok(())
    }
}
