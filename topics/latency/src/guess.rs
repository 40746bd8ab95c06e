//! Grades the reader's latency guesses by their ratio to the published value.

use crate::model::show::{time, two};
use crate::model::table::NUMBERS;
use explainer::Guess;
use sim::order::sorted_floats;

pub static GUESS: Guess = Guess {
    applies_to: is_latency_number,
    hint: "a time, such as 20 µs",
    units: &["ns", "µs", "ms", "s"],
    judge,
    sum: calibration,
};

/// Only these readouts are in nanoseconds.
fn is_latency_number(readout: &str) -> bool {
    readout == "looked" || NUMBERS.iter().any(|number| number.key == readout)
}

/// The keys of the latency numbers that lessons ask the reader to guess, in that order. Their
/// values are distinct, so a value identifies its key.
pub const ASKED: [&str; 8] =
    ["mutex", "compress", "memory-mb", "ssd", "datacenter", "seek", "disk-mb", "ocean"];

/// Sources disagree on latencies. For the operation whose quoted latency is `value`, returns the
/// published value closest to `guess` and the names of its sources.
fn nearest(guess: f64, value: f64) -> Option<(f64, String)> {
    let number = NUMBERS.iter().find(|number| number.ns == value && ASKED.contains(&number.key))?;
    let error = |ns: f64| libm::fabs(libm::log(guess / ns));
    let (ns, _, names) =
        number.values().into_iter().min_by(|a, b| error(a.0).total_cmp(&error(b.0)))?;
    Some((ns, names.join(", ")))
}

/// Describes how far `guess` is from the lesson's `value`. If it is not close, it is compared with
/// the nearest value from any source.
pub fn judge(guess: f64, value: f64) -> String {
    let factor_off = |ns: f64| (guess / ns).max(ns / guess);
    let opening = format!("You said {}. ", time(guess));
    let verdict = if factor_off(value) <= 1.25 {
        "Spot on.".to_string()
    } else if factor_off(value) <= CLOSE {
        "Close enough: within a factor of three.".to_string()
    } else if let Some((ns, names)) =
        nearest(guess, value).filter(|(ns, _)| factor_off(*ns) <= CLOSE)
    {
        format!("Close enough to another source: {} ({names}).", time(ns))
    } else if let Some((ns, names)) = nearest(guess, value).filter(|(ns, _)| *ns != value) {
        let direction = if guess > value { " times too long" } else { " times too short" };
        format!(
            "That is {}{direction}, even compared with the nearest source: {} ({names}).",
            two(factor_off(ns)),
            time(ns)
        )
    } else {
        let direction = if guess > value { " times too long." } else { " times too short." };
        format!("That is {}{direction}", two(factor_off(value)))
    };
    opening + &verdict
}

/// A guess within this factor (about √10) has the right order of magnitude.
const CLOSE: f64 = 3.2;
/// Guesses have no bias if the mean logarithm of their errors is below this: a factor of about 1.4.
const UNBIASED: f64 = 0.35;

/// Summarises a lesson's (guess, quoted value) pairs: how many had the right order of magnitude,
/// the median and largest errors, and any high or low bias. Errors are relative to the nearest
/// published value. `None` if there are too few guesses.
pub fn calibration(guesses: &[(f64, f64)]) -> Option<String> {
    let log_ratios: Vec<f64> = guesses
        .iter()
        .filter(|(guess, truth)| *guess > 0.0 && *truth > 0.0)
        .map(|(guess, truth)| {
            libm::log(guess / nearest(*guess, *truth).map_or(*truth, |(ns, _)| ns))
        })
        .collect();
    if log_ratios.len() < 3 {
        return None;
    }

    let close = log_ratios.iter().filter(|log| log.abs() <= libm::log(CLOSE)).count();
    let errors = sorted_floats(&log_ratios.iter().map(|log| log.abs()).collect::<Vec<f64>>());
    let error_at = |i: usize| errors.get(i).copied().unwrap_or(0.0);
    // If the number of guesses is even, the median error is the geometric mean of the two errors in
    // the middle.
    let median = (error_at(errors.len() / 2) + error_at((errors.len() - 1) / 2)) / 2.0;
    let worst = error_at(errors.len() - 1);
    let bias = log_ratios.iter().sum::<f64>() / log_ratios.len() as f64;

    let times = |log: f64| two(libm::exp(log));
    let bias = if bias.abs() < UNBIASED {
        "they are neither too high nor too low".to_string()
    } else if bias > 0.0 {
        format!("they are {} times too high", times(bias))
    } else {
        format!("they are {} times too low", times(-bias))
    };
    let total = log_ratios.len();
    Some(format!(
        "Of your {total} guesses, {close} had the right order of magnitude. The median guess was \
         off by a factor of {}, the worst by {}. On average, {bias}.",
        times(median),
        times(worst)
    ))
}
