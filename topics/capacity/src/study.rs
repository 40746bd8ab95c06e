//! A Monte Carlo histogram of a result, computed by sampling the input ranges.

use crate::eval::Eval;
use crate::page;
use crate::picture::samples::{SAMPLES, SEED, lines_per_slice};
use crate::subjects::line_index;
use crate::world::World;
use draw::chart::{Bar, Chart, Plot};
use draw::scene::Token;
use estimate::{Sampler, Spread, shown_briefly};
use explainer::{Actions, Run, Simulation, Studies, Study, grouped};
use sim::{decimal, digest, order, quantile};
use std::rc::Rc;

const BINS: usize = 24;

pub struct Histogram {
    eval: Rc<Eval>,
    line: usize,
    /// The sampler draws the same samples for the histogram as for the sheet, so that both show the
    /// same 90% range.
    sampler: Sampler,
    values: Vec<f64>,
}

impl Histogram {
    pub fn new(eval: Rc<Eval>, line: usize) -> Histogram {
        let sampler = Sampler::of(eval.sheet.clone(), line, SAMPLES, SEED);
        Histogram { eval, line, sampler, values: Vec::new() }
    }

    /// The sampled values in ascending order, without those that are not finite.
    fn sorted(&self) -> Vec<f64> {
        let values: Vec<f64> = self.values.iter().copied().filter(|v| v.is_finite()).collect();
        order::sorted_floats(&values)
    }

    fn bars(&self, sorted: &[f64]) -> Vec<Bar> {
        let at = |share: f64| quantile::upper(sorted, share);
        // Omits the outer 0.5% of samples at each end, because outliers would squeeze the
        // histogram.
        let (Some(low), Some(high)) = (at(0.005), at(0.995)) else { return Vec::new() };
        let shown = |value: f64| shown_briefly(&self.eval.sheet, self.line, value);
        let step = (high - low) / BINS as f64;
        let bar = |bin: usize| {
            let from = low + step * bin as f64;
            let to = low + step * (bin + 1) as f64;
            let before = |value: f64| sorted.partition_point(|known| *known < value);
            // The first and the last bin also count the samples beyond the ends.
            let first = if bin == 0 { 0 } else { before(from) };
            let end = if bin + 1 == BINS { sorted.len() } else { before(to) };
            let value = (end - first) as f64 / sorted.len() as f64 * 100.0;
            let ends =
                [from, to].map(|value| shown(value).map(|shown| shown.text()).unwrap_or_default());
            let name =
                format!("{} to {}: {} of 100 samples", ends[0], ends[1], decimal::fixed(value, 1));
            let label = shown((from + to) / 2.0).map(|shown| shown.number).unwrap_or_default();
            Bar { label, value, ink: Token::Blue, subject: None, name }
        };
        if step > 0.0 { (0..BINS).map(bar).collect() } else { Vec::new() }
    }
}

impl Study for Histogram {
    fn step(&mut self) -> bool {
        if self.values.len() >= SAMPLES {
            return false;
        }
        if (0..lines_per_slice(self.eval.sheet.lines.len())).all(|_| self.sampler.step()) {
            return true;
        }
        let mut drawn = self.sampler.column(self.line);
        drawn.resize(SAMPLES, f64::NAN);
        self.values = drawn;
        false
    }

    fn progress(&self) -> f64 {
        if self.values.is_empty() { self.sampler.progress() } else { 1.0 }
    }

    fn key(&self) -> u32 {
        digest(&("spread", self.eval.revision, self.line)) as u32
    }

    fn found(&self) -> Vec<f64> {
        self.values.clone()
    }

    fn resume(&mut self, found: &[f64]) {
        self.values = found.to_vec();
    }

    fn chart(&self) -> Chart {
        let sorted = self.sorted();
        let at = |share: f64| quantile::upper(&sorted, share);
        let note = match (at(0.05), at(0.5), at(0.95)) {
            (Some(low), Some(middle), Some(high)) => {
                let range = page::range(&self.eval, self.line, Spread { low, middle, high });
                let half = shown_briefly(&self.eval.sheet, self.line, middle)
                    .map(|shown| shown.text())
                    .unwrap_or_default();
                format!(
                    "90% of {} samples: {range}; half of all samples are below {half}",
                    grouped(self.values.len() as i64)
                )
            }
            _ => String::new(),
        };
        let unit = "%";
        Chart {
            key: "spread",
            title: format!("Distribution of {}", self.eval.title(self.line)),
            note,
            plot: Plot::Bars { bars: self.bars(&sorted), mean: None, limit: None, unit },
        }
    }
}

pub struct RangeStudies;

impl Studies<World> for RangeStudies {
    fn studies(&self, run: &Run<World>) -> Vec<Box<dyn Study>> {
        let mut world = World::new(run.settings, 0, run.data);
        for (at, action) in run.actions {
            // A refused action leaves the sheet as it is, here as in the run.
            let _ = world.act(*at, action);
        }

        // Chart the selected line, or else the last result that has a range.
        let eval = &world.eval;
        let has_range =
            |index: &usize| eval.sheet.outcome(*index).is_some_and(|outcome| outcome.has_range);
        let followed =
            run.follow.and_then(line_index).filter(|index| eval.named(*index)).filter(has_range);
        let line = followed.or_else(|| eval.results().into_iter().rfind(has_range));
        line.map(|line| Box::new(Histogram::new(eval.clone(), line)) as Box<dyn Study>)
            .into_iter()
            .collect()
    }
}
