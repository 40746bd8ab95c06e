//! The test program of the Raft topic. `testkit::suite!` adds the tests that every topic has, and
//! the module `runs`, which plays a link such as `raft?servers=5&do=1s:crash(2)`.
#![cfg(test)]

mod import;
mod off_script;
mod picture;
mod raft_situations;
mod traces;

use raft::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(
    walk_steps: 1_000,
    must_hold: must_hold,
    features: [agreement, imports, pastes, recordings, script, summary]
);

#[test]
fn the_search_finds_the_known_answers() {
    testkit::failures::the_search_finds_the_known_answers(&raft::REGISTRATION);
}

/// Whether a check has to hold in a random test with these settings and actions. Raft's guarantees
/// do, unless a disk is wiped or leaders commit entries of earlier terms by counting replicas.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    let keeps_rules = !facts.did(&["wipe"]) && facts.is("commit", &["own-term"]);
    // A lease relies on timers that neither run slowly nor fire early.
    let has_sound_lease = facts.is("reads", &["lease"]) && !facts.did(&["drift", "elect"]);
    let reads_safely = facts.is("reads", &["majority", "log"]) || has_sound_lease;
    match check {
        "fresh-reads" => keeps_rules && reads_safely,
        "linearizable" => keeps_rules && reads_safely && facts.is("once", &["ignored"]),
        "fenced" => facts.is("fencing", &["on"]),
        "once" => facts.is("once", &["ignored"]),
        _ => keeps_rules,
    }
}

#[test]
fn a_long_election_timeout_still_ends_in_an_election() {
    let crashes = "5s:crash(1);5s:crash(2);5s:crash(3);5.1s:restart(1);5.1s:restart(2)";
    // The restart, plus the shortest election timeout.
    let earliest_election = (5_100 + 1_600) * sim::MS;
    for seed in 1..=5 {
        let run = runs::run(&format!("raft?timeout=1600&seed={seed}&do={crashes}"));
        assert!(run.all_events().iter().any(|event| event.at > earliest_election), "seed {seed}");
    }
}
