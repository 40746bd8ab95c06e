//! Parses SQL expressions, such as `id BETWEEN 1 AND 3 AND value >= :seen + 1`, by recursive
//! descent.
//!
//! From the loosest to the tightest, the levels are `expression` (OR, AND), `test` (NOT and
//! comparisons), `sum` (arithmetic) and `term`. Types are checked and constants folded on the way.
//! `tokens.take(words)` consumes the words if they come next, and returns whether they did.

use super::Parser;
use crate::model::sql::{Aggregate, Datum, Expression, Kind, Operator, Variable};
use explainer::ParseError;
use std::cmp::Ordering;

/// This bounds the depth of a statement's expressions.
const MOST_TERMS: u32 = 150;
const MOST_NESTING: u32 = 16;
/// The operators between two operands, from the one that binds least. Comparisons come after AND.
const LOGIC: &[&[(&str, Operator)]] = &[&[("OR", Operator::Or)], &[("AND", Operator::And)]];
const ARITHMETIC: &[&[(&str, Operator)]] = &[
    &[("+", Operator::Add), ("-", Operator::Subtract)],
    &[("*", Operator::Multiply), ("%", Operator::Remainder)],
];
/// Each sign, with the one that it becomes when its operands change sides.
const SIGNS: [(&str, &str); 6] =
    [("=", "="), ("<>", "<>"), ("<", ">"), ("<=", ">="), (">", "<"), (">=", "<=")];
pub const FUNCTIONS: [(&str, Operator); 9] = [
    ("count ( DISTINCT", Operator::Aggregate(Aggregate::CountDistinct)),
    ("count (", Operator::Aggregate(Aggregate::Count)),
    ("sum (", Operator::Aggregate(Aggregate::Sum)),
    ("avg (", Operator::Aggregate(Aggregate::Average)),
    ("min (", Operator::Aggregate(Aggregate::Min)),
    ("max (", Operator::Aggregate(Aggregate::Max)),
    ("coalesce (", Operator::Coalesce),
    ("ifnull (", Operator::Coalesce),
    ("mod (", Operator::Remainder),
];
/// The model has no clock, so this text stands for the present.
pub const NOW: &str = "now()";

type Parsed = Result<Expression, ParseError>;

fn negated_if(is_negated: bool, test: Expression) -> Expression {
    if is_negated { Expression::Apply(Operator::Not, vec![test]) } else { test }
}

/// Normalises an ISO date or time by dropping zero seconds and midnight. Equal moments then have
/// equal texts, which sort in the order of time. `None` if the text has another form.
fn iso_time(text: &str) -> Option<&str> {
    let form = text.replace(|letter: char| letter.is_ascii_digit(), "0");
    let text = match &*form {
        "0000-00-00 00:00:00" | "00:00:00" => text.strip_suffix(":00").unwrap_or(text),
        "0000-00-00" | "0000-00-00 00:00" | "00:00" | NOW => text,
        _ => return None,
    };
    Some(text.strip_suffix(" 00:00").unwrap_or(text))
}

