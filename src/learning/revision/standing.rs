//! How a reader stands with some exercises.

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
        let mut due: Vec<_> =
            all().filter(|it| memory(it).is_some_and(|memory| memory.is_due(now))).collect();
        due.sort_by_key(|it| memory(it).map(|memory| memory.due()));
        let not_asked: Vec<_> = all().filter(|it| memory(it).is_none()).collect();
        let next_due = all().filter_map(memory).map(|memory| memory.due()).min();
        let firmness = match next_due {
            None if exercises.is_empty() => Firmness::NoExercise,
            None => Firmness::NotAsked,
            Some(_) if !due.is_empty() => Firmness::Due,
            Some(_) if all().all(|it| memory(it).is_some_and(|memory| memory.is_firm(now))) => {
                Firmness::Firm
            }
            Some(_) => Firmness::Begun,
        };
        Standing { firmness, due, not_asked, next_due }
    }
}

/// The whole minutes that these exercises take.
pub fn minutes(exercises: &[&Exercise]) -> u32 {
    exercises.iter().map(|exercise| exercise.seconds).sum::<u32>().div_ceil(60)
}
