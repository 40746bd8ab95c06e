//! Validates a topic's exercises, and checks that a seed still gives the same variant, because
//! links and homework store only the seed.

use crate::{files, tier};
use explainer::Registration;
use practice::laws::{SEEDS, faults, faults_of_topic};
use practice::{Exercise, library};

const APPROVED_SEEDS: u64 = 3;

fn exercises(topic: &Registration) -> Vec<Exercise> {
    library::of(topic.entry.meta.slug).unwrap_or_else(|mistake| panic!("{mistake}"))
}

pub fn every_exercise_is_valid(topic: &Registration) {
    let exercises = exercises(topic);
    let mut wrong = faults_of_topic(&exercises, topic.entry);
    for exercise in tier::sample(exercises) {
        let name = exercise.id().expect("ours");
        let found = faults(&exercise, topic.entry, SEEDS);
        wrong.extend(found.iter().map(|(line, why)| format!("{name}:{line}: {why}")));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

pub fn a_seed_keeps_its_run_and_its_answer(topic: &Registration) {
    let mut text = String::new();
    for exercise in exercises(topic) {
        let name = exercise.id().expect("ours");
        for seed in 1..=APPROVED_SEEDS {
            let variant = exercise.variant(topic.entry, seed).expect(name);
            // For an author, with `--nocapture`.
            println!("{name}, seed {seed}\n  {}\n  {}", variant.question, variant.explanation);
            let answer = variant.in_words(variant.right.answer);
            let run = link::write(&variant.right.run.attempt.link);
            text += &format!("{name}\t{seed}\t{answer}\t{run}\n");
        }
    }
    files::assert_approved(topic, "tests/exercises.txt", &text, "exercises");
}
