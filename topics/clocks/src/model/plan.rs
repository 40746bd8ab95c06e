//! The space-time diagram as the reader draws it, without any timestamp. Each machine has a line
//! along which true time runs. A *mark* is a point on a line: an event, a jump of the clock, or a
//! step of an NTP exchange.

use super::{MAX_MACHINES, Machine, Ms, machine_name};

/// The number of a mark. It stays the same when marks are moved or removed.
pub type Id = u32;

const EARLIEST: Ms = 2;
pub const LATEST: Ms = 98;
/// The least time between two marks on one line, so that they do not cover each other.
pub const GAP: Ms = 7;
/// How long the time server takes to reply.
pub const SERVER_TIME: Ms = 4;
/// The least time that a message takes.
pub(super) const LEAST_DELAY: Ms = 2;
const MOST_MARKS_ON_A_LINE: usize = 9;
const MAX_JUMP: Ms = 50;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Kind {
    Local,
    /// A write to the value `x`, of which every machine has a replica.
    Write,
    /// A write by a user who has heard on the phone that this other write is done. No message tells
    /// the machine so.
    WriteAfterCall(Id),
    /// The arrival of a message from this event.
    Receive(Id),
    /// The wall clock is set forward by this much, or back if it is negative.
    Jump(Ms),
    /// An NTP request leaves.
    Ask,
    /// This NTP request reaches the time server.
    Serve(Id),
    /// The reply to this `Serve` arrives, and the clock is corrected.
    Adjust(Id),
}

impl Kind {
    pub fn cause(self) -> Option<Id> {
        match self {
            Kind::WriteAfterCall(id) | Kind::Receive(id) | Kind::Serve(id) | Kind::Adjust(id) => {
                Some(id)
            }
            Kind::Local | Kind::Write | Kind::Jump(_) | Kind::Ask => None,
        }
    }

    /// Whether the mark is an event of the application, which gets a timestamp.
    pub fn is_event(self) -> bool {
        self.is_write() || matches!(self, Kind::Local | Kind::Receive(_))
    }

