//! The feedback for a reader whose run misses the goal of a lesson's task.
//!
//! A goal is a list of conditions such as `refused = 3`. The author can write feedback for
//! particular misses, in lines such as ``- Not yet: `refused > 3` The bucket runs dry too soon.``
//! Otherwise the feedback is generated: “5 requests are refused. The goal is lower.”

use super::{Condition, Fact, Step};
use crate::prose::{plain, with_unit};
use crate::{Player, Readout};
use std::cmp::Ordering::{self, Equal, Greater, Less};

/// Says why a run misses the goal of a step's task. `None` if there is nothing useful to say.
pub fn explain(step: &Step, run: &dyn Player) -> Option<String> {
    let authors_feedback = &step.metadata.not_yet;
    if let Some((_, text)) =
        authors_feedback.iter().find(|(condition, _)| Condition::holds_in(condition, run))
    {
        return Some(plain(text, &run.readouts()));
    }

    let goal = step.task.iter().flat_map(|task| &task.goal);
    for condition in goal.filter_map(|text| Condition::read(text).ok()) {
        if !condition.is_met(run)
            && let Some(sentence) = describe(&condition, step, run)
        {
            return Some(sentence);
        }
    }

    // The author's line without a condition is for goals that cannot be described.
    let (_, fallback) = authors_feedback.iter().find(|(condition, _)| condition.is_empty())?;
    Some(plain(fallback, &run.readouts()))
}

/// States what the run has in place of a missed condition. `None` if the condition's readout has no
/// value or no label.
fn describe(missed: &Condition, step: &Step, run: &dyn Player) -> Option<String> {
    match *missed {
        Condition::Check { key, holds: should_hold } => {
            let check = run.checks().into_iter().find(|check| check.key == key)?;
            let introduction = if should_hold { "" } else { "This still holds: " };
            Some(format!("{introduction}{}.", check.finding()))
        }
        Condition::Readout { key, allowed, value: wanted } => {
            let mut readout = run.readouts().into_iter().find(|readout| readout.key == key)?;
            if let Fact::Named(named_key, label) = step.fact
                && named_key == key
            {
                readout = readout.labelled(label);
            }

            let value = readout.value?;
            let advice = if is_quantity(&readout) { direction(value, allowed, wanted) } else { "" };
            // After a semicolon, a label has other numbers.
            let label = readout.label.split(';').next().filter(|label| !label.is_empty())?;
            Some(format!("{} {label}.{advice}", with_unit(&readout)))
        }
    }
}

/// Says which way `value` has to move, so that it compares with `wanted` in an allowed way.
fn direction(value: f64, allowed: &[Ordering], wanted: f64) -> &'static str {
    match allowed {
        [Less] | [Less, Equal] => " The goal is lower.",
        [Greater] | [Greater, Equal] => " The goal is higher.",
        [Equal] if value > wanted => " The goal is lower.",
        [Equal] => " The goal is higher.",
        _ => "",
    }
}

/// Whether a readout is shown as a number. Others are names, such as “C”, whose value is only a
/// code.
fn is_quantity(readout: &Readout) -> bool {
    readout.text.trim_start_matches('$').starts_with(|first: char| first.is_ascii_digit())
}
