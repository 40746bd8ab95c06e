//! The trait of a [`PlainPlayer`](crate::PlainPlayer) through which captions and the play bar read
//! what happens in a run.

use crate::{Check, Event};

/// A run's event log and checks (invariants).
pub trait Log {
    /// The events up to the current moment.
    fn events(&self) -> &[Event];
    /// All events of the run.
    fn all_events(&self) -> &[Event];
    fn checks(&self) -> Vec<Check>;
    /// The invariant checks as of the end of the run, used to mark the timeline.
    fn all_checks(&self) -> Vec<Check>;
}
