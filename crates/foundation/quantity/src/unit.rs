//! Words that mean a unit (`GB`, `day`, `Mbps`) or a magnitude (`k`, `million`).

use sim::spelling::Lowercase;

/// What a unit measures, as powers of data and of time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Dimension {
    pub data: i8,
    pub time: i8,
}

impl Dimension {
    pub const NONE: Dimension = Dimension { data: 0, time: 0 };
    pub const TIME: Dimension = Dimension { data: 0, time: 1 };
    pub const RATE: Dimension = Dimension { data: 0, time: -1 };
    pub const DATA: Dimension = Dimension { data: 1, time: 0 };
    pub const BANDWIDTH: Dimension = Dimension { data: 1, time: -1 };
}

/// A unit of measurement. Its size in bytes and seconds is kept as a fraction of whole numbers, so
/// that 1 s is exactly 1,000 ms.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Unit {
    numerator: f64,
    denominator: f64,
    pub dimension: Dimension,
}

impl Unit {
    pub const ONE: Unit = Unit { numerator: 1.0, denominator: 1.0, dimension: Dimension::NONE };
    pub const PERCENT: Unit = Unit { denominator: 100.0, ..Unit::ONE };
    pub const NANOSECOND: Unit = Unit { denominator: 1e9, ..Unit::SECOND };
    pub const MICROSECOND: Unit = Unit { denominator: 1e6, ..Unit::SECOND };
    pub const MILLISECOND: Unit = Unit { denominator: 1e3, ..Unit::SECOND };
    pub const SECOND: Unit = Unit { dimension: Dimension::TIME, ..Unit::ONE };
    pub const MINUTE: Unit = Unit::SECOND.times(60.0);
    pub const HOUR: Unit = Unit::MINUTE.times(60.0);
    pub const DAY: Unit = Unit::HOUR.times(24.0);
    pub const WEEK: Unit = Unit::DAY.times(7.0);
    /// A twelfth of a year.
    pub const MONTH: Unit = Unit::HOUR.times(730.0);
    pub const YEAR: Unit = Unit::DAY.times(365.0);
    pub const PER_SECOND: Unit = Unit::ONE.per(Unit::SECOND);
    pub const BIT: Unit = Unit { denominator: 8.0, ..Unit::BYTE };
    pub const BYTE: Unit = Unit { dimension: Dimension::DATA, ..Unit::ONE };
    pub const KIBIBYTE: Unit = Unit::BYTE.times(1024.0);
    pub const MEBIBYTE: Unit = Unit::KIBIBYTE.times(1024.0);
    pub const GIBIBYTE: Unit = Unit::MEBIBYTE.times(1024.0);
    pub const TEBIBYTE: Unit = Unit::GIBIBYTE.times(1024.0);

    pub const fn times(self, factor: f64) -> Unit {
        Unit { numerator: self.numerator * factor, ..self }
    }

    /// This unit divided by another, such as bytes per second.
    pub const fn per(self, other: Unit) -> Unit {
        Unit {
            numerator: self.numerator * other.denominator,
            denominator: self.denominator * other.numerator,
            dimension: Dimension {
                data: self.dimension.data.saturating_sub(other.dimension.data),
                time: self.dimension.time.saturating_sub(other.dimension.time),
            },
        }
    }

    /// The size in bytes and seconds.
    pub fn factor(self) -> f64 {
        self.numerator / self.denominator
    }

    /// Converts a value from this unit to another. `None` if the two measure different things.
    pub fn convert(self, value: f64, to: Unit) -> Option<f64> {
        let Unit { numerator, denominator, dimension } = self.per(to);
        if dimension != Dimension::NONE {
            return None;
        }
        // Dividing by 1,000 rounds once; multiplying by 0.001 would round twice.
        Some(if numerator < denominator {
            value / (denominator / numerator)
        } else {
            value * (numerator / denominator)
        })
    }

