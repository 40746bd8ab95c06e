//! Benchmarks that run in native code. The page runs some of them, too, so that the times can be
//! compared.
#![allow(
    clippy::disallowed_types,
    reason = "a benchmark needs a clock; this program never runs in a browser"
)]

use explainer::{Entry, grouped};
use histories::jepsen;
use histories::zones::Watch;
use moving_parts::benchmarks::{self, BenchRunner, PARTS, RUNS, Row, median};
use moving_parts::explainers::REGISTRY;
use std::hint::black_box;
use std::time::Instant;

#[path = "caches.rs"]
mod caches;
#[path = "sheets.rs"]
mod sheets;

/// Measures how long a call takes, in milliseconds.
fn ms<T>(work: impl FnOnce() -> T) -> f64 {
    let begun = Instant::now();
    black_box(work());
    begun.elapsed().as_secs_f64() * 1e3
}

pub fn run() {
    let begun = Instant::now();
    let now = || begun.elapsed().as_secs_f64() * 1e3;
    let entries: Vec<&'static Entry> = REGISTRY.iter().collect();
    let mut paint = |scene: &_| {
        black_box(scene);
    };
    let mut runner =
        BenchRunner { now: &now, paint: &mut paint, entries: &entries, rows: Vec::new() };
    PARTS.iter().for_each(|part| part(&mut runner));
    let mut rows = runner.rows;
    links(&mut rows);
    histories(&mut rows);
    caches::run(&mut rows);
    sheets::run(&mut rows);
    print(&rows);
}

/// Runs only the benchmarks of the capacity calculator.
pub fn run_sheet_benchmarks() {
    let mut rows = Vec::new();
    sheets::run(&mut rows);
    print(&rows);
}

fn links(rows: &mut Vec<Row>) {
    let acts: Vec<String> = (0..100).map(|i| format!("{i}.25s:lookup(user:{i})")).collect();
    let text = format!("#/hash-ring?v=1&servers=50&vnodes=64&seed=7&do={}&t=12.4", acts.join(";"));
    let round_trip = || link::write(&link::parse(&text).0).len();
    // A hundred round trips in milliseconds, times ten, is one in microseconds.
    let micros = |_| ms(|| (0..100).map(|_| round_trip()).sum::<usize>()) * 10.0;
    let value = median((0..RUNS).map(micros).collect());
    rows.push(Row { name: "link with 100 actions, read and written".into(), value, unit: "µs" });
}

fn histories(rows: &mut Vec<Row>) {
    // Checks linearizability during a run, for a thousand writes and a thousand reads. Then clones
    // the checker, as each checkpoint of a run does.
    let watch_operations = |watch: &mut Watch| {
        for i in 0..1_000 {
            let at = u64::from(i) * 10;
            watch.begin(2 * i, at);
            watch.acknowledge(2 * i, at + 3);
            watch.read(2 * i + 1, at + 4, Some(2 * i), at + 6);
        }
    };
    let mut watch = Watch::default();
    watch_operations(&mut watch);
    let value = median((0..RUNS).map(|_| ms(|| watch_operations(&mut Watch::default()))).collect());
    rows.push(Row {
        name: "linearizability checked during a run, 2,000 operations".into(),
        value: value * 1e3 / 2_000.0,
        unit: "µs each",
    });
    let value = median((0..51).map(|_| ms(|| watch.clone())).collect());
    rows.push(Row {
        name: "linearizability checker cloned after 2,000 operations".into(),
        value: value * 1e3,
        unit: "µs",
    });
    // Ten clients invoke a write each, and then get their ten answers.
    let line = |i: u32| {
        format!("{{:process {}, :type :invoke, :f :write, :value {i}, :time {i}000}}\n", i % 10)
    };
    let text: String = (0..100_000)
        .map(|i| line(i).replace(":invoke", if i % 20 < 10 { ":invoke" } else { ":ok" }))
        .collect();
    let value = median((0..RUNS).map(|_| ms(|| jepsen::read(&text))).collect());
    rows.push(Row { name: "Jepsen history of 100,000 lines, read".into(), value, unit: "ms" });
}

fn print(rows: &[Row]) {
    // With `BENCH_FORMAT=json`, the results are printed as JSON, because `xtask bench` reads them.
    if std::env::var("BENCH_FORMAT").is_ok_and(|format| format == "json") {
        println!("{}", benchmarks::json(rows));
        return;
    }
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    println!(
        "{} {}, {cores} cores, medians of {RUNS} or more runs",
        std::env::consts::OS,
        std::env::consts::ARCH
    );
    let width = rows.iter().map(|row| row.name.chars().count()).max().unwrap_or(0);
    for Row { name, value, unit } in rows {
        let value = if *value >= 1_000.0 { grouped(*value as i64) } else { format!("{value:.3}") };
        println!("{name:width$}  {value:>12}  {unit}");
    }
}
