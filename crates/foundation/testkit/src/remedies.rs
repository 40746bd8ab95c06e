//! A remedy gives the user lines of configuration to copy. This compares all such lines with
//! `tests/truth/remedies.json`, the record of trying them with real clients.
//!
//! A topic's `tests/remedy_settings.txt` has the settings that lead to all its remedies. A row such
//! as `client=*&copies=2|3` stands for every combination, and `*` for every choice. Its first
//! setting names the client.

use crate::{Json, agreement, files};
use explainer::{Kind, Registration};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

/// The trial that every snippet needs. `recorders/remedy_trials.py` has the same words.
const ON_TOP: &str = "on top of another value";

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Snippet {
    client: String,
    lines: String,
}

/// Prints every snippet as a line of JSON, for the recorder.
pub fn print_offered(topic: &Registration) {
    for (snippet, remedy) in remedy_snippets(topic) {
        println!(
            "{}",
            json!({ "client": snippet.client, "remedy": remedy, "lines": snippet.lines })
        );
    }
}

pub fn all_offered_lines_have_been_tried(topic: &Registration) {
    let offered: BTreeSet<_> = remedy_snippets(topic).into_keys().collect();
    let faults = faults(&offered, &agreement::vectors(topic, "remedies"));
    let advice =
        "Run the topic's recorder/record_remedies.py, or offer an `Instruction::Manual` instead.";
    assert!(faults.is_empty(), "{}\n{advice}", faults.join("\n"));
}

/// Every snippet, with the shortest name of a remedy that has it.
fn remedy_snippets(topic: &Registration) -> BTreeMap<Snippet, String> {
    let planner = topic.faults.expect("the topic declares its faults");
    let mut names: BTreeMap<Snippet, String> = BTreeMap::new();
    for settings in files::read(topic, "tests/remedy_settings.txt")
        .lines()
        .flat_map(|row| combinations(topic, row))
    {
        let (_, client) = settings[0].split_once('=').expect("a setting has a value");
        let (link, _) =
            link::parse(&format!("#/{}?{}&t=0", topic.entry.meta.slug, settings.join("&")));
        let (run, _) = (topic.entry.open)(&link);
        let Ok(plan) = planner(&*run) else { continue };

        for remedy in plan.guarantees.iter().flat_map(|guarantee| &guarantee.remedies) {
            for lines in remedy.recipe.iter().flat_map(|recipe| recipe.snippets()) {
                let snippet = Snippet { client: client.into(), lines: lines.into() };
                let name = names.entry(snippet).or_insert_with(|| remedy.name.clone());
                if remedy.name.len() < name.len() {
                    name.clone_from(&remedy.name);
                }
            }
        }
    }
    names
}

/// Each combination is a list of `key=value`.
fn combinations(topic: &Registration, row: &str) -> Vec<Vec<String>> {
    let mut all = vec![Vec::new()];
    for part in row.split('&') {
        let (key, values) = part.split_once('=').expect(row);
        let spec = topic.entry.schema.iter().find(|spec| spec.key == key).expect(key);
        let values: Vec<&str> = match (values, &spec.kind) {
            ("*", Kind::Choice(options)) => options.iter().map(|(word, _)| *word).collect(),
            _ => values.split('|').collect(),
        };
        let mut longer = Vec::new();
        for settings in &all {
            for value in &values {
                let mut settings = settings.clone();
                settings.push(format!("{key}={value}"));
                longer.push(settings);
            }
        }
        all = longer;
    }
    all
}

fn faults(offered: &BTreeSet<Snippet>, recorded: &[Value]) -> Vec<String> {
    let mut faults = Vec::new();
    let mut tried = BTreeSet::new();
    for row in recorded {
        let snippet =
            Snippet { client: row.text("client").into(), lines: row.text("lines").into() };
        let trials = row.list("trials");
        if !trials.iter().any(|trial| trial.text("case") == ON_TOP) {
            faults.push(format!("not tried {ON_TOP}: {snippet:?}"));
        }
        for trial in trials.iter().filter(|trial| trial.text("found") != trial.text("expected")) {
            faults.push(format!("failed {trial}: {snippet:?}"));
        }
        tried.insert(snippet);
    }
    faults.extend(
        offered.difference(&tried).map(|snippet| format!("offered, but never tried: {snippet:?}")),
    );
    faults.extend(
        tried
            .difference(offered)
            .map(|snippet| format!("tried, but no longer offered: {snippet:?}")),
    );
    faults
}

#[test]
fn lines_count_as_tried_only_unchanged_with_their_client_and_with_success() {
    let offered = BTreeSet::from([Snippet { client: "java".into(), lines: "acks=all".into() }]);
    let passes = |client: &str, lines: &str, case: &str, found: &str| {
        let trial = json!({ "case": case, "expected": "all", "found": found });
        faults(&offered, &[json!({ "client": client, "lines": lines, "trials": [trial] })])
            .is_empty()
    };
    assert!(passes("java", "acks=all", ON_TOP, "all"));
    assert!(!passes("sarama", "acks=all", ON_TOP, "all"));
    assert!(!passes("java", "acks=-1", ON_TOP, "all"));
    assert!(!passes("java", "acks=all", "alone", "all"));
    assert!(!passes("java", "acks=all", ON_TOP, "1"));
}
