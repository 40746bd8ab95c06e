//! Helpers for a topic's own tests, which open a link and look at its run.

use draw::scene::Shape;
use explainer::{Parts, Player, Registration, Verdict, View};
use teaching::snapshots::Screen;

/// Opens a link, given without `#/`, and seeks to its timestamp, or to the end of the run if it has
/// none.
pub fn run(topic: &Registration, text: &str) -> Box<dyn Player> {
    let (link, bad) = link::parse(&format!("#/{text}"));
    assert_eq!(link.slug, topic.entry.meta.slug, "the link is for another topic");
    let (mut player, more) = (topic.entry.open)(&link);
    assert!(bad.is_empty() && more.is_empty(), "{text}: {bad:?} {more:?}");
    player.seek(link.at.unwrap_or(player.end()));
    player
}

pub fn value_of(topic: &Registration, text: &str, key: &str) -> f64 {
    let readout = run(topic, text).readouts().into_iter().find(|readout| readout.key == key);
    readout
        .and_then(|readout| readout.value)
        .unwrap_or_else(|| panic!("{text} has no value for {key}"))
}

/// The keys of the checks that fail.
pub fn broken(topic: &Registration, text: &str) -> Vec<&'static str> {
    let checks = run(topic, text).checks().into_iter();
    checks.filter(|check| check.verdict != Verdict::Holds).map(|check| check.key).collect()
}

/// The texts in the picture at the size of a desk, without optional parts.
pub fn texts(topic: &Registration, text: &str) -> Vec<String> {
    let scene = run(topic, text).scene(&View { parts: Parts::NONE, ..Screen::DESK.view() });
    let words = |shape: &Shape| {
        if let Shape::Text { text, .. } = shape { Some(text.clone()) } else { None }
    };
    scene.shapes().filter_map(words).collect()
}
