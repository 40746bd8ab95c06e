//! Reads the number of an amount: digits through `quantity`, and words such as `three` and
//! `half a`.
//!
//! A *group* is the three digits after a thousands separator. `Parser::word` returns the next word
//! as `(start, end, text)` without consuming it.

use super::parse::{Fault, Parser};
use super::shorthand;
use quantity::{Number, Separators};

const GROUP_LENGTH: usize = 3;
const GROUP_MARKS: [char; 8] = [',', ' ', '\u{a0}', '\u{202f}', '\u{2009}', '\u{2007}', '\'', '’'];

fn leading_digits(text: &str) -> usize {
    text.bytes().take_while(u8::is_ascii_digit).count()
}

impl Parser<'_> {
    pub(super) fn is_number_next(&self) -> bool {
        self.is_digit() || fraction(self.rest()).is_some() || self.spelt_number().is_some()
    }

    /// The number in `three days`, `a day` or `per million`, and where it ends.
    fn spelt_number(&self) -> Option<(f64, usize)> {
        let mut ahead = *self;
        let (from, to, word) = ahead.word()?;
        if ahead.is_name_next() {
            return None;
        }
        ahead.at = to;
        let is_magnitude = |word: &str| quantity::magnitude(word).is_some();
        if word == "a" || word == "an" {
            let (.., next) = ahead.word()?;
            return (is_magnitude(next) || shorthand::unit(next).is_some()).then_some((1.0, to));
        }
        if word == "half" && (ahead.eat_word("a") || ahead.eat_word("an")) {
            return Some((0.5, ahead.at));
        }
        // `per million` is per 1 million. The word is left to be read as the suffix of that 1.
        if self.is_divisor && is_magnitude(word) && (word.len() > 1 || word == "M") {
            return Some((1.0, from));
        }
        Some((shorthand::number(word)?, to))
    }

    /// Reads a number without its suffix or unit.
    pub(super) fn number(&mut self) -> Result<f64, Fault> {
        if let Some((value, end)) = self.spelt_number() {
            self.at = end;
            return Ok(value);
        }
        let text = self.up_to_next_argument();
        let length = text.find(|letter: char| !letter.is_ascii_digit() && !".,ex".contains(letter));
        let fault =
            |why: String| Fault { from: self.at, to: self.at + length.unwrap_or(text.len()), why };
        if let Some(digits) = text.strip_prefix("0x")
            && digits.starts_with(|c: char| c.is_ascii_hexdigit())
        {
            return Err(fault("hexadecimal numbers are not read: write it in decimal".into()));
        }
        let swaps_separators = self.context.reading.swaps_separators;
        let ungrouped = without_group_marks(text);
        let source = if swaps_separators { text } else { &ungrouped };
        let (number, rest) = Number::at_start(source, Separators::Typed)
            .map_err(|error| fault(error.to_string()))?;
        let ends_with_point = rest.starts_with('.') && !rest.starts_with("..");
        self.at += text.len().saturating_sub(rest.len());
        // Consume the point of `5.`, but not the start of the range `5..8`.
        if ends_with_point {
            self.at += 1;
        }
        match number.alternative {
            Some(alternative) if swaps_separators => Ok(alternative),
            _ => Ok(number.value),
        }
    }

    /// The rest of the text, up to a comma that separates arguments.
    ///
    /// In `max(1,200)` the comma separates arguments. In `max(1,200, 5)` and `max(1,000,5)` the
    /// first one does not.
    fn up_to_next_argument(&self) -> &str {
        let rest = self.rest();
        if self.open_calls == 0 {
            return rest;
        }
        let before = self.text.get(..self.at).unwrap_or_default();
        let arguments = [before.rsplit('(').next(), rest.split(')').next()];
        let has_other_separator = !self.takes_several
            || arguments.iter().flatten().any(|text| text.contains(", ") || text.contains(';'));
        let is_group = |after: &str| {
            leading_digits(after) == GROUP_LENGTH && (has_other_separator || after.starts_with('0'))
        };
        rest.match_indices(',')
            .find(|(at, _)| !is_group(&rest[at + 1..]))
            .map_or(rest, |(at, _)| &rest[..at])
    }
}

/// Removes the thousands separators from the number at the start of `text`, and keeps the rest.
///
/// Sheets also accept uneven groups, such as `1000,000` and `0.000_1`, which `quantity` would not
/// read as such.
pub fn without_group_marks(text: &str) -> String {
    let mut plain = String::new();
    let mut rest = text;
    loop {
        let (digits, after) = rest.split_at(leading_digits(rest));
        plain += digits;
        let has_point = plain.contains('.');
        let may_have_groups = !has_point && plain != "0";
        if let Some(group) = after.strip_prefix(GROUP_MARKS)
            && leading_digits(group) == GROUP_LENGTH
            && may_have_groups
        {
            rest = group;
        } else if let Some(group) = after.strip_prefix('_')
            && leading_digits(group) > 0
        {
            rest = group;
        } else if let Some(fraction) = after.strip_prefix('.')
            && !has_point
        {
            plain.push('.');
            rest = fraction;
        } else {
            // `1,000,00` is returned unchanged, so that parsing it reports an error.
            let goes_on = after.strip_prefix(',').is_some_and(|group| leading_digits(group) > 0);
            return if goes_on { text.into() } else { plain + after };
        }
    }
}

/// The fraction in `1/2 TB` or `¾ h`, and its length in bytes. `1/5 ms` has none, because it is a
/// rate.
pub fn fraction(text: &str) -> Option<(f64, usize)> {
    if let Some(quarters) = "¼½¾".chars().position(|sign| text.starts_with(sign)) {
        return Some(((quarters + 1) as f64 / 4.0, '½'.len_utf8()));
    }
    let (above, rest) = text.split_at(leading_digits(text));
    let rest = rest.strip_prefix('/')?;
    let (below, rest) = rest.split_at(leading_digits(rest));
    let unit =
        shorthand::unit(rest.trim_start().split(|letter: char| !letter.is_alphabetic()).next()?)?;
    let numerator = above.parse::<u8>().ok()?;
    let denominator = below.parse::<u8>().ok()?;
    let dimension = unit.dim.dimension();
    let is_part_of_size = dimension.data == 1;
    let is_part_of_time =
        dimension.time == 1 && unit.factor >= 1.0 && denominator <= 4 && rest.starts_with(' ');
    if (is_part_of_size || is_part_of_time) && numerator < denominator {
        Some((f64::from(numerator) / f64::from(denominator), text.len() - rest.len()))
    } else {
        None
    }
}
