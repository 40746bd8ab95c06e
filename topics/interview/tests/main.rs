//! The test suite that all topics share, and this topic's own tests.
#![cfg(test)]

mod deciding;
mod judging;
mod stored;
mod whole;

use interview::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(walk_steps: 300, must_hold: must_hold, features: [form, notepad]);

/// An interview has goals instead of checks.
fn must_hold(_facts: &RunFacts, _check: &str) -> bool {
    false
}
