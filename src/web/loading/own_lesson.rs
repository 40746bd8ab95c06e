//! A teacher's own lesson, with the explainers and the built-in steps that it needs.

use super::{load_glossary, topics};
use crate::state::OwnLesson;
use explainer::lesson::draft::{Draft, DraftStep, Guesses, LineError};
use explainer::lesson::{self, StepKind, StepRun, own};
use explainer::{Entry, Lesson, Step};
use leptos::task::spawn_local;
use link::Complaint;
use std::cell::RefCell;

pub enum Failure {
    Mistake(LineError),
    /// One of the site's files could not be loaded.
    Missing,
}

/// Reads a lesson's Markdown, and loads its explainers. A run that names no explainer is one of
/// `topic`, which may be empty.
pub async fn load(text: &str, topic: &str) -> Result<OwnLesson, Failure> {
    // Without the glossary, the lesson opens too, and its terms are not checked.
    if text.contains("](term:") {
        let _ = load_glossary().await;
    }
    let draft = own::read(text, topic, &topics::slugs()).map_err(Failure::Mistake)?;
    // Later links name other explainers, so the text must not depend on `topic`.
    let text = if lesson::parse(text, "").is_ok() { text.into() } else { lesson::write(&draft) };
    let cards: Vec<_> = topics::CARDS
        .iter()
        .filter(|card| draft.steps.iter().any(|it| it.topic == card.slug))
        .collect();
    for &card in &cards {
        spawn_local(async move { drop(card.load_whole().await) });
    }
    let mut entries = Vec::new();
    let mut guesses = Vec::new();
    for card in cards {
        entries.push(card.load_with_lessons().await.ok_or(Failure::Missing)?);
        guesses.push((card.slug, card.guess().await));
    }
    let draft = own::resolve(draft, &entries).map_err(Failure::Mistake)?;
    let guess_of = |slug: &str| guesses.iter().find(|(known, _)| *known == slug)?.1;
    Ok(OwnLesson { lesson: intern(draft, &text, &guess_of), entries, faults })
}

/// A published lesson is never freed, so each text is published only once.
fn intern(draft: Draft, text: &str, guesses: Guesses) -> &'static Lesson {
    thread_local! {
        static PUBLISHED: RefCell<Vec<&'static Lesson>> = const { RefCell::new(Vec::new()) };
    }
    PUBLISHED.with_borrow_mut(|published| {
        let known =
            published.iter().copied().find(|lesson| lesson.own.is_some_and(|own| own.text == text));
        known.unwrap_or_else(|| {
            let lesson = &*Box::leak(Box::new(own::publish(draft, text, guesses)));
            published.push(lesson);
            lesson
        })
    })
}

fn faults(entry: &Entry, step: &Step) -> Vec<Complaint> {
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
