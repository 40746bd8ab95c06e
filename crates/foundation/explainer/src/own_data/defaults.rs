//! Fills in the settings that a pasted configuration leaves out. The user's real system has its
//! defaults for those, so the simulation must use the same.

use super::Imported;
use crate::Player;

impl Imported {
    /// Adds the real system's default for each setting that the paste does not state, or the
    /// model's where there is none. The settings with the indices `kept` stay as they are in the
    /// run.
    pub fn with_real_defaults(mut self, run: &dyn Player, kept: &[usize]) -> Imported {
        let mut values = Vec::new();
        let mut unstated = Vec::new();
        for (index, spec) in run.schema().iter().enumerate() {
            let stated = self.set.iter().rfind(|(key, _)| *key == spec.key);
            if let Some(value) = stated.and_then(|(_, text)| spec.read_clamped(text)) {
                values.push(value);
            } else if kept.contains(&index) {
                values.push(run.setting_value(index));
            } else {
                values.push(spec.default);
                unstated.push(spec);
            }
        }

        // The defaults depend on the values, because one of these may choose the product.
        let defaults = run.real_defaults_for(&values);
        for spec in unstated {
            let value = defaults.of(spec).unwrap_or(spec.default);
            self.set.push((spec.key, spec.write(value)));
        }
        self
    }
}
