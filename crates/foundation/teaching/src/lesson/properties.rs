//! Parses the properties of a lesson's step, which are the list under its title:
//!
//! ```text
//! - Run: `#/rate-limiting?rate=3`
//! - Until: 2.75s
//! - Figure: `good` requests have passed
//! - Control: `rate=1..8` Requests a second
//! ```
//!
//! `docs/lessons.md` says what each property means.

use super::draft::DraftStep;
use super::{ArticleMode, Control, Fact, Picture, StepKind, StepMetadata, StepName};
use sim::{Micros, SECOND};

/// The property that refers to a step of a built-in lesson, in place of `Run`.
pub const BUILT_IN: &str = "Built-in step";
/// A list item with one of these names is a property wherever it is.
const NEVER_TEXT: &[&str] = &[
    "Run",
    "Until",
    "Figure",
    "Check",
    "Breaks",
    "Charts",
    "Parts",
    "Picture",
    "Control",
    "After an action",
    "Replay",
    "Notes",
    "Thumbnail",
    BUILT_IN,
];
/// Further properties, which count only in the list under a step's title. Anywhere
/// else, they are text, because lessons that users have stored may contain such lines.
const ONLY_IN_LIST: [&str; 11] = [
    "Slide",
    "Layout",
    "Not yet",
    "Article",
    "Guess",
    "Guess from",
    "Guess reply",
    "Name",
    "Row",
    "Column",
    "Fault",
];

/// Whether a property's value is prose, which may go on in the next line. `name` is in lower case.
pub fn may_wrap(name: &str) -> bool {
    matches!(name, "notes" | "slide" | "not yet" | "guess" | "guess reply")
}

/// Whether a list item with this name is a property wherever it is, and so is never text.
pub fn is_name(name: &str) -> bool {
    NEVER_TEXT.iter().any(|property| property.eq_ignore_ascii_case(name))
}

/// Applies the line `- name: value` to a step. `name` is in lower case.
pub fn set(step: &mut DraftStep, name: &str, value: &str) -> Result<(), String> {
    match name {
        "name" => {
            step.name = Some(StepName::read(value).ok_or("write a number from 1 to 99")?);
        }
        "run" => set_run(step, value)?,
        "built-in step" => set_reference(step, value)?,
        "layout" => step.kind = read_layout(step, value)?,
        "until" => step.until = read_time(value)?,
        "after an action" => step.after_action = Some(read_time(value)?),
        "figure" | "check" if step.fact != Fact::Auto => {
            return Err("a step shows a readout or a check, not both".into());
        }
        "figure" => step.fact = read_readout(value)?,
        "check" => step.fact = Fact::Check(value.trim_matches('`').into()),
        "breaks" => step.breaks = split_list(value),
        "charts" => step.charts = split_list(value),
        "parts" => step.parts = split_list(value),
        "picture" if value.eq_ignore_ascii_case("diagram") => step.picture = Picture::Diagram,
        "picture" => {
            let how = "write “Picture: diagram” for the second picture, or leave the line out";
            return Err(how.into());
        }
        "control" => {
            let (target, label) =
                key_and_rest(value).ok_or("write a setting or an action between ` signs")?;
            step.controls.push(Control { target: target.into(), label: label.into() });
        }
        _ => set_metadata(&mut step.metadata, name, value)?,
    }
    Ok(())
}

fn set_metadata(metadata: &mut StepMetadata, name: &str, value: &str) -> Result<(), String> {
    match name {
        "replay" => metadata.replay = value.into(),
        "notes" => append(&mut metadata.notes, "\n\n", value),
        "slide" => append(&mut metadata.slide, "\n", value),
        "thumbnail" => {
            let how =
                "write the left, top, right and bottom edges in per cent, such as 0 0 100 100";
            metadata.thumbnail = Some(read_edges(value).ok_or(how)?);
        }
        "not yet" => {
            let (condition, feedback) = key_and_rest(value).unwrap_or(("", value));
            if feedback.is_empty() {
                let how = "write what the reader is told, after the condition if there is one";
                return Err(how.into());
            }
            metadata.not_yet.push((condition.into(), feedback.into()));
        }
        "article" => {
            let mode =
                ArticleMode::ALL.into_iter().find(|mode| mode.word().eq_ignore_ascii_case(value));
            metadata.article_mode =
                mode.ok_or("write “Article: skip” or “Article: no question”")?;
        }
        "row" => metadata.table.rows.push(read_table_line(value)?),
        "column" => metadata.table.columns.push(read_table_line(value)?),
        "fault" => {
            if metadata.table.fault.replace(read_table_line(value)?).is_some() {
                return Err("a table has only one fault; remove the others".into());
            }
        }
        "guess" => metadata.guess = value.into(),
        "guess from" => metadata.guess_from = value.into(),
        "guess reply" => metadata.guess_reply = value.into(),
        _ => {
            let name = link::shorten(name);
            let properties = [NEVER_TEXT, &ONLY_IN_LIST].concat().join(", ");
            return Err(format!("a step has no line “{name}”: the lines are {properties}"));
        }
    }
    Ok(())
}

