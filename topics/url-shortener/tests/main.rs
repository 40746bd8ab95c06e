//! The tests that every topic must pass, and this topic's own tests.
#![cfg(test)]

mod promises;
mod recorded;

use testkit::facts::RunFacts;
use url_shortener::REGISTRATION;

testkit::suite!(
    walk_steps: 150,
    must_hold: must_hold,
    features: [agreement, recordings, script, summary]
);

/// Whether the model promises a check for a run. The random walk fails if such a check is ever
/// violated.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    let always_asks = facts.is("redirect", &["302"]);
    match check {
        "same-page" => facts.is("guard", &["unique"]) && facts.is("reuse", &["off"]),
        "available" => facts.n("database") >= 420,
        "gone" => always_asks && (facts.is("invalidate", &["on"]) || facts.n("cache") == 0),
        "counted" => always_asks,
        _ => false,
    }
}

#[test]
fn the_estimate_is_what_its_sheet_computes() {
    let results = url_shortener::picture::plan::ESTIMATE.compute().unwrap();
    testkit::files::assert_approved(
        &url_shortener::REGISTRATION,
        "src/estimate.results",
        &results,
        "estimate",
    );
}
