//! Charts of a run: the latencies of operations so far, and how many versions a read may be behind
//! the latest one.

use crate::World;
use crate::model::pbs;
use crate::types::OpKind;
use draw::chart::{Axis, Bar, Chart, Plot, Series};
use draw::scene::Token;
use sim::decimal::fixed;
use sim::{MS, Micros, quantile};

/// The largest k in the chart of k-staleness.
const MOST_VERSIONS_BACK: u32 = 5;
/// The number of points of a latency curve.
const POINTS: usize = 60;

/// A linear axis whose range and ticks are computed from the data.
pub(crate) fn axis(label: &str) -> Axis {
    Axis { label: label.into(), log: false, min: f64::NAN, max: f64::NAN, ticks: Vec::new() }
}

/// The chart of k-staleness: how likely a read returns one of the k latest versions. The formula
/// ignores delays, and only considers which replicas a read asks. `None` if R + W > N, because
/// every read then returns the latest version.
pub fn k_staleness(n: u32, r: u32, w: u32) -> Option<Chart> {
    if r + w > n {
        return None;
    }

    let bar = |k: u32| {
        let probability = 1.0 - pbs::stale(n, r, w, k);
        let name = if k == 1 {
            "the latest version".into()
        } else {
            format!("one of the {k} latest versions")
        };
        let value = probability * 100.0;
        Bar { label: k.to_string(), value, ink: Token::Blue, subject: None, name }
    };
    let bars = (1..=MOST_VERSIONS_BACK).map(bar).collect();

    let missed = fixed(pbs::missed(n, r, w), 3);
    Some(Chart {
        key: "behind",
        title: "In theory: reads that see one of the k latest versions".into(),
        note: format!(
            "1 − (C(N − W, R) / C(N, R))ᵏ = 1 − {missed}ᵏ, if each write stayed on the W replicas \
             that acknowledged it"
        ),
        plot: Plot::Bars { bars, mean: None, limit: None, unit: "%" },
    })
}

/// The cumulative distribution of the latencies of reads and of writes.
pub fn latencies(world: &World) -> Chart {
    let series = |name: &str, ink: Token, kind: OpKind| Series {
        name: name.into(),
        ink,
        dashed: false,
        points: cumulative_curve(&world.stats().sorted_latencies(kind)),
    };
    Chart {
        key: "latency",
        title: "Share of operations done, by latency".into(),
        note: "as clients measured it; failed operations are left out".into(),
        plot: Plot::Lines {
            x: Axis { min: 0.0, ..axis("ms") },
            y: Axis { min: 0.0, max: 100.0, ..axis("%") },
            series: vec![
                series("reads", Token::Blue, OpKind::Read),
                series("writes", Token::Orange, OpKind::Write),
            ],
            marks: Vec::new(),
        },
    }
}

/// Points of a latency in ms, and the percentage of operations that took no longer.
fn cumulative_curve(sorted: &[Micros]) -> Vec<(f64, f64)> {
    let point = |step: usize| {
        let latency = quantile::of_sorted(sorted, step as f64 / POINTS as f64)?;
        let percentage = step as f64 * 100.0 / POINTS as f64;
        Some((latency as f64 / MS as f64, percentage))
    };
    (1..=POINTS).filter_map(point).collect()
}
