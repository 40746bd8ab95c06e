//! What real systems call a setting. The page shows these names beside the setting, and its search
//! finds the setting by them.

use super::{Assignment, SettingKey};

#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct RealName {
    /// The setting's key in links.
    pub key: &'static str,
    /// As the product's configuration spells it: `max.poll.interval.ms`.
    pub name: &'static str,
    /// The values that other settings must have for this name to apply. With other values, the
    /// setting has no effect, or models another product.
    pub needs: Vec<Assignment>,
}

impl RealName {
    pub fn new(setting: impl SettingKey, name: &'static str) -> RealName {
        RealName { key: setting.key(), name, needs: Vec::new() }
    }

    pub fn needing(mut self, other: Assignment) -> RealName {
        self.needs.push(other);
        self
    }
}
