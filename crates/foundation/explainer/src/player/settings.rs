//! What the form of settings and a comparison need of a run.

use crate::{Assignment, RealDefaults, RealName, SettingSpec};

/// The settings with which a side-by-side comparison begins.
pub struct Comparison {
    pub second_run: Vec<Assignment>,
    pub both_runs: Vec<Assignment>,
}

/// The settings and the seed. A setting is named by its index in `schema`.
pub trait SettingsAccess {
    fn schema(&self) -> &'static [SettingSpec];
    fn setting_value(&self, i: usize) -> i64;
    /// See `Actions::present_values`.
    fn present_values(&self) -> Vec<Assignment>;
    /// Changes a setting and reruns the simulation up to the current time.
    fn set_setting(&mut self, i: usize, value: i64);
    fn setting_matters(&self, i: usize) -> bool;
    /// See `SettingRules::limit`.
    fn setting_limit(&self, i: usize) -> Option<i64>;
    fn is_setting_folded(&self, i: usize) -> bool;
    /// Whether the user's own text overrides setting `i`.
    fn is_setting_overridden(&self, i: usize) -> bool;
    /// The help text of a setting.
    fn setting_help(&self, i: usize) -> &'static str;
    /// See `SettingRules::has_use_for`.
    fn has_use_for(&self, name: &str) -> bool;
    /// Explains surprising effects that the current settings have on each other.
    fn caveats(&self) -> Vec<String>;
    fn real_defaults(&self) -> RealDefaults {
        self.real_defaults_for(&[])
    }
    /// The real defaults if the settings had these values, in the order of the schema. The rest are
    /// as in the run.
    fn real_defaults_for(&self, values: &[i64]) -> RealDefaults;
    fn real_names(&self) -> Vec<RealName>;
    /// See `SettingRules::is_one_sample`.
    fn is_one_sample(&self) -> bool;
    /// The URL parameters that reproduce this run's traffic in another explainer, including
    /// parameters at their defaults.
    fn shared_parameters(&self) -> Vec<(String, String)>;
    fn seed(&self) -> u64;
    fn set_seed(&mut self, seed: u64);
    /// Why the URL parameter `key=value` would be rejected. `None` if it is valid.
    fn parameter_error(&self, key: &str, value: &str) -> Option<String>;
    fn suggested_comparison(&self) -> Comparison;
}
