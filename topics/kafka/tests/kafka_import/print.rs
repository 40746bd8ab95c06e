//! Prints a consumer group as the tools of each version of Kafka do. The formats follow
//! ConsumerGroupCommand and TopicCommand of these releases.

use kafka::import::{Described, DescribedMember, DescribedPartition};
use std::fmt::Write;

/// The versions of Kafka whose tools have different output.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kafka {
    /// Kafka 2.0, whose tables have neither the group's name nor instance ids.
    V2_0,
    /// Kafka 2.2, whose tables have the group's name in the last column.
    V2_2,
    /// Kafka 2.4 to 3.6, whose tools have the same output.
    V2_4,
    /// Kafka 3.7 to 3.9, whose lists of assigned partitions do not name the topics.
    V3_8,
    /// Kafka 4.0 and later.
    V4,
}

pub const ALL: [Kafka; 5] = [Kafka::V2_0, Kafka::V2_2, Kafka::V2_4, Kafka::V3_8, Kafka::V4];

/// Pads a field to a width, as Java's `%-Ns` does. A longer field stays whole.
fn pad(out: &mut String, text: &str, width: usize) {
    let _ = write!(out, "{text:<width$} ");
}

/// The width of a column: that of its longest field, but at least `least`.
fn longest<'a>(least: usize, all: impl Iterator<Item = &'a str>) -> usize {
    all.map(|text| text.chars().count()).fold(least, usize::max)
}

fn or_dash(value: Option<impl ToString>) -> String {
    value.map_or("-".into(), |value| value.to_string())
}

/// Every partition of the group with its topic and number.
pub fn all(group: &Described) -> impl Iterator<Item = (&str, usize, &DescribedPartition)> {
    let partitions = group
        .topics
        .iter()
        .flat_map(|topic| topic.partitions.iter().map(|partition| (&*topic.name, partition)));
    partitions.map(|(topic, partition)| (topic, partition.number as usize, partition))
}

/// Prints a table. The first row is the header, and the last column is not padded.
fn table(widths: &[usize], rows: &[Vec<String>]) -> String {
    let mut out = String::from("\n");
    for row in rows {
        for (i, field) in row.iter().enumerate() {
            match widths.get(i) {
                Some(width) => pad(&mut out, field, *width),
                None => out.push_str(field),
            }
        }
        out.push('\n');
    }
    out
}

fn strings(all: &[&str]) -> Vec<String> {
    all.iter().map(|text| text.to_string()).collect()
}

/// The output of `kafka-consumer-groups.sh --describe`. From Kafka 4.0 on, `--verbose` adds a
/// column.
pub fn offsets(group: &Described, kafka: Kafka, verbose: bool) -> String {
    let nobody = DescribedMember {
        id: "-".into(),
        host: "-".into(),
        client: "-".into(),
        ..DescribedMember::default()
    };
    let owner_of = |partition: &DescribedPartition| {
        partition.owner.map_or(&nobody, |owner| &group.members[owner])
    };

    // Rows with a consumer come first, sorted by consumer.
    let mut partitions: Vec<_> = all(group)
        .filter(|(_, _, partition)| partition.committed.is_some() || partition.owner.is_some())
        .collect();
    partitions.sort_by_key(|(_, _, partition)| partition.owner.unwrap_or(usize::MAX));

    let owners = || partitions.iter().map(|(_, _, partition)| owner_of(partition));
    let topic_width = longest(15, partitions.iter().map(|(topic, _, _)| *topic));
    let id_width = longest(15, owners().map(|owner| &*owner.id));
    let host_width = longest(15, owners().map(|owner| &*owner.host));
    let client_width = longest(15, owners().map(|owner| &*owner.client));
    let verbose = verbose && kafka == Kafka::V4;
    let mut header = strings(&[
        "TOPIC",
        "PARTITION",
        "CURRENT-OFFSET",
        "LOG-END-OFFSET",
        "LAG",
        "CONSUMER-ID",
        "HOST",
        "CLIENT-ID",
    ]);
    let mut widths = vec![topic_width, 10, 15, 15, 15, id_width, host_width];
    if verbose {
        header.insert(2, "LEADER-EPOCH".into());
        widths.insert(2, 15);
    }

    let mut rows = vec![header];
    for (topic, number, partition) in partitions {
        let lag = partition.committed.zip(partition.end).map(|(at, end)| end as i64 - at as i64);
        let owner = owner_of(partition);
        let mut row = vec![
            topic.to_string(),
            number.to_string(),
            or_dash(partition.committed),
            or_dash(partition.end),
            or_dash(lag),
        ];
        if verbose {
            row.insert(2, "5".into());
        }
        row.extend([owner.id.clone(), owner.host.clone(), owner.client.clone()]);
        rows.push(row);
    }
    with_group(&mut rows, &mut widths, group, kafka, client_width);
    table(&widths, &rows)
}

