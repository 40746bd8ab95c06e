//! Keeps the questions and marks of stored exams and homework.

use link::Link;

/// The exercises of release 1.0.0. Each line has a topic, and then the names of its exercises.
const EXERCISES_OF_1_0: &str = include_str!("exercises-1.0.0.txt");

/// Up to release 1.1, these exercises took `FETCH_MS` off the processing time, because each record
/// waited for a fetch. Their questions and answers are the same as then.
const RETIMED: [&str; 3] = ["kafka/lag", "kafka/printed-twice", "kafka/commit-interval"];
const FETCH_MS: u64 = 2;

/// The link of a stored exam, with the names of exercises in place of each topic's name. Such a
/// name stands for the exercises of release 1.0.0, or else a new exercise would change homework
/// that a class is working on.
pub fn upgraded(link: &Link) -> Link {
    let mut link = link.clone();
    for (key, names) in &mut link.parts {
        if key == "topics" || key == "exercise" {
            let expanded: Vec<String> = names.split(',').flat_map(exercises_named).collect();
            *names = expanded.join(",");
        }
    }
    link
}

/// A topic's exercises in release 1.0.0. Any other name stands for itself.
fn exercises_named(name: &str) -> Vec<String> {
    let mut topics = EXERCISES_OF_1_0.lines().filter_map(|line| line.split_once(' '));
    match topics.find(|(topic, _)| *topic == name.trim()) {
        Some((topic, exercises)) => {
            exercises.split(' ').map(|exercise| format!("{topic}/{exercise}")).collect()
        }
        None => vec![name.into()],
    }
}

/// A run of a built-in exercise as releases up to 1.1 had it. A hand-in names its questions only by
/// a digest of their runs, which cannot be converted, so marking compares it with both versions.
pub fn run_up_to_1_1(exercise: &str, mut run: Link) -> Link {
    if !RETIMED.contains(&exercise) {
        return run;
    }
    for (key, value) in &mut run.parts {
        if key == "process"
            && let Ok(process_ms) = value.parse::<u64>()
        {
            *value = process_ms.saturating_sub(FETCH_MS).to_string();
        }
    }
    run
}
