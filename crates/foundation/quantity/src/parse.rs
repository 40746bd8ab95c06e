//! A number with its magnitude and unit: `2.5k`, `1m30s`, `40 MB/s`, `200 requests per second`.

use crate::number::expect_end;
use crate::unit::lookup;
use crate::{Dimension, Error, Number, Separators, Unit, magnitude};

/// Names of units, separated by spaces, such as `("m min", Unit::MINUTE)`. Case matters. The name
/// `""` gives a bare number a unit, also at the end of `1m30`.
type Table<'a> = &'a [(&'a str, Unit)];

/// The words that may follow a number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Vocabulary {
    TableOnly,
    StandardUnits,
    /// Also magnitudes and nouns.
    Everyday,
}

/// How the quantities of one source are written.
#[derive(Clone, Copy, Debug)]
pub struct Notation<'a> {
    separators: Separators,
    vocabulary: Vocabulary,
    /// These names win over the standard ones.
    table: Table<'a>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Quantity<'a> {
    /// With its magnitude: 2,500 for `2.5k`.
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
        self.parse(text).ok().filter(|quantity| quantity.noun.is_none())?.in_unit(unit)
    }

    /// Parses a text that is only a quantity.
    pub fn parse<'a>(&self, text: &'a str) -> Result<Quantity<'a>, Error<'a>> {
        let (quantity, rest) = self.at_start(text.trim())?;
        expect_end(rest, self.separators).map(|()| quantity)
    }

    /// Parses the quantity with which the text begins, and returns the rest, too.
    pub fn at_start<'a>(&self, text: &'a str) -> Result<(Quantity<'a>, &'a str), Error<'a>> {
        let (mut total, mut rest) = self.term(text)?;
        // A duration may go on in smaller units, as `1h 30min` does.
        while let Some(larger) = total.unit.filter(|unit| unit.dimension == Dimension::TIME)
            && let following = rest.strip_prefix(". ").unwrap_or(rest).trim_start()
            && following.starts_with(|letter: char| letter.is_ascii_digit())
            && let Ok((next, after)) = self.term(following)
            && let Some(ratio) =
                next.unit.and_then(|unit| larger.convert(1.0, unit)).filter(|ratio| *ratio > 1.0)
        {
            let sum = |larger: f64, smaller: f64| larger * ratio + smaller.copysign(larger);
            let value = sum(total.number.value, next.number.value);
            let swapped = sum(total.number.with_decimal_comma(), next.number.with_decimal_comma());
            total = Quantity {
                number: Number { value, alternative: Some(swapped).filter(|it| *it != value) },
                ..next
            };
            rest = after;
        }
        if total.number.value.is_finite() { Ok((total, rest)) } else { Err(Error::TooLarge(text)) }
    }

    /// The unit that one word names.
    pub fn unit(&self, word: &str) -> Option<Unit> {
        let own = lookup(self.table, word);
        if self.vocabulary == Vocabulary::TableOnly {
            own
        } else {
            own.or_else(|| Unit::named(word))
        }
    }

    fn term<'a>(&self, text: &'a str) -> Result<(Quantity<'a>, &'a str), Error<'a>> {
        let is_typed = self.vocabulary == Vocabulary::Everyday;
        let (number, mut rest) = Number::at_start(text, self.separators)?;
        let mut quantity = Quantity { number, unit: None, noun: None };
        // A point without decimals, as ntpq prints it: `120.ms`.
        if let Some(after) =
            rest.strip_prefix('.').filter(|_| self.separators != Separators::DigitsOnly)
            && next_word(after)
                .is_some_and(|(word, _)| after.starts_with(word) && self.unit(word).is_some())
        {
            rest = after;
        }
        if let Some((word, after)) = next_word(rest)
            && let Some(factor) = magnitude(word).filter(|_| is_typed && self.unit(word).is_none())
        {
            quantity.number = number.map(|value| value * factor);
            rest = after;
        }
        if let Some((word, after)) = next_word(rest).filter(|_| self.divisor(rest).is_none()) {
            quantity.unit = self.unit(word);
            if quantity.unit.is_some() {
                rest = after;
            } else if is_typed {
                quantity.noun = Some(word);
                rest = after;
            }
        }
        if let Some((divisor, after)) = self.divisor(rest) {
            quantity.unit = Some(quantity.unit.unwrap_or(Unit::ONE).per(divisor));
            rest = after;
        }
        if quantity.unit.is_none() && quantity.noun.is_none() {
            quantity.unit = lookup(self.table, "");
        }
        Ok((quantity, rest))
    }

    /// The unit of time in `/s`, `per day` or `a second`, and the text after it.
    fn divisor<'a>(&self, text: &'a str) -> Option<(Unit, &'a str)> {
        let after_slash = match next_word(text) {
            Some(("per" | "a" | "an", after)) => after,
            _ => text.trim_start().strip_prefix('/')?,
        };
        let (word, rest) = next_word(after_slash)?;
        Some((self.unit(word).filter(|unit| unit.dimension == Dimension::TIME)?, rest))
    }
}

/// The letters or the percent sign after any spaces, and the text after them.
fn next_word(text: &str) -> Option<(&str, &str)> {
    let text = text.trim_start();
    let is_letter = |letter: char| letter.is_ascii_alphabetic() || matches!(letter, 'µ' | 'μ');
    let end = if text.starts_with('%') {
        1
    } else {
        text.find(|letter| !is_letter(letter)).unwrap_or(text.len())
    };
    if end == 0 { None } else { Some(text.split_at(end)) }
}
