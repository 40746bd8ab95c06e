//! The lessons of each explainer. No lesson is compiled into a program, so a changed word needs no
//! compiler: native programs read the topic's folder, and the page fetches one file for each topic.

use super::{FileError, Guess, Lesson};
use std::sync::{Mutex, PoisonError};

/// In the file that the page fetches, this character stands before each lesson. The first line
/// after it is the name of the lesson's file.
const SEPARATOR: char = '\u{c}';

/// The file with a topic's questions for Explore, which travels in the bundle of its lessons.
pub const QUESTIONS_FILE: &str = "questions.md";

#[derive(Clone, Copy)]
struct Topic {
    slug: &'static str,
    lessons: &'static [Lesson],
    bundle: &'static str,
}

/// The topics whose lessons have been read.
static KNOWN: Mutex<Vec<Topic>> = Mutex::new(Vec::new());

fn topic(slug: &str) -> Option<Topic> {
    KNOWN
        .lock()
        .unwrap_or_else(PoisonError::into_inner)
        .iter()
        .find(|topic| topic.slug == slug)
        .copied()
}

fn known(slug: &str) -> Option<&'static [Lesson]> {
    Some(topic(slug)?.lessons)
}

/// The text of a topic's `QUESTIONS_FILE`. In the page, it arrives with the lessons.
pub fn questions(entry: &crate::Entry) -> Option<&'static str> {
    // A native program reads the bundle on first use.
    (entry.lessons)();
    files_in(topic(entry.meta.slug)?.bundle)
        .find(|(file, _)| *file == QUESTIONS_FILE)
        .map(|(_, text)| text)
}

/// Reads all lessons of a topic from one text, as `bundle` makes it.
pub fn read_bundle(
    slug: &'static str,
    text: &'static str,
    guess: Option<&'static Guess>,
) -> impl Iterator<Item = Result<Lesson, FileError>> {
    files_in(text)
        .filter(|(file, _)| *file != QUESTIONS_FILE)
        .map(move |(file, text)| super::read(file, text, slug, guess))
}

/// The name and the text of each file in a bundle.
pub fn files_in(bundle: &str) -> impl Iterator<Item = (&str, &str)> {
    let files =
        bundle.split(SEPARATOR).skip(1).map(|file| file.split_once('\n').unwrap_or((file, "")));
    files.map(|(name, text)| (name.trim(), text))
}

/// Makes the lessons in a bundle those of an explainer. Returns the mistakes of the lessons that it
/// leaves out.
pub fn add(
    slug: &'static str,
    bundle: &'static str,
    guess: Option<&'static Guess>,
) -> Vec<FileError> {
    let mut lessons = Vec::new();
    let mut mistakes = Vec::new();
    for lesson in read_bundle(slug, bundle, guess) {
        match lesson {
            Ok(lesson) => lessons.push(lesson),
            Err(mistake) => mistakes.push(mistake),
        }
    }
    KNOWN.lock().unwrap_or_else(PoisonError::into_inner).push(Topic {
        slug,
        lessons: lessons.leak(),
        bundle,
    });
    mistakes
}

/// Whether a text is a bundle, and not a host's error page.
pub fn is_bundle(text: &str) -> bool {
    text.is_empty() || text.starts_with(SEPARATOR)
}

/// The lessons of an explainer. There are none until the page has added them.
#[cfg(target_arch = "wasm32")]
pub fn of<E: crate::Explainer>() -> &'static [Lesson] {
    known(const { E::META.slug }).unwrap_or_default()
}

#[cfg(not(target_arch = "wasm32"))]
pub use files::{bundle, bundle_folder, folder, mistakes, of};

#[cfg(not(target_arch = "wasm32"))]
mod files {
    use super::*;
    use crate::{Explainer, Registration};
    use std::path::{Path, PathBuf};
    use std::{fs, io};

    /// The folder with a topic's lessons, in the clone from which this program was compiled.
    pub fn folder(slug: &str) -> PathBuf {
        crate::topic_folder(slug).join("lessons")
    }

    /// Joins the files of a topic's lessons, in the order of their numbers, and its questions.
    pub fn bundle(slug: &str) -> io::Result<String> {
        let mut bundle = bundle_folder(folder(slug), "")?;
        let questions = crate::topic_folder(slug).join(QUESTIONS_FILE);
        if questions.exists() {
            bundle += &bundled(&questions, QUESTIONS_FILE)?;
        }
        Ok(bundle)
    }

    fn in_file(path: &Path, error: io::Error) -> io::Error {
        io::Error::other(format!("{}: {error}", path.display()))
    }

    fn bundled(path: &Path, name: &str) -> io::Result<String> {
        let text = fs::read_to_string(path).map_err(|error| match error.kind() {
            io::ErrorKind::InvalidData => {
                in_file(path, io::Error::other("this is not UTF-8; save it as that"))
            }
            _ => in_file(path, error),
        })?;
        Ok(format!("{SEPARATOR}{name}\n{}", text.replace(SEPARATOR, " ")))
    }

    /// Joins any folder of numbered Markdown files. Their names get the `prefix`.
    pub fn bundle_folder(folder: PathBuf, prefix: &str) -> io::Result<String> {
        let mut names = Vec::new();
        for file in fs::read_dir(&folder).map_err(|error| in_file(&folder, error))? {
            names.push(file?.file_name().to_string_lossy().into_owned());
        }
        // Editors keep hidden files beside the one that is open.
        names.retain(|name| name.ends_with(".md") && !name.starts_with('.'));
        names.sort_by_key(|name| {
            (name.split('-').next().and_then(|number| number.parse::<u32>().ok()), name.clone())
        });
        let mut bundle = String::new();
        for name in names {
            bundle += &bundled(&folder.join(&name), &[prefix, &name].concat())?;
        }
        Ok(bundle)
    }

    /// The lessons of an explainer. A lesson with a mistake is left out, with a message on the
    /// standard error output.
    pub fn of<E: Explainer>() -> &'static [Lesson] {
        let slug = E::META.slug;
        if known(slug).is_none() {
            let text = bundle(slug).inspect_err(|error| eprintln!("{error}")).unwrap_or_default();
            add(slug, text.leak(), E::GUESS)
                .iter()
                .for_each(|mistake| eprintln!("topics/{slug}/lessons/{mistake}"));
        }
        known(slug).unwrap_or_default()
    }

    /// All mistakes in the lessons of a topic, or only in the file `only`. Each names its file from
    /// the clone's root.
    pub fn mistakes(topic: &Registration, only: Option<&str>) -> io::Result<Vec<FileError>> {
        let slug = topic.entry.meta.slug;
        crate::lesson::glossary::file()?;
        let mut all = Vec::new();
        let mut slugs = Vec::new();
        for lesson in read_bundle(slug, bundle(slug)?.leak(), topic.guess) {
            let lesson = match lesson {
                Ok(lesson) => lesson,
                Err(mistake) => {
                    all.push(mistake);
                    continue;
                }
            };
            if slugs.contains(&lesson.slug) {
                let why = format!(
                    "another lesson is called “{}”, too; rename one of the files",
                    lesson.slug
                );
                all.push(FileError { file: lesson.file.into(), line: 1, why });
            }
            slugs.push(lesson.slug);
            if only.is_none_or(|file| file == lesson.file) {
                all.extend(crate::lesson::verify(topic.entry, &lesson));
            }
        }
        all.iter_mut()
            .for_each(|mistake| mistake.file = format!("topics/{slug}/lessons/{}", mistake.file));
        Ok(all)
    }
}
