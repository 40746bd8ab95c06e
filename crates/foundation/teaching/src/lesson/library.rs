//! Loads and keeps the built-in lessons of each topic.
//!
//! No lesson is compiled into a program, so a changed word needs no compiler. Native programs read
//! the topic's folder `lessons/`. The page fetches one *bundle* for each topic: a text with all its
//! files, each after a form feed and a line with the file's name.

use super::{FileError, Lesson, archive};
use explainer::{Entry, Guess};
use std::sync::{Mutex, MutexGuard, PoisonError};

/// A form feed, which comes before each file in a bundle.
const SEPARATOR: char = '\u{c}';

/// The file with a topic's questions for the Explore screen. It is bundled with the lessons.
pub const QUESTIONS_FILE: &str = "questions.md";

#[derive(Clone, Copy)]
pub(super) struct Topic {
    pub slug: &'static str,
    pub lessons: &'static [Lesson],
    pub bundle: &'static str,
    pub guess: Option<&'static Guess>,
}

/// The topics whose lessons have been read.
static LOADED: Mutex<Vec<Topic>> = Mutex::new(Vec::new());

fn loaded_topics() -> MutexGuard<'static, Vec<Topic>> {
    LOADED.lock().unwrap_or_else(PoisonError::into_inner)
}

pub(super) fn loaded_topic(slug: &str) -> Option<Topic> {
    loaded_topics().iter().find(|topic| topic.slug == slug).copied()
}

fn loaded_lessons(slug: &str) -> Option<&'static [Lesson]> {
    Some(loaded_topic(slug)?.lessons)
}

/// The text of a topic's `QUESTIONS_FILE`. In the page, it arrives with the lessons.
pub fn questions(entry: &Entry) -> Option<&'static str> {
    // Asking for the lessons makes a native program load the bundle.
    lessons_of(entry);
    file_in(loaded_topic(entry.meta.slug)?.bundle, QUESTIONS_FILE)
}

/// Parses each lesson in a topic's bundle.
pub fn read_bundle(
    slug: &'static str,
    text: &'static str,
    guess: Option<&'static Guess>,
) -> impl Iterator<Item = Result<Lesson, FileError>> {
    lesson_files_in(text).map(move |(file, text)| super::read(file, text, slug, guess))
}

/// The name and the text of each lesson in a bundle.
pub(super) fn lesson_files_in(bundle: &str) -> impl Iterator<Item = (&str, &str)> {
    const NO_LESSONS: [&str; 3] = [QUESTIONS_FILE, archive::FOLDER, archive::SUCCESSORS_FILE];
    files_in(bundle).filter(|(file, _)| !NO_LESSONS.contains(file))
}

/// The text of one file in a bundle.
pub fn file_in<'a>(bundle: &'a str, name: &str) -> Option<&'a str> {
    files_in(bundle).find(|(file, _)| *file == name).map(|(_, text)| text)
}

/// A file as it appears in a bundle.
pub fn bundled(name: &str, text: &str) -> String {
    format!("{SEPARATOR}{name}\n{}", text.replace(SEPARATOR, " "))
}

/// The name and the text of each file in a bundle.
pub fn files_in(bundle: &str) -> impl Iterator<Item = (&str, &str)> {
    // Nothing comes before the first separator.
    bundle.split(SEPARATOR).skip(1).map(|file| {
        let (name, text) = file.split_once('\n').unwrap_or((file, ""));
        (name.trim(), text)
    })
}

/// Installs the lessons in a bundle as those of a topic. A lesson with a mistake is left out, and
/// the mistake is returned.
pub fn add(entry: &Entry, bundle: &'static str) -> Vec<FileError> {
    let slug = entry.meta.slug;
    let guess = (entry.guess)();
    let mut lessons = Vec::new();
    let mut mistakes = Vec::new();
    for lesson in read_bundle(slug, bundle, guess) {
        match lesson {
            Ok(lesson) => lessons.push(lesson),
            Err(mistake) => mistakes.push(mistake),
        }
    }
    loaded_topics().push(Topic { slug, lessons: lessons.leak(), bundle, guess });
    mistakes
}

