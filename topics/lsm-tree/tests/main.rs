//! The laws, and this topic's own tests.
#![cfg(test)]

mod cassandra;
mod rocksdb;
mod rocksdb_automatic;
mod store;

use lsm_tree::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(walk_steps: 200, must_hold: must_hold, features: [agreement, imports, pastes, recordings, summary]);

/// Whether the model promises a check for a run. The random walk fails if such a check is ever
/// violated.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    let loses_writes = facts.did(&["crash"]) && !facts.is("log", &["synced"]);
    match check {
        "latest" => facts.is("purge", &["careful"]) && !loses_writes && !facts.did(&["repair"]),
        "room" => facts.n("disk") == 0,
        _ => false,
    }
}
