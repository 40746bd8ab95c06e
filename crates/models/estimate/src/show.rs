//! Formats values in the units that people use: 347,222,222 bytes per second as `347.2 MB/s`.
//!
//! Values come in base units (bytes, seconds). `show` chooses a unit by magnitude, `show_in` uses a
//! given one, and the `shown…` functions use the unit that a line of the sheet asks for.

use super::dim::{Base, Dim, plural};
use super::number;
use super::parse::{Kind, Literal};
use super::sheet::Sheet;
use super::units::{self, Unit};
use sim::decimal;
use std::ops::Range;

/// A value as text: a number such as `150 million`, and units such as `posts` and `/day`.
#[derive(Clone, Debug, PartialEq)]
pub struct Shown {
    pub number: String,
    /// Each word of the unit with its exponent: `GB/day` is `GB` with 1 and `day` with −1. Words of
    /// the numerator come first.
    pub units: Vec<(String, i16)>,
}

impl Shown {
    fn new(value: f64, unordered: Vec<(String, i16)>) -> Shown {
        let (divisors, mut units): (Vec<_>, Vec<_>) =
            unordered.into_iter().partition(|(_, exponent)| *exponent < 0);
        units.extend(divisors);
        // People round a last decimal 5 away from zero, and the formatter rounds it to an even
        // digit. So nudge the value away from zero.
        let has_decimals = value.abs() < 1e3 && value != 0.0;
        let value = if has_decimals { value.abs().next_up().copysign(value) } else { value };
        Shown { number: if is_money(&units) { money(value) } else { number::words(value) }, units }
    }

    pub fn text(&self) -> String {
        // A currency sign goes between the minus and the amount: `−$5/month`.
        if let [(currency, _), rest @ ..] = &self.units[..]
            && is_money(&self.units)
        {
            let (minus, amount) = match self.number.strip_prefix('−') {
                Some(amount) => ("−", amount),
                None => ("", self.number.as_str()),
            };
            return format!("{minus}{currency}{amount}{}", unit_text(rest));
        }
        let text = unit_text(&self.units);
        let gap = if text.is_empty() || text.starts_with('/') { "" } else { "\u{a0}" };
        format!("{}{gap}{text}", self.number)
    }
}

fn is_money(units: &[(String, i16)]) -> bool {
    matches!(units.first(), Some((sign, 1)) if sign == "$" || sign == "€")
}

/// Writes cents with two digits. A price such as 0.023 or 2.499 keeps its fraction of a cent.
fn money(value: f64) -> String {
    let text = number::words(value);
    let Some((_, decimals)) = text.split_once('.') else { return text };
    if !(0.01..1e3).contains(&value.abs()) {
        return text;
    }
    let is_price = value.abs() < 1.0 || number::to_digits(value, 9) == number::to_digits(value, 4);
    if is_price && decimals.len() > 2 {
        text
    } else {
        decimal::with_thousands_separators(&decimal::fixed(value, 2))
    }
}

/// Joins the words of a unit, as in `GB·users/day`.
fn unit_text(units: &[(String, i16)]) -> String {
    let mut numerators = Vec::new();
    let mut denominators = String::new();
    for (word, exponent) in units {
        let text = match exponent.unsigned_abs() {
            0 => continue,
            1 => word.clone(),
            power => format!("{word}^{power}"),
        };
        if *exponent > 0 {
            numerators.push(text);
        } else {
            denominators += &format!("/{text}");
        }
    }
    numerators.join("·") + &denominators
}

pub const SIZES: [&str; 7] = ["B", "kB", "MB", "GB", "TB", "PB", "EB"];
const BIT_SIZES: [&str; 6] = ["bit", "kbit", "Mbit", "Gbit", "Tbit", "Pbit"];
/// A result keeps the prefix that its line asks for, such as the G of `in Gbit/s`, while its number
/// is in this range.
const READABLE: Range<f64> = 0.01..1e6;
/// The same for a rounded result, which is shown apart from its line.
const READABLE_BRIEFLY: Range<f64> = 0.1..1e4;
/// Time units, each with the minimum duration in seconds for which it is used.
const TIMES: [(&str, f64); 9] = [
    ("years", 365.0 * 86_400.0 * 2.0),
    ("days", 86_400.0 * 2.0),
    ("h", 7_200.0),
    ("min", 120.0),
    ("s", 1.0),
    ("ms", 1e-3),
    ("µs", 1e-6),
    ("ns", 1e-9),
    ("ns", 0.0),
];

