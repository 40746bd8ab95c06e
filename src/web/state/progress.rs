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

pub fn now() -> Minutes {
    (js_sys::Date::now() / 60_000.0) as Minutes
}

pub fn read_progress() -> Progress {
    let text = || Store::Lasting.get(KEY).or_else(|| Store::Lasting.get(KEY_OF_FORMAT_1));
    let stored = || text().map(|text| Progress::read(&text).0);
    UNSTORED.with_borrow(Clone::clone).or_else(stored).unwrap_or_default()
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

/// Notes each step that the reader reaches, and each prediction. A presentation is the class's, so
/// it notes nothing.
pub fn record_progress(page: PageContext) {
    let noted = Cell::new(None);
    effect(move || {
        let place = page.place();
        let phase = page.phase();
        let is_reading = frame::kind() == Kind::Page && !page.is_presented() && !page.is_altered();
        let Some(place) = place.filter(|_| is_reading) else { return };
        if noted.replace(Some((place, phase))) == Some((place, phase)) {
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

pub fn note_step(place: Place) {
    change_progress(|progress| {
        let visit = visit(progress, place);
        // A question that a later version has dropped could never be got right.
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
