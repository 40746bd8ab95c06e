//! A lesson that a teacher has written, as opposed to a built-in one. There is no server to store
//! it, so its Markdown is a parameter of its link: `#/raft?lesson=own.2&lesson-text=…`.
//!
//! Opening such a lesson takes three calls: [`read`] parses it and checks its limits, [`resolve`]
//! fills in the built-in steps to which it refers, and [`publish`] makes the final `Lesson`.

use super::draft::{Draft, DraftStep, Guesses, LineError};
use super::{Lesson, Own, StepName, parse};
use explainer::Entry;
use link::Link;
use sim::decimal::grouped;

/// The link's parameter that holds the Markdown, plain or compressed by `link::packed`.
pub const KEY: &str = "lesson-text";
/// The name of such a lesson in links.
pub const SLUG: &str = "own";

pub const MOST_BYTES: usize = 160_000;
pub const MOST_STEPS: usize = 80;
/// Answers are chosen with the keyboard's keys 1 to 4, and the screen has room for that many.
pub const MOST_CHOICES: usize = 4;
pub const MOST_CONTROLS: usize = 4;
/// In a step's table of alternatives.
pub const MOST_ROWS: usize = 8;
pub const MOST_COLUMNS: usize = 4;

/// Takes the lesson's Markdown out of a link. It may be packed.
pub fn take_text(link: &mut Link) -> Option<String> {
    let text = link.parts.iter().rfind(|(key, _)| key == KEY).map(|(_, text)| text.clone());
    link.parts.retain(|(key, _)| key != KEY);
    text
}

/// The link to a step of the lesson in `text`, counted from 0. It names no topic, because the step
/// does.
pub fn link(text: &str, step: usize) -> Link {
    Link {
        parts: vec![(KEY.into(), text.into())],
        lesson: Some((SLUG.into(), step + 1)),
        ..Link::default()
    }
}

/// Refuses a text that is too long to be a lesson.
pub fn check_size(bytes: usize) -> Result<(), String> {
    if bytes <= MOST_BYTES {
        return Ok(());
    }
    let limit = grouped(MOST_BYTES as i64);
    let size = grouped(bytes as i64);
    Err(format!("a lesson may have {limit} bytes, and this one has {size}; split it into two"))
}

/// Everything that keeps a draft from being shown, as far as that can be known without running it.
/// `explainers` are the slugs of the topics that exist.
pub fn faults(draft: &Draft, explainers: &[&str]) -> Vec<LineError> {
    let mut errors = draft.unfinished();
    for why in super::faults_without_run(&[&draft.opening, &draft.recap, &draft.in_practice]) {
        errors.push((1, why));
    }
    if let Some(first_excess) = draft.steps.get(MOST_STEPS) {
        let why = format!("a lesson may have {MOST_STEPS} steps; begin another lesson here");
        errors.push((first_excess.line, why));
    }
    for step in &draft.steps {
        errors.extend(faults_of_step(step, explainers));
    }
    errors
}

fn faults_of_step(step: &DraftStep, explainers: &[&str]) -> Vec<LineError> {
    let mut errors = Vec::new();
    if !step.has_run() {
        for why in super::faults_without_run(&[&step.text, &step.metadata.notes]) {
            errors.push((step.line, why));
        }
    } else if step.reference.is_none() && !explainers.contains(&step.topic.as_str()) {
        let name = link::shorten(&step.topic);
        let why = format!("there is no topic “{name}”: there are {}", explainers.join(", "));
        errors.push((step.line, why));
    }

    if step.controls.len() > MOST_CONTROLS {
        let why = format!("a step may have {MOST_CONTROLS} controls; remove the others");
        errors.push((step.line, why));
    }
    if let Some(question) = &step.question
        && let Some(first_excess) = question.choices.get(MOST_CHOICES)
    {
        let why = format!("a question may have {MOST_CHOICES} answers; remove this one");
        errors.push((first_excess.line, why));
    }
    errors
}

/// Reads a finished lesson, or names its first mistake. A run that names no topic is one of
/// `topic`. Next, load the built-in lessons of the steps' topics, and call `resolve`.
pub fn read(text: &str, topic: &str, explainers: &[&str]) -> Result<Draft, LineError> {
    check_size(text.len()).map_err(|why| (1, why))?;
    let mut draft = parse(text, topic)?;
    assign_topics_to_slides(&mut draft, explainers.first().copied().unwrap_or_default());
    match faults(&draft, explainers).into_iter().next() {
        Some(error) => Err(error),
        None => Ok(draft),
    }
}

/// The page always has some run loaded, so a slide without a run needs a topic, too. It gets the
/// topic of the next step with a run, or else of the last such step, or else `fallback`.
fn assign_topics_to_slides(draft: &mut Draft, fallback: &str) {
    let last_with_run = draft.steps.iter().rfind(|step| step.has_run());
    let mut topic = last_with_run.map_or(fallback, |step| &step.topic).to_string();
    for step in draft.steps.iter_mut().rev() {
        if step.has_run() {
            topic.clone_from(&step.topic);
        } else {
            step.topic.clone_from(&topic);
        }
    }
}

/// Fills in the built-in steps to which a draft refers. `entries` are its topics, with their
/// lessons loaded. A slide whose step does not exist says so, and the others are not affected.
pub fn resolve(mut draft: Draft, entries: &[&Entry]) -> Draft {
    for step in &mut draft.steps {
        *step = step.resolved_or_notice(entries);

        // The page needs a run behind a text slide too, even if the missing step's topic is unknown.
        let has_topic = entries.iter().any(|entry| entry.meta.slug == step.topic);
        if !has_topic && let Some(entry) = entries.first() {
            step.topic = entry.meta.slug.into();
        }
    }
    draft
}

/// The lesson that `read` and `resolve` have made of `text`. It stays in memory until the program
/// ends.
pub fn publish(mut draft: Draft, text: &str, guesses: Guesses) -> Lesson {
    for (step, position) in draft.steps.iter_mut().zip(1..) {
        step.name = Some(StepName(position));
    }
    let packed = link::packed::pack(text).leak();
    let own = Own { author: draft.author.clone().leak(), text: text.to_string().leak(), packed };
    draft.publish("", SLUG, Some(own), guesses)
}
