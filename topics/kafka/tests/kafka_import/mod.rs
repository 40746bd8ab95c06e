//! Tests of pasted consumer groups: the output of Kafka's tools from 0.9 to 4.3, whole and damaged.

mod changed;
mod formats;
mod moments;
mod print;
mod whatif;

use crate::import::{
    self, Data, Described, DescribedMember, DescribedPartition, DescribedTopic, GroupState, IMPORTS,
};
use crate::settings::Setting;
use crate::{Holder, Phase, Settings};
use draw::scene::{Shape, text_width};
use explainer::{Imported, OwnData, Session, SettingSpec, SettingsSchema, Verdict, View};
use link::{Complaint, Link};
use parsers::paste::Paste;
use print::Kafka;
use proptest::prelude::*;
use std::rc::Rc;

struct Read {
    found: Imported,
    words: String,
    instead: Option<String>,
    bad: Vec<(u64, String)>,
    more: u64,
}

fn knob(setting: Setting) -> &'static SettingSpec {
    crate::Settings::SCHEMA.iter().find(|knob| knob.is(setting)).unwrap()
}

fn read_in(pieces: &[&[u8]]) -> Read {
    let mut reader = Paste::of(&IMPORTS[0]);
    pieces.iter().for_each(|piece| reader.push(piece));
    let answer = reader.finish();
    let words = answer.words();
    let rejected = answer.text.rejected();
    let bad = rejected.lines.into_iter().map(|(line, why)| (line.into(), why)).collect();
    let instead = answer.result.as_ref().err().cloned();
    Read { found: answer.result.unwrap_or_default(), words, instead, bad, more: rejected.more }
}

fn read(text: &str) -> Read {
    read_in(&[text.as_bytes()])
}

fn lines(imported: &Read) -> Vec<u64> {
    imported.bad.iter().map(|(line, _)| *line).collect()
}

fn set<'a>(imported: &'a Read, key: &str) -> Option<&'a str> {
    imported.found.set.iter().find(|(one, _)| *one == key).map(|(_, value)| &**value)
}

fn group_of(imported: Read) -> Rc<Described> {
    let mut data = Data::default();
    import::adopt(&mut data, imported.found.data.expect("a group"));
    data.group.expect("a group")
}

/// The part of a group that a link carries: everything but the hosts.
fn without_hosts(data: &Data) -> Data {
    let mut data = data.clone();
    if let Some(group) = &mut data.group {
        Rc::make_mut(group).members.iter_mut().for_each(|member| member.host.clear());
    }
    data
}

/// Reads a pasted group, and fails if there is a complaint about any line.
fn group(text: &str) -> Rc<Described> {
    let imported = read(text);
    assert!(imported.bad.is_empty(), "{:?}", imported.bad);
    group_of(imported)
}

fn owner<'a>(group: &'a Described, topic: &str, number: usize) -> Option<&'a str> {
    let topic = group.topics.iter().find(|one| one.name == topic).expect("a topic");
    topic.partitions[number].owner.map(|owner| &*group.members[owner].id)
}

const A: &str = "orders-1-3f2b8a4e-6c1d-4e7a-9b05-d2c4f6a81e37";
const B: &str = "orders-2-91c7d05e-2f48-4b3a-8d66-0a5e3b7f19c2";

/// Prints the table with offsets, but with single spaces between columns, as after a tool that
/// removes padding.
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
    assert!(imported.words.contains("leaves out 2 other groups"), "{}", imported.words);
    let group = group_of(imported);
    assert_eq!(
        (&*group.group, group.topics.len(), group.members.len(), group.state),
        ("shop", 1, 1, None)
    );
}

#[test]
fn a_bad_row_has_its_own_message() {
    let header = offsets(&[]);
    assert!(read(&header).instead.is_some_and(|text| text.contains("header")));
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
    assert!(!parts[0].1.contains("10.1.0"), "{}", parts[0].1);
}

