//! Times as conversion factors: in `30 days × 24 hours`, the hours are those of each day.

use crate::dim::{Base, Dim};
use crate::parse::{Expr, Kind, Literal};
use crate::published::is_rounded;
use crate::units;

/// The numbers of a product, each with 1, or with −1 if it divides.
fn factors<'a>(expr: &'a mut Expr, sign: i16, all: &mut Vec<(&'a mut Literal, i16)>) {
    let second = if matches!(expr.kind, Kind::Div(..)) { -sign } else { sign };
    match &mut expr.kind {
        Kind::Literal(literal) => all.push((literal, sign)),
        Kind::Mul(a, b) | Kind::Div(a, b) => {
            factors(a, sign, all);
            factors(b, second, all);
        }
        _ => {}
    }
}

/// If a product has a time too many, takes out each unit that another factor spells out. Returns
/// whether there was one.
pub fn apply(expr: &mut Expr, dim: &Dim) -> bool {
    let time = Dim::of(Base::Time);
    let mut all = Vec::new();
    if !(-1..=0).contains(&dim.exponent(&Base::Time)) && dim.without_counts() != time {
        factors(expr, 1, &mut all);
    }
    let durations = all.iter().filter(|(it, _)| it.unit.dim == time && it.low > 2.0);
    let durations: Vec<_> = durations.map(|(it, sign)| (it.at(0.5), *sign)).collect();
    let mut has_changed = false;
    for (literal, sign) in all {
        let Some((word, power)) = literal.unit.words.last() else { continue };
        let Some(unit) = units::unit(word).filter(|unit| unit.dim == time) else { continue };
        if durations
            .iter()
            .any(|(length, side)| *side == sign * power && is_rounded(length / unit.factor))
        {
            literal.unit = literal.unit.clone().and(unit, *power > 0);
            literal.unit.words.truncate(literal.unit.words.len() - 2);
            has_changed = true;
        }
    }
    has_changed
}
