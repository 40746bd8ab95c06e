//! Dates and large numbers in words.

use crate::model::Layout;
use explainer::words::quantity;
use sim::decimal::{grouped, trimmed};
use time::Date;

const DAY_MS: i64 = 86_400_000;
const JULIAN_DAY_OF_1970: i64 = 2_440_588;
pub const YEAR_MS: f64 = 365.2425 * DAY_MS as f64;

fn day(unix_ms: i64) -> Option<Date> {
    Date::from_julian_day(i32::try_from(unix_ms.div_euclid(DAY_MS) + JULIAN_DAY_OF_1970).ok()?).ok()
}

/// `None` after the year 9999.
pub fn year(unix_ms: u64) -> Option<i32> {
    Some(day(i64::try_from(unix_ms).ok()?)?.year())
}

/// “2026-06-01”.
pub fn date(unix_ms: i64) -> String {
    let written =
        |day: Date| format!("{}-{:02}-{:02}", day.year(), u8::from(day.month()), day.day());
    day(unix_ms).map_or("after 9999".into(), written)
}

/// “12:00:00.004”.
pub fn time_of_day(unix_ms: i64) -> String {
    let ms = unix_ms.rem_euclid(DAY_MS);
    format!(
        "{:02}:{:02}:{:02}.{:03}",
        ms / 3_600_000,
        ms / 60_000 % 60,
        ms / 1_000 % 60,
        ms % 1_000
    )
}

pub fn moment(unix_ms: i64) -> String {
    format!("{} {} UTC", date(unix_ms), time_of_day(unix_ms))
}

/// How many years the time field lasts.
pub fn years(layout: &Layout) -> f64 {
    crate::model::birthday::values(layout.time_bits()) / YEAR_MS
}

/// “69.7 years”, “50 days”.
pub fn lifetime(layout: &Layout) -> String {
    match years(layout) {
        years if years >= 1.0 => quantity(years) + " years",
        years if years >= 0.003 => quantity(years * YEAR_MS / DAY_MS as f64) + " days",
        _ => "less than 2 days".into(),
    }
}

/// “77,164”, “5.1 billion”, “2.7 × 10¹⁸”.
pub fn amount(value: f64) -> String {
    const RAISED: [char; 10] = ['⁰', '¹', '²', '³', '⁴', '⁵', '⁶', '⁷', '⁸', '⁹'];
    if value < 1e7 {
        return grouped(value as i64);
    }
    let names = [(1e6, " million"), (1e9, " billion"), (1e12, " trillion")];
    if let Some((unit, name)) = names.into_iter().find(|(unit, _)| value < 1e3 * unit) {
        return trimmed(value / unit, 1) + name;
    }
    let exponent = libm::log10(value) as usize;
    let leading = trimmed(value / libm::pow(10.0, exponent as f64), 1);
    format!("{leading}\u{a0}×\u{a0}10{}{}", RAISED[exponent / 10 % 10], RAISED[exponent % 10])
}
