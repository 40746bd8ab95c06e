//! Tests of the charts of a run.

use crate::picture::world;
use cache::readouts::charts::in_ms;
use draw::chart::{self, Chart, Plot, Series};
use explainer::Readouts;

fn series<'a>(charts: &'a [Chart], key: &str) -> &'a [Series] {
    let chart = charts.iter().find(|chart| chart.key == key).expect("the chart exists");
    let Plot::Lines { series, .. } = &chart.plot else { panic!("{key} is not a line chart") };
    series
}

fn keys(charts: &[Chart]) -> Vec<&str> {
    charts.iter().map(|chart| chart.key).collect()
}

#[test]
fn each_chart_agrees_with_the_run() {
    let run = world(&[("rate", "1000")], &[], 1_000);
    let charts = run.charts();
    assert_eq!(keys(&charts), ["hits", "latency", "queries"]);

    // The last point of the hit-ratio curve is the hit ratio of all sampled reads, including
    // failed ones.
    let samples = &run.stats().samples;
    let reads: u32 = samples.iter().map(|sample| sample.reads + sample.failed_misses).sum();
    let hits: u32 = samples.iter().map(|sample| sample.hits).sum();
    let [_recently, so_far] = series(&charts, "hits") else { panic!("two curves") };
    let (_, last_percentage) = so_far.points.last().expect("a point");
    let expected = f64::from(hits) * 100.0 / f64::from(reads);
    assert!((last_percentage - expected).abs() < 2.0, "{last_percentage} of {hits}/{reads}");

    // The 99th percentile lies between the mean and the slowest read.
    let [percentiles, means] = series(&charts, "latency") else { panic!("two curves") };
    let slowest = run.stats().read_latency.iter().copied().max().expect("a read");
    for (&(time, p99), &(time_of_mean, mean)) in percentiles.points.iter().zip(&means.points) {
        assert_eq!(time, time_of_mean);
        assert!(p99 + 1e-9 >= mean, "{p99} is below {mean} at {time}");
        assert!(p99 <= in_ms(slowest as f64), "{p99} at {time}");
    }

    for chart in &charts {
        for width in [320.0, 560.0] {
            assert!(!chart::draw(chart, width, 190.0, None).base.items.is_empty());
        }
    }
}

#[test]
fn without_a_cache_there_is_no_chart_of_hits() {
    let run = world(&[("read", "none")], &[], 600);
    assert_eq!(keys(&run.charts()), ["latency", "queries"]);
}

#[test]
fn before_the_run_there_are_no_charts() {
    assert!(world(&[], &[], 0).charts().is_empty());
}

/// Failed reads record no latency, which must not shift later reads' latencies into the wrong
/// time interval.
#[test]
fn samples_count_only_reads_that_have_a_latency() {
    let overloaded = world(&[("rate", "2000"), ("queue", "2"), ("db", "60")], &[], 600);
    let stats = overloaded.stats();
    assert!(stats.failed_reads > 50, "{} failed", stats.failed_reads);

    let sampled: usize = stats.samples.iter().map(|sample| sample.reads as usize).sum();
    assert!(sampled <= stats.read_latency.len());
    assert!(stats.read_latency.len() - sampled <= 60, "all but those since the last sample");
}
