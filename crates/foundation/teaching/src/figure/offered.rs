//! Lists the controls that the author of a figure can add to it: buttons for actions, sliders and
//! choices for settings, and sliders for the numbers of a *sheet* (the editable text of a
//! calculator).
//!
//! A [`Control`] names what it changes in its `target`, such as `crash(2)`, `rate=1..8` or
//! `sheet:daily users`.

use super::MOST_LABEL_LETTERS;
use crate::lesson::control::setting_in;
use crate::lesson::{Control, Input, SheetNumber};
use explainer::words::{capitalised, shortened};
use explainer::{ActionButton, Kind, PlainPlayer, Player, SettingSpec};

/// Limits the list, because a run with a thousand servers has buttons for each of them.
const MOST_BUTTONS: usize = 40;
/// By default, a slider goes from the setting's current value divided by this factor, to that value
/// multiplied by it.
const RANGE_FACTOR: i64 = 4;
/// A slider over a small count has at least this many positions.
const FEWEST_POSITIONS: i64 = 12;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ControlKind {
    Button,
    SheetInput,
    Setting,
}

impl ControlKind {
    /// The heading of this kind's group in the author's list.
    pub fn heading(self) -> &'static str {
        match self {
            ControlKind::Button => "Buttons",
            ControlKind::SheetInput => "Numbers of the sheet",
            ControlKind::Setting => "Settings",
        }
    }
}

/// A control that the author can add to a figure.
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
    let mut controls = sheet_inputs(run);
    controls.extend(buttons(run));
    controls.extend(settings(run));
    controls
}

/// The controls with which a new figure begins: the first number of a sheet, or else a button and a
/// setting.
pub fn suggested(run: &dyn Player) -> Vec<Control> {
    let available = offered(run);
    let first_of = |kind| {
        let first = available.iter().find(|candidate| candidate.kind == kind)?;
        Some(first.control.clone())
    };
    match first_of(ControlKind::SheetInput) {
        Some(input) => vec![input],
        None => {
            [ControlKind::Button, ControlKind::Setting].into_iter().filter_map(first_of).collect()
        }
    }
}

/// What a control changes, without its range or its values: `rate` for `rate=1..8`, and
/// `set(users,` for `set(users,_)=1M,*10M`.
pub fn name_of(control: &Control) -> &str {
    let target = &control.target;
    if target.starts_with(Control::SHEET) {
        return target;
    }
    if let Some((action_start, _)) = target.split_once("_)") {
        return action_start;
    }
    setting_in(target).map_or(target, |(key, _)| key)
}

/// A control's label, or a default if the author has given none.
pub fn label_of(control: &Control, run: &dyn PlainPlayer) -> String {
    if !control.label.is_empty() {
        return control.label.clone();
    }
    match control.input(run.schema()) {
        Ok(Input::Slider { spec, .. } | Input::Choice { spec, .. }) => spec.label.into(),
        Ok(Input::SheetNumber { name }) => name.into(),
        Ok(Input::Handles) => "Things in the picture".into(),
        _ => link::shorten(&control.target),
    }
}

/// A slider for each number of the sheet.
fn sheet_inputs(run: &dyn Player) -> Vec<Offered> {
    let names = SheetNumber::names(run);
    let sliders = run.sliders().unwrap_or_default();
    let mut inputs = Vec::new();
    for (name, slider) in names.into_iter().zip(sliders) {
        let has_custom_label = slider.label != slider.name;
        let label = if has_custom_label { slider.label } else { capitalised(&name) };
        let target = format!("{}{name}", Control::SHEET);
        inputs.push(Offered::new(ControlKind::SheetInput, target, &label));
    }
    inputs
}

/// A button for each action that is possible now. Those that concern one object come last.
fn buttons(run: &dyn Player) -> Vec<Offered> {
    let actions = run.action_buttons();
    let general = actions.iter().filter(|action| action.subject.is_none());
    let about_one_object = actions.iter().filter(|action| action.subject.is_some());

    let mut buttons: Vec<Offered> = Vec::new();
    for action in general.chain(about_one_object) {
        if buttons.len() == MOST_BUTTONS {
            break;
        }
        let label = button_label(run, action, &actions);
        let button = Offered::new(ControlKind::Button, action.act.clone(), &label);
        // An action that is spelt like a setting would be read as a control for that setting.
        let is_read_as_button =
            matches!(button.control.input(run.schema()), Ok(Input::Button { .. }));
        let is_new = buttons.iter().all(|earlier| earlier.control.target != action.act);
        if is_read_as_button && is_new {
            buttons.push(button);
        }
    }
    buttons
}

