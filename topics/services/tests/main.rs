//! The laws, and this topic's own tests.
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
        _ if facts.is("show", &["pages"]) => facts.n("unlucky") == 0,
        _ if facts.is("show", &["release"]) => {
            facts.n("drain") >= 2
                && facts.is("bug", &["off"])
                && !facts.is("strategy", &["recreate"])
        }
        _ => !facts.did(&["crash", "lose"]),
    }
}

#[test]
fn a_second_crash_is_not_blamed_for_the_first() {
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
