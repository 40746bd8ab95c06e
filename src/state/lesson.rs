//! Where the user is in a lesson, and what they have answered.

use super::edits::Snapshot;
use super::history::History;
use super::place::{OwnLesson, Place};
use super::steps::run_on::{Ending, StepResult};
use super::{Host, PageState};
use explainer::{Entry, PlainOpening, PlainPlayer, Readout};
use link::Complaint;
use link::frame::Show;
use sim::Micros;
use std::cell::RefCell;
use std::rc::Rc;
use teaching::fact::Evidence;
use teaching::lesson::Attempt;
use teaching::{Lesson, Predict, Step};

/// The answer to a step's question: the chosen option or the typed number. Both are `None` if the
/// reader only pressed Play.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Answer {
    pub option: Option<usize>,
    pub number: Option<f64>,
}

/// The state of a lesson's step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Phase {
    /// The reader has not answered the step's question yet.
    Unanswered,
    /// The reader has answered, and the picture plays what really happens.
    PlayingAnswer,
    /// The step shows its explanation. Steps without a question do so from the start.
    #[default]
    Explained,
}

/// Which page of text is shown beside a step's picture. A lesson's opening and recap have no number
/// of their own, so they are extra pages of its first and its last step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Leaf {
    Opening,
    #[default]
    Step,
    Recap,
}

#[derive(Default)]
pub struct LessonState {
    /// The current step; `None` while the user explores.
    pub place: Option<Place>,
    pub leaf: Leaf,
    pub answer: Option<Answer>,
    /// Whether the answer has been played once. The explanation then stays, also during a replay.
    is_explained: bool,
    /// Whether the step's task has been solved, or its solution shown.
    pub is_solved: bool,
    /// The user's changes to the step's run.
    pub attempt: Option<Attempt>,
    /// How far the run of `attempt` goes on after its planned end.
    pub(super) ending: Ending,
    /// The times of the events of a step with rules, once they are recorded for its present run.
    pub(super) event_times: Vec<Micros>,
    /// The time of the last event of a step with rules, if its figure rests there.
    pub(super) last_event_at: Option<Micros>,
    /// The step's results that a changed run waits for, once they are known.
    pub(super) awaited: Option<Vec<StepResult>>,
    /// What the step showed just before the user's latest action.
    pub(super) evidence_before_action: Option<Evidence>,
    /// The step to which “Back to the lesson” returns.
    pub waiting: Option<Place>,
    /// Whether that step is a figure of the article.
    pub waits_in_article: bool,
    /// Whether the run differs from the lesson's, because the link had settings or actions of its
    /// own. The step's text would not fit such a run.
    pub is_altered: bool,
    /// Whether the page is presented to a class.
    pub is_presented: bool,
    /// The step of an author's own figure, which belongs to no lesson.
    pub own_figure: Option<&'static Step>,
    /// The lesson that has come with the link, if it is not one of ours.
    pub(super) own: Option<OwnLesson>,
    /// The edits of the step's run.
    pub(super) history: History<Snapshot>,
    /// The user's own run from before the lesson.
    pub(super) explored: Option<Box<dyn PlainPlayer>>,
    /// What “Back to the lesson” restores.
    pub(super) suspended: Option<StepRun>,
    guesses: Vec<Guess>,
    /// The cached result of `outcome`.
    pub(super) outcome: RefCell<Option<(Place, Rc<Vec<Readout>>)>>,
}

/// The user's guess of an order of magnitude.
struct Guess {
    /// The step with the question.
    place: Place,
    guess: f64,
    truth: f64,
}

/// A step's run, with what the user has done to it.
pub(super) struct StepRun {
    pub player: Box<dyn PlainPlayer>,
    pub answer: Option<Answer>,
    pub attempt: Option<Attempt>,
    pub is_altered: bool,
    pub complaints: Vec<Complaint>,
}

impl StepRun {
    pub fn new(opening: Box<dyn PlainOpening>) -> StepRun {
        let (player, complaints) = opening.finish_plain();
        StepRun { player, answer: None, attempt: None, is_altered: false, complaints }
    }
}

impl LessonState {
    pub(super) fn new(
        own: Option<OwnLesson>,
        place: Option<Place>,
        waiting: Option<Place>,
    ) -> LessonState {
        // A lesson only waits while the user is outside of it.
        let waiting = if place.is_none() { waiting } else { None };
        LessonState { own, place, waiting, ..LessonState::default() }
    }

    /// Forgets all that belongs to the current step.
    pub(super) fn move_to(&mut self, place: Option<Place>) {
        let LessonState { own, own_figure, explored, guesses, outcome, is_presented, .. } =
            std::mem::take(self);
        *self = LessonState {
            place,
            own,
            own_figure,
            explored,
            guesses,
            outcome,
            is_presented,
            ..Default::default()
        };
    }

