//! The tests that `testkit` runs for every topic, and this topic's own tests.
#![cfg(test)]

mod lessons;
mod libraries;
mod picture;

use retries::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(
    walk_steps: 400,
    must_hold: must_hold,
    features: [agreement, imports, recordings, script, summary]
);

/// Whether a check must pass in a random run: with idempotency keys, nothing takes effect twice.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    check == "once" && facts.is("keys", &["on"])
}
