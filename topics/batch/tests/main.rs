//! The tests that all topics share, and this topic's own.
#![cfg(test)]

mod recorded;
mod times;

use batch::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(
    walk_steps: 200,
    must_hold: must_hold,
    features: [agreement, imports, pastes, recordings, summary]
);

/// Whether the model promises a check for a run. The random walk fails if such a check is ever
/// violated.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    check == "exact" && facts.is("output", &["commit"])
}

#[test]
fn the_example_is_a_possible_fit() {
    let import = &batch::REGISTRATION.imports[0];
    assert_eq!((import.fit)(import.example), explainer::Fit::Possible);
}

#[test]
fn a_file_names_only_the_products_that_were_ordered() {
    for hot_percent in [0, 50, 90, 100] {
        let file = batch::model::File::of_orders(
            20,
            8,
            hot_percent,
            &mut sim::random::stream(1, "orders"),
        );
        let ordered: std::collections::BTreeSet<_> = file.records.iter().collect();
        assert_eq!(file.keys(), ordered.len(), "{hot_percent}%");
    }
}
