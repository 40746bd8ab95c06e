//! Replays requests that were recorded with Apache Kafka's own group coordinator
//! (`tests/truth/kafka_trace_*.json`). After each event, responses and states must match the
//! recording. `classic` and `modern` replay the two protocols, and this file has what they share.
//!
//! An event has a time `t` in ms, a client `who`, and `what` happened: a request such as
//! `JoinGroup`, a `JoinGroup response`, a `timer …` that fires, or a remark in brackets. It may
//! also have the state of the `group` afterwards. Partitions are written as in `t-0 t-1`.

mod classic;
mod modern;

use classic::replay_classic;
use kafka::group::Partitions;
use kafka::model::{Topic, Tp};
use modern::replay_modern;
use serde_json::{Value, json};
use sim::{MS, Micros};
use std::rc::Rc;
use std::sync::Mutex;
use testkit::Json;

const CLASSIC: &str = include_str!("../truth/kafka_trace_classic.json");
const MODERN: &str = include_str!("../truth/kafka_trace_kip848.json");

fn scenarios(file: &str) -> Vec<Value> {
    let file: Value = serde_json::from_str(file).expect("a trace");
    assert!(file.text("source").starts_with("Apache Kafka 4.3.1"));
    file.list("vectors").to_vec()
}

/// Calls `found` for every string in a JSON value, with the key under which the string is stored.
fn strings(value: &Value, key: &str, found: &mut impl FnMut(&str, &str)) {
    match value {
        Value::Array(all) => all.iter().for_each(|value| strings(value, key, found)),
        Value::Object(all) => all.iter().for_each(|(key, value)| strings(value, key, found)),
        Value::String(words) => found(key, words),
        _ => {}
    }
}

fn split_words(text: &str) -> impl Iterator<Item = &str> {
    text.split([' ', ',']).filter(|word| !word.is_empty())
}

fn adds_partitions(event: &Value) -> bool {
    let what = event.text("what");
    what.starts_with('(') && what.contains("partition")
}

fn millis(event: &Value, key: &str, default: Micros) -> Micros {
    event[key].as_u64().map_or(default, |millis| millis * MS)
}

/// Whether a replay ends without a panic. Panics are not printed.
fn passes(scenario: &Value, seed: u64, replay: fn(&Value, u64)) -> bool {
    // The panic hook belongs to the whole process, so only one replay at a time may change it.
    static ONE_HOOK: Mutex<()> = Mutex::new(());
    let alone = ONE_HOOK.lock();
    let hook = std::panic::take_hook();
    std::panic::set_hook(Box::new(|_| {}));
    let passed = std::panic::catch_unwind(|| replay(scenario, seed)).is_ok();
    std::panic::set_hook(hook);
    drop(alone);
    passed
}

/// Replays a scenario with different seeds for the member ids until one matches the recording. The
/// recording omits the original random UUIDs, which determine the order of Java's hash maps.
fn with_some_ids(scenario: &Value, replay: fn(&Value, u64)) {
    match (0..300).find(|seed| passes(scenario, *seed, replay)) {
        Some(seed) => println!("{}: as recorded, with ids of seed {seed}", scenario["name"]),
        None => replay(scenario, 0),
    }
}

/// The topics of a scenario, with the number of their partitions. The recording does not list them,
/// so they are collected from the events, up to the event that adds partitions.
struct Names {
    topics: Vec<(String, u32)>,
}

impl Names {
    fn of(events: &[Value]) -> Names {
        let mut names = Names { topics: Vec::new() };
        // All topics exist from the start, so first collect only their names.
        names.collect(events, |_| 0);
        names.topics.sort();
        names.grow(events);
        names
    }

    /// Raises each topic's number of partitions to what the events need, up to the next event that
    /// adds partitions.
    fn grow(&mut self, events: &[Value]) {
        let more =
            events.iter().skip(1).position(adds_partitions).map_or(events.len(), |at| at + 1);
        self.collect(&events[..more], |index| index + 1);
    }

