//! Measures how evenly rings with different numbers of points per server divide the keys.

use crate::model::{HashFn, spread};
use crate::settings::{KeyPlacement, Settings};
use crate::world::World;
use draw::chart::{Axis, Chart, Mark, Plot, Series};
use draw::scene::Token;
use explainer::words::percent_number;
use explainer::{Run, Studies, Study, grouped};
use sim::digest;

/// The numbers of points per server for which rings are measured.
const POINTS: [u32; 13] = [1, 2, 3, 5, 10, 20, 32, 50, 100, 200, 316, 500, 1_000];
const SERVERS: u32 = 20;
/// How many rings are measured for each number of points.
const RINGS: u32 = 12;

pub struct Spread {
    hash: HashFn,
    /// The number of points per server that the user has set. The chart marks it.
    own_points: u32,
    /// For each entry of `POINTS`: (sum of squared standard deviations, number of rings measured).
    sums: [(f64, u32); POINTS.len()],
    /// How many rings have been measured so far.
    done: u32,
}

impl Spread {
    pub fn new(settings: &Settings) -> Option<Spread> {
        let ring = matches!(settings.placement, KeyPlacement::Ring | KeyPlacement::Bounded);
        let own_points = settings.vnodes;
        ring.then(|| Spread {
            hash: settings.hash(),
            own_points,
            sums: [(0.0, 0); POINTS.len()],
            done: 0,
        })
    }

    /// For each number of points: the measured standard deviation in per cent of the mean, as the
    /// root mean square over all rings.
    fn measured(&self) -> Vec<(f64, f64)> {
        let done = POINTS.iter().zip(&self.sums).filter(|(_, (_, rings))| *rings > 0);
        done.map(|(v, (sum, rings))| (f64::from(*v), (sum / f64::from(*rings)).sqrt() * 100.0))
            .collect()
    }

    /// Estimates the standard deviation of keys per server for any number of points per server, by
    /// linear interpolation on logarithmic axes.
    fn interpolated(&self, points: f64) -> Option<f64> {
        let all = self.measured();
        let after = all.iter().position(|(v, _)| *v >= points)?;
        let (v1, s1) = all[after];
        let Some(&(v0, s0)) = after.checked_sub(1).and_then(|i| all.get(i)) else {
            return Some(s1);
        };
        let along = (libm::log(points) - libm::log(v0)) / (libm::log(v1) - libm::log(v0));
        Some(libm::exp(libm::log(s0) + along * (libm::log(s1) - libm::log(s0))))
    }
}

impl Study for Spread {
    fn step(&mut self) -> bool {
        let total = POINTS.len() as u32 * RINGS;
        if self.done >= total {
            return false;
        }
        let which = self.done as usize % POINTS.len();
        let ring = self.done / POINTS.len() as u32;
        let found = spread(self.hash, SERVERS, POINTS[which], ring);
        self.sums[which].0 += found * found;
        self.sums[which].1 += 1;
        self.done += 1;
        self.done < total
    }

    fn progress(&self) -> f64 {
        f64::from(self.done) / f64::from(POINTS.len() as u32 * RINGS)
    }

    fn key(&self) -> u32 {
        digest(&("spread", self.hash.name(), self.own_points)) as u32
    }

    fn found(&self) -> Vec<f64> {
        let sums = self.sums.iter().flat_map(|(sum, rings)| [*sum, f64::from(*rings)]);
        std::iter::once(f64::from(self.done)).chain(sums).collect()
    }

    fn resume(&mut self, found: &[f64]) {
        let Some((done, sums)) = found.split_first() else { return };
        self.done = *done as u32;
        for (mine, found) in self.sums.iter_mut().zip(sums.chunks_exact(2)) {
            *mine = (found[0], found[1] as u32);
        }
    }

    fn chart(&self) -> Chart {
        let mut marks = Vec::new();
        for (points, hollow) in [(self.own_points, false), (100, true), (1_000, true)] {
            if hollow && points == self.own_points {
                continue;
            }
            if let Some(value) = self.interpolated(f64::from(points)) {
                let what = if points == 1 { "vnode" } else { "vnodes" };
                let label = format!(
                    "{} {what}: {}%",
                    grouped(i64::from(points)),
                    percent_number(value / 100.0)
                );
                marks.push(Mark {
                    x: f64::from(points),
                    y: value,
                    ink: Token::Blue,
                    label,
                    hollow,
                    subject: None,
                });
            }
        }
        let theory = (0..=30)
            .map(|i| libm::pow(10.0, f64::from(i) / 10.0))
            .map(|v| (v, 100.0 / v.sqrt()))
            .collect();
        let tick = |v: f64, label: &str| (v, label.to_string());
        Chart {
            key: "spread",
            title: "Standard deviation of the servers’ shares of the ring".into(),
            note: format!(
                "in per cent of the mean share; average of {RINGS} rings with {SERVERS} servers \
                 and {}; the dashed line is 1/√vnodes",
                self.hash.name()
            ),
            plot: Plot::Lines {
                x: Axis {
                    label: "virtual nodes per server".into(),
                    log: true,
                    min: 1.0,
                    max: 1_000.0,
                    ticks: vec![
                        tick(1.0, "1"),
                        tick(10.0, "10"),
                        tick(100.0, "100"),
                        tick(1_000.0, "1,000"),
                    ],
                },
                y: Axis {
                    label: String::new(),
                    log: true,
                    min: 2.0,
                    max: 120.0,
                    ticks: vec![
                        tick(3.0, "3%"),
                        tick(10.0, "10%"),
                        tick(30.0, "30%"),
                        tick(100.0, "100%"),
                    ],
                },
                series: vec![
                    Series {
                        name: "1/√vnodes".into(),
                        ink: Token::Soft,
                        dashed: true,
                        points: theory,
                    },
                    Series {
                        name: "measured".into(),
                        ink: Token::Blue,
                        dashed: false,
                        points: self.measured(),
                    },
                ],
                marks,
            },
        }
    }
}

pub struct SpreadStudies;

impl Studies<World> for SpreadStudies {
    fn studies(&self, run: &Run<World>) -> Vec<Box<dyn Study>> {
        Spread::new(run.settings)
            .map(|study| Box::new(study) as Box<dyn Study>)
            .into_iter()
            .collect()
    }
}