#[test]
fn groups_without_members_and_groups_in_a_rebalance() {
    for note in ["Consumer group 'shop' has no active members.\n", ""] {
        let imported = read(&format!("\n{note}\n{}", offsets(&[("orders", 0, "5", "9", "-")])));
        let first = "1. Fault: The group has no members to read “orders”. The lag there is 4.";
        assert!(imported.words.contains(first), "{}", imported.words);
        let group = group_of(imported);
        assert_eq!((group.state, group.members.len()), (Some(GroupState::Empty), 0));
        assert!(Data { group: Some(group) }.replaces(knob(Setting::Consumers)));
    }
    let imported = read(&format!(
        "Warning: Consumer group 'shop' is rebalancing.\n{}",
        offsets(&[("orders", 0, "5", "9", A)])
    ));
    assert!(imported.words.contains("1. Fault: The group is rebalancing"), "{}", imported.words);
    // During a rebalance, Kafka may list no consumers although the group has members.
    let moving = format!(
        "Warning: Consumer group 'shop' is rebalancing.\n{}",
        offsets(&[("orders", 0, "5", "9", "-")])
    );
    let imported = read(&moving);
    assert!(imported.words.contains("print it again when it is stable"), "{}", imported.words);
    assert_eq!(group_of(imported).state, Some(GroupState::PreparingRebalance));
    // If the paste has topics but no group, the setting “consumers” decides how many consumers
    // there are.
    let imported = read(
        "Topic:orders\tPartitionCount:3\tReplicationFactor:1\tConfigs:\n\
         Topic: __consumer_offsets\tPartitionCount: 50\n",
    );
    assert!(imported.words.contains("2 topics, and no consumer group."));
    let group = group_of(imported);
    assert_eq!((group.partition_count(), group.state), (3, None));
    assert!(!Data { group: Some(group) }.replaces(knob(Setting::Consumers)));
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
    assert_eq!(lines(&imported), [8]);
    assert!(
        imported
            .words
            .contains("1. Fault: Partition 0 of “orders” has replicas that are out of sync"),
        "{}",
        imported.words
    );
    assert!(imported.words.contains("leaves out 1 other topic"), "{}", imported.words);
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
        assert!(imported.words.contains("another consumer for 1 partition"), "{}", imported.words);
        assert!(
            imported.words.contains("The consumer of partition 0 of “orders” has changed"),
            "{}",
            imported.words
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
    assert!(imported.words.contains("listing of members has no topics"), "{}", imported.words);
    assert!(imported.words.contains("who reads which partition"), "{}", imported.words);
    let imported = read(&members);
    assert!(imported.found.data.is_none() && imported.words.contains("has no offsets"));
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
        assert_eq!(set(&imported, "assignor"), assignor, "{text}");
        let is_known = assignor.is_some()
            && !text.contains("stream")
            && !text.contains("acme")
            && text != modern;
        assert_eq!(imported.words.contains("the assignor"), !is_known, "{}", imported.words);
        assert_eq!(
            imported.words.contains("1 of 2 consumers"),
            text.contains("Stable"),
            "{}",
            imported.words
        );
    }
    // In the classic protocol, a static member's member id contains its instance id.
    let imported = read(&classic.replace("orders-1-", "node-7-"));
    assert_eq!(set(&imported, "static"), Some("on"));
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
    let topics =
        |text: &str| group(text).members.iter().map(|one| one.topics.clone()).collect::<Vec<_>>();
    assert_eq!(topics(&rows(1)), [[0, 1], [0, 1]]);
    assert_eq!(topics(&rows(3)), [[0], [1]]);
}

/// The whole group as sorted text, so that the order of the paste does not matter.
fn canonical(group: &Described) -> Vec<String> {
    let name = |owner: Option<usize>| owner.map(|owner| group.members[owner].id.clone());
    let partition = |(topic, i, partition): (&str, usize, &DescribedPartition)| {
        let at = partition.committed;
        let end = partition.end;
        format!(
            "{topic}-{i} {at:?} {end:?} {:?} {:?} {:?} {:?}",
            name(partition.owner),
            partition.leader,
            partition.replicas,
            partition.isr
        )
    };
    let member = |one: &DescribedMember| {
        format!("{} {:?} {} {} {:?}", one.id, one.instance, one.client, one.host, one.epoch)
    };
    let mut all: Vec<String> =
        print::all(group).map(partition).chain(group.members.iter().map(member)).collect();
    all.push(format!(
        "{} {:?} {:?} {:?} {:?}",
        group.group, group.strategy, group.coordinator, group.state, group.epoch
    ));
    all.sort();
    all
}

