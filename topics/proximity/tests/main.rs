//! The laws, and this topic's own tests.
#![cfg(test)]

mod import;
mod model;
mod truth;
mod using;

use proximity::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(
    walk_steps: 200,
    must_hold: must_hold,
    features: [agreement, imports, pastes, recordings, script, summary]
);

fn must_hold(facts: &RunFacts, check: &str) -> bool {
    match check {
        "complete" => {
            facts.is("cover", &["circle"]) || !facts.is("index", &["grid", "geohash", "hilbert"])
        }
        "even" => facts.is("shards", &["id"]),
        _ => false,
    }
}
