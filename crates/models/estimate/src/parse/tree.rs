//! The syntax tree of a line's calculation. Every node knows its byte range in the line.

use super::Fault;
use crate::call::{self, Call};
use crate::units::Unit;
use std::ops::Range;

/// A number, or a range, with its unit.
#[derive(Clone, Debug, PartialEq)]
pub struct Literal {
    /// The two ends of a range as they were written, without the factor of the unit. For a single
    /// number, `low` and `high` are equal.
    pub low: f64,
    pub high: f64,
    pub unit: Unit,
    /// Whether the number was written in per cent, such as `20%`.
    pub percent: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Kind {
    Literal(Literal),
    Name(String),
    Negative(Box<Expr>),
    Add(Box<Expr>, Box<Expr>),
    Sub(Box<Expr>, Box<Expr>),
    Mul(Box<Expr>, Box<Expr>),
    Div(Box<Expr>, Box<Expr>),
    Power(Box<Expr>, Box<Expr>),
    Call(Call, Vec<Expr>),
}

/// An expression with its byte range in the source line.
#[derive(Clone, Debug, PartialEq)]
pub struct Expr {
    pub kind: Kind,
    pub from: usize,
    pub to: usize,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Parsed {
    pub expr: Expr,
    /// The unit in which the result is shown, if the line ends with one, as in `in GB/day`.
    pub shown_in: Option<Unit>,
}

impl Parsed {
    pub(crate) fn is_percent(&self) -> bool {
        match (&self.shown_in, &self.expr.kind) {
            (Some(unit), _) => unit.is_percent(),
            (None, Kind::Literal(literal)) => literal.percent && literal.unit.dim.is_plain(),
            (None, _) => false,
        }
    }
}

impl Expr {
    pub(crate) fn amount(value: f64, unit: Unit, place: Range<usize>) -> Expr {
        let literal = Literal { low: value, high: value, unit, percent: false };
        Expr { kind: Kind::Literal(literal), from: place.start, to: place.end }
    }

    pub(crate) fn number(value: f64, place: Range<usize>) -> Expr {
        Expr::amount(value, Unit::none(), place)
    }

    /// A call of the function `name` with the arguments `given`, at the byte range `place`.
    /// Logarithms to any base, `exp` and `pow` are written out with other operations.
    pub(crate) fn call(name: &str, given: Vec<Expr>, place: Range<usize>) -> Result<Expr, Fault> {
        let Range { start: from, end: to } = place;
        let fail = |why: String| Err(Fault { from, to, why });
        if let Some(call) = call::named(name) {
            return match call.refuses(given.len()) {
                Some(why) => fail(why),
                None => Ok(Expr { kind: Kind::Call(call, given), from, to }),
            };
        }
        let euler = Expr::number(std::f64::consts::E, to..to);
        let log2 =
            |of: &Expr| Box::new(Expr { kind: Kind::Call(Call::Log2, vec![of.clone()]), from, to });
        let kind = match (name, given.as_slice()) {
            ("ln", [value]) => Kind::Div(log2(value), log2(&euler)),
            ("log", [value, base]) => Kind::Div(log2(value), log2(base)),
            ("log", [_]) => Kind::Call(Call::Log10, given),
            ("exp", [exponent]) => Kind::Power(euler.into(), exponent.clone().into()),
            ("pow", [base, exponent]) => Kind::Power(base.clone().into(), exponent.clone().into()),
            _ => {
                return fail(
                    "the number of values is wrong: write ln(8), log(8; 2), exp(3) or pow(2; 3)"
                        .into(),
                );
            }
        };
        Ok(Expr { kind, from, to })
    }

    pub(crate) fn operands_mut(&mut self) -> Vec<&mut Expr> {
        match &mut self.kind {
            Kind::Literal(_) | Kind::Name(_) => Vec::new(),
            Kind::Negative(inner) => vec![inner],
            Kind::Add(a, b)
            | Kind::Sub(a, b)
            | Kind::Mul(a, b)
            | Kind::Div(a, b)
            | Kind::Power(a, b) => vec![a, b],
            Kind::Call(_, given) => given.iter_mut().collect(),
        }
    }

    /// This expression and all within it, from left to right.
    pub(crate) fn nodes(&self) -> Vec<&Expr> {
        let mut nodes = Vec::new();
        let mut open = vec![self];
        while let Some(node) = open.pop() {
            nodes.push(node);
            match &node.kind {
                Kind::Literal(_) | Kind::Name(_) => {}
                Kind::Negative(inner) => open.push(inner),
                Kind::Add(a, b)
                | Kind::Sub(a, b)
                | Kind::Mul(a, b)
                | Kind::Div(a, b)
                | Kind::Power(a, b) => open.extend([&**b, &**a]),
                Kind::Call(_, given) => open.extend(given.iter().rev()),
            }
        }
        nodes
    }
}
