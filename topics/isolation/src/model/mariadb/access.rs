//! How InnoDB runs one statement: it scans ranges of the primary key's records, locks each record
//! that it visits, and reads or writes those that match. At a lock that it cannot get, the scan
//! stops, and is resumed later.
//!
//! From repeatable read on, a scan also locks the *gaps* between records, which keeps inserts out.
//! A transaction that has written a record holds an *implicit* lock on it, which is in no queue.

use super::locks::{Kind, Request};
use super::table::{Place, is_open_by};
use super::{MariaDb, locks_gaps};
use crate::model::sql::{Plan, Range, Record, Verb, row_of};
use crate::model::{Answer, Failure, Id, IfLocked, Level, Mode, Row, Session, Status};
use std::sync::Arc;

/// A statement that takes locks, and how far it has come.
#[derive(Clone, Debug, Hash)]
pub struct Work {
    plan: Arc<Plan>,
    ranges: Vec<Range>,
    /// The number of ranges that the scan has left behind.
    passed: usize,
    /// The scan goes on at the first record from this id on. It never returns to a record that it
    /// has passed.
    cursor: Id,
    /// The matching rows so far, each with the number of its version.
    found: Vec<(Row, u32)>,
    changed: u32,
}

/// Why a statement has not come to its end.
pub enum Stop {
    Blocked { request: Request, behind: Session },
    Failed(Failure),
}

/// Whether a scan goes on after a record.
#[derive(PartialEq)]
enum Next {
    Record,
    End,
}

/// Whether a request has just got its lock, or the session already held it.
#[derive(PartialEq)]
enum Granted {
    Now,
    Before,
}

/// The ranges that the optimizer chooses. If there are none, it answers without asking InnoDB.
/// It reads the whole of a small table where that is cheaper than several lookups. The limits are
/// from `EXPLAIN`.
fn ranges(plan: &Plan, rows: usize) -> Vec<Range> {
    const FEWEST_ROWS_FOR_THREE_LOOKUPS: usize = 5;
    let query = &plan.query;
    let schema = &plan.schema;
    let is_key_or_unused = |column| schema.key == Some(column) || !query.mentions(column);
    let needs_only_key =
        !query.output.is_empty() && (0..schema.columns.len()).all(is_key_or_unused);

    let most_ranges = if query.is_in_key_order {
        usize::MAX
    } else if needs_only_key {
        1
    } else if rows < FEWEST_ROWS_FOR_THREE_LOOKUPS {
        2
    } else {
        3
    };
    plan.ranges().filter(|ranges| ranges.len() <= most_ranges).unwrap_or(vec![Range::ALL])
}

impl Work {
    pub fn new(plan: Arc<Plan>, rows: usize) -> Self {
        Work {
            ranges: ranges(&plan, rows),
            plan,
            passed: 0,
            cursor: Id::MIN,
            found: Vec::new(),
            changed: 0,
        }
    }

    /// The number of versions that the statement has written so far.
    pub fn changes(&self) -> u32 {
        self.changed
    }

    fn mode(&self) -> Mode {
        match self.plan.query.verb {
            Verb::Read => Mode::Share,
            Verb::Lock(mode, _) => mode,
            Verb::Update(_) | Verb::Insert(_) | Verb::Delete => Mode::Update,
        }
    }

    fn range(&self) -> Range {
        self.ranges.get(self.passed).copied().unwrap_or(Range::ALL)
    }

    /// Whether it looks up one id, and so knows that no other record can match.
    fn is_unique(&self) -> bool {
        self.range().is_point()
    }

    fn has_enough(&self) -> bool {
        self.found.len() >= self.plan.most_rows()
    }

    /// A query for one id reads its row while it is planned, and keeps the lock even if the value
    /// does not match.
    fn is_read_by_optimizer(&self) -> bool {
        self.is_unique() && self.ranges.len() == 1 && !self.plan.query.writes()
    }

    fn answer(&self) -> Answer {
        if self.plan.query.writes() {
            Answer::Changed { changed: self.changed, matched: self.found.len() as u32 }
        } else {
            Answer::Rows(self.found.clone())
        }
    }
}