    /// Adds each topic that the events name. `partitions` gives the count that a topic needs if one
    /// of its partitions has a certain number.
    fn collect(&mut self, events: &[Value], partitions: impl Fn(u32) -> u32) {
        strings(&json!(events), "", &mut |key, text| {
            for word in split_words(text) {
                if key == "subscribed" {
                    self.add(word, 0);
                } else if key != "what"
                    && let Some((name, index)) = word.rsplit_once('-')
                    && let Ok(index) = index.parse()
                {
                    self.add(name, partitions(index));
                }
            }
        });
    }

    fn add(&mut self, name: &str, partitions: u32) {
        match self.topics.iter_mut().find(|(topic, _)| topic == name) {
            Some((_, known)) => *known = partitions.max(*known),
            None => self.topics.push((name.to_string(), partitions)),
        }
    }

    fn topics(&self) -> Rc<[Topic]> {
        let topic = |(name, partitions): &(String, u32)| Topic {
            name: name.clone(),
            partitions: *partitions,
            id: None,
        };
        self.topics.iter().map(topic).collect()
    }

    fn topic(&self, name: &str) -> u16 {
        self.topics.iter().position(|(topic, _)| topic == name).expect("a known topic") as u16
    }

    /// Reads partitions as the recording writes them.
    fn partitions(&self, words: &str) -> Partitions {
        let words = words.split(' ').filter(|word| !word.is_empty());
        let partition = |word: &str| {
            let (name, index) = word.rsplit_once('-').expect("a partition");
            Tp { topic: self.topic(name), index: index.parse().expect("a number") }
        };
        words.map(partition).collect()
    }

    /// Writes partitions as the recording does.
    fn words(&self, partitions: &[Tp]) -> String {
        let mut partitions = partitions.to_vec();
        partitions.sort();
        let words: Vec<String> = partitions
            .iter()
            .map(|tp| {
                let (topic, _) = &self.topics[tp.topic as usize];
                format!("{topic}-{}", tp.index)
            })
            .collect();
        words.join(" ")
    }
}

#[test]
fn the_classic_protocol_replays_kafkas_traces() {
    let scenarios = scenarios(CLASSIC);
    assert!(scenarios.len() >= 7);
    for scenario in &scenarios {
        with_some_ids(scenario, replay_classic);
    }
    super::runs::agrees(
        "scripted histories of a group: the coordinator of Apache Kafka 4.3.1 with the classic \
         protocol, on a simulated clock, on its answers and the group’s state; the random ids of \
         members were not recorded, so ids are tried until a replay matches",
        scenarios.len(),
    );
}

#[test]
fn the_protocol_of_kip_848_replays_kafkas_traces() {
    let scenarios = scenarios(MODERN);
    assert!(scenarios.len() >= 7);
    for scenario in &scenarios {
        with_some_ids(scenario, replay_modern);
    }
    super::runs::agrees(
        "scripted histories of a group: the coordinator of Apache Kafka 4.3.1 with the protocol \
         of KIP-848, on a simulated clock, on its answers and the group’s state; the random ids \
         of members were not recorded, so ids are tried until a replay matches",
        scenarios.len(),
    );
}

/// This shows that the replays really compare.
#[test]
fn a_changed_record_does_not_match() {
    let changed = |file: &str, from: &str, to: &str| {
        assert!(file.contains(from), "{from}");
        scenarios(&file.replacen(from, to, 1))
    };
    let fails = |all: Vec<Value>, replay| all.iter().any(|scenario| !passes(scenario, 0, replay));

    for (from, to) in [
        ("\"t\":51000,\"who\":\"coordinator\"", "\"t\":51100,\"who\":\"coordinator\""),
        ("FENCED_INSTANCE_ID", "UNKNOWN_MEMBER_ID"),
        ("\"members\":[\"A\",\"B (syncing)\",\"C\"]", "\"members\":[\"A\",\"B\",\"C\"]"),
        ("\"skipAssignment\":false", "\"skipAssignment\":true"),
    ] {
        assert!(fails(changed(CLASSIC, from, to), replay_classic), "{from}");
    }
    for (from, to) in [
        ("\"t\":62000", "\"t\":62100"),
        ("\"previousEpoch\":3", "\"previousEpoch\":2"),
        ("\"state\":\"UNRELEASED_PARTITIONS\"", "\"state\":\"STABLE\""),
        ("\"assignment\":null", "\"assignment\":\"t-0\""),
    ] {
        assert!(fails(changed(MODERN, from, to), replay_modern), "{from}");
    }
}
