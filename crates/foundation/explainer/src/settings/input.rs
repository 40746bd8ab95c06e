//! Reads the value of a numeric setting from a field or a link. A value is accepted only if it
//! needs no rounding, no clamping and no guess.

use super::SettingSpec;
use super::measure::{Amount, AmountParser};
use quantity::{Dimension, Unit};
use sim::decimal;

/// A value that the reader may have meant.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Suggestion {
    pub value: i64,
    /// Such as “300000 ms, which is 300 s”.
    pub label: String,
}

/// What a field does with a text.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Interpretation {
    /// `None` if the setting stays as it is.
    pub value: Option<i64>,
    /// How the text was read, or why it was not. Empty if that is obvious.
    pub message: String,
    pub suggestions: Vec<Suggestion>,
}

/// Each number is in the setting's unit.
enum Outcome {
    Exact(i64),
    OutOfRange(i64),
    Fraction(f64),
    Ambiguous,
    /// With the cause, which may be empty.
    Unreadable(String),
}

/// The units in which configuration files give bare numbers, such as Kafka's
/// `max.poll.interval.ms`.
const CONFIGURATION_UNITS: [(&str, Unit); 3] =
    [("ms", Unit::MILLISECOND), ("s", Unit::SECOND), ("bytes", Unit::BYTE)];
const SHOWN_DECIMALS: u32 = 6;

impl SettingSpec {
    /// Reads what was typed into the field of a numeric setting.
    pub fn typed(&self, text: &str) -> Interpretation {
        let text = text.trim();
        let (outcome, mut suggestions) = self.interpret(text);
        let mut message = self.describe(&outcome, text);
        let mut value = None;
        match outcome {
            Outcome::Exact(exact) => {
                value = Some(exact);
                suggestions.retain(|other| other.value != exact);
                let number = text.strip_suffix(self.unit()).unwrap_or(text).trim_end();
                if number == exact.to_string() || number == crate::grouped(exact) {
                    message.clear();
                    suggestions.clear();
                }
            }
            Outcome::OutOfRange(number) => {
                self.suggest(&mut suggestions, self.clamp(number) as f64, "")
            }
            Outcome::Fraction(number) => {
                for neighbour in [number.floor(), number.ceil()] {
                    self.suggest(&mut suggestions, self.clamp(neighbour as i64) as f64, "");
                }
            }
            Outcome::Ambiguous | Outcome::Unreadable(_) => {}
        }
        Interpretation { value, message, suggestions }
    }

    /// A link cannot ask, so its message lists the other readings.
    pub(crate) fn read_number(&self, text: &str) -> Result<i64, (Option<i64>, String)> {
        let text = text.trim();
        let (outcome, suggestions) = self.interpret(text);
        let nearest = match outcome {
            Outcome::Exact(value) => return Ok(value),
            Outcome::OutOfRange(number) => Some(self.clamp(number)),
            _ => None,
        };
        let mut message = self.describe(&outcome, text);
        if let Some(nearest) = nearest {
            message += &format!(", so it is set to {nearest}");
        }
        for Suggestion { value, label } in suggestions {
            message += &format!("; for {label}, write {}={value}", self.key);
        }
        Err((nearest, message))
    }

    /// Names the range, if the text is a number outside it. Unlike `read`, it does not say which
    /// value is used instead.
    pub(crate) fn range_error(&self, text: &str) -> Option<String> {
        let Err((Some(_), _)) = self.read(text) else { return None };
        let text = text.trim();
        Some(self.describe(&self.interpret(text).0, text))
    }

    /// The outcome, and all plausible readings that the setting can take.
    fn interpret(&self, text: &str) -> (Outcome, Vec<Suggestion>) {
        let mut readings = Vec::new();
        // The page's own links have plain integers.
        if let Some(value) = text.parse().ok().filter(|value| self.clamp(*value) == *value) {
            return (Outcome::Exact(value), readings);
        }
        let parser = AmountParser::of(self);
        let amount = match parser.parse(text) {
            Ok(amount) if amount.number.value.abs() < i64::MAX as f64 => amount,
            other => return (Outcome::Unreadable(other.err().unwrap_or_default()), readings),
        };
        let number = amount.number.value;
        self.suggest(&mut readings, number, "");
        if let Some(word) = amount.unknown_word {
            let cause = format!("“{}” is not a unit of this setting", link::shorten(word));
            return (Outcome::Unreadable(cause), readings);
        }
        let rival = rival_reading(&parser, &amount, text).filter(|rival| *rival != number);
        for other in [rival, amount.number.alternative].into_iter().flatten() {
            self.suggest(&mut readings, other, "");
        }
        let outcome = match quantity::whole(number) {
            Some(value) if self.clamp(value) != value => Outcome::OutOfRange(value),
            Some(_) if rival.is_some_and(|rival| self.exactly(rival).is_some()) => {
                Outcome::Ambiguous
            }
            Some(value) if looks_like_thousands(text, value) => Outcome::Ambiguous,
            Some(value) => return (Outcome::Exact(value), readings),
            // A count has no decimals, so `2.500` has only one reading.
            None => match amount.number.alternative.and_then(|thousands| self.exactly(thousands)) {
                Some(count) if parser.unit == Unit::ONE && !parser.is_hundredths() => {
                    Outcome::Exact(count)
                }
                _ => Outcome::Fraction(number),
            },
        };
        if amount.unit.is_none() {
            for (name, unit) in CONFIGURATION_UNITS {
                if let Some(converted) =
                    unit.convert(number, parser.unit).filter(|_| parser.unit != Unit::BIT)
                {
                    self.suggest(
                        &mut readings,
                        converted,
                        &format!("{} {name}, which is ", link::shorten(text)),
                    );
                }
            }
        }
        (outcome, readings)
    }

