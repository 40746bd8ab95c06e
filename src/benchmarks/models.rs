//! Benchmarks of the algorithms in `src/models`, without pictures or simulated time.

use super::BenchRunner;
use cache::model::curves::Curves;
use cache::model::sample::{KEYS, REQUESTS, zipf};
use cache::model::{Cache, Optimal, Policy, next_uses};
use hash_ring::model::{HashFn, Method, Placement, Server, cassandra_tokens_for, slots_create};
use histories::linear::{Checker, STEPS, Verdict};
use histories::sample;
use kafka::model as kafka;
use quorum::model::pbs::{Fitted, Trials};
use std::rc::Rc;

/// Each way of placing keys on `n` servers, with its name in the results.
fn methods(n: u32) -> Vec<(&'static str, Method)> {
    let hash = HashFn::XxHash64;
    let mut all = vec![
        ("ring", Method::Ring { hash, vnodes: 100 }),
        ("ketama, weighted", Method::KetamaWeighted),
        ("ketama", Method::Ketama),
        ("groupcache", Method::Groupcache { replicas: 100 }),
        ("cassandra", Method::Cassandra),
        ("redis slots", Method::RedisSlots { owner: Rc::new(slots_create(n)) }),
        ("mod n", Method::ModN { hash }),
        ("jump", Method::Jump { hash }),
        ("guava", Method::Guava { hash }),
        ("rendezvous", Method::Rendezvous { seed: 0 }),
        ("maglev", Method::MaglevSip { size: 65_537 }),
        ("maglev, xxhash", Method::MaglevXx { size: 65_537 }),
    ];
    for (name, function) in HashFn::ALL.map(|hash| (hash.name(), hash)) {
        if function != hash {
            all.push((name, Method::Ring { hash: function, vnodes: 100 }));
        }
    }
    all
}

fn servers(n: u32) -> Vec<Server> {
    let server = |i| {
        let name = format!("cache-{i}");
        let tokens = cassandra_tokens_for(&name, 100, 7);
        Server { name, weight: 100, tokens }
    };
    (1..=n).map(server).collect()
}

/// How many keys per second each placement method finds the server of.
pub fn lookups(runner: &mut BenchRunner) {
    let keys: Vec<String> = (0..100_000).map(|i| format!("user:{}", i * 37 % 900_007)).collect();
    for n in [10u32, 1_000] {
        let servers = servers(n);
        for (name, method) in methods(n) {
            let placement = Placement::build(&method, &servers);
            // With rendezvous hashing, each look-up computes a score for every server. That takes
            // longer, so fewer keys are looked up.
            let count = if placement.needs_key() { keys.len() / n as usize } else { keys.len() };
            let keys = keys.get(..count).unwrap_or_default();
            let look_up = || {
                keys.iter()
                    .map(|key| u64::from(placement.owner(key.as_bytes()).unwrap_or(0)))
                    .sum::<u64>()
            };
            let value = keys.len() as f64 / runner.median(look_up) * 1e3;
            runner.row(format!("lookup, {name}, {n} servers"), value, "keys/s");
        }
        if n == 1_000 {
            let placement =
                Placement::build(&Method::Ring { hash: HashFn::XxHash64, vnodes: 100 }, &servers);
            let mut positions: Vec<u64> =
                keys.iter().map(|key| placement.position(key.as_bytes())).collect();
            positions.sort_unstable();
            let sweep = || {
                let mut out = Vec::new();
                placement.owners_of_sorted(&positions, &mut out);
                out
            };
            let value = runner.median(sweep);
            runner.row("owners of 100,000 sorted keys, 100,000 points".into(), value, "ms");
        }
    }
}

/// The speed of the Monte Carlo trials that estimate how stale a quorum's reads are.
pub fn staleness(runner: &mut BenchRunner) {
    const TRIALS: u32 = 100_000;
    for fitted in [Fitted::LnkdSsd, Fitted::Ymmr, Fitted::Wan] {
        let value = runner.median(|| {
            let mut trials = Trials::new(fitted.config(3), TRIALS, 7);
            trials.step(TRIALS);
            trials.visible_after(1, 1, 0.999)
        });
        runner.row(
            format!("staleness, {}, N = 3", fitted.name()),
            f64::from(TRIALS) / value * 1e3,
            "trials/s",
        );
    }
}

