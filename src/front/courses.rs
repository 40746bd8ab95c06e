//! The file `courses.txt`: our courses, and the minutes that each of our lessons takes. The build
//! writes it, and the page reads it. Its tab-separated records are:
//!
//! ```text
//! lesson  TOPIC  SLUG  MINUTES  SECONDS_OF_PRACTICE  COUNTERPART…
//! course  NAME  PERCENT_ENCODED_TEXT
//! ```

use super::records;
use crate::learning::course::{self, Course, Listed, NAME_KEY, TEXT_KEY};
use link::Link;

pub struct Courses<'a> {
    pub lessons: Vec<Listed<'a>>,
    pub ours: Vec<OurCourse<'a>>,
}

pub struct OurCourse<'a> {
    /// Its name in links.
    pub name: &'a str,
    pub text: String,
    pub course: Course,
}

impl Courses<'_> {
    /// The course that a link names or holds; `None` if it does neither.
    pub fn in_link(&self, link: &Link) -> Option<Result<Course, String>> {
        let (key, value) =
            link.parts.iter().rfind(|(key, _)| key == NAME_KEY || key == TEXT_KEY)?;
        let text = if key == TEXT_KEY {
            link::packed::unpack(value).map_err(String::from)
        } else if let Some(ours) = self.ours.iter().find(|ours| ours.name == value) {
            Ok(ours.text.clone())
        } else {
            Err(format!("there is no course “{}”", link::shorten(value)))
        };
        Some(text.and_then(|text| {
            course::read(&text, &self.lessons).map_err(|(line, why)| format!("line {line}: {why}"))
        }))
    }
}

/// Reads the file. `None`: the text is something else, such as a host's error page.
pub fn read(file: &str) -> Option<Courses<'_>> {
    let mut all = Courses { lessons: Vec::new(), ours: Vec::new() };
    for fields in records(file) {
        match fields[..] {
            ["lesson", topic, slug, minutes, seconds, ref counterparts @ ..] => {
                all.lessons.push(Listed {
                    topic,
                    slug,
                    minutes: minutes.parse().ok()?,
                    practice_seconds: seconds.parse().ok()?,
                    counterparts: counterparts.to_vec(),
                })
            }
            ["course", name, text] => {
                let text = link::decode(text);
                all.ours.push(OurCourse {
                    name,
                    course: course::read(&text, &all.lessons).ok()?,
                    text,
                });
            }
            _ => return None,
        }
    }
    (!all.lessons.is_empty()).then_some(all)
}

#[cfg(prerenders)]
pub use build::write;

#[cfg(prerenders)]
mod build {
    use super::*;
    use crate::explainers::TOPICS;
    use crate::front::record;
    use crate::learning::LessonRef;
    use explainer::Entry;
    use std::io;
    use teaching::Lesson;
    use teaching::lesson::timing::minutes;
    use teaching::lesson::{Depth, archive, repository};

    /// A reader who meets an exercise for the first time also watches its run, and reads why.
    const EXPLANATION_SECONDS: u32 = 20;

    /// Whether `new` is a main chapter that the archive names as a successor of `old`.
    fn replaces(entry: &Entry, new: &Lesson, old: &Lesson) -> bool {
        let opens_new = |address: &str| {
            LessonRef::in_address(address).is_some_and(|(lesson, _)| lesson == LessonRef::of(new))
        };
        new.depth == Depth::Main
            && archive::successors_of_lesson(entry, old.slug).into_iter().any(opens_new)
    }

    fn counterparts(entry: &Entry, lesson: &Lesson) -> Vec<&'static str> {
        archive::with_live_lessons(entry)
            .into_iter()
            .filter(|other| replaces(entry, lesson, other) || replaces(entry, other, lesson))
            .map(|other| other.slug)
            .collect()
    }

    /// All our lessons, with the time that reading and practising each takes. A teacher's course
    /// may name an archived one.
    fn list_lessons() -> io::Result<Vec<Listed<'static>>> {
        let mut listed = Vec::new();
        for entry in TOPICS.iter().map(|topic| topic.entry) {
            let exercises = practice::library::of(entry.meta.slug)?;
            for lesson in archive::with_live_lessons(entry) {
                let counterparts = counterparts(entry, lesson);
                let taught_here = exercises.iter().filter(|exercise| {
                    exercise.taught_in.as_ref().is_some_and(|(slug, _)| {
                        slug == lesson.slug || counterparts.contains(&slug.as_str())
                    })
                });
                let practice_seconds =
                    taught_here.map(|exercise| exercise.seconds + EXPLANATION_SECONDS).sum();
                listed.push(Listed {
                    topic: entry.meta.slug,
                    slug: lesson.slug,
                    minutes: minutes(lesson, entry.meta.pace),
                    practice_seconds,
                    counterparts,
                });
            }
        }
        Ok(listed)
    }

    /// The file's text, from the repository's folder `courses/`. Fails with the file and line of a
    /// course's mistake.
    pub fn write() -> io::Result<String> {
        let listed = list_lessons()?;
        let mut file = String::new();
        for Listed { topic, slug, minutes, practice_seconds, counterparts } in &listed {
            let minutes = minutes.to_string();
            let seconds = practice_seconds.to_string();
            let mut fields: Vec<&str> = vec!["lesson", topic, slug, &minutes, &seconds];
            fields.extend_from_slice(counterparts);
            file += &record(&fields);
        }

        // A course's file is called `NUMBER-NAME.md`, and the number gives the order.
        let mut names = repository::list("courses")?;
        names.sort();
        for name in &names {
            let Some((_, slug)) = name.strip_suffix(".md").and_then(|stem| stem.split_once('-'))
            else {
                continue;
            };
            let path = format!("courses/{name}");
            let text = repository::read(&path)?;
            course::read(&text, &listed)
                .map_err(|(line, why)| io::Error::other(format!("{path}:{line}: {why}")))?;
            file += &record(&["course", slug, &link::encode(&text)]);
        }
        Ok(file)
    }
}