    /// The unit that one word names. `m` names none, because it may be minutes, months or millions.
    pub fn named(word: &str) -> Option<Unit> {
        let lower = word.lowercase();
        lookup(NAMED_UNITS, &lower).or_else(|| data_unit(word, &lower))
    }
}

const NAMED_UNITS: &[(&str, Unit)] = &[
    ("ns nsec nsecs nanos nanosecond nanoseconds", Unit::NANOSECOND),
    ("us µs μs usec usecs µsec μsec micros microsecond microseconds", Unit::MICROSECOND),
    ("ms msec msecs millis millisecond milliseconds", Unit::MILLISECOND),
    ("s sec secs second seconds", Unit::SECOND),
    ("min mins minute minutes", Unit::MINUTE),
    ("h hr hrs hour hours", Unit::HOUR),
    ("d day days", Unit::DAY),
    ("wk wks week weeks", Unit::WEEK),
    ("mo mos month months", Unit::MONTH),
    ("yr yrs year years", Unit::YEAR),
    ("% percent pct", Unit::PERCENT),
    ("rps qps tps iops hz", Unit::PER_SECOND),
    ("rpm qpm", Unit::ONE.per(Unit::MINUTE)),
];

const DATA_PREFIXES: &[(&str, f64)] = &[
    ("", 1.0),
    ("k kilo", 1e3),
    ("m mega", 1e6),
    ("g giga", 1e9),
    ("t tera", 1e12),
    ("p peta", 1e15),
    ("e exa", 1e18),
    ("ki kibi", (1u64 << 10) as f64),
    ("mi mebi", (1u64 << 20) as f64),
    ("gi gibi", (1u64 << 30) as f64),
    ("ti tebi", (1u64 << 40) as f64),
    ("pi pebi", (1u64 << 50) as f64),
    ("ei exbi", (1u64 << 60) as f64),
];

/// The unit of data or bandwidth that a word names. `lower` is the word in lower case.
///
/// `Mb` and `mbps` are bits. `MB`, `MBps` and the casual `mb` are bytes.
fn data_unit(word: &str, lower: &str) -> Option<Unit> {
    let (prefix, ending) = lower.split_at(lower.rfind('b')?);
    let has_capital_b = word.contains('B');
    let is_casual = word == lower && !prefix.is_empty();
    let unit = match ending {
        "byte" | "bytes" => Unit::BYTE,
        "b" | "bs" if has_capital_b || is_casual => Unit::BYTE,
        "b" | "bit" | "bits" => Unit::BIT,
        "bps" if word.ends_with("Bps") => Unit::BYTE.per(Unit::SECOND),
        "bps" if !has_capital_b => Unit::BIT.per(Unit::SECOND),
        _ => return None,
    };
    Some(unit.times(lookup(DATA_PREFIXES, prefix)?))
}

const MAGNITUDE_LETTERS: &[(&str, f64)] = &[("k K", 1e3), ("M", 1e6), ("G", 1e9), ("T", 1e12)];
const MAGNITUDE_WORDS: &[(&str, f64)] = &[
    ("hundred", 1e2),
    ("thousand", 1e3),
    ("lakh lac", 1e5),
    ("million mn mln mio", 1e6),
    ("crore", 1e7),
    ("billion bn mrd", 1e9),
    ("trillion tn", 1e12),
];

/// The factor that a word means, as in `300 M` and `2 billion`.
pub fn magnitude(word: &str) -> Option<f64> {
    let lower = word.lowercase();
    let singular = lower.strip_suffix('s').unwrap_or(&lower);
    lookup(MAGNITUDE_LETTERS, word).or_else(|| lookup(MAGNITUDE_WORDS, singular))
}

/// Finds the value for a word in a table. Each row has one or more names, separated by spaces.
pub(crate) fn lookup<T: Copy>(table: &[(&str, T)], word: &str) -> Option<T> {
    let (_, value) = table.iter().find(|(names, _)| names.split(' ').any(|name| name == word))?;
    Some(*value)
}
