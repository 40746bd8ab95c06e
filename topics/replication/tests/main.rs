//! The tests that `testkit` runs for every topic, and this topic's own tests. `src/lib.rs` includes
//! this module.

mod import;
mod off_script;
mod picture;
mod postgresql;
mod replication;

use testkit::facts::RunFacts;

testkit::suite!(
    walk_steps: 1_000,
    must_hold: must_hold,
    features: [agreement, imports, pastes, recordings, summary]
);

#[test]
fn the_search_finds_the_known_answers() {
    testkit::failures::the_search_finds_the_known_answers(&crate::REGISTRATION);
}

/// Whether a check must pass in a random run with these settings and actions.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    let keeps_leader = facts.is("failover", &["manual"]) && !facts.did(&["promote"]);
    let keeps_writes = !facts.did(&["wipe"]) && !facts.is("commit", &["off"]);
    let always_waits =
        facts.is("commit", &["on", "remote-apply"]) && !facts.did(&["wait-for", "confirm"]);
    let all_confirm = always_waits && facts.n("confirm") >= facts.n("servers") - 1;
    if facts.is("leaders", &["two"]) {
        return check == "durable" && keeps_writes && !facts.is("conflicts", &["lww"]);
    }
    match check {
        "one-leader" => keeps_leader,
        "durable" => keeps_writes && (keeps_leader || all_confirm),
        _ => keeps_writes && keeps_leader && facts.is("reads", &["leader", "caught-up"]),
    }
}
