//! The tests that all topics share, and this topic's own. `src/lib.rs` includes this module.

mod import;
mod plain_scan;
mod service;

use testkit::facts::RunFacts;

testkit::suite!(
    walk_steps: 200,
    must_hold: must_hold,
    features: [agreement, imports, pastes, script, summary]
);

/// Whether the model promises a check for a run. The random walk fails if such a check is ever
/// violated.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    match check {
        "quick" => facts.is("lists", &["on"]) && facts.n("typos") == 0,
        "fresh" => !facts.did(&["days"]),
        "even" => !facts.did(&["replay"]),
        _ => facts.is("drop", &["on"]),
    }
}
