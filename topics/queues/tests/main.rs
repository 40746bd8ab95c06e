//! The tests that `testkit` runs for every topic, and this topic's own tests.
#![cfg(test)]

mod picture;
mod rabbitmq;
mod theory;

use queues::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(
    walk_steps: 400,
    must_hold: must_hold,
    features: [agreement, imports, recordings, script, studies, summary]
);

/// Whether a check must pass in a random run with these settings and actions.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    if check == "charged" {
        return facts.is("dedup", &["on"]) || facts.is("ack", &["before"]);
    }
    let drops_after_deliveries = facts.is("quorum", &["on"]) && facts.n("deliveries") == 0;
    let may_drop = facts.n("limit") > 0 || drops_after_deliveries || facts.did(&["restart-broker"]);
    check != "processed" || (facts.is("ack", &["after"]) && !may_drop)
}

#[test]
fn the_search_finds_the_known_answers() {
    testkit::failures::the_search_finds_the_known_answers(&queues::REGISTRATION);
}

#[test]
fn a_message_that_the_broker_has_forgotten_is_lost_with_its_consumer() {
    let run = "queues?persistent=off&arrivals=none&service=constant&work=3000&do=0s:burst(1);1s:\
               restart-broker";
    assert_eq!(runs::value_of(run, "lost"), 0.0);
    assert_eq!(runs::value_of(&format!("{run};2s:crash(1)"), "lost"), 1.0);
}
