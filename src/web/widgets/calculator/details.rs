//! The text below a calculator's editor: a line's step-by-step calculation, and the errors.
//!
//! The editor's content is a `Page`: the text, and a `Note` for each line with its result or error.

use super::editor::use_editor;
use crate::web::dom::remount::Remount;
use crate::web::state::use_page;
use explainer::page::Piece;
use explainer::{Note, Page, PlainPlayer};
use leptos::either::Either;
use leptos::prelude::*;

/// The maximum number of errors listed below the editor. Later errors usually follow from the first
/// few.
const MAX_ERRORS: usize = 3;

#[derive(Clone, PartialEq)]
enum Paragraph {
    Calculation(Vec<Piece>),
    Result { name: String, value: String, estimates: String },
    Plain(String),
    Soft(String),
    Caveat(String),
    Error(String),
}

#[component]
pub fn Details(class: &'static str) -> impl IntoView {
    let page = use_page();
    let editor = use_editor();
    // The paragraphs are rebuilt only when these inputs change. They include the results of other
    // lines, but not their ranges, which change with every random sample.
    let inputs = Memo::new(move |_| {
        let content = editor.content();
        let selected = editor.selected_line().map(|line| (line, content.notes.get(line).cloned()));
        let results: Vec<_> =
            content.notes.iter().map(|note| (note.result.clone(), note.error.clone())).collect();
        (selected, content.text.clone(), results)
    });
    let paragraphs = Memo::new(move |_| {
        let line = inputs.with(|(selected, ..)| selected.as_ref().map(|(line, _)| *line));
        let content = untrack(|| editor.content());
        page.with_untracked(|state| details(state.edited_run(), &content, line))
    });
    view! {
        <div class=class aria-live="polite">
            <Paragraphs paragraphs />
        </div>
    }
}

/// The errors and warnings of all lines.
#[component]
pub fn Problems() -> impl IntoView {
    let editor = use_editor();
    let paragraphs = Memo::new(move |_| problems(&editor.content()));
    view! {
        <div class="pad-problems">
            <Paragraphs paragraphs />
        </div>
    }
}

#[component]
fn Paragraphs(paragraphs: Memo<Vec<Paragraph>>) -> impl IntoView {
    let piece = |Piece { text, struck }| {
        if struck {
            Either::Left(view! { <s>{text}</s> })
        } else {
            Either::Right(view! { <span>{text}</span> })
        }
    };
    let paragraph = move |paragraph| match paragraph {
        Paragraph::Calculation(pieces) => {
            view! { <p class="whiteboard">{pieces.into_iter().map(piece).collect_view()}</p> }
                .into_any()
        }
        Paragraph::Result { name, value, estimates } => {
            view! { <p>{name + ": "} <b>{value}</b> {estimates}</p> }.into_any()
        }
        Paragraph::Plain(text) => view! { <p>{text}</p> }.into_any(),
        Paragraph::Soft(text) => view! { <p class="soft">{text}</p> }.into_any(),
        Paragraph::Caveat(text) => view! { <p class="caveat">{text}</p> }.into_any(),
        Paragraph::Error(text) => view! { <p class="wrong">{text}</p> }.into_any(),
    };
    view! {
        <Remount on=paragraphs let:shown>{shown.into_iter().map(paragraph).collect_view()}</Remount>
    }
}

/// The selected line's calculation or error. Without a selection: an example, and errors or a hint.
fn details(run: &dyn PlainPlayer, content: &Page, selected_line: Option<usize>) -> Vec<Paragraph> {
    let Some(line) = selected_line else {
        return [example(run, content), errors_or_hint(content)].concat();
    };
    let text = line_text(content, line);
    match content.notes.get(line) {
        Some(note) if note.error.is_some() => calculation(text, note.clone()),
        Some(_) => run.line_details(line).map(|note| calculation(text, note)).unwrap_or_default(),
        None => example(run, content),
    }
}

fn line_text(content: &Page, line: usize) -> &str {
    content.text.split('\n').nth(line).unwrap_or_default()
}

/// The calculation of the line with the latest event, or else of the last line with a result.
fn example(run: &dyn PlainPlayer, content: &Page) -> Vec<Paragraph> {
    let subject = run.events().last().and_then(|event| event.subject);
    let latest = content.notes.iter().position(|note| subject.is_some() && note.subject == subject);
    let from_last_line = (0..content.notes.len()).rev();

    for line in latest.into_iter().chain(from_last_line) {
        if !content.notes[line].result.is_empty()
            && let Some(note) = run.line_details(line)
            && note.working.len() > 1
        {
            // Only the calculation and its result, without comments and warnings.
            let mut paragraphs = calculation(line_text(content, line), note);
            paragraphs.truncate(2);
            return paragraphs;
        }
    }
    Vec::new()
}

fn errors_or_hint(content: &Page) -> Vec<Paragraph> {
    let errors = errors(content);
    if errors.is_empty() { vec![Paragraph::Soft(content.hint.into())] } else { errors }
}

fn problems(content: &Page) -> Vec<Paragraph> {
    let warning = |(index, note): (usize, &Note)| {
        Some(format!("Line {}: {}", index + 1, note.doubt.as_ref()?))
    };
    let warnings = content.notes.iter().enumerate().filter_map(warning).map(Paragraph::Plain);
    errors(content).into_iter().chain(warnings).collect()
}

/// Errors are repeated here in full, because there may be no room for them beside the line.
fn errors(content: &Page) -> Vec<Paragraph> {
    let error = |(index, note): (usize, &Note)| {
        // An ambiguous line gets a question instead.
        if note.clarification.is_some() {
            return None;
        }
        let fault = note.error.as_ref()?;
        Some(format!("Line {}: {}", index + 1, fault.why))
    };
    let mut errors: Vec<_> = content.notes.iter().enumerate().filter_map(error).collect();
    if errors.len() > MAX_ERRORS {
        let more = errors.len() - MAX_ERRORS;
        errors.truncate(MAX_ERRORS);
        errors.push(format!("Lines with further errors: {more}."));
    }
    errors.into_iter().map(Paragraph::Error).collect()
}

/// A line's step-by-step calculation, with its comment and warnings.
fn calculation(text: &str, note: Note) -> Vec<Paragraph> {
    if let Some(fault) = note.error {
        return vec![Paragraph::Error(fault.why)];
    }
    let (text, remark) = text.split_once('#').unwrap_or((text, ""));
    let mut paragraphs = Vec::new();
    if !note.working.is_empty() {
        paragraphs.push(Paragraph::Calculation(note.working));
    }
    if !note.result.is_empty() {
        let name = text.split(['=', ':']).next().unwrap_or_default().trim().into();
        let mut estimates = String::new();
        for estimate in [&note.rough, &note.range] {
            if !estimate.is_empty() {
                estimates.push_str(", ");
                estimates.push_str(estimate);
            }
        }
        paragraphs.push(Paragraph::Result { name, value: note.result, estimates });
    }
    let role = if note.role.is_empty() { String::new() } else { format!("Role: {}. ", note.role) };
    for comment in [role + &note.reading, remark.trim().into()] {
        if !comment.is_empty() {
            paragraphs.push(Paragraph::Soft(comment));
        }
    }
    paragraphs.extend(note.doubt.map(Paragraph::Caveat));
    paragraphs
}
