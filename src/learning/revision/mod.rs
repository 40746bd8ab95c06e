//! A sheet to revise from: the things to remember of a course or of some topics, with their
//! exercises.

pub mod anki;
pub mod standing;
#[cfg(test)]
mod tests;

use super::course::{Item, Section};
use super::progress::Progress;
use super::{LessonRef, title_of};
use practice::{Exercise, remember};
use teaching::lesson::{self, Depth};

/// The part of a link that limits a course to its first sections.
pub const SECTIONS_KEY: &str = "sections";

pub struct TopicRecaps<'a> {
    pub slug: &'a str,
    pub title: &'a str,
    pub recaps: Vec<Recap<'a>>,
}

/// A `remember::Takeaway` of one of our lessons.
pub struct Recap<'a> {
    pub lesson: &'a str,
    pub depth: Depth,
    /// Only a course that names its lesson has it.
    pub is_archived: bool,
    pub name: &'a str,
    pub text: &'a str,
}

/// All that we have to revise.
#[derive(Clone, Copy)]
pub struct Library<'a> {
    pub topics: &'a [TopicRecaps<'a>],
    pub exercises: &'a [Exercise],
}

#[derive(Default)]
pub struct Sheet<'a> {
    pub groups: Vec<Group<'a>>,
    /// Why something that was asked for is not on the sheet.
    pub problems: Vec<String>,
}

/// What a sheet has of one topic, or of one of a teacher's own lessons.
pub struct Group<'a> {
    pub title: String,
    pub first_lesson: LessonRef,
    pub lines: Vec<Line<'a>>,
    /// Those of the lines, and others that the same lessons teach.
    pub exercises: Vec<&'a Exercise>,
}

/// One thing to remember.
pub struct Line<'a> {
    /// It stays the same when the words change: `quorum/levels.1`.
    pub id: String,
    pub text: String,
    pub exercises: Vec<&'a Exercise>,
}

impl<'a> Sheet<'a> {
    pub fn lines(&self) -> impl Iterator<Item = &Line<'a>> {
        self.groups.iter().flat_map(|group| &group.lines)
    }

    pub fn exercises(&self) -> Vec<&'a Exercise> {
        self.groups.iter().flat_map(|group| &group.exercises).copied().collect()
    }

    /// Adds a group, unless it is empty or the sheet has it already, or notes why there is none.
    fn add(&mut self, group: Result<Option<Group<'a>>, String>) {
        match group {
            Ok(Some(new)) => {
                if self.groups.iter().all(|known| known.first_lesson != new.first_lesson) {
                    self.groups.push(new);
                }
            }
            Ok(None) => {}
            Err(why) => self.problems.push(why),
        }
    }
}

impl<'a> Library<'a> {
    pub fn topics_with_exercises(self) -> Vec<&'a str> {
        let slugs = self.topics.iter().map(|topic| topic.slug);
        slugs.filter(|slug| self.exercises.iter().any(|exercise| exercise.topic == *slug)).collect()
    }

    /// The main chapters of these topics, and the deeper chapters that the reader has opened.
    pub fn of_topics(self, slugs: &[&str], progress: &Progress) -> Sheet<'a> {
        let mut sheet = Sheet::default();
        for slug in slugs {
            let is_wanted = |recap: &Recap| {
                let was_opened = progress.of(&ours(slug, recap.lesson)).is_some();
                recap.depth == Depth::Main || (!recap.is_archived && was_opened)
            };
            sheet.add(self.group(slug, &is_wanted, &|_| true));
        }
        sheet
    }

    /// Only what the lessons in these sections of a course teach.
    pub fn of_sections(self, sections: &[Section]) -> Sheet<'a> {
        let items = || sections.iter().flat_map(|section| &section.items);
        let lessons: Vec<_> = items().map(|item| &item.lesson).collect();
        // The exercises of an archived lesson have moved to its successors.
        let practised: Vec<_> = items().flat_map(Item::accepted_lessons).collect();
        let mut sheet = Sheet::default();
        for lesson in &lessons {
            sheet.add(match lesson {
                LessonRef::Own(text) => own_group(text),
                LessonRef::Ours { topic, .. } => {
                    let has = |slug: &str| lessons.contains(&&ours(topic, slug));
                    let practises = |slug: &str| practised.contains(&&ours(topic, slug));
                    let is_taught = |exercise: &Exercise| {
                        exercise.taught_in.as_ref().is_some_and(|(slug, _)| practises(slug))
                    };
                    self.group(topic, &|recap| has(recap.lesson), &is_taught)
                }
            });
        }
        sheet
    }

    /// A topic's recaps and exercises that pass the filters. `Ok(None)` if no recap does.
    fn group(
        self,
        slug: &str,
        has_recap: &dyn Fn(&Recap) -> bool,
        has_exercise: &dyn Fn(&Exercise) -> bool,
    ) -> Result<Option<Group<'a>>, String> {
        let topic = self.topics.iter().find(|topic| topic.slug == slug);
        let topic = topic.ok_or_else(|| format!("There is no topic “{}”.", link::shorten(slug)))?;
        let exercises: Vec<_> = self
            .exercises
            .iter()
            .filter(|exercise| exercise.topic == slug && has_exercise(exercise))
            .collect();
        let recaps = || topic.recaps.iter().filter(|recap| has_recap(recap));
        let line = |recap: &Recap| Line {
            id: format!("{slug}/{}", recap.name),
            text: recap.text.into(),
            exercises: exercises
                .iter()
                .copied()
                .filter(|exercise| exercise.remembers == recap.name)
                .collect(),
        };
        let lines = recaps().map(line).collect();
        let first_lesson = recaps().next().map(|recap| ours(slug, recap.lesson));
        Ok(first_lesson.map(|first_lesson| Group {
            title: topic.title.into(),
            first_lesson,
            lines,
            exercises,
        }))
    }
}

fn ours(topic: &str, slug: &str) -> LessonRef {
    LessonRef::Ours { topic: topic.into(), slug: slug.into() }
}

fn own_group<'a>(text: &str) -> Result<Option<Group<'a>>, String> {
    let mistake = |(line, why)| {
        format!("“{}” is left out. Line {line}: {why}.", link::shorten(title_of(text)))
    };
    let draft = lesson::parse(text, "").map_err(mistake)?;
    let name = ["own", &link::encode(&draft.author), &link::encode(&draft.title)].join("/");
    let lines: Vec<_> = remember::in_recap(&name, &draft.recap)
        .into_iter()
        .map(|takeaway| Line { id: takeaway.name, text: takeaway.text, exercises: Vec::new() })
        .collect();
    if lines.is_empty() {
        return Ok(None);
    }
    let first_lesson = LessonRef::Own(text.into());
    Ok(Some(Group { title: draft.title, first_lesson, lines, exercises: Vec::new() }))
}
