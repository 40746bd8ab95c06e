//! Tests of what must hold in every run: machines never idle while work waits, Little's law, faults
//! end, and work that piles up is found.
//!
//! In the designs, `; ` separates lines. Part 1 is the one on the second line.

use super::*;

/// 800 requests a second for a service that handles 1,600, but only 160 from 3 s to 5 s.
const SLOWED: &str = "u: clients rate=800/s writes=0% timeout=60s -> a; a: service queue=100k; \
                      fault at 3s: slow a x10 for 2s";

fn in_both_formats(text: &str) -> [String; 2] {
    [1, 2].map(|format| format!("design {format}; {text}"))
}

/// 640 requests a second pile up for 2 s, and then drain at 800 a second.
#[test]
fn a_slow_machine_catches_up_as_soon_as_it_can() {
    for (text, scale) in in_both_formats(SLOWED).iter().flat_map(|text| [(text, 1), (text, 8)]) {
        let mut engine = Engine::with_scale(&design(text), 1, scale);
        engine.advance(8 * SECOND);
        let waiting: Vec<_> =
            engine.seconds().iter().map(|second| second.parts[1].waiting).collect();
        assert_near(text, waiting[4] as f64, 1_280.0, 0.1);
        assert!(waiting[5] > 200 && waiting[6] < 20, "{text}, {scale}: {waiting:?}");
    }
}

#[test]
fn no_slot_idles_while_work_waits() {
    for text in in_both_formats(&SLOWED.replace("800", "1400")) {
        let engine = run(&text, 12);
        for second in engine.seconds().iter().skip(5) {
            assert!(second.parts[1].waiting > 0);
            assert_near("answers of 16 slots at 10 ms", second.figures.reads as f64, 1_600.0, 0.08);
        }
        assert!(engine.bottleneck().unwrap().is_trouble);
    }
}

#[test]
fn waiting_requests_and_busy_threads_follow_littles_law() {
    let mut engine = Engine::new(&design(SLOWED), 1);
    let mut waiting = 0;
    for hundredth in 1..=1_000 {
        engine.advance(hundredth * SECOND / 100);
        waiting += engine.machines(1)[0].waiting;
    }
    // Little's law: the mean number inside is the rate times the mean latency. `waiting` is the sum
    // of 1,000 observations in 10 s, and about 10 more requests are being worked on.
    assert_near(
        "inside",
        waiting as f64 / 1e3 + 10.0,
        engine.totals().reads as f64 / 10.0 * mean_ms(&engine) / 1e3,
        0.02,
    );

    let engine = run(
        "design 2; u: clients rate=500 writes=0% -> a; a: service -> p; p: outside work=90ms",
        60,
    );
    let threads: u64 = engine.seconds().iter().map(|second| second.parts[1].threads).sum();
    assert_near("threads", threads as f64 / 60.0, 500.0 * 0.1, 0.06);
}

#[test]
fn the_effect_of_a_fault_ends() {
    let system = "u: clients rate=200 keys=500 -> b; b: balancer -> a; a: service machines=2 \
                  pool=50 -> c, d, q; c: cache machines=2; d: database replicas=1 hold=5ms \
                  guard=lock; q: queue -> w; w: workers -> s; s: store region=west";
    let on_parts = ["b", "a", "c", "d", "q", "w", "s"]
        .map(|part| [format!("slow {part} x100"), format!("crash {part}")]);
    let global = ["load x10", "hot 100%", "cut west", "crash east"];
    for fault in on_parts.iter().flatten().map(String::as_str).chain(global) {
        for text in in_both_formats(&format!("{system}; fault at 1s: {fault} for 2s")) {
            let engine = run(&text, 9);
            let last = engine.recent().figures;
            assert!(
                last.errors + last.backlog + engine.totals().growth == 0 && last.p99 < SECOND / 8,
                "{text}: {last:?}"
            );
        }
    }
}

