//! The laws, and this topic’s own tests.
#![cfg(test)]

mod promises;
mod recorded;

use columns::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(walk_steps: 100, must_hold: must_hold, features: [agreement, imports, pastes, recordings, summary]);

/// Only an Avro reader that lacks the writer’s schema or defaults may fail.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    check == "readable" && facts.n("schema") == 1 && facts.n("defaults") == 1
}