    /// The number as a value of this setting, if it is whole and in range.
    fn exactly(&self, number: f64) -> Option<i64> {
        quantity::whole(number).filter(|value| self.clamp(*value) == *value)
    }

    /// Adds the number, if it is valid and new.
    fn suggest(&self, suggestions: &mut Vec<Suggestion>, number: f64, introduction: &str) {
        if let Some(value) =
            self.exactly(number).filter(|value| suggestions.iter().all(|it| it.value != *value))
        {
            suggestions
                .push(Suggestion { value, label: [introduction, &self.show(value)].concat() });
        }
    }

    fn describe(&self, outcome: &Outcome, text: &str) -> String {
        let (min, max) = self.range();
        let of_unit = match self.unit() {
            "s" => " of seconds",
            "ms" => " of milliseconds",
            _ => "",
        };
        let advice = format!("write a whole number{of_unit} from {min} to {max}");
        let is_plain = decimal::parse(text).is_some();
        match outcome {
            Outcome::Exact(value) => format!("read as {}", self.show(*value)),
            Outcome::OutOfRange(_) if is_plain => format!("this must be from {min} to {max}"),
            Outcome::OutOfRange(value) => {
                format!("this is {}, but must be from {min} to {max}", self.show(*value))
            }
            Outcome::Fraction(number) if !is_plain => {
                format!(
                    "this is {}; {advice}",
                    self.with_unit(&decimal::trimmed(*number, SHOWN_DECIMALS))
                )
            }
            Outcome::Ambiguous => "this can be read in two ways".into(),
            Outcome::Unreadable(cause) if !cause.is_empty() => format!("{cause}; {advice}"),
            Outcome::Fraction(_) | Outcome::Unreadable(_) => advice,
        }
    }
}

/// `5.000` is hardly meant as 5, and `100,00` or `12,0000` has probably lost or gained a zero.
fn looks_like_thousands(text: &str, value: i64) -> bool {
    let decimals = text.strip_prefix(&value.to_string()).unwrap_or_default();
    let is_scaled = decimals.trim_start_matches([',', '0']).contains(char::is_alphabetic);
    value != 0 && (decimals.starts_with(".000") || (decimals.starts_with(",00") && !is_scaled))
}

/// A reading that is as plausible as the literal one. `1,000` has none, because the page writes
/// thousands that way.
fn rival_reading(parser: &AmountParser, amount: &Amount, text: &str) -> Option<f64> {
    let number = amount.number.value;
    let is_bare_decimal = amount.unit.is_none() && text.contains(['.', ',']);
    if is_bare_decimal
        && (parser.is_hundredths() || (parser.unit == Unit::PERCENT && number <= 1.0))
    {
        return Some(number * 100.0);
    }
    match parser.unit.dimension {
        // Minutes, not millions.
        Dimension::TIME if text.ends_with('M') => Unit::MINUTE.convert(number / 1e6, parser.unit),
        // Bytes, not bits.
        Dimension::DATA if ["Kb", "Mb", "Gb", "Tb"].iter().any(|unit| text.ends_with(unit)) => {
            Some(number * 8.0)
        }
        _ => amount.number.alternative.filter(|_| text.contains('.')),
    }
}

#[cfg(test)]
mod tests {
    use crate::{Kind, Measure, SettingSpec};
    use proptest::prelude::*;

    const fn spec(label: &'static str, max: i64, unit: &'static str) -> SettingSpec {
        SettingSpec { key: "it", label, kind: Kind::log(1, max).with_unit(unit), default: 1 }
    }

    const fn measuring(measure: Measure, spec: SettingSpec) -> SettingSpec {
        SettingSpec { kind: spec.kind.measuring(measure), ..spec }
    }

    const POLL: SettingSpec = spec("max.poll.interval", 3_600, "s");
    const TTL: SettingSpec = spec("Time to live", 86_400_000, "ms");
    const KEYS: SettingSpec = spec("Keys", 5_000_000, "");
    const RATE: SettingSpec = spec("Records produced", 5_000, "/s");
    const WRITES: SettingSpec = spec("Share of writes", 100, "%");
    const DATA: SettingSpec = spec("Data", 1_000_000, "GB");
    const RATIO: SettingSpec = measuring(Measure::Ratio, spec("Reads for each write", 1_000, ""));

