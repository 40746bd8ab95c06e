//! Tests of the behaviour that emerges from the parts: retry storms, hot shards, failovers and so
//! on.
//!
//! `run(text, seconds)` simulates a design in which `; ` separates lines. Parts are named by their
//! initial (`u` users, `a` app, `c` cache, `d` database, `q` queue, `w` workers), and numbered from
//! 0 in the order of their lines.

use super::*;

/// The percentage of requests that failed in one second.
fn errors_in(engine: &Engine, second: usize) -> f64 {
    percent(engine.seconds().get(second).unwrap().figures.get(Metric::Errors))
}

#[test]
fn a_run_is_the_same_in_any_steps_and_in_clones() {
    let text = Challenge::find("storm").unwrap().start;
    let mut stepped = Engine::new(&design(text), 1);
    for step in 1..=600 {
        let checkpoint = stepped.clone();
        stepped.advance(step * SECOND / 100);
        assert!(checkpoint.now() < stepped.now());
    }
    assert_eq!(sim::digest(&stepped), sim::digest(&run(text, 6)));
}

#[test]
fn retries_keep_a_storm_going_after_its_cause() {
    let text = |options: &str| {
        format!(
            "u: clients rate=1200 {options} -> a; a: service -> d; d: database; fault at 2s: slow \
             a x10 for 2s"
        )
    };
    let storm = run(&text("retries=3"), 20);
    assert!(errors_in(&storm, 19) > 90.0);
    assert!(storm.bottleneck().unwrap().sentence.contains("retry"));
    assert_eq!(errors_in(&run(&text(""), 20), 19), 0.0);
    let guarded = run(&text("retries=3 breaker=on"), 30);
    assert!(guarded.seconds().iter().any(|second| second.wires[0].is_breaker_open));
    assert_eq!(errors_in(&guarded, 29), 0.0);
}

#[test]
fn a_hot_key_overloads_one_shard() {
    let engine = run(
        "u: clients rate=5000 skew=0 -> a; a: service machines=5 -> d; d: database shards=8; \
         fault 3s hot 50%",
        6,
    );
    let before = engine.seconds().get(2).unwrap().parts[2];
    let after = engine.recent().parts[2];
    assert!(
        percent(before.busiest) < 45.0
            && percent(after.busiest) > 130.0
            && percent(after.load) < 45.0
    );
    let bottleneck = engine.bottleneck().unwrap();
    assert!(
        bottleneck.part == 2
            && bottleneck.is_trouble
            && bottleneck.sentence.contains("its machine")
    );
}

#[test]
fn failover_loses_the_writes_of_the_lag_unless_they_wait() {
    let text = |options: &str| {
        format!(
            "u: clients writes=50% -> a; a: service -> d; d: database lag=200ms {options}; fault \
             3s crash d machine 1"
        )
    };
    let unsafe_run = run(&text("replicas=2"), 10);
    // 500 writes a second, of which the replicas lack 0.2 s.
    assert_near("lost", unsafe_run.totals().lost as f64, 500.0 * 0.2, 0.25);
    assert!(
        unsafe_run.totals().stale > 0
            && errors_in(&unsafe_run, 4) > 40.0
            && errors_in(&unsafe_run, 6) == 0.0
    );
    assert_eq!(unsafe_run.machines(2)[1].role, Role::Primary { shard: 0 });
    let safe = run(&text("replicas=2 commit=sync"), 10).totals();
    assert!(safe.lost == 0 && safe.stale == 0 && safe.p95 > 200_000);
    assert_eq!(run(&text("replicas=2 read-from=primary"), 3).totals().stale, 0);
    assert_eq!(errors_in(&run(&text(""), 10), 9), 100.0);
}

#[test]
fn a_cache_starts_warm_and_refills() {
    let engine =
        run("u: clients -> a; a: service -> c, d; c: cache; d: database; fault 5s empty c", 20);
    let ratio = |second: usize| {
        percent(engine.seconds().get(second).unwrap().parts[2].hit_ratio().unwrap())
    };
    assert_near("first second", ratio(0), ratio(4), 0.08);
    assert!(ratio(5) < ratio(4) - 20.0 && ratio(19) > ratio(5) + 15.0);
    // Old copies are read most if they are kept for ever, and least if writes delete them.
    let stale = |options: &str| {
        run(&format!("u: clients -> a; a: service -> c, d; c: cache {options}; d: database"), 10)
            .totals()
            .stale
    };
    assert!(
        stale("on-write=keep") > 2 * stale("on-write=keep ttl=100ms")
            && stale("on-write=keep ttl=100ms") > 3 * stale("")
    );
}

#[test]
fn a_queue_keeps_what_its_workers_cannot_do() {
    let text = |options: &str| {
        format!(
            "u: clients writes=100% -> a; a: service -> q; q: queue {options} -> w; w: workers -> \
             d; d: database"
        )
    };
    let engine = run(&text(""), 10);
    // Each of 16 slots needs 20 ms, and about 8 for the database.
    assert_near("backlog", engine.totals().backlog as f64, 10.0 * (1_000.0 - 16.0 / 0.0285), 0.06);
    assert_eq!((engine.totals().errors, engine.bottleneck().unwrap().part), (0, 3));
    let lost =
        |options: &str| run(&(text(options) + "; fault 5s crash q for 1s"), 10).totals().lost;
    assert!(lost("") == 0 && lost("durable=off") > 1_500);
    // With the database down, every write is in the queue or in one of the workers' 16 slots.
    let down = run(&(text("") + "; fault 0s crash d"), 5);
    assert!(down.totals().lost == 0 && down.totals().writes - down.totals().backlog <= 16);
}

