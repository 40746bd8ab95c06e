//! The examples in the documentation of foundation crates that need a topic. No shared crate may
//! depend on a topic, so they are compiled here.

mod failure_search;
mod practice;
mod questions;
