//! Numbers, sizes, times and lists in words, for pictures, captions and messages.
//!
//! A line never breaks between a number and its unit. A function whose name ends in `_number`
//! leaves the unit out, for a `Readout` or a sentence that writes it separately.

use sim::decimal::{fixed, grouped, trimmed, with_thousands_separators};
use sim::{MS, Micros, SECOND};
use std::ops::RangeInclusive;

/// An integer of any type: “12,000”.
pub fn number(value: impl TryInto<i64>) -> String {
    grouped(value.try_into().unwrap_or(i64::MAX))
}

/// A rate or a factor, with a decimal only where it matters: “2.5”, “3”, “1,200”.
pub fn quantity(value: f64) -> String {
    let decimals = if value < 100.0 { 1 } else { 0 };
    with_thousands_separators(&trimmed(value, decimals))
}

/// A number in a few letters: “950”, “17k”, “1.2M”.
pub fn abbreviated(value: impl Into<f64>) -> String {
    let (value, letter) = in_thousands(value.into(), &["", "k", "M", "G"]);
    let decimals = if value < 10.0 { 1 } else { 0 };
    trimmed(value, decimals) + letter
}

/// Divides a value by 1,000 until it is below that, and picks its unit from a list that starts with
/// the smallest.
fn in_thousands(mut value: f64, mut units: &[&'static str]) -> (f64, &'static str) {
    // From 999.5, a value would be rounded to “1,000”.
    while let [_, larger @ ..] = units
        && !larger.is_empty()
        && value >= 999.5
    {
        value /= 1e3;
        units = larger;
    }
    (value, units.first().unwrap_or(&""))
}

/// A number with its noun: “1 key”, “2,000 keys”.
pub fn count(n: impl TryInto<i64>, what: &str) -> String {
    with_noun(number(n), what)
}

fn with_noun(number: String, noun: &str) -> String {
    let plural = if number == "1" { "" } else { "s" };
    format!("{number} {noun}{plural}")
}

/// “1 entry”, “2,000 entries”.
pub fn entries(n: u64) -> String {
    number(n) + if n == 1 { " entry" } else { " entries" }
}

/// A share from 0 to 1, with a decimal only where it has one, or two below 1%: “3%”, “12.5%”,
/// “0.25%”.
pub fn percent(share: f64) -> String {
    let decimals = if share.abs() < 0.01 { 2 } else { 1 };
    trimmed(100.0 * share, decimals) + "%"
}

/// A share or a load without decimals, rounded as the readouts beside the picture are: “278%”.
pub fn whole_percent(share: impl Into<f64>) -> String {
    with_thousands_separators(&fixed(100.0 * share.into(), 0)) + "%"
}

/// A share in per cent. It keeps its decimals, so that the text keeps its width: “3.0”, “0.25”.
pub fn percent_number(share: f64) -> String {
    let percent = 100.0 * share;
    let decimals = if percent != 0.0 && percent.abs() < 1.0 { 2 } else { 1 };
    fixed(percent, decimals)
}

/// A size in the largest decimal unit that fits: 1,500 bytes are (1.5, "kB").
pub fn in_byte_unit(bytes: f64) -> (f64, &'static str) {
    let smallest = if bytes == 1.0 { "byte" } else { "bytes" };
    in_thousands(bytes, &[smallest, "kB", "MB", "GB", "TB", "PB", "EB"])
}

/// The two parts of [`bytes`], for a `Readout`.
pub fn bytes_and_unit(bytes: u64) -> (String, &'static str) {
    let (value, unit) = in_byte_unit(bytes as f64);
    (quantity(value), unit)
}

/// A size: “1 byte”, “12.5 kB”, “250 MB”.
pub fn bytes(bytes: u64) -> String {
    let (number, unit) = bytes_and_unit(bytes);
    format!("{number}\u{a0}{unit}")
}

/// A time that changes from frame to frame. It keeps its decimal, so that the text keeps its width:
/// “2.0 s”.
pub fn seconds(time: Micros) -> String {
    let decimals = if time < 100 * SECOND { 1 } else { 0 };
    with_thousands_separators(&fixed(time as f64 / SECOND as f64, decimals)) + "\u{a0}s"
}

/// A time in whole milliseconds, rounded as the readouts beside the picture are: “1,250 ms”.
pub fn milliseconds(time: Micros) -> String {
    with_thousands_separators(&fixed(time as f64 / MS as f64, 0)) + "\u{a0}ms"
}

/// A time in milliseconds with one decimal: “12.5”.
pub fn milliseconds_number(time: Micros) -> String {
    fixed(time as f64 / MS as f64, 1)
}

/// A fixed length of time, such as a timeout: “2 s”, “0.25 s”, “20 ms”.
pub fn duration(length: Micros) -> String {
    if length < 100 * MS {
        trimmed(length as f64 / MS as f64, 1) + "\u{a0}ms"
    } else {
        trimmed(length as f64 / SECOND as f64, 2) + "\u{a0}s"
    }
}

/// The length of a time from pasted data, in the unit that fits: “250 µs”, “1,952 ms”, “12.5 s”.
/// Its space is an ordinary one, because such reports are also printed in a terminal.
pub fn measured_time(micros: f64) -> String {
    match micros.abs() {
        micros if micros < 1e3 => quantity(micros) + " µs",
        micros if micros < 1e7 => quantity(micros / 1e3) + " ms",
        micros => quantity(micros / 1e6) + " s",
    }
}

/// “a”, “a and b”, “a, b and c”.
pub fn listed(items: &[impl AsRef<str>]) -> String {
    let mut text = String::new();
    for (index, item) in items.iter().enumerate() {
        if index > 0 {
            text += if index + 1 == items.len() { " and " } else { ", " };
        }
        text += item.as_ref();
    }
    text
}

/// A text in at most this many characters, the last of which is “…” if some are left out.
pub fn shortened(text: &str, most: usize) -> String {
    let fits = text.chars().nth(most).is_none();
    if fits {
        return text.into();
    }
    text.chars().take(most.saturating_sub(1)).chain(['…']).collect()
}

/// A text with its first letter in upper case.
pub fn capitalised(text: &str) -> String {
    let mut letters = text.chars();
    let Some(first) = letters.next() else { return String::new() };
    format!("{}{}", first.to_ascii_uppercase(), letters.as_str())
}

/// The error message for an out-of-range id, such as server 9 when there are only 5. Includes the
/// valid range.
pub fn no_such(what: &str, number: u32, count: usize) -> String {
    match count {
        0 => {
            format!("this simulation has no {what}s, so the action cannot be used here; remove it")
        }
        1 => format!("there is no {what} {number}, only {what} 1"),
        _ => format!("there is no {what} {number}: the {what}s are numbered 1 to {count}"),
    }
}

/// Checks that an action's argument is in `range`. `what` is the argument's name and unit, for the
/// error message.
pub fn within(value: u32, range: RangeInclusive<u32>, what: &str) -> Result<u32, String> {
    if range.contains(&value) {
        Ok(value)
    } else {
        Err(format!("{what} must be from {} to {}, not {value}", range.start(), range.end()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_takes_the_unit_that_fits() {
        let sizes =
            [0, 1, 999, 12_460, 999_499, 999_500].map(|size| bytes(size).replace('\u{a0}', "_"));
        assert_eq!(sizes, ["0_bytes", "1_byte", "999_bytes", "12.5_kB", "999_kB", "1_MB"]);
        assert_eq!(
            [950.0, 17_400.0, 1.24e6, 2e12].map(abbreviated),
            ["950", "17k", "1.2M", "2000G"]
        );
        assert_eq!([-250.0, 1.952e6, 12.5e6].map(measured_time), ["250 µs", "1,952 ms", "12.5 s"]);
    }

    #[test]
    fn shares_have_more_decimals_below_one_per_cent() {
        assert_eq!([0.03, 0.125, 0.0025].map(percent), ["3%", "12.5%", "0.25%"]);
        assert_eq!([0.0, 0.03, 0.0025].map(percent_number), ["0.0", "3.0", "0.25"]);
        assert_eq!([0.004, 12.0].map(whole_percent), ["0%", "1,200%"]);
    }

    #[test]
    fn counts_and_lists_read_as_english() {
        assert_eq!(
            [count(1, "key"), count(2_000u64, "key"), entries(1)],
            ["1 key", "2,000 keys", "1 entry"]
        );
        assert_eq!(
            [0, 1, 2, 3].map(|n| listed(&["a", "b", "c"][..n])),
            ["", "a", "a and b", "a, b and c"]
        );
        assert_eq!([0, 3, 4].map(|most| shortened("äbcd", most)), ["…", "äb…", "äbcd"]);
    }
}
