//! What a question expects in its field: a unit, and the words that may go with a number.

use crate::formatting;
use crate::variant::{Variant, followed_by_unit, singular};
use explainer::Readout;
use quantity::{Dimension, Notation, Unit};
use teaching::Predict;
use teaching::lesson::authoring::{is_plain_number, number_in};

// Words that are units only in some fields. Each string lists the spellings of one unit.
const METRES: &[(&str, Unit)] = &[
    ("m metre metres meter meters", Unit::ONE),
    ("km kilometre kilometres kilometer kilometers", Unit::ONE.times(1e3)),
];
const DOLLARS: &[(&str, Unit)] = &[("usd USD", Unit::ONE), ("cent cents", Unit::ONE.times(0.01))];
const COUNTS: &[(&str, Unit)] = &[("m", Unit::ONE.times(1e6)), ("b B", Unit::ONE.times(1e9))];
const SIZE_LETTERS: [(&str, f64); 4] = [("M", 1e6), ("G", 1e9), ("T", 1e12), ("P", 1e15)];

/// Nouns that go with any count or rate.
const COMMON_NOUNS: &str = "req request query op operation msg message item time total";
/// The units in which a readout may keep its value while it shows another one.
const STORED_UNITS: [&str; 9] = ["ns", "µs", "ms", "s", "min", "bytes", "kB", "MB", "GB"];
/// The share by which a readout's rounded text may differ from its value.
const READOUT_ROUNDING: f64 = 0.5;

#[derive(Clone, Copy, Debug, Default)]
pub struct Field<'a> {
    /// The words before the number, such as “R =”.
    pub label: &'a str,
    /// The words after the number, such as “ms” or “keys”. Answers are converted to this unit.
    pub suffix: &'a str,
    /// The question's text. An answer may repeat its nouns, as in “35 records”.
    pub question: &'a str,
    /// For a guess at an order of magnitude: the units that a bare number may have, the smallest
    /// first.
    pub scales: &'a [&'a str],
}

impl Variant {
    pub fn field(&self) -> Field<'_> {
        Field { label: &self.label, suffix: &self.unit, question: &self.question, scales: &[] }
    }
}

