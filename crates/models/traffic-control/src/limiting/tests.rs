//! Tests the limiters with a real server's clock and quotas, which no simulation reaches.

use super::{Algorithm, Decision, Limiter, Nanos, Rule};

const SECOND: Nanos = 1_000_000_000;
const DAY: Nanos = 86_400 * SECOND;
/// A midnight in 2024, as Unix time.
const UNIX_MIDNIGHT: Nanos = 20_000 * DAY;

const ALGORITHMS: [Algorithm; 7] = [
    Algorithm::TokenBucket,
    Algorithm::LeakyQueue,
    Algorithm::Gcra,
    Algorithm::FixedWindow,
    Algorithm::WindowFromFirst,
    Algorithm::SlidingLog,
    Algorithm::SlidingCounter,
];

fn rule(algorithm: Algorithm, limit: u64, window: Nanos) -> Rule {
    Rule { algorithm, limit, window, burst: limit, counts_refused: false }
}

/// The decisions on requests that are given as (time, cost).
fn decisions(rule: Rule, requests: impl IntoIterator<Item = (Nanos, u64)>) -> Vec<Decision> {
    let mut limiter = Limiter::default();
    requests.into_iter().map(|(now, cost)| limiter.decide(rule, now, cost)).collect()
}

#[test]
fn unix_time_gives_the_same_decisions_as_time_from_zero() {
    for algorithm in ALGORITHMS {
        // Three times the allowed rate, for three windows.
        let rule = rule(algorithm, 100, SECOND);
        let from = |start| decisions(rule, (0..900).map(|nth| (start + nth * SECOND / 300, 1)));
        let expected = from(0);
        assert!(expected.iter().any(|decision| matches!(decision, Decision::Refuse(_))));
        assert_eq!(from(UNIX_MIDNIGHT), expected, "{algorithm:?}");
    }
}

#[test]
fn a_refill_that_is_a_multiple_of_two_to_the_64_fills_the_bucket() {
    // In 64 bits, 16 × 2^60 ns (36 years) would wrap around to a refill of 0.
    for algorithm in [Algorithm::TokenBucket, Algorithm::LeakyQueue] {
        let decided = decisions(rule(algorithm, 16, SECOND), [(0, 16), (1 << 60, 16)]);
        assert_eq!(decided, [Decision::Pass(0); 2], "{algorithm:?}");
    }
}

#[test]
fn a_quota_of_a_million_a_day_is_kept() {
    const MILLION: u64 = 1_000_000;
    let after_a_million = |algorithm, later: Nanos, cost| {
        let mut limiter = Limiter::default();
        let rule = rule(algorithm, MILLION, DAY);
        assert_eq!(limiter.decide(rule, UNIX_MIDNIGHT, MILLION), Decision::Pass(0));
        limiter.decide(rule, UNIX_MIDNIGHT + later, cost)
    };

    for algorithm in [Algorithm::TokenBucket, Algorithm::Gcra] {
        assert_eq!(after_a_million(algorithm, 0, MILLION / 2), Decision::Refuse(DAY / 2));
        assert_eq!(after_a_million(algorithm, DAY / 2, MILLION / 2), Decision::Pass(0));
    }
    assert_eq!(after_a_million(Algorithm::LeakyQueue, 0, 1), Decision::Pass(DAY));

    // At noon of the next day, half of the million still counts.
    let noon = DAY + DAY / 2;
    assert_eq!(after_a_million(Algorithm::SlidingCounter, noon, MILLION / 2), Decision::Pass(0));
    let one_more = after_a_million(Algorithm::SlidingCounter, noon, MILLION / 2 + 1);
    assert_eq!(one_more, Decision::Refuse(1));
}

#[test]
fn a_clock_that_jumps_back_and_forth_lets_no_more_pass() {
    for algorithm in ALGORITHMS {
        let rule = rule(algorithm, 5, SECOND);
        let passed = |jump: Nanos| {
            let requests = (0..40).map(|nth| (10 * SECOND - nth % 2 * jump, 1));
            let decided = decisions(rule, requests);
            decided.iter().filter(|decision| matches!(decision, Decision::Pass(_))).count()
        };
        assert!(passed(3 * SECOND) <= passed(0), "{algorithm:?}");
    }
}

#[test]
fn an_overfull_queue_has_no_room() {
    let rule = rule(Algorithm::LeakyQueue, 5, SECOND);
    let mut limiter = Limiter::default();
    limiter.decide(rule, 0, 5);
    assert_eq!(limiter.remaining(Rule { burst: 2, ..rule }, 0), 0.0);

    assert_eq!(limiter.decide(rule, 0, 5), Decision::Pass(SECOND));
    assert_eq!(limiter.remaining(rule, 0), 0.0);
}
