//! An online check of linearizability for one register whose every write has a value of its own:
//! Gibbons & Korach, "Testing Shared Memories" (SIAM J. Comput. 26, 1997).
//!
//! A write and the reads that returned its value form a cluster. The zone of a cluster lies between
//! the first end and the last begin of its operations. Cluster A must come before B if an operation
//! of A ended before one of B began. A history is linearizable if and only if no two clusters must
//! each come before the other, and no read ends before its write begins. Zones grow only when a
//! read ends, so each read needs a single search among them.

use super::pages::{PAGE, Pages};
use sim::Micros;

/// The id of a virtual write that represents the register's initial state.
const START: u32 = u32::MAX;
const NONE: u32 = u32::MAX;

/// A write that has begun. Written values are unique, so the write's id also identifies its value.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Write {
    id: u32,
    begun: Micros,
    /// The index in `Watch::zones`; `NONE` until the write, or a read of its value, has ended.
    zone: u32,
}

/// The interval between the earliest end and the latest start in a cluster (a write and the reads
/// of its value). Timestamps are stored plus 1, so that 0 precedes every event.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Zone {
    write: u32,
    /// The earliest end time among the write and the reads of its value. `ended` is that
    /// operation's id.
    end: Micros,
    ended: u32,
    /// The latest start time among the write and the reads of its value. `began` is that
    /// operation's id.
    begin: Micros,
    began: u32,
}

/// The first violation of linearizability. Operations are given by their numbers.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct LinearizabilityViolation {
    /// When the violation became visible: at the end of `read`.
    pub at: Micros,
    pub read: u32,
    /// The write whose value the read returned; `None` if it returned nothing.
    pub value: Option<u32>,
    /// Why the value was outdated; `None` if no write of that value had begun.
    pub proof: Option<Proof>,
}

/// Proves that a read returned an outdated value: between the old value and the read, the register
/// had a newer value.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Proof {
    /// The earliest-ending operation that wrote or returned the old value; `None` for the initial
    /// state.
    pub old: Option<u32>,
    /// An operation that began after `old` had ended, and that wrote or returned the newer value.
    pub after: u32,
    /// An operation that wrote or returned the newer value, and that ended before the read began.
    pub before: u32,
    /// The write of the newer value.
    pub other: u32,
}

impl LinearizabilityViolation {
    /// The operations of the counterexample, the read last.
    pub fn ops(&self) -> Vec<u32> {
        let mut ops = Vec::new();
        if let Some(proof) = &self.proof {
            for op in proof.old.into_iter().chain([proof.after, proof.before]) {
                if !ops.contains(&op) && op != self.read {
                    ops.push(op);
                }
            }
        }
        ops.push(self.read);
        ops
    }

    /// Describes the violation in a sentence. `op` names an operation, such as `read 7`, and
    /// `value` names the value of a write, such as `v3`.
    pub fn words(&self, op: &dyn Fn(u32) -> String, value: &dyn Fn(u32) -> String) -> String {
        self.clauses(op, value).concat() + "."
    }

    /// The clauses of `words`, without the full stop. The sentence may end after any of them.
    pub fn clauses(
        &self,
        op: &dyn Fn(u32) -> String,
        value: &dyn Fn(u32) -> String,
    ) -> Vec<String> {
        let got = self.value.map_or("nothing".to_string(), value);
        let result = format!("{} returned {got}", op(self.read));
        let Some(proof) = &self.proof else {
            return vec![result + ", which nobody had begun to write"];
        };
        let other = value(proof.other);
        let before = op(proof.before);
        let objection = if proof.before == proof.other {
            format!(", although {before} was acknowledged before it began")
        } else {
            format!(", although {before} had returned {other} before it began")
        };
        let Some(old) = proof.old else { return vec![result, objection] };
        let order = if Some(old) == self.value && proof.after == proof.other {
            format!(", and {other} was written after {got} was acknowledged")
        } else {
            format!(
                "; and {got} is older than {other}: {} began when {} was over",
                op(proof.after),
                op(old)
            )
        };
        vec![result, objection, order]
    }
}

/// An online linearizability checker. Events must arrive in time order, with starts before ends at
/// equal timestamps. Write ids must increase with start time. A write that timed out never ends.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Watch {
    writes: Pages<Write>,
    /// All zones, in the order of their ends. The first one belongs to the initial state.
    zones: Pages<Zone>,
    /// For each page of `zones`: the latest `begin` in that page, so that a search can skip pages.
    tops: Vec<Micros>,
    clash: Option<LinearizabilityViolation>,
}

