//! The test suite that every topic must pass, and this topic's own tests. A run is given as its
//! link: settings, then actions as `do=time:action;…`, and the second `t` at which it is read.
#![cfg(test)]

mod mechanisms;
mod recorded;

use services::REGISTRATION;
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
        "listed" => facts.is("list", &["registry"]) && !facts.did(&["lose", "restart"]),
        "contained" => facts.n("limit") <= 9 || !facts.did(&["hang"]),
        "encrypted" => !facts.is("tls", &["end"]),
        _ => must_answer_all(facts),
    }
}

/// Whether no request may fail in this run.
fn must_answer_all(facts: &RunFacts) -> bool {
    if facts.is("show", &["pages"]) {
        facts.n("unlucky") == 0
    } else if facts.is("show", &["release"]) {
        facts.n("drain") >= 2 && facts.is("bug", &["off"]) && !facts.is("strategy", &["recreate"])
    } else {
        !facts.did(&["crash", "lose"])
    }
}

#[test]
fn the_note_on_a_second_crash_counts_the_failures_of_both() {
    assert!(
        runs::texts("services?do=4s:crash(3);14s:restart(3);20s:crash(1)&t=21")
            .join(" ")
            .contains("In all, 2")
    );
}

#[test]
fn the_longest_stale_entry_outlasts_a_restart() {
    let value_at = |second, key| {
        runs::value_of(&format!("services?do=4s:crash(3);14s:restart(3)&t={second}"), key)
    };
    assert_eq!(value_at(20, "longest-stale"), value_at(13, "stale"));
}
