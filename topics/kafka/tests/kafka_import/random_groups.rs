//! Property tests with random groups: each is printed as Kafka's tools would, or encoded for a
//! link, and must read back the same. Damaged text must not cause a panic.

use super::print::{self, Kafka};
use super::{canonical, group_of, read, read_in};
use explainer::OwnData;
use kafka::import::{
    Data, Described, DescribedMember, DescribedPartition, DescribedTopic, GroupState, IMPORTS,
};
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use proptest::sample::{Index, select, subsequence};
use std::rc::Rc;

prop_compose! {
    /// `index` is its place in the group, which makes its ids unique.
    fn member(index: usize)(
        uuid in any::<u128>(),
        client in select(vec!["app", "my app 1", "consumer-shop-1", "é-ü"]),
        instance in option::of(Just(format!("node-{index}"))),
        prefers_short_id in any::<bool>(),
        epoch in option::of(0i32..500),
        host in 0u8..9,
    ) -> DescribedMember {
        let hex = format!("{uuid:032x}");
        let id = if prefers_short_id && epoch.is_some() {
            // A KIP-848 member's id has 22 characters.
            format!("{hex:.21}{index}")
        } else {
            let name = instance.as_deref().unwrap_or(client);
            [name, &hex[..8], &hex[8..12], &hex[12..16], &hex[16..20], &hex[20..]].join("-")
        };
        let host = format!("/10.0.0.{host}");
        DescribedMember { id, instance, client: client.into(), host, epoch, topics: Vec::new() }
    }
}

fn offset() -> impl Strategy<Value = Option<u64>> {
    option::of(prop_oneof![0u64..1_000, 0u64..i64::MAX as u64])
}

prop_compose! {
    /// A partition of a group with this many members.
    fn partition(members: usize)(
        committed in offset(),
        end in offset(),
        owner in option::of(0..members.max(1)),
        replicas in subsequence(vec![3, 1, 4, 1001], 0..=4).prop_shuffle(),
        first_in_sync in any::<Index>(),
        has_leader in any::<bool>(),
    ) -> DescribedPartition {
        let owner = if members > 0 { owner } else { None };
        let out_of_sync = first_in_sync.index(4) % replicas.len().max(1);
        let isr: Vec<i32> = replicas.iter().skip(out_of_sync).copied().collect();
        let leader = if has_leader { isr.first().copied() } else { None };
        // If a partition has neither a consumer nor a committed offset, Kafka's tool does not
        // print its end offset.
        let end = if committed.is_some() || owner.is_some() { end } else { None };
        DescribedPartition { number: 0, committed, end, owner, leader, replicas, isr }
    }
}

/// Names the topics, and numbers their partitions.
fn topics_of(partitions: Vec<Vec<DescribedPartition>>) -> Vec<DescribedTopic> {
    let names = ["orders", "payments.eu", "a_rather-long_name.of_a_topic"];
    let mut topics = Vec::new();
    for (name, mut partitions) in names.into_iter().zip(partitions) {
        for (partition, number) in partitions.iter_mut().zip(0..) {
            partition.number = number;
        }
        topics.push(DescribedTopic { name: name.into(), partitions });
    }
    topics
}

fn group_with(members: Vec<DescribedMember>) -> impl Strategy<Value = Described> {
    // Two of the names look like parts of a log.
    let name = select(vec!["shop", "a.very-long.name.of_a_group.of.more.than.15", "at", "WARN"]);
    let topics = vec(vec(partition(members.len()), 1..9), 1..4);
    let states =
        if members.is_empty() { vec![GroupState::Empty] } else { GroupState::ALL[1..].to_vec() };
    let strategy = option::of(select(vec!["range", "sticky", "uniform", "com.acme.Own"]));

    (name, topics, select(states), strategy, 0i32..3000, option::of(0i32..99)).prop_map(
        move |(name, topics, state, strategy, coordinator, epoch)| Described {
            group: name.into(),
            topics: topics_of(topics),
            members: members.clone(),
            strategy: strategy.map(Into::into),
            coordinator: Some(coordinator),
            state: Some(state),
            epoch,
        },
    )
}

/// Any group with up to six members and three topics.
pub fn described() -> impl Strategy<Value = Described> {
    let members = (0usize..7).prop_flat_map(|count| (0..count).map(member).collect::<Vec<_>>());
    members.prop_flat_map(group_with)
}

