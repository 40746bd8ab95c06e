//! The list under a step's title: its run, what it shows, and its controls.

use super::draft::DraftStep;
use super::{ArticleMode, Control, Fact, Picture, StepKind};
use sim::{Micros, SECOND};

/// The line that stands for one of our steps, in place of `Run`.
pub const BUILT_IN: &str = "Built-in step";
const NAMES: [&str; 16] = [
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
    "Follows",
    "Scenario",
    "Thumbnail",
    BUILT_IN,
];
/// How many of the names format 1 has.
const IN_FORMAT_1: usize = 8;
/// Names that count only in the list under a step's title. Elsewhere, a stored lesson may have “-
/// Article: …” as text.
const ONLY_IN_LIST: [&str; 8] =
    ["Slide", "Layout", "Not yet", "Article", "Guess", "Guess from", "Guess reply", "Retired"];

/// Whether the line has prose, which may go on in the next line.
pub fn may_wrap(name: &str) -> bool {
    matches!(name, "notes" | "slide" | "not yet" | "guess" | "guess reply")
}

pub fn is_name(name: &str) -> bool {
    NAMES.iter().any(|known| known.eq_ignore_ascii_case(name))
}

pub fn needs_format_2(name: &str) -> bool {
    NAMES[IN_FORMAT_1..].iter().chain(&ONLY_IN_LIST).any(|known| known.eq_ignore_ascii_case(name))
}

/// Applies a line of the list under a step's title.
pub fn set(step: &mut DraftStep, name: &str, value: &str) -> Result<(), String> {
    match name {
        "run" if value.eq_ignore_ascii_case("none") => step.kind = StepKind::Text,
        "built-in step" => {
            let how = "paste the link to one of our steps, such as `#/raft?lesson=elect.2`";
            let (topic, query) = topic_and_query(value.trim_matches(['`', '<', '>']));
            let (link, _) = link::parse(&format!("#/?{query}"));
            step.reference = Some(link.lesson.filter(|_| !topic.is_empty()).ok_or(how)?);
            step.topic = topic.into();
        }
        "run" => {
            let (topic, state) = topic_and_query(value.trim_matches(['`', '<', '>']));
            if !topic.is_empty() {
                step.topic = topic.into();
            } else if step.topic.is_empty() {
                return Err("this run names no explainer; paste the whole link, such as \
                            `#/raft?servers=5`"
                    .into());
            }
            step.state = state.into();
        }
        "until" => step.until = moment(value)?,
        "figure" | "check" if step.fact != Fact::Auto => {
            return Err("a step shows a readout or a check, not both".into());
        }
        "figure" if value.eq_ignore_ascii_case("none") => step.fact = Fact::None,
        "figure" => {
            step.fact = match key_and_rest(value)
                .ok_or("write the readout’s name between ` signs, or “none”")?
            {
                (key, "") => Fact::Readout(key.into()),
                (key, label) => Fact::Named(key.into(), label.into()),
            }
        }
        "check" => step.fact = Fact::Check(value.trim_matches('`').into()),
        "breaks" => step.breaks = keys(value),
        "charts" => step.charts = keys(value),
        "parts" => step.parts = keys(value),
        "picture" if value.eq_ignore_ascii_case("diagram") => step.picture = Picture::Diagram,
        "picture" => {
            return Err(
                "write “Picture: diagram” for the second picture, or leave the line out".into()
            );
        }
        "control" => {
            let (target, label) =
                key_and_rest(value).ok_or("write a setting or an action between ` signs")?;
            step.controls.push(Control { target: target.into(), label: label.into() });
        }
        "after an action" => step.after_action = Some(moment(value)?),
        "replay" => step.metadata.replay = value.into(),
        "notes" if step.metadata.notes.is_empty() => step.metadata.notes = value.into(),
        "notes" => step.metadata.notes.extend(["\n\n", value]),
        "slide" if step.metadata.slide.is_empty() => step.metadata.slide = value.into(),
        "slide" => step.metadata.slide.extend(["\n", value]),
        "layout" => {
            step.kind = match (step.has_run(), value.to_ascii_lowercase().as_str()) {
                (false, "title") => StepKind::Title,
                (false, "text") => StepKind::Text,
                _ => {
                    return Err("write “Layout: title” or “Layout: text” below the line “Run: \
                                none”"
                        .into());
                }
            }
        }
        "follows" => {
            step.metadata.follows = Some(value.parse().map_err(|_| "write the number of a step")?)
        }
        "scenario" => step.metadata.scenario = value.into(),
        "thumbnail" => {
            let how =
                "write the left, top, right and bottom edges in per cent, such as 0 0 100 100";
            step.metadata.thumbnail = Some(edges(value).ok_or(how)?);
        }
        "not yet" => {
            let (condition, words) = key_and_rest(value).unwrap_or(("", value));
            if words.is_empty() {
                return Err(
                    "write what the reader is told, after the condition if there is one".into()
                );
            }
            step.metadata.not_yet.push((condition.into(), words.into()));
        }
        "article" => {
            let article_mode = ArticleMode::ALL
                .into_iter()
                .find(|article_mode| article_mode.word().eq_ignore_ascii_case(value));
            step.metadata.article_mode =
                article_mode.ok_or("write “Article: skip” or “Article: no question”")?;
        }
        "retired" if value.eq_ignore_ascii_case("yes") => step.metadata.is_retired = true,
        "retired" => return Err("write “Retired: yes”, or remove the line".into()),
        "guess" => step.metadata.guess = value.into(),
        "guess from" => step.metadata.guess_from = value.into(),
        "guess reply" => step.metadata.guess_reply = value.into(),
        _ => {
            let known = [&NAMES[..], &ONLY_IN_LIST].concat().join(", ");
            return Err(format!(
                "a step has no line “{}”: the lines are {known}",
                link::shorten(name)
            ));
        }
    }
    Ok(())
}

/// A run may be given as a whole link. If it is not, its explainer is empty.
fn topic_and_query(run: &str) -> (&str, &str) {
    match run.split_once("#/") {
        Some((_, link)) => link.split_once('?').unwrap_or((link, "")),
        None => ("", run),
    }
}

/// Splits "`key` some words".
pub fn key_and_rest(text: &str) -> Option<(&str, &str)> {
    let (key, rest) = text.strip_prefix('`')?.split_once('`')?;
    Some((key, rest.trim()))
}

fn keys(list: &str) -> Vec<String> {
    list.split([',', ' ', '`']).filter(|key| !key.is_empty()).map(String::from).collect()
}

fn moment(value: &str) -> Result<Micros, &'static str> {
    let has_unit = value.trim_end_matches('`').ends_with(char::is_alphabetic);
    match link::parse_moment(&value.replace([' ', '`'], ""), SECOND) {
        Some(moment) if has_unit => Ok(moment),
        _ => Err("write the moment with its unit, such as 2.5s or 300ms"),
    }
}

fn edges(value: &str) -> Option<[u8; 4]> {
    let numbers: Option<Vec<u8>> = keys(value).iter().map(|number| number.parse().ok()).collect();
    let edges @ [left, top, right, bottom] = numbers?.try_into().ok()?;
    (left < right && top < bottom && right.max(bottom) <= 100).then_some(edges)
}
