//! The kit for explainers in which the user builds a system. [`model`] parses and simulates a
//! design, and [`workbench`] draws and edits it.

pub mod model;
pub mod workbench;
