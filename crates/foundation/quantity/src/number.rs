//! Parses numbers with their separators: `1,200.5`, `2,5`, `10 000`, `1e-3`.
//!
//! A comma or a point may separate thousands or begin the decimals, depending on the language. The
//! parser first splits the digits into groups at the separators. Then it tries two readings: as a
//! whole number, and with the last group as the decimals.

use crate::Error;
use sim::decimal;

/// Which characters are allowed between the digits of a number.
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

/// The digits of a number, split at its separators. In `1,200.5`, the leading digits are `1`, and
/// the groups are `,200` and `.5`.
struct Digits<'a> {
    leading: &'a str,
    groups: Vec<Group<'a>>,
}

/// A separator and the digits after it.
#[derive(Clone, Copy)]
struct Group<'a> {
    separator: char,
    digits: &'a str,
}

const GROUP_LENGTH: usize = 3;
/// In India, all groups but the last have two digits, as in `10,00,000`.
const INDIAN_GROUP_LENGTH: usize = 2;

const NO_BREAK_SPACE: char = '\u{a0}';
const NARROW_NO_BREAK_SPACE: char = '\u{202f}';
const THIN_SPACE: char = '\u{2009}';

impl Number {
    /// Parses a text that is only a number.
    pub fn parse(text: &str, separators: Separators) -> Result<Number, Error<'_>> {
        let (number, rest) = Number::at_start(text.trim(), separators)?;
        expect_end(rest, separators)?;
        Ok(number)
    }

    /// Parses the number with which the text begins, and returns the rest, too.
    pub fn at_start(text: &str, separators: Separators) -> Result<(Number, &str), Error<'_>> {
        if separators == Separators::DigitsOnly {
            let (digits, rest) = split_digits(text);
            if digits.is_empty() {
                return Err(Error::NoNumber(text));
            }
            let value = parse_finite(digits, digits)?;
            return Ok((Number { value, alternative: None }, rest));
        }

        let (sign, unsigned) = split_sign(text);
        let (Digits { leading, groups }, rest) = split_groups(unsigned, separators);
        if leading.is_empty() && groups.is_empty() {
            return Err(Error::NoNumber(text));
        }
        let (exponent, rest) = split_exponent(rest);
        let source = &text[..text.len() - rest.len()];

        // A fast path without a copy, because logs have millions of plain numbers.
        let is_plain = matches!(groups[..], [] | [Group { separator: '.', .. }]);
        if separators != Separators::Typed && is_plain && source.is_ascii() {
            let value = parse_finite(source, source)?;
            return Ok((Number { value, alternative: None }, rest));
        }

        let value_of = |thousands: &[Group], decimals: &str| {
            let thousands = joined_digits(thousands);
            parse_finite(&format!("{sign}{leading}{thousands}.{decimals}{exponent}"), source)
        };
        let as_integer = if can_be_integer(leading, &groups, separators) {
            Some(value_of(&groups, "")?)
        } else {
            None
        };
        let with_decimals = match split_decimals(leading, &groups, separators) {
            Some((thousands, decimals)) => Some(value_of(thousands, decimals)?),
            None => None,
        };

        // In English, a point begins the decimals and a comma separates thousands.
        let has_point = groups.iter().any(|group| group.separator == '.');
        let (english, swapped) =
            if has_point { (with_decimals, as_integer) } else { (as_integer, with_decimals) };
        let number = match (english, swapped) {
            (Some(value), alternative) => Number { value, alternative },
            (None, Some(value)) => Number { value, alternative: None },
            (None, None) => return Err(Error::MisplacedSeparator(source)),
        };
        Ok((number, rest))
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

/// The value as an integer, if it is one apart from the rounding errors of a conversion. Values
/// beyond `i64` saturate.
pub fn whole(value: f64) -> Option<i64> {
    const ROUNDING_ERROR: f64 = 4.0 * f64::EPSILON;
    let nearest = libm::round(value);
    let is_whole = (value - nearest).abs() <= nearest.abs() * ROUNDING_ERROR;
    if is_whole { Some(nearest as i64) } else { None }
}

/// Parses a count, exactly. It has no decimals, so every separator must separate thousands.
/// `12_345` is refused, because ids look like that.
pub fn integer(text: &str, separators: Separators) -> Option<i64> {
    let (sign, unsigned) = split_sign(text);
    let (Digits { leading, groups }, rest) = split_groups(unsigned, separators);
    if !rest.is_empty() || text.contains('_') || !can_be_integer(leading, &groups, separators) {
        return None;
    }

    // A plain number needs no copy.
    if groups.is_empty() && text.is_ascii() {
        return text.parse().ok();
    }
    let thousands = joined_digits(&groups);
    format!("{sign}{leading}{thousands}").parse().ok()
}

/// Checks that nothing is left of a text after parsing, except perhaps a full stop.
pub(crate) fn expect_end(rest: &str, separators: Separators) -> Result<(), Error<'_>> {
    let is_full_stop = rest == "." && separators != Separators::DigitsOnly;
    if rest.is_empty() || is_full_stop { Ok(()) } else { Err(Error::Unexpected(rest.trim_start())) }
}

