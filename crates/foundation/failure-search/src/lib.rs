//! Searches for faults that break a topic's guarantees. It simulates random scripts, shrinks the
//! first that breaks each guarantee, and looks for a setting that withstands it. The result depends
//! only on the link and the kinds of fault.

mod basis;
mod report;
mod script;
mod search;
mod shrink;
mod simulator;

pub use basis::Basis;
pub use report::{Counterexample, Finding, Kind, Offer, Report, Stage, ToldStep};

use explainer::faults::Planner;
use explainer::player::Version;
use std::cell::RefCell;
use std::pin::Pin;
use std::rc::Rc;
use std::task::{Context, Waker};

/// How many random scripts are simulated for one set of settings.
pub const RUNS: u32 = 400;

/// A search that is computed in slices. Its work is a future that yields after each step of a
/// simulation.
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
        while let Some(work) = self.work.as_mut().filter(|_| !is_time_up()) {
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
