//! Parses an amount that the user has typed for a numeric setting, such as
//! `1.8k records per minute`, and converts it to the setting's unit.
//!
//! The crate `quantity` reads the number and its unit. This module adds what depends on the
//! setting: what an abbreviation such as `m` means, and which nouns may follow the number.

use super::{Kind, SettingSpec};
use quantity::{Dimension, Notation, Number, Quantity, Unit};

const PER_THOUSAND: Unit = Unit::ONE.per(Unit::ONE.times(1e3));
const PER_MILLION: Unit = Unit::ONE.per(Unit::ONE.times(1e6));

/// Each string is a list of nouns with one meaning. If a setting's name has one of them, the user
/// may write any other, too.
const SYNONYMS: [&str; 6] = [
    "server node machine host instance broker",
    "key item entry entries object capacity",
    "copy copies replica replication",
    "vnode token",
    "user dau",
    EVENTS,
];
/// The nouns that any rate may count.
const EVENTS: &str = "request req r operation op query queries call record rec message msg event";

/// What a number measures. A setting declares this if its unit is part of its label, as in “Writes
/// a second”.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Measure {
    /// The unit that is shown after the number, or else a count.
    AsShown,
    Bits,
    Days,
    /// A duration that is kept in microseconds. A bare number means milliseconds: `150`, `50us`.
    Microseconds,
    PerMillisecond,
    PerSecond,
    PerMinute,
    PerMonth,
    /// A count for one day, which may also be written as a rate: `20` or `20/day`.
    DailyCount,
    PerThousand,
    PerMillion,
    /// A hundred times a number that is usually given as a decimal.
    Hundredths,
    /// So many of one thing for each of another: `9` or `90:10`.
    Ratio,
}

/// Parses the amounts of one setting.
pub struct AmountParser {
    spec: SettingSpec,
    measure: Measure,
    /// The unit of the setting's values.
    pub unit: Unit,
}

/// A parsed input.
pub struct Amount<'a> {
    /// In the setting's unit.
    pub number: Number,
    /// The unit that was written.
    pub unit: Option<Unit>,
    /// A word after the number that does not name what the setting counts.
    pub unknown_word: Option<&'a str>,
}

impl AmountParser {
    pub fn of(spec: &SettingSpec) -> AmountParser {
        let measure = match spec.kind {
            Kind::Number { measure, .. } => measure,
            Kind::Choice(_) => Measure::AsShown,
        };
        let unit = match measure {
            Measure::AsShown => unit_of(spec.unit()).unwrap_or(Unit::ONE),
            Measure::Bits => Unit::BIT,
            Measure::Days => Unit::DAY,
            Measure::Microseconds => Unit::MICROSECOND,
            Measure::PerMillisecond => Unit::ONE.per(Unit::MILLISECOND),
            Measure::PerSecond => Unit::PER_SECOND,
            Measure::PerMinute => Unit::ONE.per(Unit::MINUTE),
            Measure::PerMonth => Unit::ONE.per(Unit::MONTH),
            Measure::PerThousand => PER_THOUSAND,
            Measure::PerMillion => PER_MILLION,
            Measure::DailyCount | Measure::Hundredths | Measure::Ratio => Unit::ONE,
        };
        AmountParser { spec: *spec, measure, unit }
    }

    pub fn is_hundredths(&self) -> bool {
        self.measure == Measure::Hundredths
    }

