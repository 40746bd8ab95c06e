//! The page `#/revise`: a revision sheet with the key facts of a course or of some topics, and how
//! firmly the reader knows each, judging by their answers to exercises.

mod due;
mod groups;
mod subject;

use crate::front::courses::Courses;
use crate::front::recaps;
use crate::learning::course;
use crate::learning::revision::{Library, TopicRecaps, anki};
use crate::markup::top_bar::CHEVRON;
use crate::web::dom::{browser, frame, notice};
use crate::web::loading::exercises::load_exercises;
use crate::web::loading::{Lazy, Missing, load_once};
use crate::web::state::progress::{is_progress_kept, read_progress};
use crate::web::widgets::course_bar::CourseBar;
use crate::web::widgets::icon::Icon;
use crate::web::widgets::notes::AddressNotes;
use crate::web::widgets::{courses, top_bar};
use due::DueCard;
use explainer::words::count;
use groups::Groups;
use leptos::html;
use leptos::prelude::*;
use link::{Complaint, Link};
use practice::Exercise;
use practice::url::{EXAM, REVISE, with_exercises, with_topics};
use std::sync::OnceLock;
use subject::{ALL_TOPICS, Subject};
use wasm_split_helpers::{SplitLoaderError, wasm_split};

// Two icons, as SVG paths.
const PRINTER: &str = "M7 8V3h10v5M7 17H4V8h16v9h-3M7 13h10v8H7z";
const CARDS: &str = "M3 8h14v12H3zM7 4h14v12";
/// The most complaints about the link that are shown.
const MOST_PROBLEMS: usize = 5;

type ShowPage = fn(Link, Vec<Complaint>) -> AnyView;

#[wasm_split(revise, fallible)]
fn revise_module() -> Result<ShowPage, SplitLoaderError> {
    Ok(|link, bad| {
        let page = move |(library, courses)| {
            view! { <RevisePage link=link.clone() bad=bad.clone() library courses /> }
        };
        view! {
            <div class="contents">
                <Lazy load=load_files children=page />
            </div>
        }
        .into_any()
    })
}

#[component]
pub fn ReviseScreen(link: Link, bad: Vec<Complaint>) -> impl IntoView {
    frame::set_screen("revise");
    view! {
        <div class="contents">
            <Lazy load=revise_module let:show>{show(link.clone(), bad.clone())}</Lazy>
        </div>
    }
}

async fn load_files() -> Result<(Library<'static>, &'static Courses<'static>), Missing> {
    static TOPICS: OnceLock<Vec<TopicRecaps>> = OnceLock::new();
    let topics = load_once(&TOPICS, "revise", recaps::read).await?;
    let exercises = load_exercises().await?;
    let courses = courses::load().await?;
    Ok((Library { topics, exercises }, courses))
}

#[component]
fn RevisePage(
    link: Link,
    bad: Vec<Complaint>,
    library: Library<'static>,
    courses: &'static Courses<'static>,
) -> impl IntoView {
    let progress = &read_progress();
    let subject = &Subject::of(&link, library, courses, progress);
    let sheet = &subject.sheet;
    let has_groups = !sheet.groups.is_empty();
    browser::set_title(&format!("Revise: {} · Moving Parts", subject.title));
    browser::scroll_to(0.0);
    let problem = |why: &String| view! { <p class="revise-problem" role="alert">{why.clone()}</p> };
    view! {
        <CourseBar here=subject.link.clone() />
        <AddressNotes bad />
        <main class="revise">
            {sheet.problems.iter().take(MOST_PROBLEMS).map(problem).collect_view()}
            <div class="revise-head">
                <div>
                    <Heading subject />
                    <div class="revise-tools">
                        {has_groups.then(|| view! { <Exports anki_cards=anki::write(sheet) /> })}
                        <SubjectMenu library courses />
                    </div>
                </div>
                {has_groups.then(|| view! { <DueCard sheet progress /> })}
            </div>
            {has_groups.then(|| view! { <Groups sheet progress /> })}
            <Footer exercises=sheet.exercises() />
        </main>
    }
}

#[component]
fn Heading<'a>(subject: &'a Subject<'a>) -> impl IntoView + use<> {
    let Subject { kicker, title, byline, sheet, .. } = subject;
    let size = match sheet.groups.len() {
        0 => "These lessons have no section “What to remember”.".into(),
        topics => format!(
            "{}, and {} to remember.",
            count(topics, "topic"),
            count(sheet.lines().count(), "thing")
        ),
    };
    view! {
        <p class="kicker">{kicker.clone()}</p>
        <h1 tabindex="-1" data-landing="">{title.clone()}</h1>
        <p class="revise-size">{size}</p>
        {byline.clone().map(|byline| view! { <p class="soft">{byline}</p> })}
    }
}

#[component]
fn Exports(anki_cards: String) -> impl IntoView {
    let save = move |_| {
        notice::announce(if browser::save("moving-parts-anki.txt", "text/plain", &anki_cards) {
            "In Anki, import the downloaded file with the note type Cloze."
        } else {
            "The browser did not allow the download."
        });
    };
    view! {
        <button type="button" on:click=|_| browser::print()>
            <Icon path=PRINTER /> "Print this page"
        </button>
        <button type="button" on:click=save><Icon path=CARDS /> "Get Anki cards"</button>
    }
}

#[component]
fn SubjectMenu(library: Library<'static>, courses: &'static Courses<'static>) -> impl IntoView {
    let menu = NodeRef::<html::Details>::new();
    top_bar::close_when_done(menu);
    let courses = courses.ours.iter().map(|built_in| {
        let href = course::revision(&course::fragment_of_ours(built_in.name));
        view! { <a href=href>{built_in.course.title.as_str()}</a> }
    });
    let topics = library
        .topics
        .iter()
        .map(|topic| view! { <a href=with_topics(REVISE, &[topic.slug])>{topic.title}</a> });
    view! {
        <details class="menu" node_ref=menu>
            <summary><Icon path=CHEVRON /> "Revise something else"</summary>
            <div class="menu-list">
                <a href=with_topics(REVISE, &library.topics_with_exercises())>{ALL_TOPICS}</a>
                <p class="kicker">"Courses"</p>
                {courses.collect_view()}
                <p class="kicker">"Topics"</p>
                {topics.collect_view()}
            </div>
        </details>
    }
}

#[component]
fn Footer(exercises: Vec<&'static Exercise>) -> impl IntoView {
    let storage = if is_progress_kept() {
        "Your answers are kept in this browser only. "
    } else {
        "This browser stores nothing, so your answers end with this tab. "
    };
    let exam = || {
        let href = href_of(EXAM, &exercises);
        view! { <p>"For teachers: " <a href=href>"Make an exam from these ›"</a></p> }
    };
    view! {
        <div class="revise-foot">
            <p>{storage} <a href=format!("#/{}", crate::work::SLUG)>"Save or delete them"</a></p>
            {(!exercises.is_empty()).then(exam)}
        </div>
    }
}

/// The link that opens the practice or exam screen with these exercises.
fn href_of(page: &str, exercises: &[&Exercise]) -> String {
    link::write(&with_exercises(page, exercises.iter().copied()))
}