/// Formats a fraction as a percentage, with extra decimals near 100%, as in 99.995%.
/// `downtime` is 1 − `value`, which the caller may know more precisely.
pub fn percent(value: f64, downtime: f64) -> String {
    let places = (2 - number::magnitude(downtime * 100.0)).clamp(1, 9) as u32;
    let near = value > 0.9 && downtime > 0.0;
    let text = if near {
        decimal::trimmed(100.0 - downtime * 100.0, places)
    } else {
        number::digits(value * 100.0)
    };
    format!("{text}%")
}

/// Shows a value, given in base units, in units that suit its size.
pub fn show(value: f64, dim: &Dim) -> Shown {
    show_per(value, dim, None)
}

/// Like `show`, but a rate is shown per `period`, if there is one.
fn show_per(value: f64, dim: &Dim, period: Option<Unit>) -> Shown {
    let dim = dim.without_counts();
    if dim.is_plain() && value > 0.9 && value < 1.0 {
        return Shown { number: percent(value, 1.0 - value), units: Vec::new() };
    }
    if dim == Dim::of(Base::Time) {
        return show_duration(value);
    }

    // `amount` is the value in the `units` that have been chosen so far.
    let mut amount = value;
    let mut units: Vec<(String, i16)> = Vec::new();
    match dim.exponent(&Base::Time) {
        0 => {}
        -1 => {
            let chosen =
                period.as_ref().and_then(|unit| Some((&*unit.words.first()?.0, unit.factor)));
            let (word, seconds) = chosen.unwrap_or_else(|| period_of_rate(value.abs(), &dim));
            amount *= seconds;
            units.push((word.into(), -1));
        }
        exponent => units.push(("s".into(), exponent)),
    }
    if dim.exponent(&Base::Data) == 1 {
        let step = (number::magnitude(amount).max(0) / 3).clamp(0, 6) as usize;
        amount /= number::ten(step as i32 * 3);
        units.insert(0, (SIZES.get(step).copied().unwrap_or("B").into(), 1));
    }

    for (base, n) in dim.parts() {
        match base {
            Base::Time => {}
            Base::Data if *n == 1 => {}
            Base::Data => units.push(("B".into(), *n)),
            Base::Dollar => units.insert(0, ("$".into(), *n)),
            Base::Euro => units.insert(0, ("€".into(), *n)),
            // Insert counted nouns such as `requests` at the end of the numerator, after units such
            // as `GB`.
            Base::Thing(noun) => {
                let word = if *n > 0 && amount != 1.0 { plural(noun) } else { noun.to_string() };
                let first_denominator = units.iter().position(|(_, exponent)| *exponent < 0);
                units.insert(first_denominator.unwrap_or(units.len()), (word, *n));
            }
        }
    }
    Shown::new(amount, units)
}

fn show_duration(seconds: f64) -> Shown {
    let fitting = TIMES.iter().find(|(_, from)| seconds.abs() >= *from);
    let word = fitting.map_or("s", |(word, _)| word);
    match units::unit(word) {
        Some(unit) if seconds != 0.0 => Shown::new(seconds / unit.factor, vec![(word.into(), 1)]),
        _ => Shown { number: number::words(seconds), units: vec![("s".into(), 1)] },
    }
}

/// The period in which a rate is shown, and its length in seconds.
fn period_of_rate(per_second: f64, dim: &Dim) -> (&'static str, f64) {
    let is_cost = dim.exponent(&Base::Dollar) == 1 || dim.exponent(&Base::Euro) == 1;
    if dim.exponent(&Base::Data) == 1 && per_second >= 0.01 {
        // Bytes per second stay per second, because prefixes such as MB suit every size.
        ("s", 1.0)
    } else if is_cost && per_second != 0.0 {
        // Costs are shown per month, as on bills.
        ("month", 365.0 * 86_400.0 / 12.0)
    } else if per_second >= 1.0 || per_second == 0.0 {
        ("s", 1.0)
    } else if per_second * 86_400.0 >= 1.0 {
        ("day", 86_400.0)
    } else {
        ("year", 365.0 * 86_400.0)
    }
}