/// The part of a group that a link carries: everything but the hosts.
fn without_hosts(data: &Data) -> Data {
    let mut data = data.clone();
    if let Some(group) = &mut data.group {
        for member in &mut Rc::make_mut(group).members {
            member.host.clear();
        }
    }
    data
}

/// Checks that a group reads back from its link, unless it is too large for one.
fn check_round_trip(data: &Data) -> Result<(), TestCaseError> {
    let (parts, _) = data.to_link();
    if let Some((key, text)) = parts.first() {
        let mut copy = Data::default();
        prop_assert_eq!(copy.read_link(key, text), Some(Ok(())), "{}", text);
        prop_assert_eq!(copy, without_hosts(data), "{}", text);
    }
    Ok(())
}

/// The part of a group that can be read back from the output of one version of Kafka's tools.
fn readable_part(group: &Described, kafka: Kafka) -> Described {
    let mut readable = group.clone();
    // Kafka 2.0 names the group only in the message that the group has no members.
    if kafka == Kafka::V2_0 && !group.members.is_empty() {
        readable.group = String::new();
    }

    // Topics without offsets and consumers are left out, unless all topics are without them.
    let is_used = |topic: &DescribedTopic| {
        topic.partitions.iter().any(|partition| {
            partition.committed.or(partition.end).is_some() || partition.owner.is_some()
        })
    };
    if readable.topics.iter().any(is_used) {
        readable.topics.retain(is_used);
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
    let cut = |(index, text): (usize, &str)| {
        if index == line { text.chars().take(at).collect() } else { text.to_string() }
    };
    text.lines().enumerate().map(cut).collect::<Vec<String>>().join("\n")
}

/// A random mixture of words and lines of the example, other messages, and arbitrary bytes.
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
    let word = select(words).prop_map(|word| format!("{word} ").into_bytes());
    let line = select(text.lines().collect::<Vec<_>>());
    let piece = prop_oneof![
        word,
        line.prop_map(|line| format!("{line}\n").into_bytes()),
        select(extra.to_vec()).prop_map(|text| text.as_bytes().to_vec()),
        vec(any::<u8>(), 0..20),
        Just(b"\r\n".to_vec()),
    ];
    vec(piece, 0..40).prop_map(|pieces| pieces.concat())
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: testkit::tier::count(256),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn what_each_version_prints_reads_as_it_was(
        group in described(),
        kafka in select(print::ALL.to_vec()),
        verbose in any::<bool>(),
        crlf in any::<bool>(),
        first_table in 0usize..4,
    ) {
        // Only verbose tables have epochs. Kafka 3.8 prints partition owners only in the table with
        // offsets.
        let has_epochs =
            group.epoch.is_some() || group.members.iter().any(|member| member.epoch.is_some());
        let verbose = verbose || has_epochs;
        let mut tables = [
            print::members(&group, kafka, verbose),
            print::offsets(&group, kafka, verbose),
            print::state(&group, kafka, verbose),
            print::topics(&group, kafka),
        ];
        if group.members.is_empty() {
            tables[0] = format!("\nConsumer group '{}' has no active members.\n", group.group);
        }
        tables.rotate_left(first_table);
        let text = tables.concat();
        let text = if crlf { text.replace('\n', "\r\n") } else { text };

        let imported = read(&text);

        prop_assert!(imported.bad.is_empty(), "{:?}\n{}", imported.bad, text);
        let found = group_of(imported);
        prop_assert_eq!(canonical(&found), canonical(&readable_part(&group, kafka)), "{}", text);
    }

    #[test]
    fn a_cut_line_spoils_no_other(
        group in described(),
        kafka in select(print::ALL.to_vec()),
        row in any::<Index>(),
        at in 0usize..120,
    ) {
        let text =
            format!("{}{}", print::topics(&group, kafka), print::offsets(&group, kafka, false));
        let is_row = |line: &str| !line.contains("PARTITION ") && !line.starts_with("Topic:");
        let rows: Vec<usize> = text
            .lines()
            .enumerate()
            .filter(|(_, line)| is_row(line))
            .map(|(index, _)| index)
            .collect();
        let line = rows[row.index(rows.len())];

        let whole = read(&text);
        let cut = read(&with_cut_line(&text, line, at));

        prop_assert!(whole.bad.is_empty());
        prop_assert!(cut.bad.iter().all(|(named, _)| *named == line as u64 + 1), "{:?}", cut.bad);

        // Truncating one line loses at most two entries: a partition and its consumer, or the
        // remainder of a topic that has no other row.
        let whole = canonical(&group_of(whole));
        let cut = canonical(&group_of(cut));
        let has_data =
            |entry: &&String| entry.contains("Some(") && !entry.contains(" None None None ");
        let lost = whole.iter().filter(has_data).filter(|entry| !cut.contains(entry)).count();
        prop_assert!(lost <= 2, "{whole:#?} {cut:#?}");
    }

    #[test]
    fn a_link_carries_a_group_exactly(
        mut group in described(),
        subscriptions in vec(vec(0u16..3, 0..3), 7),
        odd_name in "[a-z!~,*%:=./ é-]{1,8}",
        gap in 0u32..40,
    ) {
        // A pasted text may have only some partitions of a topic.
        for topic in &mut group.topics {
            for partition in topic.partitions.iter_mut().skip(1) {
                partition.number += gap;
            }
        }
        for (member, topics) in group.members.iter_mut().zip(subscriptions) {
            member.topics = topics;
            member.topics.retain(|topic| usize::from(*topic) < group.topics.len());
            member.topics.sort_unstable();
            member.topics.dedup();
        }

        // Names may contain the encoding's separators.
        group.group = odd_name.clone();
        group.strategy = Some(odd_name.clone());
        if let Some(member) = group.members.first_mut() {
            member.instance = Some(odd_name.clone());
            member.client = odd_name;
        }

        let data = Data { group: Some(group.into()) };
        let (parts, omitted) = data.to_link();
        prop_assert!(omitted.is_none() && parts.len() == 1, "{:?}", omitted);
        check_round_trip(&data)?;
    }

    #[test]
    fn a_damaged_link_is_refused_or_gives_a_valid_group(
        group in described(),
        replacements in vec((any::<Index>(), any::<Index>(), "[0-9.,!~*/@:%-]{0,3}"), 1..4),
    ) {
        let (parts, _) = Data { group: Some(group.into()) }.to_link();
        let (key, encoded) = &parts[0];
        let mut text: Vec<char> = encoded.chars().collect();
        for (from, to, new) in replacements {
            let from = from.index(text.len() + 1);
            let to = to.index(text.len() + 1);
            text.splice(from.min(to)..from.max(to), new.chars());
        }
        let text: String = text.into_iter().collect();

        let mut data = Data::default();
        match data.read_link(key, &text) {
            Some(Ok(())) => {
                let group = data.group.clone().expect("a group");
                let members = group.members.len();
                prop_assert!(group.partition_count() <= 2_000);
                prop_assert!(members <= 500 && group.brokers().len() <= 60);
                for (_, _, partition) in print::all(&group) {
                    prop_assert!(partition.owner.is_none_or(|owner| owner < members));
                }
                check_round_trip(&data)?;
            }
            Some(Err(why)) => prop_assert!(why.contains("this part of the link is damaged")),
            None => prop_assert!(false),
        }
    }

    #[test]
    fn any_bytes_read_the_same_in_pieces_as_whole(
        bytes in damaged_output(),
        cuts in vec(any::<Index>(), 0..6),
    ) {
        let mut ends: Vec<usize> = cuts.iter().map(|cut| cut.index(bytes.len() + 1)).collect();
        ends.extend([0, bytes.len()]);
        ends.sort_unstable();
        let pieces: Vec<&[u8]> = ends.windows(2).map(|pair| &bytes[pair[0]..pair[1]]).collect();

        let whole = read_in(&[&bytes]);
        let pieced = read_in(&pieces);

        prop_assert_eq!(&pieced.report, &whole.report);
        prop_assert_eq!((&pieced.bad, pieced.more), (&whole.bad, whole.more));
        prop_assert_eq!(&pieced.found.set, &whole.found.set);
        let line_breaks = bytes.iter().filter(|byte| matches!(**byte, b'\n' | b'\r')).count();
        for (line, why) in &whole.bad {
            prop_assert!((1..=line_breaks as u64 + 1).contains(line) && !why.is_empty());
        }

        prop_assert_eq!(whole.found.data.is_some(), pieced.found.data.is_some());
        if whole.found.data.is_some() {
            let group = group_of(whole);
            prop_assert_eq!(&group, &group_of(pieced));
            prop_assert!(group.partition_count() > 0 && group.names().len() == group.members.len());
            check_round_trip(&Data { group: Some(group) })?;
        }
    }
}
