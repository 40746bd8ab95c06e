//! Shows a result of the failure search in place of the user's run.
//!
//! A *counterexample* is a few actions, such as crashes, that break one of the explainer's checks.
//! A *remedy* is a set of settings under which the same actions do no harm.

use super::PageState;
use super::edits::{Edit, Snapshot};
use explainer::KeyResult;
use explainer::faults::Remedy;
use explainer::summary::Better;
use failure_search::Counterexample;

/// A result that a remedy changes.
#[derive(Clone, Debug, PartialEq)]
pub struct Difference {
    /// “stale reads 1 → 0”
    pub text: String,
    pub is_gain: bool,
}

/// The most important result that gets better, and the most important one that gets worse.
fn gain_and_cost(before: &[KeyResult], after: &[KeyResult]) -> Vec<Difference> {
    let differences = || after.iter().filter_map(|new| difference(before, new));
    let gain = differences().find(|difference| difference.is_gain);
    let cost = differences().find(|difference| !difference.is_gain);
    gain.into_iter().chain(cost).collect()
}

/// How a result has changed. `None` if it reads the same, or is neither better nor worse.
fn difference(before: &[KeyResult], new: &KeyResult) -> Option<Difference> {
    let shown =
        |result: &KeyResult| format!("{} {}", result.text, result.unit).trim_end().to_string();
    let old = before.iter().find(|old| old.name == new.name && shown(old) != shown(new))?;
    let is_gain = match new.better {
        Better::Lower => new.value? < old.value?,
        Better::Higher => new.value? > old.value?,
        Better::Neither => return None,
    };
    let text = format!("{} {} → {}", new.name, shown(old), shown(new));
    Some(Difference { text, is_gain })
}

impl PageState {
    /// Returns the user's run, for `bring_back`.
    pub fn set_aside(&mut self) -> Option<Snapshot> {
        self.finish_work();
        self.pause();
        self.snapshot(Edit::Run)
    }

    pub fn bring_back(&mut self, own: Snapshot) {
        self.edit(own.edit, None, |state| state.restore(own));
    }

    /// Pauses where the check breaks. The browser's Back button leads to the run before.
    pub fn show_counterexample(&mut self, found: &Counterexample) {
        if !self.has_steps_of(found) {
            self.leave_address();
        }
        self.pause();
        self.edit(Edit::Run, None, |state| {
            state.end_comparison();
            state.question = None;
            state.messages.earlier_model = None;
            state.chosen_parts = state.run().first_parts();
            state.read_layers(&found.link);
            state.runs.begin_replacing_first(state.run().begin_plain_beside(&found.link));
            state.recompute();
            state.finish_work();
        });
    }

    /// Plays the same steps with the remedy's settings, and returns what that gains and costs.
    pub fn show_remedy(&mut self, found: &Counterexample, remedy: &Remedy) -> Vec<Difference> {
        self.show_counterexample(found);
        let final_results = |state: &PageState| state.extras().map(|run| run.final_results());
        let before = final_results(self);
        self.set_settings(&remedy.settings);
        self.finish_work();
        self.replay_steps(found, self.run().settled_at());
        let Some((before, after)) = before.zip(final_results(self)) else { return Vec::new() };
        gain_and_cost(&before, &after)
    }

    pub fn replay_counterexample(&mut self, found: &Counterexample) {
        self.show_counterexample(found);
        self.replay_steps(found, self.runs.now());
    }

    fn replay_steps(&mut self, found: &Counterexample, until: sim::Micros) {
        // Begin half a second of playback before the first action.
        let lead_in = self.pace() / 2;
        self.seek(found.steps.first().map_or(0, |step| step.at.saturating_sub(lead_in)));
        self.when_ready(move |state| state.play_step(until));
    }

    pub fn has_steps_of(&self, found: &Counterexample) -> bool {
        self.run().link().actions == found.link.actions
    }

    pub fn has_settings_of(&self, remedy: &Remedy) -> bool {
        let value_of = |key| self.setting_index(key).map(|index| self.run().setting_value(index));
        remedy.settings.iter().all(|setting| value_of(setting.key) == Some(setting.value))
    }
}

#[cfg(test)]
mod tests {
    use crate::state::tests::open;
    use failure_search::{Offer, Search};

    #[test]
    fn a_remedy_shows_gain_and_cost_and_the_own_run_comes_back() {
        let mut state = open("#/quorum?w=1&r=1&do=5ms:crash(2)&t=9ms");
        let own_link = state.shared_link();
        let own = state.set_aside().unwrap();
        let report = Search::new(
            &state.extras().unwrap().version(),
            quorum::REGISTRATION.faults.unwrap(),
            None,
        )
        .finish();
        let finding = &report.findings[0];
        let found = finding.counterexample.as_ref().unwrap();
        state.show_counterexample(found);
        assert_eq!(state.shared_link(), found.link);
        let Offer::Remedy(remedy) = &finding.offer else { panic!("{finding:?}") };
        let differences = state.show_remedy(found, remedy);
        assert!(state.has_steps_of(found) && state.has_settings_of(remedy));
        let gains: Vec<_> = differences.iter().map(|difference| difference.is_gain).collect();
        assert_eq!(gains, [true, false], "{differences:?}");
        state.bring_back(own);
        assert_eq!(state.shared_link(), own_link);
    }
}
