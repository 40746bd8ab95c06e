//! Exercises: questions whose numbers are generated from a seed, and whose answers the simulations
//! compute. `docs/exercises.md` describes the file format. This crate uses neither the DOM nor a
//! clock.
//!
//! A question with a fixed answer can be practised only once, and its answer can go out of date. So
//! an [`Exercise`] is a template, and stores no answer:
//!
//! 1. `markdown` reads the file.
//! 2. `bindings` draws its numbers from a seed, and fills them into its texts and its link.
//! 3. `solving` simulates that link, once for each candidate answer if necessary, and reads the
//!    right answer from the result. That gives a [`Variant`].
//! 4. [`typed`] parses what the student types, and the variant judges it.
//!
//! The same seed always gives the same variant, also in later releases, because homework and exams
//! store only seeds.
//!
//! # Example
//!
//! ```test_harness
#![doc = include_str!("../../../../tests/examples/practice.rs")]
//! ```

mod bindings;
mod exercise;
pub mod formatting;
mod formula;
pub mod laws;
pub mod library;
mod markdown;
pub mod remember;
mod run;
mod solving;
pub mod typed;
pub mod url;
mod variant;

pub use exercise::{Exercise, Origin};
pub use markdown::{is_exercise, read};
pub use run::Run;
pub use variant::{Answer, Candidate, QuestionKind, Variant};
