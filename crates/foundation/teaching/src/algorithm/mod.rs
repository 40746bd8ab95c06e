//! An algorithm beside its picture: its rules as pseudocode, and the Rust that runs.
//!
//! A lesson's `rule` block gives its lines labels ([`Rules`]). The model reports the same labels
//! while it runs ([`sim::trace`](mod@sim::trace)). A [`Walkthrough`] joins the two into steps, and a
//! [`Cursor`] says what the rules show beside a run: which lines ran, and with which values.
//! [`listing`] cuts the Rust out of the source.

mod cursor;
pub mod listing;
mod rules;
#[cfg(test)]
mod tests;
mod walkthrough;

pub use cursor::{Cursor, LineStatus, Progress};
pub use rules::{Rule, Rules, Section};
pub use walkthrough::{Actor, Walkthrough};

/// The name in links of a topic's chapter “The algorithm”.
pub const CHAPTER: &str = "algorithm";
