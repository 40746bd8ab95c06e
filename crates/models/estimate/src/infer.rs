//! Rewrites operators whose meaning depends on their operands: `10 TB + 25%` becomes
//! `10 TB × (1 + 25%)`, and `1 TB at 100 MB/s` a division. The steps of a calculation then show how
//! it was read.

use super::compile::{Scope, value_of};
use super::dim::{Base, Dim};
use super::operator::{Operator, PREPOSITIONS};
use super::parse::{Expr, Fault, Kind};
use super::shorthand::is_among;

/// Nouns for what has a rate of its own, as in `10 servers at 500/s`.
pub const ACTORS: &str = "user dau customer client device sensor server node host machine \
                          instance worker consumer producer shard partition broker core thread pod";
/// A calculated plain number below this is a factor such as `1 + growth`, to which per cent are
/// added as points.
const LARGEST_FACTOR: f64 = 2.0;

/// Rewrites `expr` from the leaves up. Its byte ranges refer to `text`.
pub fn infer(expr: &mut Expr, text: &str, scope: &dyn Scope) -> Result<(), Fault> {
    let operator =
        if matches!(expr.kind, Kind::Sub(..)) { Operator::Subtract } else { Operator::Add };
    for operand in expr.operands_mut() {
        infer(operand, text, scope)?;
    }
    match &expr.kind {
        Kind::Add(a, b) | Kind::Sub(a, b) if is_percent(b, scope) && !is_share(a, scope)? => {
            // `growth − 100%` stays a plain subtraction: as a factor, it would always give zero.
            let subtracts_all =
                operator == Operator::Subtract && matches!(value_of(b, scope)?, (1.0, _));
            if !subtracts_all {
                let factor = operator.join(Expr::number(1.0, b.from..b.from), (**b).clone());
                expr.kind = Kind::Mul(a.clone(), Box::new(factor));
            }
        }
        Kind::Mul(a, b) => {
            let Some(word) = preposition(a, b, text) else { return Ok(()) };
            let (_, left) = value_of(a, scope)?;
            let (_, right) = value_of(b, scope)?;
            let Some(operator) = meaning(word, &left, &right) else {
                let why = format!("“{word}” may multiply or divide here: write × or /");
                return Err(Fault { from: a.to, to: b.from, why });
            };
            expr.kind = operator.join((**a).clone(), (**b).clone()).kind;
        }
        _ => {}
    }
    Ok(())
}

/// The word such as `at` between two operands.
pub fn preposition<'a>(left: &Expr, right: &Expr, text: &'a str) -> Option<&'a str> {
    let between = text.get(left.to..right.from)?.trim_start();
    let word = if between.starts_with('@') { "@" } else { between.trim_end_matches([' ', '~']) };
    is_among(word, PREPOSITIONS).then_some(word)
}

/// Whether a preposition multiplies or divides operands of these dimensions. The operator that
/// makes units cancel is preferred. `None` if it is unclear.
fn meaning(word: &str, left: &Dim, right: &Dim) -> Option<Operator> {
    // A base unit counts +1 if it is on the same side of the fraction bar in both operands, so that
    // a division cancels it, and −1 if a multiplication does.
    let side =
        |(base, power): &(Base, i16)| i32::from(power.signum() * right.exponent(base).signum());
    let same_side: i32 = left.parts().iter().map(side).sum();
    if same_side < 0 {
        return Some(Operator::Multiply);
    }
    match word {
        "over" | "in" => return Some(Operator::Divide),
        "for" => return None,
        _ => {}
    }
    if same_side > 0 {
        return (left.dimension().data == right.dimension().data).then_some(Operator::Divide);
    }

    // Nothing cancels. Multiply if the right operand applies to each of the left.
    let is_rate = |dim: &Dim| dim.without_nouns() == quantity::Dimension::RATE.into();
    let applies_to_each = if is_rate(right) {
        left.nouns().any(|(noun, _)| is_among(noun, ACTORS))
    } else {
        !right.is_count() && (left.is_count() || is_rate(left))
    };
    applies_to_each.then_some(Operator::Multiply)
}

fn is_percent(expr: &Expr, scope: &dyn Scope) -> bool {
    match &expr.kind {
        Kind::Literal(literal) => literal.percent && literal.unit.dim.is_plain(),
        Kind::Name(name) => scope.find(name).is_some_and(|line| scope.is_percent(line)),
        _ => false,
    }
}

/// Whether per cent are added to this as points, as in `80% + 5%` and `1 − 20% − 10%`.
fn is_share(expr: &Expr, scope: &dyn Scope) -> Result<bool, Fault> {
    let (value, dim) = value_of(expr, scope)?;
    if !dim.is_plain() {
        return Ok(dim.is_ratio_of_counts() && value <= 1.0);
    }
    if is_percent(expr, scope) {
        return Ok(true);
    }
    Ok(match &expr.kind {
        Kind::Add(_, last) | Kind::Sub(_, last) if is_percent(last, scope) => true,
        Kind::Literal(_) => value <= 1.0,
        _ => value.abs() < LARGEST_FACTOR,
    })
}
