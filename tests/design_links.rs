//! Each part of a reader's own design, such as a cache or a queue, has links to the explainers of
//! that kind of part, with the part's settings. The designer calls them *doors*. Each link must
//! open, and the explainer must show the same figures as the design's engine.
//!
//! A design is written as `name: kind options -> the parts that it calls`, and `run` simulates it
//! for some seconds. The last argument of `assert_near` is a relative tolerance.

#[path = "../crates/kits/designer/tests/support.rs"]
mod support;

use ::design::model::*;
use sim::SECOND;
use support::*;
use testkit::runs::value_of;

/// The first link of the part with this name.
fn explainer_link(engine: &Engine, name: &str) -> String {
    let part = engine.design().find(name).unwrap();
    let calls = engine.design().rate();
    doors(engine.design(), part, calls).remove(0).link
}

#[test]
fn a_cache_hits_as_in_its_explainer() {
    for (policy, writes) in
        [("lru", 0), ("fifo", 10), ("lfu", 0), ("arc", 5), ("sieve", 0), ("tinylfu", 0)]
    {
        let clients = format!("u: clients rate=1000 keys=3000 skew=0.9 writes={writes}% -> a");
        let engine = run(
            &format!(
                "{clients}; a: service -> c, d; c: cache size=200 policy={policy}; d: database"
            ),
            20,
        );
        let in_explainer = value_of(&cache::REGISTRATION, &explainer_link(&engine, "c"), "hits");

        assert_near(policy, hits(&engine, "c"), in_explainer, 0.03);
    }
}

#[test]
fn a_balancer_has_the_latency_of_its_explainer() {
    for policy in ["round-robin", "least-connections", "random", "two"] {
        let text = format!(
            "b: balancer policy={policy} -> a; a: service machines=4 slots=1 work=40ms queue=1000"
        );
        let engine = run(&format!("u: clients rate=60 writes=0% timeout=60s -> b; {text}"), 600);
        let in_explainer = value_of(
            &load_balancing::REGISTRATION,
            &(explainer_link(&engine, "b") + "&span=600"),
            "mean",
        );

        assert_near(policy, mean_ms(&engine), in_explainer, 0.04);
    }
}

#[test]
fn a_limiter_refuses_as_in_its_explainer() {
    for algorithm in ["token-bucket", "gcra", "fixed-window", "sliding-counter"] {
        let text = format!("l: limiter limit=50 burst=3 algorithm={algorithm} -> a; a: service");
        let engine = run(&format!("u: clients rate=80 writes=0% -> l; {text}"), 200);
        let in_explainer = value_of(
            &rate_limiting::REGISTRATION,
            &(explainer_link(&engine, "l") + "&span=200"),
            "errors",
        );
        assert_near(algorithm, percent(engine.totals().get(Metric::Errors)), in_explainer, 0.05);
    }
}

#[test]
fn timeouts_fail_as_in_the_explainer_of_retries() {
    let engine = run(
        "u: clients rate=30 writes=0% timeout=200ms -> a; a: service slots=4 work=100ms",
        4_000,
    );
    let in_explainer =
        value_of(&retries::REGISTRATION, &(explainer_link(&engine, "u") + "&span=400"), "errors");
    assert_near("errors", percent(engine.totals().get(Metric::Errors)), in_explainer, 0.05);
}

fn queue(rate: u64, seconds: u64) -> Engine {
    let back = "q: queue -> w; w: workers slots=4 work=100ms -> o; o: outside work=50us";
    run(&format!("u: clients rate={rate} writes=100% -> a; a: service -> q; {back}"), seconds)
}

#[test]
fn a_queue_has_the_backlog_and_the_wait_of_its_explainer() {
    let overloaded = queue(80, 100);
    let in_explainer = value_of(
        &queues::REGISTRATION,
        &(explainer_link(&overloaded, "q") + "&span=100&t=100"),
        "backlog",
    );
    assert_near("backlog", overloaded.totals().backlog as f64, in_explainer, 0.08);

    let steady = queue(28, 10_000);
    let waiting =
        steady.seconds().iter().map(|second| second.figures.backlog).sum::<u64>() as f64 / 10_000.0;
    // The explainer's mean time includes the 100 ms of work.
    let in_explainer =
        over_seeds(&queues::REGISTRATION, &(explainer_link(&steady, "q") + "&span=600"), "mean", 4)
            - 100.0;
    // By Little's law, the mean wait is the mean backlog divided by the rate.
    assert_near("wait", 1e3 * waiting / 28.0, in_explainer, 0.15);
}

/// The mean of a readout over several seeds.
fn over_seeds(topic: &explainer::Registration, link: &str, key: &str, seeds: u32) -> f64 {
    (1..=seeds).map(|seed| value_of(topic, &format!("{link}&seed={seed}"), key)).sum::<f64>()
        / f64::from(seeds)
}

/// A figure as the design's engine computes it, and as the explainer does.
struct Both {
    design: f64,
    explainer: f64,
}

