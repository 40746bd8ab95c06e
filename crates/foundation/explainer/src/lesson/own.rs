//! A teacher's own lesson: its limits, and how it travels in a link, as in
//! `#/raft?lesson=own.2&lesson-text=…`.

use super::draft::{Draft, Guesses, LineError};
use super::{Lesson, Own, parse};
use crate::Entry;
use link::Link;
use sim::decimal::grouped;

/// The part of a link that holds the Markdown, plain or `link::packed`.
pub const KEY: &str = "lesson-text";
/// The name of such a lesson in links.
pub const SLUG: &str = "own";

pub const MOST_BYTES: usize = 160_000;
pub const MOST_STEPS: usize = 80;
/// The answers have the keys 1 to 4, and a place on the screen for that many.
pub const MOST_CHOICES: usize = 4;
pub const MOST_CONTROLS: usize = 4;

/// Takes the lesson's Markdown out of a link. It may be packed.
pub fn take_text(link: &mut Link) -> Option<String> {
    let text = link.parts.iter().rfind(|(key, _)| key == KEY).map(|(_, text)| text.clone());
    link.parts.retain(|(key, _)| key != KEY);
    text
}

/// The link to a step of the lesson in `text`, counted from 0. It names no explainer, because the
/// step does.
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
        Ok(())
    } else {
        Err(format!(
            "a lesson may have {} bytes, and this one has {}; split it into two",
            grouped(MOST_BYTES as i64),
            grouped(bytes as i64)
        ))
    }
}

/// Everything that keeps a draft from being shown, as far as that can be known without running it.
pub fn faults(draft: &Draft, explainers: &[&str]) -> Vec<LineError> {
    let mut all = draft.unfinished();
    let around = super::faults_without_run(&[&draft.opening, &draft.recap, &draft.in_practice]);
    all.extend(around.into_iter().map(|why| (1, why)));
    if let Some(step) = draft.steps.get(MOST_STEPS) {
        all.push((
            step.line,
            format!("a lesson may have {MOST_STEPS} steps; begin another lesson here"),
        ));
    }
    for step in &draft.steps {
        if !step.has_run() {
            let of_text = super::faults_without_run(&[&step.text, &step.metadata.notes]);
            all.extend(of_text.into_iter().map(|why| (step.line, why)));
        } else if !explainers.contains(&&*step.topic) {
            let name = link::shorten(&step.topic);
            all.push((
                step.line,
                format!("there is no explainer “{name}”: there are {}", explainers.join(", ")),
            ));
        }
        if step.controls.len() > MOST_CONTROLS {
            all.push((
                step.line,
                format!("a step may have {MOST_CONTROLS} controls; remove the others"),
            ));
        }
        if let Some(choice) =
            step.question.as_ref().and_then(|question| question.choices.get(MOST_CHOICES))
        {
            all.push((
                choice.line,
                format!("a question may have {MOST_CHOICES} answers; remove this one"),
            ));
        }
    }
    all
}

/// Reads a finished lesson, or names its first mistake. A run that names no explainer is one of
/// `topic`. Load the lessons of the steps' explainers next, and call `resolve`.
pub fn read(text: &str, topic: &str, explainers: &[&str]) -> Result<Draft, LineError> {
    check_size(text.len()).map_err(|why| (1, why))?;
    let mut draft = parse(text, topic)?;
    lend_topics(&mut draft, explainers.first().copied().unwrap_or_default());
    faults(&draft, explainers).into_iter().next().map_or(Ok(draft), Err)
}

/// Gives each step without a run the explainer of the next one that has a run, or else of the last
/// one.
fn lend_topics(draft: &mut Draft, fallback: &str) {
    let mut topic = draft
        .steps
        .iter()
        .rfind(|step| step.has_run())
        .map_or(fallback, |step| &step.topic)
        .to_string();
    for step in draft.steps.iter_mut().rev() {
        if step.has_run() {
            topic.clone_from(&step.topic);
        } else {
            step.topic.clone_from(&topic);
        }
    }
}

/// Puts in the built-in steps to which a draft refers. `entries` are its explainers, with their
/// lessons.
pub fn resolve(mut draft: Draft, entries: &[&Entry]) -> Result<Draft, LineError> {
    for step in &mut draft.steps {
        *step = step.resolved(entries).map_err(|why| (step.line, why))?;
    }
    Ok(draft)
}

/// The lesson that `read` and `resolve` have made of `text`. It stays in memory until the program
/// ends.
pub fn publish(draft: Draft, text: &str, guesses: Guesses) -> Lesson {
    let packed = link::packed::pack(text).leak();
    let own = Own { author: draft.author.clone().leak(), text: text.to_string().leak(), packed };
    draft.publish("", SLUG, Some(own), guesses)
}
