//! Takes a step's line apart, so that a button can replace its count: `db 20 ms x 3` becomes `5 ×
//! db 20 ms`.

use super::token::{Kind, at, before, tokens};
use super::value::written;
use super::{Concurrency, Step, fan, names, step, without_remark};
use crate::model::numbers::NumberSet;
use crate::model::path::time_ns;
use crate::model::show::{MS, time};
use sim::decimal;

/// The text of one run of a step, before and after the place where `3 × ` or `all of 3 × ` may be
/// written. It keeps the user's words if they then still mean the same.
pub fn around_amount(text: &str, numbers: NumberSet) -> (String, String) {
    let Some(original) = step(text, numbers) else { return (String::new(), text.into()) };
    let (text, remark) = text.split_at(without_remark(text).len());
    let (head, tail) = without_count(text, &original).unwrap_or(("", text.into()));

    // Try three ways to write one run: the user's words, the same in brackets, and the label with
    // explicit times. Take the first that parses to the same time, with and without a count.
    let times = original
        .delays
        .iter()
        .map(|delay| written(delay, exact_time))
        .collect::<Vec<_>>()
        .join(" + ");
    let times = if original.delays.len() > 1 { format!("({times})") } else { times };
    let candidates = [
        (head.to_string(), tail.clone()),
        (head.into(), format!("({tail})")),
        (original.label.clone() + ": ", times.clone()),
    ];
    let means_the_same = |(head, tail): &(String, String)| {
        [("", 1), ("2 × ", 2)].iter().all(|(count, times)| {
            let step = step(&format!("{head}{count}{tail}"), numbers);
            step.is_some_and(|step| {
                step.times == *times
                    && step.concurrency == Concurrency::Serial
                    && step.delays == original.delays
            })
        })
    };
    let (head, tail) =
        candidates.into_iter().find(means_the_same).unwrap_or((String::new(), times));
    (head, tail + remark)
}

/// The text before and after the step's count, which is removed together with its `×`.
fn without_count<'a>(text: &'a str, step: &Step) -> Option<(&'a str, String)> {
    let tokens = tokens(text).ok()?;
    let first = names::colon(text, &tokens).map_or(0, |colon| colon + 1);
    let start = tokens.get(first)?.span.start;
    let count = (first..tokens.len()).find(|index| {
        tokens[*index].is_count() && tokens[*index].amount() == f64::from(step.times)
    });
    let span = match (fan(&tokens, first).ok()?, count) {
        (Some((_, range)), _) => tokens[range.start].span.start..tokens[range.end - 1].span.end,
        (_, Some(index)) if at(&tokens, index + 1).kind == Kind::Times => {
            tokens[index].span.start..tokens[index + 1].span.end
        }
        (_, Some(index)) if before(&tokens, index).kind == Kind::Times => {
            let rest = [
                text.get(start..tokens[index - 1].span.start)?.trim_end(),
                text.get(tokens[index].span.end..)?,
            ];
            return Some((text.get(..start)?, rest.concat()));
        }
        (_, Some(index)) if step.times > 1 => tokens[index].span.clone(),
        _ => start..start,
    };
    Some((text.get(..span.start)?, text.get(span.end..)?.trim_start().into()))
}

/// A time as text that parses back to the same value.
fn exact_time(ns: f64) -> String {
    if time_ns(&time(ns)) == Some(ns) { time(ns) } else { decimal::trimmed(ns / MS, 9) + " ms" }
}
