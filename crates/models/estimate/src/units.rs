//! The units of `quantity` with the words that show them, and money and counted nouns besides.

use super::dim::{Base, Dim, singular};
use super::notepad::words;
use super::shorthand::{self, is_among};
use quantity::Dimension;

/// A unit such as `GB`, or several units combined, such as `GB/day`.
#[derive(Clone, Debug, PartialEq)]
pub struct Unit {
    /// Each word of the unit as it is shown, with its exponent: 1, or −1 after the slash.
    pub words: Vec<(String, i16)>,
    /// The size of the unit in seconds, bytes or counted things, such as 60 for `min`.
    pub factor: f64,
    pub dim: Dim,
}

impl Unit {
    pub fn none() -> Unit {
        Unit { words: Vec::new(), factor: 1.0, dim: Dim::plain() }
    }

    pub fn is_percent(&self) -> bool {
        self.words.first().is_some_and(|(word, _)| word == "%")
    }

    /// Multiplies the unit by another one, or divides it by the other one if `over` is true.
    pub fn and(mut self, other: Unit, over: bool) -> Unit {
        let sign = if over { -1 } else { 1 };
        self.words.extend(other.words.into_iter().map(|(word, n)| (word, n * sign)));
        if over {
            self.factor /= other.factor;
            self.dim = self.dim.over(&other.dim);
        } else {
            self.factor *= other.factor;
            self.dim = self.dim.times(&other.dim);
        }
        self
    }
}

/// Looks up a unit by name, such as `GB`. Returns `None` for other words, including counted nouns
/// such as `users`.
pub fn unit(word: &str) -> Option<Unit> {
    let simple = |text: &str, factor: f64, base: Base| Unit {
        words: vec![(text.into(), 1)],
        factor,
        dim: Dim::of(base),
    };
    let per_second = |unit: Unit| unit.and(simple("s", 1.0, Base::Time), true);
    let known = match word {
        "$" | "USD" | "dollar" | "dollars" => return Some(simple("$", 1.0, Base::Dollar)),
        "€" | "EUR" | "euro" | "euros" => return Some(simple("€", 1.0, Base::Euro)),
        "req" | "reqs" => return Some(counted("request")),
        "rps" | "RPS" => return Some(per_second(counted("request"))),
        "qps" | "QPS" => return Some(per_second(counted("query"))),
        // Released sheets read this as kilobits, with a warning.
        "kb" => quantity::Unit::named("kbit")?,
        // EBS is a storage product, and the capitalised words are usually headings.
        "EBS" | "ebs" | "Byte" | "Bytes" | "Bit" | "Bits" => return None,
        _ => quantity::Unit::named(word)?,
    };
    let data = || simple(&data_symbol(word, known.factor()), known.factor(), Base::Data);
    match known.dimension {
        Dimension::TIME if !word.contains(|letter: char| letter.is_ascii_uppercase()) => {
            Some(simple(time_symbol(word, known), known.factor(), Base::Time))
        }
        Dimension::DATA => Some(data()),
        Dimension::BANDWIDTH => Some(per_second(data())),
        _ => None,
    }
}

fn time_symbol(word: &str, unit: quantity::Unit) -> &str {
    if unit == quantity::Unit::MONTH {
        "month"
    } else if unit == quantity::Unit::WEEK {
        "week"
    } else {
        word.strip_suffix('s').filter(|one| is_long_time(one)).unwrap_or(word)
    }
}

/// The standard symbol of a unit of this many bytes: `kB` for `KB` and `kilobytes`, `Mbit` for
/// `mbps`.
fn data_symbol(word: &str, bytes: f64) -> String {
    let letter = word.get(..1).unwrap_or_default().to_ascii_uppercase();
    let prefix = if letter == "B" {
        String::new()
    } else if (bytes as u64).is_power_of_two() {
        letter + "i"
    } else if letter == "K" {
        "k".into()
    } else {
        letter
    };
    let in_bytes = format!("{prefix}B");
    if quantity::Unit::named(&in_bytes).is_some_and(|unit| unit.factor() == bytes) {
        in_bytes
    } else {
        prefix + "bit"
    }
}

