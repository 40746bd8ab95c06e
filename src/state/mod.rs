//! The state of a page or figure that shows a simulation, and the rules for changing it. It knows
//! neither Leptos nor the DOM. A function that takes `&mut PageState` is a command;
//! `PageState::command` reports what it has changed.
//!
//! The methods of `PageState` are what every page needs: its runs, playback, actions, Undo and its
//! link. What only some pages need is functions in modules of its own:
//!
//! | module | who calls it |
//! | --- | --- |
//! | [`explore`] | Explore, the form of settings |
//! | [`steps`] | lessons, articles, slides, authors' figures |
//! | [`editor`] | a calculator's editor |
//! | [`own_figure`], [`readouts`] | an author's figure |
//! | [`slideshow`] | Present |
//!
//! A *run* is one simulation with its settings and actions. A heavy run is computed in *slices*,
//! between which the browser stays responsive, so a command may return while `runs.is_busy()`.

mod actions;
mod address;
mod calculator;
mod cancel;
mod caption;
mod changes;
mod comparison;
pub mod completion;
pub mod editor;
mod edits;
mod environment;
pub mod explore;
mod first_view;
pub mod history;
mod hurry;
mod lesson;
mod messages;
mod opening;
pub mod own_figure;
mod place;
mod playback;
mod question;
pub mod readouts;
mod runs;
pub mod slideshow;
pub mod step_commands;
pub mod steps;
#[cfg(test)]
pub(crate) mod tests;
mod topic;
mod transport;
mod view;
mod workbench;

pub use address::HistoryEntry;
pub use changes::{Changed, Changes};
pub use comparison::second_run;
pub use environment::{Environment, Host};
pub use explore::asking::take_question;
pub use explore::counterexample::Difference;
pub use explore::demonstration::Leftover;
pub use explore::open_work::OpenWork;
pub use lesson::{Answer, Leaf, Phase};
pub use opening::{OpenedLink, open_link};
pub use place::{OwnLesson, Place};
pub use playback::{SPEEDS, Tick};
pub use question::{Asked, Question};
pub use runs::Side;
pub use steps::onward::NextAction;
pub use topic::Topic;
pub use view::Tab;

use explainer::{Parts, PlainPlayer, Player, View};
use sim::Micros;

/// How long a command computes before the browser gets a turn.
const SLICE_MS: f64 = 30.0;

/// A command that waits until the runs are computed.
type Deferred = Box<dyn FnOnce(&mut PageState)>;

pub struct PageState {
    pub environment: Environment,
    /// It changes between the steps of a teacher's own lesson.
    pub topic: Topic,
    pub runs: runs::Runs,
    pub playback: playback::Playback,
    /// The run of a comparison whose settings and text the user edits.
    pub edited_side: Side,
    pub tab: Tab,
    pub lesson: lesson::LessonState,
    pub calculator: calculator::Calculator,
    pub messages: messages::Messages,
    /// The optional parts of the picture that the user wants to see.
    chosen_parts: Parts,
    exploring: question::Exploring,
    question_handlers: Option<question::Handlers>,
    history: edits::Edits,
    /// Whether the latest step in the history was Undo.
    has_undone: bool,
    /// Whether the followed thing has a diagram that waits until the user asks for it.
    pub is_diagram_offered: bool,
    deferred: Option<Deferred>,
    /// The actions that the user has asked for while the runs were busy, the earliest first.
    waiting_actions: Vec<actions::WaitingAction>,
    computed: Option<cancel::Computed>,
    is_cancelling: bool,
    changes: Changes,
}

impl PageState {
    pub fn new(opened: OpenedLink, environment: Environment) -> PageState {
        let OpenedLink { topic, link, asked, runs, lesson, messages, .. } = opened;
        let mut state = PageState {
            environment,
            topic,
            chosen_parts: runs.first().first_parts(),
            runs,
            playback: Default::default(),
            edited_side: Side::First,
            tab: Tab::default(),
            lesson,
            calculator: Default::default(),
            messages,
            question_handlers: asked.as_ref().map(|asked| asked.handlers),
            exploring: asked.map(|asked| asked.exploring).unwrap_or_default(),
            history: Default::default(),
            has_undone: false,
            is_diagram_offered: false,
            deferred: None,
            waiting_actions: Vec::new(),
            computed: None,
            is_cancelling: false,
            changes: Changes::default(),
        };
        state.read_view(&link);
        state.check_own_step();
        state.input_changed();
        if link.play {
            state.play();
        }
        state
    }

