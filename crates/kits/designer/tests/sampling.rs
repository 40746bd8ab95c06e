//! Compares sampled runs, in which one request stands for many, with full runs of the same designs.
//! `topics/design/FORMAT.md` and `SIMPLIFIED` state the bounds that are asserted here.
//!
//! In the designs, `; ` separates lines.

use super::*;

/// Clients, a balancer and a service at three quarters of its capacity, up to the service's arrow.
fn front(rate: u64, options: &str) -> String {
    let machines = rate / 1_200;
    format!(
        "u: clients rate={rate} {options} -> b; b: balancer machines=2 -> a; a: service \
         machines={machines} -> "
    )
}

/// Runs a design in full and sampled, and asserts that the results agree. `p99_factor` is by how
/// much their p99 may differ.
#[track_caller]
fn compare(text: &str, p99_factor: f64) {
    let design = design(text);
    let engines = [Engine::with_scale(&design, 1, 1), Engine::new(&design, 1)].map(|mut engine| {
        engine.advance(8 * SECOND);
        engine
    });
    assert!(engines[1].scale() > 5);
    let [full, sampled] = engines.each_ref().map(Engine::totals);
    let factor = |metric: Metric| {
        let a = full.get(metric) as f64 + 1.0;
        let b = sampled.get(metric) as f64 + 1.0;
        (a / b).max(b / a)
    };
    let figures = format!("{text}\n{full:?}\n{sampled:?}");
    assert!(factor(Metric::P50) < 1.15 && factor(Metric::P99) < p99_factor, "{figures}");
    assert!(
        factor(Metric::Backlog) < 1.25 && factor(Metric::Stale) < 2.0 && factor(Metric::Lost) < 2.0,
        "{figures}"
    );
    assert!(
        percent(full.get(Metric::Errors).abs_diff(sampled.get(Metric::Errors))) < 4.0,
        "{figures}"
    );
    if design.find("c").is_some() {
        assert!((hits(&engines[0], "c") - hits(&engines[1], "c")).abs() < 3.0, "{figures}");
    }
    let [full, sampled] = engines.map(|engine| engine.worst_bottleneck().unwrap());
    assert!(!full.is_trouble || full.part == sampled.part, "{full:?} {sampled:?}");
}

// By what factor the p99 may differ, depending on how loaded the design is.
const WITH_ROOM: f64 = 1.1;
const OVERLOADED: f64 = 1.5;
const NEARLY_FULL: f64 = 2.5;

#[test]
fn a_hundred_thousand_a_second_near_the_limit() {
    let back = "c, d; c: cache machines=5 size=200k; d: database shards=16 replicas=1";
    compare(&(front(100_000, "writes=3% keys=10M skew=0.8") + back), NEARLY_FULL);
}

#[test]
fn caches_with_a_time_to_live() {
    let back = "c, d; c: cache machines=2 ttl=1s on-write=keep; d: database shards=6 replicas=1";
    compare(&(front(30_000, "writes=1%") + back), WITH_ROOM);
    let clients = "u: clients rate=50k writes=1% distance=50ms -> c";
    compare(
        &format!("{clients}; c: cdn -> a; a: service machines=8 -> d; d: database shards=8"),
        WITH_ROOM,
    );
}

#[test]
fn a_hot_shard_and_a_failover() {
    let back = "d; d: database shards=8 replicas=2; fault 3s crash d machine 1";
    compare(&(front(30_000, "") + back), OVERLOADED);
}

/// After each write, all reads of the most popular key miss until one of them has refilled the
/// cache.
#[test]
fn a_popular_key_overloads_its_shard_through_a_cache() {
    let back = "c, d; c: cache machines=3; d: database shards=10";
    compare(&(front(40_000, "writes=5%") + back), OVERLOADED);
}

#[test]
fn an_emptied_cache() {
    let back = "c, d; c: cache machines=2; d: database shards=3 replicas=1; fault 3s empty c";
    compare(&(front(30_000, "writes=1%") + back), OVERLOADED);
}

#[test]
fn a_backlog() {
    let back = "c, d, q; c: cache machines=2; d: database shards=8 replicas=1; q: queue -> w; w: \
                workers machines=4 -> d";
    compare(&(front(30_000, "") + back), WITH_ROOM);
}

#[test]
fn refusals_and_a_storm() {
    let back = "a: service machines=16 -> d; d: database shards=32";
    compare(&format!("u: clients rate=30k -> l; l: limiter limit=20k -> a; {back}"), OVERLOADED);
    compare("u: clients rate=30k writes=0% -> a; a: service machines=16 queue=50", OVERLOADED);
    let back = "a: service machines=16; fault 1s slow a x5 for 2s";
    compare(
        &format!("u: clients rate=20k writes=0% retries=2 -> b; b: balancer -> a; {back}"),
        OVERLOADED,
    );
}

#[test]
fn the_largest_numbers_do_not_overflow() {
    let mut text: String = (0..30)
        .map(|number| format!("u{number}: clients rate=1M keys=1000M retries=5 -> l; "))
        .collect();
    text += "l: limiter limit=1M burst=100k -> a; a: service slots=10k work=50us retries=5 -> c, \
             d, q; c: cache size=1 ttl=24h; d: database work=10s write-work=10s slots=1 \
             replicas=5 lag=10s queue=100k; q: queue -> w; w: workers slots=1 work=10s -> d; \
             fault 0s load x20; fault 1s slow d x100";
    assert!(run(&text, 3).totals().errors > 0);
}
