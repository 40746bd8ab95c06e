//! Formats the numbers in charts, with about three significant digits.

use sim::decimal::{fixed, trimmed, with_thousands_separators};

/// Formats a number with fewer decimals the larger it is: 1,234 · 171 · 16.8 · 1.34 · 0.033.
pub fn figure(value: f64) -> String {
    if !value.is_finite() {
        return "no value".to_string();
    }
    // The thresholds lie just below the powers of ten, where rounding begins to reach them.
    let is_whole = value == value.trunc();
    let decimals = match value.abs() {
        1e15.. => return scientific(value),
        magnitude if magnitude >= 99.95 || is_whole => 0,
        9.995.. => 1,
        0.9995.. => 2,
        0.09995.. => 3,
        0.001.. => 4,
        _ => return scientific(value),
    };
    with_thousands_separators(&trimmed(value, decimals))
}

/// Formats a number as `1.2e15`. Using `{:e}` would add more to the WebAssembly binary than this
/// whole file.
fn scientific(value: f64) -> String {
    let exponent = libm::log10(value.abs()).floor();
    // The number is scaled in two steps, because the power of ten for the smallest numbers would
    // overflow.
    let half = (exponent / 2.0).trunc();
    let mantissa = value / libm::pow(10.0, half) / libm::pow(10.0, exponent - half);
    format!("{}e{}", with_thousands_separators(&fixed(mantissa, 1)), exponent as i32)
}

/// The divisor and suffix for abbreviating a value, such as 1,000 and "k".
fn divisor_and_suffix(value: f64) -> (f64, &'static str) {
    match value.abs() {
        999.5..999.5e3 => (1e3, "k"),
        999.5e3..999.5e6 => (1e6, "M"),
        999.5e6..999.5e9 => (1e9, "G"),
        _ => (1.0, ""),
    }
}

/// Formats a number with a magnitude suffix: 12.5k · 4M.
pub(super) fn abbreviated(value: f64) -> String {
    let (divisor, suffix) = divisor_and_suffix(value);
    figure(value / divisor) + suffix
}

/// Abbreviates a number, keeping one decimal only if the scaled value is below 10: 1.2k · 17k · 4M.
pub(super) fn brief(value: f64) -> String {
    let (divisor, suffix) = divisor_and_suffix(value);
    if suffix.is_empty() {
        return figure(value);
    }
    let scaled = value / divisor;
    let decimals = if scaled.abs() < 9.95 { 1 } else { 0 };
    format!("{}{suffix}", fixed(scaled, decimals).trim_end_matches(".0"))
}

/// A formatted number with its unit: `12%`, but `12 keys`.
pub(super) fn with_unit(number: &str, unit: &str) -> String {
    match unit {
        "" | "%" | "×" => format!("{number}{unit}"),
        _ => format!("{number} {unit}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn larger_numbers_have_fewer_decimals() {
        for (value, expected) in [
            (0.0, "0"),
            (3.0, "3"),
            (171.0, "171"),
            (16.78, "16.8"),
            (1.337, "1.34"),
            (0.2189, "0.219"),
            (0.0331, "0.0331"),
            (1234.4, "1,234"),
            (100_000.0, "100,000"),
            (-5.25, "−5.25"),
            (-1234567.0, "−1,234,567"),
            (1e-7, "1.0e-7"),
            (3e20, "3.0e20"),
            (999.9, "1,000"),
            (9.999, "10"),
            (f64::NAN, "no value"),
        ] {
            assert_eq!(figure(value), expected);
        }
    }

    #[test]
    fn large_numbers_are_abbreviated_with_a_suffix() {
        assert_eq!([950.0, 12_500.0, 1.25e6].map(abbreviated), ["950", "12.5k", "1.25M"]);

        let values = [950.0, 1234.0, 16_667.0, 3_950_000.0, 2e9, 999_999.0];
        assert_eq!(values.map(brief), ["950", "1.2k", "17k", "4M", "2G", "1M"]);
    }
}
