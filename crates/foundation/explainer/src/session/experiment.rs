//! Replays the same actions under changed settings. The history keeps all actions of every branch,
//! and the run skips those that do not fit the current settings.

use super::Session;
use crate::extras::early_meta;
use crate::settings::SettingKey;
use crate::{Explainer, LinkAction, SettingsSchema};
use sim::Micros;

fn is_scripted<E: Explainer>(at: Micros, action: &E::Action) -> bool {
    early_meta::<E>().first_link().actions.contains(&(at, action.to_link()))
}

impl<E: Explainer> Session<E> {
    /// Computes the run anew after a change of the seed, or of the settings from `earlier`.
    pub(super) fn repeat_experiment(&mut self, earlier: E::Settings, to: Micros) {
        self.original_settings.get_or_insert(earlier);
        self.begin_anew(to);
    }

    /// The actions of the current branch that a replay tries.
    pub(super) fn planned_actions(&self) -> Vec<(Micros, E::Action)> {
        let mut actions = self.history.actions().to_vec();
        actions.retain(|(at, action)| !self.is_contradicted(*at, action));
        actions
    }

    /// Whether this is an action of the first view that would undo a setting which the user has
    /// changed.
    fn is_contradicted(&self, at: Micros, action: &E::Action) -> bool {
        let Some(original) = &self.original_settings else { return false };
        let mut all = <E::Settings as SettingsSchema>::Setting::ALL.iter().enumerate();
        let overrides = |setting| E::contradicts(action, setting) || E::replaces(action, setting);
        all.any(|(index, setting)| {
            overrides(*setting) && self.settings.get(index) != original.get(index)
        }) && is_scripted::<E>(at, action)
    }

    /// The user has the last word on the setting with this index.
    pub(super) fn remove_actions_that_replace(&mut self, index: usize) {
        let Some(setting) = <E::Settings as SettingsSchema>::Setting::ALL.get(index) else {
            return;
        };
        let mut all = self.history.actions().to_vec();
        // The first view's actions are only skipped, and come back with the earlier value.
        all.retain(|(at, action)| !E::replaces(action, *setting) || is_scripted::<E>(*at, action));
        self.history.replace_actions(all);
    }

    /// Later actions stay behind on the old branch, whether they are skipped or not.
    pub(super) fn record_action(&mut self, at: Micros, action: E::Action) {
        if self.is_contradicted(at, &action) {
            // The user repeats a skipped action of the script by hand, so it must be neither
            // skipped nor doubled.
            self.history.replace_actions(self.actions.clone());
            self.original_settings = Some(self.settings.clone());
        }
        self.actions.truncate(self.actions_by(at));
        self.actions.push((at, action.clone()));
        self.history.act(at, action);
    }

    /// Removes the latest action that is not skipped, and returns its time.
    pub(super) fn remove_latest_action(&mut self) -> Option<Micros> {
        let latest = self.actions.pop()?;
        let mut all = self.history.actions().to_vec();
        all.remove(all.iter().rposition(|action| *action == latest)?);
        self.history.replace_actions(all);
        Some(latest.0)
    }

    /// Limits the run to its possible actions. The others are forgotten, unless a change of
    /// settings may be the cause.
    pub(super) fn keep_actions(&mut self, possible: Vec<(Micros, E::Action)>) {
        if self.original_settings.is_none() {
            self.history.replace_actions(possible.clone());
        }
        self.actions = possible;
    }

    pub(super) fn skipped_action_count(&self) -> usize {
        self.history.actions().len().saturating_sub(self.actions.len())
    }
}
