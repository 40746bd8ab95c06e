//! Where Next and Back lead a reader in a lesson. A presentation has `slideshow` instead.

use crate::state::steps::navigation;
use crate::state::steps::order;
use crate::state::{Leaf, PageState, Place};

/// What the Next button does now.
#[derive(Clone, Copy, PartialEq)]
pub enum NextAction {
    /// Skip to the end of the step that is playing.
    Finish,
    Go(Place),
    /// Go from the opening to the first step, or from the last step to the recap.
    Turn(Leaf),
    /// Go back to the course or the list of questions from which the reader has come.
    Return,
    End,
}

/// The next step of the lesson, or else the first step of the next lesson.
pub fn next_place(state: &PageState, place: Place) -> Option<Place> {
    if let Some(next) = order::step_beside(state, place, 1) {
        return Some(next);
    }
    // An embedded figure shows a single lesson.
    if state.environment.is_embedded() {
        return None;
    }
    let lessons = order::offered_lessons(state);
    let current = lessons.iter().position(|lesson| place.is_in(lesson))?;
    Some(Place::start_of(lessons.get(current + 1)?))
}

/// `has_way_back` says whether a step is the last one for which the user has come from another
/// screen.
pub fn next_action(state: &PageState, has_way_back: impl Fn(Place) -> bool) -> Option<NextAction> {
    let place = state.lesson.place?;
    let leaf = state.lesson.leaf;
    let is_unplayed = leaf == Leaf::Step && state.lesson.step_end() > state.runs.now();
    let may_skip = state.playback.is_playing && state.lesson.answer.is_some();
    Some(if leaf == Leaf::Opening {
        NextAction::Turn(Leaf::Step)
    } else if is_unplayed && may_skip {
        NextAction::Finish
    } else if is_before_recap(state) {
        NextAction::Turn(Leaf::Recap)
    } else if has_way_back(place) {
        NextAction::Return
    } else {
        next_place(state, place).map_or(NextAction::End, NextAction::Go)
    })
}

/// Carries out the action of the Next button. `Return` leaves the page, and is up to the
/// caller.
pub(in crate::state) fn go_on(state: &mut PageState, action: NextAction) {
    let Some(place) = state.lesson.place else { return };
    match action {
        NextAction::Finish => state.pause_at(state.lesson.step_end()),
        NextAction::Turn(Leaf::Step) => navigation::leave_opening(state),
        NextAction::Turn(leaf) => _ = navigation::turn_to(state, leaf),
        NextAction::Go(next) if !next.is_in(place.lesson) => {
            navigation::enter_lesson(state, next.lesson)
        }
        NextAction::Go(next) => {
            state.enter(next);
            navigation::leave_opening(state);
        }
        NextAction::End if state.environment.is_embedded() => {
            state.enter(order::start_of(state, place.lesson));
        }
        NextAction::End => navigation::leave_lesson(state),
        NextAction::Return => {}
    }
}

/// Next in an embedded figure, which has no other screen to return to.
pub(in crate::state) fn go_next(state: &mut PageState) {
    if let Some(action) = next_action(state, |_| false) {
        state.go_on(action);
    }
}

pub fn is_before_recap(state: &PageState) -> bool {
    state.lesson.leaf == Leaf::Step && order::has_leaf(state, Leaf::Recap)
}

pub fn can_go_back(state: &PageState) -> bool {
    let has_previous =
        state.lesson.place.and_then(|place| order::step_beside(state, place, -1)).is_some();
    match state.lesson.leaf {
        Leaf::Opening => has_previous,
        Leaf::Step => has_previous || order::has_leaf(state, Leaf::Opening),
        Leaf::Recap => true,
    }
}

/// Handles the Back button and its key.
pub(in crate::state) fn go_back(state: &mut PageState) {
    let Some(place) = state.lesson.place else { return };
    let has_turned = match state.lesson.leaf {
        Leaf::Recap => navigation::turn_to(state, Leaf::Step),
        Leaf::Step => navigation::turn_to(state, Leaf::Opening),
        Leaf::Opening => false,
    };
    if !has_turned && let Some(earlier) = order::step_beside(state, place, -1) {
        state.enter(earlier);
    }
}
