//! What a numeric setting measures, and so which units and nouns may follow its number.

use super::{Kind, SettingSpec};
use quantity::{Dimension, Notation, Number, Unit};

const PER_THOUSAND: Unit = Unit::ONE.per(Unit::ONE.times(1e3));
const PER_MILLION: Unit = Unit::ONE.per(Unit::ONE.times(1e6));

/// If a setting's name has one noun of a row, the others fit, too.
const SYNONYMS: [&str; 6] = [
    "server node machine host instance broker",
    "key item entry entries object capacity",
    "copy copies replica replication",
    "vnode token",
    "user dau",
    EVENTS,
];
const EVENTS: &str = "request req r operation op query queries call record rec message msg event";

/// What a number measures. A setting declares this if its unit is part of its label, as in “Writes
/// a second”.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Measure {
    /// The unit that is shown after the number, or else a count.
    AsShown,
    Bits,
    Days,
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
        let text = text.trim_start_matches(['~', '≈', '×', 'x', ' ']).trim_end_matches('.');
        let text =
            if self.spec.unit().starts_with('$') { text.trim_start_matches('$') } else { text };
        let table = self.abbreviations(text);
        let notation = Notation::typed(&table);
        let (mut quantity, mut rest) = notation.at_start(text).map_err(|error| match error {
            quantity::Error::NoNumber(_) => String::new(),
            other => other.to_string(),
        })?;
        if self.measure == Measure::Ratio
            && let Some(divisor) = rest
                .trim_start()
                .strip_prefix([':', '/'])
                .or(quantity.noun.filter(|it| *it == "to").and(Some(rest)))
            && let Some(divisor) =
                notation.value(divisor, Unit::ONE).filter(|divisor| *divisor > 0.0)
        {
            quantity.number = quantity.number.map(|value| value / divisor);
            quantity.noun = quantity.noun.filter(|noun| *noun != "to");
            rest = "";
        }
        if rest.trim() == "×" && quantity.unit.is_none() {
            quantity.unit = Some(Unit::ONE);
            rest = "";
        }
        if !rest.chars().all(|letter| letter.is_ascii_alphabetic() || " /$".contains(letter)) {
            return Err(quantity::Error::Unexpected(rest.trim_start()).to_string());
        }
        let unit = match quantity.unit {
            // People say “100 Mbit” for a bandwidth.
            Some(size)
                if size.dimension == Dimension::DATA
                    && self.unit.dimension == Dimension::BANDWIDTH =>
            {
                size.per(Unit::SECOND)
            }
            Some(rate)
                if rate.dimension == Dimension::RATE && self.measure == Measure::DailyCount =>
            {
                rate.per(Unit::ONE.per(Unit::DAY))
            }
            written => written.unwrap_or(self.unit),
        };
        if unit.dimension != self.unit.dimension
            || (unit == Unit::PERCENT && self.unit == Unit::ONE)
        {
            return Err(format!(
                "this is {}, but the setting is {}",
                kind_of(unit),
                kind_of(self.unit)
            ));
        }
        Ok(Amount {
            number: quantity.number.map(|value| unit.convert(value, self.unit).unwrap_or(value)),
            unit: quantity.unit,
            unknown_word: quantity
                .noun
                .into_iter()
                .chain(words(rest))
                .find(|word| !self.is_named_by(word)),
        })
    }

    /// Short names that have only one meaning in this setting.
    fn abbreviations(&self, text: &str) -> Vec<(&'static str, Unit)> {
        let symbol = self.spec.unit();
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
            _ => {
                let base = if symbol.contains("bit") || self.unit == Unit::BIT {
                    Unit::BIT
                } else {
                    Unit::BYTE
                };
                vec![
                    ("b", base),
                    // Where the unit is GB, `2k` means 2,000 of them.
                    (if symbol.starts_with('k') { "k K kb" } else { "kb" }, base.times(1e3)),
                    ("m M mb", base.times(1e6)),
                    ("g G gb", base.times(1e9)),
                    ("t T tb", base.times(1e12)),
                    ("Ki", Unit::KIBIBYTE),
                    ("Mi", Unit::MEBIBYTE),
                    ("Gi", Unit::GIBIBYTE),
                    ("Ti", Unit::TEBIBYTE),
                ]
            }
        }
    }

    fn is_named_by(&self, word: &str) -> bool {
        let SettingSpec { key, label, .. } = self.spec;
        // A duration counts nothing: “2 bursts” is no “Time between bursts”.
        if self.unit.dimension == Dimension::TIME {
            return false;
        }
        let is_in_name =
            |word: &str| [label, key, self.spec.unit()].iter().any(|name| has_word(name, word));
        word == "per"
            || is_in_name(word)
            || (self.unit.dimension == Dimension::RATE && has_word(EVENTS, word))
            || SYNONYMS.iter().any(|row| has_word(row, word) && words(row).any(is_in_name))
    }
}

fn unit_of(symbol: &str) -> Option<Unit> {
    Notation::printed(&[]).at_start(&format!("1 {symbol}")).ok()?.0.unit
}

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

/// Ignores case and a plural's “s”.
fn has_word(text: &str, word: &str) -> bool {
    words(text)
        .any(|known| known.trim_end_matches('s').eq_ignore_ascii_case(word.trim_end_matches('s')))
}
