//! Checks the files in a topic's folders `lessons/` and `archive/`.

use super::{FileError, Lesson, archive, glossary, library, names, verify};
use explainer::Registration;
use std::io;

/// All mistakes in the lessons of a topic. If `only` names a file, just that lesson's simulations
/// are run. Each mistake has its file's path from the repository's root.
pub fn mistakes(topic: &Registration, only: Option<&str>) -> io::Result<Vec<FileError>> {
    let slug = topic.entry.meta.slug;
    // Without a readable glossary, the lessons' terms would go unchecked.
    glossary::file()?;

    let mut live = Folder::read(topic, library::bundle(slug)?.leak(), only);
    let mut archived = Folder::read(topic, library::archive_bundle(slug)?.leak(), only);
    // The names of a file that cannot be read would count as missing.
    if live.is_readable && archived.is_readable {
        live.check_names(|lesson| archived.lesson(lesson.slug).copied());
        archived.lessons.retain(|lesson| live.lesson(lesson.slug).is_none());
        archived.check_names(|_| None);
    }

    let mut all = Vec::new();
    for (folder, mistakes) in [("lessons", live.mistakes), (archive::FOLDER, archived.mistakes)] {
        for mistake in mistakes {
            let file = format!("topics/{slug}/{folder}/{}", mistake.file);
            all.push(FileError { file, ..mistake });
        }
    }
    Ok(all)
}

struct Folder {
    lessons: Vec<Lesson>,
    mistakes: Vec<FileError>,
    is_readable: bool,
}

impl Folder {
    fn read(topic: &Registration, bundle: &'static str, only: Option<&str>) -> Folder {
        let mut folder = Folder { lessons: Vec::new(), mistakes: Vec::new(), is_readable: true };
        for lesson in library::read_bundle(topic.entry.meta.slug, bundle, (topic.entry.guess)()) {
            let lesson = match lesson {
                Ok(lesson) => lesson,
                Err(mistake) => {
                    folder.mistakes.push(mistake);
                    folder.is_readable = false;
                    continue;
                }
            };
            if let Some(Lesson { slug, file, .. }) = folder.lesson(lesson.slug) {
                let why = format!("{file} is called “{slug}”, too; join the files, or rename one");
                folder.mistakes.push(FileError { file: lesson.file.into(), line: 1, why });
            }
            if only.is_none_or(|file| file == lesson.file) {
                folder.mistakes.extend(verify(topic.entry, &lesson));
            }
            folder.lessons.push(lesson);
        }
        folder
    }

    fn lesson(&self, slug: &str) -> Option<&Lesson> {
        self.lessons.iter().find(|lesson| lesson.slug == slug)
    }

    /// `archived_part` finds the file with a lesson's archived steps.
    fn check_names(&mut self, archived_part: impl Fn(&Lesson) -> Option<Lesson>) {
        for lesson in &self.lessons {
            let archived_steps = archived_part(lesson).map(|part| part.steps).unwrap_or_default();
            for (line, why) in names::faults(lesson, archived_steps) {
                self.mistakes.push(FileError { file: lesson.file.into(), line, why });
            }
        }
    }
}
