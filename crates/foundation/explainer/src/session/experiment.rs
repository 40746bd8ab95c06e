//! Replays the same actions under changed settings, so that the user can compare the outcomes.
//!
//! Some actions do not fit the new settings: crashing server 5 is impossible with three servers.
//! The session's `history` keeps all actions of every branch, and its `actions` leave out those
//! that do not fit. Such *skipped* actions come back when the user restores the settings.
//!
//! A *scripted* action is one of the topic's opening demonstration, `Meta::first`. It is also
//! skipped if it would override a setting that the user has changed.

use super::{Session, setting_at, short_meta};
use crate::settings::SettingKey;
use crate::{Explainer, LinkAction, SettingsSchema};
use sim::Micros;

fn is_scripted<E: Explainer>(at: Micros, action: &E::Action) -> bool {
    short_meta::<E>().first_link().actions.contains(&(at, action.to_link()))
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

    /// Whether this is a scripted action that would override a setting which the user has changed.
    fn is_contradicted(&self, at: Micros, action: &E::Action) -> bool {
        let Some(original) = &self.original_settings else { return false };
        let settings = <E::Settings as SettingsSchema>::Setting::ALL;
        let overrides_a_change = settings.iter().enumerate().any(|(index, setting)| {
            let overrides = E::contradicts(action, *setting) || E::replaces(action, *setting);
            overrides && self.settings.get(index) != original.get(index)
        });
        overrides_a_change && is_scripted::<E>(at, action)
    }

    /// Removes the actions that replace the value of the setting with this index, which the user
    /// has just changed. They would undo that change.
    pub(super) fn remove_actions_that_replace(&mut self, index: usize) {
        let Some(setting) = setting_at::<E>(index) else { return };
        let mut actions = self.history.actions().to_vec();
        // Scripted actions are only skipped, so that they come back with the earlier value.
        actions
            .retain(|(at, action)| !E::replaces(action, setting) || is_scripted::<E>(*at, action));
        self.history.replace_actions(actions);
    }

    /// Adds an action of the user. Later actions stay behind on the old branch, whether they are
    /// skipped or not.
    pub(super) fn record_action(&mut self, at: Micros, action: E::Action) {
        if self.is_contradicted(at, &action) {
            // The user repeats a skipped action of the script by hand, so it must be neither
            // skipped nor doubled.
            self.history.replace_actions(self.actions.clone());
            self.original_settings = Some(self.settings.clone());
        }
        self.actions.truncate(self.action_count_at(at));
        self.actions.push((at, action.clone()));
        self.history.act(at, action);
    }

    /// Removes the latest action that is not skipped, and returns its time.
    pub(super) fn remove_latest_action(&mut self) -> Option<Micros> {
        let latest = self.actions.pop()?;
        let mut actions = self.history.actions().to_vec();
        let index = actions.iter().rposition(|action| *action == latest)?;
        let (at, _) = actions.remove(index);
        self.history.replace_actions(actions);
        Some(at)
    }

    /// Limits the run to its possible actions. The others are forgotten, unless a change of
    /// settings may be the cause.
    pub(super) fn keep_actions(&mut self, possible: Vec<(Micros, E::Action)>) {
        if self.original_settings.is_none() {
            self.history.replace_actions(possible.clone());
        }
        self.actions = possible;
    }
}
