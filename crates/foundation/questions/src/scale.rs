//! The values that a setting's control offers. They are also the points of its chart, so the dot is
//! never interpolated. Each value is a *stop*, and the *dot* marks the stop that the picture shows.

use crate::{Question, Setting, set_part, wording};
use explainer::words::capitalised;
use explainer::{Kind, Player, SettingSpec};
use link::Link;
use teaching::lesson::{Control, SheetNumber};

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
    /// How large the value is, in a unit that all stops share.
    pub amount: f64,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Scale {
    pub target: Target,
    pub label: String,
    /// Those that the question lists, and the run's value if that is none of them.
    pub stops: Vec<Stop>,
    /// The amounts that the question lists.
    pub(crate) listed: Vec<f64>,
    /// The setting's highest allowed value, if another setting limits it.
    limit: Option<i64>,
    pub question: &'static Question,
}

impl Scale {
    /// `None` if the run lacks the setting.
    pub fn of(question: &'static Question, setting: &Setting, run: &dyn Player) -> Option<Scale> {
        let mut scale = match setting.key.strip_prefix(Control::SHEET) {
            Some(name) => Scale::of_sheet_number(question, name, setting, run)?,
            None => Scale::of_setting(question, setting, run)?,
        };
        if !setting.label.is_empty() {
            scale.label = wording::label(setting.label, run);
        }
        Some(scale)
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
        let has_all_options = matches!(spec.kind, Kind::Choice(_)) && setting.values.is_empty();
        let mut values: Vec<(i64, &str)> = if has_all_options {
            let (_, last_option) = spec.range();
            (0..=last_option).map(|option| (option, "")).collect()
        } else {
            let listed = setting.values.iter();
            listed.filter_map(|(text, label)| Some((allowed.read(text).ok()?, *label))).collect()
        };
        let listed = values.iter().map(|(value, _)| *value as f64).collect();

        let present = allowed.clamp(present_value(question, run, index));
        if values.iter().all(|(value, _)| *value != present) {
            values.insert(insertion_index(&values, present), (present, ""));
        }

        let stop = |(value, label): (i64, &str)| Stop {
            value: spec.write(value),
            label: if label.is_empty() { spec.show(value) } else { label.into() },
            amount: value as f64,
        };
        let stops = values.into_iter().map(stop).collect();
        Some(Scale {
            target: Target::Setting(index, spec),
            label: spec.label.into(),
            stops,
            listed,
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
        let stop = |(value, label): (String, &str)| {
            let label = if label.is_empty() { value.clone() } else { label.into() };
            Some(Stop { label, amount: run.slider_amount(nth, &value)?, value })
        };
        let mut stops: Vec<_> = setting.values.iter().cloned().filter_map(stop).collect();
        let listed = stops.iter().map(|stop| stop.amount).collect();

        let present = stop((present, ""))?;
        let place = stops.partition_point(|stop| stop.amount < present.amount);
        match stops.get_mut(place).filter(|stop| stop.amount == present.amount) {
            Some(same) => same.value = present.value,
            None => stops.insert(place, present),
        }
        Some(Scale {
            target: Target::SheetNumber(nth),
            label: capitalised(name),
            stops,
            listed,
            limit: None,
            question,
        })
    }

    /// Whether a stop of a calculator's number is within the listed ones.
    pub(crate) fn reaches(&self, stop: &Stop) -> bool {
        let is_reached = |is_beyond: fn(&f64, &f64) -> bool| {
            !self.listed.iter().all(|listed| is_beyond(&stop.amount, listed))
        };
        is_reached(f64::lt) && is_reached(f64::gt)
    }

    /// Replaces the author's labels by the topic's.
    pub(crate) fn use_own_labels(&mut self, run: &dyn Player) {
        let (label, shown): (_, &dyn Fn(&Stop) -> String) = match self.target {
            Target::Setting(_, spec) => (spec.label.into(), &|stop| spec.show(stop.amount as i64)),
            Target::SheetNumber(nth) => {
                let slider = run.sliders().and_then(|all| all.into_iter().nth(nth));
                (capitalised(&slider.unwrap_or_default().label), &|stop| stop.value.clone())
            }
        };
        self.label = label;
        for stop in &mut self.stops {
            stop.label = shown(stop);
        }
    }

    /// What the reader means by a text in the field, while that shows the stop at `position`: a
    /// bare number has that stop's unit.
    pub fn completed(&self, typed: &str, position: usize) -> String {
        let is_numeric = |letter: char| letter.is_ascii_digit() || ".,".contains(letter);
        let typed = typed.trim();
        let shown = self.stops.get(position).map_or("", |stop| &stop.label);
        if !typed.is_empty() && typed.chars().all(is_numeric) && shown.starts_with(is_numeric) {
            [typed, shown.trim_start_matches(is_numeric)].concat()
        } else {
            typed.into()
        }
    }

    /// Whether the control is a set of options, and not a slider. A calculator has only numbers, so
    /// one with just two values counts as a switch.
    pub fn is_choice(&self) -> bool {
        match self.target {
            Target::Setting(_, spec) => matches!(spec.kind, Kind::Choice(_)),
            Target::SheetNumber(_) => self.listed.len() == 2,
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
        let value = match self.target {
            Target::Setting(index, spec) => {
                let present = present_value(self.question, run, index);
                spec.write(spec.limited_to(self.limit).clamp(present))
            }
            Target::SheetNumber(nth) => run.sliders()?.into_iter().nth(nth)?.value,
        };
        self.position_of(&value)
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

impl Setting {
    /// Whether the control offers a value: a listed one, or a number between two of them.
    pub(crate) fn reaches(&self, spec: &SettingSpec, value: i64) -> bool {
        let listed: Vec<_> = self.values.iter().filter_map(|(it, _)| spec.read(it).ok()).collect();
        match spec.kind {
            Kind::Choice(_) => listed.is_empty() || listed.contains(&value),
            Kind::Number { .. } => {
                let is_between = |pair: &[i64]| (pair[0]..pair[1]).contains(&value);
                listed.contains(&value) || listed.windows(2).any(is_between)
            }
        }
    }
}

/// Where a value belongs in a list: before the first greater one, or else after the greatest. That
/// need not be at the end, because 0 comes last where it means “never”.
fn insertion_index(values: &[(i64, &str)], new: i64) -> usize {
    if let Some(first_greater) = values.iter().position(|(value, _)| *value > new) {
        return first_greater;
    }
    let greatest = values.iter().enumerate().max_by_key(|(_, (value, _))| *value);
    greatest.map_or(0, |(index, _)| index + 1)
}

/// The value of a setting, as the user's actions have left it.
pub(crate) fn present_value(question: &Question, run: &dyn Player, index: usize) -> i64 {
    let is_wanted = |(spec, _): &(&SettingSpec, i64)| {
        run.schema().get(index).is_some_and(|wanted| wanted.key == spec.key)
    };
    let moved = question.moved_settings(run).into_iter().find(is_wanted);
    moved.map_or(run.setting_value(index), |(_, value)| value)
}
