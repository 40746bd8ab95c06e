//! Converts a pasted statement, such as `session.timeout.ms=45s`, into values for the simulation's
//! settings, or says why that is not possible.

use super::spelling::{self, switch};
use super::statements::Statement;
use explainer::settings::SettingKey;
use explainer::{Assignment, Kind, RealName, SettingRules, SettingSpec};
use quantity::Unit;

/// What becomes of a statement. Each `String` is a reason for the user, without a capital or a full
/// stop.
pub enum Conversion {
    Exact(Vec<Assignment>),
    /// The run gets slightly different values, which changes the verdict of no check.
    Approximate(Vec<Assignment>, String),
    /// The run gets other values than the user has, so checks that depend on these settings get no
    /// verdict.
    Clamped(Vec<Assignment>, String),
    /// The statement is ignored, which changes no verdict.
    Unused(String),
    /// The statement is part of another one, and is not listed.
    Covered,
    /// The statement is ignored, so checks that depend on the settings with these keys get no
    /// verdict.
    Unmodelled(Vec<&'static str>, String),
    /// The value is a variable or unknown. Checks that depend on the setting of its `RealName` get
    /// no verdict. If it has no `RealName`, no check gets one.
    Unreadable,
}

impl Conversion {
    /// `Exact` for an assignment, and `Unreadable` for none.
    pub fn of(assignment: Option<Assignment>) -> Conversion {
        match assignment {
            Some(assignment) => Conversion::Exact(vec![assignment]),
            None => Conversion::Unreadable,
        }
    }

    pub fn unmodelled(settings: &[impl SettingKey], why: &str) -> Conversion {
        let keys = settings.iter().map(|setting| setting.key()).collect();
        Conversion::Unmodelled(keys, why.into())
    }

    /// The values that the simulation gets from the statement.
    pub(super) fn assignments(&self) -> &[Assignment] {
        match self {
            Conversion::Exact(assignments)
            | Conversion::Approximate(assignments, _)
            | Conversion::Clamped(assignments, _) => assignments,
            Conversion::Unused(_)
            | Conversion::Covered
            | Conversion::Unmodelled(..)
            | Conversion::Unreadable => &[],
        }
    }

    /// Turns this conversion into `Clamped` if a value is outside the range of its setting.
    pub(super) fn clamp_to_ranges(&mut self, schema: &[SettingSpec]) {
        let mut assignments = self.assignments().to_vec();
        let mut reasons = Vec::new();
        for assignment in &mut assignments {
            let Some(spec) = schema.iter().find(|spec| spec.key == assignment.key) else {
                continue;
            };
            let clamped = spec.clamp(assignment.value);
            if clamped != assignment.value {
                let (min, max) = spec.range();
                let max = spec.show(max);
                let pasted = spec.show(assignment.value);
                reasons.push(format!("{pasted} is outside the simulator’s {min} to {max}"));
                assignment.value = clamped;
            }
        }

        if !reasons.is_empty() {
            *self = Conversion::Clamped(assignments, reasons.join(", and "));
        }
    }
}

/// Converts a statement whose value is simply a number, switch or option of the setting that has
/// its real name.
pub fn plain<S: SettingRules>(
    statement: &Statement,
    real_names: &[RealName],
) -> Option<Conversion> {
    let real_name = real_names.iter().find(|real| real.name == statement.name)?;
    let (spec, setting) =
        S::SCHEMA.iter().zip(S::Setting::ALL).find(|(spec, _)| spec.key == real_name.key)?;
    let assign = |value: i64| vec![Assignment::new(*setting, value)];

    let Kind::Number { unit, .. } = spec.kind else {
        return Some(Conversion::Exact(assign(option_or_switch(spec, &statement.value)?)));
    };

    let time_unit = spelling::time_unit(unit);
    let Some(amount) = statement.amount(time_unit.unwrap_or(Unit::ONE)) else {
        if time_unit.is_some() {
            return None;
        }
        // Fall back on the notations that a user may type into the setting's own input field.
        return Some(Conversion::Exact(assign(spec.typed(&statement.value).value?)));
    };

    Some(match quantity::whole(amount) {
        Some(whole) => Conversion::Exact(assign(whole)),
        None => {
            let why = "the simulator takes only whole numbers";
            Conversion::Approximate(assign(amount.round() as i64), why.into())
        }
    })
}

/// Reads the value of a setting that is no number: one of its options, or a word such as `true`.
fn option_or_switch(spec: &SettingSpec, value: &str) -> Option<i64> {
    if let Ok(option) = spec.read(value) {
        return Some(option);
    }
    let word = if switch(value)? { "on" } else { "off" };
    spec.read(word).ok()
}
