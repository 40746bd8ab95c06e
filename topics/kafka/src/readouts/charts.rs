//! Charts of a run: the lag, and the cost of rebalances.

use crate::observer::rebalances::Rebalance;
use crate::types::*;
use crate::world::World;
use draw::chart::{Axis, Bar, Chart, Plot, Series};
use draw::scene::Token;
use explainer::words::count;
use sim::{Micros, SECOND, order};

/// The maximum number of per-partition curves in the lag chart.
const MAX_CURVES: usize = 6;
/// The bar charts show at most this many of the latest rebalances.
const MAX_BARS: usize = 12;
/// The maximum number of points per curve.
const MAX_POINTS: usize = 240;

/// An axis whose range and ticks are chosen to fit the data.
fn axis(label: &str) -> Axis {
    Axis { label: label.into(), log: false, min: 0.0, max: f64::NAN, ticks: Vec::new() }
}

fn secs(at: Micros) -> f64 {
    at as f64 / SECOND as f64
}

/// Charts the lag (uncommitted records): the total, plus a curve for each of the partitions that
/// lag most.
pub fn lag(world: &World) -> Chart {
    let stats = &world.observer.stats;
    let every = stats.lag.len().div_ceil(MAX_POINTS).max(1);
    let points =
        stats.lag.iter().step_by(every).map(|(at, lag)| (secs(*at), f64::from(*lag))).collect();
    let whole = Series { name: "all".into(), ink: Token::Ink, dashed: false, points };
    let mut series = vec![whole];
    // Plot the partitions with the largest lag summed over time. Consumer colours are not used,
    // since one consumer may read several partitions.
    let partitions: Vec<PartitionId> = world.cluster().consumed_partitions().collect();
    let area = |partition: &PartitionId| -> u64 {
        let of = |sample: &std::rc::Rc<[u32]>| {
            u64::from(sample.get(partition.index()).copied().unwrap_or(0))
        };
        u64::MAX - stats.lags.iter().map(of).sum::<u64>()
    };
    let few = partitions.len() > 1 && stats.lags.last().is_some_and(|last| !last.is_empty());
    let worst = if few { MAX_CURVES } else { 0 };
    let order = order::sorted_indices(&partitions.iter().map(area).collect::<Vec<_>>());
    let mut chosen: Vec<PartitionId> =
        order.into_iter().take(worst).filter_map(|i| partitions.get(i as usize).copied()).collect();
    chosen.sort_unstable();
    for (partition, ink) in chosen.into_iter().zip(Token::HUES) {
        let value = |sample: &std::rc::Rc<[u32]>| {
            f64::from(sample.get(partition.index()).copied().unwrap_or(0))
        };
        let both = stats.lag.iter().zip(stats.lags.iter()).step_by(every);
        let points: Vec<(f64, f64)> =
            both.map(|((at, _), sample)| (secs(*at), value(sample))).collect();
        series.push(Series {
            name: world.naming().partition_name(partition),
            ink,
            dashed: false,
            points,
        });
    }
    Chart {
        key: "lag",
        title: "Lag: records not yet committed".into(),
        note: "measured every half second; processed records count until they are committed".into(),
        plot: Plot::Lines { x: axis("s"), y: axis("records"), series, marks: Vec::new() },
    }
}

/// The latest rebalances, each with the generation or epoch that it led to.
fn latest(world: &World) -> impl Iterator<Item = (String, &Rebalance)> {
    let first = world.observer.rebalances.len().saturating_sub(MAX_BARS);
    world.observer.rebalances.from(first).map(|it| {
        let label =
            if it.ended.is_some() { it.to.to_string() } else { format!("{}…", it.from + 1) };
        (label, it)
    })
}

fn epoch_name(world: &World) -> &'static str {
    if world.settings().uses_kip_848() { "group epoch" } else { "generation" }
}

/// How long partitions had no reader in each rebalance, in partition-seconds.
pub fn unread(world: &World) -> Chart {
    let bars = latest(world).map(|(label, it)| Bar {
        name: format!("{}: {} had no consumer", it.cause, count(it.stopped as usize, "partition")),
        label,
        value: secs(it.unread),
        ink: Token::Orange,
        subject: None,
    });
    Chart {
        key: "unread",
        title: format!("Time without a consumer, by {}", epoch_name(world)),
        note: "the cost of each rebalance, added up over all partitions; rebalances that overlap \
               share a bar"
            .into(),
        plot: Plot::Bars { bars: bars.collect(), mean: None, limit: None, unit: "s" },
    }
}

/// Charts how many partitions each rebalance reassigned. A bar is orange if more moved than
/// necessary.
pub fn moved(world: &World) -> Chart {
    let bars = latest(world).map(|(label, it)| Bar {
        name: format!(
            "{}: {} moved, {}",
            it.cause,
            it.moved,
            super::necessary_moves(it.moved, it.least)
        ),
        label,
        value: f64::from(it.moved),
        ink: if it.moved > it.least { Token::Orange } else { Token::Blue },
        subject: None,
    });
    let least: u32 = latest(world).map(|(_, it)| it.least).sum();
    let all: u32 = latest(world).map(|(_, it)| it.moved).sum();
    Chart {
        key: "moved",
        title: format!("Partitions moved, by {}", epoch_name(world)),
        note: format!(
            "{all} moved, and {}; orange: more moved than necessary",
            super::necessary_moves(all, least)
        ),
        plot: Plot::Bars { bars: bars.collect(), mean: None, limit: None, unit: "" },
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::picture::tests::world;
    use crate::settings::Action;
    use crate::{Data, Settings, World};
    use draw::chart;
    use explainer::SettingsSchema;
    use explainer::{Readouts, Simulation};

    #[test]
    fn each_chart_says_what_the_run_was() {
        let run = world(&[("rate", "40")], &[(5.0, Action::Join), (12.0, Action::Leave(1))], 20.0);
        let charts = run.charts();
        assert_eq!(charts.iter().map(|it| it.key).collect::<Vec<_>>(), ["lag", "unread", "moved"]);
        let Plot::Lines { series, .. } = &charts[0].plot else { panic!("lag is curves") };
        // At any time, the total lag is the sum of the lags of all partitions.
        let totals: Vec<f64> = series[0].points.iter().map(|point| point.1).collect();
        let sums: Vec<f64> = run
            .observer
            .stats
            .lags
            .iter()
            .map(|lags| lags.iter().map(|lag| f64::from(*lag)).sum())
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
}
