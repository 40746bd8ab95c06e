//! Records the reader's progress in the store of their work.

use crate::learning::LessonRef;
use crate::learning::progress::{GUESS_PREFIX, Minutes, Progress, Visit};
use crate::state::steps::playing;
use crate::web::dom::frame;
use crate::web::dom::owned::effect;
use crate::web::state::work::{ask_to_persist, change_work, now_ms, with_work_untracked};
use crate::web::state::{Answer, PageContext, Phase, Place};
use crate::work::Id;
use leptos::prelude::untrack;
use link::frame::Kind;
use std::cell::Cell;
use teaching::fact::is_close;
use teaching::{Lesson, Predict, StepName};

/// A guess of an order of magnitude counts as missed if it is off by more than this factor.
const FAR_OFF: f64 = 3.0;

/// The time in minutes since 1970.
pub fn now() -> Minutes {
    (now_ms() / 60_000) as Minutes
}

pub fn read_progress() -> Progress {
    let (progress, _) = Progress::read(&with_work_untracked(|store| store.body(Id::PROGRESS)));
    progress
}

/// Whether the progress outlives this tab.
pub fn is_progress_kept() -> bool {
    with_work_untracked(|store| store.is_stored(Id::PROGRESS))
}

pub fn change_progress(change: impl FnOnce(&mut Progress)) {
    let base = with_work_untracked(|store| store.body(Id::PROGRESS));
    let (mut progress, _) = Progress::read(&base);
    change(&mut progress);
    change_work(|store| store.save(Id::PROGRESS, &base, &progress.write()));
}

/// Records each step of a lesson that the reader reaches, and each answer to a step's question (a
/// *prediction*). Nothing is recorded during a presentation, where the answers are the class's.
pub fn record_progress(page: PageContext) {
    let last_recorded = Cell::new(None);
    effect(move || {
        let place = page.place();
        let phase = page.phase();
        let is_reading = frame::kind() == Kind::Page && !page.is_presented() && !page.is_altered();
        if !is_reading {
            return;
        }
        let Some(place) = place else { return };
        let current = Some((place, phase));
        if last_recorded.replace(current) == current {
            return;
        }

        if place.is_last() {
            ask_to_persist();
        }
        note_step(place);
        change_progress(|progress| {
            visit(progress, place).reach(place.lesson.order_around(place.step))
        });
        if phase == Phase::Explained {
            untrack(|| note_answer(page));
        }
    });
}

/// Records the step at which the reader can continue the lesson.
pub fn note_step(place: Place) {
    change_progress(|progress| {
        let visit = visit(progress, place);
        // Forget missed questions that a teacher has removed, or they would stay due for ever. A
        // built-in step keeps its question, even in the archive.
        if place.lesson.own.is_some() {
            let asks = |step| place.lesson.step(step).is_some_and(|step| step.ask.is_some());
            visit.missed.retain(|missed| asks(missed.step));
        }
    });
}

pub fn note_finished(lesson: &'static Lesson, is_finished: bool) {
    change_progress(|progress| {
        let step =
            progress.of(&LessonRef::of(lesson)).map_or(StepName::DEFAULT, |visit| visit.step);
        visit(progress, Place { lesson, step }).set_finished(is_finished);
    });
}

/// Notes the reader's prediction, if they have made one.
fn note_answer(page: PageContext) {
    let question =
        page.with_untracked(|state| state.lesson.place.zip(state.lesson.step()?.ask.as_ref()));
    let Some((place, ask)) = question else { return };
    if let Some(is_right) = is_right(page, ask) {
        change_progress(|progress| visit(progress, place).answered(&ask.asked(), is_right, now()));
    }
}

/// Notes the reader's answer to the guess under a figure of an article.
pub fn note_guess(place: Place, question: &str, is_right: bool) {
    let question = format!("{GUESS_PREFIX}{}", teaching::prose::plain(question, &[]));
    change_progress(|progress| visit(progress, place).answered(&question, is_right, now()));
}

/// The record of this lesson, which is created if need be, and moved to this step.
fn visit(progress: &mut Progress, place: Place) -> &mut Visit {
    progress.visit(LessonRef::of(place.lesson), place.lesson.title, place.step, now())
}

/// `None` if the reader has made no prediction.
fn is_right(page: PageContext, ask: &Predict) -> Option<bool> {
    let truth = ask.correct_answer(&page.with_untracked(playing::outcome))?;
    match page.given_answer()? {
        Answer { option: Some(option), .. } => Some(truth.right == Some(option)),
        Answer { number: Some(guess), .. } if ask.guess.is_some() => {
            Some(guess <= truth.value * FAR_OFF && truth.value <= guess * FAR_OFF)
        }
        Answer { number, .. } => Some(is_close(number?, truth.value)),
    }
}
