//! The page `#/courses`: the course that the link names, or else all courses and the reader's
//! progress.

use super::course::CourseOutline;
use super::heading::Heading;
use super::paths::Paths;
use super::progress::{MissedPredictions, PracticeLinks, StoredProgress};
use crate::front::courses::Courses;
use crate::learning::course::{self, NAME_KEY, TEXT_KEY};
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::loading::Lazy;
use crate::web::state::arrival;
use crate::web::state::work::with_work;
use crate::web::widgets::course_bar::CourseBar;
use crate::web::widgets::courses::load;
use crate::web::widgets::notes::AddressNotes;
use crate::work::Id;
use explainer::words::capitalised;
use leptos::prelude::*;
use link::{Complaint, Link};

#[component]
pub fn CoursesPage(link: Link, bad: Vec<Complaint>) -> impl IntoView {
    view! {
        <CourseBar here=link.clone() />
        <AddressNotes bad />
        <main class="course">
            <div class="contents">
                <Lazy load let:courses>
                    <Content link=link.clone() courses />
                </Lazy>
            </div>
        </main>
    }
}

/// A link either names a built-in course, or contains the packed Markdown of a teacher's own, or
/// does neither.
#[component]
fn Content(link: Link, courses: &'static Courses<'static>) -> impl IntoView {
    let parameter = |wanted: &str| {
        link.parts.iter().rfind(|(key, _)| key == wanted).map(|(_, value)| value.as_str())
    };

    let name = parameter(NAME_KEY);
    if let Some(built_in) = courses.ours.iter().find(|course| Some(course.name) == name) {
        let fragment = course::fragment_of_ours(built_in.name);
        let markdown = built_in.text.clone();
        return view! { <CourseOutline course=&built_in.course markdown fragment /> }.into_any();
    }

    match parameter(TEXT_KEY).map(link::packed::unpack) {
        Some(Ok(markdown)) => view! { <OwnCourse markdown courses /> }.into_any(),
        Some(Err(why)) => {
            view! { <Problem title="This course cannot be opened" why=capitalised(why) /> }
                .into_any()
        }
        None => view! { <Overview courses unknown_name=name.map(link::shorten) /> }.into_any(),
    }
}

#[component]
fn Overview(courses: &'static Courses<'static>, unknown_name: Option<String>) -> impl IntoView {
    let problem = unknown_name.map(|name| format!("There is no course “{name}”. These are ours."));
    // Erasing, Undo, a file or another tab may change the progress.
    let progress = Memo::new(|_| with_work(|store| store.body(Id::PROGRESS)));
    let content = move |_| {
        view! {
            <PracticeLinks />
            <MissedPredictions />
            <h2>"Courses"</h2>
            <Paths courses />
            <keep-offline />
            <StoredProgress />
        }
    };
    view! {
        <Heading title="Courses and your progress">
            {problem.map(|problem| view! { <p class="claim" role="alert">{problem}</p> })}
        </Heading>
        <div class="contents">
            <Remount on=progress children=content />
        </div>
    }
}

/// A course that a teacher has written.
#[component]
fn OwnCourse(markdown: String, courses: &'static Courses<'static>) -> impl IntoView {
    match course::read(&markdown, &courses.lessons) {
        Ok(course) => {
            let fragment = course::fragment_of_own(&markdown);
            view! { <CourseOutline course=&course markdown fragment byline=course.byline() /> }
                .into_any()
        }
        Err((line, why)) => {
            view! { <Correction markdown why=format!("Line {line}: {why}") /> }.into_any()
        }
    }
}

/// Shows a course's mistake, and its Markdown for correcting it.
#[component]
fn Correction(markdown: String, why: String) -> impl IntoView {
    let draft = State::new(markdown.clone());
    let edit = move |event| _ = draft.set(event_target_value(&event));
    let open = move |_| {
        let markdown = course::with_files(&draft.get_untracked(), &[]);
        arrival::open_anew(&course::fragment_of_own(&markdown), None);
    };
    view! {
        <Problem title="This course has a mistake" why />
        <textarea class="mono" aria-label="The course as Markdown" rows="14" on:input=edit>
            {markdown}
        </textarea>
        <div class="row">
            <button type="button" on:click=open>"Open it again"</button>
        </div>
    }
}

#[component]
fn Problem(title: &'static str, why: String) -> impl IntoView {
    view! {
        <Heading title>
            <p class="claim" role="alert">{why} "."</p>
        </Heading>
    }
}
