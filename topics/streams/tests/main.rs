//! The test suite that all topics share, and this topic's own tests.
#![cfg(test)]

mod promises;
mod recorded;

use streams::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(
    walk_steps: 300,
    must_hold: must_hold,
    features: [agreement, imports, pastes, recordings, summary]
);

/// Whether the model promises a check for a run. The random walk fails if such a check is ever
/// violated.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    if facts.is("show", &["workers"]) {
        let recovers = facts.is("saves", &["aligned", "nothing"])
            && (check == "once" || !facts.is("sink", &["add"]));
        return recovers || !facts.did(&["crash"]);
    }
    if facts.is("show", &["storage"]) {
        return !facts.is("keep", &["raw"]) && !facts.did(&["bug"]);
    }
    let is_undisturbed = !facts.is("views", &["random"]) && !facts.did(&["delay", "wrong-clock"]);
    // With a long enough lag, even the slowest of the example views is on time.
    is_undisturbed && facts.is("clock", &["event"]) && facts.n("lag") > 13
}

#[test]
fn the_note_follows_a_delayed_view() {
    assert!(runs::texts("streams?do=35s:delay(20,12)&t=38").join(" ").contains("on its way"));
}
