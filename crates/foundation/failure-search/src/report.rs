//! What a search has found, as plain data.

use crate::Basis;
use explainer::faults::{Move, Remedy};
use explainer::words::count;
use link::Link;
use sim::Micros;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Report {
    /// The system that is being tested, in words.
    pub setup: String,
    /// The settings that the search has replaced, each with its new value.
    pub replaced_settings: Vec<String>,
    pub kinds: Vec<Kind>,
    pub findings: Vec<Finding>,
    pub stage: Stage,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub enum Stage {
    #[default]
    Starting,
    Searching {
        runs: u32,
    },
    CheckingRemedy {
        name: String,
        runs: u32,
    },
    Done,
    Refused(String),
}

/// A kind of fault.
#[derive(Clone, Debug, PartialEq)]
pub struct Kind {
    pub name: &'static str,
    /// Whether the model has it, with these settings.
    pub is_possible: bool,
    pub is_allowed: bool,
    /// Whether it has happened in any run.
    pub was_tried: bool,
}

/// What is known of one guarantee.
#[derive(Clone, Debug, PartialEq)]
pub struct Finding {
    pub check: &'static str,
    pub title: &'static str,
    pub basis: Basis,
    /// The runs in which it was checked, up to the one from which the counterexample comes.
    pub runs: u32,
    pub counterexample: Option<Counterexample>,
    pub offer: Offer,
}

/// The result of looking for settings that restore a broken guarantee.
#[derive(Clone, Debug, PartialEq)]
pub enum Offer {
    Unchecked,
    /// It withstands the counterexample, and a whole search with the same kinds of fault.
    Remedy(Remedy),
    NoneFound,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Counterexample {
    /// Opens the run at the failure, with the layers that show it.
    pub link: Link,
    pub steps: Vec<DescribedStep>,
    /// The number of steps before shrinking.
    pub random_steps: usize,
    pub broken_at: Micros,
    /// The check's explanation, which may contain links such as `[text](server-6)`.
    pub why: String,
}

/// A step of a counterexample, with the sentence that describes it to the user.
#[derive(Clone, Debug, PartialEq)]
pub struct DescribedStep {
    pub at: Micros,
    pub what: Move,
    pub sentence: String,
}

impl Counterexample {
    pub fn faults(&self) -> usize {
        self.steps.iter().filter(|step| step.what.is_fault).count()
    }
}

impl Finding {
    /// It never calls a guarantee safe: a search can only show that one is not.
    pub fn verdict(&self) -> String {
        match self.counterexample.as_ref().map(Counterexample::faults) {
            Some(0) => "broken without any fault".into(),
            Some(faults) => format!("broken by {}", count(faults, "fault")),
            None if !self.basis.is_judged() => "not judged".into(),
            None if self.runs == 0 => "not checked".into(),
            None => format!("no failure in {}", count(self.runs, "run")),
        }
    }

    /// The text beside the verdict. With a counterexample it lists only the assumed values, because
    /// the counterexample may not apply if one of them is wrong.
    pub fn remark(&self) -> String {
        match &self.basis {
            Basis::Values { assumed, .. } if self.counterexample.is_some() => {
                Basis::Values { given: Vec::new(), assumed: assumed.clone() }.sentences()
            }
            basis => basis.sentences(),
        }
    }
}

impl Report {
    pub fn is_final(&self) -> bool {
        matches!(self.stage, Stage::Done | Stage::Refused(_))
    }

    pub fn kinds_where(&self, is_wanted: impl Fn(&Kind) -> bool) -> Vec<&'static str> {
        self.kinds.iter().filter(|kind| is_wanted(kind)).map(|kind| kind.name).collect()
    }
}
