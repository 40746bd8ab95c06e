//! Durations as people and tools write them: `12.5`, `264us`, `0.3 ms`, `1,200 ms`, `1m2.5s`.

use quantity::{Notation, Number, Separators, Unit};
use sim::MS;
use sim::latency::MAX;

const NOTATION: Notation = Notation::printed(&[("m M", Unit::MINUTE)]);

/// The size of a time unit in µs, such as 1,000 for `ms`.
pub fn unit(name: &str) -> Option<f64> {
    size_us(NOTATION.unit(name.trim())?)
}

/// Units beyond an hour do not count: in a log, `day` names a date, and `3d` is an id.
fn size_us(unit: Unit) -> Option<f64> {
    unit.convert(1.0, Unit::MICROSECOND).filter(|_| unit.factor() <= Unit::HOUR.factor())
}

/// Reads a number with a decimal point or comma, and with or without thousands separators.
pub fn number(text: &str) -> Option<f64> {
    Some(Number::parse(text, Separators::Printed).ok()?.value)
}

/// Reads a duration. Returns it in µs, and whether its unit was given; if not, the unit is
/// `default`.
pub fn read(text: &str, default: f64) -> Option<(f64, bool)> {
    readings(text, default, Separators::Printed).map(|(micros, has_unit)| (micros.value, has_unit))
}

/// Like `read`, with both readings of a number such as `1,200`.
pub(crate) fn readings(text: &str, default: f64, separators: Separators) -> Option<(Number, bool)> {
    let text = text.trim().trim_start_matches(['<', '~', '≈', '=']);
    let duration = NOTATION.with_separators(separators).parse(text).ok()?;
    let unit_us = duration.unit.map_or(Some(default), size_us)?;
    Some((duration.number.map(|value| value * unit_us), duration.unit.is_some()))
}

/// Rounds a duration to whole µs; `None` if it is negative or longer than an hour.
pub fn micros(duration: f64) -> Option<u32> {
    (0.0..=MAX as f64).contains(&duration).then_some((duration + 0.5) as u32)
}

/// Finds all durations with a unit in a text, such as `time=0.412 ms`.
pub fn within(text: &str) -> Vec<f64> {
    let cut = |c: char| c.is_whitespace() || "=<>()[]{}\"':;|".contains(c);
    let words: Vec<&str> = text.split(cut).filter(|word| !word.is_empty()).collect();
    let mut found = Vec::new();
    for (i, word) in words.iter().enumerate() {
        let word = word.trim_end_matches([',', '.']);
        let next = words.get(i + 1).map_or("", |next| next.trim_end_matches([',', '.']));
        match read(word, 0.0) {
            Some((value, true)) => found.push(value),
            Some((_, false)) if unit(next).is_some() => {
                found.extend(read(&format!("{word} {next}"), 0.0).map(|found| found.0));
            }
            _ => {}
        }
    }
    found
}

/// The number of µs in a millisecond.
pub const MILLISECOND: f64 = MS as f64;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_as_tools_write_them() {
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
            let found = read(text, MILLISECOND).map(|found| found.0);
            assert!(found.is_some_and(|found| (found - micros).abs() < 1e-6), "{text}: {found:?}");
        }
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
        assert_eq!(within("64 bytes from 10.0.0.2: icmp_seq=1 ttl=64 time=0.412 ms"), [412.0]);
        assert_eq!(within("GET /a 200 3.2ms, 12 kB"), [3_200.0]);
        assert!(within("no 5 answer").is_empty());
    }
}
