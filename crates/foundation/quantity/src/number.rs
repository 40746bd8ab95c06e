//! Numbers with their separators: `1,200.5`, `2,5`, `10 000`, `1e-3`.

use crate::Error;
use sim::decimal;

/// What may stand between the digits of a number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Separators {
    /// Nothing. The number has no sign and no exponent either.
    DigitsOnly,
    /// Only a decimal point. A comma ends the number, as in a list.
    Plain,
    /// A decimal point or a decimal comma, and no thousands: `1,250` is 1.25.
    Ungrouped,
    /// As programs print numbers in any locale: `1,200.5`, `1.200,5`, `0,84`, `1_000`, `1’000`.
    Printed,
    /// Also `10 000`, `1.000.000` and `10,00,000`, which in pasted data may be columns or a
    /// version.
    Typed,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Number {
    /// The English reading: `1,700` is 1700, and `1.700` is 1.7.
    pub value: f64,
    /// The reading in languages that swap comma and point, if it is valid and different.
    pub alternative: Option<f64>,
}

/// A separator and the digits after it.
type Group<'a> = (char, &'a str);

const GROUP_LENGTH: usize = 3;
/// As in `10,00,000`.
const INDIAN_GROUP_LENGTH: usize = 2;

impl Number {
    /// Parses a text that is only a number.
    pub fn parse(text: &str, separators: Separators) -> Result<Number, Error<'_>> {
        let (number, rest) = Number::at_start(text.trim(), separators)?;
        expect_end(rest, separators).map(|()| number)
    }

    /// Parses the number with which the text begins, and returns the rest, too.
    pub fn at_start(text: &str, separators: Separators) -> Result<(Number, &str), Error<'_>> {
        if separators == Separators::DigitsOnly {
            let (digits, rest) = split_digits(text);
            let value = decimal::parse(digits).ok_or(Error::NoNumber(text))?;
            return Ok((Number { value: finite(Some(value), digits)?, alternative: None }, rest));
        }
        let (sign, unsigned) = split_sign(text);
        let (first, groups, rest) = split_groups(unsigned, separators);
        if first.is_empty() && groups.is_empty() {
            return Err(Error::NoNumber(text));
        }
        let (exponent, rest) = split_exponent(rest);
        let source = &text[..text.len() - rest.len()];
        // Logs have millions of plain numbers, which need no copy.
        if separators != Separators::Typed
            && matches!(groups[..], [] | [('.', _)])
            && source.is_ascii()
        {
            return Ok((
                Number { value: finite(decimal::parse(source), source)?, alternative: None },
                rest,
            ));
        }
        let value_of = |whole: &[Group], fraction: &str| {
            finite(
                decimal::parse(&format!("{sign}{first}{}.{fraction}{exponent}", joined(whole))),
                source,
            )
        };

        let has_point = groups.iter().any(|(mark, _)| *mark == '.');
        let may_be_whole = is_integer(first, &groups, separators);
        let as_whole = if may_be_whole { Some(value_of(&groups, "")?) } else { None };
        let as_fraction = match groups.split_last() {
            Some(((mark @ ('.' | ','), fraction), whole))
                if are_thousands(first, whole, separators)
                    && whole.iter().all(|(other, _)| other != mark) =>
            {
                Some(value_of(whole, fraction)?)
            }
            _ => None,
        };
        let (english, swapped) =
            if has_point { (as_fraction, as_whole) } else { (as_whole, as_fraction) };
        let value = english.or(swapped).ok_or(Error::MisplacedSeparator(source))?;
        Ok((Number { value, alternative: english.and(swapped) }, rest))
    }

    /// The reading where a comma is known to be a decimal comma.
    pub fn with_decimal_comma(self) -> f64 {
        self.alternative.unwrap_or(self.value)
    }

    /// Converts both readings.
    pub fn map(self, convert: impl Fn(f64) -> f64) -> Number {
        Number { value: convert(self.value), alternative: self.alternative.map(convert) }
    }
}

/// The integer that a value is, apart from the rounding errors of a conversion. Values beyond `i64`
/// saturate.
pub fn whole(value: f64) -> Option<i64> {
    const ROUNDING_ERROR: f64 = 4.0 * f64::EPSILON;
    let nearest = libm::round(value);
    if (value - nearest).abs() <= nearest.abs() * ROUNDING_ERROR {
        Some(nearest as i64)
    } else {
        None
    }
}