impl MariaDb {
    /// A read that takes no locks.
    pub(super) fn consistent_read(&mut self, session: Session, plan: &Plan) -> Answer {
        if ranges(plan, self.table.rows()).is_empty() {
            return Answer::Rows(Vec::new());
        }
        let level = self.level(session);
        let kept = self.connection(session).and_then(|connection| connection.view.clone());
        let view = match level {
            Level::ReadUncommitted => None,
            Level::ReadCommitted => Some(self.table.read_view()),
            Level::RepeatableRead | Level::Serializable => {
                kept.or_else(|| Some(self.table.read_view()))
            }
        };

        // A transaction sees its own writes. Without a view, it sees everybody's.
        let sees = |number, version| {
            is_open_by(&version, session) || view.as_ref().is_none_or(|view| view.contains(&number))
        };
        let visible = self.table.ids().filter_map(|id| {
            let (number, version) = self.table.newest_where(id, &sees)?;
            plan.matches(&self.table.cells(number)?).then_some(((id, version.value?), number))
        });
        let found = visible.take(plan.most_rows()).collect();
        self.change_connection(session, |connection| connection.view = view);
        Answer::Rows(found)
    }

    /// Does the work, or what remains of it after a wait.
    pub(super) fn advance(&mut self, session: Session, work: &mut Work) -> Result<Answer, Stop> {
        let plan = work.plan.clone();
        if let Verb::Insert(_) = plan.query.verb {
            for row in plan.new_rows.iter().skip(work.changed as usize) {
                self.insert(session, row.clone().map_err(Stop::Failed)?)?;
                work.changed += 1;
            }
            return Ok(Answer::Changed { changed: work.changed, matched: work.changed });
        }
        while work.passed < work.ranges.len() && !work.has_enough() {
            self.scan(session, work)?;
            work.passed += 1;
            work.cursor = Id::MIN;
        }
        Ok(work.answer())
    }

    /// Walks through one range.
    fn scan(&mut self, session: Session, scan: &mut Work) -> Result<(), Stop> {
        self.locks.intend(session, scan.mode());
        let first =
            self.table.ids().find(|id| *id >= scan.cursor && !scan.range().starts_after(*id));
        let mut place = first.map_or(Place::Supremum, Place::Record);
        while let Place::Record(id) = place {
            if scan.is_unique() && !scan.range().starts_at(id) {
                break;
            }
            scan.cursor = id;
            if self.visit(session, scan, id)? == Next::End {
                return Ok(());
            }
            place = self.table.after(id);
        }

        // The scan has ended without locking a record beyond its range, so it locks the last gap.
        if locks_gaps(self.level(session)) {
            self.lock(Request { session, place, mode: scan.mode(), kind: Kind::Gap })?;
        }
        Ok(())
    }

    /// Locks a record, and only then looks whether it matches. So a range locks the first record
    /// after it too.
    fn visit(&mut self, session: Session, scan: &mut Work, id: Id) -> Result<Next, Stop> {
        let Some((number, version)) = self.table.newest(id) else { return Ok(Next::Record) };
        let range = scan.range();
        let with_gaps = locks_gaps(self.level(session));
        let next = if scan.is_unique() { Next::End } else { Next::Record };
        let is_deleted_for_good = version.value.is_none() && version.status == Status::Committed;
        if !with_gaps && is_deleted_for_good {
            return Ok(next);
        }
        let kind = if with_gaps && !range.starts_at(id) { Kind::NextKey } else { Kind::Record };
        let request = Request { session, place: Place::Record(id), mode: scan.mode(), kind };
        let granted = match self.lock(request) {
            Ok(granted) => granted,
            Err(blocked) => return self.avoid_waiting(session, scan, id)?.ok_or(blocked),
        };

        let Some(cells) = self.table.cells(number) else { return Ok(next) };
        if range.contains(id) && scan.plan.matches(&cells) {
            self.process_match(session, scan, &(id, cells), number)?;
        } else if !with_gaps && granted == Granted::Now && !scan.is_read_by_optimizer() {
            // Below repeatable read, a row that does not match is unlocked at once.
            self.locks.unlock(request);
        }
        Ok(if range.ends_before(id) || scan.has_enough() { Next::End } else { next })
    }

