//! The tests that `testkit` runs for every topic, and this topic's own tests.
#![cfg(test)]

mod balancing;
mod configurations;
mod flow;
mod picture;

use load_balancing::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(
    walk_steps: 400,
    must_hold: must_hold,
    features: [agreement, imports, pastes, recordings, script, studies, summary]
);

/// Whether a check must pass in a random run: a shared store never loses a session.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    check == "sessions" && facts.is("sessions", &["shared"])
}
