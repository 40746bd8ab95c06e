//! The test suite that every topic must pass, and this topic's own tests.
#![cfg(test)]

mod mechanisms;
mod recorded;

use redis::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(
    walk_steps: 200,
    must_hold: must_hold,
    features: [agreement, imports, pastes, recordings, script, summary]
);

/// Whether the model promises a check for a run. The random walk fails if such a check is ever
/// violated.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    match check {
        "prompt" => facts.is("job", &["none", "scan"]) && facts.n("cost") <= 5,
        "durable" => facts.is("save", &["always"]) || !facts.did(&["power-cut", "kill"]),
        _ => facts.is("owner", &["on"]) && !facts.did(&["wait", "restart"]),
    }
}

#[test]
fn the_first_button_names_no_absent_player() {
    assert_eq!(runs::run("redis?players=14").action_buttons()[0].label, "Find owl");
    assert_ne!(runs::run("redis?players=7").action_buttons()[0].label, "Find owl");
}
