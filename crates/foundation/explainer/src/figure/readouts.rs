//! The numbers that a figure shows below its picture: the topic's key results, at the picture's
//! moment.

use crate::{KeyResult, Player};

const NO_VALUE: &str = "–";

/// The results from which an author chooses. Those that the run gets only later have no value yet.
pub fn offered(run: &dyn Player) -> Vec<KeyResult> {
    let mut all = run.key_results();
    for later in run.final_results() {
        if all.iter().all(|known| known.id() != later.id()) {
            all.push(KeyResult { value: None, ..later });
        }
    }
    all
}

pub fn find(run: &dyn Player, id: &str) -> Result<KeyResult, String> {
    // This saves computing the rest of the run.
    if let Some(result) = run.key_results().into_iter().find(|it| it.id() == id) {
        return Ok(result);
    }
    let all = offered(run);
    let known = all.iter().map(KeyResult::id).collect::<Vec<_>>().join(", ");
    all.into_iter().find(|it| it.id() == id).ok_or_else(|| match &*known {
        "" => "this run has no readouts".into(),
        known => format!("the readouts of this run are {known}"),
    })
}

/// A readout as the reader sees it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Reading {
    /// The value in the author's run, if it differs.
    pub before: Option<String>,
    pub value: String,
    pub unit: &'static str,
}

impl Reading {
    /// Compares a result of the author's run with the same one among the reader's `results`.
    pub fn of(authors: &KeyResult, results: &[KeyResult]) -> Reading {
        let found = results.iter().find(|it| it.id() == authors.id() && it.value.is_some());
        let (value, unit) = found.map_or((NO_VALUE, ""), |it| (&it.text, it.unit));
        let before = match authors.value {
            Some(_) if authors.unit != unit => {
                Some(format!("{} {}", authors.text, authors.unit).trim_end().into())
            }
            Some(_) if authors.text != value => Some(authors.text.clone()),
            _ => None,
        };
        Reading { before, value: value.into(), unit }
    }
}
