//! Lets a topic's code name a setting by an enum, so that the compiler checks it. The settings'
//! keys in text are only for links.

use super::{SettingSpec, Value};

/// The enum `Setting`, which `settings!` defines with a variant for each field.
pub trait SettingKey: Copy + Eq + 'static {
    /// In the order of the schema.
    const ALL: &'static [Self];
    /// How a link spells the setting.
    fn key(self) -> &'static str;
}

/// A setting with a value for it, from `Setting::Timeout.to(300)`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Assignment {
    pub key: &'static str,
    pub value: i64,
}

impl Assignment {
    pub fn new(setting: impl SettingKey, value: impl Value) -> Assignment {
        Assignment { key: setting.key(), value: value.to_integer() }
    }
}

impl SettingSpec {
    /// Whether this describes that variant of the topic's enum.
    pub fn is(&self, setting: impl SettingKey) -> bool {
        self.key == setting.key()
    }

    pub fn is_among(&self, settings: &[impl SettingKey]) -> bool {
        settings.iter().any(|setting| self.is(*setting))
    }

    /// The value that these assignments give to this setting.
    pub fn value_in(&self, assignments: &[Assignment]) -> Option<i64> {
        assignments
            .iter()
            .find(|assignment| assignment.key == self.key)
            .map(|assignment| assignment.value)
    }
}
