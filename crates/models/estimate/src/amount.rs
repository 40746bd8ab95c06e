//! Reads amounts: numbers and ranges as people type them, each with its unit.

use super::dim::{Base, Dim, singular};
use super::operator::Operator;
use super::parse::{Expr, Fault, Kind, Literal, Parser};
use super::shorthand::{self, is_among};
use super::units::{self, Unit};
use quantity::{Dimension, Notation, Number, Separators};

const PERCENT: f64 = 0.01;

/// Applies a suffix such as `M` or `%`, whose factor is `by`. Percentages are divided by 100,
/// because in floating point 99.95 ÷ 100 is closer to 0.9995 than 99.95 × 0.01 is.
fn scale_by(value: f64, by: f64) -> f64 {
    if by == PERCENT { value / 100.0 } else { value * by }
}

/// Words after an amount that do not change its unit.
const ADVERBS: [&str; 12] = [
    "total", "each", "approx", "roughly", "average", "avg", "overall", "only", "max", "peak",
    "today", "assumed",
];

/// What a factor such as `3x` may be called. Any other word after it is an operand, perhaps a
/// misspelt one.
const FACTORS: &str = "replication replicas copies redundancy compression overhead headroom \
                       growth peak burst fanout safety margin buffer amplification factor ratio";

impl Parser<'_> {
    /// Reads a duration in several units, such as `1h 30min`.
    pub(super) fn compound_duration(&mut self) -> Option<Expr> {
        const DURATIONS: Notation = Notation::printed(&[("m", quantity::Unit::MINUTE)]);
        let (_, after_number) = Number::at_start(self.rest(), Separators::Printed).ok()?;
        let (duration, rest) = DURATIONS.at_start(self.rest()).ok()?;
        let parts = after_number.strip_suffix(rest)?;
        let last = parts.rsplit_once(|letter: char| letter.is_ascii_digit())?.1.trim();
        let unit = shorthand::unit(if last == "m" { "min" } else { last })?;
        let from = std::mem::replace(&mut self.at, self.text.len() - rest.len());
        Some(Expr::amount(duration.number.value, unit, from..self.at))
    }

    /// Reads `seconds in a day` and `hours per month`, which are plain numbers.
    pub(super) fn units_in_unit(&mut self) -> Option<Expr> {
        let mut ahead = *self;
        let (from, to, word) = ahead.word().filter(|(.., word)| singular(word) != *word)?;
        let small = units::unit(word).filter(|_| !ahead.is_name_next())?;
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
        let is_plain = |node: &&Expr| !matches!(&node.kind, Kind::Literal(literal) if !literal.unit.dim.is_plain());
        let Some((from, ..)) = self.word().filter(|(.., word)| !units::is_counted(word)) else {
            return Ok(inner);
        };
        if self.is_name_next() || !inner.nodes().iter().all(is_plain) {
            return Ok(inner);
        }
        let unit = self.units(Unit::none(), false)?.1;
        Ok(Operator::Multiply.join(inner, Expr::amount(1.0, unit, from..self.at)))
    }

    /// Skips the end of a factor such as `3x` or `3x replication`, whose `x` has no second operand.
    fn skip_factor_name(&mut self) -> bool {
        let mut ahead = *self;
        let Some(end) = ahead.end_of_x().filter(|_| ahead.follows_digit()) else { return false };
        ahead.at = end;
        while let Some((_, to, _)) =
            ahead.word().filter(|(.., word)| is_among(word, FACTORS) && !ahead.is_name_next())
        {
            ahead.at = to;
        }
        let rest = ahead.rest();
        let is_complete = rest.is_empty()
            || ["*", "×", "/", "+", ")", "x ", "in "].iter().any(|it| rest.starts_with(it));
        if is_complete {
            self.at = ahead.at;
        }
        is_complete
    }

    /// Reads a number or a range, and the unit after it. Both ends of a range may have a unit:
    /// `10 GB..1 TB`.
    pub(super) fn literal(&mut self, from: usize, before: Unit) -> Result<Expr, Fault> {
        let (mut low, scale) = self.scaled(false)?;
        let mut high = low;
        let mut percent = scale == PERCENT;
        let own = if self.range_sign(low).is_some() {
            None
        } else {
            Some(self.units(before.clone(), percent)?.1)
        };
        let mut unit = own.clone().unwrap_or_else(|| before.clone());
        if let Some(bytes) = self.range_sign(low) {
            self.at += bytes;
            self.space();
            let place = self.at;
            let sign = self.word().filter(|(.., word)| ["$", "€"].contains(word));
            let money = sign.and_then(|(_, to, word)| Some((to, units::unit(word)?)));
            self.at = money.as_ref().map_or(self.at, |(to, _)| *to);
            self.space();
            if !self.is_digit() {
                return Err(self.fault("a range needs a number on both sides, such as 50..80"));
            }
            let (end, by) = self.scaled(true)?;
            high = end;
            percent = by == PERCENT;
            // A word such as `M` after the second number of a range is meant for both numbers:
            // `50..80 M` begins at 50 million. But `500..2k` begins at 500, because 500 thousand
            // would be more than 2 thousand.
            let both = scale_by(low, by);
            if scale == 1.0 && own.is_none() && (both <= high || low > high || percent) {
                low = both;
            }
            let first = money.map_or_else(
                || if own.is_none() { before } else { Unit::none() },
                |(_, unit)| unit,
            );
            let (first, all) = self.units(first, percent)?;
            unit = all;
            match own {
                Some(own) if unit.words.is_empty() => unit = own,
                // In “10 GB..1 TB/day”, both ends of the range are per day.
                Some(own) if own.dim == first.dim => low *= own.factor / first.factor,
                Some(own) if own.dim == unit.dim => low *= own.factor / unit.factor,
                Some(own) => {
                    let why = format!(
                        "both ends of a range need the same kind of unit, not {} and {}",
                        own.dim.words(),
                        unit.dim.words()
                    );
                    return Err(Fault { from: place, to: self.at, why });
                }
                None => {}
            }
            if low > high {
                let why = "this range is reversed: write the smaller number first".into();
                return Err(Fault { from: place, to: self.at, why });
            }
        }
        // Exclude trailing spaces from the number's span, so that replacing the number preserves
        // them.
        let to = from + self.text.get(from..self.at).unwrap_or("").trim_end().len();
        Ok(Expr { kind: Kind::Literal(Literal { low, high, unit, percent }), from, to })
    }

    /// Parses the unit after a number. Returns the numerator and the full unit, such as `GB` and
    /// `GB/day`.
    fn units(&mut self, before: Unit, percent: bool) -> Result<(Unit, Unit), Fault> {
        if self.skip_factor_name() {
            return Ok((before.clone(), before));
        }
        // In `+ 30% overhead`, the words only name the percentage.
        while let Some((from, to, word)) = self.word().filter(|_| percent)
            && self.is_counted_next()
        {
            let is_operand = self.operators > 0 || self.rest().contains(['*', '×']);
            let changes_meaning = shorthand::is_arithmetic(word)
                || is_among(word, "more less fewer off smaller larger");
            if !is_operand || changes_meaning || (self.is_name_next() && !is_among(word, FACTORS)) {
                let why = format!("a share is written with “of” or ×, such as 10% of {word}");
                return Err(Fault { from, to, why });
            }
            self.at = to;
        }
        // As in `64-bit`.
        if self.follows_digit()
            && ["-bit", "-byte"].iter().any(|it| self.rest().split(' ').next() == Some(it))
        {
            self.at += 1;
        }
        let first = match self.unit_word(true)? {
            Some(found) => before.and(found, false),
            None => before,
        };
        Ok((first.clone(), self.quotient(first, false)?))
    }

    /// Parses a number with an optional suffix such as `k`, `M`, `billion` or `%`. Returns the
    /// value and the suffix's factor. `ends_range` is true for the upper bound of a range.
    fn scaled(&mut self, ends_range: bool) -> Result<(f64, f64), Fault> {
        let value = self.powered(ends_range)?;
        let end = self.at;
        let Some((from, to, word)) = self.word() else { return Ok((value, 1.0)) };
        // In “4krps”, one word has both a factor and a unit.
        if let Some((prefix, rate)) = word.split_at_checked(1)
            && let Some(factor) = quantity::magnitude(prefix)
                .filter(|_| is_among(rate, "rps qps tps pps iops hz req"))
        {
            self.at = from + 1;
            return Ok((value * factor, factor));
        }
        let counted = Parser { at: to, ..*self }.is_counted_next();
        let letters = self.context.reading;
        let after = self.text.get(to..).unwrap_or_default();
        let stays_bytes = letters.last_b_is_bytes && !after.contains('B');
        let scale = match word {
            // In “1 B users” the B means billion, not bytes. In “10m users” the m means million,
            // not minutes.
            "B" | "b" if counted => Some(1e9),
            "B" | "b" if letters.b_is_billion && from == end && !stays_bytes => Some(1e9),
            "m" | "mil" | "MM" | "mm" if counted || letters.m_is_million => Some(1e6),
            _ => units::scale(word),
        };
        let Some(mut by) = scale else { return Ok((value, 1.0)) };
        self.at = to;
        // As in `2 hundred thousand`.
        if let Some((_, to, next)) = self.word().filter(|(.., next)| by > 1.0 && next.len() > 1)
            && let Some(larger) = quantity::magnitude(next).filter(|larger| *larger > by)
        {
            by *= larger;
            self.at = to;
        }
        Ok((scale_by(value, by), by))
    }

    /// Parses a number. A power such as `10^6` counts as one number if it has a unit, is a bound of
    /// a range, or is a power of ten that stands alone.
    fn powered(&mut self, ends_range: bool) -> Result<f64, Fault> {
        if let Some((value, length)) =
            super::numeral::fraction(self.rest()).filter(|_| !self.is_divisor)
        {
            self.at += length;
            return Ok(value);
        }
        let base = self.number()?;
        if let Some((exponent, bytes)) = shorthand::superscript(self.rest()) {
            self.at += bytes;
            return Ok(libm::pow(base, exponent));
        }
        let back = self.at;
        if self.eat(&["^", "**"]) {
            let is_bracketed = self.eat(&["("]);
            let sign = if self.eat(&["-", "−", "–"]) { -1.0 } else { 1.0 };
            self.space();
            if let Some(exponent) = self.is_digit().then(|| self.number().ok()).flatten()
                && (!is_bracketed || self.eat(&[")"]))
            {
                let end = self.at;
                let value = libm::pow(base, sign * exponent);
                let is_alone =
                    self.depth == 0 && self.operators == 0 && self.rest().trim().is_empty();
                let meant = ends_range
                    || (base == 10.0 && is_alone)
                    || self.range_sign(value).is_some()
                    || self.period_ahead().is_some()
                    || (self.word().is_some() && !self.is_joining_word_next());
                if meant && value.is_finite() {
                    self.at = end;
                    return Ok(value);
                }
            }
        }
        self.at = back;
        Ok(base)
    }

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
        if rest
            .strip_prefix("to ")
            .is_some_and(|rest| rest.trim_start().starts_with(|c: char| c.is_ascii_digit()))
        {
            return Some("to ".len());
        }
        // In “50-80 M users” and “1–2 KB”, the dash means a range and not minus, because a
        // difference would make no sense there: it would be negative, or would subtract users from
        // a plain number.
        let dash = rest
            .chars()
            .next()
            .filter(|sign| ['-', '–'].contains(sign) && self.at == end)?
            .len_utf8();
        let mut ahead = Parser { at: self.at + dash, ..*self };
        let mut high = ahead.is_digit().then(|| ahead.number().ok()).flatten()?;
        // As in `10k-20k users`.
        if let Some((_, to, word)) = ahead.word().filter(|_| !self.follows_digit() && high <= low)
            && let Some(factor) = quantity::magnitude(word)
        {
            high *= factor;
            ahead.at = to;
        }
        let percent = ahead.rest().trim_start().starts_with('%');
        let amount = ahead.period_ahead().is_some()
            || (ahead.word().is_some() && !ahead.is_joining_word_next());
        (amount && high > low && !(percent && low <= 1.0)).then_some(dash)
    }

    /// Whether a noun that can be counted comes next, such as “users”.
    fn is_counted_next(&mut self) -> bool {
        let joint = self.is_joining_word_next();
        self.word().is_some_and(|(_, _, word)| {
            !joint && word != "each" && units::scale(word).is_none() && units::is_counted(word)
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

    /// The time in “a day”, “every hour” or “daily”, and where these words end. In “daily users”,
    /// there is none.
    pub(super) fn period_ahead(&self) -> Option<(Unit, usize)> {
        let (_, to, word) = Parser { ..*self }.word()?;
        let next = Parser { at: to, ..*self }.word();
        if ["a", "an", "each", "every"].contains(&word) {
            let (_, end, time) = next?;
            let unit = shorthand::unit(time)?;
            return (unit.dim == Dim::of(Base::Time)).then_some((unit, end));
        }
        let ends_amount =
            next.is_none_or(|(.., word)| is_among(word, "in to per x times for over"));
        shorthand::period(word).filter(|_| ends_amount).map(|unit| (unit, to))
    }

    /// Consumes the next word if it is a unit or a countable noun. If `even_names` is set, a line's
    /// name is accepted as a noun too, as in `users = 5 M users`.
    fn unit_word(&mut self, even_names: bool) -> Result<Option<Unit>, Fault> {
        let Some((from, to, word)) = self.word() else { return Ok(None) };
        let named = |word| {
            self.context.names.find(word).is_some()
                || self.context.names.phrase(self.rest()).is_some()
        };
        let is_name = !even_names && named(word);
        if self.is_joining_word_next()
            || is_name
            || (self.context.reading.continues && word == "for")
        {
            return Ok(None);
        }
        if let Some(why) = units::unclear(word) {
            return Err(Fault { from, to, why: why.into() });
        }
        // A single letter that names a line is a variable, not a unit.
        if word.chars().count() == 1 && (self.context.known)(word) && !units::is_reserved(word) {
            return Err(Fault {
                from,
                to,
                why: format!("“{word}” is a line here: to multiply by it, write × {word}"),
            });
        }
        self.at = to;
        let known = shorthand::unit(word);
        if known.is_none()
            && let Some(why) = shorthand::refusal(word)
        {
            return Err(Fault { from, to, why });
        }
        Ok(Some(self.more_words(word, known)))
    }

    /// Reads more words after a unit. In `active users` and `photo uploads`, the last noun is what
    /// is counted. Words after a unit of data or time, as in `64 GB RAM`, are ignored.
    fn more_words(&mut self, first: &str, known: Option<Unit>) -> Unit {
        let counts = known.is_none();
        let mut unit = known.unwrap_or_else(|| units::counted(first));
        let is_singular = |word: &str| singular(word) == word;
        let mut goes_on = !counts || is_singular(first);
        // As in `100 GB of logs`.
        let mut ahead = *self;
        if !counts
            && ahead.eat_word("of")
            && ahead.is_counted_next()
            && !ahead.is_name_next()
            && !ahead.is_number_next()
        {
            self.at = ahead.at;
        }
        while !self.is_joining_word_next() && self.context.names.phrase(self.rest()).is_none() {
            let Some((_, to, word)) =
                self.word().filter(|(.., word)| !shorthand::is_arithmetic(word))
            else {
                break;
            };
            // As in `5k write QPS`.
            if counts
                && goes_on
                && let Some(rate) =
                    shorthand::unit(word).filter(|it| it.dim.dimension() == Dimension::RATE)
            {
                self.at = to;
                return rate;
            }
            let adverb = ADVERBS.contains(&word);
            let noun = word.chars().all(char::is_alphabetic)
                && units::is_counted(word)
                && units::scale(word).is_none();
            // If the next word is the name of a line in the sheet, it does not belong to the unit.
            // Instead, the author has left out a × before it.
            let noun = noun && goes_on && (counts || !(self.context.known)(word));
            if !adverb && !noun {
                break;
            }
            self.at = to;
            if counts && !adverb {
                unit = units::counted(word);
                goes_on = is_singular(word);
            }
        }
        unit
    }

    /// Parses a unit's denominators, such as `/user/day` or `per day`. Stops at a word that is not
    /// a unit or that names a line.
    fn quotient(&mut self, mut unit: Unit, even_names: bool) -> Result<Unit, Fault> {
        loop {
            if let Some((time, end)) = self.period_ahead().or_else(|| self.billed_time_ahead(&unit))
            {
                unit = unit.and(time, true);
                self.at = end;
                continue;
            }
            if !even_names && self.asks_for_per_second() {
                return Ok(unit);
            }
            let back = self.at;
            let tight =
                self.rest().starts_with('/') && self.rest()[1..].starts_with(char::is_alphabetic);
            // In `a / 4 s / user`, the divisor is `4 s`, not `4 s / user`.
            let time = self.is_divisor && !tight && unit.dim == Dim::of(Base::Time);
            let slash = !time && self.eat(&["/"]);
            if time || (!slash && !self.eat_word("per")) {
                return Ok(unit);
            }
            // `per million requests` and `/ seconds per day` divide by an amount.
            let mut ahead = *self;
            if (slash && !tight && ahead.units_in_unit().is_some())
                || self.word().is_some_and(|(.., word)| {
                    quantity::magnitude(word).is_some() || shorthand::number(word).is_some()
                })
            {
                self.at = back;
                return Ok(unit);
            }
            // `16 B/entry` means bytes per entry, even if a line of the sheet has the name `entry`.
            // With spaces, `16 B / entry` divides by the value of that line.
            let one =
                (tight || !slash) && self.word().is_some_and(|(_, _, word)| singular(word) == word);
            let is_variable =
                |word: &str| word.len() == 1 && word != "s" && (self.context.known)(word);
            let one = one
                && !ahead.word().is_some_and(|(.., word)| {
                    is_variable(word) && (unit.words.is_empty() || !units::is_reserved(word))
                });
            // If a parenthesis or a number follows the slash, the slash is a division in the
            // calculation and not a part of the unit.
            match self.unit_word(even_names || one)? {
                Some(divisor) => unit = unit.and(divisor, true),
                None => {
                    self.at = back;
                    return Ok(unit);
                }
            }
        }
    }

    /// The month in a price such as `$0.02/GB-month`, and where it ends.
    fn billed_time_ahead(&self, price: &Unit) -> Option<(Unit, usize)> {
        self.rest()
            .strip_prefix('-')
            .filter(|_| price.words.last().is_some_and(|(_, exponent)| *exponent < 0))?;
        let (_, end, word) =
            Parser { at: self.at + 1, ..*self }.word().filter(|it| !(self.context.known)(it.2))?;
        let unit = shorthand::unit(word)?;
        (unit.dim == Dim::of(Base::Time) && price.dim.exponent(&Base::Time) == 0)
            .then_some((unit, end))
    }

    /// Reads the unit after `in`, in which the result is shown.
    pub(super) fn unit_after_in(&mut self) -> Result<Unit, Fault> {
        let back = self.at;
        // “in 1/s” and “in /s” ask for a rate without a noun, such as 5/s.
        self.eat(&["1"]);
        self.space();
        if self.rest().starts_with('/') || self.rest().starts_with("per ") {
            return self.quotient(Unit::none(), true);
        }
        self.at = back;
        if let Some((_, to, "%" | "percent")) = self.word() {
            self.at = to;
            return Ok(Unit { words: vec![("%".into(), 1)], factor: 0.01, ..Unit::none() });
        }
        match self.unit_word(true)? {
            Some(unit) => self.quotient(unit, true),
            None => Err(self.fault("a unit was expected, such as GB/day")),
        }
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
        let value = match self.is_log_uniform() {
            true => self.low * libm::pow(self.high / self.low, share),
            false => self.low + (self.high - self.low) * share,
        };
        value * self.unit.factor
    }
}
