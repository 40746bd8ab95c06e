//! The part of the parser that reads amounts: numbers and ranges as people type them, such as
//! `50..80 M users` or `1h 30min`. The submodule `unit` reads the unit after the number.
//!
//! The parser is `Copy`, so a function looks ahead on a copy and advances `self.at` only if the
//! text matches. `Parser::word` returns the next word as `(start, end, text)` without consuming it.

mod unit;

use super::dim::singular;
use super::operator::Operator;
use super::parse::{Expr, Fault, Kind, Literal, Parser};
use super::shorthand::{self, is_among};
use super::units::{self, Unit};
use quantity::{Notation, Number, Separators};

const PERCENT: f64 = 0.01;

/// Applies a suffix such as `M` or `%`, whose factor is `by`. Percentages are divided by 100,
/// because in floating point 99.95 ÷ 100 is closer to 0.9995 than 99.95 × 0.01 is.
fn scale_by(value: f64, by: f64) -> f64 {
    if by == PERCENT { value / 100.0 } else { value * by }
}

/// Whether a number is the second one of a range.
#[derive(Clone, Copy, PartialEq)]
enum Position {
    First,
    UpperBound,
}

impl Parser<'_> {
    /// Reads a duration in several units, such as `1h 30min`.
    pub(super) fn compound_duration(&mut self) -> Option<Expr> {
        const DURATIONS: Notation = Notation::printed(&[("m", quantity::Unit::MINUTE)]);
        let (_, after_number) = Number::at_start(self.rest(), Separators::Printed).ok()?;
        let (duration, rest) = DURATIONS.at_start(self.rest()).ok()?;
        // The amount takes the last unit. If no second number follows, this is not a compound.
        let after_first_number = after_number.strip_suffix(rest)?;
        let (_, last_unit) = after_first_number.rsplit_once(|c: char| c.is_ascii_digit())?;
        let last_unit = last_unit.trim();
        let unit = shorthand::unit(if last_unit == "m" { "min" } else { last_unit })?;
        let from = std::mem::replace(&mut self.at, self.text.len() - rest.len());
        Some(Expr::amount(duration.number.value, unit, from..self.at))
    }

    /// Reads `seconds in a day` and `hours per month`, which are plain numbers.
    pub(super) fn units_in_unit(&mut self) -> Option<Expr> {
        let mut ahead = *self;
        let (from, to, word) = ahead.word()?;
        let is_plural = singular(word) != word;
        if !is_plural || ahead.is_name_next() {
            return None;
        }
        let small = units::unit(word)?;
        ahead.at = to;
        if !ahead.eat(&["in a ", "in an ", "in one ", "in 1 ", "per "]) {
            return None;
        }
        let (_, to, word) = ahead.word()?;
        let large = units::unit(word).filter(|large| large.dim == small.dim)?;
        self.at = to;
        Some(Expr::number(large.factor / small.factor, from..to))
    }

    /// Applies the unit after brackets, as in `(8 + 16) bytes`.
    pub(super) fn with_unit_after(&mut self, inner: Expr) -> Result<Expr, Fault> {
        let has_unit = |node: &&Expr| match &node.kind {
            Kind::Literal(literal) => !literal.unit.dim.is_plain(),
            _ => false,
        };
        let Some((from, _, word)) = self.word() else { return Ok(inner) };
        if units::is_counted(word) || self.is_name_next() || inner.nodes().iter().any(has_unit) {
            return Ok(inner);
        }
        let unit = self.units(Unit::none(), false)?.whole;
        Ok(Operator::Multiply.join(inner, Expr::amount(1.0, unit, from..self.at)))
    }

    /// Reads a number or a range that begins at `from`, and the unit after it. `prefix` is the unit
    /// that was written before the number, such as `$`.
    pub(super) fn literal(&mut self, from: usize, prefix: Unit) -> Result<Expr, Fault> {
        let (low, scale) = self.number_with_suffix(Position::First)?;
        let percent = scale == PERCENT;
        // Both ends of a range may have a unit (`10 GB..1 TB`), or only the second (`10..20 GB`).
        let low_unit = if self.range_sign(low).is_some() {
            None
        } else {
            Some(self.units(prefix.clone(), percent)?.whole)
        };

        let literal = match self.range_sign(low) {
            Some(sign_length) => {
                self.at += sign_length;
                self.rest_of_range(low, scale, low_unit, prefix)?
            }
            None => Literal { low, high: low, unit: low_unit.unwrap_or(prefix), percent },
        };

        // Exclude trailing spaces from the number's span, so that replacing the number preserves
        // them.
        let to = from + self.text.get(from..self.at).unwrap_or("").trim_end().len();
        Ok(Expr { kind: Kind::Literal(literal), from, to })
    }

    /// Reads the upper bound of a range, and converts the lower bound to the same unit.
    /// `low_scale` is the factor of the suffix that `low` already includes.
    fn rest_of_range(
        &mut self,
        mut low: f64,
        low_scale: f64,
        low_unit: Option<Unit>,
        prefix: Unit,
    ) -> Result<Literal, Fault> {
        self.space();
        let from = self.at;
        let currency = self.currency_sign();
        self.space();
        if !self.is_digit() {
            return Err(self.fault("a range needs a number on both sides, such as 50..80"));
        }
        let (high, high_scale) = self.number_with_suffix(Position::UpperBound)?;
        let percent = high_scale == PERCENT;

        // A word such as `M` after the second number of a range is meant for both numbers:
        // `50..80 M` begins at 50 million. But `500..2k` begins at 500, because 500 thousand
        // would be more than 2 thousand.
        let scaled_low = scale_by(low, high_scale);
        let is_low_bare = low_scale == 1.0 && low_unit.is_none();
        if is_low_bare && (scaled_low <= high || low > high || percent) {
            low = scaled_low;
        }

        let high_prefix = match currency {
            Some(currency) => currency,
            None if low_unit.is_none() => prefix,
            None => Unit::none(),
        };
        let unit::ParsedUnit { numerator, whole: mut unit } = self.units(high_prefix, percent)?;
        if let Some(low_unit) = low_unit {
            if unit.words.is_empty() {
                unit = low_unit;
            } else if low_unit.dim == numerator.dim {
                // In “10 GB..1 TB/day”, both ends of the range are per day.
                low *= low_unit.factor / numerator.factor;
            } else if low_unit.dim == unit.dim {
                low *= low_unit.factor / unit.factor;
            } else {
                let why = format!(
                    "both ends of a range need the same kind of unit, not {} and {}",
                    low_unit.dim.words(),
                    unit.dim.words()
                );
                return Err(Fault { from, to: self.at, why });
            }
        }

        if low > high {
            let why = "this range is reversed: write the smaller number first".into();
            return Err(Fault { from, to: self.at, why });
        }
        Ok(Literal { low, high, unit, percent })
    }

    /// Consumes a `$` or `€`, if one comes next.
    fn currency_sign(&mut self) -> Option<Unit> {
        let (_, to, sign @ ("$" | "€")) = self.word()? else { return None };
        let currency = units::unit(sign)?;
        self.at = to;
        Some(currency)
    }

    /// Parses a number with an optional suffix such as `k`, `M`, `billion` or `%`. Returns the
    /// scaled value and the suffix's factor.
    fn number_with_suffix(&mut self, position: Position) -> Result<(f64, f64), Fault> {
        let value = self.number_or_power(position)?;
        let end = self.at;
        let Some((from, to, word)) = self.word() else { return Ok((value, 1.0)) };
        // In “4krps”, one word has both a factor and a unit.
        if let Some((prefix, rate)) = word.split_at_checked(1)
            && let Some(factor) = quantity::magnitude(prefix)
            && is_among(rate, "rps qps tps pps iops hz req")
        {
            self.at = from + 1;
            return Ok((value * factor, factor));
        }
        let noun_follows = Parser { at: to, ..*self }.is_counted_next();
        let touches_number = from == end;
        let reading = self.context.reading;
        let after = self.text.get(to..).unwrap_or_default();
        let stays_bytes = reading.last_b_is_bytes && !after.contains('B');
        let scale = match word {
            // In “1 B users” the B means billion, not bytes. In “10m users” the m means million,
            // not minutes.
            "B" | "b" if noun_follows => Some(1e9),
            "B" | "b" if reading.b_is_billion && touches_number && !stays_bytes => Some(1e9),
            "m" | "mil" | "MM" | "mm" if noun_follows || reading.m_is_million => Some(1e6),
            _ => units::scale(word),
        };
        let Some(mut by) = scale else { return Ok((value, 1.0)) };
        self.at = to;
        // A second, larger suffix may follow, as in `2 hundred thousand`.
        if let Some((_, to, next)) = self.word()
            && by > 1.0
            && next.len() > 1
            && let Some(larger) = quantity::magnitude(next)
            && larger > by
        {
            by *= larger;
            self.at = to;
        }
        Ok((scale_by(value, by), by))
    }

    /// Parses a number. A power such as `10^6` counts as one number if it has a unit, is a bound of
    /// a range, or is a power of ten that stands alone.
    fn number_or_power(&mut self, position: Position) -> Result<f64, Fault> {
        if !self.is_divisor
            && let Some((value, length)) = super::numeral::fraction(self.rest())
        {
            self.at += length;
            return Ok(value);
        }
        let base = self.number()?;
        if let Some((exponent, bytes)) = shorthand::superscript(self.rest()) {
            self.at += bytes;
            return Ok(libm::pow(base, exponent));
        }
        let after_base = self.at;
        if let Some(exponent) = self.exponent() {
            let after_exponent = self.at;
            let value = libm::pow(base, exponent);
            let is_alone = self.depth == 0 && self.operators == 0 && self.rest().trim().is_empty();
            let is_one_number = position == Position::UpperBound
                || (base == 10.0 && is_alone)
                || self.range_sign(value).is_some()
                || self.is_unit_next();
            if is_one_number && value.is_finite() {
                self.at = after_exponent;
                return Ok(value);
            }
        }
        // Leave the `^` to be parsed as an operator.
        self.at = after_base;
        Ok(base)
    }

    /// Reads an exponent such as `^6`, `**6` or `^(-3)`. May consume text even if it fails.
    fn exponent(&mut self) -> Option<f64> {
        if !self.eat(&["^", "**"]) {
            return None;
        }
        let is_bracketed = self.eat(&["("]);
        let sign = if self.eat(&["-", "−", "–"]) { -1.0 } else { 1.0 };
        self.space();
        let magnitude = self.number_if_next()?;
        if is_bracketed && !self.eat(&[")"]) {
            return None;
        }
        Some(sign * magnitude)
    }

    fn number_if_next(&mut self) -> Option<f64> {
        if self.is_digit() { self.number().ok() } else { None }
    }

    /// Whether the next word could begin a unit.
    fn is_unit_next(&mut self) -> bool {
        self.period_ahead().is_some() || (self.word().is_some() && !self.is_joining_word_next())
    }

    /// Whether a digit or a decimal point comes next.
    pub(super) fn is_digit(&self) -> bool {
        self.rest().starts_with(|c: char| c.is_ascii_digit() || c == '.')
    }

    /// If a range separator comes next (`..`, `…`, a dash, or `to` before a number), returns its
    /// length in bytes.
    fn range_sign(&mut self, low: f64) -> Option<usize> {
        let end = self.at;
        self.space();
        let rest = self.rest();
        if let Some(sign) = ["...", "..", "…"].into_iter().find(|sign| rest.starts_with(*sign)) {
            return Some(sign.len());
        }
        if let Some(after_to) = rest.strip_prefix("to ")
            && after_to.trim_start().starts_with(|c: char| c.is_ascii_digit())
        {
            return Some("to ".len());
        }
        // In “50-80 M users” and “1–2 KB”, the dash means a range and not minus, because a
        // difference would make no sense there: it would be negative, or would subtract users from
        // a plain number.
        let dash = rest.chars().next()?;
        let touches_number = self.at == end;
        if !['-', '–'].contains(&dash) || !touches_number {
            return None;
        }
        let mut ahead = Parser { at: self.at + dash.len_utf8(), ..*self };
        let mut high = ahead.number_if_next()?;
        // In `10k-20k users`, `low` includes its suffix, so `high` needs its own for a comparison.
        if let Some((_, to, word)) = ahead.word()
            && !self.follows_digit()
            && high <= low
            && let Some(factor) = quantity::magnitude(word)
        {
            high *= factor;
            ahead.at = to;
        }
        // `1-20%` is a subtraction.
        let is_complement = ahead.rest().trim_start().starts_with('%') && low <= 1.0;
        let is_range = ahead.is_unit_next() && high > low && !is_complement;
        is_range.then_some(dash.len_utf8())
    }

    /// Whether a noun that can be counted comes next, such as “users”.
    fn is_counted_next(&mut self) -> bool {
        let is_operator = self.is_joining_word_next();
        self.word().is_some_and(|(_, _, word)| {
            !is_operator
                && word != "each"
                && units::scale(word).is_none()
                && units::is_counted(word)
        })
    }

    /// Whether the next word acts as an operator, such as “per”.
    fn is_joining_word_next(&mut self) -> bool {
        let joins = ["in", "to", "as", "into", "per", "of"];
        self.end_of_x().is_some()
            || self.operator_word().is_some()
            || self.period_ahead().is_some()
            || self.word().is_some_and(|(_, _, word)| joins.contains(&word))
    }
}

impl Literal {
    pub fn is_range(&self) -> bool {
        self.low != self.high
    }

    /// The midpoint of a range. If the bounds differ by a factor of ten or more, the range is
    /// log-uniform and this is their geometric mean.
    pub fn middle(&self) -> f64 {
        if self.is_log_uniform() {
            libm::sqrt(self.low) * libm::sqrt(self.high)
        } else {
            (self.low + self.high) / 2.0
        }
    }

    /// Whether the range is sampled uniformly on a logarithmic scale rather than a linear one.
    pub fn is_log_uniform(&self) -> bool {
        self.low > 0.0 && self.high >= self.low * 10.0
    }

    /// Interpolates the range, in base units. `share` runs from 0 (lower bound) to 1 (upper bound).
    pub fn at(&self, share: f64) -> f64 {
        let value = if self.is_log_uniform() {
            self.low * libm::pow(self.high / self.low, share)
        } else {
            self.low + (self.high - self.low) * share
        };
        value * self.unit.factor
    }
}
