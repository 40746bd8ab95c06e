//! Comparing two runs that differ only in some settings: seed, workload and actions are the same.
//!
//! The second run is the first one with *overrides*, which are `(key, value)` pairs as a link
//! spells them. Each explainer suggests a comparison, for users who have changed nothing yet.

use super::runs::{Overrides, overridden};
use super::{Changed, PageState, Side};
use explainer::player::SettingsAccess;
use explainer::{Assignment, PlainPlayer, Player, SettingSpec};
use link::Complaint;

/// A setting for which a comparison suggests a value.
pub(super) struct Suggested {
    /// The setting's index in the schema.
    pub index: usize,
    pub spec: &'static SettingSpec,
    pub value: i64,
    /// The value that the first run had when the suggestion was made.
    pub current: i64,
}

/// The assigned settings, in the order of the schema.
pub(super) fn suggested(
    settings: &dyn SettingsAccess,
    assignments: &[Assignment],
) -> Vec<Suggested> {
    let assigned = |(index, spec): (usize, &'static SettingSpec)| {
        Some(Suggested {
            index,
            spec,
            value: spec.value_in(assignments)?,
            current: settings.setting_value(index),
        })
    };
    settings.schema().iter().enumerate().filter_map(assigned).collect()
}

pub(super) fn suggested_for_second_run(settings: &dyn SettingsAccess) -> Vec<Suggested> {
    suggested(settings, &settings.suggested_comparison().second_run)
}

pub(super) fn link_part(spec: &SettingSpec, value: i64) -> (String, String) {
    (spec.key.to_string(), spec.write(value))
}

/// The settings that the explainer suggests for the second run. If the first run has them already,
/// their defaults.
pub(super) fn suggestion(settings: &dyn SettingsAccess) -> Overrides {
    let suggested = suggested_for_second_run(settings);
    let first_run_has_them = suggested.iter().all(|setting| setting.value == setting.current);
    suggested
        .iter()
        .map(|setting| {
            let value = if first_run_has_them { setting.spec.default } else { setting.value };
            link_part(setting.spec, value)
        })
        .collect()
}

/// Computes the run that a link with `vs.` shows beside `first`, at the same moment.
pub fn second_run(
    first: &dyn Player,
    wanted: Overrides,
    complaints: &mut Vec<Complaint>,
) -> Box<dyn Player> {
    let overrides = usable_overrides(first, wanted, complaints);
    let (second, more) = first.open_beside(&overridden(first.link(), &overrides));
    complaints.extend(more);
    second
}

/// Those of the `wanted` settings that the second run can have. If there are none, the explainer's
/// suggestion. Adds a complaint for each setting that it drops.
pub fn usable_overrides(
    first_run: &dyn SettingsAccess,
    wanted: Overrides,
    complaints: &mut Vec<Complaint>,
) -> Overrides {
    let mut usable = Vec::new();
    for (key, value) in wanted {
        if let Some(why) = first_run.parameter_error(&key, &value) {
            let part = format!("vs.{}={}", link::shorten(&key), link::shorten(&value));
            complaints.push(Complaint::new(part, why));
        } else {
            usable.push((key, value));
        }
    }
    if usable.is_empty() { suggestion(first_run) } else { usable }
}

impl PageState {
    pub fn set_side(&mut self, side: Side) {
        self.end_series();
        self.edited_side = if self.runs.wants_second() { side } else { Side::First };
        self.changes.add(&[Changed::Results, Changed::Text, Changed::Link]);
    }

    /// The run whose settings and text the user edits.
    pub fn edited_run(&self) -> &dyn PlainPlayer {
        self.runs.get(self.edited_side).unwrap_or(self.run())
    }

    /// The same run with its topic's extras.
    pub fn edited_extras(&self) -> Option<&dyn Player> {
        self.edited_run().extras()
    }

    /// Starts a comparison in which the second run has these settings.
    pub(super) fn compare(&mut self, overrides: Overrides) {
        self.runs.ask_for_second(overrides);
        self.recompute();
    }

    pub(super) fn end_comparison(&mut self) {
        self.runs.overrides.clear();
        self.runs.set_second(None);
        self.edited_side = Side::First;
        self.input_changed();
    }

    /// Computes the second run anew from the first, at once and not in slices.
    pub(super) fn update_second_run(&mut self) {
        if self.runs.are_compared() {
            let (second, complaints) = self.runs.begin_second().finish_plain();
            self.runs.set_second(Some(second));
            self.messages.extend(complaints);
        }
    }

    /// A compared run's name, and how it differs from the other.
    pub fn run_title(&self, side: Side) -> String {
        let differences: Vec<_> =
            self.runs.overrides.iter().filter_map(|(key, _)| self.difference(key, side)).collect();
        let about = match side {
            Side::First if self.question().is_none() || differences.is_empty() => "baseline",
            Side::Second if differences.is_empty() => {
                "the same as run 1 until you change a setting"
            }
            _ => &differences.join(", "),
        };
        format!("{}: {about}", side.name())
    }

    /// The titles of the compared runs; one empty title if there is a single run.
    pub fn run_titles(&self) -> Vec<String> {
        if self.runs.are_compared() {
            Side::BOTH.map(|side| self.run_title(side)).into()
        } else {
            vec![String::new()]
        }
    }

    /// Describes one run's value for an overridden key, as in “Replicas: 5”. `None` if the override
    /// makes no difference.
    fn difference(&self, key: &str, side: Side) -> Option<String> {
        let first = self.run();
        if key == first.text_link_key() {
            return match side {
                Side::First => None,
                Side::Second => Some(first.text_label().to_ascii_lowercase() + " changed"),
            };
        }
        let second = self.runs.get(Side::Second)?;
        let index = self.setting_index(key)?;
        let spec = &first.schema()[index];
        let value = second.setting_value(index);
        let differs = second.setting_matters(index) && value != first.setting_value(index);
        if !differs && !first.is_setting_overridden(index) {
            return None;
        }
        let shown = spec.show(self.runs.get(side)?.setting_value(index));
        Some(format!("{}: {shown}", spec.label))
    }
}
