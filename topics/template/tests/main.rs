//! The shared invariant tests, and this topic's own tests.
#![cfg(test)]

use testkit::facts::RunFacts;

use template::REGISTRATION;

testkit::suite!(walk_steps: 300, must_hold: must_hold, features: [summary]);

/// Whether the model guarantees that a check holds in a run. The randomised test fails if such a
/// check is violated.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    check == "available" && (facts.acts.len() as i64) < facts.n("servers")
}

#[test]
fn a_crashed_server_returns_after_the_repair_time() {
    assert_eq!(runs::value_of("template?repair=2&do=1s:crash(1)&t=2.9", "running"), 2.0);
    assert_eq!(runs::value_of("template?repair=2&do=1s:crash(1)&t=3", "running"), 3.0);
}

#[test]
fn the_worst_moment_is_remembered_after_the_repair() {
    assert_eq!(runs::value_of("template?repair=2&do=1s:crash(1)&t=3", "fewest"), 2.0);
}

#[test]
fn the_picture_names_each_server() {
    assert_eq!(runs::texts("template?servers=2"), ["Server 1", "Server 2"]);
}
