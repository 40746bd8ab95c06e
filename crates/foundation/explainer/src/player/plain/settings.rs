//! The trait of a [`PlainPlayer`](crate::PlainPlayer) through which the page reads and changes a run's
//! settings.

use crate::{Assignment, SettingSpec};

/// The settings with which a side-by-side comparison begins.
pub struct Comparison {
    /// How the right-hand run differs.
    pub second_run: Vec<Assignment>,
    /// What both runs need, so that the difference shows.
    pub both_runs: Vec<Assignment>,
}

/// The settings and the seed. A setting is named by its index in `schema`.
pub trait SettingsAccess {
    fn schema(&self) -> &'static [SettingSpec];
    fn setting_value(&self, index: usize) -> i64;
    /// Changes a setting and reruns the simulation up to the current time.
    fn set_setting(&mut self, index: usize, value: i64);
    /// Whether a setting has any effect, given the other settings and the user's data.
    fn setting_matters(&self, index: usize) -> bool;
    /// Whether the user's own data takes the place of a setting, so that changing the setting would
    /// discard the data.
    fn is_setting_overridden(&self, index: usize) -> bool;
    /// Explains surprising effects that the current settings have on each other.
    fn caveats(&self) -> Vec<String>;
    /// See `SettingRules::simulator_limits`.
    fn simulator_limits(&self) -> Vec<String>;
    fn seed(&self) -> u64;
    /// Why the URL parameter `key=value` would be rejected. `None` if it is valid.
    fn parameter_error(&self, key: &str, value: &str) -> Option<String>;
    fn suggested_comparison(&self) -> Comparison;
}
