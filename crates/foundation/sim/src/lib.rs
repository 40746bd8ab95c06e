//! The building blocks of a deterministic discrete-event simulation.
//!
//! A link to a simulation contains only its settings, a seed and the user's actions. Whoever opens
//! the link must see the same run, on any machine, and must be able to rewind it. So a run has to
//! be a pure function of these inputs, and its state has to be cheap to copy.
//!
//! A simulation keeps its future events in a [`Queue`]. It takes the earliest one, handles it, and
//! schedules the events that follow from it. It never reads a real clock and never draws anything.
//! These rules make the result the same everywhere:
//!
//! - Time is a whole number of microseconds ([`time`]), so it has no rounding errors.
//! - Events that are due at the same time happen in the order in which they were scheduled.
//! - Each use of randomness has its own named stream ([`random`]), so that adding a use does not
//!   change the numbers that the others get.
//! - Logarithms and powers come from `libm`, because those of the standard library differ between
//!   platforms in their last bits.
//!
//! [`digest()`] hashes a state, so that tests can compare runs. [`CowVec`] keeps copies of a state
//! small, and [`history`] stores the user's actions. [`latency`] and [`zipf`] are distributions of
//! delays and of keys, and [`quantile`] and [`histogram`] summarise the results. [`order`],
//! [`decimal`] and [`spelling`] replace parts of the standard library that would make the
//! WebAssembly download much larger. Through [`trace`](mod@trace), a model reports which of its
//! lines run.
//!
//! # Example
//!
//! ```test_harness
#![doc = include_str!("example.rs")]
//! ```

pub mod cow_vec;
pub mod decimal;
pub mod digest;
#[cfg(test)]
mod example;
pub mod histogram;
pub mod history;
pub mod latency;
pub mod network;
pub mod order;
pub mod quantile;
pub mod queue;
pub mod random;
pub mod spelling;
pub mod time;
pub mod trace;
pub mod zipf;

pub use cow_vec::CowVec;
pub use digest::{digest, estimated_bytes};
pub use latency::Delay;
pub use queue::Queue;
pub use time::{MS, Micros, SECOND};
