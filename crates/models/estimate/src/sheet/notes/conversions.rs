//! Recognises times that are meant as conversion factors.
//!
//! In `30 days × 24 hours`, the author means hours per day. Taken literally, the product is in
//! seconds². Since `24 hours` is one day, the unit `days` is dropped, which leaves `30 × 24 hours`.

use crate::dim::{Base, Dim};
use crate::parse::{Expr, Kind, Literal};
use crate::published::is_rounded;
use crate::units;

/// A literal in a product.
struct Factor<'a> {
    literal: &'a mut Literal,
    /// 1 if it multiplies, and −1 if it divides.
    exponent: i16,
}

fn collect_factors<'a>(expr: &'a mut Expr, exponent: i16, factors: &mut Vec<Factor<'a>>) {
    let right_exponent = if matches!(expr.kind, Kind::Div(..)) { -exponent } else { exponent };
    match &mut expr.kind {
        Kind::Literal(literal) => factors.push(Factor { literal, exponent }),
        Kind::Mul(left, right) | Kind::Div(left, right) => {
            collect_factors(left, exponent, factors);
            collect_factors(right, right_exponent, factors);
        }
        _ => {}
    }
}

/// If the dimension `dim` of a product makes no sense, drops each unit of time that another factor
/// spells out. Returns whether `expr` has changed.
pub fn apply(expr: &mut Expr, dim: &Dim) -> bool {
    let time = Dim::of(Base::Time);
    let is_amount_or_rate = (-1..=0).contains(&dim.exponent(&Base::Time));
    if is_amount_or_rate || dim.without_counts() == time {
        return false;
    }
    let mut factors = Vec::new();
    collect_factors(expr, 1, &mut factors);

    // Durations such as `24 hours`, in seconds. `1 day` spells out no larger unit.
    let durations: Vec<(f64, i16)> = factors
        .iter()
        .filter(|factor| factor.literal.unit.dim == time && factor.literal.low > 2.0)
        .map(|factor| (factor.literal.at(0.5), factor.exponent))
        .collect();

    let mut has_changed = false;
    for Factor { literal, exponent } in factors {
        let Some((word, power)) = literal.unit.words.last() else { continue };
        let Some(unit) = units::unit(word).filter(|unit| unit.dim == time) else { continue };
        let is_spelt_out = durations.iter().any(|(seconds, duration_exponent)| {
            *duration_exponent == exponent * power && is_rounded(seconds / unit.factor)
        });
        if is_spelt_out {
            // Cancel the unit with its inverse, and remove the words of both.
            literal.unit = literal.unit.clone().and(unit, *power > 0);
            literal.unit.words.truncate(literal.unit.words.len() - 2);
            has_changed = true;
        }
    }
    has_changed
}
