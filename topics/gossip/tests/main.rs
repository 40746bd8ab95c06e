//! The tests that `testkit` runs for every topic, and this topic's own tests.
#![cfg(test)]

mod foca;
mod off_script;
mod picture;

use gossip::REGISTRATION;
use testkit::facts::{FAULTS, RunFacts, has_sound_network};

testkit::suite!(
    walk_steps: 150,
    must_hold: must_hold,
    features: [agreement, recordings, script, studies, summary]
);

/// Whether a check must pass in a random run: without faults, SWIM declares no live node dead.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    check == "accurate"
        && !facts.did(FAULTS)
        && facts.is("method", &["swim"])
        && has_sound_network(facts)
}
