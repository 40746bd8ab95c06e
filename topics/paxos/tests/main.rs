//! The test program of the Paxos topic. `testkit::suite!` adds the tests that every topic has, and
//! the module `runs`, which plays a link such as `paxos?loss=10&do=0:propose(1)` to its end.
#![cfg(test)]

mod library;
mod off_script;
mod plain;
mod search;
mod specification;

use paxos::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(
    walk_steps: 600,
    must_hold: must_hold,
    features: [agreement, recordings, script, summary]
);

/// Whether a check has to hold with these settings, whatever the random tests do.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    let is_paxos_with_all_rules = facts.is("method", &["paxos"]) && facts.is("without", &["none"]);
    let has_final_votes = facts.is("method", &["one-server", "final-votes"]);
    check == "one-value" && (is_paxos_with_all_rules || has_final_votes)
}

#[test]
fn lossy_runs_with_three_proposers_choose_one_value() {
    for seed in 1..=40 {
        let proposals = "0:propose(1);1s:propose(2);2s:propose(3)";
        let link = format!("paxos?seed={seed}&proposers=3&acceptors=5&loss=15&do={proposals}");
        assert_eq!(runs::value_of(&link, "values"), 1.0, "{link}");
    }
}

#[test]
fn competing_leaders_fill_a_log_without_gaps_or_conflicts() {
    for seed in 1..=40 {
        let writes = "0:write(1);1s:write(2);5s:write(1);6s:write(2);9s:write(1)";
        let link = format!("paxos?seed={seed}&choose=log&loss=10&do={writes}");
        assert!(!runs::broken(&link).contains(&"one-value"), "{link}");
        // All five commands can be applied. No-ops and repeated commands may fill further slots.
        assert!(runs::value_of(&link, "ready") >= 5.0, "{link}");
    }
}
