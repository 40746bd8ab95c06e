//! The values that a real installation has until somebody changes them.

use super::{Assignment, SettingKey, SettingSpec};

/// The defaults of the real system that a topic models. They may differ from the settings' own
/// defaults, which can never change, because released links leave out every setting that is at its
/// default.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct RealDefaults {
    /// The product and its version, such as “Kafka 4.3”. Empty if the settings are not those of one
    /// product.
    pub system: &'static str,
    /// Each setting whose real default is not its own default.
    pub values: Vec<Assignment>,
    /// The keys of the settings that have no real default, because they describe the user's
    /// situation, such as a number of servers, or choose a view. If this is empty, the Explore
    /// screen assumes that of the settings which it is showing.
    pub without_default: Vec<&'static str>,
}

impl RealDefaults {
    /// For a topic that models no particular product: each setting has its own default.
    pub const OF_THE_MODEL: RealDefaults =
        RealDefaults { system: "", values: Vec::new(), without_default: Vec::new() };

    pub fn new(system: &'static str, values: Vec<Assignment>) -> RealDefaults {
        RealDefaults { system, values, without_default: Vec::new() }
    }

    pub fn without_default_for(self, settings: &[impl SettingKey]) -> RealDefaults {
        RealDefaults {
            without_default: settings.iter().map(|setting| setting.key()).collect(),
            ..self
        }
    }

    /// The real default of a setting, if it has one.
    pub fn of(&self, spec: &SettingSpec) -> Option<i64> {
        if self.without_default.contains(&spec.key) {
            return None;
        }
        Some(spec.value_in(&self.values).unwrap_or(spec.default))
    }
}
