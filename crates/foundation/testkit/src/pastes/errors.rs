//! Helpers for testing pasted error messages and configurations.
//!
//! A topic's `errors.tsv` lists real error messages. Each row has the phrases by which the message
//! is recognised, a run that reproduces it, and the event that this run must have.

use explainer::Registration;
use explainer::own_data::Import;
use link::Link;
use parsers::known_errors::{KnownError, NOT_SIMULATED};
use parsers::{diagnosis, paste};

fn import(topic: &Registration) -> &'static Import {
    topic
        .imports
        .iter()
        .find(|import| import.key == diagnosis::IMPORT.key)
        .expect("an import of errors")
}

/// The run to which a paste leads.
pub fn run_of(topic: &Registration, text: &str) -> Option<Link> {
    let run = paste::read(import(topic), text.as_bytes()).result.ok()?.run?;
    Some(Link { slug: topic.entry.meta.slug.into(), ..*run })
}

/// The settings that are taken from a paste, as in a link.
pub fn taken(topic: &Registration, text: &str) -> String {
    let set = paste::read(import(topic), text.as_bytes())
        .result
        .map(|imported| imported.set)
        .unwrap_or_default();
    set.iter().map(|(key, value)| format!("{key}={value}")).collect::<Vec<_>>().join("&")
}

/// The findings on a paste in their order, each without its advice.
pub fn findings(topic: &Registration, text: &str) -> Vec<String> {
    paste::read(import(topic), text.as_bytes())
        .findings()
        .iter()
        .map(|finding| finding.statement())
        .collect()
}

/// Asserts that the first finding on each paste begins with the given words.
pub fn assert_first_findings(topic: &Registration, cases: &[(&str, &str)]) {
    for (text, start) in cases {
        let all = findings(topic, text);
        assert!(all.first().is_some_and(|first| first.starts_with(start)), "{text}\ngets {all:#?}");
    }
}

/// Asserts that no error's run changes the settings with these keys from those of the configuration
/// alone. A run that depends on one must still produce its error, or say that it does not. Returns
/// the errors of which it says so.
pub fn errors_lost_by_keeping(
    topic: &Registration,
    table: &'static str,
    configuration: &str,
    keys: &[&str],
) -> Vec<String> {
    let values = |text: &str| {
        let mut parts = run_of(topic, text).expect(text).parts;
        parts.retain(|(key, _)| keys.contains(&key.as_str()));
        parts
    };
    let mut lost = Vec::new();
    for error in KnownError::all_in(table).filter(|error| !error.run.is_empty()) {
        let name = error.samples().next().expect("a phrase");
        let text = format!("{configuration}\n{name}");
        assert_eq!(values(&text), values(configuration), "{text}");
        if findings(topic, &text)
            .iter()
            .any(|finding| finding.contains("it does not produce the error"))
        {
            lost.push(name);
        // In a row's run, `key=!value` marks a setting on which the error depends.
        } else if keys.iter().any(|key| error.run.contains(&format!("{key}=!"))) {
            assert!(produces(topic, &text, error.event), "no “{}” for {text}", error.event);
        }
    }
    lost
}

/// Whether the run of a paste opens without complaints, and has an event with these words.
pub fn produces(topic: &Registration, text: &str, event: &str) -> bool {
    run_of(topic, text).is_some_and(|run| {
        let (player, complaints) = (topic.entry.open)(&run);
        complaints.is_empty()
            && player
                .all_events()
                .iter()
                .any(|logged| format!("{} {}", logged.head, logged.text).contains(event))
    })
}

/// Every phrase leads to its own row, whose run has the row's event: alone, and with a
/// configuration.
pub fn every_error_is_produced_by_its_run(
    topic: &Registration,
    table: &'static str,
    configuration: &str,
) {
    let mut wrong = Vec::new();
    for error in KnownError::all_in(table) {
        let read = |sample: &str| paste::read(import(topic), sample.as_bytes());
        let is_hidden = |sample: &String| {
            read(sample).findings().first().is_none_or(|first| first.head != error.head)
        };
        wrong.extend(
            error.samples().filter(is_hidden).map(|sample| format!("another row takes “{sample}”")),
        );
        let name = error.samples().next().expect("a phrase");
        let answer = read(&name);
        wrong.extend([super::advice::faults(&answer), super::faults_of_findings(&answer)].concat());
        assert_eq!(error.run.is_empty(), error.event.is_empty(), "{name}");
        assert_eq!(
            run_of(topic, &name).is_none(),
            answer.words().contains(NOT_SIMULATED),
            "{name}"
        );
        for text in [name.clone(), format!("{name}\n{configuration}")] {
            if !error.run.is_empty() && !produces(topic, &text, error.event) {
                wrong.push(format!(
                    "no “{}” in {:?}",
                    error.event,
                    run_of(topic, &text).as_ref().map(link::write)
                ));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
