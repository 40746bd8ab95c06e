//! Loads a lesson that a teacher has written, with the topics and built-in steps that it refers to.

use super::{load_glossary, topics};
use crate::learning::writing;
use crate::state::OwnLesson;
use explainer::Entry;
use leptos::task::spawn_local;
use link::Complaint;
use std::cell::RefCell;
use teaching::lesson::draft::{Draft, DraftStep, Guesses, LineError};
use teaching::lesson::{self, StepKind, StepRun, own};
use teaching::{Lesson, Step};

pub enum Failure {
    Mistake(LineError),
    /// One of the site's files could not be loaded.
    Missing,
}

/// Reads a lesson's Markdown, and loads the topics of its steps. `topic` is the default for steps
/// that name none, and may be empty.
pub async fn load(text: &str, topic: &str) -> Result<OwnLesson, Failure> {
    // Without the glossary, the lesson opens too, and its terms are not checked.
    if text.contains("](term:") {
        let _ = load_glossary().await;
    }
    let draft = own::read(text, topic, &topics::slugs()).map_err(Failure::Mistake)?;
    // The text goes into the links of all steps, and those name different topics. So if it relies
    // on the default topic, it is rewritten to name its topics itself.
    let text = if lesson::parse(text, "").is_ok() { text.into() } else { lesson::write(&draft) };
    let mut cards: Vec<_> = topics::CARDS
        .iter()
        .filter(|card| draft.steps.iter().any(|step| step.topic == card.slug))
        .collect();
    // The page needs some run, even if every slide refers to a topic that does not exist.
    if cards.is_empty() {
        cards.extend(topics::CARDS.first());
    }
    // Start all downloads now, so that they run in parallel.
    for &card in &cards {
        spawn_local(async move { drop(card.load_whole().await) });
    }
    let mut entries = Vec::new();
    for card in cards {
        let entry = card.load_with_lessons().await.ok_or(Failure::Missing)?;
        let mut steps = draft.steps.iter().filter(|step| step.topic == card.slug);
        if steps.any(|step| writing::needs_archive(step, entry)) {
            card.load_archive().await.ok_or(Failure::Missing)?;
        }
        entries.push(entry);
    }
    let draft = writing::resolve(draft, &entries);
    let guess_of = |slug: &str| (entries.iter().find(|entry| entry.meta.slug == slug)?.guess)();
    let lesson = intern(draft, &text, &guess_of);
    Ok(OwnLesson { lesson, entries, faults: mistakes_in_step })
}

/// Turns a draft into a `'static` lesson. That leaks its memory, so the lesson is reused when the
/// same text is loaded again.
fn intern(draft: Draft, text: &str, guesses: Guesses) -> &'static Lesson {
    thread_local! {
        static PUBLISHED: RefCell<Vec<&'static Lesson>> = const { RefCell::new(Vec::new()) };
    }
    PUBLISHED.with_borrow_mut(|published| {
        let existing =
            published.iter().copied().find(|lesson| lesson.own.is_some_and(|own| own.text == text));
        existing.unwrap_or_else(|| {
            let lesson = &*Box::leak(Box::new(own::publish(draft, text, guesses)));
            published.push(lesson);
            lesson
        })
    })
}

/// Simulates a step's run, and lists the mistakes that this reveals in the step.
fn mistakes_in_step(entry: &Entry, step: &Step) -> Vec<Complaint> {
    if step.kind != StepKind::Run {
        return Vec::new();
    }
    let draft = DraftStep::from(step);
    let part = format!("The lesson’s line {}", step.line);
    StepRun::new(entry, &draft)
        .faults(&draft)
        .into_iter()
        .map(|why| Complaint::new(&part, why))
        .collect()
}