/// Adds the column with the group's name, which Kafka 2.0 does not have. It is the last column in
/// Kafka 2.2 and the first one in later versions. In Kafka 2.2, the column before it has the width
/// `before`.
fn with_group(
    rows: &mut [Vec<String>],
    widths: &mut Vec<usize>,
    group: &Described,
    kafka: Kafka,
    before: usize,
) {
    match kafka {
        Kafka::V2_0 => return,
        Kafka::V2_2 => widths.push(before),
        _ => widths.insert(0, longest(15, std::iter::once(&*group.group))),
    }
    for (i, row) in rows.iter_mut().enumerate() {
        let place = if kafka == Kafka::V2_2 { row.len() } else { 0 };
        row.insert(place, if i == 0 { "GROUP".into() } else { group.group.clone() });
    }
}

/// The partitions of the member with the index `place`, as `--members --verbose` prints them.
fn assignment(group: &Described, place: usize, kafka: Kafka) -> String {
    let mut by_topic: Vec<String> = Vec::new();
    for topic in &group.topics {
        let owned = topic
            .partitions
            .iter()
            .enumerate()
            .filter(|(_, partition)| partition.owner == Some(place));
        let numbers: Vec<String> = owned.map(|(i, _)| i.to_string()).collect();
        if !numbers.is_empty() {
            let list = numbers.join(",");
            by_topic.push(match kafka {
                Kafka::V4 => format!("{}:{list}", topic.name),
                Kafka::V3_8 => format!("({list})"),
                _ => format!("{}({list})", topic.name),
            });
        }
    }
    by_topic.sort();
    if by_topic.is_empty() {
        return "-".into();
    }
    by_topic.join(if kafka == Kafka::V4 { ";" } else { ", " })
}

/// The output of `kafka-consumer-groups.sh --describe --members`, with or without `--verbose`.
pub fn members(group: &Described, kafka: Kafka, verbose: bool) -> String {
    let has_instances = !matches!(kafka, Kafka::V2_0 | Kafka::V2_2)
        && group.members.iter().any(|member| member.instance.is_some());
    let id_width = longest(15, group.members.iter().map(|member| &*member.id));
    let host_width = longest(15, group.members.iter().map(|member| &*member.host));
    let client_width = longest(15, group.members.iter().map(|member| &*member.client));
    let instance_width =
        longest(17, group.members.iter().filter_map(|member| member.instance.as_deref()));
    let name = longest(15, std::iter::once(&*group.group));

    let mut header = strings(&["CONSUMER-ID", "HOST", "CLIENT-ID", "#PARTITIONS"]);
    let mut widths = vec![id_width, host_width, client_width, 15];
    let assignments: Vec<String> =
        (0..group.members.len()).map(|place| assignment(group, place, kafka)).collect();
    if has_instances {
        header.insert(1, "GROUP-INSTANCE-ID".into());
        widths.insert(1, instance_width);
    }
    if verbose && kafka == Kafka::V4 {
        header.extend(strings(&[
            "CURRENT-EPOCH",
            "CURRENT-ASSIGNMENT",
            "TARGET-EPOCH",
            "TARGET-ASSIGNMENT",
        ]));
        let most = longest(20, assignments.iter().map(|text| &**text));
        widths.extend([15, most, 15, most]);
    } else if verbose {
        header.push(if kafka == Kafka::V2_2 { "   ASSIGNMENT" } else { "ASSIGNMENT" }.into());
    }

    let mut rows = vec![header];
    for (place, member) in group.members.iter().enumerate() {
        let owned = all(group).filter(|(_, _, partition)| partition.owner == Some(place)).count();
        let mut row =
            vec![member.id.clone(), member.host.clone(), member.client.clone(), owned.to_string()];
        if has_instances {
            // The instance id of a dynamic member is blank.
            row.insert(1, member.instance.clone().unwrap_or_default());
        }
        let list = assignments[place].clone();
        if verbose && kafka == Kafka::V4 {
            row.extend([or_dash(member.epoch), list.clone(), or_dash(member.epoch), list]);
        } else if verbose {
            row.push(if kafka == Kafka::V2_2 { format!("   {list}") } else { list });
        }
        rows.push(row);
    }

    if kafka == Kafka::V2_2 {
        // In the output of Kafka 2.2, the group's name comes after the number of partitions.
        widths.push(name);
        for (i, row) in rows.iter_mut().enumerate() {
            row.insert(4, if i == 0 { "GROUP".into() } else { group.group.clone() });
        }
    } else {
        with_group(&mut rows, &mut widths, group, kafka, 0);
    }
    table(&widths, &rows)
}