    /// How a scan goes on without a record that is locked. `None` if it has to wait for it.
    fn avoid_waiting(&self, session: Session, scan: &Work, id: Id) -> Result<Option<Next>, Stop> {
        Ok(match scan.plan.query.verb {
            Verb::Lock(_, IfLocked::Fail) => return Err(Stop::Failed(Failure::NoWait)),
            Verb::Lock(_, IfLocked::Skip) => Some(Next::Record),
            // A semi-consistent read: an update waits only if the committed version matches.
            Verb::Update(_) if !locks_gaps(self.level(session)) && !scan.is_unique() => {
                match self.table.committed_cells(id) {
                    Some(_) if scan.range().ends_before(id) => Some(Next::End),
                    Some(cells) if scan.plan.matches(&cells) => None,
                    _ => Some(Next::Record),
                }
            }
            _ => None,
        })
    }

    /// Adds a matching row to the result, and writes its new version if the statement changes it.
    fn process_match(
        &mut self,
        session: Session,
        scan: &mut Work,
        row: &Record,
        number: u32,
    ) -> Result<(), Stop> {
        let (id, old) = row;
        let new = scan.plan.row_after(old).map_err(Stop::Failed)?;
        scan.found.push((row_of(row), number));
        if new.as_ref() != Some(old) {
            self.table.write(session, *id, new);
            scan.changed += 1;
        }
        Ok(())
    }

    /// Inserts a row, whose new version is locked implicitly. After a wait, it starts over.
    fn insert(&mut self, session: Session, (id, cells): Record) -> Result<(), Stop> {
        self.locks.intend(session, Mode::Update);
        let place = Place::Record(id);
        if let Some((_, version)) = self.table.newest(id) {
            let share = Request { session, place, mode: Mode::Share, kind: Kind::Record };
            self.lock(share)?;
            if version.value.is_some() {
                return Err(Stop::Failed(Failure::DuplicateKey));
            }
            // The delete-marked record is used again, so no gap is entered.
            let exclusive = Request { mode: Mode::Update, ..share };
            if !self.holds(exclusive) {
                self.check_for_conflict(exclusive)?;
            }
        } else {
            let next = self.table.after(id);
            self.check_for_conflict(Request {
                session,
                place: next,
                mode: Mode::Update,
                kind: Kind::InsertIntention,
            })?;
            self.locks.split_gap(place, next);
        }
        self.table.write(session, id, Some(cells));
        Ok(())
    }

    /// Takes a lock, or returns `Stop::Blocked` if another session is in the way.
    fn lock(&mut self, request: Request) -> Result<Granted, Stop> {
        // Another transaction's implicit lock enters the queue, so that one can wait behind it.
        if let Some(holder) =
            self.implicit_holder(request.place).filter(|&holder| holder != request.session)
        {
            let explicit = Request {
                session: holder,
                place: request.place,
                mode: Mode::Update,
                kind: Kind::Record,
            };
            if !self.locks.holds(explicit) {
                self.locks.grant(explicit);
            }
        }

        // A session that holds the record needs only the gap, and so does not queue behind those
        // who wait for the record.
        let has_record = request.kind == Kind::NextKey
            && self.locks.holds(Request { kind: Kind::Record, ..request });
        let request = if has_record { Request { kind: Kind::Gap, ..request } } else { request };
        if self.holds(request) {
            return Ok(Granted::Before);
        }
        self.check_for_conflict(request)?;
        self.locks.grant(request);
        Ok(Granted::Now)
    }

    fn holds(&self, request: Request) -> bool {
        let is_implicit = request.kind == Kind::Record
            && self.implicit_holder(request.place) == Some(request.session);
        is_implicit || self.locks.holds(request)
    }

    fn implicit_holder(&self, place: Place) -> Option<Session> {
        match place {
            Place::Record(id) => self.table.implicit_holder(id),
            Place::Supremum => None,
        }
    }

    /// Returns `Stop::Blocked` if the request would have to wait. It takes no lock.
    fn check_for_conflict(&self, request: Request) -> Result<(), Stop> {
        match self.locks.obstacle(request) {
            Some(behind) => Err(Stop::Blocked { request, behind }),
            None => Ok(()),
        }
    }
}
