//! Where Next and Back lead a reader in a lesson. A presentation has `slideshow` instead.

use super::{Leaf, PageState, Place};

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

impl PageState {
    /// The next step of the lesson, or else the first step of the next lesson.
    pub fn next_place(&self, place: Place) -> Option<Place> {
        if let Some(next) = self.step_beside(place, 1) {
            return Some(next);
        }
        // An embedded figure shows a single lesson.
        if self.environment.is_embedded() {
            return None;
        }
        let lessons = self.offered_lessons();
        let current = lessons.iter().position(|lesson| place.is_in(lesson))?;
        Some(Place::start_of(lessons.get(current + 1)?))
    }

    /// `has_way_back` says whether a step is the last one for which the user has come from another
    /// screen.
    pub fn next_action(&self, has_way_back: impl Fn(Place) -> bool) -> Option<NextAction> {
        let place = self.lesson.place?;
        let leaf = self.lesson.leaf;
        let is_unplayed = leaf == Leaf::Step && self.lesson.step_end() > self.runs.now();
        let may_skip = self.playback.is_playing && self.lesson.answer.is_some();
        Some(if leaf == Leaf::Opening {
            NextAction::Turn(Leaf::Step)
        } else if is_unplayed && may_skip {
            NextAction::Finish
        } else if self.is_before_recap() {
            NextAction::Turn(Leaf::Recap)
        } else if has_way_back(place) {
            NextAction::Return
        } else {
            self.next_place(place).map_or(NextAction::End, NextAction::Go)
        })
    }

    /// Carries out the action of the Next button. `Return` leaves the page, and is up to the
    /// caller.
    pub(super) fn go_on_impl(&mut self, action: NextAction) {
        let Some(place) = self.lesson.place else { return };
        match action {
            NextAction::Finish => self.pause_at(self.lesson.step_end()),
            NextAction::Turn(Leaf::Step) => self.leave_opening(),
            NextAction::Turn(leaf) => _ = self.turn_to(leaf),
            NextAction::Go(next) if !next.is_in(place.lesson) => self.enter_lesson(next.lesson),
            NextAction::Go(next) => {
                self.enter(next);
                self.leave_opening();
            }
            NextAction::End if self.environment.is_embedded() => {
                self.enter(self.start_of(place.lesson));
            }
            NextAction::End => self.leave_lesson(),
            NextAction::Return => {}
        }
    }

    /// Next in an embedded figure, which has no other screen to return to.
    pub(super) fn go_next_impl(&mut self) {
        if let Some(action) = self.next_action(|_| false) {
            self.go_on(action);
        }
    }

    pub fn is_before_recap(&self) -> bool {
        self.lesson.leaf == Leaf::Step && self.has_leaf(Leaf::Recap)
    }

    pub fn can_go_back(&self) -> bool {
        let has_previous =
            self.lesson.place.and_then(|place| self.step_beside(place, -1)).is_some();
        match self.lesson.leaf {
            Leaf::Opening => has_previous,
            Leaf::Step => has_previous || self.has_leaf(Leaf::Opening),
            Leaf::Recap => true,
        }
    }

    /// Handles the Back button and its key.
    pub(super) fn go_back_impl(&mut self) {
        let Some(place) = self.lesson.place else { return };
        let has_turned = match self.lesson.leaf {
            Leaf::Recap => self.turn_to(Leaf::Step),
            Leaf::Step => self.turn_to(Leaf::Opening),
            Leaf::Opening => false,
        };
        if !has_turned && let Some(earlier) = self.step_beside(place, -1) {
            self.enter(earlier);
        }
    }
}