/// The output of `kafka-consumer-groups.sh --describe --state`. From Kafka 4.0 on, `--verbose` adds
/// columns.
pub fn state(group: &Described, kafka: Kafka, verbose: bool) -> String {
    let gap = if matches!(kafka, Kafka::V3_8 | Kafka::V4) { "  " } else { " " };
    let id = group.coordinator.unwrap_or(-1);
    let coordinator = format!("kafka-{id}.example:9092{gap}({id})");
    let strategy = match (&group.strategy, kafka) {
        (Some(name), _) => name.clone(),
        (None, Kafka::V4) => "-".into(),
        (None, _) => String::new(),
    };
    let state = group.state.map_or("Unknown", |state| state.name());
    let wide = longest(25, std::iter::once(&*coordinator));
    let count = group.members.len().to_string();

    let mut header = strings(&["COORDINATOR (ID)", "ASSIGNMENT-STRATEGY", "STATE", "#MEMBERS"]);
    let mut row = vec![coordinator, strategy, state.to_string(), count];
    let mut widths = match kafka {
        Kafka::V2_0 => vec![wide, 25, 20],
        Kafka::V2_2 => vec![wide, 25, 20, 15],
        // In Kafka 2.4 to 3.9, the first column has the group's name, but is as wide as the name of
        // the coordinator.
        Kafka::V2_4 | Kafka::V3_8 => vec![wide, 25, 20, 15],
        Kafka::V4 => vec![longest(15, std::iter::once(&*group.group)), wide, 20, 20],
    };
    if verbose && kafka == Kafka::V4 {
        header.splice(3..3, strings(&["GROUP-EPOCH", "TARGET-ASSIGNMENT-EPOCH"]));
        row.splice(3..3, [or_dash(group.epoch), or_dash(group.epoch)]);
        widths.extend([15, 25]);
    }

    match kafka {
        Kafka::V2_0 => {}
        Kafka::V2_2 => {
            header.push("GROUP".into());
            row.push(group.group.clone());
        }
        _ => {
            header.insert(0, "GROUP".into());
            row.insert(0, group.group.clone());
        }
    }
    widths.truncate(header.len() - 1);
    table(&widths, &[header, row])
}

/// The output of `kafka-topics.sh --describe`.
pub fn topics(group: &Described, kafka: Kafka) -> String {
    let mut out = String::new();
    let ids = |list: &[i32]| list.iter().map(ToString::to_string).collect::<Vec<_>>().join(",");
    for topic in &group.topics {
        let name = &topic.name;
        let count = topic.partitions.len();
        let copies = topic.partitions[0].replicas.len();
        let _ = match kafka {
            Kafka::V2_0 | Kafka::V2_2 => {
                writeln!(
                    out,
                    "Topic:{name}\tPartitionCount:{count}\tReplicationFactor:{copies}\tConfigs:"
                )
            }
            Kafka::V2_4 => {
                writeln!(
                    out,
                    "Topic: {name}\tPartitionCount: {count}\tReplicationFactor: \
                     {copies}\tConfigs: "
                )
            }
            _ => writeln!(
                out,
                "Topic: {name}\tTopicId: 0Ty_QX5HSyKVIz5mCN3mXQ\tPartitionCount: \
                 {count}\tReplicationFactor: {copies}\tConfigs: \
                 retention.ms=1,follower.replication.throttled.replicas=0:1,Partition: 7"
            ),
        };

        for (i, partition) in topic
            .partitions
            .iter()
            .enumerate()
            .filter(|(_, partition)| !partition.replicas.is_empty())
        {
            let leader = partition.leader.map_or("none".into(), |id| id.to_string());
            let _ = write!(out, "\tTopic: {name}\tPartition: {i}\tLeader: {leader}");
            let _ = write!(
                out,
                "\tReplicas: {}\tIsr: {}",
                ids(&partition.replicas),
                ids(&partition.isr)
            );
            // Some partitions are being reassigned, and eligible replicas have two spellings.
            if i % 3 == 1 && !matches!(kafka, Kafka::V2_0 | Kafka::V2_2) {
                out.push_str("\tAdding Replicas: 8\tRemoving Replicas: ");
            }
            match kafka {
                Kafka::V4 if i % 2 == 0 => out.push_str("\tElr: N/A\tLastKnownElr: N/A"),
                Kafka::V4 => out.push_str("\tElr: \tLastKnownElr: "),
                _ => {}
            }
            out.push('\n');
        }
    }
    out
}
