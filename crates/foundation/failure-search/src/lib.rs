//! Searches for faults that break a topic's guarantees. This is the page's “Try to break it”.
//!
//! Whether some settings can lose a write depends on the order of crashes, partitions and requests,
//! and there are too many orders to try them all. So the search works like a property test:
//!
//! 1. `script` draws random *scripts*, timed lists of operations and faults, from the topic's
//!    `Plan`. Later scripts have more faults.
//! 2. `simulator` runs each script, and reads the topic's checks.
//! 3. `shrink` cuts a failing script down until no single step can be removed.
//! 4. `search` tries the topic's remedies for each broken guarantee. A remedy must survive the
//!    counterexample and a whole new search.
//!
//! The result depends only on the link and on the allowed kinds of fault. Every script runs as a
//! link, so a counterexample replays exactly what was found. A search can show that a guarantee
//! breaks, but never that it holds, and a shorter counterexample may exist.
//!
//! # Example
//!
//! ```test_harness
#![doc = include_str!("../../../../tests/examples/failure_search.rs")]
//! ```

mod basis;
mod report;
mod script;
mod search;
mod shrink;
mod simulator;

pub use basis::Basis;
pub use report::{Counterexample, DescribedStep, Finding, Kind, Offer, Report, Stage};

use explainer::faults::Planner;
use explainer::player::Version;
use std::cell::RefCell;
use std::pin::Pin;
use std::rc::Rc;
use std::task::{Context, Waker};

/// How many random scripts are simulated for one set of settings.
pub const RUNS: u32 = 400;

/// A search that is computed in slices, so that the page stays responsive. Its work is a future
/// that yields after each step of a simulation. Nothing waits for I/O, so `work` simply polls it in
/// a loop.
pub struct Search {
    report: Rc<RefCell<Report>>,
    work: Option<Pin<Box<dyn Future<Output = ()>>>>,
}

impl Search {
    /// Takes the settings, seed and data of `input`. `kinds` names the allowed faults; `None` means
    /// the topic's defaults.
    pub fn new(input: &Version, planner: Planner, kinds: Option<Vec<String>>) -> Search {
        let report = Rc::new(RefCell::new(Report::default()));
        let opening = input.begin(&[]);
        let work = search::search(opening, planner, kinds, report.clone());
        Search { report, work: Some(Box::pin(work)) }
    }

    /// Computes until all is done, or until `is_time_up`.
    pub fn work(&mut self, is_time_up: &dyn Fn() -> bool) {
        while let Some(work) = &mut self.work
            && !is_time_up()
        {
            if work.as_mut().poll(&mut Context::from_waker(Waker::noop())).is_ready() {
                self.work = None;
            }
        }
    }

    /// What has been found so far.
    pub fn report(&self) -> Report {
        self.report.borrow().clone()
    }

    /// Computes until all is known but the remedies.
    pub fn find_counterexamples(&mut self) {
        let report = self.report.clone();
        self.work(&|| matches!(report.borrow().stage, Stage::CheckingRemedy { .. }));
    }

    pub fn finish(mut self) -> Report {
        self.work(&|| false);
        self.report()
    }
}
