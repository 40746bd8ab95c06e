//! The model changes its method with a request's form and size. Its results must not change too.

use super::{open, world};
use explainer::player::*;
use explainer::{Readouts, Run};
use latency::model::path::Path;
use latency::model::sample::request_count;

/// Asserts that both requests have the same readouts, to within this share.
fn assert_same_readouts(one: &str, other: &str, tolerance: f64) {
    let [ones, others] = [one, other].map(|text| world(text).readouts());
    let keys = |readouts: &[explainer::Readout]| -> Vec<_> {
        readouts.iter().map(|readout| readout.key).collect()
    };
    assert_eq!(keys(&ones), keys(&others), "{other}");
    for (one_readout, other_readout) in ones.iter().zip(&others) {
        let [a, b] = [one_readout, other_readout].map(|readout| readout.value.unwrap());
        let key = one_readout.key;
        assert!((a - b).abs() <= tolerance * a.abs(), "{key}: {a} and {b} in\n{other}");
    }
}

#[test]
fn samples_agree_with_formulas() {
    for step in [
        "10 ms p99 60 ms",
        "all of 20 × 10 ms p99 60 ms",
        "first of 3 × 5..50 ms",
        "p50 10 ms, p95 40 ms, p99 60 ms",
    ] {
        // There is no formula for two steps that vary, however short one of them is.
        let [exact, sampled] =
            ["1 ns", "1..2 ns"].map(|hop| format!("budget 1 s\nwork: {step}\nhop {hop}"));
        assert!(Path::read(&exact).at(0.5).is_some() && Path::read(&sampled).at(0.5).is_none());
        assert_same_readouts(&exact, &sampled, 0.05);
    }
}

#[test]
fn the_largest_request_agrees_with_a_slightly_smaller_one() {
    let [smaller, largest] =
        [1_990, 2_000].map(|calls| format!("budget 300 s\ncalls: {calls} × 10 ms p99 60 ms"));
    assert!(request_count(&Path::read(&largest)) < request_count(&Path::read(&smaller)));
    assert_same_readouts(&smaller, &largest, 0.02);

    let too_large = Path::read("calls: 2001 × 10 ms p99 60 ms");
    assert!(too_large.faults().next().unwrap().1.why.starts_with("this calculator"));
}

#[test]
fn a_text_too_long_for_rows_has_the_same_results() {
    let [with_rows, without] = [57, 58].map(|remarks| {
        format!("budget 1 s\ndb 10 ms p99 60 ms\ncache 1..3 ms{}", "\n# remark".repeat(remarks))
    });
    assert_same_readouts(&with_rows, &without, 0.01);
}

#[test]
fn no_setting_exceeds_the_limit_of_waits() {
    for query in [
        "request=calls&calls=30&fan-out=500&replicas=3",
        "request=fan-out&servers=500&replicas=3",
        "request=reads&servers=500&plan=cached-hedged",
    ] {
        assert_eq!(open(query).annotated_text().total.unwrap().left_out, "", "{query}");
    }
}

#[test]
fn the_chart_spans_very_short_and_very_long_requests() {
    use draw::chart::Plot;
    use latency::{Settings, World, import::Data};

    for (text, low_ms, high_ms) in [("read 2..8 ns", 2e-6, 8e-6), ("job 2000..8000 s", 2e6, 8e6)] {
        let settings = <Settings as explainer::SettingsSchema>::new();
        let data = Data { path: Some(text.into()), ..Data::default() };
        let run =
            Run { settings: &settings, seed: 7, data: &data, actions: &[], end: 0, follow: None };
        let mut study = <World as explainer::Explainer>::STUDIES.unwrap().studies(&run).remove(0);
        study.step();
        let Plot::Lines { x, .. } = study.chart().plot else { panic!("a chart of lines") };
        assert!(
            (x.min / low_ms - 1.0).abs() < 0.1 && (x.max / high_ms - 1.0).abs() < 0.1,
            "{text}"
        );
    }
}