impl Parser<'_> {
    pub(super) fn expression(&mut self) -> Parsed {
        self.nested(|parser| parser.chain(LOGIC, Self::test))
    }

    /// Calls `read` one level deeper. The depth is limited, so that no input overflows the stack.
    fn nested(&mut self, read: fn(&mut Self) -> Parsed) -> Parsed {
        self.nesting += 1;
        let inner = if self.nesting > MOST_NESTING { Err(self.too_complex()) } else { read(self) };
        self.nesting -= 1;
        inner
    }

    fn too_complex(&self) -> ParseError {
        self.tokens.fault("this statement has too many terms or brackets; simplify it")
    }

    /// An expression without aggregates.
    pub(super) fn scalar(&mut self) -> Parsed {
        let fault = self
            .tokens
            .fault("an aggregate cannot stand here; SELECT it first, and then use :seen");
        let expression = self.expression()?;
        if expression.has_aggregate() { Err(fault) } else { Ok(expression) }
    }

    pub(super) fn condition(&mut self) -> Parsed {
        let fault = self.tokens.fault("a text is no condition; compare it with a value");
        let condition = self.scalar()?;
        if self.kind_of(&condition).is_some_and(Kind::is_text) { Err(fault) } else { Ok(condition) }
    }

    /// Parses left-associative operators. `ranks` lists them by precedence, from the loosest.
    fn chain(&mut self, ranks: &[&[(&str, Operator)]], operand: fn(&mut Self) -> Parsed) -> Parsed {
        let Some((operators, tighter)) = ranks.split_first() else { return operand(self) };
        let mut left = self.chain(tighter, operand)?;
        while let Some((_, operator)) = operators.iter().find(|(word, _)| self.tokens.take(word)) {
            let right = self.chain(tighter, operand)?;
            left = self.apply(*operator, vec![left, right])?;
        }
        Ok(left)
    }

    fn sum(&mut self) -> Parsed {
        self.chain(ARITHMETIC, Self::term)
    }

    fn test(&mut self) -> Parsed {
        if self.tokens.take("NOT") {
            let test = self.nested(Self::test)?;
            return self.apply(Operator::Not, vec![test]);
        }
        let left = self.sum()?;
        if let Some((sign, mirrored)) = SIGNS.iter().find(|(sign, _)| self.tokens.take(sign)) {
            let right = self.sum()?;
            // The column goes to the left, where the planner looks for it: `5 < id` is `id > 5`.
            if right.has_column() && !left.has_column() {
                return self.apply(Operator::Compare(mirrored), vec![right, left]);
            }
            return self.apply(Operator::Compare(sign), vec![left, right]);
        }
        let Some(words) =
            self.tokens.take_any(&["IS NOT", "IS", "NOT IN", "IN", "NOT BETWEEN", "BETWEEN"])
        else {
            return Ok(left);
        };
        let test = if words.starts_with("IS") {
            let value =
                self.keyword_value().ok_or_else(|| self.tokens.expected("NULL, TRUE or FALSE"))?;
            Operator::Is.of(left, Expression::Constant(value))
        } else if words.ends_with("IN") {
            let list = self.bracketed_list(Self::expression)?;
            self.apply(Operator::In, [vec![left], list].concat())?
        } else {
            let from = self.sum()?;
            self.tokens.require("AND")?;
            let to = self.sum()?;
            self.apply(Operator::Between, vec![left, from, to])?
        };
        Ok(negated_if(words.contains("NOT"), test))
    }

    fn keyword_value(&mut self) -> Option<Datum> {
        let word = self.tokens.take_any(&["NULL", "TRUE", "FALSE"])?;
        Some(if word == "NULL" { Datum::Null } else { Datum::Boolean(word == "TRUE") })
    }

    pub(super) fn term(&mut self) -> Parsed {
        self.terms += 1;
        if self.terms > MOST_TERMS {
            return Err(self.too_complex());
        }
        self.tokens.take("+");
        if let Some(datum) = self.literal()? {
            return Ok(Expression::Constant(datum));
        }
        if let Some((_, operator)) = FUNCTIONS.iter().find(|(words, _)| self.tokens.take(words)) {
            return self.call(*operator);
        }
        match self.tokens.take_any(&["-", "(", ":", "CASE WHEN", "SELECT", "EXISTS", "@"]) {
            Some("-") => {
                let operand = self.nested(Self::term)?;
                self.apply(Operator::Subtract, vec![Expression::Constant(0.into()), operand])
            }
            Some("(") => {
                let inner = self.expression()?;
                self.tokens.require(")")?;
                Ok(inner)
            }
            Some(":") => {
                let found = Variable::ALL
                    .into_iter()
                    .find(|variable| self.tokens.take(variable.word().trim_start_matches(':')));
                found
                    .map(Expression::Variable)
                    .ok_or_else(|| self.tokens.expected(":seen, :id, :count, :sum or :changed"))
            }
            Some("CASE WHEN") => self.case(),
            Some(_) => Err(self.tokens.fault_before(
                "subqueries and @variables are not modelled; SELECT first, then use :seen",
            )),
            None if self.tokens.ahead(1) == "(" => Err(self
                .tokens
                .fault("this function is not modelled; use count, sum, avg, min, max or coalesce")),
            None => self.column().map(Expression::Column),
        }
    }

    fn literal(&mut self) -> Result<Option<Datum>, ParseError> {
        let clocks = ["now ( )", "current_timestamp ( )", "current_timestamp", "current_date"];
        if self.tokens.take_any(&clocks).is_some() {
            return Ok(Some(Datum::Text(NOW.into())));
        }
        let token = self.tokens.peek();
        let datum = if let Some(quoted) = token.strip_prefix('\'') {
            let text = quoted.strip_suffix('\'').filter(|text| {
                !text.contains(|letter: char| letter == '\\' || letter.is_control())
            });
            let why = "this text is not understood; close it with ' on the same line, and use no \
                       backslash";
            self.text(&text.ok_or_else(|| self.tokens.fault(why))?.replace("''", "'"))?
        } else if token.starts_with(|first: char| first.is_ascii_digit()) {
            let wanted = "a number of at most 18 digits and 6 decimal places";
            Datum::parse_number(token).ok_or_else(|| self.tokens.expected(wanted))?
        } else {
            return Ok(self.keyword_value());
        };
        self.tokens.skip(1);
        Ok(Some(datum))
    }

    /// Adds a string literal to the schema's sorted list. Refuses one that differs from an earlier
    /// one only in case or trailing spaces, because the real answer depends on the collation.
    fn text(&mut self, text: &str) -> Result<Datum, ParseError> {
        let new = Datum::Text(text.into());
        let texts = &mut self.names.schema.texts;
        let place = texts.partition_point(|text| text.compare(&new) == Some(Ordering::Less));
        let equal_ignoring_case =
            texts.get(place).filter(|text| text.compare(&new) == Some(Ordering::Equal));
        match equal_ignoring_case {
            None => texts.insert(place, new.clone()),
            Some(known) if *known == new => {}
            Some(known) => {
                let why = format!(
                    "the collation decides whether this equals {}; spell both alike",
                    known.sql()
                );
                return Err(self.tokens.fault(&why));
            }
        }
        Ok(new)
    }

    /// What follows a function's opening bracket.
    fn call(&mut self, operator: Operator) -> Parsed {
        let operands = match operator {
            Operator::Aggregate(Aggregate::Count) if self.tokens.take("*") => Vec::new(),
            Operator::Aggregate(_) => vec![self.scalar()?],
            _ => self.list(Self::expression)?,
        };
        self.tokens.require(")")?;
        self.apply(operator, operands)
    }

    /// What follows `WHEN`.
    fn case(&mut self) -> Parsed {
        let test = self.expression()?;
        self.tokens.require("THEN")?;
        let then = self.expression()?;
        let otherwise = if self.tokens.take("WHEN") {
            self.nested(Self::case)?
        } else {
            let otherwise =
                if self.tokens.take("ELSE") { self.expression()? } else { Expression::NULL };
            self.tokens.require("END")?;
            otherwise
        };
        Ok(Expression::Apply(Operator::Case, vec![test, then, otherwise]))
    }

    /// Builds an operation: converts its operands to one type, and folds it if they are constant.
    fn apply(&mut self, operator: Operator, operands: Vec<Expression>) -> Parsed {
        let kind = match operator {
            Operator::Or | Operator::And | Operator::Not => Kind::Boolean,
            Operator::Add | Operator::Subtract | Operator::Multiply | Operator::Remainder => {
                Kind::NUMERIC
            }
            Operator::Aggregate(Aggregate::Sum | Aggregate::Average) => Kind::NUMERIC,
            _ => operands.iter().find_map(|operand| self.kind_of(operand)).unwrap_or(Kind::NUMERIC),
        };
        if operands.contains(&Expression::Constant(Datum::Text(NOW.into()))) {
            return Err(self
                .tokens
                .fault_before("the model has no clock; write a time such as '2030-01-31 12:00'"));
        }
        let has_divisor =
            matches!(&operands[..], [_, Expression::Constant(by)] if by.truth() == Some(true));
        if operator == Operator::Remainder && !has_divisor {
            return Err(self
                .tokens
                .fault_before("this remainder is not modelled; divide by a number other than 0"));
        }
        let operands = operands
            .into_iter()
            .map(|operand| self.converted(operand, kind))
            .collect::<Result<_, _>>()?;
        Ok(Expression::Apply(operator, operands).filled(&|_| None))
    }

    /// An expression's type. `None` for NULL and for variables.
    fn kind_of(&self, expression: &Expression) -> Option<Kind> {
        match expression {
            Expression::Constant(Datum::Null) | Expression::Variable(_) => None,
            Expression::Constant(Datum::Text(_)) => Some(Kind::TEXT),
            Expression::Column(column) => Some(self.names.schema.kind(*column)),
            Expression::Apply(
                Operator::Case
                | Operator::Coalesce
                | Operator::Aggregate(Aggregate::Min | Aggregate::Max),
                operands,
            ) => operands.iter().rev().find_map(|operand| self.kind_of(operand)),
            _ => Some(Kind::NUMERIC),
        }
    }

    /// Gives a constant the kind of its surroundings: `'5'` becomes a number, and `'t'` true.
    pub(super) fn converted(&mut self, expression: Expression, kind: Kind) -> Parsed {
        let datum = match (expression.constant(), kind) {
            (Some(Datum::Text(text)), Kind::Time(_)) => {
                iso_time(text).map(|time| self.text(time)).transpose()?
            }
            (Some(Datum::Text(text)), Kind::Boolean) => match &*text.to_ascii_lowercase() {
                "t" | "true" | "y" | "yes" | "1" => Some(Datum::Boolean(true)),
                "f" | "false" | "n" | "no" | "0" => Some(Datum::Boolean(false)),
                _ => None,
            },
            (Some(datum), Kind::Boolean) => kind.stored(datum),
            (Some(Datum::Text(text)), _) if !kind.is_text() => Datum::parse_number(text),
            _ => {
                let own_kind = self.kind_of(&expression);
                if own_kind.is_none_or(|own| own.is_text() == kind.is_text()) {
                    return Ok(expression);
                }
                None
            }
        };
        datum.map(Expression::Constant).ok_or_else(|| self.type_mismatch(kind))
    }

    fn type_mismatch(&self, needed: Kind) -> ParseError {
        if !self.names.is_declared {
            let why = "without CREATE TABLE, the columns hold integers; add it at the top";
            return self.tokens.fault_before(why);
        }
        self.tokens.fault_before(match needed {
            Kind::Time(_) => "a time is needed here; write it as '2030-01-31 12:00'",
            Kind::Text { .. } => "a text is needed here; put it in single quotes",
            Kind::Boolean => "a boolean is needed here; write true or false",
            Kind::Integer { .. } | Kind::Decimal { .. } => {
                "a text does not fit here; write a number"
            }
        })
    }
}
