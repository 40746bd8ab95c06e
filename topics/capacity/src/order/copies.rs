//! The copies of the data, and whether one of them remains after the loss. They are spread evenly
//! over the zones, each on a machine of its own.

use super::Plan;
use crate::picture::disks::Piles;
use crate::quantity::Quantity;
use crate::world::Eval;
use estimate::number::digits;

const MOST_COPIES: u32 = 100;

/// The line `copies` or `replicas`.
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
            .filter(|it| eval.sheet.dependencies(line).contains(it));
        let drawn = Some(Piles::of(eval, line).copies as f64).filter(|copies| *copies > 1.0);
        let is_on_disks = eval.quantity(line) == Quantity::Storage;
        Data { line, copies: named.map(|it| eval.number(it)).or(drawn.filter(|_| is_on_disks)) }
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
