//! Tests of pasted consumer groups: the output of Kafka's tools from 0.9 to 4.3, whole and damaged.
//! This file has the helpers of all of them, and the tests of how tables add up to one group.

mod changed;
mod formats;
mod moments;
mod print;
mod random_groups;
mod whatif;

use draw::scene::{Shape, text_width};
use explainer::{Imported, OwnData, Session, SettingSpec, SettingsSchema, Verdict, View};
use kafka::import::{
    self, Data, Described, DescribedMember, DescribedPartition, GroupState, IMPORTS,
};
use kafka::settings::Setting;
use kafka::{Holder, Phase, Settings};
use link::{Complaint, Link};
use parsers::paste::Paste;
use proptest::prelude::*;
use std::rc::Rc;

/// What the import has made of a paste.
struct Read {
    found: Imported,
    /// The whole report, as the user reads it.
    report: String,
    /// The message that is shown instead, if the paste is refused.
    refusal: Option<String>,
    /// The first lines that could not be read: each one's number, and the reason.
    bad: Vec<(u64, String)>,
    /// The number of further such lines.
    more: u64,
}

fn spec_of(setting: Setting) -> &'static SettingSpec {
    kafka::Settings::SCHEMA.iter().find(|spec| spec.is(setting)).unwrap()
}

/// Imports a paste that arrives in pieces, as a file does.
fn read_in(pieces: &[&[u8]]) -> Read {
    let mut reader = Paste::of(&IMPORTS[0]);
    for piece in pieces {
        reader.push(piece);
    }
    let answer = reader.finish();
    let report = answer.words();
    let rejected = answer.text.rejected();
    let bad = rejected.lines.into_iter().map(|(line, why)| (line.into(), why)).collect();
    let refusal = answer.result.as_ref().err().cloned();
    Read { found: answer.result.unwrap_or_default(), report, refusal, bad, more: rejected.more }
}

fn read(text: &str) -> Read {
    read_in(&[text.as_bytes()])
}

fn bad_lines(imported: &Read) -> Vec<u64> {
    imported.bad.iter().map(|(line, _)| *line).collect()
}

/// The value that the import gives to a setting.
fn setting_value<'a>(imported: &'a Read, wanted: &str) -> Option<&'a str> {
    imported.found.set.iter().find(|(key, _)| *key == wanted).map(|(_, value)| &**value)
}

fn group_of(imported: Read) -> Rc<Described> {
    let mut data = Data::default();
    import::adopt(&mut data, imported.found.data.expect("a group"));
    data.group.expect("a group")
}

/// Reads a pasted group, and fails if there is a complaint about any line.
fn group(text: &str) -> Rc<Described> {
    let imported = read(text);
    assert!(imported.bad.is_empty(), "{:?}", imported.bad);
    group_of(imported)
}

/// The member id of a partition's owner.
fn owner<'a>(group: &'a Described, name: &str, number: usize) -> Option<&'a str> {
    let topic = group.topics.iter().find(|topic| topic.name == name).expect("a topic");
    topic.partitions[number].owner.map(|owner| &*group.members[owner].id)
}

// The member ids of two consumers, whose client ids are `orders-1` and `orders-2`.
const A: &str = "orders-1-3f2b8a4e-6c1d-4e7a-9b05-d2c4f6a81e37";
const B: &str = "orders-2-91c7d05e-2f48-4b3a-8d66-0a5e3b7f19c2";

/// Prints the table with offsets, but with single spaces between columns, as after a tool that
/// removes padding. A row has a topic, a partition, the committed offset, the end, and the owner.
fn offsets(rows: &[(&str, u32, &str, &str, &str)]) -> String {
    let mut out =
        "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n"
            .to_string();
    for (topic, number, at, end, owner) in rows {
        let client = owner.get(..8).unwrap_or("-");
        let host = if *owner == "-" { "-" } else { "/10.0.0.1" };
        out += &format!("shop {topic} {number} {at} {end} - {owner} {host} {client}\n");
    }
    out
}

#[test]
fn the_first_of_several_groups_counts() {
    let mut text = offsets(&[("orders", 0, "5", "9", A), ("orders", 1, "5", "5", "-")]);
    text += "\nConsumer group 'batch' has no active members.\n";
    text += &offsets(&[("audit", 0, "1", "2", "-")]).replace("shop", "batch");
    text += &offsets(&[("audit", 0, "1", "2", B)]).replace("shop", "at");

    let imported = read(&text);
    assert!(imported.bad.is_empty(), "{:?}", imported.bad);
    assert!(imported.report.contains("leaves out 2 other groups"), "{}", imported.report);
    let group = group_of(imported);
    assert_eq!(
        (&*group.group, group.topics.len(), group.members.len(), group.state),
        ("shop", 1, 1, None)
    );
}

#[test]
fn a_bad_row_has_its_own_message() {
    let header = offsets(&[]);
    assert!(read(&header).refusal.is_some_and(|text| text.contains("header")));
    let bad = read(&offsets(&[("orders", 0, "5", "9", A), ("orders", 1, "5", "9x", A)]));
    assert!(bad.bad[0].1.contains("“9x” stands where a number belongs"), "{:?}", bad.bad);
}

