//! Arithmetic and conditions over names: `ceil(load / 2)`, `w + r > n and strong holds`. True is 1,
//! and false is 0.
//!
//! A formula is evaluated while it is parsed, by precedence climbing. Students compute with decimal
//! fractions, so the operations hide the rounding errors of binary floats.

use quantity::{Number, Separators};

/// This also bounds the depth of the recursion.
const MOST_TOKENS: usize = 200;
/// Values that differ by less than this share are equal, as 0.1 + 0.2 and 0.3 are.
const ROUNDING: f64 = 1e-9;
/// The share of a value that a few operations on decimal fractions can get wrong.
const FLOAT_ERROR: f64 = 16.0 * f64::EPSILON;

/// Looks up the names in a formula: numbers, and checks as in `strong holds`.
pub trait Names {
    fn value(&self, name: &str) -> Result<f64, String>;
    fn holds(&self, check: &str) -> Result<bool, String>;
}

pub fn is_equal(one: f64, other: f64) -> bool {
    (one - other).abs() <= ROUNDING * one.abs().min(other.abs())
}

/// The whole number that a value misses only by a rounding error, or else the value.
pub fn without_rounding_error(value: f64) -> f64 {
    if (value - value.round()).abs() <= FLOAT_ERROR * value.abs() { value.round() } else { value }
}

/// Fractions that cancel give 0, and not their rounding errors. Whole numbers have none.
fn add(one: f64, other: f64) -> f64 {
    let sum = one + other;
    if sum.fract() != 0.0 && sum.abs() < FLOAT_ERROR * one.abs() { 0.0 } else { sum }
}

/// `0.3 mod 0.1` is 0.
fn remainder(value: f64, divisor: f64) -> f64 {
    let rest = value.rem_euclid(divisor);
    if rest.fract() != 0.0 && without_rounding_error(value / divisor).fract() == 0.0 {
        0.0
    } else {
        rest
    }
}

/// Rounds a half away from 0, even if binary fractions have left it slightly short, as in
/// `1.005 * 100`.
fn round(value: f64) -> f64 {
    (without_rounding_error(2.0 * value) / 2.0).round()
}

/// A readout without a value counts as NaN, which meets no condition.
pub fn is_true(value: f64) -> bool {
    value.abs() > 0.0
}

#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Precedence {
    Lowest,
    Or,
    And,
    Comparison,
    Sum,
    Product,
    Power,
}

type Operation = fn(f64, f64) -> f64;

fn operator(sign: &str) -> Option<(Precedence, Operation)> {
    Some(match sign {
        "or" => (Precedence::Or, |a, b| (is_true(a) || is_true(b)).into()),
        "and" => (Precedence::And, |a, b| (is_true(a) && is_true(b)).into()),
        "=" => (Precedence::Comparison, |a, b| is_equal(a, b).into()),
        // `is_true(a - b)` is false if either is NaN, so a missing value is not “unequal” either.
        "!=" => (Precedence::Comparison, |a, b| (is_true(a - b) && !is_equal(a, b)).into()),
        "<" => (Precedence::Comparison, |a, b| (a < b && !is_equal(a, b)).into()),
        ">" => (Precedence::Comparison, |a, b| (a > b && !is_equal(a, b)).into()),
        "<=" => (Precedence::Comparison, |a, b| (a < b || is_equal(a, b)).into()),
        ">=" => (Precedence::Comparison, |a, b| (a > b || is_equal(a, b)).into()),
        "+" => (Precedence::Sum, add),
        "-" | "−" => (Precedence::Sum, |a, b| add(a, -b)),
        "*" | "×" => (Precedence::Product, |a, b| a * b),
        "/" | "÷" => (Precedence::Product, |a, b| a / b),
        "mod" => (Precedence::Product, remainder),
        "^" => (Precedence::Power, libm::pow),
        _ => return None,
    })
}

fn call(function: &str, arguments: &[f64]) -> Result<f64, String> {
    Ok(match (function, arguments) {
        ("floor" | "ceil", [value]) if is_equal(*value, value.round()) => value.round(),
        ("floor", [value]) => value.floor(),
        ("ceil", [value]) => value.ceil(),
        ("round", [value]) => round(*value),
        ("abs", [value]) => value.abs(),
        ("min", [first, others @ ..]) => others.iter().copied().fold(*first, f64::min),
        ("max", [first, others @ ..]) => others.iter().copied().fold(*first, f64::max),
        ("if", [condition, then, _]) if is_true(*condition) => *then,
        ("if", [_, _, otherwise]) => *otherwise,
        _ => {
            return Err("the functions are floor(x), ceil(x), round(x), abs(x), min(…), max(…) \
                        and if(x, y, z)"
                .into());
        }
    })
}

/// Splits a formula into numbers, names and signs.
fn tokens(text: &str) -> Vec<&str> {
    let mut tokens = Vec::new();
    let mut rest = text.trim();
    while let Some(first) = rest.chars().next() {
        let (token, after) = rest.split_at(token_length(rest, first));
        tokens.push(token);
        rest = after.trim_start();
    }
    tokens
}

