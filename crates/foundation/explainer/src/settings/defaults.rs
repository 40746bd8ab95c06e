//! The values that a real installation has until somebody changes them.

use super::{Assignment, SettingKey, SettingSpec};

/// The defaults of the real system that a topic models.
///
/// A setting can have two defaults. Its *real default* is the value in a new installation of the
/// product. Its *link default* (`SettingSpec::default`) is the value that it gets if a link leaves
/// it out. The link default can never change, because released links rely on it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct RealDefaults {
    /// The product and its version, such as “Kafka 4.3”. Empty if the settings do not belong to one
    /// product.
    pub system: &'static str,
    /// Each setting whose real default differs from its link default.
    pub values: Vec<Assignment>,
    /// The keys of the settings that have no real default, because they describe the user's
    /// situation, such as a number of servers, or choose a view. If this list is empty, the Explore
    /// screen treats the first few settings that it shows as having no real default, unless they
    /// are in `values`.
    pub without_default: Vec<&'static str>,
}

impl RealDefaults {
    /// For a topic that models no particular product: the real defaults are the link defaults.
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
