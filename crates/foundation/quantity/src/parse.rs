//! Parses a number with its magnitude and unit: `2.5k`, `1m30s`, `40 MB/s`,
//! `200 requests per second`.
//!
//! A *term* is a number followed by up to three optional parts, in this order: a magnitude (`k`), a
//! unit or a noun (`MB`, `requests`), and a divisor (`/s`, `per second`). A quantity is one term,
//! except that a duration may have several, as `1m30s` does.

use crate::number::expect_end;
use crate::unit::lookup;
use crate::{Dimension, Error, Number, Separators, Unit, magnitude};

/// Names of units, separated by spaces, such as `("m min", Unit::MINUTE)`. Case matters. The name
/// `""` gives a bare number a unit, also at the end of `1m30`.
type Table<'a> = &'a [(&'a str, Unit)];

/// The words that may follow a number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Vocabulary {
    /// Only the units in the notation's table.
    TableOnly,
    /// Also the units that [`Unit::named`] knows.
    StandardUnits,
    /// Also magnitudes and nouns.
    Everyday,
}

/// How the quantities of one source are written.
#[derive(Clone, Copy, Debug)]
pub struct Notation<'a> {
    separators: Separators,
    vocabulary: Vocabulary,
    /// The source's own units. Their names take precedence over the standard ones.
    table: Table<'a>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Quantity<'a> {
    /// The number times its magnitude: 2,500 for `2.5k`.
    pub number: Number,
    pub unit: Option<Unit>,
    /// What is counted, such as `requests` in `5 requests/s`. It may be a misspelt unit, so the
    /// caller must check it.
    pub noun: Option<&'a str>,
}

impl Quantity<'_> {
    /// The value in this unit, which a bare number is taken to have. `None` if it measures
    /// something else.
    pub fn in_unit(&self, unit: Unit) -> Option<f64> {
        self.unit.unwrap_or(unit).convert(self.number.value, unit)
    }
}

impl<'t> Notation<'t> {
    /// A tool's strict syntax: plain numbers, and only the units of its table.
    pub const fn strict(table: Table<'t>) -> Self {
        Notation { separators: Separators::Plain, vocabulary: Vocabulary::TableOnly, table }
    }

    /// The output of programs: numbers in any locale, and the standard units besides the table.
    pub const fn printed(table: Table<'t>) -> Self {
        Notation { separators: Separators::Printed, vocabulary: Vocabulary::StandardUnits, table }
    }

    /// What people type: also magnitudes and a counted noun.
    pub const fn typed(table: Table<'t>) -> Self {
        Notation { separators: Separators::Typed, vocabulary: Vocabulary::Everyday, table }
    }

    pub const fn with_separators(self, separators: Separators) -> Self {
        Notation { separators, ..self }
    }

    /// The value of a text in this unit, which a bare number is taken to have. `None` if the text
    /// is anything else.
    pub fn value(&self, text: &str, unit: Unit) -> Option<f64> {
        let quantity = self.parse(text).ok()?;
        if quantity.noun.is_some() {
            return None;
        }
        quantity.in_unit(unit)
    }

