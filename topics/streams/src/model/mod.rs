//! The algorithms. They read no clock: a time is a number that an event carries, or a count of
//! steps.

pub mod dataflow;
pub mod storage;
pub mod watermark;
pub mod windows;

/// A timestamp, or the distance between two, in milliseconds.
pub type Ms = i64;

pub const SECOND_MS: Ms = 1_000;