/// Parses a number that is known to be well formed and has no separators of thousands. An error
/// quotes `source`, the number as the user wrote it.
fn parse_finite<'a>(plain: &str, source: &'a str) -> Result<f64, Error<'a>> {
    match decimal::parse(plain) {
        Some(value) if value.is_finite() => Ok(value),
        _ => Err(Error::TooLarge(source)),
    }
}

fn joined_digits(groups: &[Group]) -> String {
    groups.iter().map(|group| group.digits).collect()
}

/// Returns `"-"` or `""`, and the text after the sign.
fn split_sign(text: &str) -> (&str, &str) {
    match text.strip_prefix(['-', '−']) {
        Some(unsigned) => ("-", unsigned),
        None => ("", text.strip_prefix('+').unwrap_or(text)),
    }
}

/// Returns the digits with which the text begins, if any, and the rest.
fn split_digits(text: &str) -> (&str, &str) {
    text.split_at(text.bytes().take_while(u8::is_ascii_digit).count())
}

/// Returns the exponent with which the text begins, such as `e-3` or `""`, and the rest.
fn split_exponent(text: &str) -> (&str, &str) {
    let Some(signed) = text.strip_prefix(['e', 'E']) else { return ("", text) };
    let (digits, rest) = split_digits(signed.strip_prefix(['+', '-']).unwrap_or(signed));
    if digits.is_empty() { ("", text) } else { text.split_at(text.len() - rest.len()) }
}

/// Returns the digits and separators with which the text begins, and the rest.
fn split_groups(text: &str, separators: Separators) -> (Digits<'_>, &str) {
    let (leading, mut rest) = split_digits(text);
    let mut number = Digits { leading, groups: Vec::new() };
    while let Some(separator) = rest.chars().next() {
        let (digits, after) = split_digits(&rest[separator.len_utf8()..]);
        let group = Group { separator, digits };
        if digits.is_empty() || !number.is_continued_by(group, separators) {
            break;
        }
        number.groups.push(group);
        rest = after;
    }
    (number, rest)
}

impl Digits<'_> {
    /// Whether the group that follows these digits still belongs to the same number.
    fn is_continued_by(&self, next: Group, separators: Separators) -> bool {
        use Separators::{DigitsOnly, Printed, Typed, Ungrouped};

        // Only a point may begin a number, as in `.5`.
        if self.leading.is_empty() && next.separator != '.' {
            return false;
        }

        // A space may also separate two numbers, so it counts only where thousands would fit.
        let has_same_separator =
            self.groups.last().is_none_or(|last| last.separator == next.separator);
        let fits_as_thousands =
            has_same_separator && are_thousands(self.leading, &[next], separators);

        let allows_thousands = matches!(separators, Printed | Typed);
        match next.separator {
            '.' => separators != DigitsOnly,
            ',' => allows_thousands || separators == Ungrouped,
            '_' | '\'' | '’' => allows_thousands,
            NO_BREAK_SPACE | NARROW_NO_BREAK_SPACE | THIN_SPACE => {
                allows_thousands && fits_as_thousands
            }
            ' ' => separators == Typed && fits_as_thousands,
            _ => false,
        }
    }
}

/// Whether the digits can be read as a whole number, with every separator between thousands.
fn can_be_integer(leading: &str, groups: &[Group], separators: Separators) -> bool {
    // Only in typed input may `1.000` mean a thousand.
    let has_points = groups.first().is_some_and(|group| group.separator == '.');
    if has_points && separators != Separators::Typed {
        return false;
    }
    are_thousands(leading, groups, separators)
}

/// If the last group can be read as the decimals, returns the groups before it and its digits.
fn split_decimals<'a>(
    leading: &str,
    groups: &'a [Group<'a>],
    separators: Separators,
) -> Option<(&'a [Group<'a>], &'a str)> {
    let (last, thousands) = groups.split_last()?;
    let is_decimal_separator = matches!(last.separator, '.' | ',')
        && thousands.iter().all(|group| group.separator != last.separator);
    if is_decimal_separator && are_thousands(leading, thousands, separators) {
        Some((thousands, last.digits))
    } else {
        None
    }
}

/// Whether these digits are a correctly grouped whole number.
fn are_thousands(leading: &str, groups: &[Group], separators: Separators) -> bool {
    let Some((last, middle)) = groups.split_last() else { return true };
    let has_mixed_separators = middle.iter().any(|group| group.separator != last.separator);
    if separators == Separators::Ungrouped || has_mixed_separators {
        return false;
    }
    // As in programming languages, underscores may be anywhere.
    if last.separator == '_' {
        return true;
    }
    if last.digits.len() != GROUP_LENGTH || leading.starts_with('0') {
        return false;
    }

    let is_grouped_by = |length: usize| {
        (1..=length).contains(&leading.len())
            && middle.iter().all(|group| group.digits.len() == length)
    };
    let may_be_indian = separators == Separators::Typed && last.separator == ',';
    is_grouped_by(GROUP_LENGTH) || (may_be_indian && is_grouped_by(INDIAN_GROUP_LENGTH))
}
