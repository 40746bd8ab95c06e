//! What the reader does to a step's run: controls, handles, and the solving of a task.

use super::PageState;
use crate::web::dom::frame;
use explainer::lesson::Attempt;
use explainer::{Player, Readout, Step};
use link::frame::Show;
use sim::Micros;

impl PageState {
    /// The step whose words stand beside the run. Changes of the run are then the reader's attempt at that step.
    pub(super) fn told_step(&self) -> Option<&'static Step> {
        let is_told = frame::shows(Show::LESSON) && !self.lesson.altered.get_untracked();
        self.step_here().map(|(_, step)| step).filter(|_| is_told)
    }

    /// The moment at which the step comes to rest. The reader's actions make it later.
    pub fn step_end(&self) -> Micros {
        let own = || self.step_here().map_or(0, |(_, step)| step.end());
        self.lesson.attempt.get_untracked().map_or_else(own, |attempt| attempt.until)
    }

    /// Whether the numbers in the step's text are no longer those of the run. Subscribes the calling effect.
    pub fn has_left_text(&self) -> bool {
        let differs = |told: &Readout, now: &[Readout]| now.iter().any(|it| it.key == told.key && it.text != told.text);
        let now = self.lesson.attempt.get().and_then(|_| self.with_readouts(0, |player| player.readouts()));
        now.is_some_and(|now| self.outcome().iter().any(|told| differs(told, &now)))
    }

    /// `None` while a question is open, because the question is about the step's own run.
    fn attempt(&self) -> Option<Attempt> {
        let step = self.told_step().filter(|_| self.open_question().is_none())?;
        Some(self.lesson.attempt.get_untracked().unwrap_or_else(|| step.attempt()))
    }

    pub fn attempt_setting(&self, key: &str, value: &str) {
        self.attempt_anew(&|attempt| attempt.set(key, value));
    }

    /// Plays the step from its start with another value of a setting.
    pub fn replay_with_setting(&self, key: &str, value: &str) {
        let Some(mut attempt) = self.attempt() else { return };
        attempt.set(key, value);
        self.restart_step(Some(attempt));
    }

    /// Computes the run anew with a change. A run that plays goes on; any other shows at once what comes of it.
    pub fn attempt_anew(&self, change: &dyn Fn(&mut Attempt)) {
        let Some(mut attempt) = self.attempt() else { return };
        change(&mut attempt);
        if !self.clock.playing.get_untracked() {
            self.pause();
        }
        let link = attempt.link_at(if self.clock.playing.get_untracked() { self.now() } else { attempt.until });
        self.lesson.attempt.set(Some(attempt));
        self.begin_run(&link);
    }

    pub(super) fn attempt_action(&self, step: &Step, action: &str) -> Result<(), String> {
        let mut attempt = self.attempt().ok_or("answer the question first, or skip it")?;

        let mut outcome = Ok(());
        self.change(|player: &mut dyn Player| {
            player.seek(player.now().max(attempt.earliest_action()));
            outcome = player.act(action);
            if outcome.is_ok() {
                attempt.acted(player, action, step.after_action);
                self.lesson.attempt.set(Some(attempt));
            }
        });
        self.play_step(self.step_end());
        outcome
    }

    /// Plays the step from its start: as it was written, or with these changes.
    pub fn restart_step(&self, attempt: Option<Attempt>) {
        let Some(step) = self.told_step().filter(|_| self.open_question().is_none()) else { return };
        self.pause();
        let link = attempt.as_ref().map_or_else(|| step.link(), |attempt| attempt.link.clone());
        self.lesson.attempt.set(attempt);
        self.begin_run(&link);
        self.when_ready(|page| page.play_step(page.step_end()));
    }

    pub(super) fn has_unsolved_task(&self) -> bool {
        self.told_step().is_some_and(|step| step.task.is_some()) && !self.lesson.is_solved.get_untracked()
    }

    /// Plays the step with the solution of its task.
    pub fn show_solution(&self) {
        self.lesson.is_solved.set(true);
        self.restart_step(self.told_step().and_then(|step| step.solution(self.entry_of(step)?)));
    }

    /// Whether the run meets the goal of the step's task. `None` unless it rests at its end. Subscribes the calling effect.
    pub fn meets_goal(&self) -> Option<bool> {
        let is_at_rest = self.layout.computed.get().is_none() && self.time().0 >= self.step_end().min(self.end());
        let task = self.told_step()?.task.as_ref().filter(|_| is_at_rest)?;
        self.with_untracked(0, |player| task.is_solved(player))
    }
}
