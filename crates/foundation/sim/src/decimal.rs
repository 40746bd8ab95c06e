//! Formats and parses decimal numbers, with little code.
//!
//! The standard library's conversions of floats are exact to the last digit, but their tables would
//! be a tenth of the WebAssembly download. For a few decimals, integer arithmetic is enough.

/// The most decimals that [`fixed`] writes.
const MAX_DECIMALS: u32 = 9;

/// The highest power of ten that fits into a `u64`.
const MAX_U64_POWER: u32 = 19;

/// The highest power of ten that an `f64` represents exactly.
const MAX_EXACT_POWER: u32 = 22;

/// Formats a float with a given number of decimals, up to 9. It rounds as `format!("{value:.n$}")`
/// does: to the nearest, ties to even. Values are limited to 2^63.
pub fn fixed(value: f64, decimals: u32) -> String {
    if value.is_nan() {
        return "NaN".to_string();
    }
    let sign = if value.is_sign_negative() { "-" } else { "" };
    if value.is_infinite() {
        return format!("{sign}inf");
    }

    // Count in units of the last decimal: with two decimals, 1.5 is 150 units. Even with nine
    // decimals, the scaled mantissa has only 83 bits, so it fits into 128.
    let decimals = decimals.min(MAX_DECIMALS);
    let units_in_one = u128::from(10u64.pow(decimals));
    let (mantissa, exponent) = mantissa_and_exponent(value);
    let units = times_power_of_two(u128::from(mantissa) * units_in_one, exponent);

    let whole = (units / units_in_one) as u64;
    let fraction = (units % units_in_one) as u64;
    match decimals as usize {
        0 => format!("{sign}{whole}"),
        width => format!("{sign}{whole}.{fraction:0width$}"),
    }
}

/// Splits a finite float into two integers, so that its magnitude is mantissa × 2^exponent.
fn mantissa_and_exponent(value: f64) -> (u64, i32) {
    // IEEE 754 stores a sign bit, 11 bits of the exponent and 52 bits of the fraction.
    const FRACTION_BITS: i32 = 52;
    const EXPONENT_MASK: u64 = 0x7ff;
    const EXPONENT_BIAS: i32 = 1023;
    const IMPLICIT_ONE: u64 = 1 << FRACTION_BITS;

    let bits = value.to_bits();
    let stored_exponent = ((bits >> FRACTION_BITS) & EXPONENT_MASK) as i32;
    let fraction = bits & (IMPLICIT_ONE - 1);

    let is_subnormal = stored_exponent == 0;
    let mantissa = if is_subnormal { fraction } else { fraction | IMPLICIT_ONE };
    (mantissa, stored_exponent.max(1) - EXPONENT_BIAS - FRACTION_BITS)
}

/// Returns `number` × 2^`exponent`, rounded to the nearest integer, ties to even.
fn times_power_of_two(number: u128, exponent: i32) -> u128 {
    // A mantissa has 53 bits, so after a larger shift the whole part would not fit into 64.
    const MAX_EXPONENT: i32 = 11;

    if exponent >= 0 {
        return number << exponent.min(MAX_EXPONENT);
    }
    let shift = exponent.unsigned_abs();
    if shift >= u128::BITS {
        return 0;
    }

    let rounded_down = number >> shift;
    let remainder = number & ((1 << shift) - 1);
    let half = 1 << (shift - 1);
    let is_odd = (rounded_down & 1) == 1;
    if remainder > half || (remainder == half && is_odd) { rounded_down + 1 } else { rounded_down }
}

/// Like [`fixed`], but drops trailing zeros (`1.5`, not `1.500`) and the sign of negative zero.
pub fn trimmed(value: f64, decimals: u32) -> String {
    let padded = fixed(value, decimals);
    let mut text = padded.as_str();
    if text.contains('.') {
        text = text.trim_end_matches('0').trim_end_matches('.');
    }
    if text == "-0" {
        text = "0";
    }
    text.to_string()
}

/// Formats an integer with thousands separators and a typographic minus: `12,345` or `−3`.
pub fn grouped(number: i64) -> String {
    with_thousands_separators(&number.to_string())
}

/// Adds thousands separators and a typographic minus to a formatted number: `-12345.5` becomes
/// `−12,345.5`.
pub fn with_thousands_separators(number: &str) -> String {
    let (sign, magnitude) = match number.strip_prefix('-') {
        Some(magnitude) => ("−", magnitude),
        None => ("", number),
    };
    let whole_digits = magnitude.find('.').unwrap_or(magnitude.len());

    let mut text = String::from(sign);
    for (index, character) in magnitude.chars().enumerate() {
        let is_inside_whole_part = index > 0 && index < whole_digits;
        if is_inside_whole_part && (whole_digits - index).is_multiple_of(3) {
            text.push(',');
        }
        text.push(character);
    }
    text
}

