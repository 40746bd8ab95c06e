//! Compares the assignors and the partitioner with results recorded from Kafka. The `source` field
//! of each file in `tests/truth/` names the program that produced it.
//!
//! A file has *vectors*: histories of one group. Each *step* of a history has the topics, the
//! members with what they own, and the assignment that Kafka has computed. A `Tp` is a topic's
//! partition.

use super::runs;
use kafka::model::assign::{Details, assign_with};
use kafka::model::java::{Uuid, hash_map_order, string_hash};
use kafka::model::murmur2::{murmur2, partition_for_key, to_positive};
use kafka::model::{Assignor, Member, Topic, Tp, assign};
use serde_json::Value;
use testkit::Json;

/// Loads the recording `truth/kafka_<name>.json`.
macro_rules! truth {
    ($name:literal) => {
        serde_json::from_str::<Value>(include_str!(concat!("truth/kafka_", $name, ".json")))
            .expect($name)
    };
}

/// The group in one recorded step: its topics with their ids, and its members.
struct Step {
    topics: Vec<Topic>,
    members: Vec<Member>,
}

impl Step {
    fn new(value: &Value) -> Step {
        let id = |name: &str| {
            let id = value.get("topicIds").and_then(|ids| ids.get(name));
            id.map(|id| Uuid::parse(id.to::<&str>()).expect("an id"))
        };
        let topics = value.object("partitions").iter();
        let topics = topics.map(|(name, partitions)| Topic {
            name: name.clone(),
            partitions: partitions.to::<u32>(),
            id: id(name),
        });
        let mut step = Step { topics: topics.collect(), members: Vec::new() };
        for member in value.list("members") {
            let topics =
                member.list("topics").iter().map(|name| step.topic(name.to::<&str>())).collect();
            let owned = match member.get("owned") {
                Some(owned) => step.partitions(owned),
                None => step.by_topic(&member["target"]),
            };
            step.members.push(Member {
                id: member.text("id").to_string(),
                instance: member.get("instance").map(|instance| instance.to::<&str>().to_string()),
                topics,
                owned,
                generation: member
                    .get("generation")
                    .map_or(-1, |generation| generation.to::<i32>()),
            });
        }
        step
    }

    /// A topic's index, or one that does not exist for an unknown name.
    fn topic(&self, name: &str) -> u16 {
        self.topics
            .iter()
            .position(|topic| topic.name == name)
            .map_or(u16::MAX, |index| index as u16)
    }

    /// Reads a list of partitions such as `[["topic", 0], …]`.
    fn partitions(&self, value: &Value) -> Vec<Tp> {
        let tp = |pair: &Value| Tp { topic: self.topic(pair.text(0)), index: pair.u32(1) };
        value.items().iter().map(tp).collect()
    }

    /// Reads partitions grouped by topic, such as `{"topic": [0, …], …}`.
    fn by_topic(&self, value: &Value) -> Vec<Tp> {
        let all = value.entries().iter().flat_map(|(name, indices)| {
            indices
                .items()
                .iter()
                .map(|index| Tp { topic: self.topic(name), index: index.to::<u32>() })
        });
        all.collect()
    }

    /// Reads the partitions of each member. Members that the record does not name have none.
    fn by_member(&self, value: &Value) -> Vec<Vec<Tp>> {
        let of = |member: &Member| {
            value.get(&member.id).map_or(Vec::new(), |value| self.partitions(value))
        };
        self.members.iter().map(of).collect()
    }

    fn member_ids(&self, indices: &[u32]) -> Vec<&str> {
        indices.iter().map(|&index| self.members[index as usize].id.as_str()).collect()
    }
}

fn sorted(mut partitions: Vec<Tp>) -> Vec<Tp> {
    partitions.sort();
    partitions
}

fn all_sorted(assigned: Vec<Vec<Tp>>) -> Vec<Vec<Tp>> {
    assigned.into_iter().map(sorted).collect()
}

/// The elements of `all` that are not in `others`.
fn without(all: &[Tp], others: &[Tp]) -> Vec<Tp> {
    all.iter().copied().filter(|tp| !others.contains(tp)).collect()
}

