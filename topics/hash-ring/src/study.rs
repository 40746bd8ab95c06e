//! Measures how evenly rings with different numbers of points per server divide the keys.
//!
//! A *study* is a chart that the page computes in small steps, apart from the run. Here each step
//! builds one ring and measures its *spread*: the standard deviation of the servers' shares,
//! divided by their mean. The chart sets the results against the theory, 1/√points.

use crate::model::{HashFn, spread};
use crate::settings::{KeyPlacement, Settings};
use crate::world::World;
use draw::chart::{Axis, Chart, Mark, Plot, Series};
use draw::scene::Token;
use explainer::words::{count, percent_number};
use explainer::{Run, Studies, Study};
use sim::digest;

/// The numbers of points per server for which rings are measured.
const POINTS: [u32; 13] = [1, 2, 3, 5, 10, 20, 32, 50, 100, 200, 316, 500, 1_000];
const SERVERS: u32 = 20;
/// How many rings are measured for each number of points.
const RINGS: u32 = 12;

const TOTAL_STEPS: u32 = POINTS.len() as u32 * RINGS;
/// The chart always marks these numbers of points.
const REFERENCE_POINTS: [u32; 2] = [100, 1_000];

/// The results so far for one number of points per server.
#[derive(Clone, Copy, Default)]
struct Measurements {
    sum_of_squared_spreads: f64,
    rings: u32,
}

pub struct Spread {
    hash: HashFn,
    /// The number of points per server that the reader has set. The chart marks it.
    chosen_points: u32,
    /// One for each entry of `POINTS`.
    measurements: [Measurements; POINTS.len()],
    /// How many rings have been measured so far.
    steps_done: u32,
}

impl Spread {
    /// `None` unless the placement is the plain ring.
    pub fn new(settings: &Settings) -> Option<Spread> {
        if !matches!(settings.placement, KeyPlacement::Ring | KeyPlacement::Bounded) {
            return None;
        }
        Some(Spread {
            hash: settings.hash(),
            chosen_points: settings.vnodes,
            measurements: [Measurements::default(); POINTS.len()],
            steps_done: 0,
        })
    }

    /// Pairs of a number of points and its spread in per cent, as the root mean square over all
    /// rings.
    fn measured_curve(&self) -> Vec<(f64, f64)> {
        let mut curve = Vec::new();
        for (points, measured) in POINTS.iter().zip(&self.measurements) {
            if measured.rings > 0 {
                let mean_square = measured.sum_of_squared_spreads / f64::from(measured.rings);
                curve.push((f64::from(*points), mean_square.sqrt() * 100.0));
            }
        }
        curve
    }

    /// Estimates the spread in per cent for any number of points per server, by linear
    /// interpolation on logarithmic axes.
    fn interpolated(&self, points: f64) -> Option<f64> {
        use libm::{exp, log};
        let curve = self.measured_curve();
        let next = curve.iter().position(|(measured_points, _)| *measured_points >= points)?;
        let (x1, y1) = curve[next];
        let Some(&(x0, y0)) = curve[..next].last() else { return Some(y1) };

        let fraction = (log(points) - log(x0)) / (log(x1) - log(x0));
        Some(exp(log(y0) + fraction * (log(y1) - log(y0))))
    }

    /// A solid mark for the reader's number of points, and hollow ones for comparison.
    fn marks(&self) -> Vec<Mark> {
        let references =
            REFERENCE_POINTS.into_iter().filter(|points| *points != self.chosen_points);
        let marked_points = std::iter::once(self.chosen_points).chain(references);
        marked_points.filter_map(|points| self.mark(points)).collect()
    }

    fn mark(&self, points: u32) -> Option<Mark> {
        let percent = self.interpolated(f64::from(points))?;
        let label = format!("{}: {}%", count(points, "vnode"), percent_number(percent / 100.0));
        let hollow = points != self.chosen_points;
        Some(Mark {
            x: f64::from(points),
            y: percent,
            ink: Token::Blue,
            label,
            hollow,
            subject: None,
        })
    }
}

