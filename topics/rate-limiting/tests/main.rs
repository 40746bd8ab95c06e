//! The tests that every topic must pass (`testkit::suite!`), and this topic's own.
#![cfg(test)]

mod configurations;
mod limiting;
mod picture;
mod times;

use rate_limiting::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(
    walk_steps: 400,
    must_hold: must_hold,
    features: [agreement, imports, pastes, recordings, summary]
);

/// Whether no random run with these settings and actions may violate the check.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    let is_exact = facts.is("algorithm", &["token-bucket", "leaky-queue", "gcra", "sliding-log"]);
    check == "limit" && is_exact && facts.is("counter", &["shared"]) && !facts.did(&["forget"])
}
