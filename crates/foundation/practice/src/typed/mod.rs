//! Reads a typed answer to a prediction, an exercise or homework. The right answer plays no part in
//! that, so a reading gives nothing away.
//!
//! An answer may be a number, a quantity in another unit, or a calculation. It is converted to the
//! unit of its field. If it can mean two things (`1.700`, or `0.25` for a percentage), the student
//! is asked to choose.

mod amount;
mod field;
#[cfg(test)]
mod tests;

use crate::formula::{is_equal, without_rounding_error};
use amount::Amount;
pub use field::Field;
use field::{kind_of, unit_in};
use quantity::{Number, Separators, Unit};

pub const MOST_CHARACTERS: usize = 80;
const NUMBER_WORDS: &str = "zero one two three four five six seven eight nine ten eleven twelve";
const HEDGES: [&str; 9] =
    ["=", "~", "≈", "about ", "around ", "roughly ", "approx. ", "approx ", "ca. "];

/// What an answer may mean.
#[derive(Clone, Debug, PartialEq)]
pub struct Meaning {
    /// In the field's unit.
    pub value: f64,
    pub words: String,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Reading {
    Obvious(Meaning),
    /// It was calculated or converted, so the reader should see the result.
    Interpreted(Meaning),
    /// The reader has to choose.
    Ambiguous(Vec<Meaning>),
}

impl Reading {
    /// `None` while the reader has to choose.
    pub fn value(&self) -> Option<f64> {
        match self {
            Reading::Obvious(meaning) | Reading::Interpreted(meaning) => Some(meaning.value),
            Reading::Ambiguous(_) => None,
        }
    }
}

/// Reads a quantity or a calculation, or says what is wrong with it.
pub fn read(typed: &str, field: &Field) -> Result<Reading, String> {
    let text = tidy_answer(typed.trim(), field)?;
    let mut meanings = Vec::<Meaning>::new();
    for value in plausible_values(&text, field)?.into_iter().map(without_rounding_error) {
        if !value.is_finite() {
            return Err("the result is too large".into());
        }
        if !field.scales.is_empty() && value <= 0.0 {
            return Err("the guess must be greater than 0".into());
        }
        if !meanings.iter().any(|known| is_equal(known.value, value)) {
            meanings.push(Meaning { value, words: field.in_words(value) });
        }
    }
    let [meaning] = &meanings[..] else { return Ok(Reading::Ambiguous(meanings)) };
    let is_plain = Number::parse(typed, Separators::Plain).is_ok() && !typed.contains(['e', 'E']);
    let squeezed = |text: &str| text.split_whitespace().collect::<String>();
    if is_plain || squeezed(typed) == squeezed(&meaning.words) {
        Ok(Reading::Obvious(meaning.clone()))
    } else {
        Ok(Reading::Interpreted(meaning.clone()))
    }
}

/// Removes words that do not change the value, such as “about”, and turns “three” into “3”.
fn tidy_answer(typed: &str, field: &Field) -> Result<String, String> {
    if typed.chars().count() > MOST_CHARACTERS {
        return Err(format!("an answer may have at most {MOST_CHARACTERS} characters"));
    }
    let mut text = field.without_own_words(typed);
    for hedge in HEDGES {
        if let Some((start, rest)) = text.split_at_checked(hedge.len())
            && start.eq_ignore_ascii_case(hedge)
        {
            text = rest.trim_start();
        }
    }
    // A factor, as in `3x`.
    if let Some(factor) = text.strip_suffix(['x', '×'])
        && Number::parse(factor, Separators::Typed).is_ok()
    {
        text = factor;
    }
    if text.is_empty() {
        return Err("type a number first".into());
    }
    let word = if text.eq_ignore_ascii_case("none") { "zero" } else { text };
    if let Some(number) = NUMBER_WORDS.split(' ').position(|known| known.eq_ignore_ascii_case(word))
    {
        return Ok(number.to_string());
    }
    if !text.contains(|letter: char| letter.is_ascii_digit()) {
        return Err(format!(
            "“{}” is not a number; type one, or a calculation such as 3 * 40",
            link::shorten(typed)
        ));
    }
    Ok(if field.is_money() { text.replace('$', " ") } else { text.into() })
}

/// Every value that the text may mean, in the field's unit. There is at least one.
fn plausible_values(text: &str, field: &Field) -> Result<Vec<f64>, String> {
    let whole = Amount::of(text, field).and_then(|amount| in_field_unit(amount, field));
    let factored = Amount::with_unit_after_calculation(text, field)
        .and_then(|amount| in_field_unit(amount, field).ok());
    let numbers = match factored {
        Some(factored) => [whole.unwrap_or_default(), factored].concat(),
        None => whole?,
    };
    let may_swap = may_swap_separators(text, field);
    let mut values = Vec::new();
    for number in numbers {
        values.push(number.value);
        if may_swap {
            values.extend(number.alternative);
        }
    }

    // Prefer a percentage between 0 and 100.
    let is_share = |percent: &f64| (0.0..=100.0).contains(percent);
    if field.unit() == Unit::PERCENT && values.iter().any(is_share) {
        values.retain(is_share);
    }
    Ok(values)
}

/// What an amount may be in the field's unit.
fn in_field_unit(Amount { number, unit }: Amount, field: &Field) -> Result<Vec<Number>, String> {
    let wanted = field.unit();
    let units = match unit {
        Some(Unit::PERCENT) if wanted != Unit::PERCENT && !field.suffix.is_empty() => {
            return Err(format!(
                "this is a percentage, but the question asks for {}",
                field.wanted()
            ));
        }
        Some(unit) => vec![unit],
        // `0.25` and `1/4` may mean 25%.
        None if wanted == Unit::PERCENT && (0.0..1.0).contains(&number.value) => {
            vec![Unit::ONE, wanted]
        }
        // In a field for millions, `500k` may mean 0.5.
        None if field.has_magnitude() && number.value >= 1e3 => vec![wanted, Unit::ONE],
        None if field.scales.is_empty() => vec![wanted],
        None => field.scales.iter().copied().filter_map(unit_in).collect(),
    };
    let convert = |unit: Unit| match unit.convert(number.value, wanted) {
        Some(value) => Ok(Number {
            value,
            alternative: number.alternative.and_then(|other| unit.convert(other, wanted)),
        }),
        None => Err(format!(
            "this is {}, but the question asks for {}",
            kind_of(unit.dimension),
            field.wanted()
        )),
    };
    units.into_iter().map(convert).collect()
}

/// Whether a number in the text may also be read with point and comma swapped, as in Germany.
///
/// Our own questions write `1,700`. So a comma is taken to separate thousands if the number ends in
/// two zeros, or if it is a whole answer that counts something.
fn may_swap_separators(text: &str, field: &Field) -> bool {
    let mut numbers = text.split(|letter: char| !letter.is_ascii_digit() && !".,".contains(letter));
    let is_count = field.unit() == Unit::ONE && !field.suffix.is_empty();
    numbers.any(|number| {
        let is_ambiguous = Number::parse(number, Separators::Typed)
            .is_ok_and(|parsed| parsed.alternative.is_some());
        let has_thousands =
            number.contains(',') && (number.ends_with("00") || (is_count && number == text));
        is_ambiguous && !has_thousands
    })
}
