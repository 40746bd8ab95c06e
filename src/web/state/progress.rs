//! Keeps the reader's progress in their browser. Every change reads the stored text first, so that
//! tabs do not overwrite each other.

use crate::learning::LessonRef;
use crate::learning::progress::{Minutes, Progress, Visit};
use crate::web::dom::frame;
use crate::web::dom::owned::effect;
use crate::web::dom::storage::{self, Store};
use crate::web::state::{Answer, PageContext, Phase, Place};
use explainer::fact::is_close;
use explainer::{Lesson, Predict};
use leptos::prelude::untrack;
use link::frame::Kind;
use std::cell::{Cell, RefCell};

/// A later format gets another key, so that an older page cannot damage it.
const KEY: &str = "moving-parts.progress.2";
/// Read until there is something under `KEY`.
const KEY_OF_FORMAT_1: &str = "moving-parts.progress.1";
/// A guess of an order of magnitude counts as missed if it is off by more than this factor.
const FAR_OFF: f64 = 3.0;

thread_local! {
    /// The progress, while the browser refuses to store it.
    static UNSTORED: RefCell<Option<Progress>> = const { RefCell::new(None) };
}

/// The time in minutes since 1970.
pub fn now() -> Minutes {
    (js_sys::Date::now() / 60_000.0) as Minutes
}

pub fn read_progress() -> Progress {
    if let Some(unstored) = UNSTORED.with_borrow(Clone::clone) {
        return unstored;
    }
    let text = Store::Lasting.get(KEY).or_else(|| Store::Lasting.get(KEY_OF_FORMAT_1));
    let Some(text) = text else { return Progress::default() };
    let (progress, _) = Progress::read(&text);
    progress
}

/// Whether the progress will still be there after a reload.
pub fn is_progress_kept() -> bool {
    UNSTORED.with_borrow(Option::is_none)
}

pub fn change_progress(change: impl FnOnce(&mut Progress)) {
    let mut progress = read_progress();
    change(&mut progress);
    let is_stored = Store::Lasting.set(KEY, &progress.write());
    UNSTORED.set((!is_stored).then_some(progress));
}

pub fn erase_progress() {
    Store::Lasting.remove(KEY);
    Store::Lasting.remove(KEY_OF_FORMAT_1);
    UNSTORED.set(None);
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
            storage::ask_to_persist(|| {});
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
        // Forget missed questions that the lesson no longer has, or they would stay due for ever.
        visit.missed.retain(|missed| {
            place.lesson.steps.get(missed.step).is_some_and(|step| step.ask.is_some())
        });
    });
}

pub fn note_finished(lesson: &'static Lesson, is_finished: bool) {
    change_progress(|progress| {
        let step = progress.of(&LessonRef::of(lesson)).map_or(0, |visit| visit.step);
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

/// The record of this lesson, which is created if need be, and moved to this step.
fn visit(progress: &mut Progress, place: Place) -> &mut Visit {
    progress.visit(LessonRef::of(place.lesson), place.lesson.title, place.step, now())
}

/// `None` if the reader has made no prediction.
fn is_right(page: PageContext, ask: &Predict) -> Option<bool> {
    let truth = ask.correct_answer(&page.with_untracked(|state| state.outcome()))?;
    match page.given_answer()? {
        Answer { option: Some(option), .. } => Some(truth.right == Some(option)),
        Answer { number: Some(guess), .. } if ask.guess.is_some() => {
            Some(guess <= truth.value * FAR_OFF && truth.value <= guess * FAR_OFF)
        }
        Answer { number, .. } => Some(is_close(number?, truth.value)),
    }
}
