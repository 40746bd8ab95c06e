//! Finds the mistakes in lessons and exercises by running them, for `native check` and for
//! `cargo xtask serve --watch`.

use crate::exam::no_explainer;
use crate::explainers::find;
use practice::{Exercise, laws};
use std::io;
use teaching::lesson::draft::LineError;
use teaching::lesson::{FileError, archive, library};

/// The mistakes in a built-in lesson or exercise, whose path starts at the repository's root.
/// `None` for any other file.
pub fn in_file(path: &str) -> Option<io::Result<Vec<FileError>>> {
    let ["topics", slug, folder, name] = path.split('/').collect::<Vec<_>>()[..] else {
        return None;
    };
    if !name.ends_with(".md") {
        return None;
    }
    let topic = super::topic(slug).ok()?;
    match folder {
        "lessons" | archive::FOLDER => Some(library::mistakes(topic, Some(name))),
        "exercises" => Some(in_exercises(slug, Some(name))),
        _ => None,
    }
}

/// The mistakes in one file of a topic's exercises, or in all.
pub fn in_exercises(topic: &str, only: Option<&str>) -> io::Result<Vec<FileError>> {
    let bundle = practice::library::bundle(topic)?;
    let exercises = match practice::library::read(&bundle) {
        Ok(exercises) => exercises,
        Err(mistake) => return Ok(vec![mistake]),
    };
    let names = library::files_in(&bundle).filter_map(|(path, _)| path.rsplit('/').next());
    let mut all = Vec::new();
    for (name, exercise) in names.zip(exercises) {
        if only.is_some_and(|only| only != name) {
            continue;
        }
        for (line, why) in in_exercise(&exercise) {
            all.push(FileError { file: format!("topics/{topic}/exercises/{name}"), line, why });
        }
    }
    Ok(all)
}

pub fn in_exercise(exercise: &Exercise) -> Vec<LineError> {
    match find(&exercise.topic) {
        Some(entry) => laws::faults(exercise, entry, laws::SEEDS),
        None => vec![(1, no_explainer(exercise))],
    }
}
