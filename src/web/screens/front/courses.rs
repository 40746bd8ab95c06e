//! The page `#/courses`: the course that the link names, or else all courses and the reader's
//! progress.

use super::course::CourseOutline;
use super::heading::Heading;
use super::paths::Paths;
use super::progress::{MissedPredictions, PracticeLinks, StoredProgress};
use crate::front::courses::Courses;
use crate::learning::course::{self, NAME_KEY, TEXT_KEY};
use crate::web::dom::signal::State;
use crate::web::loading::Lazy;
use crate::web::state::arrival;
use crate::web::widgets::course_bar::CourseBar;
use crate::web::widgets::courses::load;
use crate::web::widgets::notes::AddressNotes;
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
                <Lazy load let:all>
                    <Content link=link.clone() all />
                </Lazy>
            </div>
        </main>
    }
}

#[component]
fn Content(link: Link, all: &'static Courses<'static>) -> impl IntoView {
    let part = |key: &str| {
        link.parts.iter().rfind(|(known, _)| known == key).map(|(_, value)| value.as_str())
    };
    let name = part(NAME_KEY);
    if let Some(ours) = all.ours.iter().find(|ours| Some(ours.name) == name) {
        let fragment = course::fragment_of_ours(ours.name);
        return view! { <CourseOutline course=&ours.course markdown=ours.text.clone() fragment /> }
            .into_any();
    }
    match part(TEXT_KEY).map(link::packed::unpack) {
        Some(Ok(markdown)) => view! { <OwnCourse markdown all /> }.into_any(),
        Some(Err(why)) => {
            view! { <Problem title="This course cannot be opened" why=capitalised(why) /> }
                .into_any()
        }
        None => view! { <Overview all unknown_name=name.map(link::shorten) /> }.into_any(),
    }
}

#[component]
fn Overview(all: &'static Courses<'static>, unknown_name: Option<String>) -> impl IntoView {
    let problem = unknown_name.map(|name| format!("There is no course “{name}”. These are ours."));
    view! {
        <Heading title="Courses and your progress">
            {problem.map(|problem| view! { <p class="claim" role="alert">{problem}</p> })}
        </Heading>
        <PracticeLinks />
        <MissedPredictions />
        <h2>"Courses"</h2>
        <Paths all />
        <keep-offline />
        <StoredProgress />
    }
}

/// A course that a teacher has written.
#[component]
fn OwnCourse(markdown: String, all: &'static Courses<'static>) -> impl IntoView {
    match course::read(&markdown, &all.lessons) {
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

#[component]
fn Correction(markdown: String, why: String) -> impl IntoView {
    let draft = State::new(markdown.clone());
    let edit = move |event| _ = draft.set(event_target_value(&event));
    let open = move |_| {
        let markdown = course::with_files(&draft.get_untracked(), &[]);
        arrival::go_and(&course::fragment_of_own(&markdown), None);
    };
    view! {
        <Problem title="This course has a mistake" why />
        <textarea class="mono" aria-label="The course as Markdown" rows="14" on:input=edit>{markdown}</textarea>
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