/// Parses a number such as `12`, `-0.25`, `.5` or `1e3`. The result is correctly rounded for up to
/// 15 digits and exponents up to ±22, and approximate beyond that.
pub fn parse(text: &str) -> Option<f64> {
    let (sign, text) = match text.strip_prefix('-') {
        Some(rest) => (-1.0, rest),
        None => (1.0, text.strip_prefix('+').unwrap_or(text)),
    };
    let (number, exponent) = match text.split_once(['e', 'E']) {
        Some((number, exponent)) => (number, exponent.parse::<i16>().ok()?),
        None => (text, 0),
    };
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    if whole.is_empty() && fraction.is_empty() {
        return None;
    }

    // The magnitude of the number is `significand` × 10^`exponent`.
    let mut significand = 0u64;
    let mut exponent = i32::from(exponent);
    for (index, digit) in whole.bytes().chain(fraction.bytes()).enumerate() {
        if !digit.is_ascii_digit() {
            return None;
        }
        // Nineteen digits fit into the significand. Later ones only change the exponent.
        let has_room = significand < 10u64.pow(MAX_U64_POWER - 1);
        if has_room {
            significand = significand * 10 + u64::from(digit - b'0');
        } else {
            exponent += 1;
        }
        let is_after_the_point = index >= whole.len();
        if is_after_the_point {
            exponent -= 1;
        }
    }
    Some(sign * times_power_of_ten(significand as f64, exponent))
}

/// Returns `value` × 10^`exponent`. The result is rounded only once if `value` and the power of ten
/// are exact.
fn times_power_of_ten(mut value: f64, exponent: i32) -> f64 {
    // Beyond this exponent, the result is 0 or infinite anyway.
    const MAX_EXPONENT: u32 = 400;

    if value == 0.0 {
        return value;
    }
    let mut remaining = exponent.unsigned_abs().min(MAX_EXPONENT);
    while remaining > 0 {
        let step = remaining.min(MAX_EXACT_POWER);
        // 10^step may be too large for a `u64`, so it is the product of two smaller powers.
        let first_power = step.min(MAX_U64_POWER);
        let factor = 10u64.pow(first_power) as f64 * 10u64.pow(step - first_power) as f64;
        value = if exponent < 0 { value / factor } else { value * factor };
        remaining -= step;
    }
    value
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn formats_like_the_standard_library(
            any_float in any::<f64>(),
            moderate in -1e6..1e6f64,
            eighths in -4000i32..4000,
        ) {
            // Eighths are exact in binary, so they test how ties are rounded.
            for value in [any_float, moderate, f64::from(eighths) / 8.0] {
                let is_too_large = value.is_finite() && value.abs() > 9e18;
                if is_too_large {
                    continue;
                }
                for decimals in 0..=9 {
                    let expected = format!("{value:.n$}", n = decimals as usize);
                    prop_assert_eq!(fixed(value, decimals), expected);
                }
            }
        }

        #[test]
        fn parses_15_digits_like_the_standard_library(
            digits in 0u64..1_000_000_000_000_000,
            decimals in 0usize..15,
            is_negative in any::<bool>(),
        ) {
            let mut text = format!("{digits:016}");
            text.insert(text.len() - decimals, '.');
            if is_negative {
                text.insert(0, '-');
            }
            prop_assert_eq!(parse(&text), text.parse().ok());
        }
    }

    #[test]
    fn thousands_are_separated_by_commas() {
        let texts = [0, 7, -7, 999, 1_000, -12_345, 1_234_567].map(grouped);
        assert_eq!(texts, ["0", "7", "−7", "999", "1,000", "−12,345", "1,234,567"]);
        assert_eq!(with_thousands_separators("-1234.5678"), "−1,234.5678");
    }

    #[test]
    fn trimming_drops_trailing_zeros_and_the_sign_of_zero() {
        assert_eq!(trimmed(1.5, 3), "1.5");
        assert_eq!(trimmed(2.0, 2), "2");
        assert_eq!(trimmed(100.0, 0), "100");
        assert_eq!(trimmed(-0.0, 0), "0");
        assert_eq!(trimmed(-0.001, 2), "0");
    }

    #[test]
    fn parses_signs_points_and_exponents() {
        let ordinary = ["1", "+1", ".5", "1.", "1e3", "1.5E-3"];
        let extreme = ["0e999", "-0", "1e22", "1e400", "12345678901234567890"];
        for text in ordinary.into_iter().chain(extreme) {
            assert_eq!(parse(text), text.parse().ok(), "{text}");
        }
    }

    #[test]
    fn rejects_what_is_not_a_decimal_number() {
        let invalid =
            ["", ".", "-", "1.2.3", "e5", "1e", "--1", "1 ", "0x1", "NaN", "inf", "²", "1e99999"];
        for text in invalid {
            assert_eq!(parse(text), None, "{text}");
        }
    }
}
