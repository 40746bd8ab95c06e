//! The calculation of a line, compiled into instructions for a stack machine. They run many times,
//! once for each sample of the ranges in the calculation.

use super::call::{Call, called};

/// An instruction of the stack machine. It takes its operands from the stack, and puts its result
/// there.
#[derive(Clone, Debug, PartialEq, Hash)]
pub enum Op {
    /// Pushes the literal with this index in the sheet.
    Literal(usize),
    /// Pushes the result of the line with this index.
    Line(usize),
    Negative,
    /// 1 − x: turns an availability into a downtime, and back.
    OneMinus,
    Add,
    Sub,
    Mul,
    Div,
    Power,
    /// Calls a function with this many arguments.
    Call(Call, usize),
    /// Pushes a unit's conversion factor or a list price, stored as the bits of an `f64`.
    Size(u64),
    /// Adjusts the average price on top of the stack for the amount below it, and leaves both
    /// there.
    Tier {
        from: u64,
        change: u64,
    },
}

/// What a tier adds to the average price of an amount. It begins at `from`, where the price changes
/// by `change`. Both are the bits of an `f64`.
pub fn tier_adjustment(amount: f64, from: u64, change: u64) -> f64 {
    let from = f64::from_bits(from);
    if amount > from { f64::from_bits(change) * (1.0 - from / amount) } else { 0.0 }
}

/// Runs the instructions of one line. `lines` gives the values of other lines, and `literals` the
/// values of numbers and ranges.
pub fn run(program: &[Op], lines: &dyn Fn(usize) -> f64, literals: &dyn Fn(usize) -> f64) -> f64 {
    let mut stack: Vec<f64> = Vec::with_capacity(8);
    for op in program {
        let value = match op {
            Op::Literal(id) => literals(*id),
            Op::Line(used) => lines(*used),
            Op::Size(bits) => f64::from_bits(*bits),
            Op::Tier { from, change } => {
                let price = stack.pop().unwrap_or(f64::NAN);
                price + tier_adjustment(stack.last().copied().unwrap_or(f64::NAN), *from, *change)
            }
            Op::Negative => -stack.pop().unwrap_or(f64::NAN),
            Op::OneMinus => 1.0 - stack.pop().unwrap_or(f64::NAN),
            Op::Call(call, n) => {
                let given = stack.split_off(stack.len().saturating_sub(*n));
                called(*call, &given)
            }
            binary => {
                let b = stack.pop().unwrap_or(f64::NAN);
                let a = stack.pop().unwrap_or(f64::NAN);
                match binary {
                    Op::Add => a + b,
                    Op::Sub => a - b,
                    Op::Mul => a * b,
                    Op::Div => a / b,
                    _ => libm::pow(a, b),
                }
            }
        };
        stack.push(value);
    }
    stack.pop().unwrap_or(f64::NAN)
}