/// Pods of one deployment often have the same client id, so the page names them by their hosts.
/// Links have no hosts.
#[test]
fn members_of_one_client_id_have_names_of_their_own() {
    let mut group = Described::clone(&group(&offsets(&[
        ("orders", 0, "5", "9", A),
        ("orders", 1, "5", "9", B),
    ])));
    for (member, host) in group.members.iter_mut().zip(["/10.1.0.11", "/10.1.0.12"]) {
        member.client = "consumer-billing-1".into();
        member.host = host.into();
    }
    assert_eq!(group.names(), ["10.1.0.11", "10.1.0.12"]);

    let (parts, _) = Data { group: Some(group.into()) }.to_link();
    let (_, encoded) = &parts[0];
    assert!(!encoded.contains("10.1.0"), "{encoded}");
}

#[test]
fn a_group_without_members_is_recognised_with_or_without_the_message() {
    for note in ["Consumer group 'shop' has no active members.\n", ""] {
        let imported = read(&format!("\n{note}\n{}", offsets(&[("orders", 0, "5", "9", "-")])));
        let first = "1. Fault: The group has no members to read “orders”. The lag there is 4.";
        assert!(imported.report.contains(first), "{}", imported.report);
        let group = group_of(imported);
        assert_eq!((group.state, group.members.len()), (Some(GroupState::Empty), 0));
        assert!(Data { group: Some(group) }.replaces(spec_of(Setting::Consumers)));
    }
}

#[test]
fn a_group_in_a_rebalance_is_recognised_by_the_warning() {
    let imported = read(&format!(
        "Warning: Consumer group 'shop' is rebalancing.\n{}",
        offsets(&[("orders", 0, "5", "9", A)])
    ));
    assert!(imported.report.contains("1. Fault: The group is rebalancing"), "{}", imported.report);

    // During a rebalance, Kafka may list no consumers although the group has members.
    let moving = format!(
        "Warning: Consumer group 'shop' is rebalancing.\n{}",
        offsets(&[("orders", 0, "5", "9", "-")])
    );
    let imported = read(&moving);
    assert!(imported.report.contains("print it again when it is stable"), "{}", imported.report);
    assert_eq!(group_of(imported).state, Some(GroupState::PreparingRebalance));
}

#[test]
fn topics_without_a_group_leave_the_number_of_consumers_to_the_setting() {
    let imported = read(
        "Topic:orders\tPartitionCount:3\tReplicationFactor:1\tConfigs:\n\
         Topic: __consumer_offsets\tPartitionCount: 50\n",
    );
    assert!(imported.report.contains("2 topics, and no consumer group."));
    let group = group_of(imported);
    assert_eq!((group.partition_count(), group.state), (3, None));
    assert!(!Data { group: Some(group) }.replaces(spec_of(Setting::Consumers)));
}

#[test]
fn topics_that_the_group_does_not_read_are_left_out() {
    let text = format!(
        "{}Topic: orders\tPartitionCount: 3\tReplicationFactor: 2\tConfigs: \n\
         \tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: 1\n\
         \tTopic: orders\tPartition: 1\tLeader: none\tReplicas: 2,1\tIsr: \n\
         \tTopic: orders\tPartition: 1\tLeader: 1\tReplicas: 1,2\tIsr: 1,2\n\
         \tTopic: audit\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n\
         \tTopic: audit\tPartition: 1\tLeader: 9\tReplicas: 1\tIsr: 1\n",
        offsets(&[("orders", 0, "5", "9", A)])
    );

    let imported = read(&text);
    assert_eq!(bad_lines(&imported), [8]);
    assert!(
        imported
            .report
            .contains("1. Fault: Partition 0 of “orders” has replicas that are out of sync"),
        "{}",
        imported.report
    );
    assert!(imported.report.contains("leaves out 1 other topic"), "{}", imported.report);

    let group = group_of(imported);
    let partitions = &group.topics[0].partitions;
    assert_eq!((group.topics.len(), partitions.len()), (1, 3));
    assert_eq!((partitions[0].leader, &*partitions[0].isr), (Some(1), &[1][..]));
    assert_eq!(
        (partitions[1].leader, &*partitions[1].replicas, &*partitions[1].isr),
        (None, &[2, 1][..], &[][..])
    );
    assert!(partitions[2].replicas.is_empty());
}

#[test]
fn the_listing_with_offsets_wins_over_that_of_members() {
    let members = format!(
        "GROUP CONSUMER-ID HOST CLIENT-ID #PARTITIONS ASSIGNMENT\n\
         shop {B} /10.0.0.1 orders-2 2 orders(0,1)\nshop {A} /10.0.0.1 orders-1 0 -\n"
    );
    let table = offsets(&[("orders", 0, "5", "9", A), ("orders", 0, "6", "9", B)]);
    for text in [format!("{members}{table}"), format!("{table}{members}")] {
        let imported = read(&text);
        assert!(
            imported.report.contains("another consumer for 1 partition"),
            "{}",
            imported.report
        );
        assert!(
            imported.report.contains("The consumer of partition 0 of “orders” has changed"),
            "{}",
            imported.report
        );
        let group = group_of(imported);
        assert_eq!((owner(&group, "orders", 0), owner(&group, "orders", 1)), (Some(A), Some(B)));
        assert_eq!(group.topics[0].partitions[0].committed, Some(5));
    }
}

