//! Entering and leaving a lesson's steps. The user's own run is suspended during a lesson, and the
//! lesson's run while the user explores a copy of it.

use crate::state::lesson::StepRun;
use crate::state::steps::order;
use crate::state::{Leaf, PageState, Place, Topic, place};
use explainer::revision::{self, names_run};
use link::Link;
use link::frame::Kind;
use teaching::Lesson;
use teaching::formats::links::is_handwritten;
use teaching::lesson::{own, timing};

/// Opens a step, paused, and adds it to the browser's history.
pub(in crate::state) fn enter(state: &mut PageState, place: Place) {
    let Some(step) = place.get() else { return };
    let Some(entry) = state.entry_of(step) else { return };
    if state.lesson.place != Some(place) {
        state.leave_address();
    }
    show_step(state, place, StepRun::new((entry.begin)(&step.link())));
}

/// Opens a lesson at its opening, or else at its first step.
pub fn enter_lesson(state: &mut PageState, lesson: &'static Lesson) {
    state.enter(order::start_of(state, lesson));
    if !turn_to(state, Leaf::Opening) {
        leave_opening(state);
    }
}

pub(in crate::state) fn leave_opening(state: &mut PageState) {
    state.lesson.leaf = Leaf::Step;
    play_when_read(state);
}

/// Shows the opening, the step's own text or the recap. Returns `false` if the step has no such
/// page.
pub fn turn_to(state: &mut PageState, leaf: Leaf) -> bool {
    let exists = order::has_leaf(state, leaf);
    if exists {
        state.stop_waiting();
        state.lesson.leaf = leaf;
    }
    exists
}

/// Plays the step after the time that it takes to read its text. A step with a question waits
/// for the answer instead, and one with rules for its button “Next event”.
pub fn play_when_read(state: &mut PageState) {
    if let Some(step) = state.lesson.step()
        && step.ask.is_none()
        && !step.is_stepped()
    {
        state.play_step_after(timing::wait_ms(step));
    }
}

/// Begins the step as Next does, if `link` names only that. A teacher's own lesson and a
/// presentation begin with their opening; a link to one of our steps opens that step.
pub(in crate::state) fn begin(state: &mut PageState, link: &Link) {
    let Some(place) = state.lesson.place else { return };
    if names_run(link) {
        return;
    }
    let kind = state.environment.frame.kind;
    let wants_opening = place.lesson.own.is_some() || kind == Kind::Present;
    let shows_opening = wants_opening && turn_to(state, Leaf::Opening);
    if !shows_opening && kind == Kind::Page {
        play_when_read(state);
    }
}

/// Tells the user what does not fit in a step of a teacher's own lesson.
pub(in crate::state) fn check_own_step(state: &mut PageState) {
    let step = state.lesson.place.filter(|place| place.lesson.own.is_some()).and_then(Place::get);
    let (Some(step), Some(own)) = (step, &state.lesson.own) else { return };
    let Some(entry) = state.entry_of(step) else { return };
    state.messages.clear();
    state.messages.extend((own.faults)(entry, step));
    if !is_handwritten(step.state) {
        let (_, earlier_model) = revision::opened(entry.meta, &step.link());
        state.messages.earlier_model = earlier_model;
    }
}

/// The topic of a step, or else the page's.
fn topic_at(state: &PageState, place: Option<Place>) -> Topic {
    let entry = place.and_then(Place::get).and_then(|step| state.entry_of(step));
    entry.map_or(state.topic, Topic::WithExtras)
}

fn show_step(state: &mut PageState, place: Place, run: StepRun) {
    state.pause();
    state.finish_work();
    let topic = topic_at(state, Some(place));
    let before = std::mem::replace(state.runs.first_mut(), run.player);
    if topic.meta().slug != state.topic.meta().slug {
        // A teacher's lesson has moved to another topic, so nothing of the old one applies.
        state.topic = topic;
        state.end_comparison();
        state.exploring = Default::default();
        state.lesson.explored = None;
        state.history = Default::default();
        state.chosen_parts = state.run().first_parts();
    } else if state.lesson.place.is_none() {
        state.lesson.explored = Some(before);
    }
    state.lesson.move_to(Some(place));
    state.lesson.answer = run.answer;
    state.lesson.attempt = run.attempt;
    state.lesson.is_altered = run.is_altered;
    state.messages = Default::default();
    state.messages.extend(run.complaints);
    state.check_own_step();
    state.update_second_run();
    state.input_changed();
}