/// Parses a count, exactly. It has no decimals, so every separator must separate thousands.
/// `12_345` is no count, because ids look like that.
pub fn integer(text: &str, separators: Separators) -> Option<i64> {
    let (sign, unsigned) = split_sign(text);
    let (first, groups, rest) = split_groups(unsigned, separators);
    if !rest.is_empty() || text.contains('_') || !is_integer(first, &groups, separators) {
        return None;
    }
    if groups.is_empty() && text.is_ascii() {
        text.parse().ok()
    } else {
        [sign, first, &joined(&groups)].concat().parse().ok()
    }
}

/// Only a full stop may follow a text that has to be used up.
pub(crate) fn expect_end(rest: &str, separators: Separators) -> Result<(), Error<'_>> {
    let is_full_stop = rest == "." && separators != Separators::DigitsOnly;
    if rest.is_empty() || is_full_stop { Ok(()) } else { Err(Error::Unexpected(rest.trim_start())) }
}

fn finite(value: Option<f64>, source: &str) -> Result<f64, Error<'_>> {
    value.filter(|value| value.is_finite()).ok_or(Error::TooLarge(source))
}

fn joined(groups: &[Group]) -> String {
    groups.iter().map(|(_, digits)| *digits).collect()
}

fn split_sign(text: &str) -> (&str, &str) {
    match text.strip_prefix(['-', '−']) {
        Some(unsigned) => ("-", unsigned),
        None => ("", text.strip_prefix('+').unwrap_or(text)),
    }
}

/// The first digits, the groups that follow them, and the rest of the text.
fn split_groups(text: &str, separators: Separators) -> (&str, Vec<Group<'_>>, &str) {
    let (first, mut rest) = split_digits(text);
    let mut groups = Vec::new();
    while let Some((group, after)) = next_group(first, &groups, rest, separators) {
        groups.push(group);
        rest = after;
    }
    (first, groups, rest)
}

fn split_digits(text: &str) -> (&str, &str) {
    text.split_at(text.bytes().take_while(u8::is_ascii_digit).count())
}

fn split_exponent(text: &str) -> (&str, &str) {
    let Some(signed) = text.strip_prefix(['e', 'E']) else { return ("", text) };
    let (digits, rest) = split_digits(signed.strip_prefix(['+', '-']).unwrap_or(signed));
    if digits.is_empty() { ("", text) } else { text.split_at(text.len() - rest.len()) }
}

/// The group with which `text` continues a number, and the text after it.
fn next_group<'a>(
    first: &str,
    earlier: &[Group],
    text: &'a str,
    separators: Separators,
) -> Option<(Group<'a>, &'a str)> {
    let mark = text.chars().next()?;
    let (digits, rest) = split_digits(&text[mark.len_utf8()..]);
    let continues_thousands = are_thousands(first, &[(mark, digits)], separators)
        && earlier.last().is_none_or(|(last, _)| *last == mark);
    let belongs = match mark {
        _ if separators == Separators::DigitsOnly => false,
        '.' => true,
        _ if separators == Separators::Plain || first.is_empty() => false,
        ',' => true,
        _ if separators == Separators::Ungrouped => false,
        '_' | '\'' | '’' => true,
        '\u{a0}' | '\u{202f}' | '\u{2009}' => continues_thousands,
        ' ' => continues_thousands && separators == Separators::Typed,
        _ => false,
    };
    if belongs && !digits.is_empty() { Some(((mark, digits), rest)) } else { None }
}

/// Whether all separators may separate thousands. Without a decimal comma after them, points do so
/// only if typed.
fn is_integer(first: &str, groups: &[Group], separators: Separators) -> bool {
    are_thousands(first, groups, separators)
        && (separators == Separators::Typed || !matches!(groups, [('.', _), ..]))
}

/// Whether these digits are a correctly grouped whole number.
fn are_thousands(first: &str, groups: &[Group], separators: Separators) -> bool {
    let Some(((mark, last), middle)) = groups.split_last() else { return true };
    if separators == Separators::Ungrouped || middle.iter().any(|(other, _)| other != mark) {
        return false;
    }
    let is_grouped_by = |length: usize| {
        (1..=length).contains(&first.len())
            && middle.iter().all(|(_, digits)| digits.len() == length)
    };
    let is_indian =
        separators == Separators::Typed && *mark == ',' && is_grouped_by(INDIAN_GROUP_LENGTH);
    let is_grouped = is_grouped_by(GROUP_LENGTH) || is_indian;
    *mark == '_' || (is_grouped && last.len() == GROUP_LENGTH && !first.starts_with('0'))
}
