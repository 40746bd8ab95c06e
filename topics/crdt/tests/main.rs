//! The tests that every topic must pass, and this topic's own.
#![cfg(test)]

mod libraries;
mod whole_runs;
mod words;

use crdt::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(
    walk_steps: 2_000,
    must_hold: must_hold,
    features: [agreement, recordings, script, summary]
);

/// Whether the model promises a check for a run. The random walk fails if such a check is ever
/// violated.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    let counts_exactly = facts.is("counter", &["pn", "bounded"])
        || (facts.is("counter", &["g"]) && !facts.did(&["subtract"]));
    let converges = (facts.is("type", &["text"]) && facts.is("text", &["crdt", "ot"]))
        || (facts.is("type", &["counter"]) && counts_exactly)
        || (facts.is("type", &["register"]) && facts.is("register", &["lww", "mv"]))
        || (facts.is("type", &["set"]) && facts.is("set", &["or", "2p"]));
    !facts.did(&["forget"])
        && match check {
            "agree" => converges,
            "exact" => counts_exactly,
            "floor" => facts.is("counter", &["bounded", "g"]),
            "kept" => facts.is("register", &["mv"]),
            "meant" => facts.is("set", &["or"]),
            _ => false,
        }
}
