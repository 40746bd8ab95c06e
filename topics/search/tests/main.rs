//! The test suite that all topics share, and this topic's own tests.
#![cfg(test)]

mod import;
mod model;
mod sqlite;
mod vectors;

use search::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(
    walk_steps: 200,
    must_hold: must_hold,
    features: [agreement, imports, pastes, recordings, script, summary]
);

/// Whether a check must hold in a random run with these settings and actions.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    match check {
        "complete" => !facts.did(&["add"]),
        "no-ghosts" => !facts.did(&["delete"]),
        _ => facts.is("counts", &["global"]),
    }
}

#[test]
fn totals_outlast_a_search() {
    let one = runs::value_of("search?do=0s:search(cat)&t=9", "read");
    let link = "search?do=0s:search(cat);1s:search(cat);2s:merge&t=9";
    assert_eq!(runs::value_of(link, "total-read"), 2.0 * one);
    assert!(runs::texts(link).join(" ").contains("There is nothing to merge."));
}
