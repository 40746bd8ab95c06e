//! The trait of a [`Player`](super::Player) through which captions, lessons and charts read what a
//! run reports.

use crate::{Check, Event, KeyResult, Readout, Study};
use draw::chart::Chart;
use sim::Micros;
use sim::trace::Recording;

/// A run's event log, checks (invariants), readouts (metrics) and charts.
pub trait Results {
    /// The events up to the current moment.
    fn events(&self) -> &[Event];
    /// All events of the run.
    fn all_events(&self) -> &[Event];
    fn checks(&self) -> Vec<Check>;
    /// What one of `checks` still waits for. `None` if it is broken or has passed.
    fn pending_reason(&self, check: &Check) -> Option<String>;
    /// The invariant checks as of the end of the run, used to mark the timeline.
    fn all_checks(&self) -> Vec<Check>;
    fn readouts(&self) -> Vec<Readout>;
    /// The ranked readouts at the current moment, the most important first.
    fn key_results(&self) -> Vec<KeyResult>;
    /// The same at the end of the run.
    fn final_results(&self) -> Vec<KeyResult>;
    fn charts(&self) -> Vec<Chart>;
    /// The charts that take longer than a frame to compute.
    fn studies(&self) -> Vec<Box<dyn Study>>;
    /// Simulates the run again up to `until`, and records which lines of its algorithm run.
    fn trace(&self, until: Micros) -> Recording;
}
