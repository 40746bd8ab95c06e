//! The page on which a teacher marks homework. They drop the students' files on it, and it shows a
//! summary, the files that need attention, and tables by question and by student.

use super::gradebook::GradebookExport;
use super::job::{Computed, Job};
use super::{Alert, BackLink, Head, NO_PROOF, save};
use crate::exam::account::Platform;
use crate::exam::class::{Class, Problem, system_files};
use crate::exam::marking::{Mark, Row, score};
use crate::exam::received::MOST_FILES;
use crate::exam::{Exam, Page, archive, gradebook, table};
use crate::web::dom::hosting::{self, Reload};
use crate::web::dom::markup::markup;
use crate::web::dom::signal::State;
use crate::web::state::arrival::open_anew;
use crate::web::state::received::{erase_received, received, would_reload_lose_received};
use crate::web::tools::authoring::dropping::{FileButton, FolderButton};
use explainer::csv::Dialect;
use explainer::words::{bytes, count};
use leptos::prelude::*;
use std::rc::Rc;

const PRIVACY: &str =
    "Nothing is uploaded. The marks stay in this tab until you erase them or close it.";
const NOT_KEPT: &str =
    "this browser cannot keep these marks over a reload. Save them as CSV before you leave";
const LEGEND: &str =
    "✓ right, ✗ wrong, – not answered, ? not marked. Each cell opens that student’s question.";
const ABOUT_DOUBTS: &str =
    "These marks count as shown, also in the files that you save. They have a * in the table.";

pub struct ClassMarks {
    pub exam: Exam,
    /// One for each student.
    pub rows: Vec<Row>,
    /// The files that have no row.
    uncounted: Vec<Problem>,
    /// Those files, and also ignored system files and answers that could not be marked.
    problems: Vec<Problem>,
}

#[component]
pub fn MarksPage(exam: Exam) -> impl IntoView {
    let href = exam.fragment(Page::Choice);
    let head = view! {
        <Head kicker="Marks" title=exam.heading()>
            <div class="exam-row">
                <BackLink href />
            </div>
        </Head>
    };
    let files = received(&exam.homework());
    if files.is_empty() {
        return view! { {head} <DropZone /> }.into_any();
    }
    if would_reload_lose_received() {
        hosting::before_reload(|| Reload::WouldLoseData);
    }
    let class = Rc::new(Class::of(&exam, &files));
    let ignored = system_files(&files);
    let total = class.counted.len() * exam.exercises.len();
    let work = move |job| mark_all(job, class.clone(), ignored.clone());
    view! {
        <div class="exam-results">
            {head}
            <Computed exam total work let:marks>
                <Results marks=Rc::new(marks) />
            </Computed>
        </div>
    }
    .into_any()
}

#[component]
fn DropZone() -> impl IntoView {
    let limits = format!(
        "Up to {}, and {} for a zip file.",
        count(MOST_FILES, "file"),
        bytes(archive::MOST_BYTES)
    );
    view! {
        <div class="exam-drop">
            <p class="exam-lead">
                "Drop the zip file from Moodle or Canvas here, a folder, or single files."
            </p>
            <div class="exam-row">
                <FileButton label="Choose a zip or files" />
                <FolderButton label="Choose a folder" />
            </div>
            <small>{format!("{limits} {PRIVACY}")}</small>
        </div>
    }
}

async fn mark_all(
    job: Job,
    class: Rc<Class>,
    ignored: Option<Problem>,
) -> Result<ClassMarks, String> {
    let uncounted = class.uncounted();
    let mut problems = uncounted.clone();
    problems.extend(ignored);
    let mut rows = Vec::new();
    for submission in &class.counted {
        let hand_in = &submission.hand_in;
        let mut row = Row { submission: submission.clone(), marks: Vec::new() };
        for (runnable, reply) in job.runnables.iter().zip(&hand_in.replies) {
            job.step().await;
            row.marks.push(Mark::of(job.exam.seed, runnable, &hand_in.name, reply));
        }
        problems.extend(row.problems());
        rows.push(row);
    }
    Ok(ClassMarks { exam: job.exam, rows, uncounted, problems })
}

#[component]
fn Results(marks: Rc<ClassMarks>) -> impl IntoView {
    let doubts: Vec<_> = marks.rows.iter().filter_map(doubt).collect();
    let problems = marks.problems.clone();
    view! {
        <Summary marks=marks.clone() />
        {would_reload_lose_received().then(|| view! { <Alert why=NOT_KEPT /> })}
        {(!problems.is_empty()).then(|| view! { <Problems problems /> })}
        {(!doubts.is_empty()).then(|| view! { <Doubts doubts /> })}
        {(!marks.rows.is_empty()).then(|| view! { <Tables marks /> })}
        <section>
            <small>{format!("{NO_PROOF} {PRIVACY}")}</small>
        </section>
    }
}

