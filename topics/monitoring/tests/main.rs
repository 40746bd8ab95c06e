//! The laws, and this topic’s own tests.
#![cfg(test)]

mod recorded;

use explainer::{Drawn, View};
use monitoring::REGISTRATION;
use monitoring::model::counter::Counter;
use monitoring::settings::{Setting, Show};
use testkit::facts::RunFacts;

testkit::suite!(walk_steps: 100, must_hold: must_hold, features: [agreement, imports, pastes, recordings, summary]);

fn must_hold(facts: &RunFacts, check: &str) -> bool {
    match check {
        "accurate" => facts.n("show") == Show::Sketch as i64 && facts.n("accuracy") <= 10,
        "traced" => facts.n("sampling") == 1,
        "answered" => facts.n("window") >= 2 * facts.n("scrape"),
        _ => false,
    }
}

#[test]
fn the_last_bound_can_be_dragged() {
    let drawn = runs::run("monitoring?t=5").stroke(
        &View::sized(800.0, 500.0),
        (720.0, 300.0),
        (0.0, 300.0),
    );
    assert_eq!(drawn, Ok(Drawn::Set(vec![Setting::LastBound.to(50)])));
}

#[test]
fn a_link_carries_a_histogram() {
    assert_eq!(runs::value_of("monitoring?histogram=1:98,3:100,inf:100&t=5", "reported"), 2.0);
}

#[test]
fn the_tuned_threshold_of_the_lesson_beats_the_burn_rate() {
    let tuned =
        |figure| runs::value_of("monitoring?show=alerts&rules=wait&threshold=5&wait=5&t=5", figure);
    assert_eq!(["missed", "false-alarms"].map(tuned), [0.0, 0.0]);
    assert!(tuned("delay") < runs::value_of("monitoring?show=alerts&t=5", "delay"));
}

#[test]
fn a_deep_blip_rings_the_burn_rate_but_not_the_wait() {
    let false_alarms = |rule| {
        runs::value_of(&format!("monitoring?show=alerts&rules={rule}&blip=500&t=5"), "false-alarms")
    };
    assert_eq!(["burn", "wait"].map(false_alarms), [1.0, 0.0]);
}

#[test]
fn the_unseen_requests_are_those_that_the_rises_lack() {
    for restart_seconds in [vec![80], vec![75], vec![78, 85], vec![40, 100]] {
        let counter = Counter { per_minute: 120, restart_seconds };
        let unseen: usize = counter
            .restart_seconds
            .iter()
            .map(|second| counter.unseen_before(*second, 15).len())
            .sum();
        let risen = counter.scraped(15, 120).samples.last().unwrap().risen;
        assert_eq!(risen + unseen as u64, 240, "{:?}", counter.restart_seconds);
    }
}
