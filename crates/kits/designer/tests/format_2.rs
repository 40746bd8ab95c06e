//! Tests of the options that version 2 of the text format added, each against what theory predicts.
//!
//! In the designs, `; ` separates lines. `assert_near(what, found, expected, tolerance)` allows a
//! relative error.

use super::*;

fn run(text: &str, seconds: u64) -> Engine {
    super::run(&format!("design 2; {text}"), seconds)
}

/// The same design in full and sampled.
fn both_runs(text: &str, seconds: u64) -> [Engine; 2] {
    [1, 5].map(|scale| {
        let mut engine = Engine::with_scale(&design(&format!("design 2; {text}")), 1, scale);
        engine.advance(seconds * SECOND);
        engine
    })
}

/// The mean calls a second that reach a part.
fn calls(engine: &Engine, name: &str) -> f64 {
    let part = engine.design().find(name).unwrap();
    engine.seconds().iter().map(|second| second.parts[part].calls).sum::<u64>() as f64
        / engine.seconds().len() as f64
}

/// The percentage of requests that failed.
fn errors(figures: Figures) -> f64 {
    percent(figures.get(Metric::Errors))
}

const SHOP: &str = "browse: clients rate=500 writes=0% -> app; pay: clients rate=100 writes=100% \
                    -> app; app: service timeout=30s -> db for pay -> db, bank; db: database; \
                    bank: outside work=50ms";

#[test]
fn each_kind_of_request_takes_its_own_wires_also_after_edits() {
    let text = SHOP.replace("; ", "\n");
    let renamed = edit::rename(&write(&design(SHOP)), "pay", "checkout").unwrap();
    let limited = edit::add_between(&text, Kind::Limiter, "app", "bank").unwrap().0;
    for text in [&text, &renamed, &edit::remove(&limited, "limiter").unwrap(), &limited] {
        let engine = run(text, 10);
        assert_near(text, calls(&engine, "db"), 600.0, 0.05);
        assert_near(text, calls(&engine, "bank"), 100.0, 0.1);
    }
    assert!(read(&edit::remove(&text, "pay").unwrap()).can_run());
    assert!(read(&text.replace("for pay", "for db")).problems[0].sentence.contains("name clients"));
}

#[test]
fn format_1_keeps_the_names_that_are_words_of_format_2() {
    let design = design(
        "u: clients -> east; east: service reads -> for writes -> for; for: database; fault at \
         1s: crash east",
    );
    assert_eq!(design.wires[1].mode, WireMode::Both);
    assert_eq!(design.targets(design.faults[0].trouble.target().unwrap()), [1]);
}

#[test]
fn a_slow_partner_takes_all_threads_unless_a_pool_holds_it_back() {
    let slow = format!("{SHOP}; fault at 1s: slow bank x100");
    for engine in both_runs(&slow, 12) {
        assert!(errors(engine.recent().figures) > 90.0);
        assert_eq!(
            engine.bottleneck().unwrap().sentence,
            "“bank” is the bottleneck: “app” has run out of threads, waiting for it."
        );
    }
    // The browsing clients (part 0) are spared by a bulkhead, by a crash that fails calls at once,
    // and by the unlimited threads of format 1.
    assert_eq!(
        run(&slow.replace("timeout=30s", "pool=30 pool-full=fail"), 12).totals_of(0).errors,
        0
    );
    assert_eq!(run(&format!("{slow}; fault at 5s: crash bank"), 8).recent().parts[0].refused, 0);
    assert_eq!(super::run(&slow, 12).totals_of(0).errors, 0);
}

#[test]
fn a_pool_refuses_and_waits_as_erlang_says() {
    let text = |full| {
        format!(
            "u: clients rate=400 writes=0% -> a; a: service work=1ms pool=5 pool-full={full} -> \
             p; p: outside work=10ms"
        )
    };
    // Erlang's loss formula for 5 connections and an offered load of 400/s × 10 ms = 4.
    let blocked =
        (1..=5).fold(1.0, |blocked, servers| 4.0 * blocked / (f64::from(servers) + 4.0 * blocked));
    assert_near("refused", errors(run(&text("fail"), 100).totals()), 100.0 * blocked, 0.05);
    let wait = 10.0 * flow::queueing::mean_wait(4.0, 5, 1.0).unwrap();
    assert_near("mean", mean_ms(&run(&text("wait"), 200)), 11.0 + wait, 0.05);
}

#[test]
fn parallel_calls_take_as_long_as_the_slowest_and_all_must_succeed() {
    let text = "u: clients writes=0% -> a; a: service calls=parallel -> x, y, z; x: store; y: \
                store; z: store";
    // The service takes 10 ms. The slowest of three exponential times takes 1 + 1/2 + 1/3 times
    // their mean.
    assert_near("mean", mean_ms(&run(text, 20)), 10.0 + 30.0 * (1.0 + 1.0 / 2.0 + 1.0 / 3.0), 0.02);
    assert_eq!(run(&format!("{text}; fault at 0s: crash y"), 2).totals().reads, 0);
}

#[test]
fn immutable_data_is_never_stale() {
    let stale = |data| {
        run(&format!("u: clients data={data} -> c; c: cdn -> s; s: store"), 5).totals().stale
    };
    assert!(stale("changing") > 500 && stale("immutable") == 0);
}

