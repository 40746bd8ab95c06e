//! Reads and writes the values of options. Every value is a whole number of its unit's smallest
//! step.

use quantity::{Notation, Separators, Unit as Scale};
use sim::decimal::{grouped, trimmed};
use sim::{MS, SECOND};

/// 100% as a share, and 1 as a factor.
pub const WHOLE: u64 = 1_000_000;
const MILLION: u64 = 1_000_000;
const MEGABIT: Scale = Scale::BIT.times(1e6);

/// A share in millionths as a percentage, rounded to the nearest whole number.
pub(crate) fn whole_percent(share: u64) -> u64 {
    (share + WHOLE / 200) / (WHOLE / 100)
}

/// The units that may follow a number: the spellings of each, separated by spaces, and its scale.
type Suffixes = &'static [(&'static str, Scale)];

const COUNTS: Suffixes = &[("k", Scale::ONE.times(1e3)), ("m", Scale::ONE.times(1e6))];
const RATES: Suffixes = &[
    ("rps qps", Scale::PER_SECOND),
    ("k krps kqps", Scale::ONE.times(1e3)),
    ("m mrps mqps", Scale::ONE.times(1e6)),
    ("s sec second", Scale::SECOND),
];
const TIMES: Suffixes = &[
    ("us µs μs", Scale::MICROSECOND),
    ("ms", Scale::MILLISECOND),
    ("s sec second seconds", Scale::SECOND),
    ("min", Scale::MINUTE),
    ("h", Scale::HOUR),
];
const SIZES: Suffixes = &[
    ("b", Scale::BYTE),
    ("kb", Scale::BYTE.times(1e3)),
    ("mb", Scale::BYTE.times(1e6)),
    ("gb", Scale::BYTE.times(1e9)),
];
const BANDWIDTHS: Suffixes =
    &[("mbit mbps", MEGABIT), ("gbit gbps", MEGABIT.times(1e3)), ("s", Scale::SECOND)];

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Unit {
    Count,
    /// Events a second.
    Rate,
    /// Microseconds.
    Time,
    /// Millionths, written as a percentage.
    Share,
    /// Millionths, written as a plain number.
    Factor,
    Bytes,
    /// Megabits a second.
    Bandwidth,
    /// Dollars.
    Money,
    /// An index into these words.
    Choice(&'static [&'static str]),
}

impl Unit {
    /// The value as it is written in a text, without spaces.
    pub fn write(self, value: u64) -> String {
        let in_steps_of = |step: u64| trimmed(value as f64 / step as f64, 6);
        match self {
            Unit::Count => value.to_string(),
            Unit::Rate => format!("{value}/s"),
            Unit::Time if value >= SECOND => in_steps_of(SECOND) + "s",
            Unit::Time => in_steps_of(MS) + "ms",
            Unit::Share => in_steps_of(WHOLE / 100) + "%",
            Unit::Factor => in_steps_of(WHOLE),
            Unit::Bytes if value >= MILLION => in_steps_of(MILLION) + "MB",
            Unit::Bytes => in_steps_of(1_000) + "kB",
            Unit::Bandwidth if value >= 1_000 => in_steps_of(1_000) + "Gbit/s",
            Unit::Bandwidth => format!("{value}Mbit/s"),
            Unit::Money => format!("${value}"),
            Unit::Choice(words) => words.get(value as usize).copied().unwrap_or_default().into(),
        }
    }

    /// The value for a sentence, rounded.
    pub fn show(self, value: u64) -> String {
        let rounded = |step: u64| {
            let number = value as f64 / step as f64;
            // One more decimal for each of these bounds that the number is below.
            let decimals = [10.0, 1.0, 0.1, 0.01].iter().filter(|bound| number < **bound).count();
            trimmed(number, decimals as u32)
        };
        match self {
            Unit::Count => grouped(value as i64),
            Unit::Rate => grouped(value as i64) + " a second",
            Unit::Time if value >= SECOND => rounded(SECOND) + " s",
            Unit::Time => rounded(MS) + " ms",
            Unit::Share => rounded(WHOLE / 100) + "%",
            Unit::Bytes if value >= MILLION => rounded(MILLION) + " MB",
            Unit::Bytes => rounded(1_000) + " kB",
            Unit::Bandwidth if value >= 1_000 => rounded(1_000) + " Gbit/s",
            Unit::Bandwidth => format!("{value} Mbit/s"),
            Unit::Money => format!("${}", grouped(value as i64)),
            Unit::Factor | Unit::Choice(_) => self.write(value),
        }
    }

