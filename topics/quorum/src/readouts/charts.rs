//! Charts of a run: the latencies of operations so far, and how many versions a read may be behind
//! the latest one.

use crate::World;
use crate::model::pbs;
use draw::chart::{Axis, Bar, Chart, Plot, Series};
use draw::scene::Token;
use sim::cow_vec::CowVec;
use sim::decimal::fixed;
use sim::{MS, quantile};

/// An axis whose range and ticks are computed from the data.
pub(crate) fn axis(label: &str, log: bool) -> Axis {
    Axis { label: label.into(), log, min: f64::NAN, max: f64::NAN, ticks: Vec::new() }
}

/// The largest k in the chart of k-staleness.
const MOST_VERSIONS_BACK: u32 = 5;
/// The number of points of a latency curve.
const POINTS: usize = 60;

/// The chart of k-staleness: how likely a read returns one of the k latest versions. The formula
/// ignores delays, and only considers which replicas a read asks.
pub fn k_staleness(n: u32, r: u32, w: u32) -> Option<Chart> {
    (r + w <= n).then(|| {
        let bar = |k: u32| {
            let within = 1.0 - pbs::stale(n, r, w, k);
            let what = if k == 1 { "the latest version" } else { "versions" };
            let name = if k == 1 { what.into() } else { format!("one of the {k} latest {what}") };
            Bar {
                label: k.to_string(),
                value: within * 100.0,
                ink: Token::Blue,
                subject: None,
                name,
            }
        };
        Chart {
            key: "behind",
            title: "In theory: reads that see one of the k latest versions".into(),
            note: format!(
                "1 − (C(N − W, R) / C(N, R))ᵏ = 1 − {}ᵏ, if each write stayed on the W replicas \
                 that acknowledged it",
                fixed(pbs::missed(n, r, w), 3)
            ),
            plot: Plot::Bars {
                bars: (1..=MOST_VERSIONS_BACK).map(bar).collect(),
                mean: None,
                limit: None,
                unit: "%",
            },
        }
    })
}

/// The cumulative distribution of latencies.
pub fn latencies(world: &World) -> Chart {
    let curve = |list: &CowVec<u32>| -> Vec<(f64, f64)> {
        let sorted = quantile::sorted_latest(list, list.len());
        let at = |i: usize| Some((i, quantile::of_sorted(&sorted, i as f64 / POINTS as f64)?));
        let points = (1..=POINTS).filter_map(at);
        points.map(|(i, v)| (v as f64 / MS as f64, i as f64 * 100.0 / POINTS as f64)).collect()
    };
    let series = |name: &str, ink: Token, list: &CowVec<u32>| Series {
        name: name.into(),
        ink,
        dashed: false,
        points: curve(list),
    };
    let stats = world.stats();
    Chart {
        key: "latency",
        title: "Share of operations done, by latency".into(),
        note: "as clients measured it; failed operations are left out".into(),
        plot: Plot::Lines {
            x: Axis { min: 0.0, ..axis("ms", false) },
            y: Axis { min: 0.0, max: 100.0, ..axis("%", false) },
            series: vec![
                series("reads", Token::Blue, &stats.read_latency),
                series("writes", Token::Orange, &stats.write_latency),
            ],
            marks: Vec::new(),
        },
    }
}
