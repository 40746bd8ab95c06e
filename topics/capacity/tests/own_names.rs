//! Custom names and notes from a link, in cases that the tests for every topic do not cover.

use draw::scene::Shape;
use explainer::{Player, View};

fn open(query: &str) -> Box<dyn Player> {
    let (player, complaints) =
        (capacity::ENTRY.open)(&link::parse(&format!("#/capacity?{query}")).0);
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
fn a_slider_shows_own_units_and_writes_those_of_the_sheet() {
    let ours = open("preset=photo-sharing");
    let named = open("preset=photo-sharing&names.units=couriers,parcel%20scans,节点");
    assert_eq!(named.sliders().unwrap()[1].value, "50 parcel scans/courier/day");
    for (nth, slider) in ours.sliders().unwrap().iter().enumerate() {
        assert_eq!(named.sliders().unwrap()[nth].name, slider.name);
        let moved = |run: &dyn Player| {
            let text = run.text_with_slider_at(nth, &run.slider_values(nth)[0]).unwrap();
            let sheet = estimate::Sheet::read(&text);
            (0..sheet.lines.len())
                .map(|line| sheet.outcome(line).map(|outcome| (outcome.value, outcome.dim.clone())))
                .collect::<Vec<_>>()
        };
        assert_eq!(moved(&*named), moved(&*ours), "{}", slider.name);
    }
}

#[test]
fn an_own_note_does_not_hide_a_faulty_line() {
    let texts = drawn("sheet=a%20%3D%201%20GB%20%2B%201%20s&picture.note=Fine");
    assert!(texts.contains("Line 1 has no value") && texts.contains("Fine"), "{texts}");
}
