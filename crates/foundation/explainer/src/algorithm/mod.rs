//! An algorithm beside its picture: its rules as pseudocode, and the Rust that runs.
//!
//! A lesson's `rule` block gives its lines labels ([`Rules`]). The model reports the same labels
//! while it runs ([`sim::trace`](mod@sim::trace)). A [`Walkthrough`] joins the two, and says which
//! lines ran for each event, and with which values. [`listing`] cuts the Rust out of the source.

pub mod listing;
mod rules;
mod walkthrough;

pub use rules::{Rule, Rules, Section};
pub use walkthrough::{Actor, LineStatus, Walkthrough};

/// The name in links of a topic's chapter “The algorithm”.
pub const CHAPTER: &str = "algorithm";
