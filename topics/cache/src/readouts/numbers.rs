//! Helpers that format numbers as readouts, which have no label yet. A missing value is shown as
//! “–”.

use explainer::Readout;
use explainer::words::{milliseconds_number, number, percent_number};
use sim::{MS, Micros, decimal};

/// `None` if the denominator is 0.
pub fn ratio(numerator: u64, denominator: u64) -> Option<f64> {
    if denominator == 0 { None } else { Some(numerator as f64 / denominator as f64) }
}

pub fn with_unit(
    key: &'static str,
    value_and_text: Option<(f64, String)>,
    unit: &'static str,
) -> Readout {
    Readout { unit, ..Readout::word(key, value_and_text, "") }
}

/// A whole number without a unit.
pub fn total(key: &'static str, total: u64) -> Readout {
    with_unit(key, Some((total as f64, number(total))), "")
}

/// A share from 0 to 1, in per cent.
pub fn percentage(key: &'static str, share: Option<f64>) -> Readout {
    with_unit(key, share.map(|share| (share * 100.0, percent_number(share))), "%")
}

pub fn milliseconds(key: &'static str, time: Option<Micros>) -> Readout {
    with_unit(key, time.map(|time| (in_ms(time), milliseconds_number(time))), "ms")
}

pub fn one_decimal(key: &'static str, value: Option<f64>, unit: &'static str) -> Readout {
    with_unit(key, value.map(|value| (value, decimal::fixed(value, 1))), unit)
}

pub fn in_ms(time: Micros) -> f64 {
    time as f64 / MS as f64
}

pub fn was_or_were(count: u64) -> &'static str {
    if count == 1 { "was" } else { "were" }
}

/// A clause for a result that comes from a smaller run than the user has asked for. It is empty if
/// the run has the chosen size.
pub fn limit_clause(simulated: u32, chosen: u32, what: &str) -> String {
    if simulated == chosen {
        return String::new();
    }
    format!("; this run has only {} of your {} {what}", number(simulated), number(chosen))
}
