//! Undo and Redo for all that the user does to a run.

use super::history::{History, Series};
use super::question::Exploring;
use super::runs::Overrides;
use super::{PageState, Side};
use explainer::player::{HistoryDirection, Version};
use sim::Micros;

/// In a calculator, a pause of this length ends a series of edits.
const PAUSE_MS: f64 = 600.0;

pub type Edits = History<Snapshot>;

/// What kind of thing one step of the history changed.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Edit {
    Action,
    Settings,
    /// A change of a calculator's text or of a form.
    Data,
    /// Leads to another run.
    Run,
    /// Leads to a question or out of one. The user has made nothing by it.
    Visit,
}

/// What Undo brings back.
#[derive(Clone)]
pub struct Snapshot {
    /// The kind of edit that separates this snapshot from the next one towards the present.
    pub(super) edit: Edit,
    pub(super) settings: Vec<i64>,
    pub(super) exploring: Exploring,
    parts: explainer::Parts,
    input: Input,
    /// `None` unless runs are compared.
    pub(super) overrides: Option<Overrides>,
    pub(super) now: Micros,
}

/// What is kept of the first run.
#[derive(Clone)]
enum Input {
    Version(Version),
    /// Only a calculator's text. This is used in a lesson, whose steps have a Reset for everything
    /// else, and in a plain figure, which cannot make versions.
    Text(String),
}

impl Input {
    fn is_same(&self, other: &Input) -> bool {
        match (self, other) {
            (Input::Version(version), Input::Version(other)) => version.is_same(other),
            (Input::Text(text), Input::Text(other)) => text == other,
            _ => false,
        }
    }
}

impl Snapshot {
    /// The same input at another moment.
    pub(super) fn at(self, now: Micros) -> Snapshot {
        Snapshot { now, ..self }
    }

    /// The same, to be restored with its own moment and layers.
    pub(super) fn visited(self) -> Snapshot {
        Snapshot { edit: Edit::Visit, ..self }
    }

    pub(super) fn version(&self) -> Option<Version> {
        match &self.input {
            Input::Version(version) => Some(version.clone()),
            Input::Text(_) => None,
        }
    }
}

impl PageState {
    pub(super) fn setting_values(&self, side: Side) -> Vec<i64> {
        let Some(run) = self.runs.get(side) else { return Vec::new() };
        (0..run.schema().len()).map(|index| run.setting_value(index)).collect()
    }

    /// `None` after Undo.
    pub(super) fn before_latest_edit(&self) -> Option<&Snapshot> {
        if self.has_undone { None } else { self.history.peek(HistoryDirection::Back) }
    }

    /// The kind of the edit that was made, undone or redone last.
    pub(super) fn latest_edit(&self) -> Option<Edit> {
        let side = if self.has_undone { HistoryDirection::Forward } else { HistoryDirection::Back };
        Some(self.history.peek(side)?.edit)
    }

    /// The snapshots to which Undo leads and then the present one.
    pub(super) fn snapshots_so_far(&self) -> Vec<Snapshot> {
        self.history.earlier().iter().cloned().chain(self.snapshot(Edit::Run)).collect()
    }

    /// If the latest edit was one of settings: the index and the former value of each.
    pub fn edited_settings(&self) -> Vec<(usize, i64)> {
        let Some(before) = self.before_latest_edit() else { return Vec::new() };
        if before.edit != Edit::Settings || self.runs.wants_second() {
            return Vec::new();
        }
        let former_values = before.settings.iter().copied().enumerate();
        former_values.filter(|(index, value)| self.run().setting_value(*index) != *value).collect()
    }

    /// A remark such as “now 6” if actions have changed the quantity that a setting starts with.
    pub fn remark_on_setting(&self, index: usize) -> Option<String> {
        let run = self.edited_extras()?;
        let spec = run.schema().get(index)?;
        let present = spec.value_in(&run.present_values())?;
        if present == run.setting_value(index) {
            return None;
        }
        Some(format!("now {}", spec.show(present)))
    }

    pub(super) fn snapshot(&self, edit: Edit) -> Option<Snapshot> {
        let extras = if self.lesson.shown_step().is_some() { None } else { self.extras() };
        let input = match extras {
            Some(run) => Input::Version(run.version()),
            None if self.has_text() => Input::Text(self.run().annotated_text().text),
            None => return None,
        };
        Some(Snapshot {
            edit,
            settings: self.setting_values(Side::First),
            exploring: self.exploring.clone(),
            parts: self.chosen_parts,
            input,
            overrides: self.runs.wants_second().then(|| self.runs.overrides.clone()),
            now: self.runs.now(),
        })
    }

