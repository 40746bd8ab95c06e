//! Fills the chart's computed numbers into the sentence that the author has written under it.

use crate::Chart;
use sim::decimal::{trimmed, with_thousands_separators};

/// Replaces each `{placeholder}`. `None` if one has no value.
pub fn filled(text: &str, value: &dyn Fn(&str) -> Option<String>) -> Option<String> {
    let mut pieces = text.split('{');
    let mut result = pieces.next()?.to_string();
    for piece in pieces {
        let (placeholder, rest) = piece.split_once('}')?;
        result += &value(placeholder)?;
        result += rest;
    }
    Some(result)
}

/// `hits at 8` is a result at a stop, and `mean at through / back` the ratio of two.
pub fn number(chart: &Chart, placeholder: &str) -> Option<String> {
    let (name, stops) = placeholder.split_once(" at ")?;
    let series = chart.series.iter().find(|series| series.metric.name == name)?;
    let mean = |stop| series.mean(chart.scale.position_of(stop)?);
    let Some((upper, lower)) = stops.split_once(" / ") else {
        return Some(series.metric.unit.show(mean(stops)?));
    };
    let ratio = mean(upper)? / mean(lower).filter(|divisor| *divisor > 0.0)?;
    let decimals = if ratio < 10.0 { 1 } else { 0 };
    Some(with_thousands_separators(&trimmed(ratio, decimals)))
}
