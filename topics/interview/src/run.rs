//! The run that the picture shows: of the reader's design, or of an approach to a decision.

use crate::model::decisions::{self, Pick, Verdict};
use crate::model::facts::Facts;
use crate::model::goals;
use crate::model::record::{Record, Step};
use crate::model::trial::{self, Trial};
use derive_where::derive_where;
use designer::model::{Brief, Figures, Metric};
use designer::workbench;
use sim::Micros;
use std::rc::Rc;

#[derive(Clone)]
#[derive_where(Hash)]
pub struct Run {
    pub live: workbench::Run,
    /// Why the design cannot be judged. It may run all the same.
    #[derive_where(skip)]
    pub objections: Rc<[String]>,
    /// The trial that is chosen; `None` while the reader decides or builds.
    pub trial: Option<Trial>,
}

/// The design at its peak, with the goals that the reader knows and the fault of a trial.
pub fn start(record: &Record, facts: &Facts, trial: Option<Trial>) -> workbench::Run {
    let (goals, budget) = goals::known(facts, trial, &|question| record.has_asked(question));
    workbench::Run::new(
        &record.design_text(),
        Some(&Brief { goals, budget, ..trial::brief(facts, trial) }),
        facts.seed(),
    )
}

impl Run {
    pub fn new(record: &Record, facts: &Facts) -> Run {
        let objections = trial::objections(facts, &record.design_text());
        let trial = (record.step == Step::Break).then_some(record.trial);
        let predicted = trial.filter(|trial| record.has_fault(*trial) && objections.is_empty());
        Run { live: start(record, facts, predicted), objections: objections.into(), trial }
    }

    pub fn of_approach(record: &Record, facts: &Facts, pick: Pick) -> Run {
        let live =
            workbench::Run::new(&record.decision_kind.design(facts, pick), None, decisions::SEED);
        Run { live, objections: Rc::default(), trial: None }
    }

    /// `None` until the run is over.
    pub fn verdict(&self, facts: &Facts) -> Option<Verdict> {
        self.is_over().then(|| Verdict::of(self.live.engine(), facts.problem))
    }

    /// The run stops at its end, so that its figures stay those which the report has.
    pub fn advance(&mut self, to: Micros) {
        self.live.advance(to.min(self.live.end()));
    }

    pub fn is_over(&self) -> bool {
        self.live.can_run() && self.live.engine().now() >= self.live.end()
    }

    pub fn totals(&self) -> Figures {
        self.live.engine().totals()
    }

    /// The share of the run's requests that have failed so far, in millionths.
    pub fn failed(&self) -> u64 {
        self.totals().get(Metric::Errors)
    }
}
