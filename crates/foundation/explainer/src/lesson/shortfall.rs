//! Says why a run misses the goal of a task.

use super::{Condition, Fact, Step};
use crate::prose::{plain, with_unit};
use crate::{Player, Readout};
use std::cmp::Ordering::{Equal, Greater, Less};

/// The step's first line `Not yet` whose condition holds, or else a sentence about a goal that the
/// run misses. If those readouts have no label or no value, it is the line without a condition.
pub fn explain(step: &Step, run: &dyn Player) -> Option<String> {
    let holds = |condition: &str| Condition::read(condition).is_ok_and(|it| it.is_met(run));
    if let Some((_, words)) = step.metadata.not_yet.iter().find(|(condition, _)| holds(condition)) {
        return Some(plain(words, &run.readouts()));
    }
    let missed = step.task.iter().flat_map(|task| &task.goal).filter(|text| !holds(text));
    let described = missed
        .filter_map(|text| Condition::read(text).ok())
        .find_map(|it| describe(&it, step, run));
    let last_resort = step.metadata.not_yet.iter().find(|(condition, _)| condition.is_empty());
    described.or_else(|| Some(plain(&last_resort?.1, &run.readouts())))
}

fn describe(missed: &Condition, step: &Step, run: &dyn Player) -> Option<String> {
    match *missed {
        Condition::Check { key, holds } => {
            let check = run.checks().into_iter().find(|check| check.key == key)?;
            Some(format!("{}{}.", if holds { "" } else { "This still holds: " }, check.finding()))
        }
        Condition::Readout { key, allowed, value: wanted } => {
            let mut readout = run.readouts().into_iter().find(|readout| readout.key == key)?;
            if let Fact::Named(named, label) = step.fact
                && named == key
            {
                readout = readout.labelled(label);
            }
            let value = readout.value?;
            let advice = match allowed {
                _ if !is_quantity(&readout) => "",
                [Less] | [Less, Equal] => " The goal is lower.",
                [Greater] | [Greater, Equal] => " The goal is higher.",
                [Equal] if value > wanted => " The goal is lower.",
                [Equal] => " The goal is higher.",
                _ => "",
            };
            // After a semicolon, a label has other numbers.
            let label = readout.label.split(';').next().filter(|label| !label.is_empty())?;
            Some(format!("{} {label}.{advice}", with_unit(&readout)))
        }
    }
}

/// Other readouts are names, such as “C”, whose number is only a code.
fn is_quantity(readout: &Readout) -> bool {
    readout.text.trim_start_matches('$').starts_with(|first: char| first.is_ascii_digit())
}
