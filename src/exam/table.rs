//! A class's marks by student and by question, for the page and for a spreadsheet.

use super::Exam;
use super::class::{Problem, Submission};
use super::marking::{Mark, Row, Verdict, score};
use crate::markup::{self, Html, tag};
use explainer::csv::{self, Cell, Dialect};
use practice::{Exercise, url};

/// If a spreadsheet expects another of these than the file has, quotes protect only the first cell
/// of a line.
const SEPARATORS: [char; 3] = [',', ';', '\t'];

/// A link that opens a variant in a new tab, so that the table stays.
pub(super) fn to_variant(exercise: &Exercise, seed: u64) -> Html {
    markup::link(&link::write(&url::of_variant(exercise, seed))).attr("target", "_blank")
}

pub fn by_student(exam: &Exam, rows: &[Row]) -> Html {
    let numbers = exam.exercises.iter().zip(1..);
    let numbers = numbers.map(|(exercise, number)| {
        tag("th").attr("title", &exercise.title).text(&format!("{number}"))
    });
    let head = tag("tr")
        .children(["Student", "Right"].map(|words| tag("th").text(words)))
        .children(numbers);
    let line = |row: &Row| {
        let (right, marked) = score(&row.marks);
        let name = student_cell(&row.submission);
        let cells =
            exam.exercises.iter().zip(&row.marks).map(|(exercise, mark)| cell(exercise, mark));
        tag("tr").child(name).child(tag("td").text(&format!("{right} of {marked}"))).children(cells)
    };
    tag("table")
        .class("exam-marks")
        .child(tag("thead").child(head))
        .child(tag("tbody").children(rows.iter().map(line)))
}

fn student_cell(submission: &Submission) -> Html {
    let account = submission.account.as_ref().map(|account| {
        let typed = &submission.hand_in.name;
        let id = tag("small").text(&format!(" {}", account.id.in_words()));
        if typed.key() == submission.name().key() {
            id
        } else {
            id.text(&format!(", as “{}”", typed.as_str()))
        }
    });
    tag("th")
        .attr("scope", "row")
        .attr("title", &submission.file)
        .child(tag("bdi").text(submission.name().as_str()))
        .text(if submission.warnings.is_empty() { "" } else { "*" })
        .children(account)
}

fn cell(exercise: &Exercise, mark: &Mark) -> Html {
    let (verdict, sign) = match mark.verdict {
        Verdict::Right if mark.doubt.is_some() => ("right", "✓*"),
        Verdict::Right => ("right", "✓"),
        Verdict::Wrong if mark.doubt.is_some() => ("wrong", "✗*"),
        Verdict::Wrong => ("wrong", "✗"),
        Verdict::Blank => ("blank", "–"),
        Verdict::NotMarked(_) => ("none", "?"),
    };
    let words = mark.in_words();
    let link = to_variant(exercise, mark.seed)
        .attr("data-mark", verdict)
        .attr("title", &words)
        .label(&words);
    tag("td").child(link.text(sign).child(tag("small").text(&mark.given)))
}

pub fn by_question(exam: &Exam, rows: &[Row]) -> Html {
    let line = |(index, exercise): (usize, &Exercise)| {
        let marks: Vec<_> = rows.iter().filter_map(|row| row.marks.get(index)).collect();
        let is_unanswered = marks.iter().all(|mark| mark.verdict == Verdict::Blank);
        let (right, marked) = score(marks);
        let share =
            if is_unanswered { String::from("all blank") } else { format!("{right} of {marked}") };
        let bar = tag("progress")
            .attr("value", &right.to_string())
            .attr("max", &marked.max(1).to_string());
        tag("li")
            .child(tag("span").text(&format!("{}. {}", index + 1, exercise.title)))
            .child(bar.attr("aria-hidden", "true"))
            .child(tag("small").text(&share))
    };
    tag("ol").class("exam-shares bare").children(exam.exercises.iter().enumerate().map(line))
}

/// A row for each student, and then one for each file that does not count.
pub fn csv(exam: &Exam, rows: &[Row], uncounted: &[Problem], dialect: Dialect) -> String {
    let titles = exam.exercises.iter().map(|exercise| exercise.title.replace(SEPARATORS, ""));
    let titles = titles.zip(1..).map(|(title, number)| Cell::Name(format!("Q{number} {title}")));
    let headings = ["Student", "Right", "Out of"].map(|heading| Cell::Name(heading.into()));
    let mut head: Vec<_> = headings.into_iter().chain(titles).collect();
    let file_column = head.len();
    head.extend(["File", "Remark"].map(|heading| Cell::Name(heading.into())));
    let mut lines = vec![head];
    for row in rows {
        let (right, marked) = score(&row.marks);
        let mut cells = vec![
            Cell::Name(row.submission.name().as_str().into()),
            Cell::Value(right.to_string()),
            Cell::Value(marked.to_string()),
        ];
        cells.extend(row.marks.iter().map(|mark| Cell::Value(points(&mark.verdict).into())));
        cells.extend([untrusted_cell(&row.submission.file), untrusted_cell(&remark(row))]);
        lines.push(cells);
    }
    for problem in uncounted {
        let name = problem.account.as_ref().and_then(|account| account.name.as_ref());
        let mut cells = Vec::new();
        if let Some(name) = name {
            cells.push(Cell::Name(name.as_str().into()));
        }
        cells.resize_with(file_column, || Cell::Text(String::new()));
        cells.extend([
            untrusted_cell(&problem.file),
            untrusted_cell(&format!("Not counted: {}.", problem.why)),
        ]);
        lines.push(cells);
    }
    csv::write(&lines, dialect)
}

/// The warnings about a submission that counts.
fn remark(row: &Row) -> String {
    let mut sentences = row.submission.warnings.clone();
    for (index, mark) in row.marks.iter().enumerate() {
        if mark.doubt.is_some() || matches!(mark.verdict, Verdict::NotMarked(_)) {
            sentences.push(format!("Q{}. {}.", index + 1, mark.in_words()));
        }
    }
    sentences.join(" ")
}

/// Students choose their files' names, so this drops each separator after which a formula could
/// begin.
pub(super) fn untrusted_cell(text: &str) -> Cell {
    let mut safe = String::new();
    for (at, letter) in text.char_indices() {
        let after = &text[at + letter.len_utf8()..];
        let may_begin_formula =
            SEPARATORS.contains(&letter) && !after.trim_start().starts_with(char::is_alphanumeric);
        if !may_begin_formula {
            safe.push(letter);
        }
    }
    Cell::Text(safe)
}

fn points(verdict: &Verdict) -> &'static str {
    match verdict {
        Verdict::Right => "1",
        Verdict::Wrong => "0",
        Verdict::Blank => "",
        Verdict::NotMarked(_) => "not marked",
    }
}
