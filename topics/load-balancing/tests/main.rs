//! The laws, and this topic's own tests.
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

fn must_hold(facts: &RunFacts, check: &str) -> bool {
    check == "sessions" && facts.is("sessions", &["shared"])
}
