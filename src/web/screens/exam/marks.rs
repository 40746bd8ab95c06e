//! The marks of the files that a teacher has dropped.

use super::job::{Job, Show, computed};
use super::{NO_PROOF, alert, anchor, back_to, head, save};
use crate::exam::marking::{Mark, Problem, Row, score, sort_out, system_files};
use crate::exam::received::MOST_FILES;
use crate::exam::{Exam, Page, archive, table};
use crate::web::dom::hosting::{self, Reload};
use crate::web::dom::signal::State;
use crate::web::dom::ui::{El, built, button, div, el, p};
use crate::web::state::arrival::go_and;
use crate::web::state::homework::{erase_received, received, would_reload_lose_received};
use crate::web::tools::authoring::dropping::{file_button, folder_button};
use explainer::csv::Dialect;
use explainer::words::{bytes, count};

const PRIVACY: &str = "Nothing is uploaded. The marks stay in this tab until you erase them or close it.";
const NOT_KEPT: &str = "this browser cannot keep these marks over a reload. Save them as CSV before you leave";
const LEGEND: &str = "✓ right, ✗ wrong, – not answered, ? not marked. Each cell opens that student’s question.";
const ABOUT_DOUBTS: &str = "Earlier versions of the homework page did not ask what a point or a comma means, and a \
                            corrected model can give another answer. These marks count as shown, and have a * in the table.";

pub fn page(exam: Exam) -> Vec<El> {
    let head = head("Marks", exam.heading()).child(div("exam-row").child(back_to(&exam)));
    let files = received();
    if files.is_empty() {
        return vec![head, drop_place()];
    }
    if would_reload_lose_received() {
        hosting::before_reload(|| Reload::WouldLoseData);
    }
    let total = sort_out(&exam, &files).0.len() * exam.exercises.len();
    vec![div("exam-results").child([head, computed(exam, total, |job| Box::pin(mark_all(job)))])]
}

fn drop_place() -> El {
    let limits = format!("Up to {}, and {} for a zip file.", count(MOST_FILES, "file"), bytes(archive::MOST_BYTES));
    div("exam-drop").child([
        p("Drop the zip file from Moodle or Canvas here, a folder, or single files.").class("exam-lead"),
        div("exam-row").child([file_button("Choose a zip or files"), folder_button("Choose a folder")]),
        el("small").text(&[&limits, " ", PRIVACY].concat()),
    ])
}

async fn mark_all(job: Job) -> Result<Show, String> {
    let files = received();
    let (counting, uncounted) = sort_out(&job.exam, &files);
    let mut problems = uncounted.clone();
    problems.extend(system_files(&files));
    let mut rows = Vec::new();
    for (file, hand_in) in counting {
        let mut row = Row { file: file.into(), name: hand_in.name.clone(), marks: Vec::new() };
        for (runnable, reply) in job.runnables.iter().zip(&hand_in.replies) {
            job.step().await?;
            row.marks.push(Mark::of(job.exam.seed, runnable, &hand_in.name, reply));
        }
        problems.extend(row.problems());
        rows.push(row);
    }
    Ok(Box::new(move || results(&job.exam, &rows, &uncounted, &problems)))
}

fn results(exam: &Exam, rows: &[Row], uncounted: &[Problem], problems: &[Problem]) -> Vec<El> {
    let part = |title: &str| el("section").child(el("h2").class("kicker exam-rule").text(title));
    let mut all = vec![summary(exam, rows, uncounted)];
    if would_reload_lose_received() {
        all.push(alert(NOT_KEPT));
    }
    if !problems.is_empty() {
        all.push(part("Not counted").child(el("ul").class("exam-problems bare").child(problems.iter().map(problem))));
    }
    let doubts = Vec::from_iter(rows.iter().flat_map(doubts));
    if !doubts.is_empty() {
        all.push(
            part("Please check")
                .child([el("small").text(ABOUT_DOUBTS), el("ul").class("exam-problems bare").child(doubts)]),
        );
    }
    if !rows.is_empty() {
        let students = div("exam-scroll").child(built(table::by_student(exam, rows)));
        all.push(part("By question").child(built(table::by_question(exam, rows))));
        all.push(part("By student").child([el("small").text(LEGEND), students]));
    }
    all.push(el("section").child(el("small").text(&[NO_PROOF, " ", PRIVACY].concat())));
    all
}

fn doubts(row: &Row) -> impl Iterator<Item = El> {
    row.marks.iter().zip(1..).filter(|(mark, _)| mark.doubt.is_some()).map(|(mark, number)| {
        el("li").child(el("bdi").text(row.name.as_str())).text(&format!(", question {number}. {}.", mark.in_words()))
    })
}

fn problem(problem: &Problem) -> El {
    let other = problem.other_homework.clone().map(|link| anchor("Mark that one", &Page::Marks.fragment(link)));
    el("li").child(el("bdi").text(&problem.file)).text(&format!(": {}. ", problem.why)).child(other)
}

fn summary(exam: &Exam, rows: &[Row], uncounted: &[Problem]) -> El {
    let (right, marked) = score(rows.iter().flat_map(|row| &row.marks));
    let title = match (100 * right + marked / 2).checked_div(marked) {
        Some(percent) => format!("{}, {percent}% right", count(rows.len(), "student")),
        None => "Nothing to mark".into(),
    };
    let status = State::new(String::new());
    let offer = |label: &str, dialect: Dialect| {
        let (title, csv) = (exam.heading().to_string(), table::csv(exam, rows, uncounted, dialect));
        button(label, move || _ = status.set(save(&title, "-marks.csv", "text/csv", csv.as_bytes())))
    };
    let files =
        [offer("Save as CSV", Dialect::Comma).class("primary"), offer("CSV with semicolons", Dialect::Semicolon)];
    let here = exam.fragment(Page::Marks);
    let erase = button("Erase these marks", move || {
        erase_received();
        go_and(&here, None);
    });
    div("exam-card")
        .child(el("h2").text(&title))
        .child((!rows.is_empty()).then(|| div("exam-row").child(files)))
        .child(div("exam-row").child([file_button("Add files"), folder_button("Add a folder"), erase.class("linkish")]))
        .child(p("").attr("role", "status").text(move || status.get()))
}
