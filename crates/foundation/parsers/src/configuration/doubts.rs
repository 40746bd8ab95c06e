//! Records in a run's link what it has from a configuration, and where it may differ from it.

use super::{Configuration, Conversion, HANDLER, Statement};
use explainer::SettingRules;
use explainer::pasted::{ANY_SETTING, Cause, Doubt, Pasted};

impl<S: SettingRules> Configuration<S> {
    /// `settings` are those of the run, in which a script may have replaced stated ones.
    pub fn record_for(&self, settings: &S) -> Pasted {
        let mut pasted = Pasted::default();
        for (index, spec) in S::SCHEMA.iter().enumerate() {
            if spec.value_in(&self.stated) == Some(settings.get(index)) {
                pasted.stated.push(spec.key.into());
            }
        }
        for (statement, conversion) in self.rows() {
            let name = statement.name;
            let has_two_values = self.conflicts.iter().any(|it| it.name == name);
            let is_replaced = |key: &&str| !pasted.states_key(key);
            let taken = conversion.assignments().iter().map(|it| it.key);
            let (cause, keys) = match conversion {
                Conversion::Exact(_) | Conversion::Approximate(..)
                    if self.is_in_complaint(statement) =>
                {
                    (Cause::Complaint, taken.collect())
                }
                Conversion::Exact(_) | Conversion::Approximate(..) => {
                    (Cause::NotTaken, taken.filter(is_replaced).collect())
                }
                Conversion::Clamped(..) => (Cause::Clamped, taken.collect()),
                Conversion::Unused(_) | Conversion::Covered => continue,
                Conversion::Unmodelled(keys, _) if name == HANDLER => (Cause::Code, keys.clone()),
                Conversion::Unmodelled(keys, _) if has_two_values => {
                    (Cause::TwoValues, keys.clone())
                }
                Conversion::Unmodelled(keys, _) => (Cause::NotTaken, keys.clone()),
                Conversion::Unreadable => (Cause::NotTaken, vec![key_of::<S>(statement)]),
            };
            add_doubts(&mut pasted, settings, &keys, cause, name);
        }
        pasted
    }
}

/// Puts the settings with these keys in doubt, unless they are already.
pub fn add_doubts<S: SettingRules>(
    pasted: &mut Pasted,
    settings: &S,
    keys: &[&str],
    cause: Cause,
    name: &str,
) {
    for key in keys {
        if pasted.doubts.iter().all(|doubt| doubt.key != *key) {
            let setting = S::SCHEMA.iter().enumerate().find(|(_, spec)| spec.key == *key);
            let value =
                setting.map(|(index, spec)| spec.write(settings.get(index))).unwrap_or_default();
            pasted.doubts.push(Doubt { key: key.to_string(), value, cause, name: name.into() });
        }
    }
}

fn key_of<S: SettingRules>(statement: &Statement) -> &'static str {
    S::real_names()
        .iter()
        .find(|real| real.name == statement.name)
        .map_or(ANY_SETTING, |real| real.key)
}