    /// Reads a value. The error is a sentence that says what to write.
    pub fn read(self, text: &str) -> Result<u64, String> {
        let text = text.trim();
        if let Unit::Choice(words) = self {
            let found = words.iter().position(|word| word.eq_ignore_ascii_case(text));
            return found
                .map(|index| index as u64)
                .ok_or_else(|| format!("Write one of: {}.", words.join(", ")));
        }
        let text = match self {
            Unit::Factor => text.trim_start_matches(['x', 'X', '×']),
            Unit::Money => text.trim_start_matches('$'),
            _ => text,
        };
        let steps = self
            .steps(text)
            .and_then(quantity::whole)
            .filter(|steps| *steps < i64::MAX)
            .and_then(|steps| u64::try_from(steps).ok());
        steps.ok_or_else(|| format!("Write {}.", self.example()))
    }

    /// Whether a word belongs to the number before it.
    pub(super) fn is_suffix(self, word: &str) -> bool {
        self.steps(&format!("1 {word}")).is_some()
    }

    /// How many of the smallest steps a text stands for. Case and the spaces within a unit do not
    /// matter.
    fn steps(self, text: &str) -> Option<f64> {
        let (number, suffix) = text.split_at(text.find(char::is_alphabetic).unwrap_or(text.len()));
        let compact = format!("{number}{}", suffix.replace(' ', ""));
        let plain = compact.replace('×', "x").to_ascii_lowercase();
        let notation = Notation::strict(self.suffixes()).with_separators(Separators::Printed);
        let amount = notation.parse(&plain).ok()?;
        // Reject a decimal comma, such as `1,5`: in this format a comma separates list items.
        if notation.parse(&plain.replace(',', "")).ok()?.number.value != amount.number.value {
            return None;
        }
        let millionth = Scale::ONE.per(Scale::ONE.times(WHOLE as f64));
        let lacks_unit = amount.unit.is_none() && amount.number.value != 0.0;
        match self {
            // A small m could mean minutes or thousandths.
            Unit::Count | Unit::Money | Unit::Rate if suffix.starts_with('m') => None,
            Unit::Count | Unit::Money => amount.in_unit(Scale::ONE),
            Unit::Rate => amount.in_unit(Scale::PER_SECOND).or(amount.in_unit(Scale::ONE)),
            Unit::Factor => Some(amount.number.value * WHOLE as f64),
            Unit::Choice(_) => None,
            Unit::Time | Unit::Share | Unit::Bytes | Unit::Bandwidth if lacks_unit => None,
            Unit::Time => amount.in_unit(Scale::MICROSECOND),
            Unit::Share => amount.in_unit(millionth),
            Unit::Bytes => amount.in_unit(Scale::BYTE),
            Unit::Bandwidth => {
                amount.in_unit(MEGABIT.per(Scale::SECOND)).or(amount.in_unit(MEGABIT))
            }
        }
    }

    /// The format has few suffixes, because any other word after a number may be the name of a
    /// part.
    fn suffixes(self) -> Suffixes {
        match self {
            Unit::Count | Unit::Money => COUNTS,
            Unit::Rate => RATES,
            Unit::Time => TIMES,
            Unit::Bytes => SIZES,
            Unit::Bandwidth => BANDWIDTHS,
            Unit::Share => &[("%", Scale::PERCENT)],
            Unit::Factor => &[("x", Scale::ONE)],
            Unit::Choice(_) => &[],
        }
    }

    fn example(self) -> &'static str {
        match self {
            Unit::Count | Unit::Choice(_) => "a whole number, such as 3 or 10k",
            Unit::Rate => "a whole number a second, such as 500/s or 10k/s",
            Unit::Time => "a time with its unit, such as 0.5ms, 20ms or 2s",
            Unit::Share => "a percentage with its sign, such as 10% or 0.1%",
            Unit::Bytes => "a size with its unit, such as 500B, 20kB or 2MB",
            Unit::Bandwidth => "bits a second, such as 100Mbit/s or 1Gbit/s",
            Unit::Money => "whole dollars, such as $70",
            Unit::Factor => "a number, such as 0.9 or 3",
        }
    }
}
