//! A parameter sweep: fills a line chart by averaging several simulation runs for each point.

use super::Study;
use draw::chart::{Chart, Plot};

/// Runs one simulation: takes (series index, x value, seed) and returns the y value.
pub type Trial = Box<dyn Fn(usize, f64, u64) -> f64>;

/// The results of a sweep. Every point gets one sample before any gets its next, so a rough curve
/// comes early.
#[derive(Clone, Debug, Default)]
pub struct Samples {
    points: usize,
    rounds: usize,
    /// Round after round.
    pub values: Vec<f64>,
}

impl Samples {
    pub fn new(points: usize, rounds: usize) -> Samples {
        Samples { points, rounds, values: Vec::new() }
    }

    /// The point and the round of the next value. `None` if all are there.
    pub fn due(&self) -> Option<(usize, u64)> {
        let done = self.values.len();
        if done < self.points * self.rounds {
            Some((done % self.points, (done / self.points) as u64))
        } else {
            None
        }
    }

    /// From 0 to 1.
    pub fn progress(&self) -> f64 {
        if self.due().is_some() {
            self.values.len() as f64 / (self.points * self.rounds) as f64
        } else {
            1.0
        }
    }

    pub fn of_point(&self, point: usize) -> impl Iterator<Item = f64> + Clone {
        self.values.iter().copied().skip(point).step_by(self.points.max(1))
    }

    /// `None` before the point's first sample.
    pub fn mean(&self, point: usize) -> Option<f64> {
        let count = self.of_point(point).count();
        if count > 0 { Some(self.of_point(point).sum::<f64>() / count as f64) } else { None }
    }
}

pub struct Sweep {
    /// A digest of everything that the results depend on.
    key: u32,
    /// The chart template. The sweep fills in the empty series at the start of its series list.
    empty: Chart,
    positions: &'static [f64],
    trial: Trial,
    samples: Samples,
}

impl Sweep {
    pub fn boxed(
        key: u64,
        empty: Chart,
        positions: &'static [f64],
        trials: usize,
        trial: Trial,
    ) -> Box<dyn Study> {
        let lines = match &empty.plot {
            Plot::Lines { series, .. } => {
                series.iter().take_while(|line| line.points.is_empty()).count()
            }
            _ => 0,
        };
        let key = key as u32;
        Box::new(Sweep {
            key,
            empty,
            positions,
            trial,
            samples: Samples::new(lines * positions.len(), trials),
        })
    }
}

impl Study for Sweep {
    fn step(&mut self) -> bool {
        if let Some((point, round)) = self.samples.due() {
            let position = self.positions[point % self.positions.len()];
            self.samples.values.push((self.trial)(point / self.positions.len(), position, round));
        }
        self.progress() < 1.0
    }

    fn progress(&self) -> f64 {
        self.samples.progress()
    }

    fn chart(&self) -> Chart {
        let mut chart = self.empty.clone();
        if let Plot::Lines { series, .. } = &mut chart.plot {
            for point in 0..self.samples.points {
                let Some(mean) = self.samples.mean(point) else { break };
                series[point / self.positions.len()]
                    .points
                    .push((self.positions[point % self.positions.len()], mean));
            }
        }
        chart
    }

    fn key(&self) -> u32 {
        self.key
    }

    fn found(&self) -> Vec<f64> {
        self.samples.values.clone()
    }

    fn resume(&mut self, found: &[f64]) {
        self.samples.values = found.to_vec();
    }
}
