//! The values that a setting's control offers. They are also the points of its chart, so the dot is
//! never interpolated.

use crate::{Question, Setting, set_part};
use explainer::lesson::{Control, SheetNumber};
use explainer::words::capitalised;
use explainer::{Kind, Player, SettingSpec};
use link::Link;

/// About how many of a sheet's own slider values are kept.
const SHEET_STOPS: usize = 9;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Target {
    /// The setting with this index in the schema.
    Setting(usize, &'static SettingSpec),
    /// The nth number of a calculator's text.
    SheetNumber(usize),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Stop {
    /// As a link or a sheet spells it.
    pub value: String,
    pub label: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Scale {
    pub target: Target,
    pub label: String,
    /// The run's value is one of them.
    pub stops: Vec<Stop>,
    limit: Option<i64>,
    pub question: &'static Question,
}

impl Scale {
    /// `None` if the run lacks the setting. `before` stays if it fits, or a track would change
    /// under the user's thumb.
    pub fn of(
        question: &'static Question,
        setting: &Setting,
        run: &dyn Player,
        before: Option<&Scale>,
    ) -> Option<Scale> {
        let mut scale = match setting.key.strip_prefix(Control::SHEET) {
            Some(name) => Scale::of_sheet_number(question, name, setting, run)?,
            None => Scale::of_setting(question, setting, run)?,
        };
        if !setting.label.is_empty() {
            scale.label = setting.label.into();
        }
        let fits = |it: &&Scale| {
            it.target == scale.target && it.limit == scale.limit && it.position(run).is_some()
        };
        Some(before.filter(fits).cloned().unwrap_or(scale))
    }

    fn of_setting(
        question: &'static Question,
        setting: &Setting,
        run: &dyn Player,
    ) -> Option<Scale> {
        let (index, spec) =
            run.schema().iter().enumerate().find(|(_, spec)| spec.key == setting.key)?;
        let limit = run.setting_limit(index);
        let allowed = spec.limited_to(limit);
        let mut values = match spec.kind {
            Kind::Choice(_) if setting.values.is_empty() => {
                (0..=spec.range().1).map(|it| (it, "")).collect()
            }
            _ => setting
                .values
                .iter()
                .filter_map(|(it, label)| Some((allowed.read(it).ok()?, *label)))
                .collect::<Vec<_>>(),
        };
        let present = allowed.clamp(present_value(question, run, index));
        if values.iter().all(|(value, _)| *value != present) {
            // The highest value need not be the last one: 0 stands at the end where it means
            // “never”.
            let below = (0..values.len())
                .filter(|it| values[*it].0 < present)
                .max_by_key(|it| values[*it].0);
            let above = values.iter().position(|(value, _)| *value > present);
            values.insert(above.or(below.map(|it| it + 1)).unwrap_or(0), (present, ""));
        }
        let stop = |(value, label): (i64, &str)| Stop {
            value: spec.write(value),
            label: if label.is_empty() { spec.show(value) } else { label.into() },
        };
        let stops = values.into_iter().map(stop).collect();
        Some(Scale {
            target: Target::Setting(index, spec),
            label: spec.label.into(),
            stops,
            limit,
            question,
        })
    }

    fn of_sheet_number(
        question: &'static Question,
        name: &str,
        setting: &Setting,
        run: &dyn Player,
    ) -> Option<Scale> {
        let nth = SheetNumber::names(run).iter().position(|known| known == name)?;
        let present = run.sliders()?.into_iter().nth(nth)?.value;
        let mut values = setting.values.clone();
        if values.iter().all(|(value, _)| *value != present) {
            let all = run.slider_values(nth);
            let stride = all.len().div_ceil(SHEET_STOPS);
            let offset = all.iter().position(|value| *value == present)? % stride;
            values =
                all.into_iter().skip(offset).step_by(stride).map(|value| (value, "")).collect();
        }
        let stop = |(value, label): (String, &str)| Stop {
            label: if label.is_empty() { value.clone() } else { label.into() },
            value,
        };
        let stops = values.into_iter().map(stop).collect();
        Some(Scale {
            target: Target::SheetNumber(nth),
            label: capitalised(name),
            stops,
            limit: None,
            question,
        })
    }

    /// A sheet has only numbers, so it makes a switch of two values.
    pub fn is_choice(&self) -> bool {
        match self.target {
            Target::Setting(_, spec) => matches!(spec.kind, Kind::Choice(_)),
            Target::SheetNumber(_) => self.stops.len() == 2,
        }
    }

    pub fn has_effect(&self, run: &dyn Player) -> bool {
        match self.target {
            Target::Setting(index, _) => {
                run.setting_matters(index) && !run.is_setting_overridden(index)
            }
            Target::SheetNumber(_) => true,
        }
    }

    /// The index of the stop that a run has.
    pub fn position(&self, run: &dyn Player) -> Option<usize> {
        self.position_of(&match self.target {
            Target::Setting(index, spec) => spec
                .write(spec.limited_to(self.limit).clamp(present_value(self.question, run, index))),
            Target::SheetNumber(nth) => run.sliders()?.into_iter().nth(nth)?.value,
        })
    }

    /// Where the chart's dot is. It has none if the user's actions have left what the chart
    /// assumes.
    pub fn dot(&self, run: &dyn Player) -> Option<usize> {
        if self.question.keeps_dot(run) { self.position(run) } else { None }
    }

    pub fn position_of(&self, value: &str) -> Option<usize> {
        self.stops.iter().position(|stop| stop.value == value)
    }

    /// Gives a link of `run` the value of a stop.
    pub fn applied(&self, stop: &Stop, run: &dyn Player, mut link: Link) -> Link {
        match self.target {
            Target::Setting(_, spec) => set_part(&mut link, spec.key, &stop.value),
            Target::SheetNumber(nth) => {
                // A value that does not fit gives an empty sheet, which has no result.
                set_part(
                    &mut link,
                    run.text_link_key(),
                    &run.text_with_slider_at(nth, &stop.value).unwrap_or_default(),
                );
            }
        }
        link
    }
}

/// The value of a setting, as the user's actions have left it.
pub(crate) fn present_value(question: &Question, run: &dyn Player, index: usize) -> i64 {
    let is_wanted = |(spec, _): &(&SettingSpec, i64)| {
        run.schema().get(index).is_some_and(|it| it.key == spec.key)
    };
    let moved = question.moved_settings(run).into_iter().find(is_wanted);
    moved.map_or(run.setting_value(index), |(_, value)| value)
}
