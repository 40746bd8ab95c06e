//! Compares the rate limiters with the recorded decisions of five libraries.
//!
//! `vectors` and `truth` load recordings, and `agrees` reports a comparison that has passed. The
//! last tests play links: `value_of(link, "good")` is the number of requests that have passed, and
//! `do=1s:burst(1);1.2s:forget` sends a request at 1 s and wipes the counters at 1.2 s.

use super::runs::{agrees, truth, value_of, vectors};
use rate_limiting::model::{Algorithm, Decision, Limiter, Rule};
use serde_json::Value;
use testkit::Json;

const MS: u64 = 1_000_000;

fn rule(algorithm: Algorithm, config: &Value) -> Rule {
    let limit = config.u64("limit");
    let window = config.u64("interval_ms") * MS;
    let burst = config["burst"].as_u64();
    // Both libraries that start a window at the first request also count rejected requests.
    Rule {
        algorithm,
        limit,
        window,
        burst: burst.unwrap_or(0),
        counts_refused: algorithm == Algorithm::WindowFromFirst,
    }
}

#[test]
fn decisions_and_waits_are_those_of_governor_limits_and_flexible() {
    // The recorded waits are in `unit` nanoseconds, and may differ by `tolerance` of those.
    for (file, algorithm, unit, tolerance, what) in [
        (
            "gcra_governor",
            Algorithm::Gcra,
            1,
            0,
            "sequences of requests: the Rust crate governor 0.10, on every decision and wait of \
             GCRA",
        ),
        (
            "sliding_window_counter_limits",
            Algorithm::SlidingCounter,
            MS,
            1,
            "sequences of requests: the Python package limits 5.8, on every decision of the \
             sliding window counter, and on its waits, within 1 ms",
        ),
        (
            "fixed_window_rate_limiter_flexible",
            Algorithm::WindowFromFirst,
            MS,
            0,
            "sequences of requests: the npm package rate-limiter-flexible 11.6, on every decision \
             and wait of the window that begins with the first request",
        ),
    ] {
        let vectors = vectors(&format!("traffic/{file}"));
        for vector in &vectors {
            let rule = rule(algorithm, vector);
            let mut limiter = Limiter::default();
            for row in vector.list("rows") {
                // A row is [time in ms, cost, outcome, remaining allowance or wait].
                let now = row.u64(0) * MS;
                let cost = row.u64(1);
                let outcome = &row[2];
                let decision = limiter.decide(rule, now, cost);
                let is_same = match decision {
                    Decision::Pass(_) => {
                        let remaining = limiter.remaining(rule, now);
                        outcome == "allow" && row[3].as_f64().is_none_or(|left| left == remaining)
                    }
                    Decision::Refuse(wait) => {
                        outcome == "deny" && wait.div_ceil(unit).abs_diff(row.u64(3)) <= tolerance
                    }
                    Decision::Never => {
                        outcome == if rule.counts_refused { "deny" } else { "never" }
                    }
                };
                assert!(is_same, "{file}, {rule:?}: {decision:?}, not {row}");
            }
        }
        agrees(what, vectors.len());
    }
}

#[test]
fn decisions_are_those_of_pyrate_and_limits() {
    let recording = truth("rate_limiter");
    let cases = recording.list("cases");
    for case in cases {
        for (name, algorithm) in [
            ("pyrate_fixed_window", Algorithm::FixedWindow),
            ("pyrate_sliding_log", Algorithm::SlidingLog),
            ("pyrate_token_bucket", Algorithm::Gcra),
            ("pyrate_token_bucket", Algorithm::TokenBucket),
            ("limits_fixed_window", Algorithm::WindowFromFirst),
            ("limits_moving_window", Algorithm::SlidingLog),
            ("limits_sliding_window_counter", Algorithm::SlidingCounter),
        ] {
            let rule = rule(algorithm, &case["config"]);
            let mut limiter = Limiter::default();
            let recorded = &case["decisions"][name];
            // `allow` has a 1 for each request that passed. A request is [time in ms, cost].
            for (nth, mark) in recorded.text("allow").chars().enumerate() {
                let request = &case["requests"][nth];
                let decision = limiter.decide(rule, request.u64(0) * MS, request.u64(1));
                assert_eq!(decision == Decision::Pass(0), mark == '1', "{name} {rule:?} {nth}");
                if let (Decision::Refuse(wait), Some(ms)) =
                    (decision, recorded["retry_after_ms"][nth].as_u64())
                {
                    assert_eq!(wait.div_ceil(MS), ms, "{name} {rule:?} {nth}");
                }
            }
        }
    }
    agrees(
        "sequences of requests: six limiters of the Python packages pyrate-limiter 4.5 and limits \
         5.8, on every decision, and on the waits that were recorded",
        cases.len(),
    );
}

