//! The parser for quantities in fields, links, answers and pasted data: a number, a magnitude and a
//! unit, as in `1.2k requests/s`. Arithmetic on quantities is in the crate `estimate`.
//!
//! No text is skipped: `parse` fails unless it has used all of it, and `at_start` returns the rest.

mod error;
mod number;
mod parse;
#[cfg(test)]
mod tests;
mod unit;

pub use error::Error;
pub use number::{Number, Separators, integer, whole};
pub use parse::{Notation, Quantity};
pub use unit::{Dimension, Unit, magnitude};
