//! The shared invariant tests, and this topic's own tests.
#![cfg(test)]

mod incidents;

use outages::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(walk_steps: 20, must_hold: must_hold, features: [summary]);

/// Whether the model guarantees that a check holds in a run. The randomised test fails if such a
/// check is violated. `facts.n` reads a setting as a number.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    match check {
        "once" => facts.n("retries") == 0,
        "kept" => facts.n("promote") == outages::settings::Promote::SameRegion as i64,
        _ => false,
    }
}
