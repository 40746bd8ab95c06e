//! PostgreSQL's row locks. They are written into the row version itself, so a statement waits for
//! the holder's transaction to end. Those that wait for the same version queue for a second lock,
//! which only decides who is next.
//!
//! Throughout, `place` is a statement's index in `Postgres::waiting`.

use super::Postgres;
use super::heap::{Heap, TransactionId, VersionId};
use super::running::{Running, Stop};
use crate::model::{Failure, IfLocked, Level, Mode, Session};

/// The version that a statement wants, and what it waits for.
#[derive(Clone, Debug, Hash)]
pub struct LockRequest {
    pub version: VersionId,
    /// Whether the statement has come here from an older version, and has not tried to lock this
    /// one yet.
    is_following: bool,
    turn: Turn,
    /// The transactions that have to end, which are awaited one after the other.
    pub awaited: Vec<TransactionId>,
}

/// A statement's place in the queue for a version.
#[derive(Clone, Copy, Debug, PartialEq, Hash)]
enum Turn {
    /// It has not joined the queue.
    Outside,
    /// It waits for the statements before it in the queue.
    Queued(Mode),
    /// It is at the head of the queue, and waits only for the row's holders.
    Next(Mode),
}

fn conflict(one: Mode, other: Mode) -> bool {
    one == Mode::Update || other == Mode::Update
}

impl LockRequest {
    pub fn new(version: VersionId) -> LockRequest {
        LockRequest { version, is_following: false, turn: Turn::Outside, awaited: Vec::new() }
    }

    pub fn is_queued(&self) -> bool {
        matches!(self.turn, Turn::Queued(_))
    }

    /// Adds to `awaited`, in the order of their xids, the other open transactions that hold the
    /// version in a conflicting mode. Only holders count, so a share lock overtakes waiters.
    fn await_holders(&mut self, heap: &Heap, me: TransactionId, mode: Mode) {
        for &(holder, held) in &heap.tuple(self.version).lockers {
            if holder != me && heap.is_open(holder) && conflict(held, mode) {
                let index =
                    self.awaited.partition_point(|other| heap.xid(*other) < heap.xid(holder));
                self.awaited.insert(index, holder);
            }
        }
    }
}

impl Postgres {
    /// Locks the requested row, and returns its newest version. `None` if the row is deleted or
    /// skipped.
    pub(super) fn lock_row(
        &mut self,
        running: &mut Running,
        mode: Mode,
        if_locked: IfLocked,
        place: usize,
    ) -> Result<Option<VersionId>, Stop> {
        let me = running.transaction;
        loop {
            // First, see whether an earlier wait is over.
            let is_first = self.ahead_in_queue(running, place).is_empty();
            let Some(request) = &mut running.request else { return Ok(None) };
            if let Turn::Queued(mode) = request.turn {
                if !is_first {
                    return Err(Stop::Waits);
                }
                request.turn = Turn::Next(mode);
            }
            request.awaited.retain(|holder| self.heap.is_open(*holder));
            if !request.awaited.is_empty() {
                return Err(Stop::Waits);
            }

            let version = request.version;
            let successor = self.heap.successor(version);
            match successor.and_then(|next| Some((next, self.heap.tuple(next).writer?))) {
                Some((_, writer)) if writer == me => return Ok(None),
                Some((_, writer)) if self.heap.is_open(writer) => request.awaited.push(writer),
                // A committed transaction has replaced the version since the snapshot.
                Some((next, _)) => {
                    if running.level >= Level::RepeatableRead {
                        return Err(Failure::ConcurrentUpdate.into());
                    }
                    let is_deleted = self.heap.tuple(next).value.is_none();
                    if is_deleted {
                        return Ok(None);
                    }
                    *request = LockRequest { is_following: true, ..LockRequest::new(next) };
                }
                // This is the newest version.
                None => {
                    request.await_holders(&self.heap, me, mode);
                    if request.awaited.is_empty() {
                        self.heap.assign_xid(me);
                        self.heap.change(version, |tuple| tuple.lockers.push((me, mode)));
                        return Ok(Some(version));
                    }
                    request.is_following = false;
                }
            }
            if request.awaited.is_empty() {
                continue;
            }

            match if_locked {
                IfLocked::Skip => return Ok(None),
                IfLocked::Fail => return Err(Failure::NoWait.into()),
                IfLocked::Wait => {
                    // A holder that wants a stronger lock does not queue: those in the queue are
                    // waiting for it.
                    let lockers = &self.heap.tuple(version).lockers;
                    let is_holder = lockers.iter().any(|(holder, _)| *holder == me);
                    if !request.is_following && !is_holder && request.turn == Turn::Outside {
                        request.turn = Turn::Queued(mode);
                    }
                }
            }
        }
    }

    /// The sessions that are before a statement in the queue for its version.
    fn ahead_in_queue(&self, running: &Running, place: usize) -> Vec<Session> {
        let Some(LockRequest { version, turn: Turn::Queued(mode), .. }) = running.request else {
            return Vec::new();
        };
        let is_ahead = |(other_place, other): &(usize, &Running)| match &other.request {
            Some(request) if request.version == version && other.session != running.session => {
                match request.turn {
                    Turn::Next(held) => conflict(held, mode),
                    Turn::Queued(wanted) => *other_place < place && conflict(wanted, mode),
                    Turn::Outside => false,
                }
            }
            _ => false,
        };
        self.waiting.iter().enumerate().filter(is_ahead).map(|(_, other)| other.session).collect()
    }

    /// The sessions for which a statement waits at this moment. Of several holders, that is only
    /// the first.
    pub(super) fn blockers(&self, running: &Running, place: usize) -> Vec<Session> {
        if running.is_queued() {
            return self.ahead_in_queue(running, place);
        }
        let first = running.request.as_ref().and_then(|request| request.awaited.first());
        match first {
            Some(&holder) if self.heap.is_open(holder) => vec![self.heap.session(holder)],
            _ => Vec::new(),
        }
    }

    pub(super) fn can_go_on(&self, place: usize) -> bool {
        self.waiting.get(place).is_some_and(|running| self.blockers(running, place).is_empty())
    }

    /// Whether a session that has begun to wait waits, through others, for itself. PostgreSQL
    /// checks each wait once, after a second, so the victim is the session that closes the cycle.
    pub(super) fn closes_cycle(&self, session: Session) -> bool {
        let mut reached = vec![session];
        let mut next = 0;
        while let Some(&waiter) = reached.get(next) {
            next += 1;
            let waits =
                self.waiting.iter().enumerate().filter(|(_, running)| running.session == waiter);
            for blocker in waits.flat_map(|(place, running)| self.blockers(running, place)) {
                if blocker == session {
                    return true;
                } else if !reached.contains(&blocker) {
                    reached.push(blocker);
                }
            }
        }
        false
    }
}
