//! Incrementally computes and plots the miss-ratio curves of all eviction policies for one
//! workload.

use crate::model::curves::{Curves, LINES, OPTIMAL, line_name};
use crate::model::{Key, Policy};
use crate::settings::CapacityUnit;
use crate::workload;
use crate::world::World;
use draw::chart::{Axis, Chart, Curve, Plot};
use draw::scene::Token;
use explainer::{Run, Studies, Study, grouped};
use sim::digest;
use std::rc::Rc;

/// The number of requests that are handled in one step of computing the curves. In a browser, a
/// step takes a millisecond or two.
pub const SLICE: usize = 20_000;

const SHORT_DASHES: Option<(f32, f32)> = Some((2.0, 3.0));
const LONG_DASHES: Option<(f32, f32)> = Some((7.0, 4.0));

/// The length of the workload on which all eviction policies are compared, in requests.
const STUDY_REQUESTS: usize = 50_000;
/// The mean size of a value in bytes: 500 · e^½, since the sizes are log-normal with a median of
/// 500 and σ = 1.
const MEAN_SIZE: u64 = 824;

/// The colour and dash pattern of a policy's curve. Related policies have the same colour, and the
/// newer one is dashed.
fn line_style(line: usize) -> (Token, Option<(f32, f32)>) {
    match Policy::ALL.get(line) {
        None => (Token::Ink, None),
        Some(Policy::Fifo) => (Token::Orange, None),
        Some(Policy::Lifo) => (Token::Orange, SHORT_DASHES),
        Some(Policy::Clock) => (Token::Sky, LONG_DASHES),
        Some(Policy::Lru) => (Token::Blue, None),
        Some(Policy::Mru) => (Token::Blue, SHORT_DASHES),
        Some(Policy::Random) => (Token::Soft, SHORT_DASHES),
        Some(Policy::Lfu) => (Token::Green, None),
        Some(Policy::TinyLfu) => (Token::Green, LONG_DASHES),
        Some(Policy::TwoQ) => (Token::Pink, LONG_DASHES),
        Some(Policy::Arc) => (Token::Pink, None),
        Some(Policy::Sieve) => (Token::Red, None),
        Some(Policy::S3Fifo) => (Token::Red, LONG_DASHES),
    }
}

/// The miss-ratio curves in per cent, as far as they are computed. The curve of the policy `own` is
/// bold.
pub fn lines(curves: &Curves, own: Option<Policy>) -> Vec<Curve> {
    let one = |line: usize| {
        let point = |(i, size): (usize, &u64)| Some((*size as f64, curves.ratio(line, i)? * 100.0));
        let (ink, dash) = line_style(line);
        Curve {
            name: line_name(line).into(),
            ink,
            dash,
            bold: (own.is_some() && Policy::ALL.get(line).copied() == own)
                || (line == OPTIMAL && own.is_none()),
            points: curves.sizes().iter().enumerate().filter_map(point).collect(),
        }
    };
    (0..LINES).map(one).filter(|curve| !curve.points.is_empty()).collect()
}

/// The axes of the chart: the cache size, and the miss ratio.
pub fn axes(keys: u64) -> (Axis, Axis) {
    let x = Axis {
        label: "entries".into(),
        log: true,
        min: 1.0,
        max: keys.max(2) as f64,
        ticks: Vec::new(),
    };
    let y = Axis { label: "% missed".into(), log: false, min: 0.0, max: 100.0, ticks: Vec::new() };
    (x, y)
}

/// Computes the miss ratios of a run's workload, for every eviction policy at every cache size.
pub struct Workload {
    curves: Curves,
    keys: u64,
    requests: u64,
    rule: Policy,
    capacity: u64,
    key: u32,
    /// The progress last reported by the background worker.
    reported: f64,
}

impl Workload {
    /// Prepares the miss-ratio curves for `requests`, whose key IDs may be sparse. `rule` and
    /// `capacity` are the current settings, which the chart highlights.
    pub fn new(requests: &[Key], rule: Policy, capacity: u64, seed: u64) -> Workload {
        let key = digest(&("curves", requests, rule, capacity, seed)) as u32;
        let most = requests.iter().copied().max().map_or(0, |most| most as usize + 1);
        // Renumber the keys, because `Curves` needs consecutive IDs.
        let mut numbers = vec![Key::MAX; most];
        let mut keys = 0;
        let mut number = |key: &Key| {
            let Some(number) = numbers.get_mut(*key as usize) else { return 0 };
            if *number == Key::MAX {
                *number = keys;
                keys += 1;
            }
            *number
        };
        let trace: Vec<Key> = requests.iter().map(&mut number).collect();
        let keys = u64::from(keys);
        let requests = trace.len() as u64;
        Workload {
            curves: Curves::new(Rc::new(trace), keys, seed),
            keys,
            requests,
            rule,
            capacity,
            key,
            reported: 0.0,
        }
    }
}

