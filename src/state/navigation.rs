//! Entering and leaving a lesson's steps. The user's own run is suspended during a lesson, and the
//! lesson's run while the user explores a copy of it.

use super::lesson::StepRun;
use super::{Leaf, PageState, Place, Topic, place};
use explainer::revision::{self, names_run};
use link::Link;
use link::frame::Kind;
use teaching::Lesson;
use teaching::formats::links::is_handwritten;
use teaching::lesson::{own, timing};

impl PageState {
    /// Opens a step, paused, and adds it to the browser's history.
    pub(super) fn enter_impl(&mut self, place: Place) {
        let Some(step) = place.get() else { return };
        let Some(entry) = self.entry_of(step) else { return };
        if self.lesson.place != Some(place) {
            self.leave_address();
        }
        self.show_step(place, StepRun::new((entry.begin)(&step.link())));
    }

    /// Opens a lesson at its opening, or else at its first step.
    pub fn enter_lesson(&mut self, lesson: &'static Lesson) {
        self.enter(self.start_of(lesson));
        if !self.turn_to(Leaf::Opening) {
            self.leave_opening();
        }
    }

    pub(super) fn leave_opening(&mut self) {
        self.lesson.leaf = Leaf::Step;
        self.play_when_read();
    }

    /// Shows the opening, the step's own text or the recap. Returns `false` if the step has no such
    /// page.
    pub fn turn_to(&mut self, leaf: Leaf) -> bool {
        let exists = self.has_leaf(leaf);
        if exists {
            self.stop_waiting();
            self.lesson.leaf = leaf;
        }
        exists
    }

    /// Plays the step after the time that it takes to read its text. A step with a question waits
    /// for the answer instead, and one with rules for its button “Next event”.
    pub fn play_when_read(&mut self) {
        if let Some(step) = self.lesson.step()
            && step.ask.is_none()
            && !step.is_stepped()
        {
            self.play_step_after(timing::wait_ms(step));
        }
    }

    /// Begins the step as Next does, if `link` names only that. A teacher's own lesson and a
    /// presentation begin with their opening; a link to one of our steps opens that step.
    pub(super) fn begin_impl(&mut self, link: &Link) {
        let Some(place) = self.lesson.place else { return };
        if names_run(link) {
            return;
        }
        let kind = self.environment.frame.kind;
        let wants_opening = place.lesson.own.is_some() || kind == Kind::Present;
        let shows_opening = wants_opening && self.turn_to(Leaf::Opening);
        if !shows_opening && kind == Kind::Page {
            self.play_when_read();
        }
    }

    /// Tells the user what does not fit in a step of a teacher's own lesson.
    pub(super) fn check_own_step_impl(&mut self) {
        let step =
            self.lesson.place.filter(|place| place.lesson.own.is_some()).and_then(Place::get);
        let (Some(step), Some(own)) = (step, &self.lesson.own) else { return };
        let Some(entry) = self.entry_of(step) else { return };
        self.messages.clear();
        self.messages.extend((own.faults)(entry, step));
        if !is_handwritten(step.state) {
            let (_, earlier_model) = revision::opened(entry.meta, &step.link());
            self.messages.earlier_model = earlier_model;
        }
    }

    /// The topic of a step, or else the page's.
    fn topic_at(&self, place: Option<Place>) -> Topic {
        let entry = place.and_then(Place::get).and_then(|step| self.entry_of(step));
        entry.map_or(self.topic, Topic::WithExtras)
    }

    fn show_step(&mut self, place: Place, run: StepRun) {
        self.pause();
        self.finish_work();
        let topic = self.topic_at(Some(place));
        let before = std::mem::replace(self.runs.first_mut(), run.player);
        if topic.meta().slug != self.topic.meta().slug {
            // A teacher's lesson has moved to another topic, so nothing of the old one applies.
            self.topic = topic;
            self.end_comparison();
            self.question = None;
            self.lesson.explored = None;
            self.history = Default::default();
            self.chosen_parts = self.run().first_parts();
        } else if self.lesson.place.is_none() {
            self.lesson.explored = Some(before);
        }
        self.lesson.move_to(Some(place));
        self.lesson.answer = run.answer;
        self.lesson.attempt = run.attempt;
        self.lesson.is_altered = run.is_altered;
        self.messages = Default::default();
        self.messages.extend(run.complaints);
        self.check_own_step();
        self.update_second_run();
        self.input_changed();
    }

