//! Links to the lessons of a course, and loading the course that the reader is taking.
//!
//! A course is an ordered list of lessons. Opening a lesson through it records it in the reader's
//! progress as their course, and lets the lesson lead back to it.

use crate::front::courses::{self, Courses};
use crate::learning::LessonRef;
use crate::learning::course::{Course, Item};
use crate::markup::address;
use crate::web::dom::bind::Bound;
use crate::web::dom::site::Thumbnail;
use crate::web::loading::{Lazy, LoadingPart, Missing, load_once};
use crate::web::state::progress::{change_progress, read_progress};
use crate::web::state::way_back::{self, WayBack};
use leptos::ev;
use leptos::prelude::*;
use std::sync::OnceLock;
use teaching::StepName;
use wasm_split_helpers::{SplitLoaderError, wasm_split};

/// The built-in courses, which are fetched once.
pub async fn load() -> Result<&'static Courses<'static>, Missing> {
    static COURSES: OnceLock<Courses> = OnceLock::new();
    load_once(&COURSES, "courses", courses::read).await
}

/// The link to a step of a lesson. Built-in lessons open in their article, and a teacher's own step
/// by step. Both open without a page load, which would lose the progress if the browser stores
/// none.
pub fn lesson_href(lesson: &LessonRef, step: StepName) -> String {
    match lesson {
        LessonRef::Ours { .. } => {
            address::as_fragment(&address::in_article(&lesson.fragment(step)))
        }
        LessonRef::Own(_) => lesson.fragment(step),
    }
}

/// A lesson as part of a course. Its link opens it where the reader has left it, and makes the
/// course theirs.
#[derive(Clone)]
pub struct CourseLesson {
    lesson: LessonRef,
    course_title: String,
    course_fragment: String,
}

impl CourseLesson {
    /// `fragment` opens the course.
    pub fn new(item: &Item, course: &Course, fragment: &str) -> CourseLesson {
        CourseLesson {
            lesson: item.lesson.clone(),
            course_title: course.title.clone(),
            course_fragment: fragment.into(),
        }
    }

    /// Makes a prerendered link behave like a `LessonLink`.
    pub fn bind(self, link: &Bound) {
        link.set_attr("href", Some(&self.href())).on(ev::click, move |_| self.join_course());
    }

    fn href(&self) -> String {
        let step = read_progress()
            .of(&self.lesson)
            .filter(|visit| !visit.is_finished)
            .map_or(StepName::DEFAULT, |visit| visit.step);
        lesson_href(&self.lesson, step)
    }

    fn join_course(&self) {
        change_progress(|progress| {
            progress.course = Some((self.course_title.clone(), self.course_fragment.clone()))
        });
        way_back::set(Some(WayBack {
            lesson: self.lesson.clone(),
            step: None,
            fragment: self.course_fragment.clone(),
        }));
    }
}

#[component]
pub fn LessonLink(
    to: CourseLesson,
    #[prop(optional)] class: Option<&'static str>,
    children: Children,
) -> impl IntoView {
    let href = to.href();
    view! { <a class=class href=href on:click=move |_| to.join_course()>{children()}</a> }
}

/// The thumbnail of a lesson's topic. A teacher's own lesson has none.
#[component]
pub fn LessonThumbnail(lesson: LessonRef) -> impl IntoView {
    let LessonRef::Ours { topic, .. } = lesson else { return None };
    Some(view! { <Thumbnail file=address::topic_thumbnail(&topic) /> })
}

type LoadCourse = fn(String) -> LoadingPart<Option<Course>, Missing>;

#[wasm_split(course_reader, fallible)]
fn reader_module() -> Result<LoadCourse, SplitLoaderError> {
    Ok(|fragment| Box::pin(async move { Ok(course_at(&fragment, load().await?)) }))
}

/// The course that a URL fragment opens, if it is a valid one.
pub fn course_at(fragment: &str, courses: &Courses) -> Option<Course> {
    let (link, _complaints) = link::parse(fragment);
    courses.in_link(&link)?.ok()
}

async fn load_course(fragment: String) -> Result<Option<Course>, Missing> {
    let load = reader_module().await.map_err(|_| Missing)?;
    load(fragment).await
}

/// Loads the reader's course, if they have one. `on_load` gets it with the fragment that opens it.
#[component]
pub fn ReadersCourse(on_load: impl Fn(&Course, &str) + 'static) -> impl IntoView {
    let (_, fragment) = read_progress().course?;
    let wanted = fragment.clone();
    let loaded = move |course: Option<Course>| {
        if let Some(course) = course {
            on_load(&course, &fragment);
        }
    };
    Some(view! {
        <div class="contents">
            <Lazy load=move || load_course(wanted.clone()) children=loaded />
        </div>
    })
}
