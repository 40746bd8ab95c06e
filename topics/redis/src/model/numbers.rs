//! Reads and writes numbers as Redis does, to the last digit, without the large tables of the
//! standard library.
//!
//! A score is a double, and converting one from or to decimal needs more precision than a double
//! has. So the conversions work on *wide floats*: pairs `(bits, twos)` that mean `bits` × 2^`twos`.

/// The significant bits of a wide float. The other 4 of 128 leave room to multiply it by ten.
const WIDE_BITS: i32 = 124;

/// An integer in its only spelling: no plus, no leading zero.
pub fn integer(bytes: &[u8]) -> Option<i64> {
    let value: i64 = str::from_utf8(bytes).ok()?.parse().ok()?;
    (value.to_string().as_bytes() == bytes).then_some(value)
}

/// Shifts a wide float so that it has exactly `WIDE_BITS` bits. If that cuts anything off, the
/// last bit is set, so that later rounding does not mistake the number for an exact tie.
fn normalise_wide_float(bits: u128, twos: i32) -> (u128, i32) {
    let excess = 128 - bits.leading_zeros() as i32 - WIDE_BITS;
    if excess <= 0 {
        return (bits << -excess, twos + excess);
    }
    let is_inexact = (bits.trailing_zeros() as i32) < excess;
    ((bits >> excess) | u128::from(is_inexact), twos + excess)
}

/// `mantissa` × 10^`power` as a wide float.
fn times_power_of_ten(mantissa: u128, power: i32) -> (u128, i32) {
    let (mut bits, mut twos) = normalise_wide_float(mantissa, 0);
    for _ in 0..power.abs() {
        if power > 0 {
            bits *= 10;
        } else {
            let is_inexact = bits % 10 != 0;
            bits = (bits / 10) | u128::from(is_inexact);
        }
        (bits, twos) = normalise_wide_float(bits, twos);
    }
    (bits, twos)
}

/// Reads a whole text as C's `strtod` does. Returns the value, and whether it is in range: `false`
/// if it has overflowed to infinity or underflowed to zero.
pub fn float(bytes: &[u8]) -> Option<(f64, bool)> {
    let text = str::from_utf8(bytes).ok()?.to_ascii_lowercase();
    let sign = if text.starts_with('-') { -1.0 } else { 1.0 };
    let text = text.strip_prefix(['-', '+']).unwrap_or(&text);
    if text == "inf" || text == "infinity" {
        return Some((sign * f64::INFINITY, true));
    }

    let (text, radix, exponent_letter) = match text.strip_prefix("0x") {
        Some(hexadecimal) => (hexadecimal, 16, 'p'),
        None => (text, 10, 'e'),
    };
    let (digits, exponent) = text.split_once(exponent_letter).unwrap_or((text, "0"));
    let exponent = exponent.parse::<i64>().ok()?.clamp(-99_999, 99_999) as i32;
    let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    if whole.is_empty() && fraction.is_empty() {
        return None;
    }

    // The digits are worth `mantissa` × `radix`^`places`. Those that no longer fit are dropped.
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

    let (bits, twos) = match radix {
        10 => times_power_of_ten(mantissa, (places + exponent).clamp(-400, 400)),
        // A hexadecimal digit has 4 bits, and the exponent is already a power of two.
        _ => (mantissa, 4 * places + exponent),
    };
    let value = libm::scalbn(bits as f64, twos);
    let is_in_range = value.is_finite() && (value != 0.0 || mantissa == 0);
    Some((sign * value, is_in_range))
}

/// A power of ten that turns a binary float into a fixed-point number.
struct Scale {
    power_of_ten: i32,
    /// The first 64 bits of that power, rounded.
    factor: u128,
    /// How many bits the scaled number has after its binary point.
    point: i32,
}

