//! The laws, and this topic's own tests.
#![cfg(test)]

mod promises;
mod recorded;

use object_storage::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(walk_steps: 150, must_hold: must_hold, features: [agreement, recordings, script, summary]);

/// Whether the model promises a check for a run. The random walk fails if such a check is ever
/// violated.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    let spare =
        if facts.is("scheme", &["copies"]) { facts.n("copies") - 1 } else { facts.n("parity") };
    match check {
        "kept" => !facts.did(&["flood", "delete", "race"]) && facts.acts.len() as i64 <= spare,
        "correct" => facts.is("checksums", &["on"]) || !facts.did(&["rot"]),
        "together" => facts.is("system", &["hdfs"]) || !facts.did(&["interrupt"]),
        _ => false,
    }
}
