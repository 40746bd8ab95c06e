//! Custom step names from a link (`names.steps=…`), in cases that the tests for every topic do not
//! cover.

use draw::scene::Shape;
use explainer::{Player, View};

fn open(query: &str) -> Box<dyn Player> {
    let (player, complaints) = (latency::ENTRY.open)(&link::parse(&format!("#/latency?{query}")).0);
    assert!(complaints.is_empty(), "{complaints:?}");
    player
}

/// The texts of the picture on a phone, each between bars.
fn drawn(query: &str) -> String {
    let mut player = open(query);
    let scene = player.scene(&View { parts: player.first_parts(), ..View::sized(358.0, 360.0) });
    let texts = scene
        .shapes()
        .filter_map(|shape| if let Shape::Text { text, .. } = shape { Some(text) } else { None });
    texts.fold("|".into(), |all: String, text| all + text + "|")
}

#[test]
fn a_name_stays_with_its_step_when_another_goes() {
    for change in ["calls=0", "do=1s:remove(2)"] {
        let player = open(&format!("request=calls&{change}&t=1&names.steps=auth,depots"));
        let labels: String =
            player.action_buttons().into_iter().map(|button| button.label).collect();
        assert!(labels.contains("depots") && !labels.contains("auth"), "{labels}");
    }
}

#[test]
fn similar_names_differ_on_a_phone_and_unnamed_steps_keep_theirs() {
    let texts =
        drawn("request=page&show=path&t=1&names.steps=parcel-tracking-service-gateway-fra-01..02");
    assert!(["fra-01", "fra-02", "first paint"].iter().all(|name| texts.contains(name)), "{texts}");
}

const NAMES: [&str; 4] = [
    "edge-gateway to us-east-1",
    "fraud-scoring-api call",
    "ledger-postgres read",
    "token-cache lookup",
];

/// The query of a journey whose steps have `NAMES`. `actions` is appended to it.
fn named_journey(actions: &str) -> String {
    format!(
        "request=trips&show=journey&t=2{actions}&names.steps={}",
        NAMES.join(",").replace(' ', "%20")
    )
}

#[test]
fn a_request_with_named_steps_replaces_the_journey_picture() {
    for (actions, share) in [("", "90%"), ("&do=1s:more(2)", "82%"), ("&do=1s:add(20)", "95%")] {
        let query = named_journey(actions);
        let mut player = open(&query);
        let texts = drawn(&query);
        assert!(texts.contains(share), "{texts}");
        for text in [texts, player.describe()] {
            assert!(NAMES.iter().all(|name| text.contains(name)), "{text}");
            assert!(
                !["ocean", "California", "L1"].iter().any(|ours| text.contains(ours)),
                "{text}"
            );
        }
        for (width, height) in [(356.0, 180.0), (356.0, 390.0), (690.0, 410.0)] {
            let scene = player.scene(&View::sized(width, height));
            assert_eq!(draw::legible::first_overlap(&scene), None);
            assert_eq!(draw::legible::obstructed_texts(&scene), Vec::<String>::new());
            assert!(scene.left_out().all(|label| label.is_optional));
        }
    }
}

#[test]
fn the_button_that_adds_a_trip_has_the_name_of_its_step() {
    let buttons = open(&named_journey("")).action_buttons();
    assert_eq!(buttons[0].label, "Repeat “edge-gateway to us-east-1”");
}

#[test]
fn a_named_round_trip_keeps_its_name_on_a_phone() {
    let texts = drawn(&named_journey("").replace("journey", "path"));
    assert!(texts.contains(NAMES[0]) && !texts.contains("|out: "), "{texts}");
}
