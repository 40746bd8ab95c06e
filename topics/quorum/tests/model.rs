//! Tests of the algorithms alone, without a simulation.

mod level;
mod merkle;
mod pbs;
mod version;
