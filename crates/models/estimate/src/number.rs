//! Number formatting for estimates: a few significant digits, with “million” and “billion” spelt
//! out.

use sim::decimal;

/// A number is shown with at most this many significant digits.
const SIGNIFICANT_DIGITS: i32 = 4;

/// The power of ten of a number's first digit: 3 for 1,271; 0 for 0.
pub fn magnitude(v: f64) -> i32 {
    let v = v.abs();
    if v == 0.0 || !v.is_finite() {
        return 0;
    }
    let mut power = libm::floor(libm::log10(v)) as i32;
    // For numbers at or near a power of ten, a rounding error in the logarithm can make `power`
    // wrong by one.
    if ten(power + 1) <= v {
        power += 1;
    } else if ten(power) > v {
        power -= 1;
    }
    power
}

/// Ten to the power of `power`. The result is exact for powers from 0 to 22.
pub fn ten(power: i32) -> f64 {
    // Beyond 10^308 the product is infinite, so more steps would only take time.
    let multiplied = |times: i32| (0..times.min(330)).fold(1.0, |product, _| product * 10.0);
    if power < 0 { 1.0 / multiplied(-power) } else { multiplied(power) }
}

/// Rounds to one significant digit, as in mental arithmetic, but also allows 1.5, 15, 150 and so
/// on.
pub fn rough(v: f64) -> f64 {
    let scale = ten(magnitude(v));
    let first = v / scale;
    if !first.is_finite() {
        return v;
    }
    let steps = if first.abs() < 2.0 { 2.0 } else { 1.0 };
    libm::round(first * steps) / steps * scale
}

/// Rounds to this many significant digits.
pub fn to_digits(v: f64, digits: i32) -> f64 {
    if !v.is_finite() {
        return v;
    }
    // Dividing by a whole number such as 100 rounds once. Multiplying by a fraction such as 0.01
    // would round twice.
    let power = magnitude(v) - digits + 1;
    if power >= 1 {
        libm::round(v / ten(power)) * ten(power)
    } else {
        libm::round(v * ten(-power)) / ten(-power)
    }
}

/// A number as text, with at most four significant digits, no zeros at the end, and commas between
/// thousands: `1,271`, `12.71`, `0.0042`.
pub fn digits(v: f64) -> String {
    if !v.is_finite() {
        return decimal::fixed(v, 0);
    }
    let places = (SIGNIFICANT_DIGITS - 1 - magnitude(v)).clamp(0, 9) as u32;
    decimal::with_thousands_separators(&decimal::trimmed(v, places))
}

const WORDS: [(i32, &str); 3] = [(12, "trillion"), (9, "billion"), (6, "million")];

/// A number as text, with words or powers of ten if it is large or tiny: `3,472`, `150 million`,
/// `2.5×10^18`, `1.2×10^-7`.
pub fn words(v: f64) -> String {
    // Round to nine digits before taking the magnitude, so that 999,999.9999 is shown as a million.
    let power = magnitude(to_digits(v, 9));
    if v != 0.0 && v.is_finite() && !(-5..15).contains(&power) {
        return format!("{}×10^{power}", digits(v / ten(power)));
    }
    match WORDS.iter().find(|(from, _)| power >= *from) {
        Some((from, word)) => format!("{} {word}", digits(v / ten(*from))),
        None => digits(v),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_written_with_four_significant_digits() {
        for (v, text) in [
            (1_271.0, "1,271"),
            (12.71, "12.71"),
            (3_472.222, "3,472"),
            (86_400.0, "86,400"),
            (0.0042, "0.0042"),
            (0.1 + 0.2, "0.3"),
            (0.0, "0"),
            (-5.5, "−5.5"),
            (999_999.0, "999,999"),
        ] {
            assert_eq!(digits(v), text);
        }
        assert_eq!(words(150e6), "150 million");
        assert_eq!(words(2.5e18), "2.5×10^18");
        assert_eq!(words(1.5e-9), "1.5×10^-9");
        assert_eq!(words(5e9), "5 billion");
        assert_eq!(words(-3e6), "−3 million");
    }

    #[test]
    fn magnitudes_at_powers_of_ten() {
        for power in -20..22 {
            assert_eq!(magnitude(ten(power)), power);
            assert_eq!(magnitude(ten(power) * 9.99), power);
        }
        assert_eq!(magnitude(0.0), 0);
        assert_eq!(magnitude(f64::INFINITY), 0);
    }

    #[test]
    fn rough_keeps_one_significant_digit_or_one_and_a_half() {
        for (v, near) in [
            (86_400.0, 9e4),
            (3_472.0, 3e3),
            (1_271.0, 1.5e3),
            (0.0, 0.0),
            (7.0, 7.0),
            (-260.0, -300.0),
        ] {
            assert!((rough(v) - near).abs() <= near.abs() * 1e-12, "{v}: {}", rough(v));
        }
    }
}