fn check_client_step(assignor: Assignor, value: &Value, label: &str) {
    let step = Step::new(value);

    // The assignors depend on the order of the members in Java's hash map.
    let hashes: Vec<u32> = step.members.iter().map(|member| string_hash(&member.id)).collect();
    let order: Vec<&str> = value.list_of::<&str>("hashMapOrder");
    assert_eq!(step.member_ids(&hash_map_order(&hashes)), order, "{label}");

    let assigned = assign(assignor, &step.topics, &step.members);
    assert_eq!(assigned, step.by_member(&value["expected"]), "{label}");

    // A removed member that rejoins still claims its old partitions. Passing the assignor each
    // member's recorded join generation must not change the result.
    let join_generation =
        |member: &Value| Some(member.get("subscriptionGeneration")?.as_i64()? as i32);
    let joined: Option<Vec<i32>> = value.list("members").iter().map(join_generation).collect();
    if let Some(joined) = joined {
        let details = Details { joined: Some(&joined), ..Details::default() };
        assert_eq!(
            assign_with(assignor, &step.topics, &step.members, details),
            assigned,
            "{label}"
        );
    }

    if let Some(revoked) = value.get("revoked") {
        let revoked = all_sorted(step.by_member(revoked));
        let added = all_sorted(step.by_member(&value["added"]));
        for (index, member) in step.members.iter().enumerate() {
            assert_eq!(sorted(without(&member.owned, &assigned[index])), revoked[index]);
            assert_eq!(sorted(without(&assigned[index], &member.owned)), added[index]);
        }
    }
}

/// Checks every recorded step of an assignor that runs in Kafka's clients. Returns the number of
/// steps.
fn check_client_assignor(file: &Value) -> usize {
    let mut steps = 0;
    for vector in file.list("vectors") {
        let assignor = Assignor::by_word(vector.text("assignor")).expect("an assignor");
        for value in vector.list("steps") {
            check_client_step(assignor, value, &format!("{} {}", vector["seed"], value["event"]));
            steps += 1;
        }
    }
    steps
}

#[test]
fn the_range_assignor_agrees_with_kafka() {
    let steps = check_client_assignor(&truth!("client_range"));
    assert_eq!(steps, 34);
    runs::agrees(
        "assignments: the range assignor of Apache Kafka 4.3.1, on the partitions of every member",
        steps,
    );
}

#[test]
fn the_round_robin_assignor_agrees_with_kafka() {
    let steps = check_client_assignor(&truth!("client_roundrobin"));
    assert_eq!(steps, 34);
    runs::agrees(
        "assignments: the round-robin assignor of Apache Kafka 4.3.1, on the partitions of every \
         member",
        steps,
    );
}

fn server_assignor(name: &str) -> Assignor {
    if name == "server-uniform" { Assignor::Uniform } else { Assignor::ServerRange }
}

#[test]
fn the_sticky_assignor_agrees_with_kafka() {
    let steps = check_client_assignor(&truth!("client_sticky"));
    assert_eq!(steps, 163);
    runs::agrees(
        "assignments: the sticky assignor of Apache Kafka 4.3.1, on the partitions of every member",
        steps,
    );
}

#[test]
fn the_cooperative_sticky_assignor_agrees_with_kafka() {
    let steps = check_client_assignor(&truth!("client_cooperative_sticky"));
    assert_eq!(steps, 197);
    runs::agrees(
        "assignments: the cooperative sticky assignor of Apache Kafka 4.3.1, on the partitions of \
         every member",
        steps,
    );
}

