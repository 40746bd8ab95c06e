//! Formats numbers for texts, links and files.

use sim::decimal::{trimmed, with_thousands_separators};

const MOST_DECIMALS: u32 = 9;

/// At least three digits, and all before the point: “0.0125”, “33.3”, “1,200”.
pub fn shown(value: f64) -> String {
    with_digits(value, 3)
}

/// Formats a value with this many significant digits, but never rounds its whole part.
fn with_digits(value: f64, digits: u8) -> String {
    let decimals = (f64::from(digits) - 1.0 - libm::log10(value.abs()).floor()) as u32;
    with_thousands_separators(&trimmed(value, decimals.min(MOST_DECIMALS)))
}

/// For links and files: “1200.125”.
pub fn exact(value: f64) -> String {
    trimmed(value, MOST_DECIMALS)
}

/// At least six digits, and no comma that could be taken for a decimal one: “462.963”, “1700”, “86
/// 400”.
pub(crate) fn unambiguous(value: f64) -> String {
    const SMALLEST_GROUPED: f64 = 10_000.0;
    with_digits(value, 6).replace(',', if value.abs() < SMALLEST_GROUPED { "" } else { "\u{202f}" })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_is_shown_with_three_digits() {
        assert_eq!([0.0, 0.012_54, 33.333, 1_234.6].map(shown), ["0", "0.0125", "33.3", "1,235"]);
    }
}
