//! The settings about which a paste says nothing.

use super::Imported;
use crate::player::SettingsAccess;

impl Imported {
    /// Adds the real system's default for each setting that the paste does not state, or the
    /// model's where there is none. The settings with the indices `kept` stay as they are in the
    /// run.
    pub fn with_real_defaults(mut self, run: &dyn SettingsAccess, kept: &[usize]) -> Imported {
        let mut values = Vec::new();
        let mut unstated = Vec::new();
        for (index, spec) in run.schema().iter().enumerate() {
            let stated = self.set.iter().rfind(|(key, _)| *key == spec.key);
            values.push(match stated.map(|(_, text)| spec.read(text)) {
                Some(Ok(value) | Err((Some(value), _))) => value,
                _ if kept.contains(&index) => run.setting_value(index),
                _ => {
                    unstated.push(spec);
                    spec.default
                }
            });
        }
        // The paste may name the product whose defaults apply.
        let defaults = run.real_defaults_for(&values);
        for spec in unstated {
            self.set.push((spec.key, spec.write(defaults.of(spec).unwrap_or(spec.default))));
        }
        self
    }
}
