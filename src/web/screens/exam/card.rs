//! The card beside the list of exercises. It has the exam's title and number of students, and the
//! three ways to give the exam to a class: on paper, as homework, or as a quiz.

use super::quiz::QuizExport;
use super::secrecy::{SecretWarning, drawn_anew};
use super::{NO_PROOF, sentence};
use crate::exam::{Exam, Page, paper, read_students, read_title};
use crate::web::dom::owned::{Tasks, effect};
use crate::web::dom::signal::State;
use crate::web::dom::{browser, site};
use crate::web::state::arrival::open_anew;
use leptos::html;
use leptos::prelude::*;

#[component]
pub fn ExamCard(exam: State<Exam>, heading: NodeRef<html::H2>) -> impl IntoView {
    let size = Memo::new(move |_| {
        let exam = exam.get();
        if exam.exercises.is_empty() { "No questions yet".into() } else { exam.size() }
    });
    let students_mistake = State::new(None);
    let renew = move |_| {
        let renewed = drawn_anew(exam.get_untracked());
        open_anew(&renewed.fragment(Page::Choice), None);
    };
    view! {
        <div class="exam-card">
            <h2 node_ref=heading tabindex="-1" prop:textContent=size />
            <Fields exam students_mistake />
            <section>
                <h3 class="kicker">"On paper"</h3>
                <OnPaper exam students_mistake />
                <SecretWarning exam=move || exam.get_untracked() />
            </section>
            <section>
                <h3 class="kicker">"As homework"</h3>
                <AsHomework exam />
            </section>
            <section>
                <h3 class="kicker">"In Moodle or Canvas"</h3>
                <QuizExport exam />
            </section>
            <small>
                "This page’s address is the exam, with its key: keep it, and show it to no \
                 student. "
                <button type="button" class="linkish" on:click=renew>"Draw other numbers"</button>
            </small>
        </div>
    }
}

/// The fields for the title and the number of students. Only valid input reaches `exam`.
#[component]
fn Fields(
    exam: State<Exam>,
    /// Why the typed number of students is refused.
    students_mistake: State<Option<String>>,
) -> impl IntoView {
    let Exam { title, students, .. } = exam.get_untracked();
    let title_mistake = State::new(None::<String>);
    let message = move || sentence(&title_mistake.get().unwrap_or_default());
    let set_title = move |event| {
        let typed = read_title(&event_target_value(&event));
        if let Ok(title) = typed.clone() {
            exam.set(Exam { title, ..exam.get_untracked() });
        }
        title_mistake.set(typed.err());
    };
    let set_students = move |event| {
        let typed = read_students(&event_target_value(&event));
        if let Ok(students) = typed {
            exam.set(Exam { students, ..exam.get_untracked() });
        }
        students_mistake.set(typed.err());
    };
    view! {
        <div class="exam-fields">
            <label>
                "Title"
                <input
                    class="text"
                    name="title"
                    value=title
                    aria-invalid=move || title_mistake.get().map(|_| "true")
                    placeholder=Exam::default().heading().to_string()
                    on:input=set_title
                />
            </label>
            <label>
                "Students"
                <input
                    class="text"
                    name="students"
                    value=students
                    inputmode="numeric"
                    aria-invalid=move || students_mistake.get().map(|_| "true")
                    on:input=set_students
                />
            </label>
        </div>
        <p class="exam-mistake" role="alert" prop:textContent=message />
    }
}

fn open(exam: State<Exam>, page: Page) {
    browser::go_to(&exam.get_untracked().fragment(page));
}

#[component]
fn OnPaper(exam: State<Exam>, students_mistake: State<Option<String>>) -> impl IntoView {
    let why_unprintable =
        move || students_mistake.get().or_else(|| paper::check(&exam.get()).err());
    let is_hindered = move || why_unprintable().is_some();
    let message = Memo::new(move |_| {
        // An exam that has no exercises yet cannot be printed, but that is not worth a message.
        let is_empty = exam.get().exercises.is_empty();
        let why = if is_empty { students_mistake.get() } else { why_unprintable() };
        sentence(&why.unwrap_or_default())
    });
    view! {
        <div class="exam-row">
            <button
                type="button"
                class="primary"
                disabled=is_hindered
                on:click=move |_| open(exam, Page::Sheets)
            >
                "Print the papers"
            </button>
            <button type="button" disabled=is_hindered on:click=move |_| open(exam, Page::Key)>
                "Print the key"
            </button>
        </div>
        <p class="exam-mistake" role="alert" prop:textContent=message />
    }
}

#[component]
fn AsHomework(exam: State<Exam>) -> impl IntoView {
    let fragment = move || {
        let exam = exam.get();
        exam.check().ok()?;
        Some(link::write(&exam.homework()))
    };
    let address =
        move || fragment().map(|fragment| browser::address(&fragment)).unwrap_or_default();
    let status = State::new("");
    // A change of the exam changes the link, so “Copied” no longer holds.
    effect(move || {
        exam.get();
        status.set("");
    });
    let tasks = Tasks::new();
    let copy = move |_| tasks.spawn(async move { _ = status.set(copy_link(address()).await) });
    view! {
        <div class="exam-row">
            <input class="text" readonly aria-label="Link to the homework" prop:value=address />
            <button type="button" disabled=move || fragment().is_none() on:click=copy>
                "Copy the link"
            </button>
        </div>
        <p role="status" prop:textContent=move || status.get() />
        <div class="exam-row">
            <button type="button" on:click=move |_| open(exam, Page::Marks)>
                "Mark a class’s files"
            </button>
            <a class="exam-link" href=fragment target="_blank">"See it as a student"</a>
        </div>
        <small>{NO_PROOF}</small>
    }
}

/// Returns what to tell the teacher.
async fn copy_link(address: String) -> &'static str {
    if !browser::copy(address).await {
        "The browser did not allow that. Copy the link from the field."
    } else if site::is_public() {
        "Copied. Each student’s name decides their numbers."
    } else {
        "Copied. This page has no public address, so your students need a copy of it, too."
    }
}
