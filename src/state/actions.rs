//! What the user can do with the runs: perform actions, change settings, switch branches, and
//! follow a subject.

use super::edits::Edit;
use super::{Answer, Changed, PageState, Side};
use draw::scene::Subject;
use explainer::player::Change;
use explainer::{Assignment, Drawn, Gesture, PlainPlayer};
use link::Link;
use link::frame::Show;

/// An action in link syntax, and the name by which the user knows it.
pub(super) struct WaitingAction {
    action: String,
    name: String,
}

impl PageState {
    /// Performs `action`, given in link syntax, at the current time, then plays until the run
    /// settles.
    pub fn act(&mut self, action: &str) {
        let button = self.run().action_buttons().into_iter().find(|button| button.act == action);
        self.act_named(action, &button.map_or_else(|| link::decode(action), |button| button.label));
    }

    /// Like `act`, with the name by which the user knows the action.
    pub fn act_named(&mut self, action: &str, name: &str) {
        // An action applies to the world that all earlier changes lead to.
        if self.runs.is_busy() {
            self.waiting_actions.push(WaitingAction { action: action.into(), name: name.into() });
            return;
        }
        if let Some(step) = self.guided_step() {
            return self.act_in_step(step, action, name);
        }
        if let Err(why) = self.edit(Edit::Action, None, |state| state.begin_action(action)) {
            self.messages.refuse(name, &why);
        }
    }

    pub(super) fn perform_waiting_actions(&mut self) {
        while !self.runs.is_busy() && !self.waiting_actions.is_empty() {
            let WaitingAction { action, name } = self.waiting_actions.remove(0);
            self.act_named(&action, &name);
        }
    }

    fn begin_action(&mut self, action: &str) -> Result<(), String> {
        let run = self.runs.first_mut();
        run.seek(run.ready_at(action));
        self.moment_changed();
        self.change(Change::Act(action))?;
        self.follow_action();
        Ok(())
    }

    /// Plays until the run settles, and hurries through idle time on the way. A question's traffic
    /// goes on after that.
    pub(super) fn follow_action(&mut self) {
        self.playback.acted_at = Some(self.runs.now());
        self.playback.hurry = None;
        if self.has_moving_question() { self.play_until(None) } else { self.play_until_settled() }
    }

    /// Whether the picture may change the run. The author of a figure may have left its actions
    /// out.
    pub fn can_act(&self) -> bool {
        let Some(step) = self.guided_step() else {
            return self.lesson.step().is_none() && self.environment.shows(Show::ACTIONS);
        };
        // A form's commands change the user's data, and a step has no form to show or undo that.
        let is_fixed_figure = self.environment.is_embedded() && step.controls.is_empty();
        self.open_question().is_none() && !self.has_form() && !is_fixed_figure
    }

    /// Does what the user has drawn, dragged or clicked in the picture. `clock_s` is the wall
    /// clock.
    pub fn apply_gesture(
        &mut self,
        gesture: Gesture,
        drawn: Drawn,
        clock_s: u64,
    ) -> Result<(), String> {
        match drawn {
            Drawn::Act(action) => self.act_named(&action, "Your change in the picture"),
            Drawn::Command(command) => {
                _ = self.submit(explainer::form::Command { clock_s, ..command })?
            }
            Drawn::Set(settings) => {
                self.set_settings(&settings);
                // A click opens another run, which plays from its start.
                if gesture == Gesture::Click && self.guided_step().is_some() {
                    self.restart_step(self.lesson.attempt.clone());
                } else if gesture == Gesture::Click {
                    self.seek(0);
                    self.play_until_settled();
                }
            }
        }
        Ok(())
    }

    pub fn undo_action(&mut self) {
        self.take_back(Change::Undo);
    }

    pub(super) fn remove_actions(&mut self) {
        self.take_back(Change::Reset);
    }

    /// In a step, only the user's own changes can be taken back.
    fn take_back(&mut self, change: Change) {
        if self.guided_step().is_some() { self.restart_step(None) } else { self.pause_for(change) }
    }

    pub fn switch_branch(&mut self, branch: usize) {
        self.pause_for(Change::Branch(branch));
    }

