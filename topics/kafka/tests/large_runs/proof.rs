//! The law that grouping records changes only what a run costs: every readout must agree on both
//! sides of each threshold at which the model changes its method, and between a grouped run and one
//! with single records. A readout that `tolerance` does not name must be equal.

use super::assert_counts_add_up;
use crate::real_cluster::Inputs;
use explainer::{Actions, Readout, Readouts, Simulation};
use kafka::{Data, World};
use sim::SECOND;
use sim::random::{Stream, stream};
use std::collections::BTreeMap;
use testkit::tier;

const LINKS: u64 = 200;
/// A random link's fault comes within this many seconds, and its producers write for `SPAN`.
const FAULT_WINDOW: u32 = 8;
const SPAN: u32 = 30;

fn pick<T: Copy>(random: &mut Stream, options: &[T]) -> T {
    options[random.below(options.len() as u32) as usize]
}

/// A link without a seed that has at most 36,000 records, and the size of its large entries.
fn random_link(seed: u64) -> (String, u32) {
    let random = &mut stream(seed, "large entries");
    let consumers = 2 + random.below(4);
    let partitions = consumers * (1 + random.below(3));
    let rate = 400 + 100 * random.below(9);
    let load_percent = pick(random, &[20, 40, 60, 130]);
    let process_us = consumers * 10_000 * load_percent / rate;

    let mut link = format!(
        "consumers={consumers}&partitions={partitions}&rate={rate}&\
         process={process_us}us&span={SPAN}&session=8&detect=3&restart=2&metadata=2"
    );
    let choices: [(&str, &[&str]); 10] = [
        ("assignor", &["range", "roundrobin", "sticky", "cooperative-sticky", "uniform"]),
        ("static", &["off", "off", "on"]),
        ("commit", &["auto", "auto", "after", "before", "transaction", "periodic"]),
        ("every", &["1000", "5000"]),
        ("batch", &["10", "20", "500"]),
        ("keys", &["0", "60", "1000&hot=30"]),
        ("acks", &["all", "all", "1&lag=200"]),
        ("net", &["1", "2", "5"]),
        ("revoke", &["0", "0", "500"]),
        ("work", &["inline", "inline", "inline", "worker"]),
    ];
    for (key, values) in choices {
        link += &format!("&{key}={}", pick(random, values));
    }

    let at_ms = 2_000 + random.below(FAULT_WINDOW * 1_000);
    let faults = [
        "crash(1)",
        "crash(2)",
        "join",
        "leave(1)",
        "restart(2)",
        "deploy",
        "hang(1,12)",
        "slow(2,4)",
        "fail(1)",
        "fail-zone(2)",
        "grow(orders,2)",
    ];
    link += &format!("&do={at_ms}ms:{}", pick(random, &faults));
    (link, pick(random, &[25, 50, 100]))
}

/// The run of a link, just after its last action.
fn start(query: &str) -> World {
    let inputs = Inputs::of(&format!("#/kafka?{query}")).expect(query);
    let mut world = World::new(&inputs.settings, inputs.seed, &Data::default());
    for (at, action) in &inputs.actions {
        world.act(*at, action).unwrap();
    }
    world
}

/// How far a readout of the `grouped` run may be off: by 5%, and by one entry for each partition or
/// the time in which that is written.
fn tolerance(readout: &Readout, grouped: &World) -> f64 {
    let partitions = grouped.cluster().partitions.len() as f64;
    let records = f64::from(grouped.entry_size().unwrap_or(1)) * partitions;
    let traffic_seconds = (grouped.now.min(grouped.system.producers.until) / SECOND) as f64;
    let seconds = records * traffic_seconds / grouped.observer.stats.acked as f64;
    let resolution = match readout.key {
        "entry" => f64::INFINITY,
        "acked" | "again" | "copies" | "given-up" | "lag" | "lag-most" | "lag-peak" | "lost"
        | "processed" | "produced" | "retries" | "second-lag" | "second-read"
        | "second-skipped" | "set-aside" | "skipped" | "waiting" => records,
        "deploy-time" | "longest" | "took" => seconds,
        // It is sampled twice a second.
        "catch-up" => seconds + 0.5,
        "leaderless" | "unread" | "unread-last" => seconds * partitions,
        "ack-wait" | "delay" | "delay-p99" => seconds * 1_000.0,
        "throughput" => records * SECOND as f64 / grouped.now as f64,
        "busiest" => 100.0 * records / grouped.observer.stats.produced as f64,
        "messages" => 0.0,
        _ => return 0.0,
    };
    resolution + 0.05 * readout.value.unwrap_or(0.0)
}

