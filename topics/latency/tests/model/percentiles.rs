//! Tests of reading percentiles, and of the curve through them.

use latency::model::percentiles::*;
use latency::model::show::MS;

#[test]
fn rows_of_many_tools() {
    for (line, share, ns) in [
        ("     50%  250.00us", 0.5, 250e3),
        (" 99.900%    5.80ms", 0.999, 5.8e6),
        ("  90% in 0.0031 secs", 0.9, 3.1e6),
        ("99.000% <= 1.231 milliseconds (cumulative count 99012)", 0.99, 1.231e6),
        ("p95: 40 ms", 0.95, 40e6),
        ("p(90)=145ms", 0.9, 145e6),
        ("99th percentile: 2 s", 0.99, 2e9),
        ("median 10 ms", 0.5, 10e6),
        ("| p99 | 10 ms |", 0.99, 10e6),
    ] {
        let (found, time) = row(line, None).unwrap_or_else(|| panic!("{line}"));
        assert!(
            (found - share).abs() < 1e-12 && (time / ns - 1.0).abs() < 1e-9,
            "{line}: {found} {time}"
        );
    }
    for line in
        ["50% 264", "5 ms", "hit 90%", "p99", "90% hit 5 ms", "50% 5 ms, else:", "medium 5 ms"]
    {
        assert_eq!(row(line, None), None, "{line}");
    }
    assert_eq!(row("  66%    283", Some(MS)), Some((0.66, 283e6)));
}

#[test]
fn the_curve_goes_through_its_points() {
    let known = Percentiles::new(vec![(0.5, 264e3), (0.9, 283e3), (0.99, 198e6)]).unwrap();
    assert_eq!((known.at(0.5), known.at(0.9), known.at(0.99)), (264e3, 283e3, 198e6));
    let between = [0.01, 0.5, 0.7, 0.9, 0.95, 0.99, 0.999].map(|share| known.at(share));
    assert!(between.is_sorted(), "{between:?}");
    assert_eq!(Percentiles::new(vec![(0.5, 2.0), (0.9, 1.0)]), None);
    assert_eq!(Percentiles::new(vec![(0.5, 2.0), (1.0, 3.0)]), None);
    assert!(in_one_line("db: p50=10ms, p95=40ms, p99=60ms").is_some_and(|(name, _)| name == "db"));
    assert_eq!(in_one_line("db 10 ms p99 60 ms"), None);
}
