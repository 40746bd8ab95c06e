//! Tests of how times and percentages are written.

use latency::model::show::*;

#[test]
fn times_in_their_units() {
    for (ns, text) in [
        (0.5, "0.5 ns"),
        (999.9, "1 µs"),
        (999.4, "999 ns"),
        (20_000.0, "20 µs"),
        (1_906.0, "1.91 µs"),
        (250_000.0, "250 µs"),
        (150e6, "150 ms"),
        (999.96e6, "1 s"),
        (3.6e12, "3,600 s"),
        (0.0, "0 ns"),
        (f64::NAN, "0 ns"),
    ] {
        assert_eq!(time(ns), text);
    }
    assert_eq!((about(19_800.0, 0.0), about(19_840.0, 300.0)), ("19.8 µs".into(), "20 µs".into()));
    assert_eq!(
        (about(187e6, 30e6), format_sampled_duration(14.6)),
        ("200 ms".into(), "15 ns".into())
    );
    let parts = [1.0, 0.99999, 0.9996, 0.9976, 0.99, 0.98975, 0.366, 0.0].map(part);
    assert_eq!(parts, ["100", "over 99.99", "99.96", "99.8", "99", "98.97", "36.6", "0"]);
    assert_eq!(two(8.66), "8.7");
    assert_eq!(two(1_234.0), "1,200");
}

#[test]
fn a_nanosecond_is_a_second() {
    for (ns, text) in [
        (0.5, "half a second"),
        (1.0, "1 second"),
        (100.0, "100 seconds"),
        (3_000.0, "50 minutes"),
        (20_000.0, "5.6 hours"),
        (500_000.0, "5.8 days"),
        (10e6, "3.8 months"),
        (150e6, "4.8 years"),
    ] {
        assert_eq!(humanised(ns), text);
    }
}
