//! Compares the eviction policies with reference implementations (libCacheSim 0.3.5, cachetools
//! 8.0.1): each hit and each evicted key on short traces, and the number of misses on long ones.
//!
//! The recorded results are nested by trace, capacity and policy. `runs::agrees` registers a passed
//! comparison for the documentation.

use super::runs;
use cache::model::{Cache, EvictionReason, Key, Optimal, Policy, next_uses};
use serde_json::Value;
use sha2::{Digest, Sha256};
use testkit::Json;

/// Loads `tests/truth/NAME.json`.
macro_rules! truth {
    ($name:literal) => {
        serde_json::from_str::<Value>(include_str!(concat!("truth/", $name, ".json"))).expect($name)
    };
}

fn read(text: &str) -> Vec<Key> {
    text.split_whitespace().map(|word| word.parse().expect("a number")).collect()
}

fn trace(name: &str) -> Vec<Key> {
    match name {
        "zipf10_1k" => read(include_str!("truth/cache_trace_zipf10_1k.txt")),
        "scan_mixed" => read(include_str!("truth/cache_trace_scan_mixed.txt")),
        "short_zipf" => read(include_str!("truth/cache_trace_short_zipf.txt")),
        "loop_1200" => (0..100_000).map(|i| i % 1_200 + 1).collect(),
        "short_loop" => (0..200).map(|i| i % 10 + 1).collect(),
        _ => panic!("{name}"),
    }
}

/// The policy that the files with recorded results call `name`. Returns `None` for Random and
/// W-TinyLFU, which have tests of their own.
fn policy_named(name: &str) -> Option<Policy> {
    let plain = |policy: &Policy| {
        !matches!(policy, Policy::Random | Policy::TinyLfu) && policy.name() == name
    };
    Policy::ALL.into_iter().find(plain)
}

fn misses(policy: Policy, capacity: u64, seed: u64, trace: &[Key]) -> u64 {
    let mut cache = Cache::new(policy, capacity, seed);
    trace.iter().filter(|key| !cache.request(**key)).count() as u64
}

/// For each request, whether it hits under Bélády's optimal policy.
fn optimal_hits(capacity: u64, trace: &[Key]) -> Vec<bool> {
    let mut cache = Optimal::new(trace.len(), capacity);
    next_uses(trace).into_iter().zip(0..).map(|(next, at)| cache.request(at, next)).collect()
}

#[test]
fn the_traces_are_the_ones_that_were_run() {
    for (name, recorded) in truth!("cache_miss_counts").object("traces") {
        let lines: String = trace(name).iter().map(|key| format!("{key}\n")).collect();
        let found: String =
            Sha256::digest(lines.as_bytes()).iter().map(|byte| format!("{byte:02x}")).collect();
        assert_eq!(recorded["sha256_uncompressed"], found.as_str(), "{name}");
    }
}

/// Replays a trace, and compares each hit and each evicted key with the recording. Returns the
/// number of evicted keys.
fn assert_each_request(
    policy: Policy,
    capacity: u64,
    trace: &[Key],
    expected: &Value,
    what: &str,
) -> usize {
    let recorded_hits = expected.text("hits").as_bytes();
    let mut cache = Cache::new(policy, capacity, 1);
    let mut victims = 0;
    for (index, key) in trace.iter().enumerate() {
        let mut evicted: Vec<(Key, EvictionReason)> = Vec::new();
        let hit = cache.hit(*key);
        assert_eq!(hit, recorded_hits[index] == b'H', "{what}: request {index}");
        if !hit {
            assert!(cache.insert(*key, 1, &mut evicted));
        }
        assert!(cache.len() as u64 <= capacity && cache.used() == cache.len() as u64);

        let mut gone: Vec<u64> = evicted.iter().map(|(key, _)| u64::from(*key)).collect();
        let mut wanted = expected["evicted"].list_of::<u64>(index);
        gone.sort_unstable();
        wanted.sort_unstable();
        assert_eq!(gone, wanted, "{what}: victims of request {index}");
        victims += gone.len();
    }
    victims
}