    pub fn set_seed(&mut self, seed: u64) {
        self.pause_for(Change::Seed(seed));
    }

    fn pause_for(&mut self, change: Change) {
        self.pause();
        let _ = self.edit(Edit::Run, None, |state| state.change(change));
    }

    /// Changes the first run, and makes the second follow. Only an action can fail.
    fn change(&mut self, change: Change) -> Result<(), String> {
        self.runs.first_mut().begin(change)?;
        self.recompute();
        Ok(())
    }

    /// Pauses, and changes the first run once all earlier changes are computed.
    pub(super) fn change_at_rest<T>(
        &mut self,
        change: impl FnOnce(&mut dyn PlainPlayer) -> T,
    ) -> T {
        self.pause();
        self.finish_work();
        let result = change(&mut **self.runs.first_mut());
        self.recompute();
        result
    }

    /// Replaces the first run by the run that a link describes.
    pub fn open_run(&mut self, link: &Link) {
        if self.lesson.own_figure.is_some() {
            // The messages were about the run before.
            self.messages.clear();
        }
        self.waiting_actions.clear();
        self.runs.begin_replacing_first(self.topic.begin(link));
        self.recompute();
    }

    /// Draws other random numbers: through the topic's setting `sample` if it has one that applies,
    /// and otherwise through the seed. Compared runs both get them.
    pub fn take_another_sample(&mut self) {
        let sample = self
            .setting_index(explainer::settings::SAMPLE_KEY)
            .filter(|index| self.run().setting_matters(*index));
        self.edit(Edit::Run, None, |state| match sample {
            Some(index) => {
                state.set_setting(Side::First, index, state.run().setting_value(index) + 1)
            }
            None => _ = state.change(Change::Seed(state.run().seed().wrapping_add(1))),
        });
    }

    pub(super) fn setting_index(&self, key: &str) -> Option<usize> {
        self.run().schema().iter().position(|spec| spec.key == key)
    }

    /// A run that plays goes on, so that the user sees what the setting does. The second run
    /// follows the first.
    pub(super) fn set_setting(&mut self, side: Side, index: usize, number: i64) {
        let Some(spec) = self.run().schema().get(index) else { return };
        let value = spec.write(spec.clamp(number));
        if side == Side::Second {
            // A value for a setting discards a calculator's text that overrides the setting.
            let second = self.runs.get(side).filter(|run| run.is_setting_overridden(index));
            let text_key = second.map(|run| run.text_link_key());
            self.runs
                .overrides
                .retain(|(known, _)| known != spec.key && Some(&**known) != text_key);
            self.runs.overrides.push((spec.key.into(), value));
            self.recompute();
        } else if self.guided_step().is_some() {
            // Only a figure's panel of settings can be reached while the question is open.
            self.answer(Answer::default());
            self.attempt_setting(spec.key, &value);
        } else {
            self.runs.begin_setting(index, number);
            self.recompute();
        }
    }

    pub fn set_settings(&mut self, assignments: &[Assignment]) {
        self.edit(Edit::Settings, None, |state| {
            for Assignment { key, value, .. } in assignments {
                if let Some(index) = state.setting_index(key) {
                    state.set_setting(state.edited_side, index, *value);
                }
            }
        });
    }

    /// Follows what the user has clicked, or stops following it. Opening its diagram would resize
    /// the picture under the pointer, so Explore shows a button for the diagram instead.
    pub fn select(&mut self, subject: Option<Subject>) {
        let was_hidden = self.is_diagram_hidden();
        self.follow(subject.filter(|clicked| self.run().followed() != Some(*clicked)));
        let has_diagram = self.run().followed().is_some() && self.run().has_diagram();
        self.is_diagram_offered = was_hidden && has_diagram && !self.environment.is_embedded();
    }

    pub fn follow(&mut self, subject: Option<Subject>) {
        self.is_diagram_offered = false;
        self.runs.iter_mut().for_each(|run| run.set_follow(subject));
        self.moment_changed();
        if self.has_sliders() {
            // The followed quantity is an input of a calculator's studies.
            self.changes.add(&[Changed::Input]);
        }
    }
}