#[test]
fn work_that_keeps_piling_up_never_passes() {
    let standing = |text: &str, seed| {
        let mut engine = Engine::new(&design(text), seed);
        engine.advance(10 * SECOND);
        Standing::of(&engine.goals())
    };
    let uploads = |workers| {
        format!(
            "up: clients rate=50/s writes=100% -> api; api: service -> q; q: queue -> tr; tr: \
             workers {workers} -> files; files: store"
        )
    };
    let patient = |rate| {
        format!(
            "u: clients rate={rate} writes=0% timeout=60s -> a; a: service queue=100k; goal \
             errors <= 1%"
        )
    };
    for seed in 1..=5 {
        for text in [
            uploads("work=10s slots=4"),
            uploads("work=10s slots=380"),
            uploads("work=1s slots=40"),
            uploads("work=4s slots=120 machines=2") + "; fault at 1s: crash tr machine 1",
            patient(1_750),
        ] {
            assert_eq!(standing(&text, seed), Standing::Misses, "{text}");
        }
        for text in [uploads("work=10s slots=560"), uploads("work=40ms slots=4"), patient(1_500)] {
            assert_eq!(standing(&text, seed), Standing::Meets, "{text}");
        }
    }
}

#[test]
fn a_sampled_run_near_a_goal_is_too_close_to_call_or_is_run_in_full() {
    let text = "u: clients rate=4000 writes=0% -> a; a: service machines=8; goal p99 <= 50ms";
    assert_eq!(Standing::of(&run(text, 10).goals()), Standing::TooClose);
    let mut trial = Trial::settling(&design(text), 1);
    trial.finish();
    assert_eq!(Standing::of(&trial.outcome().unwrap().goals), Standing::Meets);
}

#[test]
fn an_overload_of_one_per_cent_is_found() {
    let queued = "writes=100% -> a; a: service -> q; q: queue -> w; s: store; w: workers";
    for (capacity, parts) in [
        (1_600, "writes=0% -> a; a: service"),
        (1_000, "writes=100% -> a; a: service -> d; d: database replicas=1"),
        (100, &format!("{queued} work=130ms -> s")),
        (100, &format!("{queued} work=60ms region=west -> o; o: outside work=30ms")),
        (100, &format!("{queued} pool=3 timeout=60s -> s")),
        (100, &format!("{queued} work=50ms spawn=0.5 -> s")),
        (100, &format!("{queued} work=997ms slots=1000 -> s; fault at 1s: slow w x10")),
    ] {
        let growth = |percent: u64| {
            run(&format!("u: clients rate={} {parts}", capacity * percent / 100), 10)
                .totals()
                .growth
        };
        assert!(growth(101) > 0, "{parts}");
        assert_eq!(growth(92), 0, "{parts}");
    }
}

#[test]
fn work_that_is_refused_or_cached_does_not_pile_up() {
    for parts in
        ["a: service queue=20", "a: limiter limit=1000 -> b; b: service", "a: cdn -> b; b: service"]
    {
        assert_eq!(
            run(&format!("u: clients rate=2000 writes=0% -> a; {parts}"), 10).totals().growth,
            0,
            "{parts}"
        );
    }
}

#[test]
fn requests_that_hang_until_the_end_miss_the_goals() {
    let system = "u: clients rate=100 timeout=60s -> a; a: service timeout=60s -> d; d: database \
                  region=west";
    let engine = run(&format!("{system}; goal p99 <= 300ms; fault at 3s: cut west"), 10);
    let missed: Vec<_> = engine
        .goals()
        .iter()
        .filter(|result| !result.is_met)
        .map(|result| result.goal.metric)
        .collect();
    assert_eq!(missed, [Metric::P99, Metric::Growth]);
    assert_near("the requests from 3 s to 9 s", engine.overdue() as f64, 600.0, 0.1);

    let only_slow =
        "u: clients rate=100 timeout=60s -> s; s: store work=10s slots=2000; goal errors <= 0%";
    assert_eq!(Standing::of(&run(only_slow, 10).goals()), Standing::Meets);
}

#[test]
fn failing_fast_meets_no_goal_for_latency() {
    let half_refused = "u: clients rate=1000 -> l; l: limiter limit=500 -> a; a: service";
    let result = |goals: &str| run(&format!("{half_refused}; {goals}"), 10).goals()[0];

    for goals in ["goal p99 <= 200ms", "goal p99 <= 200ms; goal errors <= 10%"] {
        let result = result(goals);
        assert!(result.value < result.goal.most && !result.is_met, "{result:?}");
        assert!(result.describe().starts_with("p99 latency: no response for 4"), "{result:?}");
    }
    // A design may refuse requests on purpose, if its goals say so.
    assert!(result("goal p99 <= 200ms; goal errors <= 60%").is_met);
}
