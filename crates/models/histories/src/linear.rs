//! Checks whether a history of registers is linearizable. This is Wing & Gong's search ("Testing
//! and Verifying Concurrent Objects", 1993) with Lowe's additions ("Testing for Linearizability",
//! 2017): the search remembers configurations that lead nowhere, and it linearizes operations
//! lazily, only when a pending one is about to end. Keys are checked one by one (Horn & Kroening,
//! "Faster linearizability checking via P-compositionality", 2015).
//!
//! The search tries every order as it moves forward in time, so it reports the earliest violation.

use super::history::{Before, History, Kind, NIL, Op, Outcome};
use sim::order;
use std::rc::Rc;

mod explanation;
mod prepare;
mod search;
#[cfg(test)]
pub(super) mod tests;
mod waiting;

use prepare::Preparation;
use search::{Found, Search};

/// The checker gives up on a key after this many steps.
pub const STEPS: u64 = 8_000_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    Linearizable,
    /// The history is linearizable only under an assumption about unknown initial values, given as
    /// (key, value) pairs.
    If(Vec<(u32, u32)>),
    Broken(Violation),
    /// No violation was found, but the search on some key was given up after this many steps.
    Undecided(u64),
}

/// Why a history is not linearizable. Operations are given by their `id`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    pub key: u32,
    /// The first operation, by end time, that cannot be linearized. It is never a write, since a
    /// write can always come last.
    pub stuck: u32,
    /// The time at which the operation `stuck` ended. From then on, the history was not
    /// linearizable.
    pub at: u64,
    /// A valid order for the longest linearizable prefix of the history.
    pub order: Vec<u32>,
    /// Up to 16 values that the register could have held instead of the value that `stuck`
    /// observed.
    pub could: Vec<u32>,
    /// All operations on this key that overlap `stuck` in time.
    pub concurrent: Vec<u32>,
    /// A few operations that contradict `stuck`, such as the writes of the value it observed and an
    /// operation that proves the value had been overwritten.
    pub against: Vec<u32>,
    /// An initial register value that would make the history linearizable. It is implausible,
    /// because the history has a failed write of the same value.
    pub unless: Option<u32>,
    /// The explanation, in a sentence or two.
    pub words: String,
}

/// The stage that the check of one key has reached.
enum Work {
    Preparing(Box<Preparation>),
    Searching(Box<Search>),
}

/// An incremental linearizability checker: each call of `step` does a bounded amount of work.
pub struct Checker {
    history: Rc<History>,
    /// The indexes of all operations in the history, sorted by key.
    places: Vec<u32>,
    /// The range of `places` that has the operations of the current key.
    current: std::ops::Range<usize>,
    work: Option<Work>,
    /// The violation found for the current key assuming an initially empty register. While this is
    /// set, the checker tries other initial values.
    if_empty: Option<Violation>,
    limit: u64,
    steps: u64,
    undecided: Option<u64>,
    broken: Option<Violation>,
    /// The initial values that must be assumed for the history to be linearizable, as (key, value)
    /// pairs.
    held: Vec<(u32, u32)>,
}

impl Checker {
    /// Prepares the check of a history. `limit` is the most steps that the search may take for one
    /// key, such as [`STEPS`].
    pub fn new(history: Rc<History>, limit: u64) -> Checker {
        let key_at = |place: &u32| u64::from(history.ops[*place as usize].key);
        let mut new = Checker {
            places: order::sorted_by_key(0..history.ops.len() as u32, key_at),
            current: 0..0,
            work: None,
            if_empty: None,
            limit,
            steps: 0,
            undecided: None,
            broken: None,
            held: Vec::new(),
            history,
        };
        new.next_key();
        new
    }

    fn next_key(&mut self) {
        let key = |place: Option<&u32>| {
            place.and_then(|place| self.history.ops.get(*place as usize)).map(|op| op.key)
        };
        let from = self.current.end;
        let rest = self.places.get(from..).unwrap_or_default();
        let first = key(rest.first());
        let count = rest.iter().take_while(|place| key(Some(place)) == first).count();
        self.current = from..from + count;
    }

    fn is_done(&self) -> bool {
        self.current.start >= self.places.len()
    }

