//! Tests of how percentages and times are written.

use cache::wording::*;
use sim::MS;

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