/// The readouts in which `other` differs from `exact` by more than the `grouped` run may.
fn differences(exact: &World, other: &World, grouped: &World) -> Vec<(&'static str, String)> {
    let mut differences = Vec::new();
    for (wanted, found) in exact.readouts().iter().zip(other.readouts()) {
        let agrees = match (wanted.value, found.value) {
            (Some(ours), Some(theirs)) => (ours - theirs).abs() <= tolerance(wanted, grouped),
            // A run that does not simulate each commit must not pretend to count them.
            (_, None) if matches!(found.key, "messages" | "refused") => true,
            (ours, theirs) => ours == theirs,
        };
        if !agrees {
            differences.push((found.key, format!("{}, not {}", found.text, wanted.text)));
        }
    }
    differences
}

/// Compares two runs of each workload at 7 and at 19 seconds. They differ by `exact` and `grouped`.
fn assert_same_readouts(exact: &str, grouped: &str, workloads: &[&str]) {
    let mut failures = Vec::new();
    for workload in workloads {
        let link = |side| format!("keys=600&even=on&batch=500&net=1&session=6&{workload}&{side}");
        let mut exact = start(&link(exact));
        let mut grouped = start(&link(grouped));
        for second in [7, 19] {
            exact.advance(second * SECOND);
            grouped.advance(second * SECOND);
            for (key, values) in differences(&exact, &grouped, &grouped) {
                failures.push(format!("{workload}, at {second} s: {key} is {values}"));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// In each of these, something else holds the group up, at 5,000 records a second.
const BOTTLENECKS: &[&str] = &[
    "process=100us",
    "process=150&batch=10",
    "process=1&second=3",
    "process=100us&commit=after&batch=10&net=10",
    "process=1us&partitions=1&consumers=1&net=200",
    "process=1us&partitions=1&consumers=1&net=200&copies=1",
    "process=100us&size=500000&net=10&copies=1",
    "process=100us&size=500000&net=10&partition-fetch=50000000",
    "process=100us&fetch=10240&net=10&consumers=1&copies=1",
    "process=100us&commit=before&do=1.2s:crash(1)",
    "process=100us&commit=after&batch=100&detect=4&do=1.2s:fail(2)",
];

#[test]
fn readouts_agree_on_both_sides_of_the_highest_rate_of_single_records() {
    assert_same_readouts("rate=5000&span=7", "rate=5001&span=7", BOTTLENECKS);
}

#[test]
fn readouts_agree_whether_grouping_begins_at_once_or_after_40_000_records() {
    let workloads: Vec<_> = tier::sample(BOTTLENECKS.iter().copied()).collect();
    assert_same_readouts("rate=5000&span=20", "rate=5000&span=20&entry=50", &workloads);
}

#[test]
fn readouts_agree_on_both_sides_of_a_millisecond_for_each_record() {
    let workloads = [
        "rate=1500",
        "rate=1500&consumers=1&partitions=1&size=100000&net=20&copies=1",
        "rate=1500&consumers=1&partitions=1&size=100000&net=4&batch=4&copies=1",
        "rate=1500&consumers=1&partitions=2&size=100000&net=20&commit=after&copies=1",
    ];
    assert_same_readouts("process=1&span=20", "process=999us&span=20", &workloads);
}

/// Luck decides some readouts of a run with a fault: for example, whether a batch ends just before
/// a heartbeat. So grouping is held against another seed. It may change a readout more often than
/// that does, but only in 2% of all observations.
#[test]
fn grouping_changes_no_readout_more_often_than_another_seed_does() {
    let mut observations = 0_u32;
    let mut surplus = BTreeMap::<&str, i32>::new();
    for number in tier::sparse_sample(0..LINKS) {
        let (link, size) = random_link(number);
        let mut exact = start(&format!("{link}&seed={number}"));
        let mut grouped = start(&format!("{link}&seed={number}&entry={size}"));
        let mut other_seed = start(&format!("{link}&seed={}", 1_000 + number));
        for second in [SPAN - 1, SPAN + 45] {
            for run in [&mut exact, &mut grouped, &mut other_seed] {
                run.advance(u64::from(second) * SECOND);
            }
            observations += 1;
            for (key, _) in differences(&exact, &grouped, &grouped) {
                *surplus.entry(key).or_default() += 1;
            }
            for (key, _) in differences(&exact, &other_seed, &grouped) {
                *surplus.entry(key).or_default() -= 1;
            }
        }
        assert_counts_add_up(&exact, &link);
        assert_counts_add_up(&grouped, &link);
    }
    let allowed = observations.div_ceil(50) as i32;
    assert!(surplus.values().all(|count| *count <= allowed), "{surplus:?}");
}