/// Shows a value in a chosen unit. If the value has dimensions that this unit lacks, their base
/// units are added: a data rate in `GB` is shown in `GB/s`.
pub fn show_in(value: f64, dim: &Dim, unit: &Unit) -> Shown {
    if let [(word, 1)] = &unit.words[..]
        && word == "%"
    {
        return Shown { number: percent(value, 1.0 - value), units: Vec::new() };
    }
    let missing = dim.without_counts().over(&unit.dim.without_counts());
    let mut words: Vec<(String, i16)> = unit.words.clone();
    for (word, n) in &mut words {
        if *n > 0
            && value / unit.factor != 1.0
            && (units::is_long_time(word) || units::is_counted(word))
        {
            *word = plural(word);
        }
    }
    for (base, n) in missing.parts() {
        let word = match base {
            Base::Thing(noun) => noun.to_string(),
            Base::Time => "s".into(),
            Base::Data => "B".into(),
            Base::Dollar => "$".into(),
            Base::Euro => "€".into(),
        };
        words.push((word, *n));
    }
    Shown::new(value / unit.factor, words)
}

/// Formats a line's result. Uses the unit requested with `in`, or the unit as typed if the line is
/// a single number, or else a unit that suits the magnitude.
pub fn shown(sheet: &Sheet, line: usize) -> Option<Shown> {
    shown_as(sheet, line, sheet.outcome(line)?.value)
}

/// Formats `value` in the display unit of `line`, for example to show a bound of the line's range.
pub fn shown_as(sheet: &Sheet, line: usize, value: f64) -> Option<Shown> {
    shown_within(sheet, line, value, READABLE)
}

/// A value with another prefix than its line asks for, if other lines have moved it out of the
/// `readable` range. A conversion, such as `1 PB in GB` or `stored in GB`, always gets its unit.
fn with_readable_prefix(
    sheet: &Sheet,
    line: usize,
    value: f64,
    readable: Range<f64>,
) -> Option<Shown> {
    let written = sheet.lines.get(line)?;
    let parsed = written.parsed.as_ref()?;
    let unit = parsed.shown_in.as_ref()?;
    let is_conversion = written.uses.is_empty() || matches!(parsed.expr.kind, Kind::Name(_));
    let amount = value / unit.factor;
    if is_conversion || readable.contains(&amount.abs()) {
        return None;
    }

    // Each step in the list of sizes is a factor of 1,000.
    let mut units = show_in(value, &sheet.outcome(line)?.dim, unit).units;
    let (word, _) = units.first_mut().filter(|(_, exponent)| *exponent == 1)?;
    let sizes: &[&str] = if SIZES.contains(&word.as_str()) { &SIZES } else { &BIT_SIZES };
    let asked = sizes.iter().position(|size| size == word)? as i32;
    let step = (asked + number::magnitude(number::to_digits(amount, 4)).div_euclid(3))
        .clamp(0, sizes.len() as i32 - 1);
    *word = sizes[step as usize].into();
    Some(Shown::new(amount * number::ten(3 * (asked - step)), units))
}

fn shown_within(sheet: &Sheet, line: usize, value: f64, readable: Range<f64>) -> Option<Shown> {
    if !follows_from_bit_rates(sheet, line) {
        return with_readable_prefix(sheet, line, value, readable)
            .or_else(|| shown_in_bytes(sheet, line, value));
    }
    let mut shown = show_per(
        value / quantity::Unit::BIT.factor(),
        &sheet.outcome(line)?.dim,
        period_in_name(sheet, line),
    );
    for (word, _) in shown.units.iter_mut().filter(|(word, _)| SIZES.contains(&word.as_str())) {
        *word = word.replace('B', "bit");
    }
    Some(shown)
}

