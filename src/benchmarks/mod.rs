//! Benchmarks that run both in native code and in the page. Their results have the same names in
//! both, so that `cargo xtask bench` can compare them. The caller supplies a clock and a function
//! that paints.

pub mod models;
mod scales;

use draw::scene::Scene;
use explainer::Entry;
use std::hint::black_box;

/// Each result is the median of at least this many runs.
pub const RUNS: usize = 7;

/// The result of one benchmark, with its name and unit.
pub struct Row {
    pub name: String,
    pub value: f64,
    pub unit: &'static str,
}

pub struct BenchRunner<'a> {
    /// The current time in milliseconds.
    pub now: &'a dyn Fn() -> f64,
    /// Paints a finished scene. In native code, there is no canvas, so nothing is painted.
    pub paint: &'a mut dyn FnMut(&Scene),
    pub entries: &'a [&'static Entry],
    pub rows: Vec<Row>,
}

type Part = fn(&mut BenchRunner);

/// All benchmarks, divided into parts. The page runs one part at a time, so that it is never
/// blocked for long.
pub const PARTS: [Part; 7] = [
    models::lookups,
    models::staleness,
    models::histories,
    models::bench_kafka_assignors,
    models::evictions,
    models::curves,
    scales::run,
];

pub fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    sim::quantile::upper(&values, 0.5).unwrap_or(0.0)
}

impl BenchRunner<'_> {
    /// Measures how long a call takes, in milliseconds.
    fn ms<T>(&self, work: impl FnOnce() -> T) -> f64 {
        let begun = (self.now)();
        black_box(work());
        (self.now)() - begun
    }

    /// The median time of several calls, in milliseconds.
    fn median<T>(&self, mut work: impl FnMut() -> T) -> f64 {
        median((0..RUNS).map(|_| self.ms(&mut work)).collect())
    }

    fn row(&mut self, name: String, value: f64, unit: &'static str) {
        self.rows.push(Row { name, value, unit });
    }

    fn entry(&self, slug: &str) -> Option<&'static Entry> {
        self.entries.iter().copied().find(|entry| entry.meta.slug == slug)
    }
}

/// The results of the benchmarks as JSON for `cargo xtask bench`: a list of objects with name,
/// value and unit.
pub fn json(rows: &[Row]) -> String {
    let number = |value: f64| sim::decimal::fixed(value, 4);
    let row = |row: &Row| {
        let value = number(row.value);
        let unit = row.unit;
        format!("{{\"name\":\"{}\",\"value\":{value},\"unit\":\"{unit}\"}}", row.name)
    };
    format!("[{}]", rows.iter().map(row).collect::<Vec<_>>().join(",\n"))
}