#[test]
fn kafka_3_8_prints_no_topics_but_a_single_one_can_be_guessed() {
    let members = format!(
        "GROUP CONSUMER-ID HOST CLIENT-ID #PARTITIONS ASSIGNMENT\n\
         shop {A} /10.0.0.1 orders-1 3 (0,1,2)\nshop {B} /10.0.0.2 orders-2 1 (3)\n"
    );
    let group = group(&format!("{members}Topic: orders\tPartitionCount: 4\n"));
    assert_eq!((owner(&group, "orders", 2), owner(&group, "orders", 3)), (Some(A), Some(B)));

    let imported = read(&format!(
        "{members}Topic: orders\tPartitionCount: 4\nTopic: audit\tPartitionCount: 4\n"
    ));
    assert!(imported.report.contains("listing of members has no topics"), "{}", imported.report);
    assert!(imported.report.contains("who reads which partition"), "{}", imported.report);

    let imported = read(&members);
    assert!(imported.found.data.is_none() && imported.report.contains("has no offsets"));
}

#[test]
fn protocol_and_assignor_follow_from_member_ids_and_state() {
    let state = |strategy: &str| {
        format!(
            "GROUP COORDINATOR (ID) ASSIGNMENT-STRATEGY STATE #MEMBERS\n\
             shop k:9 (1) {strategy} Stable 2\n"
        )
    };
    let classic = offsets(&[("orders", 0, "5", "9", A)]);
    let modern = classic.replace(A, "v1Kd0mB2nQ0u4s1aVb7c8w");
    for (text, assignor) in [
        (format!("{classic}{}", state("range")), Some("range")),
        (format!("{classic}{}", state("cooperative-sticky")), Some("cooperative-sticky")),
        (format!("{modern}{}", state("range")), Some("server-range")),
        (format!("{classic}{}", state("uniform")), Some("uniform")),
        (format!("{classic}{}", state("stream")), Some("cooperative-sticky")),
        (format!("{classic}{}", state("com.acme.Own")), Some("range")),
        (modern.clone(), Some("uniform")),
        (classic.clone(), None),
    ] {
        let imported = read(&text);
        assert!(imported.bad.is_empty(), "{:?}", imported.bad);
        assert_eq!(setting_value(&imported, "assignor"), assignor, "{text}");

        let is_known = assignor.is_some()
            && !text.contains("stream")
            && !text.contains("acme")
            && text != modern;
        assert_eq!(imported.report.contains("the assignor"), !is_known, "{}", imported.report);
        assert_eq!(
            imported.report.contains("1 of 2 consumers"),
            text.contains("Stable"),
            "{}",
            imported.report
        );
    }

    // In the classic protocol, a static member's member id contains its instance id.
    let imported = read(&classic.replace("orders-1-", "node-7-"));
    assert_eq!(setting_value(&imported, "static"), Some("on"));
    assert_eq!(group_of(imported).members[0].instance.as_deref(), Some("node-7"));
}

#[test]
fn members_that_share_no_topic_may_subscribe_to_different_ones() {
    let rows = |second: u32| {
        let mut rows = vec![("orders", 0, "1", "1", A)];
        rows.extend((0..second).map(|i| ("audit", i, "1", "1", B)));
        offsets(&rows)
    };
    // With one partition each, both members may subscribe to both topics. A split of one to three
    // rules that out, because any assignor would have balanced the partitions.
    let topics = |text: &str| {
        group(text).members.iter().map(|member| member.topics.clone()).collect::<Vec<_>>()
    };
    assert_eq!(topics(&rows(1)), [[0, 1], [0, 1]]);
    assert_eq!(topics(&rows(3)), [[0], [1]]);
}

/// The whole group as sorted text, so that the order of the paste does not matter.
fn canonical(group: &Described) -> Vec<String> {
    let name = |owner: Option<usize>| owner.map(|owner| group.members[owner].id.clone());
    let describe_partition = |(topic, number, partition): (&str, usize, &DescribedPartition)| {
        let DescribedPartition { committed, end, leader, replicas, isr, .. } = partition;
        let owner = name(partition.owner);
        format!("{topic}-{number} {committed:?} {end:?} {owner:?} {leader:?} {replicas:?} {isr:?}")
    };
    let describe_member = |member: &DescribedMember| {
        let DescribedMember { id, instance, client, host, epoch, .. } = member;
        format!("{id} {instance:?} {client} {host} {epoch:?}")
    };

    let mut lines: Vec<String> = print::all(group).map(describe_partition).collect();
    lines.extend(group.members.iter().map(describe_member));
    let Described { group, strategy, coordinator, state, epoch, .. } = group;
    lines.push(format!("{group} {strategy:?} {coordinator:?} {state:?} {epoch:?}"));
    lines.sort();
    lines
}
