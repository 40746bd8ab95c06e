//! The test suite that all topics share, and this topic's own tests.
#![cfg(test)]

mod privacy;
mod promises;
mod recorded;

use apis::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(
    walk_steps: 300,
    must_hold: must_hold,
    features: [agreement, imports, pastes, recordings, summary]
);

/// Whether the model promises a check for a run. The random walk fails if such a check is ever
/// violated.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    let is_on = |key| facts.is(key, &["on"]);
    match check {
        "revocation" => facts.is("proof", &["session"]),
        "access" => is_on("refresh") && !is_on("outage") && !facts.is("rotation", &["abrupt"]),
        "genuine" => is_on("verify"),
        "once" => facts.is("key", &["before"]) || facts.is("method", &["get", "put", "delete"]),
        "kept" => is_on("if-match"),
        "compatible" => facts.is("change", &["add", "version"]),
        "privilege" => facts.is("keys", &["narrow"]) || !is_on("leak"),
        "code" => is_on("pkce") || !is_on("leak"),
        _ => is_on("transit") && is_on("rest"),
    }
}