impl Watch {
    /// Records that a write begins. The write is ignored if its number is not higher than the
    /// numbers of all earlier writes.
    pub fn begin(&mut self, write: u32, at: Micros) {
        let last = self.writes.len().checked_sub(1).and_then(|last| self.writes.get(last));
        if self.clash.is_none() && last.is_none_or(|last| last.id < write) {
            self.writes.push(Write { id: write, begun: at, zone: NONE });
        }
    }

    /// Records that a write was acknowledged.
    pub fn acknowledge(&mut self, write: u32, at: Micros) {
        if self.clash.is_some() {
            return;
        }
        self.start();
        if let Some(place) = self.place(write)
            && let Some(known) = self.writes.get(place).filter(|known| known.zone == NONE)
        {
            let begin = known.begun + 1;
            self.open(place, Zone { write, end: at + 1, ended: write, begin, began: write });
        }
    }

    /// Records a read that began at `begun` and returned the value of a write, or nothing. Reads
    /// that are never answered need not be recorded.
    pub fn read(&mut self, read: u32, begun: Micros, value: Option<u32>, at: Micros) {
        if self.clash.is_some() {
            return;
        }
        self.start();

        // Find the zone of the value. The initial state has the first zone.
        let mut place = 0;
        if let Some(write) = value {
            let Some(index) = self.place(write) else {
                self.clash = Some(LinearizabilityViolation { at, read, value, proof: None });
                return;
            };
            let Some(known) = self.writes.get(index) else { return };
            if known.zone == NONE {
                let (begin, began) =
                    if begun > known.begun { (begun + 1, read) } else { (known.begun + 1, write) };
                // This read is the first operation on its value to end. No operation has begun
                // since, so there can be no ordering conflict yet.
                self.open(index, Zone { write, end: at + 1, ended: read, begin, began });
                return;
            }
            place = known.zone as usize;
        }

        // Only a read that extends the zone can make it conflict with another.
        let begin = begun + 1;
        let Some(zone) = self.zones.get(place).filter(|zone| zone.begin < begin) else { return };
        let end = zone.end;
        let ended = zone.ended;
        if let Some(other) = self.between(end, begin, place) {
            let old = (ended != START).then_some(ended);
            let proof = Proof { old, after: other.began, before: other.ended, other: other.write };
            self.clash = Some(LinearizabilityViolation { at, read, value, proof: Some(proof) });
            return;
        }
        if let Some(zone) = self.zones.change(place) {
            zone.begin = begin;
            zone.began = read;
        }
        if let Some(top) = self.tops.get_mut(place / PAGE) {
            *top = (*top).max(begin);
        }
    }

    /// The first violation, if there was one.
    pub fn clash(&self) -> Option<&LinearizabilityViolation> {
        self.clash.as_ref()
    }

    /// Adds the zone of the initial state.
    fn start(&mut self) {
        if self.zones.len() == 0 {
            self.add(Zone { write: START, end: 0, ended: START, begin: 0, began: START });
        }
    }

    /// The index of a write in `writes`.
    fn place(&self, write: u32) -> Option<usize> {
        let place = self.writes.partition_point(|known| known.id < write);
        self.writes.get(place).filter(|known| known.id == write).map(|_| place)
    }

    /// Adds the zone of the write with the index `place`.
    fn open(&mut self, place: usize, zone: Zone) {
        if let Some(write) = self.writes.change(place) {
            write.zone = self.zones.len() as u32;
        }
        self.add(zone);
    }

    fn add(&mut self, zone: Zone) {
        if self.zones.len().is_multiple_of(PAGE) {
            self.tops.push(0);
        }
        if let Some(top) = self.tops.last_mut() {
            *top = (*top).max(zone.begin);
        }
        self.zones.push(zone);
    }

    /// Finds a zone that must come both before and after the zone `own`, which proves a violation.
    /// Returns the last zone that ends before `begin` and begins after `end`. Uses `tops` to skip
    /// whole pages.
    fn between(&self, end: Micros, begin: Micros, own: usize) -> Option<&Zone> {
        let past = self.zones.partition_point(|zone| zone.end < begin);
        for page in (0..past.div_ceil(PAGE)).rev() {
            if self.tops.get(page).is_some_and(|top| *top > end) {
                let places = page * PAGE..past.min((page + 1) * PAGE);
                let begins_later = |place: &usize| {
                    *place != own && self.zones.get(*place).is_some_and(|zone| zone.begin > end)
                };
                if let Some(found) = places.rev().find(begins_later) {
                    return self.zones.get(found);
                }
            }
        }
        None
    }
}

#[cfg(test)]
mod tests;
