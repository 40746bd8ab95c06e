//! Which variant each student gets. Printed keys and files that were handed in depend on these
//! rules.

use super::Exam;
use super::name::Name;
use practice::Exercise;
use std::collections::BTreeSet;

/// Seeds are below this number, which keeps the links to variants short.
const SEEDS: u64 = 1_000_000_000;
/// After this many draws without new numbers, an exercise counts as used up.
const MOST_DRAWS: usize = 60;

fn identity(exercise: &Exercise) -> &str {
    exercise.id().unwrap_or(&exercise.title)
}

/// A seed that anybody with the homework's link can compute.
fn public_seed(exam_seed: u64, exercise: &Exercise, owner: &str) -> u64 {
    sim::digest(&(exam_seed, identity(exercise), owner)) % SEEDS
}

pub fn of_homework(exam_seed: u64, exercise: &Exercise, name: &Name) -> u64 {
    public_seed(exam_seed, exercise, &format!("name {}", name.key()))
}

/// A quiz shows students its answers, so its variants are drawn apart from the paper's.
#[derive(Clone, Copy)]
pub enum Medium {
    Paper,
    Quiz,
}

/// Deals an exercise's seeds. No numbers come twice until new ones are hard to find.
pub struct Deck<'a> {
    exam: &'a Exam,
    medium: Medium,
    exercise: &'a Exercise,
    draws: u64,
    /// The digests of the numbers in the variants that have been dealt.
    dealt: BTreeSet<Option<u64>>,
}

impl<'a> Deck<'a> {
    pub fn new(exam: &'a Exam, medium: Medium, exercise: &'a Exercise) -> Deck<'a> {
        Deck { exam, medium, exercise, draws: 0, dealt: BTreeSet::new() }
    }

    fn draw(&mut self) -> u64 {
        self.draws += 1;
        let draw = format!("draw {}", self.draws);
        let Some(secret) = self.exam.secret else {
            return public_seed(self.exam.seed, self.exercise, &draw);
        };
        let medium = match self.medium {
            Medium::Paper => "paper",
            Medium::Quiz => "quiz",
        };
        secret.derive(&format!("{medium} {} {draw} {}", self.exam.seed, identity(self.exercise)))
            % SEEDS
    }

    /// `None` if the exercise is used up.
    pub fn deal_new(&mut self) -> Option<u64> {
        for _ in 0..MOST_DRAWS {
            let seed = self.draw();
            let has_new_numbers = self.dealt.insert(self.exercise.digest_of_draw(seed));
            if has_new_numbers {
                return Some(seed);
            }
        }
        None
    }

    /// The next seed. Once the exercise is used up, its numbers may come again.
    pub fn deal(&mut self) -> u64 {
        loop {
            match self.deal_new() {
                Some(seed) => return seed,
                None => self.dealt.clear(),
            }
        }
    }
}