prop_compose! {
    fn member(place: usize)(uuid in any::<u128>(), client in prop::sample::select(vec!["app", "my app 1", "consumer-shop-1", "é-ü"]),
                            instance in prop::option::of(Just(format!("node-{place}"))), bare in any::<bool>(),
                            epoch in prop::option::of(0i32..500), host in 0u8..9) -> DescribedMember {
        let hex = format!("{uuid:032x}");
        let uuid = format!("{}-{}-{}-{}-{}", &hex[..8], &hex[8..12], &hex[12..16], &hex[16..20], &hex[20..]);
        let named = instance.as_deref().unwrap_or(client);
        let id = if bare && epoch.is_some() { format!("{:.21}{place}", hex) } else { format!("{named}-{uuid}") };
        DescribedMember { id, instance, client: client.into(), host: format!("/10.0.0.{host}"), epoch, topics: Vec::new() }
    }
}

fn partition(members: usize) -> impl Strategy<Value = DescribedPartition> {
    let brokers = prop::sample::subsequence(vec![3, 1, 4, 1001], 0..=4).prop_shuffle();
    let owner =
        prop::option::of(0..members.max(1)).prop_map(move |owner| owner.filter(|_| members > 0));
    let offset = || prop::option::of(prop_oneof![0u64..1_000, 0u64..i64::MAX as u64]);
    (offset(), offset(), owner, brokers, any::<prop::sample::Index>(), any::<bool>()).prop_map(
        |(committed, end, owner, replicas, at, led)| {
            let isr: Vec<i32> =
                replicas.iter().skip(at.index(4) % replicas.len().max(1)).copied().collect();
            let leader = isr.first().copied().filter(|_| led);
            // If a partition has neither a consumer nor a committed offset, Kafka's tool does not
            // print its end offset.
            let end = end.filter(|_| committed.is_some() || owner.is_some());
            DescribedPartition { number: 0, committed, end, owner, leader, replicas, isr }
        },
    )
}

fn described() -> impl Strategy<Value = Described> {
    let members = (0usize..7).prop_flat_map(|n| (0..n).map(member).collect::<Vec<_>>());
    members.prop_flat_map(|members| {
        let partitions = prop::collection::vec(partition(members.len()), 1..9);
        let topics = prop::collection::vec(partitions, 1..4);
        let state = if members.is_empty() {
            vec![GroupState::Empty]
        } else {
            GroupState::ALL[1..].to_vec()
        };
        let strategy = prop::option::of(prop::sample::select(vec![
            "range",
            "sticky",
            "uniform",
            "com.acme.Own",
        ]));
        let name = prop::sample::select(vec![
            "shop",
            "a.very-long.name.of_a_group.of.more.than.15",
            "at",
            "WARN",
        ]);
        let state = prop::sample::select(state);
        (name, topics, state, strategy, 0i32..3000, prop::option::of(0i32..99)).prop_map(
            move |(name, topics, state, strategy, coordinator, epoch)| {
                let names = ["orders", "payments.eu", "a_rather-long_name.of_a_topic"];
                let topic = |(name, mut partitions): (&str, Vec<DescribedPartition>)| {
                    partitions
                        .iter_mut()
                        .zip(0..)
                        .for_each(|(partition, number)| partition.number = number);
                    DescribedTopic { name: name.into(), partitions }
                };
                Described {
                    group: name.into(),
                    topics: names.into_iter().zip(topics).map(topic).collect(),
                    members: members.clone(),
                    strategy: strategy.map(Into::into),
                    coordinator: Some(coordinator),
                    state: Some(state),
                    epoch,
                }
            },
        )
    })
}

/// The part of a group that can be read back from the output of one version of Kafka's tools.
fn readable_part(group: &Described, kafka: Kafka) -> Described {
    let mut readable = group.clone();
    // Kafka 2.0 names the group only in the message that the group has no members.
    if kafka == Kafka::V2_0 && !group.members.is_empty() {
        readable.group = String::new();
    }
    // Topics without offsets and consumers are left out, unless all topics are without them.
    let touched = |topic: &DescribedTopic| {
        topic.partitions.iter().any(|partition| {
            partition.committed.or(partition.end).is_some() || partition.owner.is_some()
        })
    };
    if readable.topics.iter().any(touched) {
        readable.topics.retain(touched);
    }
    if kafka != Kafka::V4 {
        readable.epoch = None;
    }
    for member in &mut readable.members {
        if kafka != Kafka::V4 {
            member.epoch = None;
        }
        if matches!(kafka, Kafka::V2_0 | Kafka::V2_2) {
            member.instance = None;
        }
    }
    readable
}

