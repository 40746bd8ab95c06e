//! Which variant each student gets. Printed keys and files that were handed in depend on these rules.

use super::name::Name;
use practice::Exercise;
use std::collections::BTreeSet;

/// Keeps the links to variants short.
const SEEDS: u64 = 1_000_000_000;
/// After this many draws without new numbers, an exercise counts as used up.
const MOST_DRAWS: usize = 60;

fn seed(exam_seed: u64, exercise: &Exercise, owner: &str) -> u64 {
    sim::digest(&(exam_seed, exercise.id().unwrap_or(&exercise.title), owner)) % SEEDS
}

pub fn of_homework(exam_seed: u64, exercise: &Exercise, name: &Name) -> u64 {
    seed(exam_seed, exercise, &["name ", &name.key()].concat())
}

/// Deals an exercise's seeds for sheets. No numbers come twice until new ones are hard to find.
pub struct Deck<'a> {
    exam_seed: u64,
    exercise: &'a Exercise,
    draws: u64,
    dealt: BTreeSet<Option<u64>>,
}

impl<'a> Deck<'a> {
    pub fn new(exam_seed: u64, exercise: &'a Exercise) -> Deck<'a> {
        Deck { exam_seed, exercise, draws: 0, dealt: BTreeSet::new() }
    }

    /// `None` if the exercise is used up.
    pub fn deal_new(&mut self) -> Option<u64> {
        (0..MOST_DRAWS).find_map(|_| {
            self.draws += 1;
            let seed = seed(self.exam_seed, self.exercise, &format!("draw {}", self.draws));
            self.dealt.insert(self.exercise.digest_of_draw(seed)).then_some(seed)
        })
    }

    pub fn deal(&mut self) -> u64 {
        loop {
            match self.deal_new() {
                Some(seed) => return seed,
                None => self.dealt.clear(),
            }
        }
    }
}