    /// Parses a text that is only a quantity.
    pub fn parse<'a>(&self, text: &'a str) -> Result<Quantity<'a>, Error<'a>> {
        let (quantity, rest) = self.at_start(text.trim())?;
        expect_end(rest, self.separators)?;
        Ok(quantity)
    }

    /// Parses the quantity with which the text begins, and returns the rest, too.
    pub fn at_start<'a>(&self, text: &'a str) -> Result<(Quantity<'a>, &'a str), Error<'a>> {
        let (mut total, mut rest) = self.term(text)?;
        while let Some((sum, after)) = self.add_smaller_duration(total, rest) {
            total = sum;
            rest = after;
        }
        if total.number.value.is_finite() { Ok((total, rest)) } else { Err(Error::TooLarge(text)) }
    }

    /// The unit that one word names.
    pub fn unit(&self, word: &str) -> Option<Unit> {
        let from_table = lookup(self.table, word);
        if self.vocabulary == Vocabulary::TableOnly {
            return from_table;
        }
        from_table.or_else(|| Unit::named(word))
    }

    /// If `total` is a duration and `text` continues it in a smaller unit, as `30min` continues
    /// `1h`, returns the sum in that smaller unit, and the text after it.
    fn add_smaller_duration<'a>(
        &self,
        total: Quantity<'a>,
        text: &'a str,
    ) -> Option<(Quantity<'a>, &'a str)> {
        let larger_unit = total.unit.filter(|unit| unit.dimension == Dimension::TIME)?;
        // The larger unit may be abbreviated with a point, as in `1 hr. 30 min`.
        let text = text.strip_prefix(". ").unwrap_or(text).trim_start();
        if !text.starts_with(|first: char| first.is_ascii_digit()) {
            return None;
        }
        let (next, rest) = self.term(text).ok()?;
        let ratio = larger_unit.convert(1.0, next.unit?).filter(|ratio| *ratio > 1.0)?;

        // The sign of the first term applies to the whole duration.
        let add = |larger: f64, smaller: f64| larger * ratio + smaller.copysign(larger);
        let value = add(total.number.value, next.number.value);
        let swapped = add(total.number.with_decimal_comma(), next.number.with_decimal_comma());
        let alternative = if swapped == value { None } else { Some(swapped) };
        Some((Quantity { number: Number { value, alternative }, ..next }, rest))
    }

    /// Parses the term with which the text begins, and returns the rest, too.
    fn term<'a>(&self, text: &'a str) -> Result<(Quantity<'a>, &'a str), Error<'a>> {
        let (number, rest) = Number::at_start(text, self.separators)?;
        let mut quantity = Quantity { number, unit: None, noun: None };
        let mut rest = self.skip_point_before_unit(rest);

        if let Some((factor, after)) = self.magnitude(rest) {
            quantity.number = number.map(|value| value * factor);
            rest = after;
        }

        // The first word of a divisor, such as `per`, must not be taken for a noun.
        if self.divisor(rest).is_none()
            && let Some((word, after)) = next_word(rest)
        {
            if let Some(unit) = self.unit(word) {
                quantity.unit = Some(unit);
                rest = after;
            } else if self.vocabulary == Vocabulary::Everyday {
                quantity.noun = Some(word);
                rest = after;
            }
        }

        if let Some((divisor, after)) = self.divisor(rest) {
            quantity.unit = Some(quantity.unit.unwrap_or(Unit::ONE).per(divisor));
            rest = after;
        }

        let is_bare_number = quantity.unit.is_none() && quantity.noun.is_none();
        if is_bare_number {
            quantity.unit = lookup(self.table, "");
        }
        Ok((quantity, rest))
    }

    /// Skips a point without decimals if a unit follows it directly, as in ntpq's `120.ms`.
    fn skip_point_before_unit<'a>(&self, text: &'a str) -> &'a str {
        if self.separators != Separators::DigitsOnly
            && let Some(after_point) = text.strip_prefix('.')
            && let Some((word, _)) = next_word(after_point)
            && after_point.starts_with(word)
            && self.unit(word).is_some()
        {
            return after_point;
        }
        text
    }

    /// The factor that a word such as `k` or `million` means, and the text after it. A word that is
    /// also a unit is not a magnitude.
    fn magnitude<'a>(&self, text: &'a str) -> Option<(f64, &'a str)> {
        if self.vocabulary != Vocabulary::Everyday {
            return None;
        }
        let (word, rest) = next_word(text)?;
        let factor = magnitude(word)?;
        if self.unit(word).is_some() { None } else { Some((factor, rest)) }
    }

    /// The unit of time in `/s`, `per day` or `a second`, and the text after it.
    fn divisor<'a>(&self, text: &'a str) -> Option<(Unit, &'a str)> {
        let after_per = match next_word(text) {
            Some(("per" | "a" | "an", after)) => after,
            _ => text.trim_start().strip_prefix('/')?,
        };
        let (word, rest) = next_word(after_per)?;
        let unit = self.unit(word).filter(|unit| unit.dimension == Dimension::TIME)?;
        Some((unit, rest))
    }
}

/// The letters or the percent sign after any spaces, and the text after them.
fn next_word(text: &str) -> Option<(&str, &str)> {
    // The micro sign and the Greek mu look alike, but are different characters.
    let is_letter = |letter: char| letter.is_ascii_alphabetic() || matches!(letter, 'µ' | 'μ');

    let text = text.trim_start();
    let end = if text.starts_with('%') {
        1
    } else {
        text.find(|letter| !is_letter(letter)).unwrap_or(text.len())
    };
    if end == 0 { None } else { Some(text.split_at(end)) }
}
