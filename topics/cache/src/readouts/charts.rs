//! The charts of a run over time: the hit ratio, the latency of reads, and the load of the
//! database. The observer's samples are joined into intervals, each of which is one point.

use crate::observer::Sample;
use crate::world::World;
use draw::chart::{Axis, Chart, Plot, Series};
use draw::scene::Token;
use explainer::grouped;
use sim::{MS, Micros, SECOND, quantile};

/// A curve has at most this many points.
const MAX_POINTS: usize = 120;
/// Each point of a curve covers at least this many reads, or a tenth of the run if reads are rare.
const MIN_READS: u32 = 20;

/// The time interval that is aggregated into one chart point.
pub struct Interval {
    /// The sum of all samples in the interval. Its `at` is the end of the interval.
    sum: Sample,
    duration: Micros,
    /// The 99th-percentile read latency in the interval.
    p99: Option<Micros>,
}

impl Interval {
    /// The chart point with this value, at the end of the interval.
    fn point(&self, value: f64) -> (f64, f64) {
        (in_ms(self.sum.at as f64), value)
    }

    /// The base of the hit ratio. A read that missed and then failed counts as a miss.
    fn reads_and_failed_misses(&self) -> u32 {
        self.sum.reads + self.sum.failed_misses
    }

    fn per_second(&self, count: u32) -> f64 {
        f64::from(count) * SECOND as f64 / self.duration.max(1) as f64
    }
}

/// Groups the run's samples into time intervals, each with enough reads for one chart point.
pub fn intervals(world: &World) -> Vec<Interval> {
    let stats = world.stats();
    let min_samples = stats.samples.len().div_ceil(MAX_POINTS).max(1);
    let mut intervals: Vec<Interval> = Vec::new();
    let mut earlier_reads = 0;

    let mut sum = Sample::default();
    let mut samples_in_sum = 0;
    for sample in stats.samples.iter() {
        sum.at = sample.at;
        sum.reads += sample.reads;
        sum.hits += sample.hits;
        sum.failed_misses += sample.failed_misses;
        sum.read_time += sample.read_time;
        sum.db_operations += sample.db_operations;
        samples_in_sum += 1;

        let covers_a_tenth = samples_in_sum * 10 >= stats.samples.len();
        let has_enough_data = sum.reads >= MIN_READS || covers_a_tenth;
        if samples_in_sum < min_samples || !has_enough_data {
            continue;
        }

        // Percentiles cannot be added up, so this one comes from the latencies themselves.
        let latencies = stats.read_latency.from(earlier_reads).take(sum.reads as usize);
        let latencies: Vec<Micros> = latencies.copied().collect();
        let p99 = quantile::of_sorted(&quantile::sorted(&latencies), 0.99);
        let start = intervals.last().map_or(0, |previous| previous.sum.at);
        intervals.push(Interval { sum, duration: sum.at.saturating_sub(start), p99 });

        earlier_reads += sum.reads as usize;
        sum = Sample::default();
        samples_in_sum = 0;
    }
    intervals
}

/// A linear axis from 0. A maximum of NaN lets the chart choose one.
fn axis(label: &str) -> Axis {
    Axis { label: label.into(), log: false, min: 0.0, max: f64::NAN, ticks: Vec::new() }
}

pub fn in_ms(micros: f64) -> f64 {
    micros / MS as f64
}

fn chart(key: &'static str, title: &str, note: String, y: Axis, series: Vec<Series>) -> Chart {
    let plot = Plot::Lines { x: axis("ms"), y, series, marks: Vec::new() };
    Chart { key, title: title.into(), note, plot }
}

fn curve(name: &str, ink: Token, points: Vec<(f64, f64)>) -> Series {
    Series { name: name.into(), ink, dashed: false, points }
}

pub fn hit_ratio(intervals: &[Interval]) -> Chart {
    let mut recently = Vec::new();
    let mut so_far = Vec::new();
    let mut all_hits = 0u64;
    let mut all_reads = 0u64;
    for interval in intervals {
        let hits = interval.sum.hits;
        let reads = interval.reads_and_failed_misses();
        if reads > 0 {
            recently.push(interval.point(f64::from(hits) * 100.0 / f64::from(reads)));
        }

        all_hits += u64::from(hits);
        all_reads += u64::from(reads);
        if all_reads > 0 {
            so_far.push(interval.point(all_hits as f64 * 100.0 / all_reads as f64));
        }
    }
    let series =
        vec![curve("recently", Token::Blue, recently), curve("so far", Token::Ink, so_far)];

    let has_failures = intervals.iter().any(|interval| interval.sum.failed_misses > 0);
    let ended = if has_failures { "answered or failed" } else { "answered" };
    let note = format!(
        "{} reads that were {ended}; each point covers {MIN_READS} reads or more, or a tenth of \
         the time",
        grouped(all_reads as i64)
    );
    let title = "Hit ratio: reads that find their key in the cache";
    chart("hits", title, note, Axis { max: 100.0, ..axis("%") }, series)
}

pub fn latency(world: &World, intervals: &[Interval]) -> Chart {
    let mut means = Vec::new();
    let mut percentiles = Vec::new();
    for interval in intervals.iter().filter(|interval| interval.sum.reads > 0) {
        let mean = interval.sum.read_time as f64 / f64::from(interval.sum.reads);
        means.push(interval.point(in_ms(mean)));
        if let Some(p99) = interval.p99 {
            percentiles.push(interval.point(in_ms(p99 as f64)));
        }
    }
    let series = vec![
        curve("99th percentile", Token::Orange, percentiles),
        curve("mean", Token::Blue, means),
    ];

    let hit = world.cache_read_ms();
    let load = world.database_read_ms();
    let note = if world.nodes.is_empty() {
        format!("a read that does not have to wait takes {load} ms")
    } else {
        let miss = hit + load;
        format!("a hit takes {hit} ms, and a miss that does not have to wait takes {miss} ms")
    };
    chart("latency", "How long reads take", note, axis("ms"), series)
}

pub fn database_load(world: &World, intervals: &[Interval]) -> Chart {
    let mut operations = Vec::new();
    let mut reads = Vec::new();
    for interval in intervals {
        operations.push(interval.point(interval.per_second(interval.sum.db_operations)));
        reads.push(interval.point(interval.per_second(interval.sum.reads)));
    }

    let mut series = vec![curve("database", Token::Orange, operations)];
    let mut note = "operations that the database finished".to_string();
    if !world.nodes.is_empty() {
        series.push(curve("all reads", Token::Blue, reads));
        note += ", beside all reads of the clients";
    }

    let max_rate = world.db.slots as f64 * 1_000.0 / world.settings().operation_time.0 as f64;
    note += &format!(". The database can do {} per second", grouped(max_rate as i64));
    chart("queries", "Database operations per second", note, axis("/s"), series)
}
