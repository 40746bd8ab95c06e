//! The copies of the data, and whether one of them survives the planned loss of machines or of a
//! zone. They are spread evenly over the zones, each on a machine of its own.

use super::Plan;
use crate::eval::Eval;
use crate::picture::disks::Piles;
use crate::quantity::Quantity;
use estimate::number::digits;

const MOST_COPIES: u32 = 100;

/// The line `copies` or `replicas`, if the sheet has one. An error if its value is too large.
pub fn copies_line(eval: &Eval) -> Result<Option<usize>, String> {
    let found = eval.sheet.find("copies").or(eval.sheet.find("replicas"));
    let Some(line) = found.filter(|line| eval.quantity(*line) != Quantity::Machines) else {
        return Ok(None);
    };
    if eval.number(line) > f64::from(MOST_COPIES) {
        return Err(format!(
            "An order has at most {MOST_COPIES} copies: lower “{}”.",
            eval.title(line)
        ));
    }
    Ok(Some(line))
}

/// A line with an amount of data.
#[derive(Clone, Copy)]
pub struct Data {
    pub line: usize,
    /// `None` if its calculation has neither the line of the copies nor a whole factor that looks
    /// like them.
    pub copies: Option<f64>,
}

impl Data {
    pub fn of(eval: &Eval, line: usize) -> Data {
        let named = copies_line(eval)
            .ok()
            .flatten()
            .filter(|copies| eval.sheet.dependencies(line).contains(copies));
        if let Some(copies_line) = named {
            return Data { line, copies: Some(eval.number(copies_line)) };
        }

        // On disks, a small whole factor such as `× 3` is taken for the copies.
        let factor = Piles::of(eval, line).copies;
        let has_copies = factor > 1 && eval.quantity(line) == Quantity::Storage;
        Data { line, copies: has_copies.then_some(factor as f64) }
    }

    /// Memory without copies is taken for a cache, which can be filled again.
    pub fn is_cache(self, eval: &Eval) -> bool {
        self.copies.is_none() && eval.quantity(self.line) == Quantity::Memory
    }

    /// Why the loss destroys a part of this data, and what helps. `None` if it does not.
    pub fn danger(self, eval: &Eval, plan: Plan) -> Option<String> {
        let loss = plan.loss()?;
        let title = eval.title(self.line);
        let fewest = plan.machines_for(1);
        match self.copies {
            Some(copies) if copies < fewest as f64 => {
                let copies = if copies == 1.0 {
                    "1 copy".into()
                } else {
                    format!("{} copies", digits(copies))
                };
                Some(format!(
                    "Losing {loss} destroys data: “{title}” has {copies}, and needs {fewest}."
                ))
            }
            None if !self.is_cache(eval) => Some(format!(
                "Losing {loss} may destroy data: the sheet counts no copies of “{title}”. \
                 Multiply it by {fewest} or more."
            )),
            _ => None,
        }
    }
}
