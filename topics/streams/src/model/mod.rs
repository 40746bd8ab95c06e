//! How a stream job counts events that never stop coming, arrive out of order, and must survive
//! crashes. The events are views of videos.
//!
//! - [`windows`] groups events by when they happened. A job cannot know that a window is complete,
//!   so it closes the window when the [`watermark`], its guess of how far time has got, passes the
//!   window's end. A later event corrects the count or is dropped. The watermark never falls.
//! - [`dataflow`] counts in parallel, and saves checkpoints. With aligned barriers, a checkpoint's
//!   counts include exactly the views before its log offsets, so a restart counts each view once.
//! - [`storage`] compares keeping raw events, counts or both. Only raw events allow a wrong count
//!   to be repaired.
//!
//! The three are separate models. They follow Apache Flink, except that the watermark moves after
//! every event, saving a checkpoint takes no time, and unaligned checkpoints are left out. They
//! read no clock: a time is a number that an event carries, or a count of steps.

pub mod dataflow;
pub mod storage;
pub mod watermark;
pub mod windows;

/// A timestamp, or the distance between two, in milliseconds.
pub type Ms = i64;

pub const SECOND_MS: Ms = 1_000;