    #[test]
    fn fields_and_links_take_units_magnitudes_and_nouns() {
        for (spec, texts, value) in [
            (POLL, "120s|2m|2 Minutes|120,000 ms|1m60s|120.0|~120", 120),
            (TTL, "1.5 h|1,5h|1h 30min|5,400 s|5.4e6", 5_400_000),
            (KEYS, "2.5k|2,500|2 500|2.500|2_500|2.5K keys|2500 entries", 2_500),
            (KEYS, "1M|1m keys|1 million|1.000.000|1e6", 1_000_000),
            (RATE, "30/s|30 rps|30 msg/s|1800r/m|1.8k records per minute", 30),
            (WRITES, "25%|25 percent|25% writes|0.25x", 25),
            (DATA, "2TB|2T|2k|2000gb|2,000 G", 2_000),
            (RATIO, "9:1|90 : 10|9 to 1|9/1|9x|9×|9 reads per write", 9),
            (spec("Bandwidth", 1_000, "Mbit/s"), "80 Mbps|80M|80 Mbit|80mb/s|10 MB/s", 80),
            (
                measuring(Measure::PerMillion, spec("Lost deletes", 1_000_000, "per million")),
                "0.1%|1000 ppm|1k per million",
                1_000,
            ),
            (
                measuring(Measure::PerMinute, spec("Requests a minute", 1_000, "")),
                "2/s|120 rpm|120 requests a minute",
                120,
            ),
            (measuring(Measure::Days, spec("Days between rebuilds", 30, "")), "1w|7 days|168h", 7),
            (spec("Bloom filter", 20, " bits per key"), "8 bits|8 bits/key|1 byte per key", 8),
            (
                measuring(Measure::DailyCount, spec("Requests", 100, "")),
                "24/day|1/h|24 requests a day|24x",
                24,
            ),
            (measuring(Measure::PerSecond, spec("Anfragen", 100, "")), "2/s|120 rpm", 2),
            (spec("Price", 100, "$/TB"), "$20|$20/TB|20 $/TB", 20),
        ] {
            for text in texts.split('|') {
                assert_eq!(
                    (spec.read(text), spec.typed(text).value),
                    (Ok(value), Some(value)),
                    "{text}"
                );
            }
        }
    }

    #[test]
    fn a_field_asks_instead_of_guessing_rounding_or_clamping() {
        for (spec, text, cause, labels) in [
            (POLL, "300000", "from 1 to 3600", "300000 ms, which is 300 s|3,600 s"),
            (POLL, "1500 ms", "this is 1.5 s", "1 s|2 s"),
            (POLL, "2h", "this is 7,200 s", "3,600 s"),
            (POLL, "5 mnutes", "“mnutes”", "5 s"),
            (POLL, "10 MB", "this is a size, but the setting is a time", ""),
            (POLL, "1:30", "“:30”", ""),
            (TTL, "5M", "two ways", "5,000,000 ms|300,000 ms"),
            (KEYS, "1.000", "two ways", "1|1,000"),
            (KEYS, "1,5", "this is 1.5", "1|2"),
            (KEYS, "500%", "a share", ""),
            (KEYS, "3 x 4", "“4”", ""),
            (KEYS, "1,,000", "“,,000”", ""),
            (WRITES, "0.25", "whole number", "25%|1%"),
            (WRITES, "1.0", "two ways", "1%|100%"),
            (WRITES, "25% reads", "“reads”", "25%"),
            (DATA, "800 Gb", "two ways", "100 GB|800 GB"),
            (spec("Days off", 30, ""), "1 week", "the setting is a plain number", ""),
            (RATIO, "5:0", "“:0”", ""),
        ] {
            let read = spec.typed(text);
            assert!(
                read.value.is_none() && read.message.contains(cause) && spec.read(text).is_err(),
                "{text}: {read:?}"
            );
            assert_eq!(
                read.suggestions.iter().map(|it| &*it.label).collect::<Vec<_>>().join("|"),
                labels,
                "{text}"
            );
        }
    }

    #[test]
    fn a_field_says_how_it_read_a_text_unless_that_is_obvious() {
        assert_eq!(
            ["5m", "300", "300s", "3,000 s"].map(|text| POLL.typed(text).message),
            ["read as 300 s", "", "", ""]
        );
    }

    #[test]
    fn a_link_takes_the_nearest_value_and_names_the_other_reading() {
        let message = "this must be from 1 to 3600, so it is set to 3600; for 45000 ms, which is \
                       45 s, write it=45";
        assert_eq!(POLL.read("45000"), Err((Some(3_600), message.into())));
    }

    proptest! {
        #[test]
        fn no_digit_is_dropped(text in "([1-8]{1,3}(|,|\\.| |k|m|s|/s|%|:| to |x|-| keys )){1,3}") {
            for spec in [POLL, TTL, KEYS, RATE, WRITES, DATA, RATIO] {
                let Ok(value) = spec.read(&text) else { continue };
                for (at, _) in text.match_indices(|it: char| it.is_ascii_digit()) {
                    prop_assert_ne!(spec.read(&[&text[..at], "9", &text[at + 1..]].concat()), Ok(value));
                }
            }
        }
    }
}