    /// Carries out commands, and returns what has changed since the last call.
    pub fn command<T>(&mut self, command: impl FnOnce(&mut PageState) -> T) -> (T, Changes) {
        let result = command(self);
        self.remember_computed();
        (result, std::mem::take(&mut self.changes))
    }

    /// The only run, or the first of two that are compared.
    pub fn run(&self) -> &dyn PlainPlayer {
        self.runs.first()
    }

    /// The same run with its topic's extras. `None` in a plain figure.
    pub fn extras(&self) -> Option<&dyn Player> {
        self.run().extras()
    }

    /// The simulated microseconds that pass in one real second at the usual speed.
    pub fn pace(&self) -> Micros {
        self.topic.meta().pace
    }

    /// Which optional parts of the picture to show. In a lesson the step decides; otherwise the
    /// user does.
    pub fn parts(&self) -> Parts {
        self.lesson
            .shown_step()
            .map_or(self.chosen_parts, |step| Parts::named(self.run().parts(), step.parts))
    }

    /// Whether the run's second picture, the diagram, has anything to show now.
    pub fn has_diagram(&self) -> bool {
        let run = self.run();
        let view = View { parts: self.chosen_parts, ..View::sized(340.0, 380.0) };
        run.has_diagram() && !self.is_diagram_hidden() && run.diagram(&view).is_some()
    }

    pub fn is_diagram_hidden(&self) -> bool {
        let is_asked_for = self.question().is_some_and(|question| question.has_diagram);
        self.is_diagram_offered || (self.run().is_diagram_hidden() && !is_asked_for)
    }

    pub fn has_settings(&self) -> bool {
        !self.run().schema().is_empty()
    }

    pub fn set_parts(&mut self, parts: Parts) {
        if std::mem::replace(&mut self.chosen_parts, parts) != parts {
            self.changes.add(&[Changed::Picture, Changed::Results, Changed::Link]);
        }
    }

    /// Computes the next slice of a heavy change.
    pub fn work(&mut self) {
        self.work_for(SLICE_MS);
    }

    /// Computes what is left in one piece, for whatever cannot wait.
    pub fn finish_work(&mut self) {
        // A waiting action may begin further work.
        while self.runs.is_busy() {
            self.work_for(f64::INFINITY);
        }
    }

    /// Does something as soon as the runs are computed, unless the user pauses or asks for
    /// something else first.
    pub fn when_ready(&mut self, command: impl FnOnce(&mut PageState) + 'static) {
        if self.runs.is_busy() {
            self.deferred = Some(Box::new(command));
        } else {
            command(self);
        }
    }

    fn work_for(&mut self, ms: f64) {
        let Environment { now_ms, is_hidden, .. } = self.environment;
        let deadline = now_ms() + ms;
        // A hidden tab has nobody waiting, and its timers fire only once a second.
        let Some(done) = self.runs.work(&|| now_ms() >= deadline && !is_hidden()) else { return };
        self.messages.extend(done.complaints);
        if done.has_input_changed {
            self.input_changed();
        } else {
            self.moment_changed();
        }
        if let Some(command) = self.deferred.take() {
            command(self);
        }
        self.perform_waiting_actions();
    }

    /// Computes the runs after a change of their input.
    fn recompute(&mut self) {
        self.messages.forget_refusal();
        self.is_cancelling = false;
        self.runs.invalidate();
        self.work();
    }

    fn moment_changed(&mut self) {
        self.playback.known_events = self.run().events().len();
        self.pass_on_measurements();
        self.note_explained();
        if self.can_refine() {
            self.changes.add(&[Changed::Sampling]);
        }
        self.changes.add(&[
            Changed::Time,
            Changed::Results,
            Changed::Text,
            Changed::Picture,
            Changed::Link,
        ]);
    }

    fn input_changed(&mut self) {
        if let Some(handlers) = self.question_handlers {
            (handlers.after_input)(self);
        }
        self.moment_changed();
        self.changes.add(&[Changed::Input]);
    }
}
