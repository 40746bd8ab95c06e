//! The laws, and this topic's own tests.
#![cfg(test)]

mod model;
mod sqlite;
mod workloads;

use b_tree::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(walk_steps: 200, must_hold: must_hold, features: [agreement, imports, pastes, recordings, summary]);

fn must_hold(facts: &RunFacts, check: &str) -> bool {
    match check {
        "half-full" => facts.is("splits", &["textbook"]),
        "no-worse" => facts.is("plan", &["cheapest"]),
        "no-repeats" => !facts.did(&["add"]) || !facts.did(&["offset"]),
        _ => facts.n("ops") == 0,
    }
}