/// The length in bytes of the first token of `text`, whose first character is `first`.
fn token_length(text: &str, first: char) -> usize {
    let word_length = |allowed_signs: &str| {
        let ends_word = |c: char| !c.is_alphanumeric() && !allowed_signs.contains(c);
        text.find(ends_word).unwrap_or(text.len())
    };
    if first.is_alphabetic() {
        // A dash within a name belongs to it, as in `moved-keys`.
        return word_length("-_");
    }
    match first {
        // `1e-20` is one token, and so is `5k`, which is refused later.
        '0'..='9' | '.' => match Number::at_start(text, Separators::Plain) {
            Ok((_, after)) => word_length(".").max(text.len() - after.len()),
            Err(_) => word_length("."),
        },
        '<' | '>' | '!' if text[1..].starts_with('=') => 2,
        _ => first.len_utf8(),
    }
}

pub fn evaluate(text: &str, names: &dyn Names) -> Result<f64, String> {
    let tokens = tokens(text);
    if tokens.len() > MOST_TOKENS {
        return Err(format!("a formula may have {MOST_TOKENS} numbers, names and signs"));
    }
    let mut reader = Reader { rest: &tokens, names };
    let value = reader.above(Precedence::Lowest)?;
    match reader.rest.first() {
        Some(token) => {
            Err(format!("a sign such as + or * is missing before “{}”", link::shorten(token)))
        }
        None => Ok(value),
    }
}

struct Reader<'a> {
    rest: &'a [&'a str],
    names: &'a dyn Names,
}

impl Reader<'_> {
    /// Consumes the next token if it is this one.
    fn skip(&mut self, token: &str) -> bool {
        let is_next = self.rest.first() == Some(&token);
        if is_next {
            self.rest = &self.rest[1..];
        }
        is_next
    }

    /// Reads on while the operators bind more tightly than `least`.
    fn above(&mut self, least: Precedence) -> Result<f64, String> {
        let mut value = self.operand()?;
        let mut previous = Precedence::Lowest;
        while let Some((precedence, apply)) = self.rest.first().and_then(|sign| operator(sign))
            && precedence > least
        {
            if precedence == previous
                && matches!(precedence, Precedence::Comparison | Precedence::Power)
            {
                return Err("two comparisons need “and” between them, and two powers need \
                            brackets"
                    .into());
            }
            self.rest.split_off_first();
            value = apply(value, self.above(precedence)?);
            previous = precedence;
        }
        Ok(value)
    }

    fn operand(&mut self) -> Result<f64, String> {
        match *self.rest.split_off_first().ok_or("a number is missing at the end")? {
            "-" | "−" => Ok(-self.above(Precedence::Product)?),
            "(" => match self.arguments()?[..] {
                [value] => Ok(value),
                _ => Err("write numbers in a formula without commas".into()),
            },
            name if name.starts_with(char::is_alphabetic) => self.named_operand(name),
            number => Number::parse(number, Separators::Plain)
                .map(|parsed| parsed.value)
                .map_err(|_| format!("“{}” is not a number", link::shorten(number))),
        }
    }

    /// What follows a name decides whether it is a function, a check or a number.
    fn named_operand(&mut self, name: &str) -> Result<f64, String> {
        if self.skip("(") {
            call(name, &self.arguments()?)
        } else if self.skip("holds") {
            Ok(self.names.holds(name)?.into())
        } else if self.skip("fails") {
            Ok((!self.names.holds(name)?).into())
        } else {
            self.names.value(name)
        }
    }

    /// Reads up to the closing bracket.
    fn arguments(&mut self) -> Result<Vec<f64>, String> {
        let mut all = vec![self.above(Precedence::Lowest)?];
        while self.skip(",") {
            all.push(self.above(Precedence::Lowest)?);
        }
        if self.skip(")") { Ok(all) } else { Err("a closing bracket is missing".into()) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    struct Sample;

    impl Names for Sample {
        fn value(&self, name: &str) -> Result<f64, String> {
            Ok(if name == "moved-keys" { 7.0 } else { f64::NAN })
        }
        fn holds(&self, check: &str) -> Result<bool, String> {
            Ok(check == "strong")
        }
    }

    #[test]
    fn operators_have_the_usual_precedence() {
        for (text, value) in [
            ("10-4-3", 3.0),
            ("1 + 2 * 3 ^ 2", 19.0),
            ("-2 ^ 2", -4.0),
            ("(1 - moved-keys) mod 5", 4.0),
            ("ceil(2.1 / 0.3)", 7.0),
            ("if(strong holds and durable fails, max(1, 1e3), 0)", 1000.0),
            ("1 = 1 or 1 = 2 and 1 = 3", 1.0),
            ("unset != 1 or unset = 1 or unset", 0.0),
        ] {
            assert_eq!(evaluate(text, &Sample), Ok(value), "{text}");
        }
    }

    #[test]
    fn decimal_fractions_give_what_they_give_on_paper() {
        for (text, value) in [
            ("0.1 + 0.2 - 0.3 = 0", 1.0),
            ("round(1.005 * 100)", 101.0),
            ("round(-1.005 * 100)", -101.0),
            ("round(100.4999999)", 100.0),
            ("0.3 mod 0.1", 0.0),
            ("1e15 + 1 - 1e15", 1.0),
            ("1e-20 > 0", 1.0),
        ] {
            assert_eq!(evaluate(text, &Sample), Ok(value), "{text}");
        }
    }

    #[test]
    fn what_could_be_misread_is_refused() {
        for text in [
            "",
            "1 +",
            "(1",
            "1 2",
            "1 < 2 < 3",
            "(1,000)",
            "5k",
            "ceil(1, 2)",
            "½",
            &"(".repeat(100_000),
        ] {
            assert!(evaluate(text, &Sample).is_err(), "{text}");
        }
    }
}
