//! The assumptions behind a verdict, which are shown beside it.
//!
//! A guarantee depends on a few settings, its *premises*. If the user has pasted a configuration,
//! some of those come from the paste, and the others are assumed.

use explainer::faults::Guarantee;
use explainer::pasted::Pasted;

#[derive(Clone, Debug, PartialEq)]
pub enum Basis {
    /// The deciding values. Those that a pasted configuration does not state are assumed.
    Values { given: Vec<String>, assumed: Vec<String> },
    /// A search would not be about the user's system, for this reason.
    NotJudged(String),
}

impl Basis {
    pub(crate) fn of(guarantee: &Guarantee, pasted: Option<&Pasted>) -> Basis {
        let doubt = guarantee.premises.iter().find_map(|premise| pasted?.doubt_about(premise.key));
        if let Some(reason) = guarantee.not_judged.clone().or(doubt) {
            return Basis::NotJudged(reason);
        }
        let mut given = Vec::new();
        let mut assumed = Vec::new();
        for premise in guarantee.premises.iter().filter(|premise| !premise.words.is_empty()) {
            if pasted.is_none_or(|pasted| pasted.states_key(premise.key)) {
                given.push(premise.words.clone());
            } else {
                assumed.push(premise.words.clone());
            }
        }
        Basis::Values { given, assumed }
    }

    pub fn is_judged(&self) -> bool {
        matches!(self, Basis::Values { .. })
    }

    /// “With acks=all. Assumed: 3 replicas.” Empty if the topic names no values.
    pub fn sentences(&self) -> String {
        match self {
            Basis::NotJudged(reason) => format!("Reason: {reason}."),
            Basis::Values { given, assumed } => {
                let mut sentences = Vec::new();
                if !given.is_empty() {
                    sentences.push(format!("With {}.", given.join(", ")));
                }
                if !assumed.is_empty() {
                    sentences.push(format!("Assumed: {}.", assumed.join(", ")));
                }
                sentences.join(" ")
            }
        }
    }
}
