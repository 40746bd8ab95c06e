//! Times from milliseconds to days, and very small rates and shares, in words.

use explainer::Readout;
use explainer::words::{milliseconds_number, percent_number, quantity};
use sim::{MS, Micros, SECOND, decimal};

/// A measured time from this one on is no longer given in milliseconds.
const LONG_TIME: Micros = 10 * SECOND;
pub const MINUTE: Micros = 60 * SECOND;
pub const HOUR: Micros = 60 * MINUTE;
pub const DAY: Micros = 24 * HOUR;

/// A time in µs, as a number in the unit that fits.
fn in_time_unit(time: f64) -> (String, &'static str) {
    let units = [
        (2 * DAY, DAY, "days"),
        (HOUR, HOUR, "h"),
        (2 * MINUTE, MINUTE, "min"),
        (SECOND, SECOND, "s"),
    ];
    let (_, length, unit) =
        units.into_iter().find(|(from, ..)| time >= *from as f64).unwrap_or((0, MS, "ms"));
    (quantity(time / length as f64), unit)
}

/// A time in µs: “200 ms”, “60 s”, “1.5 h”.
pub fn rounded_time(time: f64) -> String {
    let (number, unit) = in_time_unit(time);
    format!("{number}\u{a0}{unit}")
}

/// A time of a run: “24.0 ms”, and from ten seconds on as [`rounded_time`].
pub fn run_time(time: Micros) -> String {
    if time < LONG_TIME { milliseconds_number(time) + " ms" } else { rounded_time(time as f64) }
}

/// A readout of a time in µs. Its value is in milliseconds, and its text in the unit that fits.
pub fn time_readout(key: &'static str, time: Option<f64>, label: &str) -> Readout {
    let time = time.filter(|time| time.is_finite());
    let (text, unit) = time.map_or(("–".into(), ""), in_time_unit);
    Readout { key, value: time.map(|time| time / MS as f64), text, unit, label: label.into() }
}

/// How many decimals a rate needs so that a low one does not look like 0.
pub fn rate_decimals(per_second: f64) -> u32 {
    if per_second > 0.0 && per_second < 1.0 { 3 } else { 0 }
}

/// A share in per cent. Only a share of 0 or 1 is written as “0.0” or “100.0”: “31.2”, “0.0042”,
/// “99.997”.
fn share_number(share: f64) -> String {
    const MOST_DECIMALS: u32 = 7;
    let percent = 100.0 * share;
    let to_nearest_end = 100.0 * share.min(1.0 - share);
    if to_nearest_end >= 0.1 || to_nearest_end <= 0.0 {
        return percent_number(share);
    }
    let zeros = -libm::log10(to_nearest_end) as u32;
    let decimals = if share < 0.5 { zeros + 2 } else { zeros + 1 };
    match decimals {
        ..=MOST_DECIMALS => decimal::fixed(percent, decimals),
        _ => format!("≈{}", decimal::fixed(percent, 0)),
    }
}

pub fn share(share: f64) -> String {
    share_number(share) + "%"
}

pub fn share_readout(key: &'static str, share: Option<f64>, label: &str) -> Readout {
    Readout {
        unit: "%",
        ..Readout::word(key, share.map(|share| (100.0 * share, share_number(share))), label)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_small_share_is_not_rounded_to_nothing() {
        let shares = [0.0, 1e-12, 4.2e-5, 0.0025, 0.312, 0.99997, 1.0].map(share);
        assert_eq!(shares, ["0.0%", "≈0%", "0.0042%", "0.25%", "31.2%", "99.997%", "100.0%"]);
    }

    #[test]
    fn a_time_takes_the_unit_that_fits() {
        let times = [200 * MS, MINUTE, 10 * MINUTE, 90 * MINUTE, DAY, 3 * DAY];
        let words = times.map(|time| rounded_time(time as f64).replace('\u{a0}', " "));
        assert_eq!(words, ["200 ms", "60 s", "10 min", "1.5 h", "24 h", "3 days"]);
    }
}
