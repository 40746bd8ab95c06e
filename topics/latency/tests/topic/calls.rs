//! Compares the request of calls and a fan-out with theory, which is computed here without the
//! model's code.

use super::{open, value};
use draw::scene::Shape;
use explainer::View;
use explainer::player::*;

/// The width of a bin, in ms.
const BIN_MS: f64 = 0.25;
const BINS: usize = 4_000;

/// The probability of each time from 0 to 1 s. Index `i` stands for `i * BIN_MS`.
struct Density(Vec<f64>);

impl Density {
    /// The density of a cumulative distribution function, whose argument is in ms.
    fn of(at_most: impl Fn(f64) -> f64) -> Density {
        let edge = |bin: usize| if bin == 0 { 0.0 } else { at_most((bin as f64 - 0.5) * BIN_MS) };
        Density((0..BINS).map(|bin| edge(bin + 1) - edge(bin)).collect())
    }

    /// The density of the sum of two independent times.
    fn plus(&self, other: &Density) -> Density {
        Density(
            (0..BINS)
                .map(|sum| (0..=sum).map(|bin| self.0[bin] * other.0[sum - bin]).sum())
                .collect(),
        )
    }

    /// The probability of a time of at most `ms`.
    fn within(&self, ms: f64) -> f64 {
        self.0.iter().take((ms / BIN_MS) as usize + 1).sum()
    }

    fn quantile_bin(&self, share: f64) -> usize {
        let mut below = 0.0;
        let reaches = |chance: &f64| {
            below += chance;
            below >= share
        };
        self.0.iter().position(reaches).expect("within a second")
    }

    fn quantile_ms(&self, share: f64) -> f64 {
        self.quantile_bin(share) as f64 * BIN_MS
    }
}

/// The chance that a log-normal call with this median and p99 takes at most `ms`.
fn call_within((median, p99): (f64, f64), ms: f64) -> f64 {
    let deviations = 2.326_348 * libm::log(ms / median) / libm::log(p99 / median);
    libm::erfc(-deviations / std::f64::consts::SQRT_2) / 2.0
}

#[test]
fn calls_and_a_fan_out_agree_with_the_convolution_of_their_distributions() {
    // (calls in series, their median and p99, calls in parallel, their median and p99, replicas)
    for (calls, call, width, fanned, replicas) in [
        (3, (10.0, 60.0), 20, (10.0, 60.0), 1),
        (3, (10.0, 60.0), 20, (10.0, 60.0), 2),
        (1, (20.0, 50.0), 100, (5.0, 40.0), 1),
        (8, (12.0, 90.0), 5, (30.0, 45.0), 1),
        (2, (40.0, 200.0), 500, (8.0, 30.0), 3),
    ] {
        let one_call = Density::of(|ms| call_within(call, ms));
        let series = (1..calls).fold(Density(one_call.0.clone()), |sum, _| sum.plus(&one_call));
        // The slowest of n independent calls is on time only if each is. The first of them is late
        // only if each is.
        let first_within = |ms| 1.0 - libm::pow(1.0 - call_within(fanned, ms), f64::from(replicas));
        let slowest = Density::of(|ms| libm::pow(first_within(ms), f64::from(width)));
        let whole = series.plus(&slowest);

        let query = format!(
            "request=calls&show=path&calls={calls}&p50={}&p99={}&fan-out={width}&fan-out-times=on&\
             fan-out-p50={}&fan-out-p99={}&replicas={replicas}&budget=150",
            call.0, call.1, fanned.0, fanned.1
        );
        let session = open(&query);
        for (key, expected, tolerance) in [
            ("median", whole.quantile_ms(0.5), 0.01),
            ("p99", whole.quantile_ms(0.99), 0.03),
            ("series-p99", series.quantile_ms(0.99), 0.03),
            ("parallel-p99", slowest.quantile_ms(0.99), 0.01),
            ("within", 100.0 * whole.within(150.0), 0.01),
        ] {
            let found = value(&session, key);
            assert!(
                (found / expected - 1.0).abs() < tolerance,
                "{query}: {key} is {found}, and not {expected}"
            );
        }

        // The fan-out's expected share of a request that takes exactly p99.
        let p99 = whole.quantile_bin(0.99);
        let weighted: f64 =
            (0..=p99).map(|bin| bin as f64 * slowest.0[bin] * series.0[p99 - bin]).sum();
        let in_fan_out = 100.0 * weighted / whole.0[p99] / p99 as f64;
        match session.readouts().into_iter().find(|readout| readout.key == "share") {
            Some(share) => {
                let expected =
                    if share.label.contains("fan-out") { in_fan_out } else { 100.0 - in_fan_out };
                assert!(
                    (share.value.unwrap() - expected).abs() < 8.0,
                    "{query}: {share:?}, and not {expected}"
                );
            }
            None => assert!(
                (32.0..68.0).contains(&in_fan_out),
                "{query}: no cause is named for {in_fan_out}"
            ),
        }
    }
}

#[test]
fn a_p99_below_the_median_is_raised_and_reported() {
    let session = open("request=calls&show=path&p50=100");
    assert!((value(&session, "p99") - 400.0).abs() < 0.01);
    assert_eq!((session.caveats().len(), open("request=calls").caveats().len()), (1, 0));
}

#[test]
fn the_picture_says_that_a_p99_is_below_its_median() {
    for (query, is_low) in [
        ("p99=5", true),
        ("fan-out-times=on&fan-out-p99=5", true),
        ("p99=10", false),
        ("p99=60", false),
    ] {
        for (width, height) in [(838.0, 460.0), (358.0, 480.0)] {
            let scene = open(&format!("request=calls&show=path&{query}"))
                .scene(&View::sized(width, height));
            let warns = |shape: &Shape| match shape {
                Shape::Text { text, .. } => text.contains("p99 of 5 ms is below"),
                _ => false,
            };
            assert_eq!(scene.shapes().any(warns), is_low, "{query} at {width}");
        }
    }
}

#[test]
fn a_database_is_called_after_a_miss_and_a_replica_after_the_delay() {
    let overdue = |delay_ms| 1.0 - call_within((10.0, 60.0), delay_ms);
    for (settings, calls_per_read) in [
        ("plan=series", 1.0),
        ("plan=parallel", 1.0),
        ("plan=replicas", 2.0),
        ("plan=cached&hit=90", 0.1),
        ("plan=cached&hit=100", 0.0),
        ("plan=hedged&hedge=10", 1.5),
        ("plan=hedged&hedge=30", 1.0 + overdue(30.0)),
        ("plan=cached-hedged&hit=50&hedge=20", 0.5 * (1.0 + overdue(20.0))),
    ] {
        let session = open(&format!("request=reads&show=path&servers=20&{settings}"));
        let calls = value(&session, "database-calls");
        assert!((calls - 20.0 * calls_per_read).abs() < 0.15, "{settings}: {calls}");
    }
    let edited = open("request=reads&path=service%201..5%20ms");
    assert!(edited.readouts().iter().all(|readout| readout.key != "database-calls"));
}
