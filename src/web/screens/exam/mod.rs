//! The screens for exams and homework.
//!
//! An `Exam` is a list of exercises and a seed, all stored in the URL. Each student gets a
//! *variant* of every exercise, with different numbers. A teacher chooses the exercises (`choice`),
//! and then prints sheets and an answer key (`printing`), exports a quiz (`quiz`), or shares a link
//! to homework (`homework`) and marks the files that students hand in (`marks`).

mod answers;
mod card;
mod choice;
mod gradebook;
mod homework;
mod job;
mod marks;
mod printing;
mod quiz;
mod secrecy;

use crate::exam::{Exam, Page};
use crate::markup::top_bar::Slots;
use crate::web::dom::download::save;
use crate::web::dom::{browser, frame};
use crate::web::loading::Lazy;
use crate::web::loading::exercises::load_exercises;
use crate::web::widgets::search::SearchField;
use crate::web::widgets::top_bar::TopBar;
use choice::ChoicePage;
use explainer::words::capitalised;
use homework::HomeworkPage;
use leptos::prelude::*;
use link::{Complaint, Link};
use marks::MarksPage;
use practice::Exercise;
use practice::url::{EXAM, HOMEWORK};
use printing::{KeyPage, SheetsPage};
use wasm_split_helpers::{SplitLoaderError, wasm_split};

const NO_PROOF: &str = "This does not stop cheating. The answers are computed in the student’s \
                        browser, so a student can look them up, or mark their own file before \
                        handing it in.";

type Screen = fn(Link, Vec<Complaint>) -> AnyView;

#[wasm_split(exam, fallible)]
fn exam_module() -> Result<Screen, SplitLoaderError> {
    Ok(|link, bad| {
        view! {
            <div class="contents">
                <Lazy load=load_exercises let:built_in>
                    <Layout link=link.clone() bad=bad.clone() built_in />
                </Lazy>
            </div>
        }
        .into_any()
    })
}

#[component]
pub fn ExamScreen(link: Link, bad: Vec<Complaint>) -> impl IntoView {
    frame::set_screen("exam");
    view! {
        <div class="contents">
            <Lazy load=exam_module let:build>{build(link.clone(), bad.clone())}</Lazy>
        </div>
    }
}

#[component]
fn Layout(link: Link, bad: Vec<Complaint>, built_in: &'static [Exercise]) -> impl IntoView {
    browser::scroll_to(0.0);
    let is_homework = link.slug == HOMEWORK;
    let content = page(link, &bad, built_in)
        .unwrap_or_else(|why| view! { <Refusal is_homework why /> }.into_any());
    view! {
        <TopBar slots=Slots::default()><SearchField /></TopBar>
        <main class="exam">{content}</main>
    }
}

/// The page that the link asks for, or the reason why the link cannot be opened. `bad` lists the
/// parts of the URL that could not be read.
fn page(
    mut link: Link,
    bad: &[Complaint],
    built_in: &'static [Exercise],
) -> Result<AnyView, String> {
    if let Some(first) = bad.first() {
        return Err(format!("the address has “{}”: {}", first.part, first.why));
    }
    if link.slug == HOMEWORK {
        let exam = Exam::read(&link, built_in)?;
        exam.check()?;
        return Ok(view! { <HomeworkPage exam /> }.into_any());
    }
    secrecy::restore_secret(&mut link)?;
    let exam = if link.seed.is_some() {
        Exam::read(&link, built_in)?
    } else {
        secrecy::drawn_anew(Exam::new(&link, 0, built_in)?)
    };
    let page = Page::of(&link);
    secrecy::write_address(&exam, page);
    Ok(match page {
        Page::Choice => view! { <ChoicePage exam built_in /> }.into_any(),
        Page::Sheets => view! { <SheetsPage exam /> }.into_any(),
        Page::Key => view! { <KeyPage exam /> }.into_any(),
        Page::Marks => view! { <MarksPage exam /> }.into_any(),
    })
}

#[component]
fn Refusal(is_homework: bool, why: String) -> impl IntoView {
    let kicker = if is_homework { "Homework" } else { "For teachers" };
    let advice = if is_homework {
        view! { <p>"Check that you have copied all of your teacher’s link."</p> }.into_any()
    } else {
        view! { <a class="exam-link" href=format!("#/{EXAM}")>"Make a new exam"</a> }.into_any()
    };
    view! {
        <Head kicker title="This link cannot be opened" />
        <Alert why />
        {advice}
    }
}

/// A page's heading, with a small label (`kicker`) above it. Also sets the title of the browser's
/// tab.
#[component]
fn Head(
    #[prop(into)] kicker: String,
    #[prop(into)] title: String,
    #[prop(optional)] children: Option<Children>,
) -> impl IntoView {
    browser::set_title(&format!("{title} · {kicker} · Moving Parts"));
    view! {
        <div class="exam-head">
            <p class="kicker">{kicker}</p>
            <h1 tabindex="-1" data-landing="">{title}</h1>
            {children.map(|children| children())}
        </div>
    }
}

#[component]
fn BackLink(href: String) -> impl IntoView {
    view! { <a class="exam-link" href=href>"‹ Back to the exam"</a> }
}

/// Turns an error message into a sentence. An empty one stays empty.
fn sentence(why: &str) -> String {
    if why.is_empty() { String::new() } else { capitalised(why) + "." }
}

#[component]
fn Alert(#[prop(into)] why: String) -> impl IntoView {
    view! { <div class="note inside" role="alert">{sentence(&why)}</div> }
}
