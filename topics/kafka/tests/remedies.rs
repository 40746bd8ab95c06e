//! Compares the remedies that “Try to break it” offers with `tests/truth/remedies.json`, which
//! records what happened when their lines were tried with the real clients. It has a row for each
//! client and remedy.

use super::runs;
use kafka::{REGISTRATION, faults};
use testkit::{Json, Value};

fn rows_of(remedy: &str) -> Vec<Value> {
    let rows: Vec<_> =
        runs::vectors("remedies").into_iter().filter(|row| row.text("remedy") == remedy).collect();
    assert!(!rows.is_empty(), "{remedy}");
    rows
}

/// The result of one trial in a row.
fn found<'a>(row: &'a Value, case: &str) -> &'a str {
    let trial = row.list("trials").iter().find(|trial| trial.text("case") == case);
    trial.unwrap_or_else(|| panic!("{} lacks the trial “{case}”", row.text("client"))).text("found")
}

#[test]
fn all_offered_lines_have_been_tried() {
    testkit::remedies::all_offered_lines_have_been_tried(&REGISTRATION);
}

#[test]
fn transactions_have_fenced_a_frozen_consumer_of_each_client() {
    for row in &rows_of("transactions") {
        assert_eq!(found(row, "a frozen consumer goes on at once"), "results=1", "{row}");
        assert_eq!(
            found(row, "a frozen consumer goes on after some heartbeats"),
            "results=1",
            "{row}"
        );
        assert_eq!(
            found(row, "control: a frozen consumer without transactions"),
            "results=2",
            "{row}"
        );
    }
}

#[test]
fn the_risk_of_idempotence_names_what_the_client_refuses() {
    for row in &rows_of("idempotence") {
        let client = row.text("client");
        let plan = faults::plan(&*runs::run(&format!("kafka?client={client}&idempotent=off&t=0")))
            .unwrap();
        let mut remedies = plan.guarantees.iter().flat_map(|guarantee| &guarantee.remedies);
        let remedy = remedies.find(|remedy| remedy.name == "idempotence").unwrap();
        let risk = &remedy.recipe.as_ref().unwrap().risk;

        for case in ["without retries", "with more than 5 requests in flight"] {
            assert_eq!(
                risk.contains(case),
                found(row, case) == "refused",
                "{client} {case}: {risk}"
            );
        }
    }
}
