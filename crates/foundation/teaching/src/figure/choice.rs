//! The buttons with which the author of a figure narrows a control to some of its setting's
//! choices.
//!
//! A control's *target* says what it changes. The target `rule` lets readers choose any value of
//! the setting `rule`, and `rule=lru,lfu` only these two. Each button adds or removes one value.

use crate::lesson::{Control, Input};
use explainer::{Kind, Player, SettingSpec};

/// A button with which the author changes the choices that readers get.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ChoiceButton {
    pub label: String,
    pub is_pressed: bool,
    /// The control's target after a press. `None` for the run's current value, which cannot be
    /// removed.
    pub target: Option<String>,
}

/// “All”, and a button for each value. Empty unless the control chooses among more than two.
pub fn buttons(control: &Control, run: &dyn Player) -> Vec<ChoiceButton> {
    let Ok(Input::Choice { index, spec, options }) = control.input(run.schema()) else {
        return Vec::new();
    };
    let (first, last) = spec.range();
    if !matches!(spec.kind, Kind::Choice(_)) || last - first < 2 {
        return Vec::new();
    }

    let current = run.setting_value(index);
    let allows_all = control.target == spec.key;
    // While all values are allowed, a press begins a list with the current value and the pressed
    // one.
    let listed = if allows_all { vec![(current, spec.show(current))] } else { options };

    let mut buttons = vec![ChoiceButton {
        label: "All".into(),
        is_pressed: allows_all,
        target: Some(spec.key.into()),
    }];
    for value in first..=last {
        let is_listed = listed.iter().any(|(listed_value, _)| *listed_value == value);
        let must_stay = is_listed && value == current;
        buttons.push(ChoiceButton {
            label: spec.show(value),
            is_pressed: is_listed && !allows_all,
            target: if must_stay { None } else { Some(toggled_target(&spec, &listed, value)) },
        });
    }
    buttons
}

/// The target after `toggled` is removed from the `listed` values and their labels, or added if it
/// is not among them.
fn toggled_target(spec: &SettingSpec, listed: &[(i64, String)], toggled: i64) -> String {
    let mut items: Vec<String> = listed
        .iter()
        .filter(|(value, _)| *value != toggled)
        .map(|(value, label)| write_item(spec, *value, label))
        .collect();
    let was_listed = items.len() < listed.len();
    if !was_listed {
        items.push(spec.write(toggled));
    }

    // A single value is no choice, so the control goes back to allowing all.
    if items.len() < 2 {
        return spec.key.into();
    }
    format!("{}={}", spec.key, items.join(","))
}

/// Writes `lru`, or `lru:Oldest first` if the label is not the setting's usual one.
fn write_item(spec: &SettingSpec, value: i64, label: &str) -> String {
    let word = spec.write(value);
    if label == spec.show(value) { word } else { format!("{word}:{label}") }
}