    pub fn is_write(self) -> bool {
        matches!(self, Kind::Write | Kind::WriteAfterCall(_))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Lane {
    Machine(Machine),
    TimeServer,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Mark {
    pub id: Id,
    pub machine: Machine,
    /// The true time. A mark happens later if its cause has had to wait.
    pub at: Ms,
    pub kind: Kind,
}

impl Mark {
    pub fn lane(&self) -> Lane {
        if matches!(self.kind, Kind::Serve(_)) {
            Lane::TimeServer
        } else {
            Lane::Machine(self.machine)
        }
    }
}

/// A valid diagram. An edit that is refused changes nothing.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Plan {
    machines: Machine,
    /// A cause comes before its effects.
    marks: Vec<Mark>,
    last_id: Id,
}

impl Plan {
    pub fn new(machines: usize) -> Plan {
        Plan { machines: machines.clamp(1, MAX_MACHINES) as Machine, marks: Vec::new(), last_id: 0 }
    }

    pub fn machines(&self) -> Machine {
        self.machines
    }

    pub fn marks(&self) -> &[Mark] {
        &self.marks
    }

    pub fn mark(&self, id: Id) -> Result<Mark, String> {
        let found = self.marks.iter().find(|mark| mark.id == id).copied();
        found.ok_or_else(|| format!("there is no event {id}; choose one in the diagram"))
    }

    pub fn has(&self, is_wanted: fn(Kind) -> bool) -> bool {
        self.marks.iter().any(|mark| is_wanted(mark.kind))
    }

    pub fn add(&mut self, machine: Machine, at: Ms, kind: Kind) -> Result<Id, String> {
        let mark = Mark { id: self.last_id + 1, machine, at, kind };
        self.check(&mark)?;
        self.marks.push(mark);
        self.last_id = mark.id;
        Ok(mark.id)
    }

    /// Adds the three marks of an NTP exchange, and returns the last.
    pub fn add_exchange(
        &mut self,
        machine: Machine,
        asked: Ms,
        served: Ms,
        answered: Ms,
    ) -> Result<Id, String> {
        let mut edited = self.clone();
        let ask = edited.add(machine, asked, Kind::Ask)?;
        let serve = edited.add(machine, served, Kind::Serve(ask))?;
        let adjust = edited.add(machine, answered, Kind::Adjust(serve))?;
        *self = edited;
        Ok(adjust)
    }

    pub fn move_to(&mut self, id: Id, at: Ms) -> Result<(), String> {
        let moved = Mark { at, ..self.mark(id)? };
        self.check(&moved)?;
        self.effects(id).try_for_each(|effect| check_delay(&moved, effect))?;
        self.marks.iter_mut().filter(|mark| mark.id == id).for_each(|mark| *mark = moved);
        Ok(())
    }

    /// Removes a mark with all that it causes. An NTP exchange goes as a whole.
    pub fn remove(&mut self, id: Id) -> Result<(), String> {
        if let Kind::Serve(cause) | Kind::Adjust(cause) = self.mark(id)?.kind {
            return self.remove(cause);
        }
        let mut removed = vec![id];
        self.marks.retain(|mark| {
            let cause_is_removed = mark.kind.cause().is_some_and(|cause| removed.contains(&cause));
            if mark.id == id || cause_is_removed {
                removed.push(mark.id);
                return false;
            }
            true
        });
        Ok(())
    }

    pub fn effects(&self, id: Id) -> impl Iterator<Item = &Mark> {
        self.marks.iter().filter(move |mark| mark.kind.cause() == Some(id))
    }

    /// Whether another mark fits on a line at this time.
    pub fn has_room(&self, lane: Lane, at: Ms) -> bool {
        let on_line = || self.marks.iter().filter(|mark| mark.lane() == lane);
        (EARLIEST..=LATEST).contains(&at)
            && on_line().count() < MOST_MARKS_ON_A_LINE
            && on_line().all(|mark| (mark.at - at).abs() >= GAP)
    }

    /// Checks a new or moved mark against all others.
    fn check(&self, mark: &Mark) -> Result<(), String> {
        if mark.machine >= self.machines {
            return Err(format!(
                "there is no such machine: the machines are numbered 1 to {}",
                self.machines
            ));
        }

        if !(EARLIEST..=LATEST).contains(&mark.at) {
            return Err(format!(
                "{} ms is outside the diagram; choose {EARLIEST} to {LATEST} ms",
                mark.at
            ));
        }

        let name = machine_name(mark.machine);
        let on_line =
            || self.marks.iter().filter(|other| other.id != mark.id && other.lane() == mark.lane());
        if on_line().count() >= MOST_MARKS_ON_A_LINE {
            return Err(format!(
                "{name} already has {MOST_MARKS_ON_A_LINE} events; remove one first"
            ));
        }

        if let Some(near) = on_line().find(|other| (other.at - mark.at).abs() < GAP) {
            return Err(format!(
                "this line has an event at {} ms; stay at least {GAP} ms away from it",
                near.at
            ));
        }

        let has_twin = on_line().any(|other| other.kind == mark.kind);
        match mark.kind {
            Kind::Ask if has_twin => {
                Err(format!("{name} already asks the time server; move or remove that request"))
            }
            Kind::Receive(_) if has_twin => {
                Err(format!("that event already sends to {name}; choose another one"))
            }
            Kind::Jump(by) if by == 0 || !(-MAX_JUMP..=MAX_JUMP).contains(&by) => {
                Err(format!("a clock can be set by 1 to {MAX_JUMP} ms"))
            }
            kind => kind.cause().map_or(Ok(()), |cause| check_cause(&self.mark(cause)?, mark)),
        }
    }
}

fn check_cause(cause: &Mark, effect: &Mark) -> Result<(), String> {
    let is_same_machine = cause.machine == effect.machine;
    let fits = match effect.kind {
        Kind::Receive(_) if is_same_machine => {
            return Err("a message must go to another machine".into());
        }
        Kind::Receive(_) => cause.kind.is_event(),
        Kind::WriteAfterCall(_) => cause.kind.is_write(),
        Kind::Serve(_) => cause.kind == Kind::Ask && is_same_machine,
        _ => matches!(cause.kind, Kind::Serve(_)) && is_same_machine,
    };
    if !fits {
        return Err(
            "nothing can be sent from there; choose an event with a name, such as A1".into()
        );
    }
    check_delay(cause, effect)
}

fn check_delay(cause: &Mark, effect: &Mark) -> Result<(), String> {
    let leaves = cause.at + if cause.lane() == Lane::TimeServer { SERVER_TIME } else { 0 };
    if effect.at < leaves + LEAST_DELAY {
        return Err(format!(
            "a message cannot arrive before it is sent; give it at least {LEAST_DELAY} ms"
        ));
    }
    Ok(())
}
