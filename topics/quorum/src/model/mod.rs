//! Replicated registers: consistency levels, versions, staleness, session guarantees, and checks of
//! linearizability.

pub mod entry;
pub mod level;
pub mod merkle;
pub mod pbs;
pub mod version;