#[test]
fn short_traces_have_the_same_hits_and_evictions() {
    let mut sequences = 0;
    let mut victims = 0;
    for (name, capacities) in truth!("cache_short_sequences").object("results") {
        let trace = trace(name);
        for (capacity, policies) in capacities.entries() {
            let capacity: u64 = capacity.parse().expect("a capacity");
            for (policy_name, expected) in policies.entries() {
                let what = format!("{policy_name}, {name}, {capacity}");
                let wanted: Vec<bool> = expected.text("hits").bytes().map(|c| c == b'H').collect();
                assert_eq!(wanted.len(), trace.len());
                if policy_name == "Belady" {
                    assert_eq!(optimal_hits(capacity, &trace), wanted, "{what}");
                    sequences += 1;
                }
                let Some(policy) = policy_named(policy_name) else { continue };
                sequences += 1;
                victims += assert_each_request(policy, capacity, &trace, expected, &what);

                // The function `Cache::request` does not report evicted keys, but it must lead to
                // the recorded number of misses, too.
                let all = misses(policy, capacity, 1, &trace);
                assert_eq!(expected["misses"], all, "{what}");
            }
        }
    }
    assert!(sequences == 38 && victims > 3_000, "{sequences} sequences, {victims} victims");
    runs::agrees(
        "runs of a policy on a short trace: libCacheSim 0.3.5, on every hit and every evicted \
         key; random eviction, W-TinyLFU and the keys that the optimal policy evicts are left out",
        sequences,
    );
}

#[test]
fn long_traces_have_the_same_number_of_misses() {
    let mut compared = 0;
    for (name, capacities) in truth!("cache_miss_counts").object("results") {
        let trace = trace(name);
        for (capacity, policies) in capacities.entries() {
            let capacity: u64 = capacity.parse().expect("a capacity");
            for (policy_name, expected) in policies.entries() {
                let found = match policy_name.as_str() {
                    "Belady" => {
                        optimal_hits(capacity, &trace).iter().filter(|hit| !**hit).count() as u64
                    }
                    _ => match policy_named(policy_name) {
                        Some(policy) => misses(policy, capacity, 1, &trace),
                        None => continue,
                    },
                };
                assert_eq!(expected["misses"], found, "{policy_name}, {name}, {capacity}");
                compared += 1;
            }
        }
    }
    assert!(compared >= 90, "{compared}");
    runs::agrees(
        "runs of a policy on a long trace: libCacheSim 0.3.5, on the exact number of misses; \
         random eviction and W-TinyLFU are left out",
        compared,
    );
}

#[test]
fn random_eviction_misses_about_as_often_as_cachetools() {
    let mut compared = 0;
    for (name, capacities) in truth!("cache_miss_counts").object("results") {
        let trace = trace(name);
        for (capacity, policies) in capacities.entries() {
            let recorded = &policies["Random"];
            let mean = recorded.f64("misses_mean");
            let spread = recorded.f64("misses_stdev");
            let capacity: u64 = capacity.parse().expect("a capacity");
            let runs: Vec<f64> =
                (0..10).map(|seed| misses(Policy::Random, capacity, seed, &trace) as f64).collect();
            let found = runs.iter().sum::<f64>() / 10.0;
            // Two means of ten runs each may differ by five standard errors, and by one miss
            // because of rounding.
            let tolerance = 5.0 * spread * (0.2f64).sqrt() + 1.0;
            assert!(
                (found - mean).abs() <= tolerance,
                "{name}, {capacity}: {found} for {mean} ± {spread}"
            );
            compared += 1;
        }
    }
    runs::agrees(
        "pairs of a trace and a cache size: the Python package cachetools 8.0.1, on the mean \
         misses of random eviction over ten runs, within five standard errors and one miss",
        compared,
    );
}
