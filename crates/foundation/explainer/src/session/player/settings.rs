//! Gives the page access to the settings and the seed of a session, by the index of each setting.

use crate::extras::query;
use crate::player::{Change, Comparison, DataAccess, SettingsAccess};
use crate::session::{Session, is_user_supplied, no_such_setting, setting_at};
use crate::{
    Assignment, Explainer, Overlay, OwnData, RealDefaults, RealName, SettingRules, SettingSpec,
    SettingsSchema, link_parsers, overlay,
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

    fn setting_limit(&self, index: usize) -> Option<i64> {
        self.settings.limit(setting_at::<E>(index)?)
    }

    fn is_setting_folded(&self, index: usize) -> bool {
        E::Settings::SCHEMA.get(index).is_some_and(|spec| spec.is_among(E::Settings::FOLDED))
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

    fn present_values(&self) -> Vec<Assignment> {
        query::<E, _>(|extras| (extras.present_values)(&self.world))
    }

    fn values_before_last_actions(&self, count: usize) -> Vec<Assignment> {
        let earlier = self.actions.len().saturating_sub(count);
        let usable = self.checkpoints.iter().filter(|checkpoint| checkpoint.applied <= earlier);
        let checkpoint = usable.last().unwrap_or(self.checkpoints.first());
        let mut world = checkpoint.world.clone();
        for (at, action) in self.actions.iter().take(earlier).skip(checkpoint.applied) {
            world.advance(*at);
            let _ = world.act(*at, action);
        }
        query::<E, _>(|extras| (extras.present_values)(&world))
    }

    fn setting_help(&self, index: usize) -> &'static str {
        query::<E, _>(|extras| extras.help.get(index).copied()).unwrap_or_default()
    }

    fn has_use_for(&self, name: &str) -> bool {
        self.settings.has_use_for(name)
    }

    fn caveats(&self) -> Vec<String> {
        self.settings.caveats().into_iter().map(|(_, why)| why).collect()
    }

    fn real_defaults_for(&self, values: &[i64]) -> RealDefaults {
        let mut settings = self.settings.clone();
        for (index, value) in values.iter().enumerate() {
            settings.set(index, *value);
        }
        settings.real_defaults()
    }

    fn real_names(&self) -> Vec<RealName> {
        query::<E, _>(|extras| (extras.real_names)())
    }

    fn is_one_sample(&self) -> bool {
        self.settings.is_one_sample()
    }

    fn shared_parameters(&self) -> Vec<(String, String)> {
        query::<E, _>(|extras| (extras.shared_parameters)(self))
    }

    fn seed(&self) -> u64 {
        self.seed
    }

    fn set_seed(&mut self, seed: u64) {
        self.change(Change::Seed(seed));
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
