//! Reads durations as people and tools write them: `12.5`, `264us`, `0.3 ms`, `1,200 ms`, `1m2.5s`.
//!
//! Durations, and the sizes of units, are numbers of microseconds (µs).

use quantity::{Notation, Number, Separators, Unit};
use sim::MS;

/// The number of µs in a millisecond.
pub const MILLISECOND: f64 = MS as f64;
/// The usual names of units, and `m` or `M` for a minute.
const NOTATION: Notation = Notation::printed(&[("m M", Unit::MINUTE)]);

/// The size of a time unit in µs, such as 1,000 for `ms`.
pub fn unit(name: &str) -> Option<f64> {
    size_us(NOTATION.unit(name.trim())?)
}

/// Units beyond an hour do not count: in a log, `day` names a date, and `3d` is an id.
fn size_us(unit: Unit) -> Option<f64> {
    if unit.factor() <= Unit::HOUR.factor() { unit.convert(1.0, Unit::MICROSECOND) } else { None }
}

/// Reads a number with a decimal point or comma, and with or without thousands separators.
pub fn number(text: &str) -> Option<f64> {
    Some(Number::parse(text, Separators::Printed).ok()?.value)
}

/// Reads a duration. Returns it in µs, and whether the text has a unit. A bare number is multiplied
/// by `default_unit_us`.
pub fn read(text: &str, default_unit_us: f64) -> Option<(f64, bool)> {
    let (micros, has_unit) = readings(text, default_unit_us, Separators::Printed)?;
    Some((micros.value, has_unit))
}

/// Like `read`, but keeps both readings of a number such as `1,200`, whose comma may separate
/// thousands or decimals.
pub(crate) fn readings(
    text: &str,
    default_unit_us: f64,
    separators: Separators,
) -> Option<(Number, bool)> {
    let text = text.trim().trim_start_matches(['<', '~', '≈', '=']);
    let duration = NOTATION.with_separators(separators).parse(text).ok()?;
    let unit_us = match duration.unit {
        Some(unit) => size_us(unit)?,
        None => default_unit_us,
    };
    Some((duration.number.map(|value| value * unit_us), duration.unit.is_some()))
}

/// Reads a duration in µs, or a bare number as it is.
pub(crate) fn value(text: &str) -> Option<f64> {
    let (micros, _) = read(text, 1.0)?;
    Some(micros)
}

/// Whether a text is a duration or a bare number.
pub(crate) fn is_number_or_duration(text: &str) -> bool {
    value(text).is_some()
}

/// Whether a text is a duration with a unit.
pub(crate) fn has_unit(text: &str) -> bool {
    read(text, 1.0).is_some_and(|(_, has_unit)| has_unit)
}

/// Rounds a duration to whole µs. Returns `None` if it is negative or longer than an hour.
pub fn micros(duration_us: f64) -> Option<u32> {
    let is_in_range = (0.0..=sim::latency::MAX as f64).contains(&duration_us);
    is_in_range.then_some((duration_us + 0.5) as u32)
}

/// Finds all durations with a unit in a text, such as `time=0.412 ms`, and returns them in µs.
pub fn within(text: &str) -> Vec<f64> {
    const PUNCTUATION: [char; 2] = [',', '.'];
    let ends_word = |letter: char| letter.is_whitespace() || "=<>()[]{}\"':;|".contains(letter);
    let words: Vec<&str> = text.split(ends_word).filter(|word| !word.is_empty()).collect();

    let mut durations = Vec::new();
    for (index, word) in words.iter().enumerate() {
        let word = word.trim_end_matches(PUNCTUATION);
        let Some((micros, has_unit)) = read(word, 0.0) else { continue };
        if has_unit {
            durations.push(micros);
            continue;
        }

        // The unit of a bare number may be the next word.
        let next_word = words.get(index + 1).map_or("", |next| next.trim_end_matches(PUNCTUATION));
        if unit(next_word).is_some()
            && let Some((micros, _)) = read(&format!("{word} {next_word}"), 0.0)
        {
            durations.push(micros);
        }
    }
    durations
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_are_read_as_tools_write_them() {
        for (text, micros) in [
            ("12.5", 12_500.0),
            ("264us", 264.0),
            ("264 µs", 264.0),
            ("264μs", 264.0),
            ("0.3 ms", 300.0),
            ("0,3 ms", 300.0),
            ("1.2s", 1_200_000.0),
            ("1,200 ms", 1_200_000.0),
            ("1,200.5 ms", 1_200_500.0),
            ("1.200,5 ms", 1_200_500.0),
            ("12,345,678 ns", 12_345.678),
            ("<1ms", 1_000.0),
            ("1m2.5s", 62_500_000.0),
            ("3 Seconds", 3_000_000.0),
            ("-2", -2_000.0),
        ] {
            let (found, _) = read(text, MILLISECOND).expect(text);
            assert!((found - micros).abs() < 1e-6, "{text}: {found}");
        }
    }

    #[test]
    fn other_texts_are_no_durations() {
        for text in [
            "",
            "fast",
            "ms",
            "3 apples",
            "1,2,3",
            "1,20,300",
            "3 ms 4 ms",
            "10.0.0.1",
            "12:30",
            "0x10",
            "5%",
        ] {
            assert_eq!(read(text, MILLISECOND), None, "{text}");
        }
    }

    #[test]
    fn only_numbers_with_a_unit_of_time_are_found_within_a_line() {
        assert_eq!(within("64 bytes from 10.0.0.2: icmp_seq=1 ttl=64 time=0.412 ms"), [412.0]);
        assert_eq!(within("GET /a 200 3.2ms, 12 kB"), [3_200.0]);
        assert!(within("no 5 answer").is_empty());
    }
}
