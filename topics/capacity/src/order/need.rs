//! The *bare* value of a line of the sheet: without its rounding, its spares and its safety
//! margins. An order adds its own, and would otherwise count them twice.

use crate::eval::Eval;
use crate::formula::{Factor, factors_in, rounded_to_multiple};
use crate::quantity::Quantity;
use estimate::{Base, Call, Expr, Kind};
use explainer::words::whole_percent;

/// A percentage by which a line leaves room. It multiplies a machine's capacity (`2 TB/broker ×
/// 70%`), or divides a need (`stored / 80%`).
#[derive(Clone, Copy)]
pub struct Margin {
    line: usize,
    share: f64,
    divides: bool,
}

impl Margin {
    fn of(eval: &Eval, line: usize) -> Option<Margin> {
        let is_capacity = eval.sheet.outcome(line)?.dim.parts().iter().any(is_per_machine);
        let is_need = eval.quantity(line) == Quantity::Machines || eval.is_data(line);
        let leaves_room = |factor: &&Factor| if factor.divides { is_need } else { is_capacity };
        let factors = factors_in(eval, bare_expression(eval, line)?);
        let found = factors
            .iter()
            .filter(leaves_room)
            .find(|factor| factor.is_percentage && factor.value > 0.0 && factor.value < 1.0)?;
        Some(Margin { line, share: found.value, divides: found.divides })
    }

    fn removed_from(self, value: f64) -> f64 {
        if self.divides { value * self.share } else { value / self.share }
    }

    pub fn remark(self, eval: &Eval) -> String {
        let title = eval.title(self.line);
        let share = whole_percent(self.share);
        format!("The line “{title}” has its own target of {share}; the lower target applies.")
    }
}

/// The values of the sheet's lines, as they would be without the margins.
pub struct BareValues {
    values: Vec<f64>,
    margins: Vec<Margin>,
}

impl BareValues {
    pub fn of(eval: &Eval) -> BareValues {
        let values: Vec<_> = (0..eval.sheet.lines.len()).map(|line| eval.number(line)).collect();
        let mut bare = BareValues { values, margins: Vec::new() };

        // In the order of evaluation, recalculate each line that has a margin or depends on one.
        for &line in eval.sheet.order() {
            let margin = Margin::of(eval, line);
            let has_changed = |used: &usize| bare.values[*used] != eval.number(*used);
            if margin.is_none() && !eval.uses(line).iter().any(has_changed) {
                continue;
            }
            if let Some(value) = unrounded(eval, line, &|used| bare.value(used)) {
                bare.values[line] = margin.map_or(value, |margin| margin.removed_from(value));
                bare.margins.extend(margin);
            }
        }
        bare
    }

    pub fn value(&self, line: usize) -> f64 {
        self.values[line]
    }

    /// How many machines the work of a line fills completely.
    pub fn machines(&self, eval: &Eval, line: usize) -> f64 {
        // A line with a margin of its own was already unrounded in `of`.
        if self.margins.iter().any(|margin| margin.line == line) {
            return self.value(line);
        }
        unrounded(eval, line, &|used| self.value(used)).unwrap_or(self.value(line))
    }

    /// The first margin in the calculation of a line.
    pub fn margin_in(&self, eval: &Eval, line: usize) -> Option<Margin> {
        let sources = eval.sheet.dependencies(line);
        self.margins.iter().copied().find(|margin| sources.contains(&margin.line))
    }

    /// How many bytes one machine can hold, if a line divides by that.
    pub fn bytes_per_machine(&self, eval: &Eval, line: usize) -> Option<f64> {
        let factors = factors_in(eval, bare_expression(eval, line)?);
        let size = factors.iter().find(|factor| match factor.dim.parts() {
            [(Base::Data, 1), machine] => factor.divides && is_per_machine(machine),
            _ => false,
        })?;
        Some(size.line.map_or(size.value, |line| self.value(line)))
    }
}

/// How many machines a line asks for with its margins, but without its rounding and its spares.
pub fn machines_with_margins(eval: &Eval, line: usize) -> f64 {
    unrounded(eval, line, &|used| eval.number(used)).unwrap_or(eval.number(line))
}

fn is_per_machine((base, power): &(Base, i16)) -> bool {
    *power < 0 && Quantity::is_machine(base)
}

/// A calculation of machines without its rounding and its own spares: `a / b` of
/// `ceil(a / b) + 1 server`, and `a` of `ceil(a / zones) × zones`. Other lines stay as they are.
pub fn bare_expression(eval: &Eval, line: usize) -> Option<&Expr> {
    let is_fixed = |expr: &Expr| match &expr.kind {
        Kind::Name(name) => eval.sheet.find(name).is_some_and(|line| eval.is_input(line)),
        other => matches!(other, Kind::Literal(_)),
    };
    let mut expr = eval.expression(line)?;
    while eval.quantity(line) == Quantity::Machines {
        expr = match &expr.kind {
            Kind::Add(need, spares) if is_fixed(spares) && !is_fixed(need) => need,
            Kind::Call(Call::Ceil, arguments) => arguments.first()?,
            _ => match rounded_to_multiple(expr) {
                Some(need) => need,
                None => break,
            },
        };
    }
    Some(expr)
}

/// The value of a line's `bare_expression`, where `line_value` gives the values of other lines.
fn unrounded(eval: &Eval, line: usize, line_value: &dyn Fn(usize) -> f64) -> Option<f64> {
    value_of(eval, bare_expression(eval, line)?, line_value)
}

/// The value of a part of a line. `None` if it has more than the four operations and `max`.
fn value_of(eval: &Eval, expr: &Expr, line_value: &dyn Fn(usize) -> f64) -> Option<f64> {
    let part = |expr: &Expr| value_of(eval, expr, line_value);
    Some(match &expr.kind {
        Kind::Literal(literal) => literal.at(0.5),
        Kind::Name(name) => line_value(eval.sheet.find(name)?),
        Kind::Add(a, b) => part(a)? + part(b)?,
        Kind::Sub(a, b) => part(a)? - part(b)?,
        Kind::Mul(a, b) => part(a)? * part(b)?,
        Kind::Div(a, b) => part(a)? / part(b)?,
        Kind::Call(Call::Max, arguments) => {
            arguments.iter().try_fold(f64::MIN, |most, argument| Some(most.max(part(argument)?)))?
        }
        _ => return None,
    })
}
