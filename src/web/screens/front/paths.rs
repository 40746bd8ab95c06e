//! Our courses as paths, and the reader's way into them from the front page.

use super::progress::{OVERVIEW, WhereYouWere};
use crate::front::courses::Courses;
use crate::front::paths::{ARROW, paths};
use crate::learning::course;
use crate::learning::progress::Progress;
use crate::markup::tag;
use crate::web::dom::bind::Bound;
use crate::web::dom::markup::markup;
use crate::web::dom::site;
use crate::web::loading::Lazy;
use crate::web::state::progress::read_progress;
use crate::web::widgets::courses::{CourseLesson, LessonLink, course_at, load};
use crate::web::widgets::icon::Icon;
use leptos::prelude::*;

#[component]
pub fn Paths(all: &'static Courses<'static>) -> impl IntoView {
    let picture = |file: &str| {
        tag("img").class("thumbnail").attr("loading", "lazy").attr("data-src", file).attr("alt", "")
    };
    markup(paths(&all.ours, &read_progress(), picture), |root| {
        site::load_pictures(root);
        bind_links(root, all);
    })
}

/// Binds the links that name a course. One that names no lesson opens the reader's next.
fn bind_links(root: &Bound, all: &Courses) {
    for ours in &all.ours {
        for link in root.find_all(&format!("[data-course='{}']", ours.name)) {
            let item = match link.get_attr("data-lesson").and_then(|index| index.parse().ok()) {
                Some(index) => ours.course.items().nth(index),
                None => read_progress().next_in(&ours.course),
            };
            if let Some(item) = item {
                CourseLesson::new(item, &ours.course, &course::fragment_of_ours(ours.name))
                    .bind(&link);
            }
        }
    }
}

/// Shows on the prerendered front page how far the reader is.
#[component]
pub fn FrontPageProgress(root: Bound) -> impl IntoView {
    view! {
        <div class="contents">
            <Lazy load children=move |all| show_progress(&root, all) />
        </div>
    }
}

fn show_progress(root: &Bound, all: &'static Courses<'static>) {
    let progress = read_progress();
    bind_links(root, all);
    // A build without courses has nothing in `.way-in`.
    if let Some((start, next)) = root.try_find(".way-in .go-on").zip(Next::of(all, &progress)) {
        start.replace(|| view! { <ContinueButton next /> });
    }
    if !progress.is_empty() {
        root.find(".courses").replace(|| view! { <Paths all /> });
        if let Some(about) = root.try_find(".way-in > p") {
            about.replace(WhereYouWere);
        }
    }
}

enum Next {
    Lesson { to: CourseLesson, label: &'static str },
    AnotherCourse,
}

impl Next {
    /// Continues the reader's own course. Without one, it continues our first, if they have read
    /// any of it.
    fn of(all: &Courses, progress: &Progress) -> Option<Next> {
        let (label, fragment) = match &progress.course {
            Some((_, fragment)) => ("Continue your course", fragment.clone()),
            None => {
                let first = all.ours.first().filter(|first| progress.has_begun(&first.course))?;
                ("Continue the first hour", course::fragment_of_ours(first.name))
            }
        };
        let course = course_at(&fragment, all)?;
        Some(match progress.next_in(&course) {
            Some(item) => Next::Lesson { to: CourseLesson::new(item, &course, &fragment), label },
            None => Next::AnotherCourse,
        })
    }
}

#[component]
fn ContinueButton(next: Next) -> impl IntoView {
    let arrow = view! { <Icon path=ARROW /> };
    match next {
        Next::Lesson { to, label } => {
            view! { <LessonLink to class="go-on">{label} {arrow}</LessonLink> }.into_any()
        }
        Next::AnotherCourse => {
            view! { <a href=OVERVIEW class="go-on">"Choose your next course" {arrow}</a> }
                .into_any()
        }
    }
}