/// Applies `Run:`, whose value is a link, only the query of a link, or “none”.
fn set_run(step: &mut DraftStep, value: &str) -> Result<(), &'static str> {
    if value.eq_ignore_ascii_case("none") {
        step.kind = StepKind::Text;
        return Ok(());
    }

    let (topic, query) = topic_and_query(value);
    if !topic.is_empty() {
        step.topic = topic.into();
    } else if step.topic.is_empty() {
        return Err("this run names no topic; paste the whole link, such as `#/raft?servers=5`");
    }
    step.state = query.into();
    Ok(())
}

/// Applies `Built-in step:`, whose value is the link to that step.
fn set_reference(step: &mut DraftStep, value: &str) -> Result<(), &'static str> {
    let (topic, query) = topic_and_query(value);
    let (link, _complaints) = link::parse(&format!("#/?{query}"));
    if topic.is_empty() || link.lesson.is_none() {
        return Err("paste the link to one of our steps, such as `#/raft?lesson=elect.2`");
    }
    step.reference = link.lesson.map(|(slug, name)| (slug, StepName(name)));
    step.topic = topic.into();
    Ok(())
}

/// Reads `Layout:`, which only a slide without a run can have.
fn read_layout(step: &DraftStep, value: &str) -> Result<StepKind, &'static str> {
    match value.to_ascii_lowercase().as_str() {
        "title" if !step.has_run() => Ok(StepKind::Title),
        "text" if !step.has_run() => Ok(StepKind::Text),
        _ => Err("write “Layout: title” or “Layout: text” below the line “Run: none”"),
    }
}

/// Reads `Figure:`, whose value is a readout's key with an optional label, or “none”.
fn read_readout(value: &str) -> Result<Fact<String>, &'static str> {
    if value.eq_ignore_ascii_case("none") {
        return Ok(Fact::None);
    }
    match key_and_rest(value) {
        Some((key, "")) => Ok(Fact::Readout(key.into())),
        Some((key, label)) => Ok(Fact::Named(key.into(), label.into())),
        None => Err("write the readout’s name between ` signs, or “none”"),
    }
}

/// Reads `Row:`, `Column:` or `Fault:`.
fn read_table_line(value: &str) -> Result<(String, String), &'static str> {
    match key_and_rest(value) {
        Some((key, label)) if !label.is_empty() => Ok((key.into(), label.into())),
        _ => Err("write parameters or a readout between ` signs, and then a label"),
    }
}

/// Adds the value of a property that may be repeated.
fn append(text: &mut String, separator: &str, value: &str) {
    if !text.is_empty() {
        text.push_str(separator);
    }
    text.push_str(value);
}

/// Splits a link, which may be between backticks or angle brackets. The topic is empty if the value
/// is only a query.
fn topic_and_query(value: &str) -> (&str, &str) {
    let link = value.trim_matches(['`', '<', '>']);
    match link.split_once("#/") {
        Some((_site, fragment)) => fragment.split_once('?').unwrap_or((fragment, "")),
        None => ("", link),
    }
}

/// Splits "`key` some words".
pub fn key_and_rest(text: &str) -> Option<(&str, &str)> {
    let (key, rest) = text.strip_prefix('`')?.split_once('`')?;
    Some((key, rest.trim()))
}

/// The items of a list such as "`a`, `b`" or "a b".
fn split_list(list: &str) -> Vec<String> {
    list.split([',', ' ', '`']).filter(|item| !item.is_empty()).map(String::from).collect()
}

/// Reads a simulated time. Unlike in a link, its unit is required.
fn read_time(value: &str) -> Result<Micros, &'static str> {
    let has_unit = value.trim_end_matches('`').ends_with(char::is_alphabetic);
    match link::parse_moment(&value.replace([' ', '`'], ""), SECOND) {
        Some(moment) if has_unit => Ok(moment),
        _ => Err("write the moment with its unit, such as 2.5s or 300ms"),
    }
}

/// Reads the left, top, right and bottom edges of a crop, in per cent.
fn read_edges(value: &str) -> Option<[u8; 4]> {
    let numbers: Option<Vec<u8>> =
        split_list(value).iter().map(|number| number.parse().ok()).collect();
    let [left, top, right, bottom] = numbers?.try_into().ok()?;
    let is_valid = left < right && top < bottom && right.max(bottom) <= 100;
    is_valid.then_some([left, top, right, bottom])
}
