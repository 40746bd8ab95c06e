//! Imitates mental arithmetic: recalculates the sheet with inputs rounded to one significant digit,
//! results rounded to two, and 10^5 seconds in a day.

use super::number;
use super::parse::{Expr, Kind, Literal};
use super::sheet::Sheet;
use super::show::rounded_as_shown;
use super::working::time_units;

/// A result of mental arithmetic is not shown if it is wrong by more than this factor.
const MAX_ERROR: f64 = 1.5;

/// The result of a line in mental arithmetic, in base units.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Rough {
    pub value: f64,
    /// Which rounded length of a day or a year was used, such as “with 10^5 s per day”; may be
    /// empty.
    pub with: &'static str,
}

/// Each line's result as mental arithmetic would give it. Later lines use the rounded results as
/// displayed, so each step can be checked by hand. Availabilities get `None`, because rounding
/// would erase their nines.
pub fn roughly(sheet: &Sheet) -> Vec<Option<Rough>> {
    let mut results = vec![None; sheet.lines.len()];
    // The value with which each line enters later lines.
    let mut mental = vec![f64::NAN; sheet.lines.len()];
    for &i in sheet.order() {
        let (Some(outcome), Some(parsed)) = (sheet.outcome(i), sheet.lines[i].parsed.as_ref())
        else {
            continue;
        };
        let is_input = matches!(parsed.expr.kind, Kind::Literal(_));
        let is_about_availability =
            outcome.downtime.is_some() || takes_availabilities(&parsed.expr);
        let is_near_one = outcome.dim.is_plain() && share_near_one(outcome.value).is_some();
        let found = if is_input || is_about_availability || is_near_one {
            None
        } else {
            mental_result(sheet, i, &parsed.expr, &mental)
        };
        mental[i] = match found {
            Some(rough) => rough.value,
            None if outcome.downtime.is_some() => sheet.stored(i),
            // If a referenced line has no rough result, fall back to rounding its exact result.
            None => share_near_one(outcome.value).unwrap_or_else(|| {
                rounded_as_shown(sheet, i, outcome.value, &number::rough).unwrap_or(outcome.value)
            }),
        };
        results[i] = found;
    }
    results
}

fn mental_result(sheet: &Sheet, i: usize, expr: &Expr, mental: &[f64]) -> Option<Rough> {
    let outcome = sheet.outcome(i)?;
    let rough_line = |line: usize| mental.get(line).copied().unwrap_or(f64::NAN);
    let rough_literal =
        |id: usize| sheet.literals.get(id).map_or(f64::NAN, |(_, literal)| literal.rough());
    let mut value = sheet.run(i, &rough_line, &rough_literal);

    // The day or year is rounded only if this line converts between seconds and days or years.
    let mut with = "";
    if let Some((large, small, sign)) = time_units(sheet, i, expr)
        && small.factor == 1.0
    {
        for (seconds, rounded, remark) in [
            (86_400.0, 1e5, "with 10^5 s per day"),
            (31_536_000.0, 3e7, "with 3 × 10^7 s per year"),
        ] {
            if large.factor == seconds {
                value *= if sign > 0 { rounded / seconds } else { seconds / rounded };
                with = remark;
            }
        }
    }

    let value = rounded_as_shown(sheet, i, value, &|v| number::to_digits(v, 2))?;
    let off = value / outcome.value;
    (off <= MAX_ERROR && off * MAX_ERROR >= 1.0).then_some(Rough { value, with })
}

/// Returns `v` if it is above 0.9 and at most 1. Such fractions must not be rounded: 99.9% would
/// become 100%.
fn share_near_one(v: f64) -> Option<f64> {
    (v > 0.9 && v <= 1.0).then_some(v)
}

fn takes_availabilities(expr: &Expr) -> bool {
    match &expr.kind {
        Kind::Literal(_) | Kind::Name(_) => false,
        Kind::Negative(a) => takes_availabilities(a),
        Kind::Add(a, b)
        | Kind::Sub(a, b)
        | Kind::Mul(a, b)
        | Kind::Div(a, b)
        | Kind::Power(a, b) => takes_availabilities(a) || takes_availabilities(b),
        Kind::Call(call, given) => {
            call.takes_availabilities()
                || call.is_availability()
                || given.iter().any(takes_availabilities)
        }
    }
}

impl Literal {
    /// The number, or the midpoint of the range, rounded for mental arithmetic. The result is in
    /// base units.
    fn rough(&self) -> f64 {
        let middle = self.middle();
        let near = if self.unit.dim.is_plain() { share_near_one(middle) } else { None };
        near.unwrap_or_else(|| number::rough(middle)) * self.unit.factor
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_line_uses_the_rounded_results_above_it() {
        let sheet = Sheet::read(
            "users = 300 M users\nactive = users × 50%\nposts = active × 2 posts/user/day\n\
             peak = posts × 2 in posts/s\n\
             media = posts × 10% × 1 MB/post in TB/day\nfive = media × 5 years in PB\n\
             site = series(99.99%; 99.9%)\n\
             gone = downtime(site) in min/month\nfar = 14 × 14 × 14 × 14\n\
             part = 99.9%\nalone = part",
        );
        let all = roughly(&sheet);
        let says = |i: usize| {
            let rough = all[i]?;
            Some((
                super::super::shown_as(&sheet, i, rough.value)?.text().replace('\u{a0}', " "),
                rough.with,
            ))
        };
        let day = "with 10^5 s per day";
        assert_eq!(says(2), Some(("3,000 posts/s".into(), day)));
        // This line doubles the result of the line above it. It does not convert days to seconds,
        // so no rounded day is mentioned.
        assert_eq!(says(3), Some(("6,000 posts/s".into(), "")));
        assert_eq!(says(4), Some(("30 TB/day".into(), day)));
        // The expected result is 30 TB a day for 5 years of 365 days.
        assert_eq!(says(5), Some(("55 PB".into(), "")));
        assert_eq!((says(6), says(7)), (None, None), "an availability keeps its digits");
        assert_eq!(says(8), Some(("51,000".into(), "")));
        assert_eq!(says(10), None, "99.9% is not 1");
        assert_eq!(roughly(&Sheet::read("a = 14^9"))[0], None, "too far off");
    }
}