/// Returns to the user's own run from before the lesson.
pub fn leave_lesson(state: &mut PageState) {
    if state.lesson.place.is_some() {
        state.leave_address();
        resume_exploring(state);
    }
}

/// Explores a copy of the lesson's run from this moment on. The lesson keeps its own run.
pub fn explore_a_copy(state: &mut PageState) {
    let Some(place) = state.lesson.place else { return };
    state.leave_address();
    state.finish_work();
    let (mut copy, _) = state.run().begin_plain_beside(&state.run().link()).finish_plain();
    copy.seek(state.runs.now());
    let suspended = StepRun {
        player: std::mem::replace(state.runs.first_mut(), copy),
        answer: state.lesson.answer,
        attempt: state.lesson.attempt.take(),
        is_altered: state.lesson.is_altered,
        complaints: Vec::new(),
    };
    state.lesson.explored = None;
    state.history = Default::default();
    resume_exploring(state);
    state.forget_question();
    state.lesson.waiting = Some(place);
    state.lesson.suspended = Some(suspended);
}

/// Restores the lesson's step as it was when the user left it to explore.
pub fn back_to_lesson(state: &mut PageState) {
    let Some(place) = state.lesson.waiting else { return };
    let Some(run) = state.lesson.suspended.take() else { return state.enter(place) };
    state.leave_address();
    show_step(state, place, run);
}

/// Replaces the lesson's run with the user's own, if there is one.
fn resume_exploring(state: &mut PageState) {
    state.pause();
    state.finish_work();
    if let Some(before) = state.lesson.explored.take() {
        *state.runs.first_mut() = before;
    }
    state.lesson.move_to(None);
    state.update_second_run();
    state.input_changed();
}

/// Goes to the step in `link`, for the browser's Back and Forward buttons. Returns `false` if
/// the page has to be rebuilt instead, for example for another topic.
pub(in crate::state) fn go(state: &mut PageState, link: &Link) -> bool {
    let mut link = link.clone();
    let own_text = own::take_text(&mut link);
    let brings_another_lesson =
        own_text.as_deref().is_some_and(|text| !is_open_own_lesson(state, text));
    if state.lesson.own_figure.is_some() || brings_another_lesson {
        return false;
    }

    let mut complaints = Vec::new();
    let own = if own_text.is_some() { state.lesson.own.as_ref() } else { None };
    let place = place::find(state.topic, own, ("lesson", &link.lesson), &mut complaints);
    let topic = topic_at(state, place);
    let (link, earlier_model) = &revision::opened(topic.meta(), &link);
    let needs_new_page = earlier_model.is_some()
        || topic.meta().slug != link.slug
        || link.versus.is_some() != state.runs.are_compared()
        || !complaints.is_empty();
    if needs_new_page {
        return false;
    }

    let Some(place) = place else { return go_to_explored(state, link) };
    let run = match state.lesson.suspended.take() {
        Some(suspended) if state.lesson.waiting == Some(place) => suspended,
        _ => {
            let mut run = StepRun::new(topic.begin(&place::run_of(link, Some(place))));
            place::hide_answer(&mut *run.player, Some(place));
            run.is_altered = place::is_altered(topic, link, &*run.player, place);
            run
        }
    };
    show_step(state, place, run);
    if link.play {
        state.play();
    } else if !names_run(link) {
        play_when_read(state);
    }
    true
}

/// Whether this is the text, plain or packed, of the teacher's lesson that is open.
fn is_open_own_lesson(state: &PageState, text: &str) -> bool {
    let open = state.lesson.own.as_ref().and_then(|own| own.lesson.own);
    open.is_some_and(|open| text == open.text || text == open.packed)
}

/// Leaves the lesson, if the link describes the user's suspended run. Returns whether it did.
fn go_to_explored(state: &mut PageState, link: &Link) -> bool {
    let link = &mut link.clone();
    link.parts.retain(|(key, _)| {
        !link::is_of_explore(key) && !link::is_of_estimate(key) && key != explainer::Parts::LINK_KEY
    });
    let is_explored =
        state.lesson.explored.as_ref().is_some_and(|run| place::is_same_run(&run.link(), link));
    let leaves_lesson = is_explored && state.lesson.place.is_some() && link.back.is_none();
    if leaves_lesson {
        resume_exploring(state);
    }
    leaves_lesson
}