    /// The error names the cause. It is empty if the text does not begin with a number.
    pub fn parse<'a>(&self, text: &'a str) -> Result<Amount<'a>, String> {
        let text = self.without_decoration(text);
        let abbreviations = self.abbreviations(text);
        let notation = Notation::typed(&abbreviations);
        let (mut quantity, mut rest) = notation.at_start(text).map_err(|error| match error {
            quantity::Error::NoNumber(_) => String::new(),
            other => other.to_string(),
        })?;

        if self.measure == Measure::Ratio
            && let Some(divisor) = ratio_divisor(&notation, &quantity, rest)
        {
            quantity.number = quantity.number.map(|value| value / divisor);
            quantity.noun = quantity.noun.filter(|noun| *noun != "to");
            rest = "";
        }
        if rest.trim() == "×" && quantity.unit.is_none() {
            quantity.unit = Some(Unit::ONE);
            rest = "";
        }
        // Only words may be left, so that no digit is ever ignored.
        if !rest.chars().all(|letter| letter.is_ascii_alphabetic() || " /$".contains(letter)) {
            return Err(quantity::Error::Unexpected(rest.trim_start()).to_string());
        }

        let unit = self.intended_unit(quantity.unit);
        let is_share_for_count = unit == Unit::PERCENT && self.unit == Unit::ONE;
        if unit.dimension != self.unit.dimension || is_share_for_count {
            return Err(format!(
                "this is {}, but the setting is {}",
                kind_of(unit),
                kind_of(self.unit)
            ));
        }

        let mut nouns = quantity.noun.into_iter().chain(words(rest));
        Ok(Amount {
            number: quantity.number.map(|value| unit.convert(value, self.unit).unwrap_or(value)),
            unit: quantity.unit,
            unknown_word: nouns.find(|word| !self.accepts_noun(word)),
        })
    }

    /// Removes what does not change an amount: the signs in `~120` and `×3`, a full stop at the
    /// end, and the `$` of a price.
    fn without_decoration<'a>(&self, text: &'a str) -> &'a str {
        let text = text.trim_start_matches(['~', '≈', '×', 'x', ' ']).trim_end_matches('.');
        if self.spec.unit().starts_with('$') { text.trim_start_matches('$') } else { text }
    }

    /// The unit that the user means, given the one that they wrote.
    fn intended_unit(&self, written: Option<Unit>) -> Unit {
        let Some(written) = written else { return self.unit.times(self.spec.scale() as f64) };
        if written.dimension == Dimension::DATA && self.unit.dimension == Dimension::BANDWIDTH {
            // People say “100 Mbit” for a bandwidth.
            written.per(Unit::SECOND)
        } else if written.dimension == Dimension::RATE && self.measure == Measure::DailyCount {
            // `1/h` is a count of 24 for one day.
            written.per(Unit::ONE.per(Unit::DAY))
        } else {
            written
        }
    }

    /// Short names of units that have only one meaning in this setting. Each entry has the
    /// spellings, with spaces between them, and their unit.
    fn abbreviations(&self, text: &str) -> Vec<(&'static str, Unit)> {
        match self.unit.dimension {
            Dimension::TIME => vec![("m", Unit::MINUTE), ("w", Unit::WEEK), ("y", Unit::YEAR)],
            Dimension::RATE if text.ends_with("/m") => vec![("m", Unit::MINUTE)],
            Dimension::RATE => Vec::new(),
            Dimension::NONE if self.unit == Unit::ONE => {
                vec![
                    ("x X times", Unit::ONE),
                    ("m", Unit::ONE.times(1e6)),
                    ("B", Unit::ONE.times(1e9)),
                ]
            }
            Dimension::NONE => vec![("x X times", Unit::ONE), ("ppm", PER_MILLION)],
            _ => self.size_abbreviations(),
        }
    }

    /// For sizes and bandwidths. `mb` and the like are bits or bytes, whichever the setting has.
    fn size_abbreviations(&self) -> Vec<(&'static str, Unit)> {
        let symbol = self.spec.unit();
        let counts_bits = symbol.contains("bit") || self.unit == Unit::BIT;
        let base = if counts_bits { Unit::BIT } else { Unit::BYTE };
        // Where the unit is GB, `2k` means 2,000 of them, and not 2 kB.
        let kilo = if symbol.starts_with('k') { "k K kb" } else { "kb" };
        vec![
            ("b", base),
            (kilo, base.times(1e3)),
            ("m M mb", base.times(1e6)),
            ("g G gb", base.times(1e9)),
            ("t T tb", base.times(1e12)),
            ("Ki", Unit::KIBIBYTE),
            ("Mi", Unit::MEBIBYTE),
            ("Gi", Unit::GIBIBYTE),
            ("Ti", Unit::TEBIBYTE),
        ]
    }

    /// Whether a word after the number names what this setting counts, as “keys” does for “Keys”.
    fn accepts_noun(&self, word: &str) -> bool {
        // A duration counts nothing: “2 bursts” is no “Time between bursts”.
        if self.unit.dimension == Dimension::TIME {
            return false;
        }
        let names = [self.spec.label, self.spec.key, self.spec.unit()];
        let is_in_name = |word: &str| names.iter().any(|name| has_word(name, word));
        let is_event_of_rate = self.unit.dimension == Dimension::RATE && has_word(EVENTS, word);
        let is_synonym =
            SYNONYMS.iter().any(|nouns| has_word(nouns, word) && words(nouns).any(is_in_name));
        word == "per" || is_in_name(word) || is_event_of_rate || is_synonym
    }
}

/// The 10 of `90:10`, `90/10` or `90 to 10`. `first` is the 90, and `rest` the text after it.
fn ratio_divisor(notation: &Notation, first: &Quantity, rest: &str) -> Option<f64> {
    let text = match rest.trim_start().strip_prefix([':', '/']) {
        Some(text) => text,
        // The word “to” has been read as the first number's noun.
        None if first.noun == Some("to") => rest,
        None => return None,
    };
    notation.value(text, Unit::ONE).filter(|divisor| *divisor > 0.0)
}

/// The unit with this symbol, such as `ms`.
fn unit_of(symbol: &str) -> Option<Unit> {
    let text = format!("1 {symbol}");
    let (quantity, _rest) = Notation::printed(&[]).at_start(&text).ok()?;
    quantity.unit
}

/// What a unit measures, for an error message.
fn kind_of(unit: Unit) -> &'static str {
    match unit.dimension {
        Dimension::TIME => "a time",
        Dimension::RATE => "a rate",
        Dimension::DATA => "a size",
        Dimension::BANDWIDTH => "a bandwidth",
        Dimension::NONE if unit.factor() < 1.0 => "a share",
        Dimension::NONE => "a plain number",
        _ => "another kind of quantity",
    }
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_ascii_alphabetic()).filter(|word| !word.is_empty())
}

/// Whether a text has a word. Ignores case and a plural's “s”.
fn has_word(text: &str, word: &str) -> bool {
    words(text).any(|candidate| {
        candidate.trim_end_matches('s').eq_ignore_ascii_case(word.trim_end_matches('s'))
    })
}
