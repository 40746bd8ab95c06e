//! The interactive parts of an article's chapter: the tick that marks it as done and, if the reader
//! follows a course, the chapter's position in that course and a link to the next lesson.
//!
//! A chapter is a `Lesson` that is shown as part of an article.

use crate::learning::LessonRef;
use crate::learning::course::{Course, duration, revision_up_to};
use crate::markup::handle;
use crate::web::dom::bind::Bound;
use crate::web::dom::signal::State;
use crate::web::state::progress::{note_finished, read_progress};
use crate::web::widgets::courses::{CourseLesson, LessonLink, LessonThumbnail};
use leptos::ev;
use leptos::prelude::*;
use teaching::Lesson;

#[derive(Clone, Copy)]
pub struct Chapter {
    pub lesson: &'static Lesson,
    is_finished: State<bool>,
}

impl Chapter {
    /// Shows the chapter's tick on every link within `root` that leads to it.
    pub fn bind(root: &Bound, lesson: &'static Lesson) -> Chapter {
        let is_finished = State::new(read_progress().has_finished(&LessonRef::of(lesson)));
        let chapter = Chapter { lesson, is_finished };
        for link in chapter.links(root) {
            link.flag("data-finished", move || is_finished.get());
        }
        chapter
    }

    /// `None` if the chapter is on another page.
    pub fn section(self, root: &Bound) -> Option<Bound> {
        root.try_find(handle::CHAPTER.with_value(self.lesson.slug))
    }

    /// The links within `root` that lead to this chapter.
    pub fn links(self, root: &Bound) -> Vec<Bound> {
        root.find_all(handle::LEADS_TO.with_value(self.lesson.slug))
    }

    pub fn is_finished(self) -> bool {
        self.is_finished.get()
    }

    pub fn set_finished(self, is_finished: bool) {
        note_finished(self.lesson, is_finished);
        self.is_finished.set(is_finished);
    }

    /// If the chapter is a lesson of the course, shows its number above it and a `Signpost` below
    /// it. Without that, the reader would read on and stray from the course. `fragment` is the link
    /// to the course.
    pub fn show_in_course(self, root: &Bound, course: &Course, fragment: &str) {
        let lesson = LessonRef::of(self.lesson);
        let Some((item, number)) = course.items().zip(1..).find(|(item, _)| item.lesson == lesson)
        else {
            return;
        };
        let Some(section) = self.section(root) else { return };
        let position =
            format!("Lesson {number} of {} · {}", course.items().count(), duration(item.minutes));
        section.find(handle::COURSE_PLACE).mount(|| {
            view! {
                <b>{position}</b>
                <a href=fragment.to_string()>{course.title.clone()}</a>
            }
        });
        section.mount(|| {
            view! {
                <Signpost chapter=self number course=course.clone() fragment=fragment.into() />
            }
        });
    }
}

/// The links at the end of a chapter: to the course's next lesson, and to its exercises. `number`
/// is the chapter's position in the course, counted from 1.
#[component]
fn Signpost(chapter: Chapter, number: usize, course: Course, fragment: String) -> impl IntoView {
    // Following any of the links marks the chapter as done, even if tasks are left.
    let finish = move |_: ev::MouseEvent| chapter.set_finished(true);
    let next = course.items().nth(number);
    let next_link = match next {
        Some(item) => {
            let to = CourseLesson::new(item, &course, &fragment);
            let label = format!("Next: {} ({})", item.title, duration(item.minutes));
            view! { <LessonLink to class="go-on" on:click=finish>{label}</LessonLink> }.into_any()
        }
        None => view! {
            <a class="go-on" href="#/courses" on:click=finish>"Choose your next course"</a>
        }
        .into_any(),
    };
    let practice = section_to_practise(&course, &LessonRef::of(chapter.lesson)).map(|index| {
        let minutes = course.sections[index].practice_minutes();
        view! {
            <a class="to-practice" href=revision_up_to(&fragment, index + 1) on:click=finish>
                {format!("First practise what you have read ({}) ›", duration(minutes))}
            </a>
        }
    });
    view! {
        <div class="signpost">
            <p>
                {format!("That was lesson {number} of {} in ", course.items().count())}
                <a class="to-course" href=fragment>{course.title.clone()}</a>
                <span>". Going on ticks it."</span>
            </p>
            {next_link}
            {practice}
            {next.map(|item| view! { <LessonThumbnail lesson=item.lesson.clone() /> })}
        </div>
    }
}

/// The index of the course's section that ends with this lesson, if that section has exercises.
fn section_to_practise(course: &Course, lesson: &LessonRef) -> Option<usize> {
    let index = course
        .sections
        .iter()
        .position(|section| section.items.last().is_some_and(|last| last.lesson == *lesson))?;
    let has_exercises = course.sections[index].practice_minutes() > 0;
    has_exercises.then_some(index)
}
