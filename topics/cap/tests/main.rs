//! The laws, and this topic's own tests.
#![cfg(test)]

mod claims;
mod designs;
mod etcd;
mod off_script;
mod staleness;

use cap::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(walk_steps: 3_000, must_hold: must_hold, features: [agreement, recordings, summary]);

/// Whether the model promises a check for a run. The random walk fails if such a check is ever
/// violated.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    let answers_alone = facts.is("design", &["anywhere", "causal"]);
    let is_linearizable = !answers_alone
        && facts.is("reads", &["strong"])
        && !facts.did(&["read-local", "read-within"]);
    let is_sticky = answers_alone && !facts.did(&["move"]);
    match check {
        "available" => answers_alone && !facts.did(&["crash", "pause"]),
        _ if facts.did(&["wipe"]) => false,
        "eventual" => facts.is("resend", &["on"]),
        "causal" => is_linearizable || (is_sticky && facts.is("design", &["causal"])),
        "monotonic-reads" | "read-your-writes" => is_linearizable || is_sticky,
        _ if facts.is("design", &["majority"]) && facts.did(&["claim"]) => false,
        _ => is_linearizable,
    }
}