/// Lists what was not counted. A file that belongs to other homework has a link to mark that.
#[component]
fn Problems(problems: Vec<Problem>) -> impl IntoView {
    let mark_other =
        |link| view! { <a class="exam-link" href=Page::Marks.fragment(link)>"Mark that one"</a> };
    let item = |Problem { file, why, other_homework, .. }| {
        view! {
            <li>
                <bdi>{file}</bdi>
                {format!(": {why}. ")}
                {other_homework.map(mark_other)}
            </li>
        }
    };
    view! {
        <section>
            <h2 class="kicker exam-rule">"Not counted"</h2>
            <ul class="exam-problems bare">{problems.into_iter().map(item).collect_view()}</ul>
        </section>
    }
}

/// What the teacher should check about one student.
struct Doubt {
    student: String,
    why: String,
}

fn doubt(row: &Row) -> Option<Doubt> {
    let why = row.doubts().join(" ");
    if why.is_empty() { None } else { Some(Doubt { student: row.submission.student(), why }) }
}

#[component]
fn Doubts(doubts: Vec<Doubt>) -> impl IntoView {
    let item = |Doubt { student, why }| {
        view! {
            <li>
                <bdi>{student}</bdi>
                {format!(": {why}")}
            </li>
        }
    };
    view! {
        <section class="exam-doubts">
            <h2 class="kicker exam-rule">"Please check"</h2>
            <small>{ABOUT_DOUBTS}</small>
            <ul class="exam-problems bare">{doubts.into_iter().map(item).collect_view()}</ul>
        </section>
    }
}

#[component]
fn Tables(marks: Rc<ClassMarks>) -> impl IntoView {
    view! {
        <section>
            <h2 class="kicker exam-rule">"By question"</h2>
            {markup(table::by_question(&marks.exam, &marks.rows), |_| ())}
        </section>
        <section>
            <h2 class="kicker exam-rule">"By student"</h2>
            <small>{LEGEND}</small>
            <div class="exam-scroll">
                {markup(table::by_student(&marks.exam, &marks.rows), |_| ())}
            </div>
        </section>
    }
}

/// The class's overall score, and the buttons that save, add to or erase the marks.
#[component]
fn Summary(marks: Rc<ClassMarks>) -> impl IntoView {
    let (right, marked) = score(marks.rows.iter().flat_map(|row| &row.marks));
    let rounded_percent = (100 * right + marked / 2).checked_div(marked);
    let title = match rounded_percent {
        Some(percent) => format!("{}, {percent}% right", count(marks.rows.len(), "student")),
        None => "Nothing to mark".into(),
    };
    let status = State::new(String::new());
    let here = marks.exam.fragment(Page::Marks);
    let erase = move |_| {
        erase_received();
        open_anew(&here, None);
    };
    // A gradebook is offered for each platform that some of the files came from.
    let has_students = |platform: &Platform| {
        marks.rows.iter().any(|row| gradebook::id_of(row, *platform).is_some())
    };
    let export = |platform| view! { <GradebookExport platform marks=marks.clone() /> };
    let gradebooks = Platform::ALL.into_iter().filter(has_students).map(export).collect_view();
    view! {
        <div class="exam-card">
            <h2>{title}</h2>
            {(!marks.rows.is_empty()).then(|| view! { <CsvButtons marks status /> })}
            <div class="exam-row">
                <FileButton label="Add files" />
                <FolderButton label="Add a folder" />
                <button type="button" class="linkish" on:click=erase>"Erase these marks"</button>
            </div>
            <p role="status" prop:textContent=move || status.get() />
            {gradebooks}
        </div>
    }
}

#[component]
fn CsvButtons(marks: Rc<ClassMarks>, status: State<String>) -> impl IntoView {
    let save_as = |dialect: Dialect| {
        let marks = marks.clone();
        move |_| {
            let csv = table::csv(&marks.exam, &marks.rows, &marks.uncounted, dialect);
            status.set(save(marks.exam.heading(), "-marks.csv", "text/csv", csv.as_bytes()));
        }
    };
    view! {
        <div class="exam-row">
            <button type="button" class="primary" on:click=save_as(Dialect::Comma)>
                "Save as CSV"
            </button>
            <button type="button" on:click=save_as(Dialect::Semicolon)>
                "CSV with semicolons"
            </button>
        </div>
    }
}