/// Checks every recorded step of a broker-side assignor and returns the number of steps. The
/// recording sorts each member's partitions, so their original hash map order is reconstructed from
/// the previous step.
fn check_server_assignor(file: &Value) -> usize {
    let mut steps = 0;
    for vector in file.list("vectors") {
        let assignor = server_assignor(vector.text("assignor"));
        let mut before: Vec<Vec<Tp>> = Vec::new();
        for value in vector.list("steps") {
            let mut step = Step::new(value);
            let label = format!("{} {}", vector["seed"], value["event"]);

            // A returning static member has a new id but inherits its predecessor's partitions, so
            // identify the predecessor by its partitions.
            for member in &mut step.members {
                let owned = sorted(member.owned.clone());
                if let Some(in_order) = before.iter().find(|list| sorted(list.to_vec()) == owned) {
                    member.owned = in_order.clone();
                }
            }

            let expected = step.members.iter().map(|member| {
                value["expected"].get(&member.id).map_or(Vec::new(), |target| step.by_topic(target))
            });
            let expected = expected.collect();
            let assigned = assign(assignor, &step.topics, &step.members);
            assert_eq!(all_sorted(assigned.clone()), all_sorted(expected), "{label}");

            // Passing the recorded order of the topics must not change the result.
            let order: Option<Vec<u16>> = value.get("topicHashSetOrder").map(|order| {
                order.items().iter().map(|name| step.topic(name.to::<&str>())).collect()
            });
            let details = Details { topic_order: order.as_deref(), ..Details::default() };
            assert_eq!(
                assign_with(assignor, &step.topics, &step.members, details),
                assigned,
                "{label}"
            );
            before = assigned;
            steps += 1;
        }
    }
    steps
}

#[test]
fn the_brokers_range_assignor_agrees_with_kafka() {
    let steps = check_server_assignor(&truth!("server_range"));
    assert_eq!(steps, 229);
    runs::agrees(
        "assignments: the broker’s range assignor (KIP-848) of Apache Kafka 4.3.1, on the \
         partitions of every member",
        steps,
    );
}

#[test]
fn the_brokers_uniform_assignor_agrees_with_kafka() {
    let steps = check_server_assignor(&truth!("server_uniform"));
    assert_eq!(steps, 250);
    runs::agrees(
        "assignments: the broker’s uniform assignor (KIP-848) of Apache Kafka 4.3.1, on the \
         partitions of every member",
        steps,
    );
}

#[test]
fn the_partitioner_agrees_with_kafka() {
    let file = truth!("partitioner_murmur2");
    for vector in file.list("vectors") {
        let hex = vector.text("hex").as_bytes();
        let byte = |pair: &[u8]| {
            u8::from_str_radix(std::str::from_utf8(pair).expect("ASCII"), 16).expect("hex")
        };
        let key: Vec<u8> = hex.chunks(2).map(byte).collect();
        if let Some(given) = vector.get("key") {
            assert_eq!(given.to::<&str>().as_bytes(), key);
        }

        assert_eq!(i64::from(murmur2(&key) as i32), vector.i64("murmur2"));
        assert_eq!(to_positive(murmur2(&key)), vector.u32("positive"));
        for (partitions, partition) in vector.object("partition") {
            assert_eq!(
                partition_for_key(&key, partitions.parse().expect("a number")),
                partition.to::<u32>()
            );
        }
    }

    for (key, hash) in truth!("unit_test_facts").object("murmur2 (UtilsTest#testMurmur2)") {
        assert_eq!(i64::from(murmur2(key.as_bytes()) as i32), hash.to::<i64>());
    }
    runs::agrees(
        "keys: the partitioner of Apache Kafka 4.3.1, on their hashes and partitions; records \
         without a key are left out",
        file.list("vectors").len(),
    );
}

/// The cases of Kafka's own unit tests. Those tests pass the previous assignment in maps that keep
/// the order of insertion. So the topics have no ids here, and stay in their order.
#[test]
fn the_assignors_pass_kafkas_unit_tests() {
    let file = truth!("unit_test_facts");
    let mut steps = 0;
    for vector in file.list("vectors") {
        let name = vector.text("assignor");
        let assignor = Assignor::by_word(name).unwrap_or_else(|| server_assignor(name));
        for value in vector.list("steps") {
            let mut step = Step::new(value);
            for topic in &mut step.topics {
                topic.id = None;
            }
            let expected = step.by_member(&value["expected"]);
            let assigned = assign(assignor, &step.topics, &step.members);
            if value.text("compare") == "list" {
                assert_eq!(assigned, expected, "{}", vector["test"]);
            } else {
                assert_eq!(all_sorted(assigned), all_sorted(expected), "{}", vector["test"]);
            }
            steps += 1;
        }
    }
    assert_eq!(steps, 29);
    runs::agrees(
        "assignments: the results that the unit tests of Apache Kafka 4.3.1 expect, on the \
         partitions of every member; the ids of topics are left out",
        steps,
    );
}