/// Cuts one line of a text after `at` characters.
fn with_cut_line(text: &str, line: usize, at: usize) -> String {
    let cut = |(i, one): (usize, &str)| {
        if i == line { one.chars().take(at).collect() } else { one.to_string() }
    };
    text.lines().enumerate().map(cut).collect::<Vec<String>>().join("\n")
}

fn damaged_output() -> impl Strategy<Value = Vec<u8>> {
    let text = IMPORTS[0].example;
    let words: Vec<&str> = text.split([' ', '\t']).collect();
    let extra = [
        "Consumer group 'billing' has no active members.\n",
        "Error: x\n",
        "at ",
        "\"(0,1), a(2)\" ",
        "a:0;b:1 ",
    ];
    let word = prop::sample::select(words).prop_map(|word| [word.as_bytes(), b" "].concat());
    let line = prop::sample::select(text.lines().collect::<Vec<_>>());
    let one = prop_oneof![
        word,
        line.prop_map(|line| [line.as_bytes(), b"\n"].concat()),
        prop::sample::select(extra.to_vec()).prop_map(|text| text.as_bytes().to_vec()),
        prop::collection::vec(any::<u8>(), 0..20),
        Just(b"\r\n".to_vec()),
    ];
    prop::collection::vec(one, 0..40).prop_map(|parts| parts.concat())
}

