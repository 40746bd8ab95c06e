//! Replays what `recorder/record.py` got from promtool and from Datadog’s library.

use super::runs;
use monitoring::model::{alerts::Rule, counter::Series, ddsketch::DdSketch, histogram::Histogram};
use testkit::{Json, Value};

fn assert_close(ours: Option<f64>, real: &Value, case: &Value) {
    let is_close = ours
        .zip(real.as_f64())
        .is_some_and(|(ours, real)| (ours - real).abs() <= 1e-9 * real.abs());
    assert!(is_close || (ours.is_none() && real.is_null()), "{ours:?} is not {real} in {case}");
}

fn compare_quantiles(file: &str, model: fn(&Value, f64) -> Option<f64>) -> usize {
    let mut count = 0;
    for case in runs::truth(file).list("cases") {
        for asked in case.list("quantiles") {
            assert_close(model(case, asked.f64(0)), &asked[1], case);
            count += 1;
        }
    }
    count
}

#[test]
fn rates_are_as_recorded() {
    let mut count = 0;
    for case in runs::truth("counters").list("cases") {
        let mut series = Series::default();
        case.list("samples").iter().for_each(|sample| series.push(sample.u32(0), sample.u64(1)));
        for window in case.list("windows") {
            assert_close(series.rate(window.u32(0), window.u32(1)), &window[2], case);
            assert_close(series.increase(window.u32(0), window.u32(1)), &window[3], case);
            count += 2;
        }
    }
    runs::agrees(
        "queries: rate and increase of Prometheus 3.5, with restarts and missed scrapes",
        count,
    );
}

#[test]
fn quantiles_are_as_recorded() {
    let count = compare_quantiles("histograms", |case, quantile| {
        Histogram::from_counts(case.list_of("walls"), case.list_of("counts")).quantile(quantile)
    });
    runs::agrees("percentiles: histogram_quantile of Prometheus 3.5, on classic histograms", count);
}

#[test]
fn sketches_are_as_recorded() {
    let count = compare_quantiles("sketches", |case, quantile| {
        DdSketch::of(case.u32("percent"), &case.list_of::<u32>("values")).quantile(quantile)
    });
    runs::agrees("percentiles: Datadog’s ddsketch 3.0.1, on positive whole numbers", count);
}

#[test]
fn alerts_are_as_recorded() {
    let mut count = 0;
    for case in runs::truth("alerts").list("cases") {
        let [failed, served] = ["failed", "served"].map(|key| {
            let mut series = Series::default();
            (0..)
                .zip(case.list_of::<u64>(key))
                .for_each(|(minute, value)| series.push(minute * 60, value));
            series
        });
        for (key, rule) in [
            ("plain", Rule::threshold(case.u32("threshold"), case.u32("wait"))),
            ("burn", Rule::burn_rate()),
        ] {
            let states = rule.states(&failed, &served, 0..failed.samples.len() as u32);
            assert_eq!(
                states.iter().map(|state| ['i', 'p', 'f'][*state as usize]).collect::<String>(),
                case.text(key)
            );
            count += 1;
        }
    }

    runs::agrees(
        "rules: threshold and burn-rate alerts of Prometheus 3.5, in each minute of eight hours",
        count,
    );
}
