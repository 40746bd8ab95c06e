//! How well a reader knows a set of exercises: which are due, and which were never asked.

use crate::learning::progress::{Minutes, Progress};
use practice::Exercise;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Firmness {
    Firm,
    /// Nothing is due, but an exercise has not been asked yet, or was missed lately.
    Begun,
    Due,
    NotAsked,
    NoExercise,
}

pub struct Standing<'a> {
    pub firmness: Firmness,
    /// The one that has waited longest is the first.
    pub due: Vec<&'a Exercise>,
    pub not_asked: Vec<&'a Exercise>,
    pub next_due: Option<Minutes>,
}

impl<'a> Standing<'a> {
    pub fn of(exercises: &[&'a Exercise], progress: &Progress, now: Minutes) -> Standing<'a> {
        let memory = |exercise: &Exercise| progress.memory(exercise.id()?);
        let all = || exercises.iter().copied();
        let is_due = |exercise: &Exercise| memory(exercise).is_some_and(|known| known.is_due(now));
        let is_firm =
            |exercise: &Exercise| memory(exercise).is_some_and(|known| known.is_firm(now));

        let mut due: Vec<_> = all().filter(|exercise| is_due(exercise)).collect();
        due.sort_by_key(|exercise| memory(exercise).map(|memory| memory.due()));
        let not_asked: Vec<_> = all().filter(|exercise| memory(exercise).is_none()).collect();
        let next_due = all().filter_map(memory).map(|memory| memory.due()).min();

        let firmness = if exercises.is_empty() {
            Firmness::NoExercise
        } else if next_due.is_none() {
            Firmness::NotAsked
        } else if !due.is_empty() {
            Firmness::Due
        } else if all().all(is_firm) {
            Firmness::Firm
        } else {
            Firmness::Begun
        };
        Standing { firmness, due, not_asked, next_due }
    }
}

/// The whole minutes that these exercises take.
pub fn minutes(exercises: &[&Exercise]) -> u32 {
    exercises.iter().map(|exercise| exercise.seconds).sum::<u32>().div_ceil(60)
}
