//! The number and the unit that an answer gives, before they are converted to the field's unit.

use super::Field;
use estimate::{Base, Evaluation};
use quantity::{Dimension, Notation, Number, Separators, Unit};

const RANGE: &str = "this looks like a range; type one number";

#[derive(Clone, Copy)]
pub struct Amount {
    pub number: Number,
    /// `None` for a bare number.
    pub unit: Option<Unit>,
}

impl Amount {
    /// Reads a quantity such as `5 ms`, a share such as `1 in 4`, or a calculation.
    pub fn of(text: &str, field: &Field) -> Result<Amount, String> {
        if let Ok(quantity) = Notation::typed(&field.own_units()).parse(text) {
            let amount = Amount { number: quantity.number, unit: quantity.unit };
            return amount.counting(quantity.noun.as_slice(), field);
        }
        // `10-20` is hardly meant as a subtraction.
        if numbers_around(text, &["-", "–"]).is_some_and(|(low, high)| low < high) {
            return Err(RANGE.into());
        }
        if field.unit() == Unit::PERCENT
            && let Some((part, all)) = numbers_around(text, &[" in ", " of ", " out of "])
            && !text.contains('.')
        {
            let number = Number { value: part / all, alternative: None };
            return Ok(Amount { number, unit: Some(Unit::ONE) });
        }
        Amount::of_calculation(text, field)
    }

    fn of_calculation(text: &str, field: &Field) -> Result<Amount, String> {
        let result = evaluate(text)?;
        // The result is in base units. `1 - 25%` gives the fraction 0.75.
        let unit = match result.dimension {
            Dimension::NONE if field.unit() == Unit::PERCENT && text.contains('%') => {
                Some(Unit::ONE)
            }
            Dimension::NONE => None,
            Dimension::TIME => Some(Unit::SECOND),
            Dimension::RATE => Some(Unit::PER_SECOND),
            Dimension::DATA => Some(Unit::BYTE),
            Dimension::BANDWIDTH => Some(Unit::BYTE.per(Unit::SECOND)),
            _ => {
                return Err(format!(
                    "this gives {}, but the question asks for {}",
                    result.dim.words(),
                    field.wanted()
                ));
            }
        };
        if [Base::Dollar, Base::Euro].iter().any(|money| result.dim.exponent(money) != 0) {
            return Err("this currency does not fit the question; leave it out".into());
        }
        let number = Number { value: result.value, alternative: result.alternative };
        // The plural in `3 hops × 70 ms` only says what a factor counts.
        let is_measure = !matches!(result.dimension, Dimension::NONE | Dimension::RATE);
        let only_labels_factor = |noun: &str| is_measure && text.contains(&estimate::plural(noun));
        let nouns: Vec<_> = result.nouns().filter(|noun| !only_labels_factor(noun)).collect();
        Amount { number, unit }.counting(&nouns, field)
    }

    /// Reads `1/2 s` and `100 + 20 ms`, whose unit belongs to the whole calculation.
    pub fn with_unit_after_calculation(text: &str, field: &Field) -> Option<Amount> {
        let last_of_calculation = text.rfind(|c: char| c.is_ascii_digit() || c == ')')?;
        let (calculation, words) = text.split_at(last_of_calculation + 1);
        // Parse the words after the calculation by putting a 1 before them.
        let one =
            Amount::of(&format!("1{words}"), field).ok().filter(|one| one.number.value == 1.0)?;
        // Words for plain factors, such as the `m` in `5 + 2m`, belong to their own number.
        let unit =
            one.unit.filter(|unit| unit.dimension != Dimension::NONE || *unit == field.unit())?;
        let bare = Amount::of(calculation, field).ok().filter(|amount| amount.unit.is_none())?;
        Some(Amount { unit: Some(unit), ..bare })
    }

    /// Checks the nouns that came with the amount.
    fn counting(self, nouns: &[&str], field: &Field) -> Result<Amount, String> {
        if let Some(unknown) = nouns.iter().find(|noun| !field.knows(noun)) {
            return Err(format!(
                "“{}” is not a known unit here; type {}",
                link::shorten(unknown),
                field.wanted()
            ));
        }
        let takes_count = field.unit() == Unit::ONE || field.unit().dimension == Dimension::RATE;
        if self.unit.is_none() && !nouns.is_empty() && !takes_count {
            return Err(format!("this is a count, but the question asks for {}", field.wanted()));
        }
        Ok(self)
    }
}

/// Evaluates the text as a line of the calculators' notepad, but refuses the ranges, ratios and
/// remarks that the notepad allows.
fn evaluate(text: &str) -> Result<Evaluation, String> {
    if text.contains(':') {
        return Err("“:” may mean a ratio or a time; write 1/30, or 1 min 30 s".into());
    }
    let result = estimate::evaluate(text).map_err(|error| {
        let why = error.why.trim_end_matches("; a remark begins with #");
        match text.get(error.from..error.to) {
            Some(cause) if !cause.is_empty() && !why.contains('“') => {
                format!("“{}”: {why}", link::shorten(cause))
            }
            _ => why.into(),
        }
    })?;
    let rest = text.get(result.parsed.expr.to..).unwrap_or_default().trim();
    if rest.contains(|letter: char| letter.is_ascii_digit()) {
        return Err(format!(
            "“{}” is not part of the calculation; leave it out",
            link::shorten(rest)
        ));
    }
    if result.has_range { Err(RANGE.into()) } else { Ok(result) }
}

/// The two numbers of a text that has only one of these signs between them.
fn numbers_around(text: &str, signs: &[&str]) -> Option<(f64, f64)> {
    let value = |text| Number::parse(text, Separators::Typed).ok().map(|number| number.value);
    signs
        .iter()
        .filter_map(|sign| text.split_once(sign))
        .find_map(|(left, right)| value(left).zip(value(right)))
}
