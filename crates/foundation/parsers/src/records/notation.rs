//! Decides once for a whole field whether its numbers have a decimal point or a decimal comma.
//!
//! `1,200` alone can be read both ways. Other values of the field may settle that, as `0,5` does.
//! If none does, the user is asked.

use super::names;
use super::picker::{Guess, Picker};
use super::sample::{Field, Sample};
use crate::duration;
use link::shorten;
use quantity::{Number, Separators};

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Notation {
    /// `1,200.5`
    DecimalPoint,
    /// `1.200,5`
    DecimalComma,
}

impl Notation {
    /// Decides the notation of a field.
    pub fn settle(sample: &Sample, field: &Field, picker: &mut Picker) -> Notation {
        let numbers = || field.filled().filter(|value| duration::is_number_or_duration(value));
        let with_comma = || numbers().filter(|value| value.contains(','));
        let Some(example) = with_comma().next() else {
            return Notation::settle_without_commas(sample, field, picker);
        };

        // A comma that separates thousands can be removed without changing the number.
        let has_decimal_comma = |value: &str| {
            duration::read(value, 1.0) != duration::read(&value.replace(',', ""), 1.0)
        };
        if with_comma().any(has_decimal_comma) {
            return Notation::DecimalComma;
        }
        if numbers().any(|value| value.contains('.') || value.matches(',').count() > 1) {
            return Notation::DecimalPoint;
        }

        // Where people write decimal commas, spreadsheets separate columns with semicolons.
        let has_semicolons = sample.layout.format.has_separator(b';');
        let guess = if has_semicolons { Notation::DecimalComma } else { Notation::DecimalPoint };
        let question =
            format!("Does the comma in “{}” separate thousands or decimals?", shorten(example));
        let options = [("thousands", Notation::DecimalPoint), ("decimals", Notation::DecimalComma)];
        picker.choose("comma", &options, Guess::doubtful(guess, &question))
    }

    /// Beside `950` in a table with semicolons, `12.400` may be twelve thousand four hundred.
    fn settle_without_commas(sample: &Sample, field: &Field, picker: &mut Picker) -> Notation {
        let with_point = || field.filled().filter(|value| value.contains('.'));
        let Some(example) = with_point().next() else { return Notation::DecimalPoint };
        let may_be_thousands =
            |value: &str| Notation::whole(value).is_some_and(|number| number >= 1_000);
        if !sample.layout.format.has_separator(b';') || !with_point().all(may_be_thousands) {
            return Notation::DecimalPoint;
        }

        let has_values_without_point = with_point().count() < field.filled().count();
        let guess = if has_values_without_point || names::COUNT.fits(&field.name) {
            Notation::DecimalComma
        } else {
            Notation::DecimalPoint
        };
        let question =
            format!("Does the point in “{}” separate decimals or thousands?", shorten(example));
        let options = [("decimals", Notation::DecimalPoint), ("thousands", Notation::DecimalComma)];
        picker.choose("point", &options, Guess::doubtful(guess, &question))
    }

    /// The rules for the separators in one cell. With `Typed`, a space or a point may separate
    /// thousands.
    fn separators(self, text: &str) -> Separators {
        if self == Notation::DecimalComma || text.contains(' ') {
            Separators::Typed
        } else {
            Separators::Printed
        }
    }

    /// Chooses between the two readings of an ambiguous number.
    fn reading_of(self, number: Number) -> f64 {
        match self {
            Notation::DecimalPoint => number.value,
            Notation::DecimalComma => number.with_decimal_comma(),
        }
    }

    /// Reads a count. It has no decimals, so `12.400`, `12,400` and `12 400` are the same.
    pub fn whole(text: &str) -> Option<u64> {
        const ZERO_DECIMALS: [&str; 4] = [".0", ".00", ",0", ",00"];
        let text = ZERO_DECIMALS.iter().find_map(|zeros| text.strip_suffix(zeros)).unwrap_or(text);
        text.parse().ok().or_else(|| quantity::integer(text, Separators::Typed)?.try_into().ok())
    }

    pub fn number(self, text: &str) -> Option<f64> {
        let number = Number::parse(text, self.separators(text)).ok()?;
        Some(self.reading_of(number))
    }

    /// Reads a duration in µs. A bare number has the unit `default_unit_us`. If nginx has tried
    /// several servers, their times add up: `0.500, 0.010 : 0.020`.
    pub fn duration(self, text: &str, default_unit_us: f64) -> Option<f64> {
        let read_one = |text: &str| {
            let (micros, _) = duration::readings(text, default_unit_us, self.separators(text))?;
            Some(self.reading_of(micros))
        };
        if let Some(micros) = read_one(text) {
            return Some(micros);
        }

        let attempts = text.split(", ").flat_map(|group| group.split(" : "));
        attempts.map(|time| if time.contains('.') { read_one(time) } else { None }).sum()
    }
}
