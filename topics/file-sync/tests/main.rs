//! The laws, and this topic's own tests.
#![cfg(test)]

mod own_files;
mod promises;
mod recorded;

use file_sync::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(
    walk_steps: 150,
    must_hold: must_hold,
    features: [agreement, imports, pastes, recordings, script, summary]
);

/// Whether the model promises a check for a run. The random walk fails if such a check is ever
/// violated.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    match check {
        "kept" => facts.is("conflict", &["copy"]) || !facts.did(&["offline", "interrupt"]),
        "complete" => facts.is("first", &["chunks"]) || !facts.did(&["interrupt"]),
        "private" => facts.is("scope", &["account"]) || !facts.did(&["guess"]),
        _ => false,
    }
}

#[test]
fn the_estimate_has_its_golden_results() {
    let results = file_sync::picture::plan::ESTIMATE.compute().unwrap();
    testkit::files::assert_approved(
        &file_sync::REGISTRATION,
        "src/estimate.results",
        &results,
        "estimate",
    );
}
