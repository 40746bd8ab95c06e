//! The charts of a run: the hit ratio, the latency of reads, and the load of the database.

use crate::observer::Sample;
use crate::world::World;
use draw::chart::{Axis, Chart, Plot, Series};
use draw::scene::Token;
use explainer::grouped;
use sim::{MS, SECOND, quantile};

/// A curve has at most this many points.
const MAX_POINTS: usize = 120;
/// Each point of a curve covers at least this many reads, or a tenth of the run if reads are rare.
const MIN_READS: u32 = 20;

/// The time interval that is aggregated into one chart point.
pub struct Stretch {
    /// The sum of all samples in the interval.
    sum: Sample,
    /// The length of the interval, in µs.
    duration: u64,
    /// The 99th-percentile read latency in the interval, in µs.
    p99: Option<u64>,
}

/// Groups the run's samples into time intervals, each with enough reads for one chart point.
pub fn stretches(world: &World) -> Vec<Stretch> {
    let stats = world.stats();
    let least = stats.samples.len().div_ceil(MAX_POINTS).max(1);
    let mut out: Vec<Stretch> = Vec::new();
    let mut sum = Sample::default();
    let mut joined = 0;
    let mut since = 0;
    let mut seen = 0usize;
    for sample in stats.samples.iter() {
        sum.reads += sample.reads;
        sum.hits += sample.hits;
        sum.failed += sample.failed;
        sum.time += sample.time;
        sum.queries += sample.queries;
        joined += 1;
        // End the interval once it has enough reads or covers a tenth of the run.
        let enough = sum.reads >= MIN_READS || joined * 10 >= stats.samples.len();
        if joined < least || !enough {
            continue;
        }
        let times: Vec<u64> = stats
            .read_latency
            .from(seen)
            .take(sum.reads as usize)
            .map(|took| u64::from(*took))
            .collect();
        let p99 = quantile::of_sorted(&quantile::sorted(&times), 0.99);
        seen += sum.reads as usize;
        out.push(Stretch {
            sum: Sample { at: sample.at, ..sum },
            duration: sample.at.saturating_sub(since),
            p99,
        });
        sum = Sample::default();
        joined = 0;
        since = sample.at;
    }
    out
}

fn axis(label: &str) -> Axis {
    Axis { label: label.into(), log: false, min: 0.0, max: f64::NAN, ticks: Vec::new() }
}

fn ms(us: f64) -> f64 {
    us / MS as f64
}

fn chart(key: &'static str, title: &str, note: String, y: Axis, series: Vec<Series>) -> Chart {
    Chart {
        key,
        title: title.into(),
        note,
        plot: Plot::Lines { x: axis("ms"), y, series, marks: Vec::new() },
    }
}

fn curve(name: &str, ink: Token, points: Vec<(f64, f64)>) -> Series {
    Series { name: name.into(), ink, dashed: false, points }
}

pub fn hits(stretches: &[Stretch]) -> Chart {
    // A read that missed and then failed in the database counts as a miss.
    let all = |it: &Stretch| it.sum.reads + it.sum.failed;
    let recent = stretches.iter().filter(|it| all(it) > 0);
    let recent = recent
        .map(|it| (ms(it.sum.at as f64), f64::from(it.sum.hits) * 100.0 / f64::from(all(it))));
    let mut hits = 0u64;
    let mut reads = 0u64;
    let mut so_far = Vec::with_capacity(stretches.len());
    for it in stretches {
        hits += u64::from(it.sum.hits);
        reads += u64::from(all(it));
        if reads > 0 {
            so_far.push((ms(it.sum.at as f64), hits as f64 * 100.0 / reads as f64));
        }
    }
    let series =
        vec![curve("recently", Token::Blue, recent.collect()), curve("so far", Token::Ink, so_far)];
    let which = if stretches.iter().any(|it| it.sum.failed > 0) {
        "answered or failed"
    } else {
        "answered"
    };
    let note = format!(
        "{} reads that were {which}; each point covers {MIN_READS} reads or more, or a tenth of \
         the time",
        grouped(reads as i64)
    );
    chart(
        "hits",
        "Hit ratio: reads that find their key in the cache",
        note,
        Axis { max: 100.0, ..axis("%") },
        series,
    )
}

