//! The numbers that an author's figure shows below its picture. They are chosen from the topic's
//! key results (its most important metrics), and have their values at the picture's time.

use explainer::{KeyResult, Player};

const NO_VALUE: &str = "–";

/// The results from which an author chooses. Those that the run gets only later have no value yet.
pub fn offered(run: &dyn Player) -> Vec<KeyResult> {
    let mut results = run.key_results();
    for later in run.final_results() {
        if results.iter().all(|result| result.id() != later.id()) {
            results.push(KeyResult { value: None, ..later });
        }
    }
    results
}

/// The result with this `KeyResult::id`. The error lists those that the run has.
pub fn find(run: &dyn Player, id: &str) -> Result<KeyResult, String> {
    // Looking at the current results first saves computing the rest of the run.
    if let Some(result) = run.key_results().into_iter().find(|result| result.id() == id) {
        return Ok(result);
    }

    let results = offered(run);
    let ids: Vec<&str> = results.iter().map(KeyResult::id).collect();
    let ids = ids.join(", ");
    match results.into_iter().find(|result| result.id() == id) {
        Some(result) => Ok(result),
        None if ids.is_empty() => Err("this run has no readouts".into()),
        None => Err(format!("the readouts of this run are {ids}")),
    }
}

/// A result as the figure shows it, after the reader may have changed the run with its controls.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Reading {
    /// The value in the author's run, if it differs.
    pub before: Option<String>,
    pub value: String,
    pub unit: &'static str,
}

impl Reading {
    /// Compares a result of the author's run with the same one among the reader's `results`.
    pub fn of(original: &KeyResult, results: &[KeyResult]) -> Reading {
        let current =
            results.iter().find(|result| result.id() == original.id() && result.value.is_some());
        let (value, unit) = current.map_or((NO_VALUE, ""), |result| (&result.text, result.unit));

        let before = if original.value.is_none() {
            None
        } else if original.unit != unit {
            let with_unit = format!("{} {}", original.text, original.unit);
            Some(with_unit.trim_end().into())
        } else if original.text != value {
            Some(original.text.clone())
        } else {
            None
        };
        Reading { before, value: value.into(), unit }
    }
}