/// The unit after `in` with the nouns of the result, so that posts/day can be shown `in qps`.
pub fn with_nouns_of(wanted: &Unit, dim: &Dim) -> Option<Unit> {
    let measure = wanted.dim.without_nouns();
    let is_per_noun = wanted.words.iter().any(|(word, power)| *power < 0 && is_counted(word));
    if measure.is_plain() || measure != dim.without_nouns() || is_per_noun {
        return None;
    }
    let dim = dim.without_counts();
    let mut words: Vec<_> = dim.nouns().map(|(noun, power)| (noun.to_string(), power)).collect();
    words.extend(wanted.words.iter().filter(|(word, _)| !is_counted(word)).cloned());
    Some(Unit { words, factor: wanted.factor, dim })
}

/// The `GB` of a name such as `price per GB`, if it measures `base`.
pub fn unit_after_per(name: &str, base: Base) -> Option<Unit> {
    let wanted = Dim::of(base);
    words(name)
        .skip_while(|word| !is_among(word, "per"))
        .filter_map(shorthand::unit)
        .find(|unit| unit.dim == wanted)
}

/// The unit for a noun that is counted, such as `users`.
pub fn counted(noun: &str) -> Unit {
    let one = singular(noun);
    Unit { words: vec![(one.clone(), 1)], factor: 1.0, dim: Dim::of(Base::Thing(one.into())) }
}

/// Whether a word is a noun that is counted, and not a unit.
pub fn is_counted(word: &str) -> bool {
    unit(word).is_none()
}

/// Whether a unit of time is written in full, so that it has a plural: days, but not ms.
pub fn is_long_time(word: &str) -> bool {
    ["day", "week", "month", "year", "hour", "minute", "second"]
        .iter()
        .any(|known| word.ends_with(known))
}

/// The factor that a word means, as in `300 M` and `2 billion`.
pub fn scale(word: &str) -> Option<f64> {
    if is_among(word, "% percent pct") {
        Some(quantity::Unit::PERCENT.factor())
    } else {
        quantity::magnitude(word)
    }
}

/// Whether no line may have this name. Other spellings of a unit, such as `days` and `rps`, may be
/// names, so that a newly known one breaks no sheet.
pub fn is_reserved(word: &str) -> bool {
    const WORDS: &str = "ns µs ms s sec second min minute h hr hour d day week month yr year byte \
                         KB K M G T thousand million billion trillion";
    let is_data_symbol = |unit: Unit| {
        unit.dim == Dim::of(Base::Data) && unit.words.iter().all(|(symbol, _)| symbol == word)
    };
    WORDS.split(' ').any(|known| known == word) || unit(word).is_some_and(is_data_symbol)
}

/// For an ambiguous unit such as `m`, returns a hint on what to write instead.
pub fn unclear(word: &str) -> Option<&'static str> {
    match word {
        "m" => Some("“m” may be minutes, months or a million: write min, month or M"),
        "mB" => Some("“m” is a thousandth: write MB, Mbit or MiB"),
        "mil" => Some("“mil” may be a thousand or a million: write k or M"),
        "Mo" => Some("months are written out: write month"),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn decimal_and_binary_bits_and_bytes() {
        for (word, bytes) in [
            ("kB", 1e3),
            ("KB", 1e3),
            ("KiB", 1024.0),
            ("MB", 1e6),
            ("MiB", 1_048_576.0),
            ("GB", 1e9),
            ("TB", 1e12),
            ("PB", 1e15),
            ("bit", 0.125),
            ("Mb", 125_000.0),
            ("Gbit", 1.25e8),
            ("bytes", 1.0),
            ("megabytes", 1e6),
            ("gibibyte", 1_073_741_824.0),
            ("kilobits", 125.0),
        ] {
            let unit = unit(word).unwrap();
            assert_eq!((unit.factor, unit.dim), (bytes, Dim::of(Base::Data)), "{word}");
        }
        let network = unit("Gbps").unwrap();
        assert_eq!(network.factor, 1.25e8);
        assert_eq!(network.dim, Dim::of(Base::Data).over(&Dim::of(Base::Time)));
        assert_eq!(unit("KiB").unwrap().words[0].0, "KiB");
        assert_eq!(unit("KB").unwrap().words[0].0, "kB");
    }

    #[test]
    fn times() {
        assert_eq!(unit("days").unwrap().factor, 86_400.0);
        assert_eq!(unit("year").unwrap().factor, 31_536_000.0);
        assert_eq!(unit("month").unwrap().factor, 2_628_000.0);
        assert_eq!(unit("ms").unwrap().factor, 1e-3);
        assert_eq!(unit("user"), None);
        assert_eq!(unit(""), None);
    }
}
