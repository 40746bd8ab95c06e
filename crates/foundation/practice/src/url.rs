//! The URL parameters that select exercises: `topics=quorum,cache`,
//! `exercise=quorum/smallest-read`, and `exercise-text=` for a teacher's own exercise. Each
//! parameter may be repeated.

use crate::{Exercise, Origin};
use link::Link;

/// The names of the pages.
pub const PRACTICE: &str = "practice";
pub const REVISE: &str = "revise";
pub const EXAM: &str = "exam";
pub const HOMEWORK: &str = "homework";

pub const TOPICS: &str = "topics";
pub const OURS: &str = "exercise";
pub const OWN: &str = "exercise-text";

/// The link to one of those pages with these exercises.
pub fn with_exercises<'a>(page: &str, exercises: impl IntoIterator<Item = &'a Exercise>) -> Link {
    let part = |exercise: &Exercise| match &exercise.origin {
        Origin::Ours(id) => (OURS.into(), id.clone()),
        Origin::Own(text) => (OWN.into(), link::packed::pack(text)),
    };
    Link { slug: page.into(), parts: exercises.into_iter().map(part).collect(), ..Link::default() }
}

/// The fragment of one of those pages with all exercises of these topics.
pub fn with_topics(page: &str, topics: &[&str]) -> String {
    format!("#/{page}?{TOPICS}={}", topics.join(","))
}

pub fn of_variant(exercise: &Exercise, seed: u64) -> Link {
    Link { seed: Some(seed), ..with_exercises(PRACTICE, [exercise]) }
}

/// The exercises that a link names, in its order. Its other parts are left to the page.
pub fn named(link: &Link, ours: &[Exercise]) -> Result<Vec<Exercise>, String> {
    let mut all = Vec::new();
    for (key, value) in &link.parts {
        let found = match key.as_str() {
            OWN => vec![own(value)?],
            OURS | TOPICS => exercises_in_list(value, ours)?,
            _ => continue,
        };
        for exercise in found {
            if !all.contains(&exercise) {
                all.push(exercise);
            }
        }
    }
    Ok(all)
}

/// Unpacks a teacher's own exercise.
fn own(packed: &str) -> Result<Exercise, String> {
    crate::read(&link::packed::unpack(packed)?)
        .map_err(|(line, why)| format!("line {line} of the exercise: {why}"))
}

/// The built-in exercises for a list of topics and exercise ids, separated by commas.
fn exercises_in_list(names: &str, ours: &[Exercise]) -> Result<Vec<Exercise>, String> {
    let mut all = Vec::new();
    for name in names.split(',').map(str::trim) {
        let found: Vec<_> = ours
            .iter()
            .filter(|exercise| exercise.topic == name || exercise.id() == Some(name))
            .cloned()
            .collect();
        if found.is_empty() {
            return Err(format!("there is no exercise for “{}”", link::shorten(name)));
        }
        all.extend(found);
    }
    Ok(all)
}
