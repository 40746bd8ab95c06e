//! Benchmarks of whole explainers in three sizes: opening a run, doing an action, drawing frames
//! while it plays, seeking.

use super::{BenchRunner, RUNS, median};
use explainer::{Entry, Player, View};
use sim::Micros;

struct BenchScenario {
    slug: &'static str,
    name: &'static str,
    query: &'static str,
    /// The action that is measured, such as a new server that makes keys move.
    act: &'static str,
    /// The virtual time of the action and of the first measured frame.
    at: Micros,
}

const fn scenario(
    slug: &'static str,
    name: &'static str,
    query: &'static str,
    act: &'static str,
    at: Micros,
) -> BenchScenario {
    BenchScenario { slug, name, query, act, at }
}

const SCENARIOS: [BenchScenario; 14] = [
    scenario(
        "hash-ring",
        "5 servers × 16, 1,000 keys",
        "servers=5&vnodes=16&keys=1000",
        "add",
        1_000_000,
    ),
    scenario(
        "hash-ring",
        "100 × 100, 10,000 keys",
        "servers=100&vnodes=100&keys=10000",
        "add",
        1_000_000,
    ),
    scenario(
        "hash-ring",
        "1,000 × 100, 100,000 keys",
        "servers=1000&vnodes=100&keys=100000",
        "add",
        1_000_000,
    ),
    scenario("quorum", "5 nodes, one write", "", "write(1,x)", 1_000),
    scenario(
        "quorum",
        "7 nodes, 4 clients, 40/s",
        "nodes=7&clients=4&load=40&span=2000",
        "crash(2)",
        400_000,
    ),
    scenario(
        "quorum",
        "9 nodes, 8 clients, 500/s",
        "nodes=9&n=5&clients=8&keys=16&load=500&span=4000",
        "crash(2)",
        400_000,
    ),
    scenario("kafka", "6 partitions × 3 consumers", "", "join", 12_000_000),
    scenario("kafka", "24 × 8, 100/s", "partitions=24&consumers=8&rate=100", "join", 12_000_000),
    scenario(
        "kafka",
        "500 × 100, 1,000/s",
        "partitions=500&consumers=100&rate=1000&process=80&span=40",
        "crash(3)",
        12_000_000,
    ),
    scenario("cache", "24 keys, 200/s", "", "write(1,1)", 400_000),
    scenario(
        "cache",
        "3 nodes, 400 keys, 2,000/s",
        "nodes=3&keys=400&capacity=40&rate=2000",
        "crash(1)",
        400_000,
    ),
    scenario(
        "cache",
        "4 nodes, 4,000 keys, 5,000/s",
        "nodes=4&keys=4000&capacity=400&rate=5000&slots=40&db=5&clients=8",
        "crash(1)",
        400_000,
    ),
    scenario("lsm-tree", "100,000 operations", "keys=20000&ops=100000", "get(7)", 10_000_000),
    scenario(
        "b-tree",
        "100,000 random keys",
        "keys=100000&pages=4k&cache=200&ops=4000",
        "find(7)",
        2_000_000,
    ),
];

/// How many frames of a playing run are measured, at 60 frames per second.
const FRAMES: u64 = 120;
const SEEKS: u64 = 100;

pub fn run(runner: &mut BenchRunner) {
    for scenario in &SCENARIOS {
        let Some(entry) = runner.entry(scenario.slug) else { continue };
        opening_and_action(runner, entry, scenario);
        let mut player = scenario.open(entry);
        frames(runner, &mut *player, entry.meta.pace, scenario);
        random_seeks(runner, &mut *player, scenario);
    }
    seeks_in_ten_minutes(runner);
    large_kafka(runner);
    studies(runner);
}

impl BenchScenario {
    fn open(&self, entry: &Entry) -> Box<dyn Player> {
        let (link, _) = link::parse(&format!("#/{}?{}", self.slug, self.query));
        let (player, _) = (entry.open)(&link);
        player
    }

    /// Records the time of one part of this scenario.
    fn report(&self, runner: &mut BenchRunner, part: &str, ms: f64) {
        runner.row(format!("{}, {}: {part}", self.slug, self.name), ms, "ms");
    }
}

fn longest(times: &[f64]) -> f64 {
    times.iter().copied().fold(0.0, f64::max)
}

fn opening_and_action(runner: &mut BenchRunner, entry: &Entry, scenario: &BenchScenario) {
    let opening_ms = runner.median(|| scenario.open(entry));
    scenario.report(runner, "open", opening_ms);

    let action_times = (0..RUNS).map(|_| {
        let mut player = scenario.open(entry);
        player.seek(scenario.at);
        runner.ms(|| player.act(scenario.act))
    });
    let action_ms = median(action_times.collect());
    scenario.report(runner, scenario.act, action_ms);
}

