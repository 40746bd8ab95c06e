//! Formats durations for display. All durations are passed in nanoseconds.

use estimate::digits;

pub const US: f64 = 1e3;
pub const MS: f64 = 1e6;
pub const SECOND: f64 = 1e9;

/// A time with three significant digits, in the unit that makes it shortest: `0.5 ns`, `250 µs`,
/// `1.25 ms`, `2 s`.
pub fn time(ns: f64) -> String {
    rounded(ns, 3)
}

/// Formats a duration with one to three significant digits, depending on its uncertainty `slack`
/// (in ns).
pub fn about(ns: f64, slack: f64) -> String {
    time(round_to_uncertainty(ns, slack))
}

/// Rounds a duration to one to three significant digits, depending on its uncertainty `slack` (in
/// ns).
pub fn round_to_uncertainty(ns: f64, slack: f64) -> f64 {
    significant(ns, certain_figures(ns, slack))
}

/// How many digits of a duration mean something, given its uncertainty `slack` (in ns): one to
/// three.
pub(crate) fn certain_figures(ns: f64, slack: f64) -> u32 {
    let relative_error = slack / ns.max(1e-9);
    if relative_error < 0.005 {
        3
    } else if relative_error < 0.1 {
        2
    } else {
        1
    }
}

/// No number is written with more significant digits than this.
pub(crate) const MOST_FIGURES: u32 = 4;

/// A time that the reader has given, or that is rounded already, with all its digits.
pub(crate) fn exact_time(ns: f64) -> String {
    rounded(ns, MOST_FIGURES)
}

/// Formats a sampled duration with two significant digits, since a few thousand samples justify no
/// more.
pub fn format_sampled_duration(ns: f64) -> String {
    rounded(ns, 2)
}

/// Formats a fraction as a percentage, without ever rounding up to 100, or to the 99 that keeps a
/// budget.
pub fn part(share: f64) -> String {
    let tenths = libm::round(share * 1_000.0);
    let rounded_down_to_hundredths = || digits(libm::floor(share * 10_000.0) / 100.0);
    let would_round_up_to_99 = tenths == 990.0 && share < 0.99 - 1e-9;
    if share >= 1.0 {
        "100".into()
    } else if would_round_up_to_99 {
        rounded_down_to_hundredths()
    } else if tenths < 1_000.0 {
        digits(tenths / 10.0)
    } else if share < 0.999_9 {
        rounded_down_to_hundredths()
    } else {
        "over 99.99".into()
    }
}

/// Formats a duration with this many significant digits, in the largest unit up to seconds that it
/// reaches.
pub(crate) fn rounded(ns: f64, figures: u32) -> String {
    let ns = significant(ns, figures);
    let (unit, size) = match ns {
        value if value < US => (" ns", 1.0),
        value if value < MS => (" µs", US),
        value if value < SECOND => (" ms", MS),
        _ => (" s", SECOND),
    };
    digits(ns / size) + unit
}

/// Rounds a value to the given number of significant digits.
pub(crate) fn significant(value: f64, figures: u32) -> f64 {
    if !(value.is_finite() && value > 0.0) {
        return 0.0;
    }
    let power = libm::floor(libm::log10(value)) + 1.0 - f64::from(figures);
    let unit = libm::pow(10.0, libm::fabs(power));
    // Dividing by a whole power of ten rounds once; multiplying by its inverse would round twice.
    if power < 0.0 { libm::round(value * unit) / unit } else { libm::round(value / unit) * unit }
}

/// A number with two significant digits: `8.7`, `43`, `1,200`.
pub fn two(value: f64) -> String {
    if !(value.is_finite() && value > 0.0) {
        return "0".into();
    }
    let unit = libm::pow(10.0, libm::floor(libm::log10(value)) - 1.0);
    digits(libm::round(value / unit) * unit)
}

/// A day, an average month and an average year of 365.25 days, in seconds.
const DAY: f64 = 86_400.0;
const MONTH: f64 = YEAR / 12.0;
const YEAR: f64 = 365.25 * DAY;

/// How long a time would be if a nanosecond lasted a second, with two significant digits.
pub fn humanised(ns: f64) -> String {
    let seconds = ns;
    let (size, one, many) = match seconds {
        s if s < 120.0 => (1.0, "second", "seconds"),
        s if s < 7_200.0 => (60.0, "minute", "minutes"),
        s if s < 2.0 * DAY => (3_600.0, "hour", "hours"),
        s if s < 2.0 * MONTH => (DAY, "day", "days"),
        s if s < 2.0 * YEAR => (MONTH, "month", "months"),
        _ => (YEAR, "year", "years"),
    };
    if seconds == 0.5 {
        return "half a second".into();
    }
    let text = two(seconds / size);
    let unit = if text == "1" { one } else { many };
    format!("{text} {unit}")
}
