//! Benchmarks of whole explainers in three sizes: opening a run, doing an action, drawing frames
//! while it plays, seeking.

use super::{BenchRunner, RUNS, median};
use explainer::{Player, View};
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

const fn scale(
    slug: &'static str,
    name: &'static str,
    query: &'static str,
    act: &'static str,
    at: Micros,
) -> BenchScenario {
    BenchScenario { slug, name, query, act, at }
}

const SCALES: [BenchScenario; 14] = [
    scale(
        "hash-ring",
        "5 servers × 16, 1,000 keys",
        "servers=5&vnodes=16&keys=1000",
        "add",
        1_000_000,
    ),
    scale(
        "hash-ring",
        "100 × 100, 10,000 keys",
        "servers=100&vnodes=100&keys=10000",
        "add",
        1_000_000,
    ),
    scale(
        "hash-ring",
        "1,000 × 100, 100,000 keys",
        "servers=1000&vnodes=100&keys=100000",
        "add",
        1_000_000,
    ),
    scale("quorum", "5 nodes, one write", "", "write(1,x)", 1_000),
    scale(
        "quorum",
        "7 nodes, 4 clients, 40/s",
        "nodes=7&clients=4&load=40&span=2000",
        "crash(2)",
        400_000,
    ),
    scale(
        "quorum",
        "9 nodes, 8 clients, 500/s",
        "nodes=9&n=5&clients=8&keys=16&load=500&span=4000",
        "crash(2)",
        400_000,
    ),
    scale("kafka", "6 partitions × 3 consumers", "", "join", 12_000_000),
    scale("kafka", "24 × 8, 100/s", "partitions=24&consumers=8&rate=100", "join", 12_000_000),
    scale(
        "kafka",
        "500 × 100, 1,000/s",
        "partitions=500&consumers=100&rate=1000&process=80",
        "crash(3)",
        12_000_000,
    ),
    scale("cache", "24 keys, 200/s", "", "write(1,1)", 400_000),
    scale(
        "cache",
        "3 nodes, 400 keys, 2,000/s",
        "nodes=3&keys=400&capacity=40&rate=2000",
        "crash(1)",
        400_000,
    ),
    scale(
        "cache",
        "4 nodes, 4,000 keys, 5,000/s",
        "nodes=4&keys=4000&capacity=400&rate=5000&slots=40&db=5&clients=8",
        "crash(1)",
        400_000,
    ),
    scale("lsm-tree", "100,000 operations", "keys=20000&ops=100000", "get(7)", 10_000_000),
    scale(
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
    for BenchScenario { slug, name, query, act, at } in SCALES {
        let Some(entry) = runner.entry(slug) else { continue };
        let fragment = format!("#/{slug}?{query}");
        let open = || (entry.open)(&link::parse(&fragment).0).0;
        let what = |part: &str| format!("{slug}, {name}: {part}");
        let value = runner.median(open);
        runner.row(what("open"), value, "ms");
        let acts = (0..RUNS).map(|_| {
            let mut player = open();
            player.seek(at);
            runner.ms(|| player.act(act))
        });
        let value = median(acts.collect());
        runner.row(what(act), value, "ms");

        let mut player = open();
        player.seek(at);
        let frame = |runner: &mut BenchRunner, player: &mut dyn Player, to: Micros| {
            let begun = (runner.now)();
            player.seek(to);
            let scene = player.scene(&View::sized(860.0, 560.0));
            (runner.paint)(&scene);
            (runner.now)() - begun
        };
        let first = frame(runner, &mut *player, at);
        runner.row(what("first frame"), first, "ms");
        let _ = player.act(act);
        let after = frame(runner, &mut *player, at);
        runner.row(what("first frame after the action"), after, "ms");
        // The virtual time between two frames at 60 frames per second.
        let step = entry.meta.pace / 60;
        let all: Vec<f64> =
            (1..=FRAMES).map(|i| frame(runner, &mut *player, at + i * step)).collect();
        let longest = all.iter().copied().fold(0.0, f64::max);
        runner.row(what("frame"), median(all), "ms");
        runner.row(what("longest of 120 frames"), longest, "ms");

        let mut random = 7u64;
        let mut times = Vec::new();
        for _ in 0..SEEKS {
            random = random
                .wrapping_mul(6_364_136_223_846_793_005)
                .wrapping_add(1_442_695_040_888_963_407);
            let to = (random >> 33) % player.end().max(1);
            times.push(runner.ms(|| player.seek(to)));
        }
        let longest = times.iter().copied().fold(0.0, f64::max);
        runner.row(what("longest of 100 seeks"), longest, "ms");
    }
    seeks_in_ten_minutes(runner);
    studies(runner);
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
        SCALES.into_iter().filter(|scale| scale.slug == "hash-ring")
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
        let times: Vec<f64> =
            (0..200u64).map(|i| runner.ms(|| player.seek(i * 7_919 % 200 * end / 200))).collect();
        let longest = times.iter().copied().fold(0.0, f64::max);
        runner.row(
            format!("hash-ring, {name}: longest of 200 seeks in ten minutes"),
            longest,
            "ms",
        );
    }
}