proptest! {
    #![proptest_config(ProptestConfig { cases: testkit::tier::count(256), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn what_each_version_prints_reads_as_it_was(group in described(), kafka in prop::sample::select(print::ALL.to_vec()),
                                                verbose in any::<bool>(), crlf in any::<bool>(), turn in 0usize..4) {
        // Only verbose tables have epochs. Kafka 3.8 prints partition owners only in the table with
        // offsets.
        let verbose = verbose || group.epoch.is_some() || group.members.iter().any(|one| one.epoch.is_some());
        let mut all = [
            print::members(&group, kafka, verbose),
            print::offsets(&group, kafka, verbose),
            print::state(&group, kafka, verbose),
            print::topics(&group, kafka),
        ];
        if group.members.is_empty() {
            all[0] = format!("\nConsumer group '{}' has no active members.\n", group.group);
        }
        all.rotate_left(turn);
        let text = all.concat();
        let text = if crlf { text.replace('\n', "\r\n") } else { text };
        let imported = read(&text);
        prop_assert!(imported.bad.is_empty(), "{:?}\n{}", imported.bad, text);
        let found = group_of(imported);
        prop_assert_eq!(canonical(&found), canonical(&readable_part(&group, kafka)), "{}", text);
    }

    #[test]
    fn a_cut_line_spoils_no_other(group in described(), kafka in prop::sample::select(print::ALL.to_vec()),
                                  line in any::<prop::sample::Index>(), at in 0usize..120) {
        let text = format!("{}{}", print::topics(&group, kafka), print::offsets(&group, kafka, false));
        let is_row = |line: &str| !line.contains("PARTITION ") && !line.starts_with("Topic:");
        let rows: Vec<usize> = text.lines().enumerate().filter(|(_, line)| is_row(line)).map(|(i, _)| i).collect();
        let line = rows[line.index(rows.len())];
        let (whole, cut) = (read(&text), read(&with_cut_line(&text, line, at)));
        prop_assert!(whole.bad.is_empty());
        prop_assert!(cut.bad.iter().all(|(named, _)| *named == line as u64 + 1), "{:?}", cut.bad);
        let (whole, cut) = (canonical(&group_of(whole)), canonical(&group_of(cut)));
        // Truncating one line loses at most two entries: a partition and its consumer, or the
        // remainder of a topic that has no other row.
        let told = |one: &&String| one.contains("Some(") && !one.contains(" None None None ");
        let lost = whole.iter().filter(told).filter(|one| !cut.contains(one)).count();
        prop_assert!(lost <= 2, "{whole:#?} {cut:#?}");
    }

    #[test]
    fn a_link_carries_a_group_exactly(mut group in described(), topics in prop::collection::vec(prop::collection::vec(0u16..3, 0..3), 7),
                                      odd in "[a-z!~,*%:=./ é-]{1,8}", gap in 0u32..40) {
        // A pasted text may have only some partitions of a topic.
        for partition in group.topics.iter_mut().flat_map(|topic| topic.partitions.iter_mut().skip(1)) {
            partition.number += gap;
        }
        for (member, topics) in group.members.iter_mut().zip(topics) {
            member.topics = topics.into_iter().filter(|topic| usize::from(*topic) < group.topics.len()).collect();
            member.topics.sort_unstable();
            member.topics.dedup();
        }
        group.group = odd.clone();
        group.strategy = Some(odd.clone());
        if let Some(member) = group.members.first_mut() {
            member.instance = Some(odd.clone());
            member.client = odd;
        }
        let data = Data { group: Some(group.into()) };
        let (parts, out) = data.to_link();
        prop_assert!(out.is_none() && parts.len() == 1, "{:?}", out);
        let mut copy = Data::default();
        prop_assert_eq!(copy.read_link(parts[0].0, &parts[0].1), Some(Ok(())), "{}", parts[0].1);
        prop_assert_eq!(copy, without_hosts(&data), "{}", parts[0].1);
    }

    #[test]
    fn no_part_of_a_link_panics(group in described(), cuts in prop::collection::vec((any::<prop::sample::Index>(), any::<prop::sample::Index>(), "[0-9.,!~*/@:%-]{0,3}"), 1..4)) {
        let (parts, _) = Data { group: Some(group.into()) }.to_link();
        let mut text: Vec<char> = parts[0].1.chars().collect();
        for (from, to, new) in cuts {
            let (a, b) = (from.index(text.len() + 1), to.index(text.len() + 1));
            text.splice(a.min(b)..a.max(b), new.chars());
        }
        let text: String = text.into_iter().collect();
        let mut data = Data::default();
        match data.read_link(parts[0].0, &text) {
            // A group parsed from a link is valid and survives another round trip through a link.
            Some(Ok(())) => {
                let group = data.group.clone().expect("a group");
                prop_assert!(group.partition_count() <= 2_000 && group.members.len() <= 500 && group.brokers().len() <= 60);
                prop_assert!(print::all(&group).all(|(_, _, partition)| partition.owner.is_none_or(|owner| owner < group.members.len())));
                let (again, _) = data.to_link();
                let mut copy = Data::default();
                if let Some((key, text)) = again.first() {
                    prop_assert_eq!(copy.read_link(key, text), Some(Ok(())));
                    prop_assert_eq!(copy, without_hosts(&data));
                }
            }
            Some(Err(why)) => prop_assert!(why.contains("this part of the link is damaged")),
            None => prop_assert!(false),
        }
    }

    #[test]
    fn no_bytes_panic_and_pieces_read_as_the_whole(bytes in damaged_output(), cuts in prop::collection::vec(any::<prop::sample::Index>(), 0..6)) {
        let whole = read_in(&[&bytes]);
        let mut at: Vec<usize> = cuts.iter().map(|cut| cut.index(bytes.len() + 1)).collect();
        at.extend([0, bytes.len()]);
        at.sort_unstable();
        let pieces: Vec<&[u8]> = at.windows(2).map(|pair| &bytes[pair[0]..pair[1]]).collect();
        let pieced = read_in(&pieces);
        prop_assert_eq!(&pieced.words, &whole.words);
        prop_assert_eq!((&pieced.bad, pieced.more, &pieced.found.set), (&whole.bad, whole.more, &whole.found.set));
        let count = bytes.iter().filter(|byte| matches!(**byte, b'\n' | b'\r')).count() as u64 + 1;
        for (line, why) in &whole.bad {
            prop_assert!((1..=count).contains(line) && !why.is_empty());
        }
        prop_assert_eq!(whole.found.data.is_some(), pieced.found.data.is_some());
        if whole.found.data.is_some() {
            let group = group_of(whole);
            prop_assert_eq!(&group, &group_of(pieced));
            prop_assert!(group.partition_count() > 0 && group.names().len() == group.members.len());
            let (parts, out) = Data { group: Some(group.clone()) }.to_link();
            if out.is_none() {
                let mut copy = Data::default();
                prop_assert_eq!(copy.read_link(parts[0].0, &parts[0].1), Some(Ok(())));
                prop_assert_eq!(copy, without_hosts(&Data { group: Some(group) }));
            }
        }
    }
}
