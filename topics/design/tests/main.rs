//! The test suite that all topics share, and this topic's own tests.
#![cfg(test)]

mod board;
mod building;
mod checkout;
mod manual;
mod shop;

use design::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(walk_steps: 40, must_hold: must_hold, features: [form, notepad]);

/// Whether the model promises a check for a run. The reader's design promises nothing.
fn must_hold(_facts: &RunFacts, _check: &str) -> bool {
    false
}
