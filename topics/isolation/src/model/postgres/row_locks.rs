//! Row locks. They are written into the version itself, so a statement waits for the holder's
//! transaction to end. Those that wait for the same version queue for a second lock, which only
//! decides who is next.

use super::Postgres;
use super::heap::{TransactionId, VersionId};
use super::running::{Running, Stop};
use crate::model::{Failure, IfLocked, Level, Mode, Session};

/// The version that a statement wants, and what it waits for.
#[derive(Clone, Debug, Hash)]
pub struct Claim {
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
    Outside,
    Queued(Mode),
    Next(Mode),
}

fn conflict(one: Mode, other: Mode) -> bool {
    one == Mode::Update || other == Mode::Update
}

impl Claim {
    pub fn new(version: VersionId) -> Claim {
        Claim { version, is_following: false, turn: Turn::Outside, awaited: Vec::new() }
    }

    pub fn is_queued(&self) -> bool {
        matches!(self.turn, Turn::Queued(_))
    }
}

impl Postgres {
    /// Locks the claimed row, and returns its newest version. `None` if the row is deleted or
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
            let is_first = self.ahead_in_queue(running, place).is_empty();
            let Some(claim) = &mut running.claim else { return Ok(None) };
            if let Turn::Queued(mode) = claim.turn {
                claim.turn = if is_first { Turn::Next(mode) } else { return Err(Stop::Waits) };
            }
            claim.awaited.retain(|holder| self.heap.is_open(*holder));
            if !claim.awaited.is_empty() {
                return Err(Stop::Waits);
            }
            let version = claim.version;
            let successor = self.heap.successor(claim.version);
            let lockers = &self.heap.tuple(version).lockers;
            match successor.and_then(|next| Some((next, self.heap.tuple(next).writer?))) {
                Some((_, writer)) if writer == me => return Ok(None),
                Some((_, writer)) if self.heap.is_open(writer) => claim.awaited.push(writer),
                Some(_) if running.level >= Level::RepeatableRead => {
                    return Err(Failure::ConcurrentUpdate.into());
                }
                Some((next, _)) if self.heap.tuple(next).value.is_none() => return Ok(None),
                Some((next, _)) => *claim = Claim { is_following: true, ..Claim::new(next) },
                None => {
                    // A share lock passes those that wait, because it only looks at those that hold
                    // the row.
                    let is_in_the_way = |&&(holder, held): &&(TransactionId, Mode)| {
                        holder != me && self.heap.is_open(holder) && conflict(held, mode)
                    };
                    for &(holder, _) in lockers.iter().filter(is_in_the_way) {
                        let place = claim
                            .awaited
                            .partition_point(|other| self.heap.xid(*other) < self.heap.xid(holder));
                        claim.awaited.insert(place, holder);
                    }
                    if claim.awaited.is_empty() {
                        self.heap.assign_xid(me);
                        self.heap.change(version, |tuple| tuple.lockers.push((me, mode)));
                        return Ok(Some(version));
                    }
                    claim.is_following = false;
                }
            }
            match if_locked {
                _ if claim.awaited.is_empty() => {}
                IfLocked::Skip => return Ok(None),
                IfLocked::Fail => return Err(Failure::NoWait.into()),
                // A holder that wants a stronger lock does not queue: those in the queue are
                // waiting for it.
                IfLocked::Wait
                    if claim.is_following || lockers.iter().any(|(holder, _)| *holder == me) => {}
                IfLocked::Wait if claim.turn == Turn::Outside => claim.turn = Turn::Queued(mode),
                IfLocked::Wait => {}
            }
        }
    }

    /// The sessions that are before a statement in the queue for its version.
    fn ahead_in_queue(&self, running: &Running, place: usize) -> Vec<Session> {
        let Some(Claim { version, turn: Turn::Queued(mode), .. }) = running.claim else {
            return Vec::new();
        };
        let is_ahead = |(other_place, other): &(usize, &Running)| match &other.claim {
            Some(claim) if claim.version == version && other.session != running.session => {
                match claim.turn {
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
        let first = running.claim.as_ref().and_then(|claim| claim.awaited.first());
        first
            .filter(|holder| self.heap.is_open(**holder))
            .map(|holder| self.heap.session(*holder))
            .into_iter()
            .collect()
    }

    pub(super) fn can_go_on(&self, place: usize) -> bool {
        self.waiting.get(place).is_some_and(|running| self.blockers(running, place).is_empty())
    }

    /// Whether a session that has begun to wait waits for itself. Each wait is checked once, after
    /// a second, so the victim of a deadlock is the session that closes the ring.
    pub(super) fn closes_ring(&self, session: Session) -> bool {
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
