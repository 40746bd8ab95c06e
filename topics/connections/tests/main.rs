//! The test suite that all topics share, and this topic's own tests.
#![cfg(test)]

mod own_data;
mod recorded;
mod transfers;

use connections::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(
    walk_steps: 150,
    must_hold: must_hold,
    features: [agreement, imports, pastes, recordings, summary]
);

/// Whether the model promises a check for a run. The random walk fails if such a check is ever
/// violated.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    let is_encrypted = !facts.is("tls", &["none"]);
    match check {
        "independent" => facts.n("files") == 1 || !facts.is("http", &["2"]),
        "no-overflow" => facts.n("queue") > facts.n("buffer"),
        "played" => facts.is("transport", &["udp"]),
        "private" => is_encrypted && !facts.is("stranger", &["poses"]),
        "unchanged" => is_encrypted,
        _ => false,
    }
}

/// The default settings, with these changed.
fn settings(values: &[(&str, i64)]) -> connections::settings::Settings {
    use connections::settings::Settings;
    use explainer::SettingsSchema;
    let mut settings = Settings::new();
    for (key, value) in values {
        let index = Settings::SCHEMA.iter().position(|setting| setting.key == *key).unwrap();
        settings.set(index, *value);
    }
    settings
}

#[test]
fn the_note_announces_a_chosen_loss() {
    // At 500 ms the user chooses to lose segment 3, which restarts the page load.
    let texts = runs::texts("connections?lose=40&do=500ms:lose(3)&t=640ms").join(" ");
    assert!(texts.contains("will lose segment 3."));
}
