//! Replays a recording of the protocol of KIP-848, in which members send only heartbeats and
//! commits, against our coordinator. The parent module describes the events.

use super::{Names, adds_partitions, millis, split_words};
use kafka::group::*;
use kafka::model::Assignor;
use serde_json::{Value, json};
use sim::{MS, Micros, SECOND, random};
use std::rc::Rc;
use testkit::Json;

/// Every request is answered at once, so one token serves for all.
const TOKEN: Token = 7;

/// Translates between the recording's names of members and their ids. With seed 0 they are the
/// same. Other seeds put 32 random digits and a hyphen before each name, which changes their order.
struct Ids {
    seed: u64,
}

impl Ids {
    fn id(&self, name: &str) -> Id {
        let mut chance = random::stream(self.seed, name);
        let high = chance.next_u64();
        let low = chance.next_u64();
        if self.seed == 0 { name.into() } else { format!("{high:016x}{low:016x}-{name}").into() }
    }

    fn name<'a>(&self, id: &'a str) -> &'a str {
        if self.seed == 0 { id } else { &id[33..] }
    }
}

/// The group's state, as the recording writes it.
fn modern_state(group: &Modern, names: &Names, ids: &Ids) -> Value {
    let state = match group.state() {
        ModernState::Empty => "EMPTY",
        ModernState::Assigning => "ASSIGNING",
        ModernState::Reconciling => "RECONCILING",
        ModernState::Stable => "STABLE",
        ModernState::Dead => "DEAD",
    };

    let mut members = serde_json::Map::new();
    for view in group.members() {
        let state = match view.state {
            MemberState::Stable => "STABLE",
            MemberState::UnrevokedPartitions => "UNREVOKED_PARTITIONS",
            MemberState::UnreleasedPartitions => "UNRELEASED_PARTITIONS",
        };
        let mut member = json!({
            "state": state,
            "epoch": view.epoch,
            "previousEpoch": view.previous_epoch,
            "assigned": names.words(view.assigned),
            "target": names.words(view.target),
        });
        if !view.pending_revocation.is_empty() {
            member["pendingRevocation"] = json!(names.words(view.pending_revocation));
        }
        members.insert(ids.name(view.member).to_string(), member);
    }
    json!({
        "state": state,
        "groupEpoch": group.epoch(),
        "assignmentEpoch": group.assignment_epoch(),
        "members": members,
    })
}

fn modern_request(event: &Value, names: &Names, ids: &Ids) -> Request {
    let id = |key: &str| event[key].as_str().map(Id::from);
    let member = ids.id(event.text("who"));
    let epoch = event.i32("memberEpoch");
    if event["what"] == "OffsetCommit" {
        let partitions = names.partitions(event["partitions"].as_str().unwrap_or_default());
        return Request::OffsetCommit(OffsetCommit {
            member,
            instance: id("instance"),
            generation: epoch,
            partitions,
        });
    }

    let is_joining = epoch == 0;
    let timeout = is_joining.then(|| millis(event, "rebalanceTimeoutMs", 300 * SECOND));
    let topics = event["subscribed"].as_str().map(split_words);
    Request::ConsumerGroupHeartbeat(ConsumerGroupHeartbeat {
        member,
        client: id("who").expect("a name"),
        instance: id("instance"),
        epoch,
        rebalance_timeout: timeout,
        subscribed: topics.map(|topics| topics.map(|name| names.topic(name)).collect()),
        owned: event["owned"].as_str().map(|partitions| names.partitions(partitions)),
        assignor: id("assignor").or_else(|| id("serverAssignor")),
    })
}

/// Our response to a request, as the recording writes it.
fn modern_response(answers: &[Answer], names: &Names, label: &str) -> Value {
    match answers {
        [(TOKEN, Response::ConsumerGroupHeartbeat(answer))] if answer.error == Error::None => {
            json!({
                "error": "NONE",
                "memberEpoch": answer.epoch,
                "heartbeatIntervalMs": answer.heartbeat_interval / MS,
                "assignment": answer.assignment.as_ref().map(|partitions| names.words(partitions)),
            })
        }
        [(TOKEN, Response::ConsumerGroupHeartbeat(answer))] => {
            json!({"error": answer.error.name()})
        }
        [(TOKEN, Response::OffsetCommit(error))] => json!({"error": error.name()}),
        other => panic!("{label}: {other:?}"),
    }
}

/// Panics at the first difference from the recording. `seed` decides the member ids.
pub fn replay_modern(scenario: &Value, seed: u64) {
    let name = scenario.text("name");
    let events = scenario.list("events");
    let ids = Ids { seed };
    let mut names = Names::of(events);
    let mut config = Config::default();
    if name.starts_with("range") {
        config.consumer_assignors = vec![Assignor::ServerRange];
    }
    let mut group = Modern::new(Rc::new(config), names.topics());

    for (at, event) in events.iter().enumerate() {
        let t: Micros = event.u64("t") * MS;
        let what = event.text("what");
        let label = format!("{name} at {}: {} {what}", event["t"], event["who"]);

        // Timers for which the recording has no event must not change anything.
        while group.due().is_some_and(|due| due < t) {
            let state = modern_state(&group, &names, &ids);
            let fired = group.fire(t);
            assert_eq!(
                modern_state(&group, &names, &ids),
                state,
                "{label}: not recorded: {fired:?}"
            );
        }

        if let Some(key) = what.strip_prefix("timer ") {
            let fired = group.fire(t).unwrap_or_else(|| panic!("{label}: no timer is due"));
            let ours = match &fired.timer {
                Timer::Session(id) => format!("session-timeout-g-{}", ids.name(id)),
                Timer::Rebalance(id) => format!("rebalance-timeout-g-{}", ids.name(id)),
                other => format!("{other:?}"),
            };
            assert_eq!((fired.at, ours.as_str()), (t, key), "{label}");
        } else if what.starts_with('(') {
            if adds_partitions(event) {
                names.grow(&events[at..]);
                group.set_topics(names.topics());
            }
        } else {
            let answers = group.handle(t, TOKEN, modern_request(event, &names, &ids));
            let ours = modern_response(&answers, &names, &label);
            for (key, value) in event.object("response") {
                assert_eq!(ours[key], *value, "{label}: {key}");
            }
            assert_eq!(ours["error"], event["response"]["error"], "{label}");
        }

        if !event["group"].is_null() {
            assert_eq!(modern_state(&group, &names, &ids), event["group"], "{label}");
        }
    }
}
