//! Reads and writes numbers as Redis does, to the last digit, without the large tables of the
//! standard library.

/// An integer in its only spelling: no plus, no leading zero.
pub fn integer(bytes: &[u8]) -> Option<i64> {
    let value: i64 = str::from_utf8(bytes).ok()?.parse().ok()?;
    (value.to_string().as_bytes() == bytes).then_some(value)
}

/// `mantissa` × 10^`power` as 124 bits and a power of two. The last bit is set if anything was cut
/// off.
fn times_power_of_ten(mantissa: u128, power: i32) -> (u128, i32) {
    let normal = |bits: u128, exponent: i32| match bits.leading_zeros() as i32 - 4 {
        spare @ 0.. => (bits << spare, exponent - spare),
        spare => {
            (bits >> -spare | u128::from((bits.trailing_zeros() as i32) < -spare), exponent - spare)
        }
    };
    (0..power.abs()).fold(normal(mantissa, 0), |(bits, exponent), _| {
        normal(
            if power > 0 { bits * 10 } else { (bits / 10) | u128::from(bits % 10 != 0) },
            exponent,
        )
    })
}

/// Reads a whole text as C's `strtod` does. Also says whether a double can hold its magnitude.
pub fn float(bytes: &[u8]) -> Option<(f64, bool)> {
    let text = str::from_utf8(bytes).ok()?.to_ascii_lowercase();
    let sign = if text.starts_with('-') { -1.0 } else { 1.0 };
    let text = text.strip_prefix(['-', '+']).unwrap_or(&text);
    if text == "inf" || text == "infinity" {
        return Some((sign * f64::INFINITY, true));
    }
    let (text, radix, mark) =
        text.strip_prefix("0x").map_or((text, 10, 'e'), |rest| (rest, 16, 'p'));
    let (digits, exponent) = text.split_once(mark).unwrap_or((text, "0"));
    let exponent = exponent.parse::<i64>().ok()?.clamp(-99_999, 99_999) as i32;
    let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    if whole.is_empty() && fraction.is_empty() {
        return None;
    }
    let mut mantissa = 0u128;
    let mut places = -(fraction.len() as i32);
    for digit in whole.chars().chain(fraction.chars()) {
        let digit = digit.to_digit(radix)?;
        if mantissa < 1 << 118 {
            mantissa = mantissa * u128::from(radix) + u128::from(digit);
        } else {
            places += 1;
        }
    }
    let (bits, power) = match radix {
        10 => times_power_of_ten(mantissa, (places + exponent).clamp(-400, 400)),
        _ => (mantissa, 4 * places + exponent),
    };
    let value = libm::scalbn(bits as f64, power);
    Some((sign * value, value.is_finite() && (value != 0.0 || mantissa == 0)))
}

/// The digits of a positive number and their power of ten, by Grisu2 (Loitsch 2010). They are not
/// always the fewest.
fn grisu2(value: f64) -> (u64, i32) {
    const HIDDEN_BIT: u64 = 1 << 52;
    let biased = (value.to_bits() >> 52) as i32;
    let mantissa = value.to_bits() % HIDDEN_BIT + if biased == 0 { 0 } else { HIDDEN_BIT };
    let middle = 4 * mantissa;
    let gap_below = if mantissa == HIDDEN_BIT { 1 } else { 2 };
    let spare = (middle + 2).leading_zeros();
    let exponent = biased.max(1) - 1077 - spare as i32;
    // Every eighth power of ten is a candidate. The right one leaves 32 to 60 bits after the point.
    let mut power =
        ((f64::from(-exponent - 87) * std::f64::consts::LOG10_2) as i32 + 348) / 8 * 8 - 348;
    let (factor, point) = loop {
        let (bits, twos) = times_power_of_ten(1, power);
        match -(exponent + twos + 124) {
            61.. => power += 8,
            ..32 => power -= 8,
            point => break ((bits + (1 << 59)) >> 60, point),
        }
    };
    let scaled = |bits: u64| (u128::from(bits << spare) * factor + (1 << 63)) >> 64;
    let mut rest = scaled(middle + 2) - 1;
    let mut slack = rest - scaled(middle - gap_below) - 1;
    let mut target = rest - scaled(middle);
    let mut digits = 0;
    let mut place = 9;
    let mut unit = 1_000_000_000u128 << point;
    loop {
        digits = digits * 10 + (rest / unit) as u64;
        rest %= unit;
        if rest <= slack {
            break;
        } else if place > 0 {
            unit /= 10;
        } else {
            (rest, slack, target) = (rest * 10, slack * 10, target * 10);
        }
        place -= 1;
    }
    while rest + unit <= slack && 2 * rest + unit < 2 * target {
        digits -= 1;
        rest += unit;
    }
    (digits, place - power)
}

pub fn score_text(score: f64) -> String {
    let size = score.abs();
    let text = if size.is_infinite() {
        "inf".into()
    } else if size <= (1u64 << 62) as f64 && size as u64 as f64 == size {
        (size as u64).to_string()
    } else {
        let (digits, power) = grisu2(size);
        with_point(digits.to_string(), power)
    };
    if score.is_sign_negative() { format!("-{text}") } else { text }
}

/// A score as C's `%.17g` writes it.
pub fn seventeen_digits(score: f64) -> String {
    const DIGITS: i32 = 17;
    const LOWEST_PLAIN_POWER: i32 = -4;
    if score == 0.0 || score.is_infinite() {
        return score_text(score);
    }
    // The logarithm may have been rounded up, so the search begins below it.
    let mut power = libm::floor(libm::log10(score.abs())) as i32 - 1;
    let digits = loop {
        let digits = scaled_and_rounded(score.abs(), DIGITS - 1 - power).to_string();
        if digits.len() <= DIGITS as usize {
            break digits;
        }
        power += 1;
    };
    let (mut digits, point, exponent) = match power {
        0..DIGITS => (digits, power as usize + 1, String::new()),
        LOWEST_PLAIN_POWER..0 => ("0".repeat(-power as usize) + &digits, 1, String::new()),
        _ => (digits, 1, format!("e{power:+03}")),
    };
    digits.insert(point, '.');
    let sign = if score < 0.0 { "-" } else { "" };
    format!("{sign}{}{exponent}", digits.trim_end_matches('0').trim_end_matches('.'))
}

/// The integer nearest to `value` × 10^`power`, which must be from 1 to 2^100. A tie goes to the
/// even one.
fn scaled_and_rounded(value: f64, power: i32) -> u128 {
    const MANTISSA_BITS: i32 = f64::MANTISSA_DIGITS as i32;
    let (fraction, exponent) = libm::frexp(value);
    let (bits, twos) = times_power_of_ten(libm::scalbn(fraction, MANTISSA_BITS) as u128, power);
    let point = MANTISSA_BITS - exponent - twos;
    let half = 1 << (point - 1);
    let odd = (bits >> point) % 2;
    (bits + half - 1 + odd) >> point
}

fn with_point(mut digits: String, power: i32) -> String {
    let before_point = digits.len() as i32 + power;
    if (0..8).contains(&power) {
        digits + &"0".repeat(power as usize)
    } else if power > 0 || (power <= -7 && (before_point - 1).abs() >= 4) {
        digits.insert(1, '.');
        format!("{}e{:+}", digits.trim_end_matches('.'), before_point - 1)
    } else if before_point > 0 {
        digits.insert(before_point as usize, '.');
        digits
    } else {
        format!("0.{}{digits}", "0".repeat(-before_point as usize))
    }
}