/// The day of a line that is called `storage per day`.
fn period_in_name(sheet: &Sheet, line: usize) -> Option<Unit> {
    units::unit_after_per(sheet.lines.get(line)?.name.as_deref()?, Base::Time)
}

/// Whether a line calculates a bandwidth, names no unit for it, and has all its data in bits.
fn follows_from_bit_rates(sheet: &Sheet, line: usize) -> bool {
    let Some(parsed) = sheet.lines.get(line).and_then(|line| line.parsed.as_ref()) else {
        return false;
    };
    let has_unit = match &parsed.expr.kind {
        Kind::Literal(_) => true,
        Kind::Call(call, _) if call.rounds() => true,
        _ => parsed.shown_in.is_some(),
    };
    let is_bandwidth = sheet
        .outcome(line)
        .is_some_and(|outcome| outcome.dim.dimension() == quantity::Dimension::BANDWIDTH);
    if has_unit || !is_bandwidth {
        return false;
    }
    let lines = sheet.dependencies(line);
    let literals = lines.iter().flat_map(|line| sheet.literals_of(*line));
    let mut data = literals.filter(|(_, literal)| literal.unit.dim.exponent(&Base::Data) != 0);
    data.all(|(_, literal)| literal.unit.words.iter().any(|(word, _)| word.ends_with("bit")))
}

/// Like [`shown_as`], but in bits only if the line itself says so.
pub fn shown_in_bytes(sheet: &Sheet, line: usize, value: f64) -> Option<Shown> {
    let outcome = sheet.outcome(line)?;
    let parsed = sheet.lines.get(line)?.parsed.as_ref()?;
    if let Some(unit) = &parsed.shown_in {
        return Some(show_in(value, &outcome.dim, unit));
    }
    if let Kind::Literal(literal) = &parsed.expr.kind {
        return Some(literal_shown(literal, value));
    }
    let Some(downtime) = outcome.downtime else {
        return Some(show_per(value, &outcome.dim, period_in_name(sheet, line)));
    };
    let downtime = if value == outcome.value { downtime } else { 1.0 - value };
    Some(Shown { number: percent(value, downtime), units: Vec::new() })
}

/// Rounds a value in the unit in which the given line is shown, not in base units.
pub fn rounded_as_shown(
    sheet: &Sheet,
    line: usize,
    value: f64,
    round: &dyn Fn(f64) -> f64,
) -> Option<f64> {
    let factor = size(&shown_as(sheet, line, value)?);
    Some(round(value / factor) * factor)
}

/// The size of a shown value's unit in base units, such as 60 (seconds) for `min`.
pub fn size(shown: &Shown) -> f64 {
    let mut size = 1.0;
    for (word, exponent) in &shown.units {
        let Some(unit) = units::unit(word) else { continue };
        for _ in 0..exponent.unsigned_abs() {
            size = if *exponent > 0 { size * unit.factor } else { size / unit.factor };
        }
    }
    size
}

/// Formats an approximate value to three significant digits, in the display unit of `line`.
/// Availabilities are not rounded.
pub fn shown_briefly(sheet: &Sheet, line: usize, value: f64) -> Option<Shown> {
    let share = value > 0.9 && value <= 1.0 && sheet.outcome(line)?.dim.without_counts().is_plain();
    let has_cents = is_money(&shown_as(sheet, line, value)?.units);
    // With three digits, $45.63 would read $45.60.
    let round = |v: f64| {
        number::to_digits(v, if has_cents && (10.0..100.0).contains(&v.abs()) { 4 } else { 3 })
    };
    let few = if share { value } else { rounded_as_shown(sheet, line, value, &round)? };
    shown_within(sheet, line, few, READABLE_BRIEFLY)
}

/// Shows a value in the unit of a literal.
pub fn literal_shown(literal: &Literal, value: f64) -> Shown {
    if literal.percent && literal.unit.dim.is_plain() {
        Shown { number: percent(value, 1.0 - value), units: Vec::new() }
    } else {
        show_in(value, &literal.unit.dim, &literal.unit)
    }
}

/// A value with its unit, as text.
pub fn count(value: f64, dim: &Dim) -> String {
    show(value, dim).text()
}