/// Finds the scale that leaves a 64-bit mantissa × 2^`exponent` with 32 to 60 bits after the point.
/// As in Redis's table, the candidates are 10^-348 and every eighth power from there.
fn scale_for(exponent: i32) -> Scale {
    const LOWEST_POWER: i32 = -348;
    const STEP: i32 = 8;
    const DROPPED_BITS: i32 = WIDE_BITS - 64;

    let estimate = (f64::from(-exponent - 87) * std::f64::consts::LOG10_2) as i32;
    let mut power_of_ten = LOWEST_POWER + (estimate - LOWEST_POWER) / STEP * STEP;
    loop {
        let (bits, twos) = times_power_of_ten(1, power_of_ten);
        match -(exponent + twos + WIDE_BITS) {
            61.. => power_of_ten += STEP,
            ..32 => power_of_ten -= STEP,
            point => {
                let factor = (bits + (1 << (DROPPED_BITS - 1))) >> DROPPED_BITS;
                return Scale { power_of_ten, factor, point };
            }
        }
    }
}

/// The digits of a positive number and their power of ten, by Grisu2 (Loitsch 2010). They are not
/// always the fewest.
///
/// Every decimal between the midpoints to the two neighbouring doubles reads back as `value`.
/// Grisu2 writes the digits of the upper midpoint until they denote a number in that interval.
fn grisu2(value: f64) -> (u64, i32) {
    const HIDDEN_BIT: u64 = 1 << 52;
    /// A double is its integer mantissa × 2^(its stored exponent − this).
    const BIAS: i32 = 1075;
    let stored_exponent = (value.to_bits() >> 52) as i32;
    let is_subnormal = stored_exponent == 0;
    let mantissa = value.to_bits() % HIDDEN_BIT + if is_subnormal { 0 } else { HIDDEN_BIT };

    // Two more bits make the midpoints integers. Below a power of two, doubles are twice as dense.
    let exact = 4 * mantissa;
    let upper = exact + 2;
    let lower = if mantissa == HIDDEN_BIT { exact - 1 } else { exact - 2 };
    let shift = upper.leading_zeros();
    let exponent = stored_exponent.max(1) - BIAS - 2 - shift as i32;
    let Scale { power_of_ten, factor, point } = scale_for(exponent);
    let scaled = |bits: u64| (u128::from(bits << shift) * factor + (1 << 63)) >> 64;

    // All three are distances down from the upper midpoint: to the digits written so far, to the
    // lower midpoint, and to the exact value. Both ends give up 1 for the rounding in `scaled`.
    let mut rest = scaled(upper) - 1;
    let mut slack = rest - scaled(lower) - 1;
    let mut target = rest - scaled(exact);

    // The next digit is worth 10^`place`, which is `unit` in fixed point.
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
            // After the point, a smaller unit would be inexact, so the distances grow instead.
            rest *= 10;
            slack *= 10;
            target *= 10;
        }
        place -= 1;
    }

    // Lower the last digit while that stays in the interval, and comes nearer to the exact value.
    while rest + unit <= slack && 2 * rest + unit < 2 * target {
        digits -= 1;
        rest += unit;
    }
    (digits, place - power_of_ten)
}

/// A score as Redis writes it in a reply.
pub fn score_text(score: f64) -> String {
    let size = score.abs();
    let is_integer = size <= (1u64 << 62) as f64 && size as u64 as f64 == size;
    let text = if size.is_infinite() {
        "inf".into()
    } else if is_integer {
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

    // Adding just under a half rounds a tie down. An odd integer part adds the missing 1.
    let half = 1 << (point - 1);
    let odd = (bits >> point) % 2;
    (bits + half - 1 + odd) >> point
}

/// Writes `digits` × 10^`power` as `1200`, `1.2e+30`, `1.2` or `0.012`, by Redis's thresholds.
fn with_point(mut digits: String, power: i32) -> String {
    let before_point = digits.len() as i32 + power;
    let is_tiny = power <= -7 && (before_point - 1).abs() >= 4;
    if (0..8).contains(&power) {
        digits + &"0".repeat(power as usize)
    } else if power > 0 || is_tiny {
        digits.insert(1, '.');
        format!("{}e{:+}", digits.trim_end_matches('.'), before_point - 1)
    } else if before_point > 0 {
        digits.insert(before_point as usize, '.');
        digits
    } else {
        format!("0.{}{digits}", "0".repeat(-before_point as usize))
    }
}
