//! Evaluates one expression, such as `23 MB / 64 KB × 33 ms`, without the code for sheets, notes or
//! sampling.

use super::compile::{Outcome, Scope, compile};
use super::dim::Dim;
use super::line::Names;
use super::operator::Operator;
use super::parse::{Expr, Fault, Kind, Literal, MAX_OPERATORS, Parsed, TOO_MANY_OPERATORS, parse};
use super::reading::Reading;
use super::units::Unit;
use quantity::Dimension;

/// A sheet numbers its literals across all lines. A single expression has no lines before it.
const FIRST_LITERAL: usize = 0;

/// A value that an expression may use by its name, which may have several words and any case.
#[derive(Clone, Copy, Debug)]
pub struct Variable<'a> {
    pub name: &'a str,
    /// In bytes and seconds.
    pub value: f64,
    pub dimension: Dimension,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Evaluation {
    /// In bytes and seconds; 0.2 for `20%`. A range counts as its middle.
    pub value: f64,
    /// The value if comma and point are swapped, as in `1.700` and `1,700`, if the text is then
    /// still valid and has another value.
    pub alternative: Option<f64>,
    /// The physical dimension, such as bytes per second.
    pub dimension: Dimension,
    /// The full dimension: unlike `dimension`, it includes money and counted nouns such as users.
    pub dim: Dim,
    pub has_range: bool,
    /// Whether the result was written in per cent, as in `20%` and `1/5 in %`.
    pub is_percent: bool,
    pub parsed: Parsed,
}

impl Evaluation {
    /// What the result counts, or is per, in the singular. A noun may be a misspelt unit, so the
    /// caller must check it.
    pub fn nouns(&self) -> impl Iterator<Item = &str> {
        self.dim.nouns().map(|(noun, _)| noun)
    }
}

/// Evaluates an expression. An error has the byte range of its cause.
pub fn evaluate(text: &str) -> Result<Evaluation, Fault> {
    evaluate_with(text, &[])
}

/// Like `evaluate`, for an expression that may use variables.
pub fn evaluate_with(text: &str, variables: &[Variable]) -> Result<Evaluation, Fault> {
    let names: Vec<_> =
        variables.iter().zip(0..).map(|(variable, index)| (variable.name, index)).collect();
    let outcomes = variables.iter().map(|variable| Outcome {
        value: variable.value,
        dim: variable.dimension.into(),
        has_range: false,
        downtime: None,
    });
    let scope = Variables { names: Names::new(&names), outcomes: outcomes.collect() };
    let (parsed, outcome) = scope.evaluate(text, Reading::default())?;
    let swapped = scope.evaluate(text, Reading { swaps_separators: true, ..Reading::default() });
    let swapped_value = swapped.ok().map(|(_, swapped)| swapped.value);

    Ok(Evaluation {
        value: outcome.value,
        alternative: swapped_value.filter(|value| *value != outcome.value),
        dimension: outcome.dim.dimension(),
        dim: outcome.dim,
        has_range: outcome.has_range,
        is_percent: parsed.is_percent(),
        parsed,
    })
}

/// A value that the caller has parsed.
pub struct Term<'a> {
    /// The sign before the term: `+`, `−`, `×`, `÷` or `^`. With any other text, such as none or a
    /// comma, the term begins a new argument of the function.
    pub operator: &'a str,
    pub amount: f64,
    pub dimension: Dimension,
    pub is_percent: bool,
}

/// Evaluates the terms as a sum or a product with powers. If `function` is not empty, the terms are
/// its arguments, and it is called with them. It needs no parser, which keeps the download small.
pub fn calculate(function: &str, terms: &[Term]) -> Result<(f64, Dimension), Fault> {
    let fault = |why: &str| Fault { from: 0, to: 0, why: why.into() };
    if function.is_empty() && terms.len() > MAX_OPERATORS + 1 {
        return Err(fault(TOO_MANY_OPERATORS));
    }
    // Each chunk is one operand: a term and its exponents. An operator joins it to the argument
    // that is being built, from left to right.
    let mut arguments = Vec::new();
    for powers in terms.chunk_by(|_, next| next.operator == "^") {
        let operator = match powers[0].operator {
            "+" => Some(Operator::Add),
            "−" => Some(Operator::Subtract),
            "×" => Some(Operator::Multiply),
            "÷" => Some(Operator::Divide),
            _ => None,
        };
        let right = power(&powers[0], &powers[1..]);
        if let Some(operator) = operator
            && let Some(left) = arguments.pop()
        {
            arguments.push(operator.join(left, right));
        } else {
            arguments.push(right);
        }
    }

    let expr = match function {
        "" => arguments.pop().ok_or_else(|| fault("there is nothing to calculate"))?,
        _ => Expr::call(function, arguments, 0..0)?,
    };
    // The caller has parsed the terms, so there is no text for an error to quote.
    let source_text = "";
    let mut parsed = Parsed { expr, shown_in: None };
    let outcome = compile(&mut parsed, source_text, &Variables::default(), FIRST_LITERAL).outcome?;
    Ok((outcome.value, outcome.dim.dimension()))
}

/// The expression `base ^ exponents[0] ^ exponents[1] …`, which associates to the right.
fn power(base: &Term, exponents: &[Term]) -> Expr {
    let unit = Unit { dim: base.dimension.into(), ..Unit::none() };
    let node = |kind| Expr { kind, from: 0, to: 0 };
    let base = node(Kind::Literal(Literal {
        low: base.amount,
        high: base.amount,
        unit,
        percent: base.is_percent,
    }));
    let Some((first, others)) = exponents.split_first() else { return base };
    node(Kind::Power(base.into(), power(first, others).into()))
}

#[derive(Default)]
struct Variables {
    names: Names,
    outcomes: Vec<Outcome>,
}

impl Variables {
    fn evaluate(&self, text: &str, reading: Reading) -> Result<(Parsed, Outcome), Fault> {
        let mut parsed = parse(text, 0..text.len(), &self.names, reading)?;
        // The parser skips a remark in brackets. A sheet warns about a remark with a number. A
        // single expression has no warnings, so here such a remark is an error.
        let after_expr = text.get(parsed.expr.to..).unwrap_or_default();
        let remark = after_expr.split_once('(').map_or("", |(_, remark)| remark);
        if remark.contains(|letter: char| letter.is_ascii_digit()) {
            let why = "an operator such as × or + is missing before these brackets".into();
            return Err(Fault { from: text.len() - remark.len() - 1, to: text.len(), why });
        }
        let outcome = compile(&mut parsed, text, self, FIRST_LITERAL).outcome?;
        Ok((parsed, outcome))
    }
}

impl Scope for Variables {
    fn find(&self, name: &str) -> Option<usize> {
        self.names.find(name)
    }

    fn outcome(&self, line: usize) -> Option<&Outcome> {
        self.outcomes.get(line)
    }

    fn is_percent(&self, _line: usize) -> bool {
        false
    }

    fn unit_size(&self, _line: usize) -> Option<f64> {
        None
    }
}
