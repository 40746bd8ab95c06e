//! The few readouts (metrics) by which a whole run is judged, and which direction is better for
//! each. The page uses them to compare runs.

use crate::Readout;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Better {
    Lower,
    Higher,
    Neither,
}

/// An entry of `Readouts::RANKING`, a topic's list of its most important readouts.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Ranked {
    /// The key of a readout.
    pub key: &'static str,
    /// Such as “longest pause”. It is in lower case, unless it begins with a proper name.
    pub name: &'static str,
    pub better: Better,
}

impl Ranked {
    /// The most characters of a name, so that three results fit side by side.
    pub const MOST_LETTERS: usize = 22;

    pub const fn lower_is_better(key: &'static str, name: &'static str) -> Ranked {
        Ranked { key, name, better: Better::Lower }
    }

    pub const fn higher_is_better(key: &'static str, name: &'static str) -> Ranked {
        Ranked { key, name, better: Better::Higher }
    }

    pub const fn neutral(key: &'static str, name: &'static str) -> Ranked {
        Ranked { key, name, better: Better::Neither }
    }

    /// This entry with its value in one run.
    pub fn with(&self, readout: &Readout) -> KeyResult {
        KeyResult {
            key: self.key,
            name: self.name.into(),
            better: self.better,
            value: readout.value,
            text: readout.text.clone(),
            unit: readout.unit,
        }
    }
}

/// A ranked readout of one run. Those of two runs are paired by name.
#[derive(Clone, Debug, PartialEq)]
pub struct KeyResult {
    /// The key of its readout. Empty for a line that the user has typed into a calculator.
    pub key: &'static str,
    pub name: String,
    pub better: Better,
    /// For comparing runs. It is in the same unit in every run, even if `text` and `unit` are not.
    pub value: Option<f64>,
    pub text: String,
    pub unit: &'static str,
}

impl KeyResult {
    /// What a link calls this result.
    pub fn id(&self) -> &str {
        if self.key.is_empty() { &self.name } else { self.key }
    }
}

/// Those of the ranked readouts that a run has, in the order of the ranking.
pub fn ranked(ranking: &[Ranked], readouts: &[Readout]) -> Vec<KeyResult> {
    let mut results = Vec::new();
    for ranked in ranking {
        if let Some(readout) = readouts.iter().find(|readout| readout.key == ranked.key) {
            results.push(ranked.with(readout));
        }
    }
    results
}
