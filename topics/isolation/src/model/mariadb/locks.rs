//! InnoDB's lock queue for a table that fits into one page.
//!
//! A lock is attached to a *place*: a record, or the supremum, which marks the end of the page. One
//! *lock struct* (InnoDB's term) covers any number of places for one transaction, mode and kind.
//! The structs matter twice: their order decides who waits behind whom, and their number decides
//! who loses a deadlock.

use super::table::Place;
use crate::model::{Mode, Session};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Kind {
    Record,
    /// The gap before the record.
    Gap,
    /// The record and the gap before it.
    NextKey,
    /// The wish to insert into the gap before the record. It waits for gap locks, and nobody waits
    /// for it.
    InsertIntention,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request {
    pub session: Session,
    pub place: Place,
    pub mode: Mode,
    pub kind: Kind,
}

#[derive(Clone, Debug, Hash)]
pub struct LockStruct {
    pub session: Session,
    pub mode: Mode,
    pub kind: Kind,
    /// A struct that waits has one place. One that has lost all its places still counts.
    pub places: Vec<Place>,
    /// If it waits: the owner of the first struct in its way.
    pub behind: Option<Session>,
}

#[derive(Clone, Debug, Default, Hash)]
pub struct Locks {
    pub queue: Vec<LockStruct>,
    /// Intention locks on the table. They never conflict with each other, but count as structs.
    intentions: Vec<(Session, Mode)>,
    /// The sessions whose wait has ended, and whose statement has yet to go on.
    pub woken: Vec<Session>,
    /// The waiting sessions from which to search for a deadlock, because another session has come
    /// to wait behind them.
    pub suspects: Vec<Session>,
}

impl Kind {
    pub fn covers_gap(self) -> bool {
        matches!(self, Kind::Gap | Kind::NextKey)
    }

    pub fn covers_record(self) -> bool {
        matches!(self, Kind::Record | Kind::NextKey)
    }
}

fn is_at_least(held: Mode, wanted: Mode) -> bool {
    held == Mode::Update || wanted == Mode::Share
}

impl LockStruct {
    fn is_in_the_way_of(&self, request: Request) -> bool {
        let overlaps = match request.kind {
            Kind::InsertIntention => self.kind.covers_gap(),
            Kind::Gap => false,
            Kind::Record | Kind::NextKey => {
                request.place != Place::Supremum && self.kind.covers_record()
            }
        };
        let is_exclusive = self.mode == Mode::Update || request.mode == Mode::Update;
        overlaps
            && is_exclusive
            && self.session != request.session
            && self.places.contains(&request.place)
    }

    /// What the struct asks for, if it waits.
    pub fn waiting_request(&self) -> Option<Request> {
        self.behind?;
        Some(Request {
            session: self.session,
            place: *self.places.first()?,
            mode: self.mode,
            kind: self.kind,
        })
    }
}

fn first_in_the_way(structs: &[LockStruct], request: Request) -> Option<Session> {
    structs.iter().find(|lock| lock.is_in_the_way_of(request)).map(|lock| lock.session)
}

impl Locks {
    /// Takes an intention lock on the table, unless the session has one that is as strong.
    pub fn intend(&mut self, session: Session, mode: Mode) {
        let covers =
            |&(holder, held): &(Session, Mode)| holder == session && is_at_least(held, mode);
        if !self.intentions.iter().any(covers) {
            self.intentions.push((session, mode));
        }
    }

    pub fn structs_of(&self, session: Session) -> u32 {
        let on_table = self.intentions.iter().filter(|(holder, _)| *holder == session).count();
        let on_records = self.queue.iter().filter(|lock| lock.session == session).count();
        (on_table + on_records) as u32
    }

    pub fn holds(&self, request: Request) -> bool {
        self.queue.iter().any(|lock| {
            let covers = lock.kind == request.kind || lock.kind == Kind::NextKey;
            let is_own = lock.session == request.session && lock.behind.is_none();
            is_own
                && covers
                && is_at_least(lock.mode, request.mode)
                && lock.places.contains(&request.place)
        })
    }

    /// The session behind which a new request would wait. Waiting requests block it too.
    pub fn obstacle(&self, request: Request) -> Option<Session> {
        first_in_the_way(&self.queue, request)
    }

    /// The session for which this one waits.
    pub fn behind(&self, session: Session) -> Option<Session> {
        self.queue.iter().filter(|lock| lock.session == session).find_map(|lock| lock.behind)
    }

    /// Grants a lock. It reuses a struct of the same session, mode and kind, unless somebody waits
    /// for the place: the new lock must then come after the waiter in the queue.
    pub fn grant(&mut self, request: Request) {
        let Request { session, place, mode, kind } = request;
        let kind = if place == Place::Supremum { Kind::NextKey } else { kind };
        let is_awaited =
            self.queue.iter().any(|lock| lock.behind.is_some() && lock.places.contains(&place));
        let is_alike = |lock: &&mut LockStruct| {
            lock.session == session
                && lock.mode == mode
                && lock.kind == kind
                && lock.behind.is_none()
        };

        let reusable = if is_awaited { None } else { self.queue.iter_mut().find(is_alike) };
        match reusable {
            Some(lock) if lock.places.contains(&place) => {}
            Some(lock) => lock.places.push(place),
            None => self.queue.push(LockStruct {
                session,
                mode,
                kind,
                places: vec![place],
                behind: None,
            }),
        }
    }

    pub fn enqueue(&mut self, request: Request, behind: Session) {
        let Request { session, place, mode, kind } = request;
        self.queue.push(LockStruct {
            session,
            mode,
            kind,
            places: vec![place],
            behind: Some(behind),
        });
    }

    /// Releases a lock that has just been granted. Nobody can be waiting for it yet.
    pub fn unlock(&mut self, request: Request) {
        let is_requested = |lock: &&mut LockStruct| {
            lock.session == request.session
                && lock.mode == request.mode
                && lock.places.contains(&request.place)
        };
        if let Some(lock) = self.queue.iter_mut().find(is_requested) {
            lock.places.retain(|&place| place != request.place);
        }
    }

    pub fn cancel_wait(&mut self, session: Session) {
        let awaited = self.behind(session);
        self.queue.retain(|lock| lock.session != session || lock.behind.is_none());
        self.review_waits();

        // InnoDB no longer searches for a deadlock from the awaited session, even if others wait
        // for it too.
        self.suspects.retain(|&suspect| Some(suspect) != awaited);
    }

    pub fn release_all(&mut self, session: Session) {
        self.intentions.retain(|(holder, _)| *holder != session);
        while let Some(newest) = self.queue.iter().rposition(|lock| lock.session == session) {
            self.queue.remove(newest);
            self.review_waits();
        }
    }

    /// Grants each waiting struct that has nothing in its way earlier in the queue.
    fn review_waits(&mut self) {
        for position in 0..self.queue.len() {
            let Some((earlier, [lock, ..])) = self.queue.split_at_mut_checked(position) else {
                continue;
            };
            let Some(request) = lock.waiting_request() else { continue };
            let behind = first_in_the_way(earlier, request);
            lock.behind = behind;
            match behind {
                None => self.woken.push(request.session),
                Some(other) if self.behind(other).is_some() => self.suspects.push(other),
                Some(_) => {}
            }
        }
    }

    /// A new record splits the gap before `next`, and both halves stay locked.
    pub fn split_gap(&mut self, new: Place, next: Place) {
        self.inherit(next, new, &|lock| lock.kind.covers_gap());
    }

    /// A record is gone. Its inherited locks become gap locks on `next`, and its waiters try again.
    pub fn remove_record(
        &mut self,
        gone: Place,
        next: Place,
        is_inherited: &dyn Fn(&LockStruct) -> bool,
    ) {
        self.inherit(gone, next, &|lock| lock.kind != Kind::InsertIntention && is_inherited(lock));
        for lock in self.queue.iter_mut().filter(|lock| lock.places.contains(&gone)) {
            lock.places.retain(|&place| place != gone);
            if lock.behind.take().is_some() {
                self.woken.push(lock.session);
            }
        }
    }

    /// Gives each lock on `from` that passes the test a gap lock on `heir`.
    fn inherit(&mut self, from: Place, heir: Place, test: &dyn Fn(&LockStruct) -> bool) {
        let inherited = self.queue.iter().filter(|lock| lock.places.contains(&from) && test(lock));
        let as_gap = |lock: &LockStruct| Request {
            session: lock.session,
            place: heir,
            mode: lock.mode,
            kind: Kind::Gap,
        };
        let requests: Vec<Request> = inherited.map(as_gap).collect();
        for request in requests {
            self.grant(request);
        }
    }
}