#[cfg(test)]
mod tests {
    use super::super::Sheet;
    use super::*;

    fn shown(expression: &str) -> String {
        let sheet = Sheet::read(expression);
        let outcome = sheet
            .outcome(0)
            .unwrap_or_else(|| panic!("{expression}: {:?}", sheet.lines[0].outcome));
        let parsed = sheet.lines[0].parsed.as_ref().unwrap();
        let text = match &parsed.shown_in {
            Some(unit) => show_in(outcome.value, &outcome.dim, unit),
            None => show(outcome.value, &outcome.dim),
        };
        text.text().replace('\u{a0}', " ")
    }

    #[test]
    fn results_get_cents_and_a_readable_prefix() {
        for (text, precisely, briefly) in [
            ("x = $22.8\nx × 2", "$45.60", "$45.60"),
            ("x = €22.817\nx × 2", "€45.63", "€45.63"),
            ("x = $912.5\nx / 2", "$456.25", "$456"),
            ("x = $10\nx / 3", "$3.33", "$3.33"),
            ("x = $1\nx − $1.5", "−$0.50", "−$0.50"),
            ("x = $0.046/GB\nx / 2 in $/GB", "$0.023/GB", "$0.023/GB"),
            ("x = $750,000\nx × 2", "$1.5 million", "$1.5 million"),
            ("x = 4.63 Mbit/s\nx × 2 in Gbit/s", "9.26 Mbit/s", "9.26 Mbit/s"),
            ("x = 1390 Tbit/s\nx × 2 in Gbps", "2.78 Pbit/s", "2.78 Pbit/s"),
            ("x = 9 TB/day\nx × 2 in GB/day", "18,000 GB/day", "18 TB/day"),
            ("x = 0 TB\nx × 2 in GB", "0 GB", "0 GB"),
            ("x = 2 PB\nx in GB", "2 million GB", "2 million GB"),
            ("\n2 PB × 2 in GB", "4 million GB", "4 million GB"),
        ] {
            let sheet = Sheet::read(text);
            let value = sheet.outcome(1).expect(text).value;
            let found =
                [shown_as, shown_briefly].map(|show| show(&sheet, 1, value).unwrap().text());
            assert_eq!(
                found.map(|text| text.replace('\u{a0}', " ")),
                [precisely, briefly],
                "{text}"
            );
        }
    }

    #[test]
    fn a_value_is_shown_in_a_unit_that_suits_its_size() {
        for (text, wanted) in [
            ("150 M users", "150 million users"),
            ("1 user", "1 user"),
            ("82.125 TB", "82.13 TB"),
            ("300 M posts/day", "3,472 posts/s"),
            ("300 M posts/day in posts/day", "300 million posts/day"),
            ("2 posts/user/day", "2 posts/user/day"),
            ("12.71 GB × 36", "457.6 GB"),
            ("800 posts × 8 B", "6.4 kB"),
            ("30 TB/day", "347.2 MB/s"),
            ("30 TB/day in TB/day", "30 TB/day"),
            ("1 Gbit/s", "125 MB/s"),
            ("1 GB/s in Gbit/s", "8 Gbit/s"),
            ("100 GB / 5 MB", "20,000"),
            ("$5/month", "$5/month"),
            ("20 servers × $500/server/month", "$10,000/month"),
            ("90 s", "90 s"),
            ("3 h", "3 h"),
            ("1.5 ms", "1.5 ms"),
            ("5000 days", "13.7 years"),
            ("1 / 5 min", "288/day"),
            ("3 servers × $100/server", "$300"),
            ("0 B", "0 B"),
            ("0 s", "0 s"),
            ("500 hours/min in hours/min", "500 hours/min"),
            ("10 days × 3 in days", "30 days"),
            ("1/8 in %", "12.5%"),
            ("1 M/day in 1/day", "1 million/day"),
            ("34,722", "34,722"),
            ("999,960", "999,960"),
            ("$30/transaction", "$30/transaction"),
            ("3 queries", "3 queries"),
            ("500 B/user", "500 B/user"),
        ] {
            assert_eq!(shown(text), wanted, "{text}");
        }
    }
}
