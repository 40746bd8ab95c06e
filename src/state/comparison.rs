//! Comparing two runs that differ only in some settings: seed, workload and actions are the same.

use super::edits::Edit;
use super::runs::Overrides;
use super::{Changed, PageState, Side};
use explainer::player::SettingsAccess;
use explainer::{Assignment, SettingSpec};
use link::{Complaint, Link};
use questions::Scale;

#[derive(Default)]
pub struct Comparison {
    /// The run whose settings and text the user edits.
    pub side: Side,
    /// The settings that were changed in both runs when the comparison began.
    on_both: Vec<Suggested>,
}

/// A setting for which the explainer suggests a value.
struct Suggested {
    index: usize,
    spec: &'static SettingSpec,
    value: i64,
    current: i64,
}

/// The assigned settings, in the order of the schema.
fn suggested(settings: &dyn SettingsAccess, assignments: &[Assignment]) -> Vec<Suggested> {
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

fn suggested_for_second_run(settings: &dyn SettingsAccess) -> Vec<Suggested> {
    suggested(settings, &settings.suggested_comparison().second_run)
}

fn link_part(spec: &SettingSpec, value: i64) -> (String, String) {
    (spec.key.to_string(), spec.write(value))
}

/// The settings that the explainer suggests for the second run. If the first run has them already,
/// their defaults.
fn suggestion(settings: &dyn SettingsAccess) -> Overrides {
    let all = suggested_for_second_run(settings);
    let is_same = all.iter().all(|it| it.value == it.current);
    all.iter()
        .map(|it| link_part(it.spec, if is_same { it.spec.default } else { it.value }))
        .collect()
}

/// Whether the suggestion would do nothing, or replace a choice that makes this run what it is.
fn suggestion_misfits(settings: &dyn SettingsAccess) -> bool {
    suggested_for_second_run(settings).iter().any(|it| {
        let replaces_choice = it.current != it.spec.default && it.current != it.value;
        !settings.setting_matters(it.index) || replaces_choice
    })
}

/// Overrides with which the second run is a copy of the first. A link without any would open the
/// suggestion.
fn unchanged(settings: &dyn SettingsAccess) -> Overrides {
    suggested_for_second_run(settings)
        .first()
        .map(|it| link_part(it.spec, it.current))
        .into_iter()
        .collect()
}

/// Those of the `wanted` settings that the second run can have. If there are none, the explainer's
/// suggestion.
pub fn usable_overrides(
    left: &dyn SettingsAccess,
    mut wanted: Overrides,
    bad: &mut Vec<Complaint>,
) -> Overrides {
    wanted.retain(|(key, value)| {
        let Some(why) = left.parameter_error(key, value) else { return true };
        bad.push(Complaint::new(
            format!("vs.{}={}", link::shorten(key), link::shorten(value)),
            why,
        ));
        false
    });
    if wanted.is_empty() { suggestion(left) } else { wanted }
}

impl PageState {
    pub fn set_side(&mut self, side: Side) {
        self.end_series();
        self.comparison.side = if self.runs.are_compared() { side } else { Side::First };
        self.changes.add(&[Changed::Results, Changed::Text]);
    }

    /// The run whose settings and text the user edits.
    pub fn edited_run(&self) -> &dyn explainer::Player {
        self.runs.get(self.comparison.side).unwrap_or(self.run())
    }

    /// Starts or ends a comparison. Ending it reverts the settings that starting it changed in both
    /// runs, unless the user has edited them since.
    pub fn toggle_compare(&mut self) {
        self.edit(Edit::Run, None, PageState::switch_comparison);
    }

    /// Like `toggle_compare`, for Explore: it compares the runs before and after the latest change
    /// of settings, or else two values of a setting of the question.
    pub fn toggle_side_by_side(&mut self) {
        if !self.edited_settings().is_empty() {
            self.compare_with_before();
        } else if let Some(other) = self.other_answer().filter(|_| !self.runs.are_compared()) {
            self.edit(Edit::Run, None, |state| state.compare(other));
        } else {
            self.toggle_compare();
        }
    }

    /// The question's first setting, at the end that is further from its present value.
    fn other_answer(&self) -> Option<Overrides> {
        let run = self.run();
        let question = self.question()?;
        let mut scales =
            question.settings.iter().filter_map(|it| Scale::of(question, it, run, None));
        let scale = scales.find(|it| it.has_effect(run))?;
        let stop = if 2 * scale.position(run)? < scale.stops.len() {
            scale.stops.last()
        } else {
            scale.stops.first()
        };
        Some(scale.applied(stop?, run, Link::default()).parts)
    }

    /// Compares the run from before the latest change of settings with the current one, which has
    /// the same actions.
    pub fn compare_with_before(&mut self) {
        let run = self.run();
        let changed = |(index, value)| Suggested {
            index,
            spec: &run.schema()[index],
            value,
            current: run.setting_value(index),
        };
        let changed: Vec<_> = self.edited_settings().into_iter().map(changed).collect();
        let Some(before) =
            self.before_latest_edit().filter(|_| !changed.is_empty()).and_then(|it| it.version())
        else {
            return;
        };
        self.edit(Edit::Run, None, |state| {
            let now = state.runs.now();
            state.runs.begin_replacing_first(before.begin(&state.run().link().actions));
            state.seek(now);
            state.compare(changed.iter().map(|it| link_part(it.spec, it.current)).collect());
            state.comparison.on_both = changed;
        });
    }

    fn switch_comparison(&mut self) {
        if self.runs.are_compared() {
            self.end_comparison();
            for it in std::mem::take(&mut self.comparison.on_both) {
                if self.run().setting_value(it.index) == it.value {
                    self.set_setting(Side::First, it.index, it.current);
                }
            }
        } else if !self.chosen_settings.is_empty()
            || (!self.is_first_view() && suggestion_misfits(self.run()))
        {
            // The user's own question is compared with itself, until they say what is to differ.
            self.compare(unchanged(self.run()));
            self.set_side(Side::Second);
        } else {
            self.compare_as_suggested();
        }
    }

    fn compare_as_suggested(&mut self) {
        let first = self.first_settings();
        let mut on_both = suggested(self.run(), &self.run().suggested_comparison().both_runs);
        on_both
            .retain(|it| it.current == it.spec.default || first.contains(&(it.spec, it.current)));
        for it in &on_both {
            self.set_setting(Side::First, it.index, it.value);
        }
        self.comparison.on_both = on_both;
        self.compare(suggestion(self.run()));
        if self.runs.overrides.is_empty() {
            self.set_side(Side::Second);
        }
    }

    /// Starts a comparison in which the second run has these settings.
    pub(super) fn compare(&mut self, overrides: Overrides) {
        self.finish_work();
        self.runs.overrides = overrides;
        self.open_second_run();
        self.input_changed();
    }

    pub(super) fn end_comparison(&mut self) {
        self.finish_work();
        self.runs.overrides.clear();
        self.runs.set_second(None);
        self.comparison.side = Side::First;
        self.input_changed();
    }

    /// Makes the second run follow the first, in one piece.
    pub(super) fn update_second_run(&mut self) {
        if self.runs.are_compared() {
            self.open_second_run();
        }
    }

    fn open_second_run(&mut self) {
        let (second, complaints) = self.runs.begin_second().finish();
        self.runs.set_second(Some(second));
        self.messages.extend(complaints);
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

    /// What a run has for an overridden key, if that makes a difference.
    fn difference(&self, key: &str, side: Side) -> Option<String> {
        let first = self.run();
        if key == first.text_link_key() {
            return Some(first.text_label().to_ascii_lowercase() + " changed")
                .filter(|_| side == Side::Second);
        }
        let second = self.runs.get(Side::Second)?;
        let index = self.setting_index(key)?;
        let spec = &first.schema()[index];
        let value = second.setting_value(index);
        let differs = second.setting_matters(index) && value != first.setting_value(index);
        if differs || first.is_setting_overridden(index) {
            Some(format!(
                "{}: {}",
                spec.label,
                spec.show(self.runs.get(side)?.setting_value(index))
            ))
        } else {
            None
        }
    }
}
