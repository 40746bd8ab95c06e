//! The picture and the key results say what a change did.

use super::{open, setting_index};
use draw::scene::Shape;
use explainer::player::*;
use explainer::summary::Better;
use explainer::{Session, View};
use latency::World;
use latency::settings::Setting;
use sim::SECOND;

const JOURNEY: &str = "request=trips&show=journey&t=5";

/// Asserts that the picture contains all these texts, on a desktop and on a phone.
fn assert_says(session: &mut Session<World>, wanted: &[&str]) {
    for view in [View::sized(900.0, 440.0), View::sized(390.0, 370.0)] {
        let scene = session.scene(&view);
        let texts = scene.shapes().filter_map(|shape| {
            if let Shape::Text { text, .. } = shape { Some(text.to_string()) } else { None }
        });
        let drawn = texts.into_iter().collect::<Vec<_>>().join(" ").replace('\u{a0}', " ");
        assert!(wanted.iter().all(|words| drawn.contains(words)), "{wanted:?}: {drawn}");
    }
}

#[test]
fn the_note_follows_a_button_while_the_journey_goes_on() {
    // Latency number 20 is the trip over the ocean, and 7 is an L1 cache hit.
    for (action, wanted) in [
        ("add(20)", ["Now 2 trips over the ocean.", "That adds 150 ms: 317 ms in all."]),
        ("add(7)", ["Now 1 read from the L1 cache.", "That adds only 0.5 ns: 167 ms in all."]),
        ("remove(1)", ["That saves 150 ms: 17 ms in all.", "before: 167 ms"]),
        ("vary(2)", ["Now this step’s time varies.", "p99 goes from 167 ms"]),
        ("clear", ["The request is empty.", "Add a trip"]),
    ] {
        let mut session = open(JOURNEY);
        session.act(action).unwrap();
        assert_says(&mut session, &wanted);
        session.seek(10 * SECOND);
        assert_says(&mut session, &wanted);
    }
}

#[test]
fn the_axis_holds_still_while_a_line_is_typed() {
    let mut session = open("show=sheet&path=db%20100%20ms");
    for text in ["db 10 ms", "db 1 ms"] {
        session.set_text(text);
        assert_says(&mut session, &["earlier: 100 ms", "0 ms 100 ms"]);
    }
}

#[test]
fn a_setting_is_compared_with_its_default() {
    let mut session = open("request=calls&show=path&t=1");
    let before = session.final_results().remove(1);
    session.set_setting(setting_index(Setting::FanOut), 2);
    assert_says(&mut session, &[&format!("with fan-out = 20: {} ms", before.text)]);
}

#[test]
fn after_a_setting_changes_the_baseline_is_labelled_without_the_last_edit() {
    let mut session = open(JOURNEY);
    session.act("add(17)").unwrap();
    session.set_setting(setting_index(Setting::User), 1);
    assert_says(&mut session, &["without the last edit: 77 ms"]);
}

#[test]
fn all_cities_share_the_scale_of_amsterdam() {
    assert_says(
        &mut open("request=trips&show=path&user=chicago&t=1"),
        &["57 ms", "from Amsterdam: 167 ms"],
    );
}

#[test]
fn tooltips_name_sources_only_while_the_table_is_open() {
    let mut session = open(JOURNEY);
    let memory = latency::subjects::number(latency::trips::MEMORY);
    assert!(!session.subject_state(memory).unwrap().contains("Dean"));
    session.act("table").unwrap();
    assert!(session.subject_state(memory).unwrap().contains("Dean"));
}

#[test]
fn the_open_table_offers_no_button_whose_effect_it_hides() {
    let mut session = open(JOURNEY);
    session.act("table").unwrap();
    assert!(
        session
            .action_buttons()
            .iter()
            .all(|button| button.subject.is_some() || button.act == "table")
    );
}

#[test]
fn a_request_with_a_faulty_line_is_not_ranked_as_faster() {
    let mut session = open(JOURNEY);
    assert_eq!(session.final_results()[0].better, Better::Lower);
    session.set_text("db 5 ms\ncache 20");
    assert_eq!(session.final_results()[0].better, Better::Neither);
}

#[test]
fn the_key_results_of_a_typed_request_are_final() {
    let mut session = open("show=sheet");
    session.set_text(
        "service 1 ms p99 5 ms\ncache: query, hit 95%, else:\n    database 8 ms p99 60 ms",
    );
    let first = session.final_results();
    assert!(session.refine(), "the picture has to be painted again");
    while session.refine() {}
    assert_eq!(first, session.final_results());
    assert_says(&mut session, &[&format!("{} ms", first[1].text)]);
}

#[test]
fn a_setting_brings_back_its_cleared_example() {
    let mut session = open("request=cache&show=path&do=1s:clear&t=2");
    session.set_setting(setting_index(Setting::HitRatio), 50);
    assert_says(&mut session, &["database"]);
}
