//! Records which settings of a run come from a pasted configuration, and which are in *doubt*:
//! their values in the run may not be the user's. The record travels in the run's link, and checks
//! that depend on a doubtful setting get no verdict.

use super::{Configuration, Conversion, HANDLER, Statement};
use explainer::SettingRules;
use explainer::pasted::{ANY_SETTING, Cause, Doubt, Pasted};

impl<S: SettingRules> Configuration<S> {
    /// The record for a run with these `settings`, in which a script may have replaced stated
    /// values.
    pub fn record_for(&self, settings: &S) -> Pasted {
        let mut record = Pasted::default();
        for (index, spec) in S::SCHEMA.iter().enumerate() {
            if spec.value_in(&self.stated) == Some(settings.get(index)) {
                record.stated.push(spec.key.into());
            }
        }

        for (statement, conversion) in self.converted() {
            let assigned_keys = conversion.assignments().iter().map(|assignment| assignment.key);
            let (cause, doubtful_keys) = match conversion {
                Conversion::Unused(_) | Conversion::Covered => continue,
                Conversion::Exact(_) | Conversion::Approximate(..) => {
                    if self.has_complaint_about(statement) {
                        (Cause::Complaint, assigned_keys.collect())
                    } else {
                        let replaced_keys = assigned_keys.filter(|key| !record.states_key(key));
                        (Cause::NotTaken, replaced_keys.collect())
                    }
                }
                Conversion::Clamped(..) => (Cause::Clamped, assigned_keys.collect()),
                Conversion::Unmodelled(keys, _) => (self.why_unmodelled(statement), keys.clone()),
                Conversion::Unreadable => (Cause::NotTaken, vec![setting_key_of::<S>(statement)]),
            };
            add_doubts(&mut record, settings, &doubtful_keys, cause, statement.name);
        }
        record
    }

    fn why_unmodelled(&self, statement: &Statement) -> Cause {
        if statement.name == HANDLER {
            Cause::Code
        } else if self.conflicts.iter().any(|conflict| conflict.name == statement.name) {
            Cause::TwoValues
        } else {
            Cause::NotTaken
        }
    }
}

/// Puts the settings with these keys in doubt, unless they already are. `name` is the product's
/// name for what has caused the doubt.
pub fn add_doubts<S: SettingRules>(
    record: &mut Pasted,
    settings: &S,
    keys: &[&str],
    cause: Cause,
    name: &str,
) {
    for key in keys {
        if record.doubts.iter().any(|doubt| doubt.key == *key) {
            continue;
        }
        let value = match S::SCHEMA.iter().enumerate().find(|(_, spec)| spec.key == *key) {
            Some((index, spec)) => spec.write(settings.get(index)),
            // `ANY_SETTING` has no value.
            None => String::new(),
        };
        record.doubts.push(Doubt { key: key.to_string(), value, cause, name: name.into() });
    }
}

/// The key of the setting that a statement is about, or `ANY_SETTING` if the setting is not known.
fn setting_key_of<S: SettingRules>(statement: &Statement) -> &'static str {
    let real_names = S::real_names();
    let real_name = real_names.iter().find(|real| real.name == statement.name);
    real_name.map_or(ANY_SETTING, |real| real.key)
}
