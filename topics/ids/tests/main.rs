//! The test suite that all topics share, and this topic's own tests.
#![cfg(test)]

mod import;
mod promises;
mod recorded;

use ids::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(
    walk_steps: 300,
    must_hold: must_hold,
    features: [agreement, imports, pastes, recordings, summary]
);

/// Whether the model promises a check for a run. The random walk fails if such a check is ever
/// violated.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    let is = |schemes: &[&str]| facts.is("scheme", schemes);
    let has_true_clocks = !facts.did(&["back", "ahead"]);
    let has_own_numbers = !facts.did(&["number"]);

    // A Snowflake generator with its own machine id, which never reuses a time or a sequence
    // number.
    let is_guarded = is(&["snowflake"])
        && has_own_numbers
        && facts.is("overflow", &["wait"])
        && (has_true_clocks || !facts.is("rollback", &["ignore"]))
        && !facts.did(&["restart"]);
    match check {
        "unique" if is(&["snowflake"]) => {
            is_guarded
                && 1 << facts.n("machine-bits") >= facts.n("machines")
                && facts.n("javascript") == 0
        }
        "unique" if is(&["increment"]) => has_own_numbers && facts.n("step") >= facts.n("machines"),
        "unique" => !is(&["random"]),
        "ordered" if is(&["ticket"]) => facts.n("block") == 1 && facts.n("ticket-servers") == 1,
        "ordered" => is(&["snowflake", "uuid7", "ulid"]) && has_true_clocks,
        "growing" if is(&["uuid7", "ulid"]) => {
            facts.n("monotonic") == 1 && !facts.did(&["restart"])
        }
        "growing" => {
            is_guarded || is(&["increment"]) || (is(&["ticket"]) && facts.n("ticket-servers") == 1)
        }
        _ => is(&["ticket"]) && !facts.did(&["crash"]),
    }
}
