//! The controls from which the author of a figure chooses.

use super::MOST_LABEL_LETTERS;
use crate::lesson::control::setting_in;
use crate::lesson::{Control, Input, SheetNumber};
use crate::words::{capitalised, shortened};
use crate::{ActionButton, Kind, Player, SettingSpec, Slider};

/// A run with a thousand servers has buttons for each of them.
const MOST_BUTTONS: usize = 40;
/// A slider reaches from the run's value divided by this to that value times this.
const REACH: i64 = 4;
/// A slider over a small count has at least this many positions.
const FEWEST_POSITIONS: i64 = 12;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ControlKind {
    Button,
    SheetInput,
    Setting,
}

impl ControlKind {
    pub fn heading(self) -> &'static str {
        match self {
            ControlKind::Button => "Buttons",
            ControlKind::SheetInput => "Numbers of the sheet",
            ControlKind::Setting => "Settings",
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Offered {
    pub kind: ControlKind,
    /// Its label is plain text.
    pub control: Control,
}

impl Offered {
    fn new(kind: ControlKind, target: String, label: &str) -> Offered {
        Offered { kind, control: Control { target, label: shortened(label, MOST_LABEL_LETTERS) } }
    }
}

/// All that a reader could change in a run at its current moment. Within each kind, the most useful
/// come first.
pub fn offered(run: &dyn Player) -> Vec<Offered> {
    let input = |(name, slider): (String, Slider)| {
        let label = if slider.label == slider.name { capitalised(&name) } else { slider.label };
        Offered::new(ControlKind::SheetInput, [Control::SHEET, &name].concat(), &label)
    };
    let inputs =
        SheetNumber::names(run).into_iter().zip(run.sliders().unwrap_or_default()).map(input);
    inputs.chain(buttons(run)).chain(settings(run)).collect()
}

/// The controls with which a new figure begins: the first number of a sheet, or else a button and a
/// setting.
pub fn suggested(run: &dyn Player) -> Vec<Control> {
    let all = offered(run);
    let first = |kind| all.iter().find(|it| it.kind == kind).map(|it| it.control.clone());
    match first(ControlKind::SheetInput) {
        Some(input) => vec![input],
        None => [ControlKind::Button, ControlKind::Setting].into_iter().filter_map(first).collect(),
    }
}

/// What a control changes, without its range or its values.
pub fn name_of(control: &Control) -> &str {
    let target = &control.target;
    if target.starts_with(Control::SHEET) {
        return target;
    }
    target.split_once("_)").or(setting_in(target)).map_or(target, |(name, _)| name)
}

/// A control's own label, or else the usual one.
pub fn label_of(control: &Control, run: &dyn Player) -> String {
    match control.input(run.schema()) {
        _ if !control.label.is_empty() => control.label.clone(),
        Ok(Input::Slider { spec, .. } | Input::Choice { spec, .. }) => spec.label.into(),
        Ok(Input::SheetNumber { name }) => name.into(),
        Ok(Input::Handles) => "Things in the picture".into(),
        _ => link::shorten(&control.target),
    }
}

fn buttons(run: &dyn Player) -> Vec<Offered> {
    let offers = run.action_buttons();
    let general = offers.iter().filter(|offer| offer.subject.is_none());
    let mut all: Vec<Offered> = Vec::new();
    for offer in general.chain(offers.iter().filter(|offer| offer.subject.is_some())) {
        if all.len() == MOST_BUTTONS {
            break;
        }
        let button = Offered::new(
            ControlKind::Button,
            offer.act.clone(),
            &button_label(run, offer, &offers),
        );
        // An action may be spelt like a setting.
        let is_button = matches!(button.control.input(run.schema()), Ok(Input::Button { .. }));
        if is_button && all.iter().all(|known| known.control.target != offer.act) {
            all.push(button);
        }
    }
    all
}

/// A label that several things share, such as “Deliver it”, gets the name of its thing.
fn button_label(run: &dyn Player, offer: &ActionButton, all: &[ActionButton]) -> String {
    let is_shared = all.iter().any(|other| other.label == offer.label && other.act != offer.act);
    match offer.subject.and_then(|subject| run.subject_name(subject)) {
        Some(name) if is_shared => format!("{name}: {}", offer.label),
        _ => offer.label.clone(),
    }
}

/// The settings that have an effect. Those that our lessons let readers change most often come
/// first.
fn settings(run: &dyn Player) -> Vec<Offered> {
    let steps = run.lessons().iter().flat_map(|lesson| lesson.steps);
    let taught: Vec<_> = steps.flat_map(|step| &step.controls).collect();
    let mut ranked: Vec<(usize, Offered)> = Vec::new();
    for (index, spec) in run.schema().iter().enumerate() {
        if !run.setting_matters(index) || run.is_setting_overridden(index) {
            continue;
        }
        let uses: Vec<_> = taught.iter().filter(|control| name_of(control) == spec.key).collect();
        let ranges = uses.iter().filter_map(|control| match control.input(run.schema()) {
            Ok(Input::Slider { spec, .. }) => Some(spec.range()),
            _ => None,
        });
        let value = run.setting_value(index);
        let (min, max) = range(spec, value, &ranges.into_iter().collect::<Vec<_>>());
        let max = run.setting_limit(index).map_or(max, |limit| max.min(limit).max(value));
        if min == max {
            continue;
        }
        let target = if (min, max) == spec.range() {
            spec.key.into()
        } else {
            format!("{}={min}..{max}", spec.key)
        };
        let rank = if run.is_setting_folded(index) { 0 } else { 1 + uses.len() };
        let place = ranked.partition_point(|(other, _)| *other >= rank);
        ranked.insert(place, (rank, Offered::new(ControlKind::Setting, target, spec.label)));
    }
    ranked.into_iter().map(|(_, setting)| setting).collect()
}

/// The ends of a setting's slider: the widest of the lessons' ranges in which `value` can grow, or
/// else one around it.
pub(super) fn range(spec: &SettingSpec, value: i64, taught: &[(i64, i64)]) -> (i64, i64) {
    let Kind::Number { min, max, unit, .. } = spec.kind else { return spec.range() };
    let fitting = taught.iter().filter(|(low, high)| (*low..*high).contains(&value));
    if let Some(widest) = fitting.max_by_key(|(low, high)| high - low) {
        return *widest;
    }
    if value <= 0 || unit == "%" || max - min <= FEWEST_POSITIONS {
        return (min, max);
    }
    let low = if value <= FEWEST_POSITIONS { min } else { spec.clamp(value / REACH) };
    (low, spec.clamp(value.saturating_mul(REACH).max(FEWEST_POSITIONS)))
}
