//! Narrows a control to some of its setting's choices: `rule=lru,lfu`.

use crate::lesson::{Control, Input};
use crate::{Kind, Player};

/// A button with which the author changes the choices that readers get.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ChoiceButton {
    pub label: String,
    pub is_pressed: bool,
    /// The control's target after a press. `None` for the run's own value, which must stay.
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
    let own = run.setting_value(index);
    let has_all = control.target == spec.key;
    let listed = if has_all { vec![(own, spec.show(own))] } else { options };
    let written = |(value, label): &(i64, String)| {
        if *label == spec.show(*value) {
            spec.write(*value)
        } else {
            format!("{}:{label}", spec.write(*value))
        }
    };
    let button = |value: i64| {
        let mut items: Vec<_> =
            listed.iter().filter(|(known, _)| *known != value).map(written).collect();
        let is_listed = items.len() < listed.len();
        if !is_listed {
            items.push(spec.write(value));
        }
        let target = if items.len() < 2 {
            spec.key.into()
        } else {
            format!("{}={}", spec.key, items.join(","))
        };
        let target = if is_listed && value == own { None } else { Some(target) };
        ChoiceButton { label: spec.show(value), is_pressed: is_listed && !has_all, target }
    };
    let all =
        ChoiceButton { label: "All".into(), is_pressed: has_all, target: Some(spec.key.into()) };
    [all].into_iter().chain((first..=last).map(button)).collect()
}
