//! Exercises: questions whose numbers are generated from a seed, and whose answers the simulations
//! compute. `docs/exercises.md` describes the file format. This crate uses neither the DOM nor a
//! clock.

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