    /// A step's run has its own edits. Those of the user's run wait until the lesson ends.
    pub(super) fn history(&self) -> &History<Snapshot> {
        if self.lesson.place.is_some() { &self.lesson.history } else { &self.history }
    }

    pub(super) fn history_mut(&mut self) -> &mut History<Snapshot> {
        if self.lesson.place.is_some() { &mut self.lesson.history } else { &mut self.history }
    }

    /// Makes all that `change` does one step of the history, unless it changes nothing.
    pub(super) fn edit<T>(
        &mut self,
        edit: Edit,
        series: Option<Series>,
        change: impl FnOnce(&mut PageState) -> T,
    ) -> T {
        let before = self.snapshot(edit);
        let result = change(self);
        self.record(before, series);
        result
    }

    fn record(&mut self, before: Option<Snapshot>, series: Option<Series>) {
        let Some(before) = before else { return };
        let Some(after) = self.snapshot(before.edit) else { return };
        // A run that is still being opened is not in the snapshot yet.
        let is_unchanged = !self.runs.is_replacing_first()
            && before.input.is_same(&after.input)
            && before.overrides == after.overrides
            && before.exploring == after.exploring;
        if is_unchanged {
            return;
        }

        let now_ms = (self.environment.now_ms)();
        let pause_ms = now_ms - std::mem::replace(&mut self.calculator.edited_ms, now_ms);
        if self.has_text() && pause_ms >= PAUSE_MS {
            self.end_series();
        }
        self.has_undone = false;
        self.history_mut().record(before, series);
    }

    /// Ends a drag, so that the next change of its setting is a step of its own.
    pub fn end_series(&mut self) {
        self.history_mut().end_series();
    }

    pub fn can_revert(&self, direction: HistoryDirection) -> bool {
        self.history().peek(direction).is_some()
    }

    /// Undoes or redoes one edit, and returns to the moment that the user saw then. After a setting
    /// or a command of a form, the moment stays and playback goes on, except in a calculator, whose
    /// actions change its text over time.
    pub fn revert(&mut self, direction: HistoryDirection) {
        let Some(neighbour) = self.history().peek(direction) else { return };
        let Some(current) = self.snapshot(neighbour.edit) else { return };
        let Some(wanted) = self.history_mut().step(direction, current) else { return };
        let redoes_action = wanted.edit == Edit::Action && direction == HistoryDirection::Forward;
        self.has_undone = direction == HistoryDirection::Back;
        self.restore(wanted);
        if redoes_action && !self.playback.is_playing {
            self.follow_action();
        }
    }

    pub(super) fn restore(&mut self, wanted: Snapshot) {
        let keeps_moment = self.has_form() || (wanted.edit == Edit::Settings && !self.has_text());
        match wanted.overrides {
            Some(overrides) => self.runs.ask_for_second(overrides),
            None => self.end_comparison(),
        }
        self.exploring = wanted.exploring;
        let plays_on =
            if keeps_moment { self.playback.is_playing } else { self.has_moving_question() };
        if matches!(wanted.edit, Edit::Run | Edit::Visit) {
            self.chosen_parts = wanted.parts;
        }
        self.pause();
        match &wanted.input {
            Input::Version(version) => {
                // A version replaces all changes that are still being computed.
                self.waiting_actions.clear();
                self.runs.abandon_openings();
                let moment = if keeps_moment { self.runs.now() } else { wanted.now };
                if let Some(run) = self.runs.first_mut().extras_mut() {
                    run.begin_restore(version, moment);
                }
            }
            Input::Text(text) => {
                self.finish_work();
                if *text != self.run().annotated_text().text {
                    self.runs.first_mut().set_text(text);
                }
            }
        }
        self.recompute();
        let has_own_actions = self
            .question()
            .is_some_and(|question| question.run.actions != self.run().link().actions);
        if plays_on {
            self.play_until(None);
        } else if has_own_actions && !keeps_moment {
            // An earlier action may have been under way.
            self.play_until_settled();
        }
    }
}