/// 1/√points in per cent, from 1 to 1,000 points, in ten steps for each power of ten.
fn theory_curve() -> Vec<(f64, f64)> {
    let all_points = (0..=30).map(|step| libm::pow(10.0, f64::from(step) / 10.0));
    all_points.map(|points| (points, 100.0 / points.sqrt())).collect()
}

fn logarithmic_axis(label: &str, min: f64, max: f64, ticks: [(f64, &str); 4]) -> Axis {
    let ticks = ticks.iter().map(|(value, text)| (*value, text.to_string())).collect();
    Axis { label: label.into(), log: true, min, max, ticks }
}

impl Study for Spread {
    /// Measures one more ring, and returns whether any are left. The numbers of points take turns,
    /// so that the whole curve appears early.
    fn step(&mut self) -> bool {
        if self.steps_done >= TOTAL_STEPS {
            return false;
        }
        let index = self.steps_done as usize % POINTS.len();
        let ring = self.steps_done / POINTS.len() as u32;
        let ring_spread = spread(self.hash, SERVERS, POINTS[index], ring);

        self.measurements[index].sum_of_squared_spreads += ring_spread * ring_spread;
        self.measurements[index].rings += 1;
        self.steps_done += 1;
        self.steps_done < TOTAL_STEPS
    }

    fn progress(&self) -> f64 {
        f64::from(self.steps_done) / f64::from(TOTAL_STEPS)
    }

    fn key(&self) -> u32 {
        digest(&("spread", self.hash.name(), self.chosen_points)) as u32
    }

    /// The state as a flat list: the steps done, and then the two numbers of each `Measurements`.
    fn found(&self) -> Vec<f64> {
        let mut state = vec![f64::from(self.steps_done)];
        for measured in &self.measurements {
            state.extend([measured.sum_of_squared_spreads, f64::from(measured.rings)]);
        }
        state
    }

    /// Restores the state from the result of `found`.
    fn resume(&mut self, found: &[f64]) {
        let Some((steps_done, pairs)) = found.split_first() else { return };
        self.steps_done = *steps_done as u32;
        for (measured, &[sum, rings]) in self.measurements.iter_mut().zip(pairs.as_chunks().0) {
            *measured = Measurements { sum_of_squared_spreads: sum, rings: rings as u32 };
        }
    }

    fn chart(&self) -> Chart {
        let x_ticks = [(1.0, "1"), (10.0, "10"), (100.0, "100"), (1_000.0, "1,000")];
        let y_ticks = [(3.0, "3%"), (10.0, "10%"), (30.0, "30%"), (100.0, "100%")];
        let theory = Series {
            name: "1/√vnodes".into(),
            ink: Token::Soft,
            dashed: true,
            points: theory_curve(),
        };
        let measured = Series {
            name: "measured".into(),
            ink: Token::Blue,
            dashed: false,
            points: self.measured_curve(),
        };

        let hash = self.hash.name();
        Chart {
            key: "spread",
            title: "Standard deviation of the servers’ shares of the ring".into(),
            note: format!(
                "in per cent of the mean share; average of {RINGS} rings with {SERVERS} servers \
                 and {hash}; the dashed line is 1/√vnodes"
            ),
            plot: Plot::Lines {
                x: logarithmic_axis("virtual nodes per server", 1.0, 1_000.0, x_ticks),
                y: logarithmic_axis("", 2.0, 120.0, y_ticks),
                series: vec![theory, measured],
                marks: self.marks(),
            },
        }
    }
}

pub struct SpreadStudies;

impl Studies<World> for SpreadStudies {
    fn studies(&self, run: &Run<World>) -> Vec<Box<dyn Study>> {
        match Spread::new(run.settings) {
            Some(study) => vec![Box::new(study)],
            None => Vec::new(),
        }
    }
}