impl Study for Workload {
    fn step(&mut self) -> bool {
        self.curves.step(SLICE)
    }

    fn progress(&self) -> f64 {
        self.curves.progress().max(self.reported)
    }

    fn key(&self) -> u32 {
        self.key
    }

    fn found(&self) -> Vec<f64> {
        self.curves
            .found()
            .iter()
            .map(|misses| f64::from(*misses))
            .chain([self.progress()])
            .collect()
    }

    fn resume(&mut self, found: &[f64]) {
        let Some((reported, found)) = found.split_last() else { return };
        self.reported = *reported;
        self.curves.resume(found.iter().map(|misses| *misses as u32));
    }

    fn chart(&self) -> Chart {
        let (x, y) = axes(self.keys);
        let cut = self.capacity.clamp(1, self.keys.max(1)) as f64;
        Chart {
            key: "curves",
            title: "Misses by cache size, under every eviction policy".into(),
            note: format!(
                "{} requests of this workload, from an empty cache, with entries of equal size. \
                 The list shows the misses at the current cache size. Bélády’s policy knows the \
                 future",
                grouped(self.requests as i64)
            ),
            plot: Plot::Curves { x, y, cut, curves: lines(&self.curves, Some(self.rule)) },
        }
    }
}

pub struct PolicyStudies;

impl Studies<World> for PolicyStudies {
    fn studies(&self, run: &Run<World>) -> Vec<Box<dyn Study>> {
        let settings = run.settings;
        if !settings.cached() || settings.is_steady {
            return Vec::new();
        }
        // The miss-ratio curves are for a single cache with entries of equal size. So `room` is the
        // number of entries of average size that fit into all shards together.
        let mean = if settings.capacity_unit == CapacityUnit::Kilobytes { MEAN_SIZE } else { 1 };
        let room = (settings.room() / mean).max(1) * settings.shards();
        let keys = workload::requested_keys(settings, run.seed, STUDY_REQUESTS);
        vec![Box::new(Workload::new(&keys, settings.eviction.policy(), room, run.seed))]
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use draw::chart;

    #[test]
    fn a_study_continues_with_the_results_of_a_worker() {
        let requests: Vec<Key> = (0..30_000u32).map(|i| 7 + i * i % 97 % (1 + i % 31)).collect();
        let mut study = Workload::new(&requests, Policy::Lru, 8, 1);
        let mut shown = Workload::new(&requests, Policy::Lru, 8, 1);
        assert_eq!(study.key(), shown.key());
        assert_ne!(study.key(), Workload::new(&requests[1..], Policy::Lru, 8, 1).key());
        for _ in 0..40 {
            assert!(study.step());
            shown.resume(&study.found());
            assert_eq!(shown.chart(), study.chart());
        }
        assert!(!chart::describe(&shown.chart()).is_empty());
        // Resuming from a worker's partial results must give the same final curves.
        while shown.step() {}
        while study.step() {}
        assert_eq!(shown.found(), study.found());
        assert_eq!((study.progress(), shown.progress()), (1.0, 1.0));
        let Plot::Curves { curves, .. } = study.chart().plot else { panic!("curves") };
        assert_eq!(curves.len(), LINES);
        for width in [300.0, 360.0, 815.0] {
            let chart = study.chart();
            let scene = chart::draw(&chart, width, chart::height(&chart), None);
            for shape in scene.shapes() {
                let (x0, y0, x1, y1) = shape.bounds();
                assert!(
                    x0 >= -6.0 && y0 >= -1.0 && x1 <= width + 6.0 && y1 <= scene.height + 2.0,
                    "{width}: {shape:?}"
                );
            }
        }
    }

    #[test]
    fn a_study_without_requests_has_no_curves() {
        let mut study = Workload::new(&[], Policy::Sieve, 8, 1);
        assert!(!study.step());
        assert!(chart::describe(&study.chart()).contains("nothing"));
        chart::draw(&study.chart(), 400.0, 300.0, None);
    }
}