/// The writes that a crash of the leader loses, and the latency of a write without any crash.
fn lost_writes_and_latency(commit: &str) -> (Both, Both) {
    const QUICK: &str = "&rate=100&disk=1&replay=1&spread=constant&timeout=1000";
    let back = format!("a: service -> d; d: database replicas=1 lag=200ms commit={commit}");
    let text = format!("u: clients rate=100 writes=100% -> a; {back}");

    let calm = run(&text, 30);
    let link = explainer_link(&calm, "d") + QUICK;
    let latency = Both {
        design: mean_ms(&calm),
        explainer: value_of(&replication::REGISTRATION, &link, "latency"),
    };

    let crash = design(&format!("{text}; fault 1s crash d machine 1"));
    let shares_of_mean = (1..=20).map(|seed| {
        let mut engine = Engine::new(&crash, seed);
        engine.advance(4 * SECOND);
        engine.totals().lost as f64 / 20.0
    });
    // In the explainer, too, the follower lacks the writes of one lag: 100 ms of them are on their
    // way when the leader is cut off, and 100 ms more follow before it crashes.
    let with_crash = format!("{link}&do=1.1s:cut(1);1.2s:crash(1)&t=4s");
    let lost = Both {
        design: shares_of_mean.sum(),
        explainer: value_of(&replication::REGISTRATION, &with_crash, "lost"),
    };
    (lost, latency)
}

#[test]
fn replication_loses_and_delays_writes_as_in_its_explainer() {
    let (lost, latency) = lost_writes_and_latency("async");
    assert!(lost.explainer > 10.0);
    assert_near("lost", lost.design, lost.explainer, 0.15);

    let (sync_lost, sync_latency) = lost_writes_and_latency("sync");
    assert_eq!((sync_lost.design, sync_lost.explainer), (0.0, 0.0));
    assert_near(
        "the cost of waiting",
        sync_latency.design - latency.design,
        sync_latency.explainer - latency.explainer,
        0.03,
    );
}

#[test]
fn a_cdn_hits_as_in_its_explainer() {
    for (keys, cdn) in [("keys=400", "size=20 ttl=600s"), ("keys=100 skew=0", "size=100 ttl=3s")] {
        let engine = run(
            &format!("u: clients rate=50 writes=0% {keys} -> c; c: cdn {cdn} -> f; f: store"),
            600,
        );
        assert_near(
            cdn,
            hits(&engine, "c"),
            over_seeds(&cdn::REGISTRATION, &explainer_link(&engine, "c"), "hits", 4),
            0.06,
        );
    }
}

/// The hot keys differ, and so do the other keys that share their shards.
#[test]
fn the_hot_shard_has_the_share_of_its_explainer() {
    for (split, hot) in [("hash", 50), ("hash", 80), ("range", 30)] {
        let back =
            format!("a: service -> d; d: database shards=4 split={split}; fault 0s hot {hot}%");
        let engine = run(&format!("u: clients keys=40 skew=0 writes=100% -> a; {back}"), 10);
        // The database is the design's third part, and its load is that of an average shard.
        let sum = |count: fn(&PartFigures) -> u64| {
            engine.seconds().iter().map(|second| count(&second.parts[2])).sum::<u64>()
        };
        let share = 100.0 * sum(|part| part.busiest) as f64 / sum(|part| 4 * part.load) as f64;
        assert_near(
            split,
            share,
            over_seeds(&sharding::REGISTRATION, &explainer_link(&engine, "d"), "busiest", 8),
            0.1,
        );
    }
}

/// Opens the links of a part, which fails if an explainer does not accept a link.
fn open_links_of(design: &Design, part: usize, calls: u64) {
    let topics = [
        &cache::REGISTRATION,
        &cdn::REGISTRATION,
        &hash_ring::REGISTRATION,
        &load_balancing::REGISTRATION,
        &queues::REGISTRATION,
        &rate_limiting::REGISTRATION,
        &replication::REGISTRATION,
        &retries::REGISTRATION,
        &sharding::REGISTRATION,
    ];
    for door in doors(design, part, calls) {
        let slug = door.link.split('?').next().unwrap();
        testkit::runs::run(
            topics.iter().find(|topic| topic.entry.meta.slug == slug).unwrap(),
            &door.link,
        );
    }
}

#[test]
fn every_kind_of_part_has_a_link_that_opens() {
    let design = design(
        "u: clients -> n; n: cdn -> l; l: limiter -> b; b: balancer -> a; c: cache machines=9; \
         f: store; o: outside; \
         a: service machines=40 retries=2 backoff=jitter breaker=on -> c, d, q, f; \
         d: database shards=20 replicas=5 commit=sync; q: queue -> w; w: workers -> o",
    );
    for part in 0..design.parts.len() {
        assert!(!doors(&design, part, 1_000).is_empty());
        open_links_of(&design, part, 1_000);
    }
}

#[test]
fn the_links_of_randomly_edited_designs_open() {
    for seed in 0..3 {
        let design = read(&randomly_edited(seed)).design;
        let mut engine = Engine::new(&design, seed);
        engine.advance(4 * SECOND);
        for part in 0..design.parts.len() {
            open_links_of(&design, part, engine.recent().parts[part].calls);
        }
    }
}