#[test]
fn only_a_balancer_avoids_a_crashed_machine_of_a_service() {
    // One machine of 40 gets 2.5% of the requests.
    let rest = "a: service machines=40; fault 1s crash a machine 35";
    assert_near(
        "errors",
        errors_in(&run(&format!("u: clients rate=3000 -> a; {rest}"), 5), 4),
        2.5,
        0.3,
    );
    assert_eq!(errors_in(&run(&format!("u: clients -> b; b: balancer -> a; {rest}"), 5), 4), 0.0);
}

#[test]
fn faults_overlap_and_can_be_injected() {
    let mut engine =
        run("u: clients -> a; a: service; fault 1s crash a for 4s; fault 2s crash a for 1s", 4);
    assert_eq!(engine.machines(1)[0].health, Health::Crashed);
    engine.inject(&Trouble::Restart(Target { name: "a".into(), machine: None }), None).unwrap();
    assert_eq!(engine.machines(1)[0].health, Health::Running);
    assert!(engine.inject(&Trouble::Load(u64::MAX), None).is_err());
    assert!(
        engine.inject(&Trouble::Crash(Target { name: "b".into(), machine: None }), None).is_err()
    );
}

#[test]
fn a_trace_of_a_miss_visits_the_cache_and_then_the_database() {
    let engine =
        run("u: clients distance=30ms -> a; a: service -> d, c; c: cache size=100; d: database", 5);
    let trace = engine
        .traces()
        .iter()
        .find(|trace| trace.op == Op::Read && trace.spans.len() == 4)
        .unwrap();
    let visits: Vec<_> =
        trace.spans.iter().map(|span| (span.part, span.depth, span.ending)).collect();
    assert_eq!(
        visits,
        [(0, 0, Ending::Done), (1, 1, Ending::Done), (2, 2, Ending::Miss), (3, 2, Ending::Done)]
    );
    assert!(
        trace.spans[1].started >= trace.spans[0].began + 30_000
            && trace.spans[3].ended == trace.spans[0].ended
    );
}

#[test]
fn a_timeout_is_blamed_on_the_part_that_holds_the_request() {
    let engine = run(
        "u: clients rate=100 -> b; b: balancer -> a; a: service -> o; o: outside work=900ms",
        5,
    );
    let bottleneck = engine.bottleneck().unwrap();
    assert!(bottleneck.part == 3 && bottleneck.sentence.contains("too late"), "{bottleneck:?}");
}

#[test]
fn the_bottleneck_is_what_has_to_change() {
    let queued = "u: clients rate=1200 writes=100% -> a; a: service -> q; q: queue -> w; w: \
                  workers machines=5 -> ";
    for (text, words) in [
        (format!("{queued}d; d: database"), "“d”"),
        (format!("{queued}l; l: limiter limit=100 -> d; d: database"), "“l” takes no more"),
        (format!("{queued}d; d: database shards=4; fault 1s crash w"), "“w” is down"),
        (
            "u: clients -> a; a: service breaker=on -> d; d: database; fault 1s crash d for 2s"
                .into(),
            "breaker of “a”",
        ),
        (
            "u: clients rate=3000 writes=22% -> a; a: service machines=8 -> d; d: database \
             replicas=2"
                .into(),
            "machine 1",
        ),
    ] {
        let bottleneck = run(&text, 4).bottleneck().unwrap();
        assert!(
            bottleneck.is_trouble && bottleneck.sentence.contains(words),
            "{text}: {bottleneck:?}"
        );
    }
}

#[test]
fn a_failover_loses_all_that_the_best_replica_lacks() {
    let lost = |back: &str| {
        let front =
            "u: clients rate=500 writes=100% -> a; a: service -> d; fault 4s crash d machine 1";
        run(&format!("{front}; d: database {back}"), 10).totals().lost as f64
    };
    // At 500 writes a second, the replica lacks 600 ms, 200 ms, or the 3 s since it crashed.
    assert_near(
        "a slow replica",
        lost("replicas=1 lag=200ms; fault 0s slow d machine 2 x3"),
        300.0,
        0.2,
    );
    assert_near(
        "a better one",
        lost("replicas=2 lag=200ms; fault 0s slow d machine 2 x3"),
        100.0,
        0.25,
    );
    assert_near(
        "no replica to wait for",
        lost("replicas=1 commit=sync; fault 1s crash d machine 2 for 4s"),
        1_500.0,
        0.1,
    );
}

#[test]
fn a_cache_that_keeps_its_copies_gets_no_writes() {
    let writes = |options: &str| {
        let engine = run(
            &format!("u: clients -> a; a: service -> c, d; c: cache {options}; d: database"),
            1,
        );
        engine.recent().wires[1].writes
    };
    assert!(writes("on-write=keep") == 0 && writes("on-write=delete") > 0);
}

#[test]
fn the_keys_that_a_cache_holds_add_up_to_its_hit_ratio() {
    for skew in ["0", "0.7", "1"] {
        let engine = run(
            &format!(
                "u: clients writes=0% skew={skew} -> a; a: service -> c, d; c: cache; d: database"
            ),
            3,
        );
        let held: u64 =
            engine.key_groups(2, 10).iter().map(|group| group.reads * group.held / WHOLE).sum();
        assert!(
            (percent(held) - hits(&engine, "c")).abs() < 5.0,
            "{skew}: {held} {}",
            hits(&engine, "c")
        );
    }
}