pub fn latency(world: &World, stretches: &[Stretch]) -> Chart {
    let recent = stretches.iter().filter(|it| it.sum.reads > 0);
    let mean = recent
        .clone()
        .map(|it| (ms(it.sum.at as f64), ms(it.sum.time as f64 / f64::from(it.sum.reads))));
    let p99 = recent.filter_map(|it| Some((ms(it.sum.at as f64), ms(it.p99? as f64))));
    let series = vec![
        curve("99th percentile", Token::Orange, p99.collect()),
        curve("mean", Token::Blue, mean.collect()),
    ];
    let (hit, load) = world.read_times();
    let note = match world.nodes.is_empty() {
        true => format!("a read that does not have to wait takes {load} ms"),
        false => format!(
            "a hit takes {hit} ms, and a miss that does not have to wait takes {} ms",
            hit + load
        ),
    };
    chart("latency", "How long reads take", note, axis("ms"), series)
}

pub fn queries(world: &World, stretches: &[Stretch]) -> Chart {
    let per_second = |n: u32, duration: u64| f64::from(n) * SECOND as f64 / duration.max(1) as f64;
    let done = stretches
        .iter()
        .map(|it| (ms(it.sum.at as f64), per_second(it.sum.queries, it.duration)))
        .collect();
    let asked = stretches
        .iter()
        .map(|it| (ms(it.sum.at as f64), per_second(it.sum.reads, it.duration)))
        .collect();
    let mut series = vec![curve("database", Token::Orange, done)];
    if !world.nodes.is_empty() {
        series.push(curve("all reads", Token::Blue, asked));
    }
    let settings = world.settings();
    let most = world.db.slots as f64 * 1_000.0 / settings.operation_time.0 as f64;
    let what = match world.nodes.is_empty() {
        true => "operations that the database finished",
        false => "operations that the database finished, beside all reads of the clients",
    };
    let note = format!("{what}. The database can do {} per second", grouped(most as i64));
    chart("queries", "Database operations per second", note, axis("/s"), series)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::picture::tests::world;
    use draw::chart;
    use explainer::Readouts;

    fn series<'a>(charts: &'a [Chart], key: &str) -> &'a [Series] {
        let chart = charts.iter().find(|chart| chart.key == key).expect("there");
        let Plot::Lines { series, .. } = &chart.plot else { panic!("{key} is curves") };
        series
    }

    #[test]
    fn each_chart_agrees_with_the_run() {
        let run = world(&[("rate", "1000")], &[], 1_000);
        let charts = run.charts();
        assert_eq!(
            charts.iter().map(|it| it.key).collect::<Vec<_>>(),
            ["hits", "latency", "queries"]
        );
        // The last point of the hit-ratio curve is the hit ratio of all sampled reads, including
        // failed ones.
        let (reads, hits) = run
            .stats()
            .samples
            .iter()
            .fold((0, 0), |sum, it| (sum.0 + it.reads + it.failed, sum.1 + it.hits));
        let so_far = series(&charts, "hits")[1].points.last().expect("a point").1;
        assert!(
            (so_far - f64::from(hits) * 100.0 / f64::from(reads)).abs() < 2.0,
            "{so_far} of {hits}/{reads}"
        );
        // The 99th percentile is at least the mean, and no mean is above the slowest read.
        let latency = series(&charts, "latency");
        let longest = run.stats().read_latency.iter().copied().max().unwrap_or(0);
        for (p99, mean) in latency[0].points.iter().zip(&latency[1].points) {
            assert!(
                p99.0 == mean.0 && p99.1 + 1e-9 >= mean.1 && p99.1 <= ms(f64::from(longest)),
                "{p99:?} {mean:?}"
            );
        }
        for chart in &charts {
            for (width, height) in [(320.0, 190.0), (560.0, 190.0)] {
                assert!(!chart::draw(chart, width, height, None).base.items.is_empty());
            }
        }
    }

    #[test]
    fn without_a_cache_there_is_no_hit_chart_and_before_the_run_there_is_none() {
        let run = world(&[("read", "none")], &[], 600);
        assert_eq!(
            run.charts().iter().map(|it| it.key).collect::<Vec<_>>(),
            ["latency", "queries"]
        );
        assert!(world(&[], &[], 0).charts().is_empty());
    }

    /// Failed reads record no latency, which must not shift later reads' latencies into the wrong
    /// time interval.
    #[test]
    fn failed_reads_are_not_counted_in_stretches() {
        let run = world(&[("rate", "2000"), ("queue", "2"), ("db", "60")], &[], 600);
        assert!(run.stats().failed_reads > 50, "{} failed", run.stats().failed_reads);
        let sum: u32 = run.stats().samples.iter().map(|it| it.reads).sum();
        assert!(sum as usize <= run.stats().read_latency.len());
        assert!(
            run.stats().read_latency.len() - sum as usize <= 60,
            "all but those since the last sample"
        );
    }
}
