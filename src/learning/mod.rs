//! What readers and teachers keep: courses, progress, and the draft of a lesson. Nothing here knows
//! the DOM or a clock.

pub mod course;
pub mod files;
pub mod memory;
pub mod progress;
pub mod revision;
pub mod round;
pub mod speaker_notes;
pub mod writing;

use link::Link;
use teaching::lesson::{Lesson, StepName, own};

/// Enough of a lesson to recognise it and to open it again.
#[derive(Clone, Debug, PartialEq)]
pub enum LessonRef {
    Ours {
        topic: String,
        slug: String,
    },
    /// A teacher's own lesson, as Markdown.
    Own(String),
}

impl LessonRef {
    pub fn of(lesson: &Lesson) -> LessonRef {
        match lesson.own {
            Some(own) => LessonRef::Own(own.text.into()),
            None => LessonRef::Ours { topic: lesson.topic().into(), slug: lesson.slug.into() },
        }
    }

    /// The lesson that a link opens, and its step. `address` may be a whole address or a fragment.
    pub fn in_address(address: &str) -> Option<(LessonRef, StepName)> {
        let fragment = &address[address.find("#/")?..];
        let (mut link, _) = link::parse(fragment);
        let step = link.lesson.as_ref().map_or(StepName::DEFAULT, |(_, number)| StepName(*number));
        let lesson = match own::take_text(&mut link) {
            Some(text) => LessonRef::Own(text),
            None => {
                let (slug, _) = link.lesson?;
                LessonRef::Ours { topic: link.slug, slug }
            }
        };
        Some((lesson, step))
    }

    /// The fragment that opens a step.
    pub fn fragment(&self, step: StepName) -> String {
        let (lesson, slug) = match self {
            LessonRef::Own(text) => (own::link(text, 0), own::SLUG),
            LessonRef::Ours { topic, slug } => {
                (Link { slug: topic.clone(), ..Link::default() }, slug.as_str())
            }
        };
        link::write(&Link { lesson: Some((slug.into(), step.0)), ..lesson })
    }

    /// The fragment that stands for the lesson as a whole.
    pub fn start(&self) -> String {
        self.fragment(StepName::DEFAULT)
    }

    /// A teacher's lesson stays the same lesson while its author edits it, as long as it keeps its
    /// title.
    pub fn is_same(&self, other: &LessonRef) -> bool {
        match (self, other) {
            (LessonRef::Own(one), LessonRef::Own(other)) => title_of(one) == title_of(other),
            _ => self == other,
        }
    }
}

/// The title in the first line of a lesson or a course.
pub fn title_of(markdown: &str) -> &str {
    let first = markdown.trim_start_matches('\u{feff}').trim_start().split(['\n', '\r']).next();
    first.unwrap_or_default().trim_start_matches('#').trim()
}
