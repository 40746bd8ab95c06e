//! What the user does to the run of a lesson's step: moving its controls, dragging in its picture,
//! and solving its task.
//!
//! The step itself never changes. The user's changes go into an `Attempt`, which is a link and the
//! time until which it plays. Methods that end in `_impl` are called through `step_commands`.

use super::PageState;
use explainer::overlay::{NOTE_KEY, NoteChoice};
use explainer::player::Change;
use link::frame::Show;
use questions::TimedAction;
use sim::Micros;
use teaching::Step;
use teaching::fact::evidence;
use teaching::lesson::{Attempt, SheetNumber};

/// For how many seconds a slide plays at most after a “what if”: an action that the presenter
/// improvises, and that may need longer than the step allows for its own controls.
const WHAT_IF_SECONDS: u64 = 15;

impl PageState {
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

    /// The guided step, unless its question is still open: that is about the step's own run.
    fn changeable_step(&self) -> Option<&'static Step> {
        let step = self.guided_step()?;
        self.open_question().is_none().then_some(step)
    }

    /// The user's changes so far, to which another can be added.
    fn attempt(&self) -> Option<Attempt> {
        let step = self.changeable_step()?;
        let mut attempt = self.lesson.attempt.clone().unwrap_or_else(|| step.attempt());
        // An author's note is about their own run, and may be false of the user's.
        attempt.link.parts.retain(|(key, note)| key != NOTE_KEY || note.is_empty());
        Some(attempt)
    }

    pub(super) fn attempt_setting_impl(&mut self, key: &str, value: &str) {
        // As in Explore, a setting replaces a calculator's text that would override it.
        let overridden =
            self.setting_index(key).filter(|index| self.run().is_setting_overridden(*index));
        let text_key = overridden.map(|_| self.run().text_link_key());
        self.attempt_anew(&|attempt| {
            attempt.link.parts.retain(|(known, _)| Some(&**known) != text_key);
            attempt.set(key, value);
        });
    }

    pub fn attempt_sheet_number(
        &mut self,
        number: &SheetNumber,
        position: usize,
    ) -> Result<(), String> {
        let Some(mut changed) = self.attempt() else { return Ok(()) };
        self.seek(self.runs.now().max(changed.earliest_action()));
        self.finish_work();
        let Some(run) = self.extras() else { return Ok(()) };
        number.choose(position, run, &mut changed)?;
        self.attempt_anew(&|attempt| attempt.clone_from(&changed));
        Ok(())
    }

    /// Plays the step from its start with another value of a setting.
    pub fn replay_with_setting(&mut self, key: &str, value: &str) {
        let Some(mut attempt) = self.attempt() else { return };
        attempt.set(key, value);
        self.restart_step(Some(attempt));
    }

    /// Plays the run of one row of the step's table from its start.
    pub fn show_row(&mut self, index: usize) {
        let table = self.guided_step().and_then(Step::alternatives);
        let (Some(table), Some(mut attempt)) = (table, self.attempt()) else { return };
        table.choose_row(index, &mut attempt.link);
        self.restart_step(Some(attempt));
    }

    /// Switches the fault of the step's table on or off.
    pub fn switch_fault(&mut self, is_on: bool) {
        let Some(step) = self.guided_step() else { return };
        let Some(table) = step.alternatives() else { return };
        self.attempt_anew(&|attempt| table.switch_fault(is_on, &mut attempt.link, &step.link()));
    }

    /// Computes the run anew with a change. A run that plays goes on; any other shows at once what
    /// comes of it.
    pub fn attempt_anew(&mut self, change: &dyn Fn(&mut Attempt)) {
        let Some(mut attempt) = self.attempt() else { return };
        change(&mut attempt);
        if !self.playback.is_playing {
            self.pause();
        }
        let link =
            attempt.link_at(if self.playback.is_playing { self.runs.now() } else { attempt.until });
        self.lesson.set_attempt(Some(attempt));
        self.open_run(&link);
        self.when_ready(PageState::go_to_ending);
    }

    /// Shows the end of the user's run of the step. A run that plays heads there.
    pub fn go_to_ending(&mut self) {
        if self.lesson.attempt.is_none() {
            return;
        }
        self.find_ending();
        let end = self.lesson.step_end();
        if !self.playback.is_playing {
            self.seek(end);
        } else if self.playback.stop_at.is_some_and(|stop| stop != end) {
            self.play_step(end);
        }
    }

    /// Plays the step to its end, as soon as its changed run is computed.
    fn play_attempt(&mut self) {
        self.when_ready(|state| {
            state.find_ending();
            state.play_step(state.lesson.step_end());
        });
    }

    pub(super) fn act_in_step_impl(&mut self, step: &Step, action: &str, name: &str) {
        if let Err(why) = self.attempt_action(step, action) {
            self.messages.refuse(name, &why);
        }
    }

    fn attempt_action(&mut self, step: &Step, action: &str) -> Result<(), String> {
        let mut attempt = self.attempt().ok_or("answer the question first, or skip it")?;
        let now = self.runs.now();
        // A reader's action comes after the script that the text is about. In an own figure it
        // replaces the rest of the script, and on a slide it joins it.
        let is_own_figure = self.lesson.own_figure.is_some();
        let mut later = Vec::new();
        if (is_own_figure || self.lesson.is_presented) && now < attempt.earliest_action() {
            let done = attempt.link.actions.iter().take_while(|(at, _)| *at <= now).count();
            later = attempt.link.actions.split_off(done);
            if is_own_figure {
                later.clear();
                attempt.until = now;
            }
        }
        // An algorithm rests only at events. Acting at the time of its last event, or of its last
        // action, would leave no time in between.
        let is_at_last_event = self.lesson.last_event_at.is_some_and(|at| at <= now);
        let is_within_script = step.is_stepped() && now < attempt.earliest_action();
        let waits_for_end = is_at_last_event || is_within_script;
        let earliest = if waits_for_end { attempt.until } else { attempt.earliest_action() };
        let outcome = self.change_at_rest(|run| {
            run.seek(run.now().max(earliest));
            run.seek(run.ready_at(action));
            let before = run.extras().and_then(|run| evidence(run, step, &[]));
            run.begin(Change::Act(action)).map(|()| before)
        });
        // On a slide, a refused action must not play the answer.
        if outcome.is_err() && !self.lesson.is_presented {
            self.play_attempt();
        }
        let before = outcome?;

        // Until the run is computed, only the time for which the action plays is unknown.
        let mut so_far = attempt.clone();
        so_far.link.actions.push((self.runs.now(), action.into()));
        self.lesson.set_attempt(Some(so_far));
        let (action, after_action) = (action.to_string(), step.after_action);
        self.when_ready(move |state| {
            attempt.acted(state.run(), &action, state.play_time(after_action));
            state.continue_attempt(attempt, later);
            state.lesson.evidence_before_action = before;
        });
        Ok(())
    }

    /// For how long the action that was just done plays. A “what if” on a slide may need longer than
    /// the step's own `after_action`.
    fn play_time(&self, after_action: Option<Micros>) -> Option<Micros> {
        if !self.lesson.is_presented {
            return after_action;
        }
        let until_settled = self.run().settled_at() - self.runs.now();
        after_action.max(Some(until_settled.min(WHAT_IF_SECONDS * self.pace())))
    }

    /// Plays on from the user's action, with the step's own actions that were `postponed` for it.
    fn continue_attempt(&mut self, mut attempt: Attempt, postponed: Vec<TimedAction>) {
        let acted_at = self.runs.now();
        // The open run lacks the postponed actions, and still has the author's note.
        let must_reopen =
            !postponed.is_empty() || matches!(self.run().overlay().note, NoteChoice::Own(_));
        for (at, action) in postponed {
            attempt.link.actions.push((at.max(acted_at), action));
        }
        let link = attempt.link_at(acted_at);
        self.lesson.set_attempt(Some(attempt));
        if !must_reopen {
            return self.play_attempt();
        }

        self.open_run(&link);
        self.when_ready(|state| {
            // The user's action may have made a later one impossible, as by crashing the same server
            // first. That one is dropped, which is no mistake of theirs.
            state.messages.clear();
            let possible = state.run().link().actions;
            if let Some(attempt) = &mut state.lesson.attempt {
                attempt.link.actions = possible;
            }
            state.play_attempt();
        });
    }

    /// Plays the step from its start: as it was written, or with these changes.
    pub(super) fn restart_step_impl(&mut self, attempt: Option<Attempt>) {
        let Some(step) = self.changeable_step() else {
            return;
        };
        self.pause();
        let link = attempt.as_ref().map_or_else(|| step.link(), |attempt| attempt.link.clone());
        let waits_for_reader = attempt.is_none() && step.is_stepped();
        self.lesson.set_attempt(attempt);
        self.open_run(&link);
        if !waits_for_reader {
            self.play_attempt();
        }
    }

    /// Plays the step with the solution of its task.
    pub fn show_solution(&mut self) {
        self.lesson.is_solved = true;
        self.restart_step(self.guided_step().and_then(|step| step.solution(self.entry_of(step)?)));
    }

    /// Whether the run meets the goal of the step's task. `None` unless it rests at its end.
    pub fn meets_goal(&self) -> Option<bool> {
        let is_at_rest = !self.runs.is_busy() && self.is_at_end_of_step();
        let task = self.guided_step()?.task.as_ref()?;
        let run = self.extras()?;
        is_at_rest.then(|| task.is_solved(run))
    }
}
