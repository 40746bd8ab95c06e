//! Plays a step, takes the answer to its question, and computes the results that its text quotes.

use crate::state::steps::navigation;
use crate::state::{Answer, Leaf, PageState};
use explainer::Readout;
use std::rc::Rc;
use teaching::handout;

/// The readouts at the end of the current step. They are computed once, in a separate run.
pub fn outcome(state: &PageState) -> Rc<Vec<Readout>> {
    let Some((place, step)) = state.lesson.place.zip(state.lesson.step()) else {
        return Rc::default();
    };
    let compute = || {
        let entry = state.entry_of(step)?;
        Some(handout::quoted(entry, step, &*handout::explained(entry, step)))
    };
    let readouts = match state.lesson.outcome.take() {
        Some((known, readouts)) if known == place => readouts,
        _ => Rc::new(compute().unwrap_or_default()),
    };
    state.lesson.outcome.replace(Some((place, readouts.clone())));
    readouts
}

/// Takes the user's answer and plays the step to its end, which shows the right answer.
pub(in crate::state) fn answer(state: &mut PageState, answer: Answer) {
    if state.open_question().is_none() {
        return;
    }
    state.lesson.leaf = Leaf::Step;
    state.lesson.answer = Some(answer);
    state.messages.forget_refusal();
    state.note_explained();
    state.play_step_after(0);
}

/// Plays the current step, from its beginning if it has ended. If its question is still open,
/// the step shows the answer without a guess.
pub(in crate::state) fn play_shown_step(state: &mut PageState) {
    let Some(step) = state.lesson.shown_step() else { return };
    if state.lesson.leaf == Leaf::Opening {
        return navigation::leave_opening(state);
    }
    if state.open_question().is_some() {
        return state.answer(Answer::default());
    }
    let end = if state.lesson.step_end() > 0 { state.lesson.step_end() } else { state.runs.end() };
    if state.runs.now() >= end.min(state.runs.end()) {
        state.seek(step.link().at.filter(|start| *start < end).unwrap_or(0));
    }
    state.play_step(end);
}