/// Measures the frames before, at and after the scenario's action, which it adds to the run.
fn frames(
    runner: &mut BenchRunner,
    player: &mut dyn Player,
    pace: Micros,
    scenario: &BenchScenario,
) {
    let at = scenario.at;
    player.seek(at);
    let first = frame_ms(runner, player, at);
    scenario.report(runner, "first frame", first);

    let _ = player.act(scenario.act);
    let after_action = frame_ms(runner, player, at);
    scenario.report(runner, "first frame after the action", after_action);

    // The virtual time between two frames at 60 frames per second.
    let step = pace / 60;
    let times: Vec<f64> = (1..=FRAMES).map(|i| frame_ms(runner, player, at + i * step)).collect();
    let slowest = longest(&times);
    scenario.report(runner, "frame", median(times));
    scenario.report(runner, "longest of 120 frames", slowest);
}

/// How long it takes to seek to a moment, and to draw and paint it.
fn frame_ms(runner: &mut BenchRunner, player: &mut dyn Player, to: Micros) -> f64 {
    let begun = (runner.now)();
    player.seek(to);
    let scene = player.scene(&View::sized(860.0, 560.0));
    (runner.paint)(&scene);
    (runner.now)() - begun
}

fn random_seeks(runner: &mut BenchRunner, player: &mut dyn Player, scenario: &BenchScenario) {
    // A linear congruential generator with Knuth's constants. Its high bits are the most random.
    let mut random = 7u64;
    let mut times = Vec::new();
    for _ in 0..SEEKS {
        random =
            random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        let to = (random >> 33) % player.end().max(1);
        times.push(runner.ms(|| player.seek(to)));
    }
    scenario.report(runner, "longest of 100 seeks", longest(&times));
}

/// Ten minutes of Kafka with a crash and a rolling deploy: at a million records a second, and at a
/// tenth and a hundredth of that size.
fn large_kafka(runner: &mut BenchRunner) {
    let Some(entry) = runner.entry("kafka") else { return };
    const SIZES: [(&str, &str); 3] = [
        ("5 × 2, 10,000/s", "rate=10000&partitions=5&consumers=2"),
        ("50 × 10, 100,000/s", "rate=100000&partitions=50&consumers=10"),
        ("500 × 100, 1,000,000/s", "rate=1000000&partitions=500&consumers=100"),
    ];
    const REST: &str = "process=50us&keys=0&batch=500&net=1&span=600&do=20s:crash(2);80s:deploy";
    for (name, size) in SIZES {
        let (link, _) = link::parse(&format!("#/kafka?{size}&{REST}"));
        let scenario = scenario("kafka", name, size, "", 0);
        let opening_ms = runner.median(|| (entry.open)(&link));
        scenario.report(runner, "open ten minutes", opening_ms);
        random_seeks(runner, &mut *(entry.open)(&link).0, &scenario);
    }
}

/// Measures the computations behind the quorum explainer's charts, which take longer than a frame.
fn studies(runner: &mut BenchRunner) {
    let Some(entry) = runner.entry("quorum") else { return };
    for delay in ["lnkd-disk", "ymmr", "wan"] {
        let (link, _) = link::parse(&format!("#/quorum?w=1&r=1&delay={delay}"));
        for mut study in (entry.open)(&link).0.studies() {
            let value = runner.ms(|| while study.step() {});
            runner.row(format!("quorum, {delay}: {}", study.chart().key), value, "ms");
        }
    }
}

/// Seeking in a run of ten minutes with an action every 12 s, for hash rings of three sizes.
fn seeks_in_ten_minutes(runner: &mut BenchRunner) {
    let Some(entry) = runner.entry("hash-ring") else { return };
    for BenchScenario { name, query, .. } in
        SCENARIOS.into_iter().filter(|scenario| scenario.slug == "hash-ring")
    {
        let act = |i: u32| {
            let server = i / 4 % 5 + 1;
            let acts = [
                "add".into(),
                format!("crash({server})"),
                format!("lookup(user:{i})"),
                format!("restart({server})"),
            ];
            let act = acts.into_iter().nth(i as usize % 4).unwrap_or_default();
            format!("{}s:{act}", i * 12 + 1)
        };
        let acts: Vec<String> = (0..50).map(act).collect();
        let (link, _) = link::parse(&format!("#/hash-ring?{query}&do={}", acts.join(";")));
        let mut player = (entry.open)(&link).0;
        let end = player.end();
        // Multiplying by a prime visits 200 evenly spaced moments in a scattered order.
        let times: Vec<f64> =
            (0..200u64).map(|i| runner.ms(|| player.seek(i * 7_919 % 200 * end / 200))).collect();
        runner.row(
            format!("hash-ring, {name}: longest of 200 seeks in ten minutes"),
            longest(&times),
            "ms",
        );
    }
}
