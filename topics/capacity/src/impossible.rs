//! A hit ratio above 100%. The sheet calculates with it, but the picture and the charts show
//! nothing that follows from it.

use crate::eval::Eval;
use crate::quantity::Quantity;

const ADVICE: &str = "a hit ratio cannot be above 100%, so write one from 0% to 100%";

pub struct ImpossibleRatio {
    line: usize,
    /// For each line whether it is the ratio, or is calculated from it.
    affects: Vec<bool>,
}

impl ImpossibleRatio {
    fn find(eval: &Eval) -> Option<ImpossibleRatio> {
        let is_high_hit_ratio = |line: &usize| {
            let is_plain_input = eval.is_input(*line) && eval.quantity(*line) == Quantity::Plain;
            is_plain_input && eval.is_called(*line, &["hit"]) && eval.number(*line) > 1.0
        };
        // Only a negative result proves the mistake: a sheet may write 95, and divide it by 100.
        let negative = (0..eval.sheet.lines.len()).filter(|line| eval.number(*line) < 0.0);
        let line =
            negative.flat_map(|line| eval.sheet.dependencies(line)).find(is_high_hit_ratio)?;
        let mut affects = vec![false; eval.sheet.lines.len()];
        for &other in eval.sheet.order() {
            affects[other] = other == line || eval.uses(other).iter().any(|used| affects[*used]);
        }
        Some(ImpossibleRatio { line, affects })
    }
}

impl Eval {
    /// Looks for an impossible ratio, and puts the warning on its line.
    pub fn mark_impossible_ratio(&mut self) {
        self.impossible_ratio = ImpossibleRatio::find(self);
        if let Some(ratio) = &self.impossible_ratio {
            self.doubts[ratio.line] = Some(ADVICE.into());
        }
    }

    pub fn is_impossible(&self, line: usize) -> bool {
        self.impossible_ratio.as_ref().is_some_and(|ratio| ratio.affects.get(line) == Some(&true))
    }

    /// The picture's warning, in a long and a short form.
    pub fn impossible_ratio_warning(&self) -> Option<[String; 2]> {
        let line = self.impossible_ratio.as_ref()?.line;
        Some([format!("Line {}: {ADVICE}.", line + 1), format!("Line {} is above 100%", line + 1)])
    }
}