/// The label of a button. If several buttons share it, as with “Deliver it”, the name of the
/// button's object is put in front.
fn button_label(run: &dyn Player, button: &ActionButton, buttons: &[ActionButton]) -> String {
    let is_shared =
        buttons.iter().any(|other| other.label == button.label && other.act != button.act);
    match button.subject.and_then(|subject| run.subject_name(subject)) {
        Some(name) if is_shared => format!("{name}: {}", button.label),
        _ => button.label.clone(),
    }
}

/// A control for each setting that has an effect. Those for which the built-in lessons have the
/// most controls come first, and those under “More settings” last.
fn settings(run: &dyn Player) -> Vec<Offered> {
    let steps = crate::lessons_of(run.entry()).iter().flat_map(|lesson| lesson.steps);
    let lesson_controls: Vec<&Control> = steps.flat_map(|step| &step.controls).collect();

    // Kept sorted by descending rank.
    let mut ranked: Vec<(usize, Offered)> = Vec::new();
    for (index, spec) in run.schema().iter().enumerate() {
        if !run.setting_matters(index) || run.is_setting_overridden(index) {
            continue;
        }
        let mut uses = lesson_controls.clone();
        uses.retain(|control| name_of(control) == spec.key);
        let Some(target) = setting_target(run, index, spec, &uses) else { continue };

        let rank = if run.is_setting_folded(index) { 0 } else { 1 + uses.len() };
        let place = ranked.partition_point(|(other_rank, _)| *other_rank >= rank);
        ranked.insert(place, (rank, Offered::new(ControlKind::Setting, target, spec.label)));
    }
    ranked.into_iter().map(|(_, setting)| setting).collect()
}

/// The target of a control for the setting with this index, such as `rate` or `rate=1..8`. `uses`
/// are the lessons' controls for the same setting. `None` if only one value is possible.
fn setting_target(
    run: &dyn Player,
    index: usize,
    spec: &SettingSpec,
    uses: &[&Control],
) -> Option<String> {
    let mut lesson_ranges = Vec::new();
    for control in uses {
        if let Ok(Input::Slider { spec: narrowed, .. }) = control.input(run.schema()) {
            lesson_ranges.push(narrowed.range());
        }
    }

    let value = run.setting_value(index);
    let (min, mut max) = slider_range(spec, value, &lesson_ranges);
    if let Some(limit) = run.setting_limit(index) {
        max = max.min(limit).max(value);
    }

    if min == max {
        None
    } else if (min, max) == spec.range() {
        Some(spec.key.into())
    } else {
        Some(format!("{}={}..{}", spec.key, spec.write(min), spec.write(max)))
    }
}

/// The ends of a setting's slider: the widest of the lessons' ranges in which `value` can still
/// grow, or else a range around `value`.
pub(super) fn slider_range(
    spec: &SettingSpec,
    value: i64,
    lesson_ranges: &[(i64, i64)],
) -> (i64, i64) {
    let Kind::Number { min, max, unit, .. } = spec.kind else { return spec.range() };
    let fitting = lesson_ranges.iter().filter(|(low, high)| (*low..*high).contains(&value));
    if let Some(widest) = fitting.max_by_key(|(low, high)| high - low) {
        return *widest;
    }

    let needs_whole_range = value <= 0 || unit == "%" || max - min <= FEWEST_POSITIONS;
    if needs_whole_range {
        return (min, max);
    }
    let low = if value <= FEWEST_POSITIONS { min } else { spec.clamp(value / RANGE_FACTOR) };
    let high = spec.clamp(value.saturating_mul(RANGE_FACTOR).max(FEWEST_POSITIONS));
    let whole_low = if low > spec.scale() { low - low % spec.scale() } else { low };
    (whole_low, high)
}
