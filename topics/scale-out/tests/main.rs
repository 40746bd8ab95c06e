//! The test suite that all topics share, and this topic's own tests.
#![cfg(test)]

mod arithmetic;
mod picture;

use scale_out::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(walk_steps: 200, must_hold: must_hold, features: [script, summary]);

/// Every check fails once there are enough users.
fn must_hold(_facts: &RunFacts, _check: &str) -> bool {
    false
}
