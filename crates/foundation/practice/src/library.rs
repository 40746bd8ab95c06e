//! The built-in exercises. Like lessons, they are not compiled in: the page fetches one file with
//! the exercises of all topics.

use crate::{Exercise, Origin, markdown};
use teaching::lesson::{FileError, library, repository, slug_of};

/// The exercises in a text that `bundle` has made, or in several such texts one after another.
pub fn read(bundle: &str) -> Result<Vec<Exercise>, FileError> {
    let read_one = |(path, text): (&str, &str)| {
        let (topic, file) = path.split_once('/').unwrap_or_default();
        let exercise = match slug_of(file) {
            Some(slug) => markdown::parse(text, Origin::Ours(format!("{topic}/{slug}")), topic),
            None => Err((1, "name the file like 01-smallest-read.md, the easiest first".into())),
        };
        exercise.map_err(|(line, why)| FileError {
            file: format!("topics/{topic}/exercises/{file}"),
            line,
            why,
        })
    };
    library::files_in(bundle).map(read_one).collect()
}

/// Joins the files in a topic's folder `exercises/`, which may be missing.
pub fn bundle(topic: &str) -> std::io::Result<String> {
    let folder = format!("topics/{topic}/exercises");
    if repository::exists(&folder) {
        library::bundle_folder(&folder, &format!("{topic}/"))
    } else {
        Ok(String::new())
    }
}

/// A topic's exercises, the easiest first.
pub fn of(topic: &str) -> std::io::Result<Vec<Exercise>> {
    read(&bundle(topic)?).map_err(|mistake| std::io::Error::other(mistake.to_string()))
}
