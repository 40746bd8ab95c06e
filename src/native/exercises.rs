//! Finds the mistakes in exercises, for `native check`.

use moving_parts::exam::no_explainer;
use moving_parts::explainers::{TOPICS, find};
use practice::{Exercise, laws};
use std::io;
use std::path::Path;
use teaching::lesson::draft::LineError;
use teaching::lesson::{FileError, library};

/// The topic whose folder of exercises has this file.
pub fn topic_of(path: &Path) -> Option<&'static str> {
    if path.extension()? != "md" {
        return None;
    }
    let folder = |slug| explainer::topic_folder(slug).join("exercises").canonicalize().ok();
    let mut slugs = TOPICS.iter().map(|topic| topic.entry.meta.slug);
    slugs.find(|slug| folder(slug).as_deref() == path.parent())
}

/// The mistakes in one file of a topic's exercises, or in all.
pub fn mistakes(topic: &str, only: Option<&str>) -> io::Result<Vec<FileError>> {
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
        for (line, why) in faults(&exercise) {
            all.push(FileError { file: format!("topics/{topic}/exercises/{name}"), line, why });
        }
    }
    Ok(all)
}

/// The mistakes in the text of a teacher's own exercise.
pub fn faults_of_own(text: &str) -> Vec<LineError> {
    practice::read(text).map_or_else(|fault| vec![fault], |exercise| faults(&exercise))
}

fn faults(exercise: &Exercise) -> Vec<LineError> {
    match find(&exercise.topic) {
        Some(entry) => laws::faults(exercise, entry, laws::SEEDS),
        None => vec![(1, no_explainer(exercise))],
    }
}
