//! The laws, and this topic's own tests.
#![cfg(test)]

mod promises;
mod recorded;
mod stored;

use sketches::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(walk_steps: 300, must_hold: must_hold, features: [agreement, imports, pastes, recordings, summary]);

/// Whether the model promises a check for a run. The random walk fails if such a check is ever
/// violated.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    match check {
        "no-false-negative" => !facts.did(&["remove"]),
        "no-false-positive" => !facts.did(&["ask", "worst"]),
        _ => facts.is("sketch", &["lossy", "ddsketch"]),
    }
}
