//! Back-of-the-envelope estimates: a sheet of named quantities with units, checked for their
//! dimensions.
//!
//! A line is `name = expression`, and an expression has numbers with units (`300 M users`,
//! `2 posts/user/day`, `50..80 GB`), names of other lines, `+ − × ÷ ^`, parentheses and a few
//! functions; `in GB/day` at its end says how to show it. `ceil`, `floor` and `round` round in the
//! unit that is shown. `20% of users` and `3x average` are products. Decimal prefixes are powers of
//! 1,000 (kB), binary ones of 1,024 (KiB); a year has 365 days, and a month is a twelfth of a year.
//!
//! # How it works
//!
//! Estimates usually go wrong in their units: bits for bytes, or per day for per second. So every
//! value is stored in base units (bytes, seconds) together with its dimension, and is converted
//! only for display. Any noun is a dimension of its own, so `users × posts/user` gives posts.
//!
//! `Sheet::read` takes each line through these steps:
//!
//! 1. `line` splits it into a name, a calculation and perhaps a result that the author claims.
//! 2. `parse` turns the calculation into a tree, and `infer` resolves words such as `at`.
//! 3. `compile` checks the dimensions, and emits a `program` for a stack machine. The program runs
//!    once for the result, and many times to `sample` the ranges or to `solve` for an input.
//! 4. `show` picks a unit for the result, and `working` spells out the steps.
//!
//! An error belongs to one line and a byte range in it, and the lines that do not depend on that
//! line keep their results. Where a line has two plausible readings, `doubt` says which was taken.

mod ambiguity;
mod amount;
pub mod availability;
mod bare_factor;
mod call;
mod compile;
mod dim;
mod doubt;
mod evaluate;
mod infer;
mod limit;
mod line;
#[doc(hidden)]
pub mod notepad;
pub mod number;
mod numeral;
mod operator;
mod parse;
mod program;
mod published;
mod reading;
mod rough;
mod sample;
mod sheet;
mod shorthand;
mod show;
mod solve;
#[cfg(test)]
mod typed;
mod units;
mod working;

pub use call::Call;
pub use compile::Outcome;
pub use dim::{Base, Dim, plural, singular};
pub use doubt::{WarningKind, classified_warnings, plausibility_warnings};
pub use evaluate::{Evaluation, Variable, evaluate, evaluate_with};
pub use limit::TextLimit;
pub use line::{clipped, remark_at, without_remark};
pub use number::digits;
pub use parse::{Expr, Fault, Kind, Literal, Parsed};
pub use published::{Published, published};
pub use rough::{Rough, roughly};
pub use sample::{MOST_RANGES, Sampler, Spread, Swing, tornado};
pub use sheet::{Claim, Line, MOST_BYTES, MOST_LINES, MOST_WIDE, Price, Sheet, Tier, Unused};
pub use show::{
    Shown, count, literal_shown, percent, show, show_in, shown, shown_as, shown_briefly,
    size as unit_size,
};
pub use solve::solve;
pub use units::{Unit, is_counted};
pub use working::{Piece, literal_text, working};
