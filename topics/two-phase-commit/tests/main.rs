//! The laws, and this topic's own tests.
#![cfg(test)]

mod bitronix;
mod off_script;
mod picture;
mod protocols;
mod truth;

use testkit::facts::RunFacts;
use two_phase_commit::REGISTRATION;

testkit::suite!(walk_steps: 600, must_hold: must_hold, features: [agreement, imports, pastes, recordings, summary]);

#[test]
fn the_search_finds_the_known_answers() {
    testkit::failures::the_search_finds_the_known_answers(&two_phase_commit::REGISTRATION);
}

fn must_hold(facts: &RunFacts, check: &str) -> bool {
    let waits = facts.is("protocol", &["2pc"]) && facts.is("doubt", &["wait", "peers"]);
    let is_safe = waits || facts.is("protocol", &["paxos", "percolator"]);
    check == "atomic" && is_safe && !facts.did(&["wipe", "commit-prepared", "rollback-prepared"])
}
