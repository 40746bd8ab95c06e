//! How a statement walks through the records: what it reads, locks and writes, and where it has to
//! wait.

use super::locks::{Kind, Request};
use super::table::{Place, is_open_by};
use super::{MariaDb, locks_gaps};
use crate::model::sql::{Plan, Range, Record, Verb, row_of};
use crate::model::{Answer, Failure, Fate, Id, IfLocked, Level, Mode, Row, Session};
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
    let needs_only_key = !query.output.is_empty()
        && (0..schema.columns.len()).all(|it| schema.key == Some(it) || !query.names(it));
    let most_ranges = match query.is_in_key_order {
        true => usize::MAX,
        false if needs_only_key => 1,
        false if rows < FEWEST_ROWS_FOR_THREE_LOOKUPS => 2,
        false => 3,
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
        match self.plan.query.writes() {
            true => Answer::Changed { changed: self.changed, matched: self.found.len() as u32 },
            false => Answer::Rows(self.found.clone()),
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
        let sees = |number, version| {
            is_open_by(&version, session) || view.as_ref().is_none_or(|v| v.contains(&number))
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
        let unless_unique = if scan.is_unique() { Next::End } else { Next::Record };
        if !with_gaps && version.value.is_none() && version.fate == Fate::Committed {
            return Ok(unless_unique);
        }
        let kind = if with_gaps && !range.starts_at(id) { Kind::NextKey } else { Kind::Record };
        let request = Request { session, place: Place::Record(id), mode: scan.mode(), kind };
        let granted = match self.lock(request) {
            Ok(granted) => granted,
            Err(blocked) => return self.way_around(session, scan, id)?.ok_or(blocked),
        };
        let Some(cells) = self.table.cells(number) else { return Ok(unless_unique) };
        if range.contains(id) && scan.plan.matches(&cells) {
            self.act(session, scan, &(id, cells), number)?;
        } else if !with_gaps && granted == Granted::Now && !scan.is_read_by_optimizer() {
            self.locks.unlock(request);
        }
        Ok(if range.ends_before(id) || scan.has_enough() { Next::End } else { unless_unique })
    }

    /// How a scan goes on without a record that is locked. `None` if it has to wait for it.
    fn way_around(&self, session: Session, scan: &Work, id: Id) -> Result<Option<Next>, Stop> {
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

    fn act(
        &mut self,
        session: Session,
        scan: &mut Work,
        row: &Record,
        number: u32,
    ) -> Result<(), Stop> {
        let new = scan.plan.applied(&row.1).map_err(Stop::Failed)?;
        scan.found.push((row_of(row), number));
        if new.as_ref() != Some(&row.1) {
            self.table.write(session, row.0, new);
            scan.changed += 1;
        }
        Ok(())
    }

    /// Starts over after each wait. The new version is locked implicitly.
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
                self.check_way(exclusive)?;
            }
        } else {
            let next = self.table.after(id);
            self.check_way(Request {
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
        // Who holds the record needs only the gap, and so does not queue behind those who wait for
        // the record.
        let has_record = request.kind == Kind::NextKey
            && self.locks.holds(Request { kind: Kind::Record, ..request });
        let request = if has_record { Request { kind: Kind::Gap, ..request } } else { request };
        if self.holds(request) {
            return Ok(Granted::Before);
        }
        self.check_way(request)?;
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

    fn check_way(&self, request: Request) -> Result<(), Stop> {
        self.locks.obstacle(request).map_or(Ok(()), |behind| Err(Stop::Blocked { request, behind }))
    }
}