/// Benchmarks the linearizability checker on histories of 1,000 operations by ten clients on one
/// register. The cases vary in values (all distinct, or only five), unanswered writes (none, or 2%)
/// and outcome (linearizable, violated near the end, or needing an exhaustive search).
pub fn histories(runner: &mut BenchRunner) {
    for (values, lost) in [(1_000, 0), (1_000, 20), (5, 0), (5, 20)] {
        let good = sample::good(7, 10, 1_000, values, lost);
        let stale = sample::broken(&good).unwrap_or_default();
        let lost_update = sample::lost_update(&good);
        let flicker = sample::flicker(&good);
        let all = [
            ("linearizable", good),
            ("stale read", stale),
            ("lost update", lost_update),
            ("every order", flicker),
        ];
        for (name, history) in all {
            let history = Rc::new(history);
            let mut verdict = "";
            let value = runner.median(|| {
                let mut checker = Checker::new(history.clone(), STEPS);
                while checker.step(10_000) {}
                verdict = match checker.verdict() {
                    Some(Verdict::Linearizable) => "linearizable",
                    Some(Verdict::Broken(_)) => "broken",
                    _ => "undecided",
                };
            });
            runner.row(
                format!("history of 1,000, {values} values, {lost}‰ lost, {name}: {verdict}"),
                value,
                "ms",
            );
        }
    }
}

/// The time that each Kafka assignor needs for one rebalance of a large consumer group.
pub fn bench_kafka_assignors(runner: &mut BenchRunner) {
    for (name, assignor, topics, subscriptions) in kafka::sample::cases() {
        let (topics, members) = kafka::sample::large(assignor, topics, subscriptions);
        let value = runner.median(|| kafka::assign(assignor, &topics, &members));
        runner.row(name, value, "ms");
    }
}

/// The capacity of each measured cache, in keys.
pub const CAPACITY: u64 = 1_000;

/// How many requests of a trace miss the cache under an eviction policy.
pub fn misses(policy: Policy, trace: &[u32]) -> usize {
    let mut cache = Cache::new(policy, CAPACITY, 1);
    trace.iter().filter(|key| !cache.request(**key)).count()
}

/// How many requests per second a cache serves under each eviction policy.
pub fn evictions(runner: &mut BenchRunner) {
    let (trace, _) = zipf(REQUESTS, KEYS, 1.0, 7);
    // An untimed warm-up run, so that the browser's JIT compiler has optimised the code.
    for policy in Policy::ALL {
        std::hint::black_box(misses(policy, &trace));
    }
    let speed = |ms: f64| f64::from(REQUESTS) / ms * 1e3;
    for policy in Policy::ALL {
        let value = speed(runner.median(|| misses(policy, &trace)));
        runner.row(format!("cache of {CAPACITY}, {}", policy.name()), value, "requests/s");
    }
    // Bélády's optimum evicts the key that is needed furthest in the future.
    let best = || {
        let mut cache = Optimal::new(trace.len(), CAPACITY);
        next_uses(&trace)
            .into_iter()
            .zip(0..)
            .filter(|(next, at)| !cache.request(*at, *next))
            .count()
    };
    let value = speed(runner.median(best));
    runner.row(format!("cache of {CAPACITY}, Bélády"), value, "requests/s");
}

/// The time to compute the miss-ratio curves of a million requests, one for each eviction policy.
pub fn curves(runner: &mut BenchRunner) {
    let (trace, keys) = zipf(REQUESTS, KEYS, 1.0, 7);
    let trace = Rc::new(trace);
    let value = runner.ms(|| {
        let mut curves = Curves::new(trace.clone(), keys, 1);
        while curves.step(20_000) {}
        curves.done()
    });
    runner.row("curves of 12 rules and the optimum, 20 sizes".into(), value, "ms");
}
