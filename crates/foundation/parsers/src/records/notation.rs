//! Decides once for a whole field whether a comma in a number is a decimal comma.

use super::picker::{Guess, Picker};
use super::sample::{Field, Sample};
use crate::duration;
use quantity::{Number, Separators};

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Notation {
    /// `1,200.5`
    DecimalPoint,
    /// `1.200,5`
    DecimalComma,
}

impl Notation {
    pub fn settle(sample: &Sample, field: &Field, picker: &mut Picker) -> Notation {
        let numbers = || field.filled().filter(|value| duration::read(value, 1.0).is_some());
        let with_comma = || numbers().filter(|value| value.contains(','));
        let is_decimal = |value: &str| {
            duration::read(value, 1.0) != duration::read(&value.replace(',', ""), 1.0)
        };
        if with_comma().any(is_decimal) {
            return Notation::DecimalComma;
        }
        let Some(example) = with_comma().next() else {
            return Notation::of_points(sample, field, picker);
        };
        if numbers().any(|value| value.contains('.') || value.matches(',').count() > 1) {
            return Notation::DecimalPoint;
        }
        // Where people write decimal commas, spreadsheets separate columns with semicolons.
        let guess = usize::from(sample.layout.format.has_separator(b';'));
        let question = format!(
            "Does the comma in “{}” separate thousands or decimals?",
            link::shorten(example)
        );
        let options = vec!["thousands".into(), "decimals".into()];
        [Notation::DecimalPoint, Notation::DecimalComma]
            [picker.option("comma", options, Guess::asking_if(true, guess, &question))]
    }

    /// Beside `950` in a table with semicolons, `12.400` may be twelve thousand.
    fn of_points(sample: &Sample, field: &Field, picker: &mut Picker) -> Notation {
        let with_point = || field.filled().filter(|value| value.contains('.'));
        let may_group = sample.layout.format.has_separator(b';')
            && with_point()
                .all(|value| Notation::whole(value).is_some_and(|number| number >= 1_000));
        let Some(example) = with_point().next().filter(|_| may_group) else {
            return Notation::DecimalPoint;
        };
        let guess = usize::from(
            with_point().count() < field.filled().count() || super::names::COUNT.fits(&field.name),
        );
        let question = format!(
            "Does the point in “{}” separate decimals or thousands?",
            link::shorten(example)
        );
        let options = vec!["decimals".into(), "thousands".into()];
        [Notation::DecimalPoint, Notation::DecimalComma]
            [picker.option("point", options, Guess::asking_if(true, guess, &question))]
    }

    /// Within one cell, a space separates thousands, and so does a point in a field with decimal
    /// commas.
    fn separators(self, text: &str) -> Separators {
        if self == Notation::DecimalComma || text.contains(' ') {
            Separators::Typed
        } else {
            Separators::Printed
        }
    }

    fn choose(self, number: Number) -> f64 {
        match self {
            Notation::DecimalPoint => number.value,
            Notation::DecimalComma => number.with_decimal_comma(),
        }
    }

    /// Reads a count. It has no decimals, so `12.400`, `12,400` and `12 400` are the same.
    pub fn whole(text: &str) -> Option<u64> {
        let text = [".0", ".00", ",0", ",00"]
            .iter()
            .find_map(|zeros| text.strip_suffix(zeros))
            .unwrap_or(text);
        text.parse().ok().or_else(|| quantity::integer(text, Separators::Typed)?.try_into().ok())
    }

    pub fn number(self, text: &str) -> Option<f64> {
        Some(self.choose(Number::parse(text, self.separators(text)).ok()?))
    }

    /// Reads a duration in µs. A bare number has the unit `default_us`. If nginx has tried several
    /// servers, their times add up: `0.500, 0.010`.
    pub fn duration(self, text: &str, default_us: f64) -> Option<f64> {
        let read = |text: &str| {
            Some(self.choose(duration::readings(text, default_us, self.separators(text))?.0))
        };
        let attempts = || text.split(", ").flat_map(|group| group.split(" : "));
        read(text)
            .or_else(|| attempts().map(|time| read(time).filter(|_| time.contains('.'))).sum())
    }
}
