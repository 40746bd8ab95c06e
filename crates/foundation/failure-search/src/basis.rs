//! What a verdict rests on.

use explainer::faults::{Guarantee, Premise};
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
        let is_given =
            |premise: &&Premise| pasted.is_none_or(|pasted| pasted.states_key(premise.key));
        let (given, assumed) =
            guarantee.premises.iter().filter(|it| !it.words.is_empty()).partition(is_given);
        let words = |premises: Vec<&Premise>| premises.iter().map(|it| it.words.clone()).collect();
        Basis::Values { given: words(given), assumed: words(assumed) }
    }

    pub fn is_judged(&self) -> bool {
        matches!(self, Basis::Values { .. })
    }

    /// “With acks=all. Assumed: 3 replicas.” Empty if the topic names no values.
    pub fn sentences(&self) -> String {
        match self {
            Basis::NotJudged(reason) => format!("Reason: {reason}."),
            Basis::Values { given, assumed } => {
                let lists = [("With", given), ("Assumed:", assumed)]
                    .into_iter()
                    .filter(|(_, all)| !all.is_empty());
                lists
                    .map(|(lead, all)| format!("{lead} {}.", all.join(", ")))
                    .collect::<Vec<_>>()
                    .join(" ")
            }
        }
    }
}
