//! Runs random links twice, record by record and with large entries, and compares the two.
//!
//! Luck decides some outcomes of a run with single records, such as whether a long batch ends just
//! before a heartbeat. So if the two differ, the single records are drawn again with other seeds.
//! One of these runs must agree in every respect, except for `KNOWN_DIFFERENCES`.

use super::assert_counts_add_up;
use crate::real_cluster::Inputs;
use explainer::{Actions, Simulation};
use kafka::Holder;
use kafka::{Data, Settings, World};
use sim::SECOND;
use sim::random::{Stream, stream};
use testkit::tier;

const LINKS: u64 = 200;
const MOST_SEEDS: u64 = 20;
/// The seeds of the links that agree with no run of single records. The README has their errors.
/// A link that begins to agree must be taken off the list.
const KNOWN_DIFFERENCES: [u64; 6] = [28, 35, 38, 78, 104, 193];
/// A link's fault comes within this many seconds, and its producers write for `SPAN`.
const FAULT_WINDOW: u32 = 8;
const SPAN: u32 = 30;

fn pick<T: Copy>(random: &mut Stream, options: &[T]) -> T {
    options[random.below(options.len() as u32) as usize]
}

/// A link with at most 36,000 records, and the size of its large entries.
fn random_link(seed: u64) -> (String, u32) {
    let random = &mut stream(seed, "large entries");
    let consumers = 2 + random.below(4);
    let partitions = consumers * (1 + random.below(3));
    let rate = 400 + 100 * random.below(9);
    let load_percent = pick(random, &[20, 40, 60, 130]);
    let process_us = consumers * 10_000 * load_percent / rate;

    let mut link = format!(
        "#/kafka?seed={seed}&consumers={consumers}&partitions={partitions}&rate={rate}&\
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

fn run(inputs: &Inputs, entry_size: u32, other_seed: u64) -> World {
    let settings = Settings { least_entry_size: entry_size, ..inputs.settings.clone() };
    let mut world = World::new(&settings, inputs.seed + other_seed * LINKS, &Data::default());
    for (at, action) in &inputs.actions {
        world.act(*at, action).unwrap();
    }
    world.advance(u64::from(SPAN + 45) * SECOND);
    world
}

fn owners(run: &World) -> Vec<Holder> {
    run.partitions().map(|partition| partition.holder()).collect()
}

/// What differs between a link's two runs.
fn differences(exact: &World, coarse: &World) -> Vec<String> {
    assert_eq!(exact.entry_size(), None);
    let size = coarse.entry_size().expect("large entries");

    let mut differences = Vec::new();
    let rebalances = |run: &World| run.observer.rebalances_since(0);
    if owners(exact) != owners(coarse) {
        differences.push("the owners".into());
    }
    if rebalances(exact) != rebalances(coarse) {
        differences.push(format!("{} rebalances, not {}", rebalances(coarse), rebalances(exact)));
    }

    let one_entry_each = u64::from(size) * exact.cluster().partitions.len() as u64;
    let counts = |run: &World| {
        let stats = &run.observer.stats;
        [run.observer.lag.peak.lag, stats.again, stats.skipped, stats.lost]
    };
    let names = ["peak lag", "repeats", "skips", "losses"];
    for (name, (wanted, found)) in names.iter().zip(counts(exact).into_iter().zip(counts(coarse))) {
        if wanted.abs_diff(found) > one_entry_each.max(wanted / 20) {
            differences.push(format!("{name}: {found}, not {wanted}"));
        }
    }
    differences
}

#[test]
fn large_entries_give_the_results_of_single_records() {
    let mut failures = Vec::new();
    for (link, size) in tier::sparse_sample((0..LINKS).map(random_link)) {
        let inputs = Inputs::of(&link).expect(&link);
        let coarse = run(&inputs, size, 0);
        let exact = run(&inputs, 1, 0);
        assert_counts_add_up(&coarse, &link);
        assert_counts_add_up(&exact, &link);

        let found = differences(&exact, &coarse);
        let agrees_with =
            |other_seed| differences(&run(&inputs, 1, other_seed), &coarse).is_empty();
        let agrees = found.is_empty() || (1..MOST_SEEDS).any(agrees_with);
        if agrees == KNOWN_DIFFERENCES.contains(&inputs.seed) {
            let verdict = if agrees { "agrees now".into() } else { found.join("; ") };
            failures.push(format!("{link}&entry={size}: {verdict}"));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
