//! Virtual time: whole microseconds since the run began.

/// A point in virtual time, or a duration, in microseconds.
pub type Micros = u64;

pub const MS: Micros = 1_000;
pub const SECOND: Micros = 1_000_000;
/// The longest duration of a run: one day of virtual time.
pub const MAX: Micros = 86_400 * SECOND;

/// Formats a time in seconds for a URL, with up to six decimals and no trailing zeros.
pub fn seconds(at: Micros) -> String {
    let whole = at / SECOND;
    let rest = at % SECOND;
    if rest == 0 {
        return whole.to_string();
    }
    format!("{whole}.{rest:06}").trim_end_matches('0').to_string()
}

/// Formats a time with its unit, in the syntax of user input: `1ms`, `2.5s`.
pub fn with_unit(at: Micros) -> String {
    let is_whole_ms_below_a_second = at < SECOND && at > 0 && at.is_multiple_of(MS);
    if is_whole_ms_below_a_second { format!("{}ms", at / MS) } else { format!("{}s", seconds(at)) }
}

/// Formats a time for display, with one decimal. `pace`, the virtual time per real second, selects
/// seconds or milliseconds. From a minute on, it is always in seconds.
pub fn label(at: Micros, pace: Micros) -> String {
    let is_in_ms = counts_in_ms(pace) && at < 60 * SECOND;
    let (unit, symbol) = if is_in_ms { (MS, "ms") } else { (SECOND, "s") };

    let tenth = unit / 10;
    let rounded_tenths = (at + tenth / 2) / tenth;
    format!("{}.{} {symbol}", rounded_tenths / 10, rounded_tenths % 10)
}

/// Whether times are shown and entered in milliseconds at this `pace` (virtual time per real
/// second).
pub fn counts_in_ms(pace: Micros) -> bool {
    pace < 200 * MS
}

/// Converts a setting's value from milliseconds to microseconds. Negative values become 0.
pub fn ms(value: i64) -> Micros {
    value.max(0) as Micros * MS
}

/// Reads `12`, `12.4`, `12.4s` or `12.4ms`, from 0 to a day; `None` for anything else.
pub fn parse(text: &str) -> Option<Micros> {
    // The last allowed decimal is one microsecond.
    let (number, unit, max_decimals) = match text.strip_suffix("ms") {
        Some(number) => (number, MS, 3),
        None => (text.strip_suffix('s').unwrap_or(text), SECOND, 6),
    };
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    let is_whole_valid = !whole.is_empty() && has_only_digits(whole, 9);
    if !is_whole_valid || !has_only_digits(fraction, max_decimals) {
        return None;
    }

    let mut micros = whole.parse::<Micros>().ok()?.checked_mul(unit)?;
    if !fraction.is_empty() {
        let fraction_in_micros = format!("{fraction:0<max_decimals$}");
        micros += fraction_in_micros.parse::<Micros>().ok()?;
    }
    (micros <= MAX).then_some(micros)
}

fn has_only_digits(text: &str, max_digits: usize) -> bool {
    text.len() <= max_digits && text.bytes().all(|byte| byte.is_ascii_digit())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_what_it_formats() {
        for at in [0, 1, 999_999, SECOND, 12_400_000, MAX] {
            assert_eq!(parse(&seconds(at)), Some(at));
        }
    }

    #[test]
    fn parses_seconds_and_milliseconds() {
        assert_eq!(parse("12ms"), Some(12_000));
        assert_eq!(parse("0.25ms"), Some(250));
        assert_eq!(parse("86400000ms"), Some(MAX));
        assert_eq!(parse("1.5"), Some(1_500_000));
        assert_eq!(parse("1."), Some(SECOND));
    }

    #[test]
    fn rejects_times_that_are_malformed_too_precise_or_too_long() {
        let in_seconds =
            ["", "s", "-1", "1e3", ".5", "1.2.3", "999999999999", "1.1234567", "NaN", "86401"];
        let in_ms = ["ms", "1.2345ms", "86400001ms", "1mss", "1sms", "-1ms"];
        for text in in_seconds.into_iter().chain(in_ms) {
            assert_eq!(parse(text), None, "{text}");
        }
    }

    #[test]
    fn the_pace_selects_the_unit_of_a_label() {
        assert_eq!(label(12_340, 10 * MS), "12.3 ms");
        assert_eq!(label(12_400_000, SECOND), "12.4 s");
    }
}