/// Whether a text is a bundle, and not a host's error page.
pub fn is_bundle(text: &str) -> bool {
    text.is_empty() || text.starts_with(SEPARATOR)
}

/// The function that `lessons_of` calls for a topic whose lessons have not been added.
#[cfg(target_arch = "wasm32")]
static LOAD_MISSING: Mutex<fn(&Entry)> = Mutex::new(|_| ());

/// Sets a function that adds a topic's lessons when they are first asked for.
#[cfg(target_arch = "wasm32")]
pub fn load_missing_with(load: fn(&Entry)) {
    *LOAD_MISSING.lock().unwrap_or_else(PoisonError::into_inner) = load;
}

/// A topic's built-in lessons. There are none until the page has added them.
#[cfg(target_arch = "wasm32")]
pub fn lessons_of(entry: &Entry) -> &'static [Lesson] {
    let slug = entry.meta.slug;
    if loaded_lessons(slug).is_none() {
        let load = *LOAD_MISSING.lock().unwrap_or_else(PoisonError::into_inner);
        load(entry);
    }
    loaded_lessons(slug).unwrap_or_default()
}

pub use super::mistakes::mistakes;
#[cfg(not(target_arch = "wasm32"))]
pub use files::lessons_of;
pub use files::{archive_bundle, archive_folder, bundle, bundle_folder, folder};

/// Reads lessons from the repository.
mod files {
    use super::*;
    use crate::lesson::repository;
    use std::io;

    /// The folder with a topic's lessons, from the repository's root.
    pub fn folder(slug: &str) -> String {
        format!("topics/{slug}/lessons")
    }

    pub fn archive_folder(slug: &str) -> String {
        format!("topics/{slug}/{}", archive::FOLDER)
    }

    /// Joins the files of a topic's archive. Empty if it has none.
    pub fn archive_bundle(slug: &str) -> io::Result<String> {
        let folder = archive_folder(slug);
        if repository::exists(&folder) { bundle_folder(&folder, "") } else { Ok(String::new()) }
    }

    /// Joins the files of a topic's lessons, in the order of their numbers, its questions, and the
    /// index of its archive.
    pub fn bundle(slug: &str) -> io::Result<String> {
        let mut bundle = bundle_folder(&folder(slug), "")?;
        let questions = format!("topics/{slug}/{QUESTIONS_FILE}");
        if repository::exists(&questions) {
            bundle += &bundled(QUESTIONS_FILE, &repository::read(&questions)?);
        }
        let index = archive::index_of(&archive_bundle(slug)?);
        if !index.is_empty() {
            bundle += &bundled(archive::FOLDER, &index);
        }
        Ok(bundle)
    }

    /// The 2 of `02-split-vote.md`.
    fn leading_number(file_name: &str) -> Option<u32> {
        file_name.split('-').next()?.parse().ok()
    }

    /// Joins any folder of numbered Markdown files. Their names get the `prefix`.
    pub fn bundle_folder(folder: &str, prefix: &str) -> io::Result<String> {
        let mut names = repository::list(folder)?;
        // Editors keep hidden files beside the one that is open.
        names.retain(|name| name.ends_with(".md") && !name.starts_with('.'));
        names.sort_by_key(|name| (leading_number(name), name.clone()));

        let mut bundle = String::new();
        for name in names {
            let text = repository::read(&format!("{folder}/{name}"))?;
            bundle += &bundled(&format!("{prefix}{name}"), &text);
        }
        Ok(bundle)
    }

    /// A topic's built-in lessons. A lesson with a mistake is left out, with a message on the
    /// standard error output.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn lessons_of(entry: &Entry) -> &'static [Lesson] {
        let slug = entry.meta.slug;
        if loaded_lessons(slug).is_none() {
            let text = bundle(slug).inspect_err(|error| eprintln!("{error}")).unwrap_or_default();
            for mistake in add(entry, text.leak()) {
                eprintln!("topics/{slug}/lessons/{mistake}");
            }
        }
        loaded_lessons(slug).unwrap_or_default()
    }
}
