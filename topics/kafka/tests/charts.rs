//! Tests of the charts of a run.

use crate::picture::world;
use draw::chart::{self, Plot};
use explainer::{Readouts, SettingsSchema, Simulation};
use kafka::settings::Action;
use kafka::{Data, Settings, World};

#[test]
fn the_charts_agree_with_the_history_of_the_run() {
    let run = world(&[("rate", "40")], &[(5.0, Action::Join), (12.0, Action::Leave(1))], 20.0);
    let charts = run.charts();
    let keys: Vec<_> = charts.iter().map(|chart| chart.key).collect();
    assert_eq!(keys, ["lag", "unread", "moved"]);

    let Plot::Lines { series, .. } = &charts[0].plot else { panic!("lag is curves") };
    // At any time, the total lag is the sum of the lags of all partitions.
    let totals: Vec<f64> = series[0].points.iter().map(|(_, lag)| *lag).collect();
    let sums: Vec<f64> = run
        .observer
        .lag
        .by_partition
        .iter()
        .map(|lags| lags.iter().map(|lag| *lag as f64).sum())
        .collect();
    assert_eq!(totals, sums);
    assert_eq!(series.len(), 1 + 6);

    let Plot::Bars { bars, .. } = &charts[1].plot else { panic!("unread time is bars") };
    assert_eq!(bars.len(), run.observer.rebalances.len());
    assert!(bars.iter().all(|bar| bar.value > 0.0), "eager: everything stops");

    for chart in &charts {
        for (width, height) in [(320.0, 190.0), (560.0, 190.0)] {
            assert!(!chart::draw(chart, width, height, None).base.items.is_empty());
        }
    }
}

#[test]
fn before_anything_there_is_nothing_to_chart() {
    let run = World::new(&<Settings as SettingsSchema>::new(), 1, &Data::default());
    assert!(run.charts().is_empty());
}
