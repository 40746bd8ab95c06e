//! Gives the page access to the settings and the seed of a session, by the index of each setting.

use crate::player::{Change, Comparison, Editor, SettingsAccess};
use crate::session::{Session, is_user_supplied, no_such_setting, setting_at};
use crate::{
    Explainer, Overlay, OwnData, SettingRules, SettingSpec, SettingsSchema, link_parsers, overlay,
};

impl<E: Explainer> SettingsAccess for Session<E> {
    fn schema(&self) -> &'static [SettingSpec] {
        E::Settings::SCHEMA
    }

    fn setting_value(&self, index: usize) -> i64 {
        self.settings.get(index)
    }

    fn set_setting(&mut self, index: usize, value: i64) {
        self.change(Change::Setting(index, value));
    }

    fn setting_matters(&self, index: usize) -> bool {
        let is_replaced =
            E::Settings::SCHEMA.get(index).is_some_and(|spec| self.data.replaces(spec));
        !is_replaced && setting_at::<E>(index).is_none_or(|setting| self.settings.matters(setting))
    }

    fn is_setting_overridden(&self, index: usize) -> bool {
        // To test whether user-supplied data overrides this setting, choose the setting on a copy
        // of the data and see whether that discards the data.
        let mut copy = self.data.clone();
        if let Some(spec) = E::Settings::SCHEMA.get(index) {
            copy.setting_chosen(spec);
        }
        self.has_own_data() && !is_user_supplied(&copy)
    }

    fn caveats(&self) -> Vec<String> {
        self.settings.caveats().into_iter().map(|(_, why)| why).collect()
    }

    fn simulator_limits(&self) -> Vec<String> {
        self.settings.simulator_limits().into_iter().map(|(_, why)| why).collect()
    }

    fn seed(&self) -> u64 {
        self.seed
    }

    fn parameter_error(&self, key: &str, value: &str) -> Option<String> {
        if let Some(spec) = E::Settings::SCHEMA.iter().find(|spec| spec.key == key) {
            return spec.read(value).err().map(|(_, why)| why);
        }
        if overlay::is_key(key) {
            let read_overlay = link_parsers::installed().overlay;
            return read_overlay(&mut Overlay::default(), key, value, E::NAME_GROUPS).err();
        }
        match self.data.clone().read_link(key, value) {
            Some(result) => result.err(),
            None => Some(no_such_setting(key)),
        }
    }

    fn suggested_comparison(&self) -> Comparison {
        Comparison { second_run: E::Settings::versus(), both_runs: E::Settings::for_both_runs() }
    }
}
