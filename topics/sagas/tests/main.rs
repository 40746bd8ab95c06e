//! The test suite that all topics share, and this topic's own tests.
//!
//! A run is written as a link. In `sagas?keys=off&do=0ms:duplicate&t=20`, idempotency keys are off,
//! the action `duplicate` happens at the start, and the run is inspected after 20 s.
#![cfg(test)]

mod exhaustive;
mod postgresql;

use sagas::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(walk_steps: 300, must_hold: must_hold, features: [agreement, recordings, summary]);

/// Whether the model promises a check for a run. The random walk fails if such a check is ever
/// violated.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    let is_on = |key| facts.n(key) == 1;
    let never_gives_up =
        facts.is("lead", &["choreography"]) || (is_on("log") && facts.is("timeout", &["retry"]));
    match check {
        "ends" | "books" => is_on("keys") && never_gives_up && facts.is("steps", &["ship-last"]),
        "kept" => facts.is("publish", &["publish-first", "unsent", "cdc"]),
        "real" => !facts.is("publish", &["publish-first"]),
        "once" => is_on("keys"),
        "fresh" => is_on("wait"),
        "faithful" => !is_on("bug"),
        "covered" => is_on("expect") || (facts.is("basis", &["log"]) && !facts.did(&["race"])),
        _ => false,
    }
}

#[test]
fn a_withdrawal_is_checked_against_the_log() {
    // Five automatic commands leave $40, which covers only one of two withdrawals of $40.
    let run = "sagas?pattern=events&do=5s:withdraw;6s:withdraw&t=7";
    assert_eq!((runs::value_of(run, "rejected"), runs::value_of(run, "balance")), (1.0, 0.0));
}

#[test]
fn an_orchestrator_needs_a_command_and_an_answer_for_each_step() {
    assert_eq!(runs::value_of("sagas?t=7", "messages"), 6.0);
    // A bad address adds two compensations, each with its answer.
    assert_eq!(runs::value_of("sagas?flaw=address&t=11", "messages"), 10.0);
}

#[test]
fn a_fault_waits_for_the_next_message() {
    // The duplicated command charges $20 twice.
    assert_eq!(runs::value_of("sagas?keys=off&do=0ms:duplicate&t=20", "taken"), 40.0);
    // The lost command is sent again, on top of the usual six messages.
    assert_eq!(runs::value_of("sagas?do=0ms:lose&t=20", "messages"), 7.0);
}

/// Whether some text in the picture of this run contains the words.
fn shows(query: &str, words: &str) -> bool {
    let (mut player, _) = testkit::steps::open(&sagas::REGISTRATION, query);
    let scene = player.scene(&explainer::View::sized(900.0, 440.0));
    scene
        .shapes()
        .any(|shape| matches!(shape, draw::scene::Shape::Text { text, .. } if text.contains(words)))
}

#[test]
fn an_armed_fault_is_shown_until_it_strikes() {
    assert!(shows("do=20s:lose&t=22", "will be lost"));
    assert!(!shows("do=20s:lose;22s:order&t=24", "will be lost"));
}

#[test]
fn the_note_stays_with_an_action_while_other_orders_go_on() {
    for (action, note) in [
        ("bad-card", "card is bad"),
        ("lose", "does not arrive"),
        ("crash(stock)", "Stock crashes"),
    ] {
        assert!(shows(&format!("orders=3&do=5s:{action}&t=7"), note), "{action}");
        assert!(!shows(&format!("orders=3&do=5s:{action}&t=9"), note), "{action}");
    }
}

#[test]
fn the_search_finds_the_known_answers() {
    testkit::failures::the_search_finds_the_known_answers(&sagas::REGISTRATION);
}
