//! A parameter sweep: fills a line chart by averaging several simulation runs for each point.
//!
//! The *points* of all lines are numbered in one sequence, line after line. In each *round*, every
//! point gets one more sample, with the round's number as its seed.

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
    /// The samples so far: the first round in the order of the points, then the second round, and
    /// so on.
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

    /// The samples that one point has so far.
    pub fn of_point(&self, point: usize) -> impl Iterator<Item = f64> + Clone {
        self.values.iter().copied().skip(point).step_by(self.points.max(1))
    }

    /// `None` before the point's first sample.
    pub fn mean(&self, point: usize) -> Option<f64> {
        let count = self.of_point(point).count();
        if count > 0 { Some(self.of_point(point).sum::<f64>() / count as f64) } else { None }
    }
}

/// A [`Study`] that runs one simulation in each step.
pub struct Sweep {
    /// A digest of everything that the results depend on.
    key: u32,
    /// The chart without results. The sweep fills in the empty series at the start of its series
    /// list.
    template: Chart,
    /// The x values, which are the same for all lines.
    positions: &'static [f64],
    trial: Trial,
    samples: Samples,
}

impl Sweep {
    /// A sweep that takes `trials` samples of each point. The other arguments become the fields of
    /// the same name.
    pub fn boxed(
        key: u64,
        template: Chart,
        positions: &'static [f64],
        trials: usize,
        trial: Trial,
    ) -> Box<dyn Study> {
        let lines = match &template.plot {
            Plot::Lines { series, .. } => {
                series.iter().take_while(|line| line.points.is_empty()).count()
            }
            _ => 0,
        };
        let samples = Samples::new(lines * positions.len(), trials);
        Box::new(Sweep { key: key as u32, template, positions, trial, samples })
    }

    /// The index of a point's line, and the point's x value.
    fn line_and_x(&self, point: usize) -> (usize, f64) {
        let points_per_line = self.positions.len();
        (point / points_per_line, self.positions[point % points_per_line])
    }
}

impl Study for Sweep {
    fn step(&mut self) -> bool {
        if let Some((point, round)) = self.samples.due() {
            let (line, x) = self.line_and_x(point);
            self.samples.values.push((self.trial)(line, x, round));
        }
        self.progress() < 1.0
    }

    fn progress(&self) -> f64 {
        self.samples.progress()
    }

    fn chart(&self) -> Chart {
        let mut chart = self.template.clone();
        if let Plot::Lines { series, .. } = &mut chart.plot {
            for point in 0..self.samples.points {
                let Some(mean) = self.samples.mean(point) else { break };
                let (line, x) = self.line_and_x(point);
                series[line].points.push((x, mean));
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
