//! Shared parsers for the logs, tables, configurations and command output that users paste into the
//! page or open as files.
//!
//! # The problem
//!
//! What people paste is rarely a well-formed file. It has shell prompts and Markdown fences around
//! it, it may be cut off anywhere, and nobody says which tool printed it. A strict parser would
//! refuse most of it, and a lenient one would misread it silently.
//!
//! # The idea
//!
//! The parsers here guess, but they show their work. A *paste* is kept as a
//! [`Text`](explainer::own_data::Text), in which a parser *marks* each value that it has
//! understood. Its conclusions are *findings*, which point at these marks. The page shows the paste
//! back, with all unmarked text as "not judged". If a guess is doubtful, such as which column is
//! the time, the user is asked and can overrule it.
//!
//! Each topic lists the formats that it reads as [`Import`](explainer::own_data::Import)s, and
//! builds their parsers from these modules:
//!
//! - [`paste`] is the entry point. It decodes the input, removes what was copied along with the
//!   data, picks an import and runs it.
//! - [`records`] reads logs and tables of unknown layout, and guesses what each field is.
//! - [`named_rows`] reads a tool's report, whose column names are known beforehand.
//! - [`configuration`] turns a product's settings into those of a simulation, [`known_errors`]
//!   recognises its error messages, and [`diagnosis`] combines the two.
//! - [`proxy`] reads configurations of nginx and HAProxy, and [`keyspace`] those of Cassandra's
//!   keyspaces.
//! - [`encoding`] turns bytes into text, and [`cells`] splits the lines of all tables.
//! - [`duration`], [`http`], [`json`] and [`margin`] are small building blocks.
//!
//! # Invariants
//!
//! - No input may cause a panic. Constants such as `MOST_…` bound the work that a long or odd input
//!   can cause.
//! - Lines keep their numbers: a prompt or a fence that is removed leaves an empty line.
//! - A slice of the paste is located by its address, so parsers pass on slices, not copies,
//!   wherever a value is to be marked.
//!
//! # Limits
//!
//! None of these parsers validates a format against its specification. They recognise what real
//! tools print, by heuristics. `docs/parsers.md` says how to add a format.
//!
//! # Example
//!
//! ```test_harness
#![doc = include_str!("example.rs")]
//! ```

mod alarm;
pub mod cells;
pub mod clients;
pub mod configuration;
pub mod data_centres;
pub mod diagnosis;
pub mod duration;
pub mod encoding;
#[cfg(test)]
mod example;
pub mod http;
pub mod json;
pub mod keyspace;
pub mod known_errors;
pub mod margin;
mod metric;
pub mod named_rows;
pub mod paste;
pub mod proxy;
pub mod records;