    /// Runs about `budget` steps (roughly 10 million take a second). Returns `false` once the check
    /// is done.
    pub fn step(&mut self, budget: u64) -> bool {
        let end = self.steps + budget.max(1);
        while self.steps < end && !self.is_done() {
            let places = self.places.get(self.current.clone()).unwrap_or_default();
            let any_start = self.if_empty.is_some();
            let work = self
                .work
                .get_or_insert_with(|| Work::Preparing(Box::new(Preparation::new(any_start))));
            let search = match work {
                Work::Preparing(preparation) => {
                    let (problem, steps) =
                        preparation.run(&self.history.ops, places, end - self.steps);
                    self.steps += steps;
                    if let Some(problem) = problem {
                        *work = Work::Searching(Box::new(Search::new(problem, any_start)));
                    }
                    continue;
                }
                Work::Searching(search) => search,
            };

            let before = search.steps;
            let left_for_key = self.limit.saturating_sub(before);
            let found = search.run((end - self.steps).min(left_for_key).max(1));
            self.steps += search.steps - before;
            match found {
                None if search.steps < self.limit && !search.is_full() => continue,
                None => {
                    self.undecided = self.undecided.max(Some(search.steps));
                    self.if_empty = None;
                }
                Some(Found::Order(value)) => self.ordered(value),
                Some(Found::Stuck(stuck)) => {
                    let violation = explanation::violation(&self.history, places, stuck, any_start);
                    if !any_start && self.history.before != Before::Empty {
                        // Check this key again, with any initial value.
                        self.if_empty = Some(violation);
                        self.work = None;
                        continue;
                    }
                    self.if_empty = None;
                    self.add_violation(violation);
                }
            }
            self.work = None;
            self.next_key();
        }
        !self.is_done()
    }

    /// Records that the current key's operations are linearizable with `value` as the initial
    /// value.
    fn ordered(&mut self, value: u32) {
        let Some(violation) = self.if_empty.take() else { return };
        let failed = |op: &&Op| {
            op.outcome == Outcome::Fail
                && op.kind == Kind::Write(value)
                && op.invoked < violation.at
        };
        let places = self.places.get(self.current.clone()).unwrap_or_default();
        let mut ops = places.iter().filter_map(|place| self.history.ops.get(*place as usize));
        match ops.find(failed) {
            Some(failed) if self.history.before == Before::Unknown => {
                let words =
                    format!("{} But {} failed.", violation.words, self.history.describe_op(failed));
                self.add_violation(Violation { unless: Some(value), words, ..violation });
            }
            _ => self.held.push((violation.key, value)),
        }
    }

    /// If several keys have a violation, keeps the earliest one.
    fn add_violation(&mut self, violation: Violation) {
        if self.broken.as_ref().is_none_or(|old| violation.at < old.at) {
            self.broken = Some(violation);
        }
    }

    /// The share of the work that is done, from 0 to 1.
    pub fn progress(&self) -> f64 {
        let of_key = match &self.work {
            Some(Work::Searching(search)) => search.progress(),
            _ => 0.0,
        };
        (self.current.start as f64 + of_key * self.current.len() as f64)
            / (self.places.len() as f64).max(1.0)
    }

    pub fn steps(&self) -> u64 {
        self.steps
    }

    /// The verdict; `None` until `step` has returned `false`.
    pub fn verdict(&self) -> Option<Verdict> {
        if !self.is_done() {
            return None;
        }
        match (&self.broken, self.undecided) {
            (Some(broken), _) => Some(Verdict::Broken(broken.clone())),
            (None, Some(steps)) => Some(Verdict::Undecided(steps)),
            (None, None) if self.held.is_empty() => Some(Verdict::Linearizable),
            (None, None) => Some(Verdict::If(self.held.clone())),
        }
    }
}

/// Checks a history in one go.
pub fn check(history: &Rc<History>, limit: u64) -> Verdict {
    let mut checker = Checker::new(history.clone(), limit);
    while checker.step(u64::MAX / 2) {}
    checker.verdict().unwrap_or(Verdict::Undecided(0))
}

/// Whether an operation matters for linearizability. Failed operations and reads with an unknown
/// result do not.
fn counts(op: &Op) -> bool {
    match (op.outcome, op.kind) {
        (Outcome::Fail, _) | (_, Kind::Read(None)) => false,
        (Outcome::Info, Kind::Read(_)) => false,
        (Outcome::Info, Kind::Cas(from, to)) => from != to,
        _ => true,
    }
}