impl Field<'_> {
    /// `readouts` are those at the end of the step.
    pub fn of_prediction(ask: &Predict, readouts: &[Readout]) -> Field<'static> {
        let scales = ask.guess.map_or(&[][..], |guess| guess.units);
        let readout = readouts.iter().find(|readout| readout.key == ask.readout);
        let suffix = scales.first().copied().or_else(|| unit_of_value(readout?));
        Field { label: "", suffix: suffix.unwrap_or_default(), question: ask.question, scales }
    }

    pub(super) fn unit(&self) -> Unit {
        // A label such as “Visits a day:” names the unit, too.
        let words = match self.label.strip_suffix(':') {
            Some(label) if self.suffix.is_empty() => label,
            _ => self.suffix,
        };
        unit_in(words).unwrap_or(Unit::ONE)
    }

    /// Whether it counts in thousands or more, as “_ million users” does.
    pub(super) fn has_magnitude(&self) -> bool {
        self.unit().dimension == Dimension::NONE && self.unit().factor() > 1.0
    }

    pub(super) fn is_money(&self) -> bool {
        self.suffix.starts_with("dollar") || self.label.ends_with('$')
    }

    /// The words whose meaning depends on the field: `m` is metres, minutes or millions.
    pub(super) fn own_units(&self) -> Vec<(&'static str, Unit)> {
        match self.unit().dimension {
            Dimension::TIME => return vec![("m", Unit::MINUTE)],
            Dimension::DATA | Dimension::BANDWIDTH => return self.size_letters(),
            _ => {}
        }

        let is_in_metres = Notation::strict(METRES).unit(self.suffix) == Some(Unit::ONE);
        if is_in_metres {
            METRES.into()
        } else if self.is_money() {
            [DOLLARS, COUNTS].concat()
        } else {
            COUNTS.into()
        }
    }

    /// Bare prefixes as units: in a field for TB, `500 G` is 500 GB.
    fn size_letters(&self) -> Vec<(&'static str, Unit)> {
        let own_letter = SIZE_LETTERS.iter().find(|(letter, _)| self.suffix.starts_with(letter));
        let Some((_, own_size)) = own_letter else { return Vec::new() };
        let unit = self.unit();
        SIZE_LETTERS.map(|(letter, size)| (letter, unit.times(size / own_size))).into()
    }

    /// Whether this noun may follow the number. Any other may be a misspelt unit or magnitude.
    pub(super) fn knows(&self, noun: &str) -> bool {
        let plural = |word: &str| estimate::plural(&word.to_ascii_lowercase());
        let texts = [self.suffix, self.label, self.question, COMMON_NOUNS];
        let mut words =
            texts.into_iter().flat_map(|text| text.split(|letter: char| !letter.is_alphabetic()));
        words.any(|word| word.len() > 1 && plural(word) == plural(noun))
    }

    /// The answer without the field's own words. A unit stays, because it may belong to the last
    /// operand alone.
    pub(super) fn without_own_words<'t>(&self, typed: &'t str) -> &'t str {
        let mut text = typed.strip_prefix(self.label).unwrap_or(typed);
        if self.unit() == Unit::ONE || self.has_magnitude() {
            let bare = text
                .strip_suffix(self.suffix)
                .or_else(|| text.strip_suffix(&singular(self.suffix)));
            text = bare.filter(|bare| !bare.ends_with(char::is_alphabetic)).unwrap_or(text);
        }
        text.trim()
    }

    /// A value with its unit, in a form that nobody can read in two ways.
    pub(super) fn in_words(&self, value: f64) -> String {
        let in_scale = |name| Some((self.unit().convert(value, unit_in(name)?)?, name));
        let largest =
            self.scales.iter().copied().filter_map(in_scale).rfind(|(value, _)| *value >= 1.0);
        let (value, unit) = largest.unwrap_or((value, self.suffix));
        followed_by_unit(formatting::unambiguous(value), unit)
    }

    /// What the question asks for, to end a sentence.
    pub(super) fn wanted(&self) -> String {
        match (self.unit(), self.scales) {
            (Unit::PERCENT, _) => "a percentage".into(),
            (Unit::ONE, _) => "a plain number".into(),
            (unit, []) if !self.suffix.is_empty() => {
                format!("{}, such as 5 {}", kind_of(unit.dimension), self.suffix)
            }
            (unit, _) => kind_of(unit.dimension).into(),
        }
    }
}

pub(super) fn kind_of(dimension: Dimension) -> &'static str {
    match dimension {
        Dimension::NONE => "a count",
        Dimension::TIME => "a time",
        Dimension::RATE => "a rate",
        Dimension::DATA => "a size",
        Dimension::BANDWIDTH => "a bandwidth",
        _ => "a product of units",
    }
}

/// The unit in words such as “Gbit/s” or “writes a second”.
pub(super) fn unit_in(words: &str) -> Option<Unit> {
    let one = format!("1 {words}");
    let quantity = Notation::typed(&[]).parse(&one).ok()?;
    Some(quantity.unit.unwrap_or(Unit::ONE).times(quantity.number.value))
}

/// The unit of a readout's `value`, which may differ from the unit that it shows: “1.5 MB” may be
/// the value 1,500,000. It is the unit into which the shown text converts to about the value.
fn unit_of_value(readout: &Readout) -> Option<&'static str> {
    if is_plain_number(readout) {
        return Some(readout.unit);
    }
    let value = readout.value?;
    let shown = number_in(&readout.text)?;
    let converted = |name| unit_in(readout.unit)?.convert(shown, unit_in(name)?);
    let is_near_value = |number: f64| (number / value - 1.0).abs() < READOUT_ROUNDING;
    STORED_UNITS.into_iter().find(|name| converted(name).is_some_and(is_near_value))
}