    /// Returns to the user's own run from before the lesson.
    pub fn leave_lesson(&mut self) {
        if self.lesson.place.is_some() {
            self.leave_address();
            self.resume_exploring();
        }
    }

    /// Explores a copy of the lesson's run from this moment on. The lesson keeps its own run.
    pub fn explore_a_copy(&mut self) {
        let Some(place) = self.lesson.place else { return };
        self.leave_address();
        self.finish_work();
        let (mut copy, _) = self.run().begin_plain_beside(&self.run().link()).finish_plain();
        copy.seek(self.runs.now());
        let suspended = StepRun {
            player: std::mem::replace(self.runs.first_mut(), copy),
            answer: self.lesson.answer,
            attempt: self.lesson.attempt.take(),
            is_altered: self.lesson.is_altered,
            complaints: Vec::new(),
        };
        self.lesson.explored = None;
        self.history = Default::default();
        self.resume_exploring();
        self.leave_question();
        self.lesson.waiting = Some(place);
        self.lesson.suspended = Some(suspended);
    }

    /// Restores the lesson's step as it was when the user left it to explore.
    pub fn back_to_lesson(&mut self) {
        let Some(place) = self.lesson.waiting else { return };
        let Some(run) = self.lesson.suspended.take() else { return self.enter(place) };
        self.leave_address();
        self.show_step(place, run);
    }

    /// Replaces the lesson's run with the user's own, if there is one.
    fn resume_exploring(&mut self) {
        self.pause();
        self.finish_work();
        if let Some(before) = self.lesson.explored.take() {
            *self.runs.first_mut() = before;
        }
        self.lesson.move_to(None);
        self.update_second_run();
        self.input_changed();
    }

    /// Goes to the step in `link`, for the browser's Back and Forward buttons. Returns `false` if
    /// the page has to be rebuilt instead, for example for another topic.
    pub(super) fn go_impl(&mut self, link: &Link) -> bool {
        let mut link = link.clone();
        let own_text = own::take_text(&mut link);
        let brings_another_lesson =
            own_text.as_deref().is_some_and(|text| !self.is_open_own_lesson(text));
        if self.lesson.own_figure.is_some() || brings_another_lesson {
            return false;
        }

        let mut complaints = Vec::new();
        let own = if own_text.is_some() { self.lesson.own.as_ref() } else { None };
        let place = place::find(self.topic, own, ("lesson", &link.lesson), &mut complaints);
        let topic = self.topic_at(place);
        let (link, earlier_model) = &revision::opened(topic.meta(), &link);
        let needs_new_page = earlier_model.is_some()
            || topic.meta().slug != link.slug
            || link.versus.is_some() != self.runs.are_compared()
            || !complaints.is_empty();
        if needs_new_page {
            return false;
        }

        let Some(place) = place else { return self.go_to_explored(link) };
        let run = match self.lesson.suspended.take() {
            Some(suspended) if self.lesson.waiting == Some(place) => suspended,
            _ => {
                let mut run = StepRun::new(topic.begin(&place::run_of(link, Some(place))));
                place::hide_answer(&mut *run.player, Some(place));
                run.is_altered = place::is_altered(topic, link, &*run.player, place);
                run
            }
        };
        self.show_step(place, run);
        if link.play {
            self.play();
        } else if !names_run(link) {
            self.play_when_read();
        }
        true
    }

    /// Whether this is the text, plain or packed, of the teacher's lesson that is open.
    fn is_open_own_lesson(&self, text: &str) -> bool {
        let open = self.lesson.own.as_ref().and_then(|own| own.lesson.own);
        open.is_some_and(|open| text == open.text || text == open.packed)
    }

    /// Leaves the lesson, if the link describes the user's suspended run. Returns whether it did.
    fn go_to_explored(&mut self, link: &Link) -> bool {
        let link = &mut link.clone();
        link.parts
            .retain(|(key, _)| key != link::QUESTION_KEY && key != explainer::Parts::LINK_KEY);
        let is_explored =
            self.lesson.explored.as_ref().is_some_and(|run| place::is_same_run(&run.link(), link));
        let leaves_lesson = is_explored && self.lesson.place.is_some() && link.back.is_none();
        if leaves_lesson {
            self.resume_exploring();
        }
        leaves_lesson
    }
}