#[test]
fn writes_of_one_row_clash_fail_or_wait() {
    let runs = |rate, guard| {
        both_runs(
            &format!(
                "u: clients rate={rate} writes=100% keys=1 -> a; a: service work=1ms -> d; d: \
                 database slots=50 hold=10ms guard={guard}"
            ),
            200,
        )
    };
    // 50 writes a second hold the row for 10 ms each, which is a load of 0.5.
    for totals in runs(50, "none").map(|engine| engine.totals()) {
        assert_near(
            "another came within 10 ms",
            totals.clashes as f64 / totals.writes as f64,
            1.0 - libm::exp(-0.5),
            0.07,
        );
    }
    for totals in runs(50, "version").map(|engine| engine.totals()) {
        assert_near("Erlang's loss", errors(totals), 100.0 * 0.5 / 1.5, 0.07);
        assert_eq!(totals.clashes, 0);
    }
    for engine in runs(50, "lock") {
        assert_near("M/D/1 waits half a hold", mean_ms(&engine), 1.0 + 8.0 + 10.0 + 5.0, 0.05);
        assert_eq!(engine.totals().clashes, 0);
    }
    for engine in runs(150, "lock") {
        assert_eq!(engine.bottleneck().unwrap().symptom, Symptom::Contended);
    }
}

#[test]
fn a_retry_after_a_timeout_writes_twice_without_an_idempotency_key() {
    let totals = |keys| {
        run(
            &format!(
                "u: clients rate=300 writes=100% -> a; a: service timeout=200ms retries=1 -> p; \
                 p: outside idempotent={keys}"
            ),
            40,
        )
        .totals()
    };
    // The partner's time is exponential with the mean 200 ms, so 1/e of the calls exceed the
    // timeout.
    let off = totals("off");
    assert_near(
        "late first attempts",
        off.duplicates as f64 / off.requests() as f64,
        libm::exp(-1.0),
        0.04,
    );
    assert_eq!(totals("on").duplicates, 0);
}

#[test]
fn subscribers_get_every_message_and_workers_feed_their_queue() {
    let front = "u: clients rate=100 writes=100% -> a; a: service -> q; s: store";
    let topic = run(
        &format!(
            "{front}; q: queue deliver-to=all -> v, w; v: workers -> s; w: workers -> s; fault at \
             0s: crash w"
        ),
        10,
    );
    assert_near("the running subscriber", calls(&topic, "v"), calls(&topic, "q"), 0.01);
    assert_near(
        "the other's backlog",
        topic.totals().backlog as f64,
        10.0 * calls(&topic, "q"),
        0.01,
    );
    let crawler = |spawn| {
        run(&format!("{front}; q: queue -> w; w: workers machines=2 spawn={spawn} -> s"), 30)
    };
    assert_near("a geometric series", calls(&crawler(0.75), "w"), 400.0, 0.05);
    assert!(crawler(0.75).totals().growth == 0 && crawler(1.1).totals().growth > 0);
}

#[test]
fn a_failover_across_a_cut_loses_writes_and_moves_the_primary_far_away() {
    let cut = |options| {
        run(
            &format!(
                "u: clients rate=200 writes=100% -> a; a: service -> d; d: database replicas=1 \
                 replica-region=west {options}; fault at 3s: cut east for 4s"
            ),
            12,
        )
    };
    let moved = cut("");
    assert_near("the writes of 2 s", moved.totals().lost as f64, 400.0, 0.15);
    // 10 ms in the service, 8 ms in the database, and 70 ms between east and west.
    assert_near("mean", moved.recent().figures.mean as f64, 88e3, 0.05);
    let stayed = cut("promote=same-region").totals();
    assert_eq!((stayed.lost, stayed.errors), (0, 0));
    let careful = cut("commit=sync").totals();
    assert_eq!(careful.lost, 0);
    assert_near("the writes of 4 s", careful.errors as f64, 800.0, 0.15);
}

#[test]
fn clients_leave_a_crashed_region_after_a_while() {
    let engine = run(
        "u: clients writes=0% reroute=3s -> e, w; e: service; w: service region=west; fault at \
         2s: crash east",
        10,
    );
    assert_near("half of 3 s", engine.totals().errors as f64, 1_500.0, 0.05);
}

#[test]
fn autoscaling_comes_after_its_delay_and_stops_near_its_target() {
    let text = "u: clients rate=500 writes=0% -> b; b: balancer -> a; a: service slots=1 \
                machines=2 grow-to=20 startup=3s queue=20";
    assert_eq!([4, 5].map(|seconds| run(text, seconds).machines(2).len()), [2, 3]);
    let engine = run(text, 25);
    assert_eq!(
        (engine.machines(2).len(), engine.recent().figures.errors, engine.totals().cost),
        (8, 0, 900)
    );
}

#[test]
fn bytes_fill_a_link_and_cost_money() {
    let engine = run(
        "u: clients rate=250 writes=0% size=1MB timeout=60s -> a; a: service bandwidth=1Gbit/s -> \
         s; s: store",
        20,
    );
    assert_near("125 MB a second", engine.totals().reads as f64, 20.0 * 125.0, 0.05);
    assert!(engine.bottleneck().unwrap().sentence.contains("its network carries 1 Gbit/s"));
    assert_near(
        "648,000 GB and a machine",
        engine.totals().cost as f64,
        648_000.0 * 0.09 + 100.0,
        1e-6,
    );
}

#[test]
fn on_a_ring_the_other_machines_take_over_the_keys() {
    let hits = |spread| {
        let text = format!(
            "u: clients writes=0% keys=500 skew=0 -> a; a: service -> c, d; d: database; c: cache \
             machines=4 spread={spread}; fault at 1s: crash c machine 1"
        );
        // The misses are the database's share of the 1,000 reads a second.
        100.0 - run(&text, 8).recent().parts[2].calls as f64 / 10.0
    };
    assert_near("ring", hits("ring"), 100.0, 0.01);
    assert_near("modulo", hits("modulo"), 75.0, 0.08);
}
