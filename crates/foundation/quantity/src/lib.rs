//! The parser for quantities in input fields, links, answers and pasted data. A quantity is a
//! number with an optional magnitude and unit, as in `1.2k requests/s`.
//!
//! The same characters mean different things in different sources: `1,250` is 1250 in English and
//! 1.25 in German, and `5m` may be minutes or millions. So the caller describes its source with a
//! [`Notation`], which says what [`Separators`] a number may have and which words are [`Unit`]s.
//!
//! The parser must never misread silently. Therefore:
//!
//! - No text is skipped: `parse` fails unless it has used all of it, and `at_start` returns the
//!   rest.
//! - A [`Number`] that has two readings keeps both, and the caller chooses or refuses.
//! - A conversion between units that measure different things fails.
//!
//! Arithmetic on quantities is in the crate `estimate`.
//!
//! # Example
//!
//! ```test_harness
#![doc = include_str!("example.rs")]
//! ```

mod error;
#[cfg(test)]
mod example;
mod number;
mod parse;
#[cfg(test)]
mod tests;
mod unit;

pub use error::Error;
pub use number::{Number, Separators, integer, whole};
pub use parse::{Notation, Quantity};
pub use unit::{Dimension, Unit, magnitude};
