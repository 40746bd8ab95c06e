//! Warns of a plain number that probably stands for a unit, as in `50 GB/day × 365`. Values keep
//! their units, so the result is not what a pocket calculator gives.

use super::compile::value_of;
use super::notepad::{is_among, says, words};
use super::parse::{Expr, Kind};
use super::sheet::Sheet;
use quantity::Dimension;

/// How often one period fits into another.
const CALENDAR: &str = "7 12 24 30 31 36 52 60 90 168 365 1440";
/// The words for each period.
const PERIODS: [&str; 7] = [
    "s sec second qps rps tps",
    "min minute",
    "h hr hour hours hourly",
    "d day days daily",
    "week weeks weekly",
    "mo month months monthly",
    "yr year years yearly annual annually",
];
pub const MACHINES: &str = "servers nodes machines instances pods shards partitions brokers disks";

pub fn warning(sheet: &Sheet, i: usize) -> Option<String> {
    let line = &sheet.lines[i];
    let name = line.name.as_deref().unwrap_or_default();
    let result = sheet.outcome(i)?.dim.dimension();
    let source = |expr: &Expr| line.text.get(expr.from..expr.to).unwrap_or_default();
    let nodes = line.parsed.as_ref()?.expr.nodes();
    let has_unit = |list: &str| {
        let lines = sheet.dependencies(i);
        sheet.literals.iter().any(|(of, it)| {
            it.unit.words.iter().any(|(word, _)| is_among(word, list)) && lines.contains(of)
        })
    };
    let changes_period = || {
        PERIODS.iter().any(|period| says(name, period) && !has_unit(period))
            || nodes.iter().filter(|it| is_among(source(it), "7 24 30 60 365")).count() > 1
    };
    nodes.iter().find_map(|node| {
        let (Kind::Mul(_, factor) | Kind::Div(_, factor)) = &node.kind else { return None };
        let (number, _) = value_of(factor, sheet).ok().filter(|(_, dim)| dim.is_plain())?;
        let divides = matches!(node.kind, Kind::Div(..));
        let text = source(factor);
        let converts_size = result.data == 1
            && match number {
                8.0 if divides => result.time == 0 && has_unit("bit kbit Mbit Gbit"),
                8.0 => says(name, "bits bps kbps mbps gbps"),
                1e3 | 1_024.0 | 1e6 | 1e9 | 1e12 => {
                    says(name, "kb mb gb tb pb mib gib tib kbps mbps gbps")
                }
                _ => false,
            };
        let converts_period = result.time == -1 && is_among(text, CALENDAR) && changes_period();
        let advice = if converts_size || (converts_period && divides) {
            [
                "values keep their units: leave out ",
                text,
                " if it only converts, and end the line with “in” and a unit",
            ]
        } else if divides
            && number > 1.0
            && result != Dimension::NONE
            && is_among(words(name).next()?, MACHINES)
        {
            ["this is not a number of machines: give “", text, "” its unit"]
        } else if !divides && result.time == -1 {
            let unit = match text {
                "365" => " days",
                "30" if line
                    .uses
                    .iter()
                    .chain([&i])
                    .any(|it| sheet.lines[*it].calculation().contains("B/day")) =>
                {
                    " days"
                }
                "720" | "730" | "8760" if has_unit("h hr hour") => " hours",
                "3600" | "3,600" | "86400" | "86,400" => " s",
                _ if converts_period
                    || (says(text, "retention seconds hours days months years")
                        && (!says(text, "per") || number >= 24.0)) =>
                {
                    " with its unit of time"
                }
                _ => return None,
            };
            ["this is still a rate: for a total, write ", text, unit]
        } else {
            return None;
        };
        Some(advice.concat())
    })
}