#[test]
fn the_token_bucket_is_that_of_go() {
    let vectors = vectors("token_bucket_xtimerate");
    for vector in &vectors {
        // A window of 100 s makes the fractional rates whole numbers.
        let limit = (vector.f64("rate_per_s") * 100.0).round() as u64;
        let burst = vector.u64("burst");
        let mut limiter = Limiter::default();
        let rule = Rule {
            algorithm: Algorithm::TokenBucket,
            limit,
            window: 100_000 * MS,
            burst,
            counts_refused: false,
        };
        for event in vector["events"].as_array().or(vector["reserve"].as_array()).expect("events") {
            let now = event.u64("t_ms") * MS;
            let cost = event.u64("n");
            match (limiter.decide(rule, now, cost), event["delay_ns"].as_u64()) {
                (Decision::Refuse(wait), Some(delay)) => {
                    assert!(wait.abs_diff(delay) <= 2, "{event}: {wait}");
                    // A reservation takes its tokens even from an empty bucket. A huge burst size
                    // simulates that.
                    limiter.decide(Rule { burst: 1_000_000, ..rule }, now, cost);
                }
                (decision, delay) => {
                    assert_eq!(
                        decision == Decision::Pass(0),
                        event["ok"] == true || delay == Some(0),
                        "{event}"
                    )
                }
            }
        }
    }
    agrees(
        "sequences of requests: Go’s x/time/rate 0.3, on every decision of the token bucket, and \
         on the waits of reservations, within 2 ns",
        vectors.len(),
    );
}

#[test]
fn own_times_in_a_link_are_played_with_their_users() {
    // User 1 sends three requests at 0.5 s, of which two fit into the bucket, and one at 3.5 s.
    // User 2 sends one at 0.5 s.
    let link = "rate-limiting?burst=2&own-times=500.0.0.0_1.3000";
    assert_eq!(["good", "refused"].map(|key| value_of(link, key)), [4.0, 1.0]);
}

#[test]
fn a_write_that_is_under_way_does_not_bring_a_lost_counter_back() {
    let link = "rate-limiting?arrivals=none&algorithm=sliding-log&limit=1&gateways=2&counter=racy&\
                store=500";
    assert_eq!(value_of(&format!("{link}&do=1s:burst(1);1.2s:forget;2s:burst(1)"), "good"), 2.0);
    // The write of the second request lands at 1.8 s, and not when the first one would have.
    assert_eq!(
        value_of(&format!("{link}&do=1s:burst(1);1.2s:forget;1.3s:burst(1);1.6s:burst(1)"), "good"),
        3.0
    );
}

#[test]
fn a_request_from_before_the_loss_of_the_counters_frees_no_slot() {
    // The first request ends at 2 s, while the second has the only slot until 2.6 s.
    let link =
        "rate-limiting?arrivals=none&algorithm=connections&limit=1&work=1000&service=constant";
    let actions = "do=1s:burst(1);1.5s:forget;1.6s:burst(1)";
    assert_eq!(value_of(&format!("{link}&{actions};2.3s:burst(1)"), "good"), 2.0);
    assert_eq!(value_of(&format!("{link}&{actions};2.7s:burst(1)"), "good"), 3.0);
}

#[test]
fn what_a_client_has_used_still_counts_under_a_related_algorithm() {
    let rule = |algorithm| Rule {
        algorithm,
        limit: 1,
        window: 1_000 * MS,
        burst: 1,
        counts_refused: false,
    };
    for (first, second) in [
        (Algorithm::FixedWindow, Algorithm::SlidingCounter),
        (Algorithm::LeakyQueue, Algorithm::TokenBucket),
    ] {
        let mut limiter = Limiter::default();
        assert_eq!(limiter.decide(rule(first), 0, 1), Decision::Pass(0));
        assert!(matches!(limiter.decide(rule(second), 0, 1), Decision::Refuse(_)), "{second:?}");
    }
}
