//! The test suite that all topics share, and tests of this topic's picture.
//!
//! A query such as `do=0s:campaign;200s:code&t=205` describes a run: a campaign starts at 0 s, user
//! A asks for a login code at 200 s, and the picture is taken at 205 s.
#![cfg(test)]

mod behaviour;
mod theory;

use notifications::REGISTRATION;
use notifications::picture::plan::ESTIMATE;
use testkit::facts::RunFacts;

testkit::suite!(walk_steps: 150, must_hold: must_hold, features: [agreement, script, summary]);

/// Whether the model promises a check for a run. The random walk fails if such a check is ever
/// violated.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    let loses_answers = facts.n("timeouts") > 0 || facts.did(&["lose-answer"]);
    match check {
        "once" => !loses_answers || facts.n("retries") == 0,
        "kept" => facts.n("timeouts") == 0 && !facts.did(&["outage"]),
        "wanted" => facts.is("consent", &["sent"]) || !facts.did(&["opt-out"]),
        _ => !facts.did(&["code"]),
    }
}

#[test]
fn the_estimate_has_its_computed_results() {
    testkit::files::assert_approved(
        &notifications::REGISTRATION,
        "src/estimate.results",
        &ESTIMATE.compute().unwrap(),
        "estimate",
    );
}

#[test]
fn the_provider_does_not_move_when_calls_begin_to_fail() {
    use explainer::View;
    // The shapes that the reader can click to stop the provider.
    let places = |query: &str| {
        let (mut player, _) = testkit::steps::open(&notifications::REGISTRATION, query);
        let view = View { parts: player.first_parts(), ..View::sized(838.0, 518.0) };
        let scene = player.scene(&view);
        let is_handle_of_provider = |act: &String| act.starts_with("outage");
        let handles =
            scene.hits().filter(|(_, hit)| hit.act.as_ref().is_some_and(is_handle_of_provider));
        handles.map(|(shape, _)| format!("{shape:?}")).collect::<Vec<_>>()
    };

    let before = places("do=0s:campaign&t=5");
    assert_eq!(before.len(), 1);
    assert_eq!(places("do=0s:campaign;6s:outage(60)&t=20"), before);
    assert_eq!(places("do=0s:lose-answer;1s:code&t=30"), before);
}

#[test]
fn an_offer_that_a_worker_drops_stays_in_the_picture() {
    let shows_offer = |consent: &str| {
        let query = format!("push=1000000&consent={consent}&do=0s:campaign;10s:opt-out&t=54");
        let (mut player, _) = testkit::steps::open(&notifications::REGISTRATION, &query);
        let scene = player.scene(&explainer::View::sized(838.0, 518.0));
        scene.shapes().any(
            |shape| matches!(shape, draw::scene::Shape::Text { text, .. } if text == "A’s offer"),
        )
    };
    assert!(shows_offer("sent"));
    assert!(!shows_offer("queued"));
}

/// Whether any text in the picture of this run contains the words.
fn shows(query: &str, words: &str) -> bool {
    let (mut player, _) = testkit::steps::open(&notifications::REGISTRATION, query);
    let scene = player.scene(&explainer::View::sized(900.0, 440.0));
    scene
        .shapes()
        .any(|shape| matches!(shape, draw::scene::Shape::Text { text, .. } if text.contains(words)))
}

#[test]
fn a_pending_loss_is_announced_until_it_happens_or_another_action_follows() {
    assert!(shows("do=0s:campaign;200s:code;204s:lose-answer&t=205", "will be lost"));
    assert!(!shows("push=0&do=0s:lose-answer;1s:code&t=30", "will be lost"));
    assert!(shows("do=0s:lose-answer;1s:outage(60)&t=2", "every call fails"));
}

#[test]
fn a_waiting_code_does_not_hide_an_action() {
    for (action, note) in [
        ("outage(60)", "is down"),
        ("likes(12)", "likes join"),
        ("opt-out", "opts out"),
        ("code", "2 codes"),
    ] {
        assert!(shows(&format!("do=0s:campaign;200s:code;204s:{action}&t=206"), note), "{action}");
    }
}

#[test]
fn after_the_campaign_the_note_does_not_claim_that_a_code_overtakes_offers() {
    assert!(shows("push=100000&priority=on&do=0s:campaign;100s:code&t=110", "The code took"));
}
