//! The history of a run: every answer that a machine has given to a request for an id. Each new id
//! is compared with the earlier ones, to find duplicates and ids that are out of order.

use crate::model::{Id, Refusal};
use sim::{MS, Micros};
use std::collections::BTreeMap;

explainer::checks! {
    pub enum Invariant {
        Unique = ("unique", "No two ids are equal", "Two ids are equal"),
        Ordered = (
            "ordered",
            "An id is never smaller than one from an earlier millisecond",
            "An id is smaller than one from an earlier millisecond",
        ),
        Growing = (
            "growing",
            "An id is never smaller than the same machine’s last one",
            "An id is smaller than the same machine’s last one",
        ),
        Answered = ("answered", "No request is refused", "A request was refused"),
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Failure {
    Refused(Refusal),
    NoTicketServer,
}

/// The answer to one request.
#[derive(Clone, Copy, Hash)]
pub struct Answer {
    pub at: Micros,
    pub machine: u8,
    /// What the machine's clock showed.
    pub clock_ms: u64,
    pub result: Result<Id, Failure>,
    /// The id's value as the client has read it, by which ids are compared. 0 after a failure.
    pub value: u128,
    /// The first answer with the same value, if it is an earlier answer than this one.
    pub repeats: Option<u32>,
    /// Whether a later answer has the same value.
    pub is_repeated: bool,
    /// The earlier answer with the largest value, if that value is larger than this one.
    pub sorts_before: Option<u32>,
}

#[derive(Clone, Copy, Hash)]
pub enum Change {
    Clock { step_ms: i64 },
    Number(u16),
    Restart,
    Server { is_running: bool },
}

/// A change between two answers.
#[derive(Clone, Copy, Hash)]
pub struct Incident {
    pub answers_before: usize,
    /// `None`: it is about a ticket server, and so about all machines.
    pub machine: Option<usize>,
    pub change: Change,
}

#[derive(Clone, Default, Hash)]
pub struct Ledger {
    pub answers: Vec<Answer>,
    pub incidents: Vec<Incident>,
    /// The first answer with each value.
    first: BTreeMap<u128, u32>,
    /// The largest value of all milliseconds before the last answer's millisecond.
    largest_before: u128,
    /// The value of each machine's latest id.
    last_values: [u128; 4],
    pub duplicates: usize,
    pub out_of_order: usize,
    pub refused: usize,
}

impl Ledger {
    /// How many ids were made, with duplicates.
    pub fn made(&self) -> usize {
        self.answers.len() - self.refused
    }

    /// How many different ids were made.
    pub fn different(&self) -> usize {
        self.first.len()
    }

    pub fn get(&self, index: u32) -> Option<&Answer> {
        self.answers.get(index as usize)
    }

    pub fn first_with(&self, value: u128) -> Option<&Answer> {
        self.get(*self.first.get(&value)?)
    }

    pub fn latest_id(&self) -> Option<&Answer> {
        self.answers.iter().rfind(|answer| answer.result.is_ok())
    }

    /// Compares a new answer with the earlier ones, and returns the claims that it breaks.
    pub fn add(&mut self, mut answer: Answer) -> Vec<Invariant> {
        let Answer { at, machine, result, value, .. } = answer;
        let index = self.answers.len() as u32;
        let largest = self.first.last_key_value().map(|(value, index)| (*value, *index));
        if self.answers.last().is_some_and(|last| last.at / MS < at / MS) {
            self.largest_before = largest.map_or(0, |(value, _)| value);
        }

        if result.is_err() {
            self.refused += 1;
            self.answers.push(answer);
            return vec![Invariant::Answered];
        }

        let first = *self.first.entry(value).or_insert(index);
        // For a new value, `first` is the index of this answer, which is not in the list yet.
        if let Some(original) = self.answers.get_mut(first as usize) {
            original.is_repeated = true;
            answer.repeats = Some(first);
            self.duplicates += 1;
        }

        answer.sorts_before =
            largest.filter(|(largest, _)| *largest > value).map(|(_, index)| index);
        if answer.sorts_before.is_some() {
            self.out_of_order += 1;
        }
        self.answers.push(answer);
        let last_value = self
            .last_values
            .get_mut(usize::from(machine))
            .map_or(0, |last| std::mem::replace(last, value));
        let checks = [
            (Invariant::Unique, first != index),
            (Invariant::Ordered, value < self.largest_before),
            (Invariant::Growing, value < last_value),
        ];
        checks.into_iter().filter(|(_, is_broken)| *is_broken).map(|(claim, _)| claim).collect()
    }
}
