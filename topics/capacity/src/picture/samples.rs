//! The 90% range of each line of a sheet, found by sampling its inputs' ranges (Monte Carlo). That
//! is done a few lines at a time (a *slice*), so that the page stays responsive.

use crate::eval::Eval;
use estimate::{Sampler, Spread};
use sim::order;
use std::rc::Rc;

/// How many random samples are drawn from each range.
pub const SAMPLES: usize = 10_000;
/// The seed for samples of ranges. It is fixed, so that results do not flicker while somebody
/// types.
pub const SEED: u64 = 7;
/// The minimum number of sheet lines sampled per `refine` call.
const LEAST_PER_SLICE: usize = 3;
/// The maximum number of batches for sampling a sheet. The page updates after each batch, so long
/// sheets use larger batches.
pub const MOST_SLICES: usize = 12;

pub fn lines_per_slice(lines: usize) -> usize {
    LEAST_PER_SLICE.max(lines.div_ceil(MOST_SLICES))
}

/// The Monte Carlo samples. They can be recomputed, so they are not part of the simulation state.
#[derive(Default)]
pub struct ViewCache {
    /// The digest of the sheet’s text for which the samples were computed.
    sampled_revision: u64,
    sampler: Option<Sampler>,
    /// The 90% range of each line, once all lines are sampled.
    spreads: Vec<Option<Spread>>,
    /// Whether all lines are sampled. The sampler is kept after that, because it can use the
    /// samples again when the sheet’s text has changed.
    done: bool,
    /// The latest distributions, each with its sheet's revision and its line.
    distributions: Vec<((u64, usize), Rc<Distribution>)>,
}

/// All sampled results of one line.
pub struct Distribution {
    /// In ascending order, without those that are not finite.
    pub sorted: Vec<f64>,
    pub spread: Spread,
}

impl ViewCache {
    /// Samples one line at once. `None` if it has no range.
    pub fn distribution(&mut self, eval: &Eval, line: usize) -> Option<Rc<Distribution>> {
        /// A picture shows a line before and after a change.
        const MOST_KEPT: usize = 2;
        let key = (eval.revision, line);
        if let Some((_, known)) = self.distributions.iter().find(|(known, _)| *known == key) {
            return Some(known.clone());
        }
        let mut sampler = Sampler::of(eval.sheet.clone(), line, SAMPLES, SEED);
        while sampler.step() {}
        let mut values = sampler.column(line);
        values.retain(|value| value.is_finite());
        let distribution = Rc::new(Distribution {
            sorted: order::sorted_floats(&values),
            spread: sampler.spread(line)?,
        });
        self.distributions.insert(0, (key, distribution.clone()));
        self.distributions.truncate(MOST_KEPT);
        Some(distribution)
    }

    /// Samples the next batch of sheet lines. Returns `false` if no work was left.
    pub fn refine(&mut self, eval: &Eval) -> bool {
        if self.sampled_revision != eval.revision {
            let lines = 0..eval.sheet.lines.len();
            let has_range = lines
                .clone()
                .any(|line| eval.sheet.outcome(line).is_some_and(|outcome| outcome.has_range));
            self.sampled_revision = eval.revision;
            self.spreads = vec![None; lines.len()];
            self.done = !has_range;
            let before = self.sampler.take();
            self.sampler =
                has_range.then(|| Sampler::after(eval.sheet.clone(), SAMPLES, SEED, before));
            // The first call after a change of the sheet computes no samples, so that the page
            // shows the change before this longer work begins.
            if self.sampler.as_ref().is_some_and(|sampler| sampler.left() > 0) {
                return true;
            }
        }

        if self.done {
            return false;
        }
        let Some(sampler) = &mut self.sampler else { return false };
        let has_more = (0..lines_per_slice(eval.sheet.lines.len())).all(|_| sampler.step());
        if has_more {
            return true;
        }
        self.spreads = (0..eval.sheet.lines.len()).map(|line| sampler.spread(line)).collect();
        self.done = true;
        true
    }

    /// The 90% range of a line. `None`: it is not known yet, or the line has no range.
    pub fn spread(&self, eval: &Eval, line: usize) -> Option<Spread> {
        let known = self.sampled_revision == eval.revision;
        let sampled = || self.sampler.as_ref().and_then(|sampler| sampler.spread(line));
        if known { self.spreads.get(line).copied().flatten().or_else(sampled) } else { None }
    }
}