    /// The current step; `None` outside of lessons.
    pub fn step(&self) -> Option<&'static Step> {
        self.place?.get()
    }

    /// The step of the author's own figure, or the current one of the lesson.
    pub fn shown_step(&self) -> Option<&'static Step> {
        self.own_figure.or_else(|| self.step())
    }

    /// The moment at which the step comes to rest. The user's changes may make it later.
    pub fn step_end(&self) -> Micros {
        self.last_event_at.unwrap_or_else(|| self.planned_end())
    }

    /// The moment up to which the step's author or the user has asked to see its run.
    pub(super) fn planned_end(&self) -> Micros {
        match &self.attempt {
            Some(attempt) => attempt.until.max(self.ending.until),
            None => self.shown_step().map_or(0, Step::end),
        }
    }

    /// Replaces the user's changes, and forgets what was known about the run of the earlier ones.
    pub(super) fn set_attempt(&mut self, attempt: Option<Attempt>) {
        self.attempt = attempt;
        self.ending = Ending::default();
        self.event_times.clear();
        self.last_event_at = None;
        self.evidence_before_action = None;
    }

    /// Remembers a guess and the right answer. Only the first guess of each question counts.
    pub fn add_guess(&mut self, guess: f64, truth: f64) {
        let Some(place) = self.place else { return };
        if self.guesses.iter().all(|earlier| earlier.place != place) {
            self.guesses.push(Guess { place, guess, truth });
        }
    }

    /// The guesses in the current lesson, each with the right answer.
    pub fn guesses(&self) -> Vec<(f64, f64)> {
        let Some(here) = self.place else { return Vec::new() };
        let in_lesson = self.guesses.iter().filter(|guess| guess.place.is_in(here.lesson));
        in_lesson.map(|guess| (guess.guess, guess.truth)).collect()
    }
}

impl PageState {
    pub fn show_own_figure(&mut self, step: &'static Step) {
        super::step_commands::install();
        self.lesson.own_figure = Some(step);
    }

    /// Our lessons on the current topic.
    pub fn lessons(&self) -> &'static [Lesson] {
        self.topic.entry().map_or(&[], teaching::lessons_of)
    }

    /// The topic of a step. The steps of a teacher's own lesson may have different ones.
    pub fn entry_of(&self, step: &Step) -> Option<&'static Entry> {
        let others = self.lesson.own.iter().flat_map(|own| &own.entries).copied();
        self.topic.entry().into_iter().chain(others).find(|entry| entry.meta.slug == step.topic)
    }

    pub fn phase(&self) -> Phase {
        match (self.prediction(), self.lesson.answer) {
            (Some(_), None) => Phase::Unanswered,
            (Some(_), Some(_)) if !self.lesson.is_explained => Phase::PlayingAnswer,
            _ => Phase::Explained,
        }
    }

    /// Where the timeline of a step ends, because its text speaks of that moment. `None` if it
    /// shows the whole run.
    pub fn timeline_end(&self) -> Option<Micros> {
        let end = self.lesson.step_end();
        if end == 0 || self.lesson.is_altered {
            return None;
        }
        Some(end.max(self.runs.now()).min(self.runs.end()))
    }

    pub fn is_at_end_of_step(&self) -> bool {
        self.runs.now() >= self.lesson.step_end().min(self.runs.end())
    }

    pub(super) fn note_explained(&mut self) {
        self.lesson.is_explained |= self.lesson.answer.is_some() && self.is_at_end_of_step();
    }

    /// The current step's question, if it is still unanswered.
    pub fn open_question(&self) -> Option<&'static Predict> {
        let is_open = self.lesson.answer.is_none() && !self.lesson.is_altered;
        if is_open { self.prediction() } else { None }
    }

    /// The current step's question. An article asks none, because reading never waits. A slide asks
    /// its own, which must not block a “what if”.
    fn prediction(&self) -> Option<&'static Predict> {
        match self.environment.host {
            Host::Window if !self.lesson.is_presented => self.lesson.step()?.ask.as_ref(),
            Host::Window | Host::Article => None,
        }
    }

    /// The step whose text is shown beside the run. Changes of the run are then the user's attempt
    /// at that step.
    pub(super) fn guided_step(&self) -> Option<&'static Step> {
        let is_in_article = self.environment.shows(Show::LESSON) && !self.lesson.is_altered;
        if is_in_article || self.lesson.own_figure.is_some() {
            self.lesson.shown_step()
        } else {
            None
        }
    }
}
