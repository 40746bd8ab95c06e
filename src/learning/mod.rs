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

use explainer::lesson::{Lesson, own};
use link::Link;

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
            None => LessonRef::Ours { topic: lesson.link(0).slug, slug: lesson.slug.into() },
        }
    }

    /// The lesson that a link opens, and its step counted from 0. `address` may be a whole address
    /// or a fragment.
    pub fn in_address(address: &str) -> Option<(LessonRef, usize)> {
        let fragment = &address[address.find("#/")?..];
        let (mut link, _) = link::parse(fragment);
        let step = link.lesson.as_ref().map_or(0, |(_, number)| number - 1);
        let lesson = match own::take_text(&mut link) {
            Some(text) => LessonRef::Own(text),
            None => {
                let (slug, _) = link.lesson?;
                LessonRef::Ours { topic: link.slug, slug }
            }
        };
        Some((lesson, step))
    }

    /// The fragment that opens a step, counted from 0.
    pub fn fragment(&self, step: usize) -> String {
        link::write(&match self {
            LessonRef::Own(text) => own::link(text, step),
            LessonRef::Ours { topic, slug } => Link {
                slug: topic.clone(),
                lesson: Some((slug.clone(), step + 1)),
                ..Link::default()
            },
        })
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
