//! Reads the user's own consumer group from the pasted output of Kafka's command line tools.
//!
//! `read` parses the text into `facts`. The `rules` judge those, and give findings that point at
//! places in the paste. `assemble` makes a group that the simulation can start from, and `whatif`
//! tries crashes and deploys on it. A paste that is an error or a configuration goes to
//! `diagnosis`.

pub mod answer;
mod assemble;
mod columns;
mod described;
mod diagnosis;
mod facts;
mod limits;
mod link;
mod other_text;
mod overview;
mod read;
mod row;
mod rules;
mod topics;
mod values;
pub mod whatif;
mod wrapped;

pub use described::{
    Data, Described, DescribedMember, DescribedPartition, DescribedTopic, GroupState,
};

use crate::world::World;
use ::link::shorten;
use answer::{Answer, WhatIfStudy};
use assemble::Played;
use diagnosis::KAFKA;
use explainer::own_data::{Finding, Fit, Import, Imported, InputMode, Rank, Reading, Text, judge};
use explainer::words::{count, listed};
use explainer::{Run, Studies, Study, pasted};
use facts::Group;
use parsers::configuration::Version;
use parsers::known_errors::{self, Occurrence};
use read::Output;
use std::any::Any;
use std::collections::BTreeSet;
use std::rc::Rc;
use topics::Cluster;

const FIELDS: &str = include_str!("fields.tsv");
/// Of a paste with several groups, only the most important findings are shown.
const MAX_FINDINGS: usize = 8;

pub const IMPORTS: &[Import] = &[
    Import {
        key: "group",
        kind: "kafka",
        title: "Your group",
        hint: "Paste what “kafka-consumer-groups.sh --bootstrap-server BROKER --describe --group \
               NAME” prints, also with --members, --verbose or --state. You can add what \
               “kafka-topics.sh --describe” prints, and “rpk group describe” works, too. Paste \
               two runs to see whether the group is stuck, too slow or catching up.",
        example: EXAMPLE,
        fit: other_text::fit,
        fields: FIELDS,
        input_mode: InputMode::Whole,
        most_bytes: 4 << 20,
        read,
    },
    Import {
        kind: "kafka-config",
        hint: "An error or a log of a broker, the Java client, Spring, librdkafka, KafkaJS, \
               sarama, franz-go or kafka-python. Or their settings: properties, YAML, environment \
               variables, code, a client’s logged values, or a diff.",
        example: "max.poll.interval.ms=20000\n\
                  max.poll.records=200\n\
                  WARN consumer poll timeout has expired.",
        fit: diagnosis::fit,
        fields: FIELDS,
        read,
        ..parsers::diagnosis::IMPORT
    },
];

const EXAMPLE: &str = "\
$ kafka-consumer-groups.sh --bootstrap-server kafka-1:9092 --describe --group billing

GROUP           TOPIC           PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG             CONSUMER-ID                                    HOST            CLIENT-ID
billing         invoices        0          48210           48231           21              billing-a-6f1d2c0e-8f0b-4c55-9a35-0d5e7a1b2c3d /10.1.0.11      billing-a
billing         invoices        1          47902           47902           0               billing-a-6f1d2c0e-8f0b-4c55-9a35-0d5e7a1b2c3d /10.1.0.11      billing-a
billing         invoices        2          51377           51398           21              billing-b-0b7e9d14-35ac-47d2-8e61-f2a90c4d7b18 /10.1.0.12      billing-b
billing         invoices        3          46020           46033           13              billing-b-0b7e9d14-35ac-47d2-8e61-f2a90c4d7b18 /10.1.0.12      billing-b
billing         invoices        4          49115           49120           5               billing-c-c94a5f03-7d2e-4b86-a1f0-58e3d6b7029a /10.1.0.13      billing-c
billing         invoices        5          50008           50009           1               billing-c-c94a5f03-7d2e-4b86-a1f0-58e3d6b7029a /10.1.0.13      billing-c
billing         refunds         0          3310            3310            0               billing-a-6f1d2c0e-8f0b-4c55-9a35-0d5e7a1b2c3d /10.1.0.11      billing-a
billing         refunds         1          2975            2981            6               billing-b-0b7e9d14-35ac-47d2-8e61-f2a90c4d7b18 /10.1.0.12      billing-b
billing         refunds         2          3102            3102            0               billing-c-c94a5f03-7d2e-4b86-a1f0-58e3d6b7029a /10.1.0.13      billing-c

$ kafka-consumer-groups.sh --bootstrap-server kafka-1:9092 --describe --group billing --state

GROUP           COORDINATOR (ID)          ASSIGNMENT-STRATEGY  STATE                #MEMBERS
billing         kafka-2:9092  (2)         range                Stable               3

$ kafka-topics.sh --bootstrap-server kafka-1:9092 --describe --topic invoices
Topic: invoices\tTopicId: 5Yk0mB2nQ0u4s1aVb7c8dw\tPartitionCount: 6\tReplicationFactor: 2\tConfigs: min.insync.replicas=1
\tTopic: invoices\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: 1,2\tElr: N/A\tLastKnownElr: N/A
\tTopic: invoices\tPartition: 1\tLeader: 2\tReplicas: 2,3\tIsr: 2,3\tElr: N/A\tLastKnownElr: N/A
\tTopic: invoices\tPartition: 2\tLeader: 3\tReplicas: 3,1\tIsr: 3,1\tElr: N/A\tLastKnownElr: N/A
\tTopic: invoices\tPartition: 3\tLeader: 1\tReplicas: 1,2\tIsr: 1,2\tElr: N/A\tLastKnownElr: N/A
\tTopic: invoices\tPartition: 4\tLeader: 2\tReplicas: 2,3\tIsr: 2,3\tElr: N/A\tLastKnownElr: N/A
\tTopic: invoices\tPartition: 5\tLeader: 3\tReplicas: 3,1\tIsr: 3,1\tElr: N/A\tLastKnownElr: N/A";

fn read(text: &Text) -> Result<Reading, String> {
    let has_no_listing =
        other_text::fit(text.as_str()) < Fit::Likely && !text.as_str().contains("CURRENT-OFFSET");
    if has_no_listing && let Some(reading) = diagnosis::read(text) {
        return Ok(reading);
    }

    let output = read::parse(text);
    let cluster = &output.cluster;
    let is_doubtful = cluster.has_bad_lines || !output.errors.is_empty();
    let groups = Group::all_in(&output.tables, is_doubtful);
    if groups.is_empty() && cluster.counts.is_empty() && cluster.partitions.is_empty() {
        return diagnosis::read(text).ok_or_else(|| other_text::refusal(text, &output.rejected));
    }
    for (line, why) in &output.rejected {
        text.reject(*line, why);
    }

    // Only one group is simulated: the first that has offsets.
    let no_group = Group::default();
    let with_offsets = groups.iter().find(|group| !group.history.is_empty());
    let group = with_offsets.or(groups.first()).unwrap_or(&no_group);

    let known_errors = known_errors::find(text, KAFKA.errors);
    let findings = findings(&groups, &output, errors(&known_errors, &output, text));
    let mut imported = Imported::new(title(&groups), summary(&groups, &output), findings);
    imported = overview::add(imported, &groups, cluster);
    imported.findings.extend(limits::of_paste(group));

    let mut played = Played::new(&group.first, cluster);
    if !played.group.topics.is_empty() {
        played.left_out.push((groups.len().saturating_sub(1) as u64, "other group"));
        imported = with_simulation(imported, text, group, cluster, played);
    }
    Ok(Reading::Done(imported))
}

/// Adds the run that simulates a group, with the settings that the rest of the paste states.
fn with_simulation(
    mut imported: Imported,
    text: &Text,
    group: &Group,
    cluster: &Cluster,
    played: Played,
) -> Imported {
    // A configuration can only be in the lines that have not been understood yet.
    let mut read_lines: BTreeSet<_> = text.marks().iter().map(|(at, _)| at.line).collect();
    let topic_lines = text.lines().filter(|line| line.text.contains("Topic:"));
    read_lines.extend(topic_lines.map(|line| line.number));
    let configuration = KAFKA.configuration(text, Version::After, &read_lines);

    // Later values override earlier ones.
    let replication = played.replication(cluster);
    let mut settings = played.settings();
    settings.extend(replication.iter().map(|(setting, value)| (setting.key(), value.to_string())));
    settings.extend(configuration.link_parts());

    // The link also records which settings the paste has stated.
    let mut record = configuration.record_for(&configuration.settings);
    record.stated.extend(replication.iter().map(|(setting, _)| setting.key().into()));
    settings.push((pasted::KEY, record.write()));

    configuration.report_in(&mut imported);
    imported.findings.extend(limits::of_simulation(group, &played, &configuration));
    let described = Rc::new(played.group);
    if let Some(answer) = Answer::of_paste(&described, &settings) {
        imported = imported.analysing(answer);
    }
    imported.playing(described, settings)
}

fn findings(groups: &[Group], output: &Output, errors: Vec<Finding>) -> Vec<Finding> {
    // A fault of the brokers may be the cause of the group's, so it comes first.
    let of_brokers = judge(&output.cluster, rules::brokers::RULES);
    let (mut findings, lesser): (Vec<_>, Vec<_>) =
        of_brokers.into_iter().partition(|finding| finding.rank == Rank::Fault);
    findings.extend(errors);
    match groups {
        [group] => findings.extend(judge(group, rules::RULES)),
        several => findings.extend(findings_of_several(several)),
    }
    findings.extend(lesser);
    findings
}

/// A finding for each known error message in the paste, and one for all that are unknown.
fn errors(known: &[Occurrence], output: &Output, text: &Text) -> Vec<Finding> {
    let described = &output.cluster.partitions;
    let is_other_topic =
        |name: &str| !described.is_empty() && described.keys().all(|(topic, _)| topic != name);

    let mut findings = Vec::new();
    for occurrence in known {
        let mut finding = occurrence.finding();
        let mut lines = occurrence.lines.iter().chain(&output.errors);
        if let Some(topic) = lines.find_map(|at| other_text::topic_in_error(text.at(*at)))
            && is_other_topic(topic)
        {
            let warning = format!("The error is about another topic, “{}”. ", shorten(topic));
            finding.reason.insert_str(0, &warning);
        }
        findings.push(finding);
    }
    findings.extend(unknown_errors(known, output, text));
    findings
}

fn unknown_errors(known: &[Occurrence], output: &Output, text: &Text) -> Option<Finding> {
    let known_lines: BTreeSet<u32> =
        known.iter().flat_map(|occurrence| &occurrence.lines).map(|at| at.line).collect();
    // A known message may begin in the line above, unless the known line begins a message itself.
    let is_continuation = |number: u32| {
        text.line(number)
            .is_some_and(|line| !line.text.contains("WARN") && !line.text.contains("ERROR"))
    };
    let is_known = |line: u32| {
        known_lines.contains(&line)
            || (known_lines.contains(&(line + 1)) && is_continuation(line + 1))
    };

    let unknown: Vec<_> = output.errors.iter().copied().filter(|at| !is_known(at.line)).collect();
    let head = format!("Line {} reports a problem that we cannot explain.", unknown.first()?.line);
    let finding = Finding::risk(head).because("It may matter more than the other findings.");
    Some(finding.on(unknown).leading())
}

/// The most important findings of all groups, each headed by its group's name. Within a rank, the
/// group with the most lag comes first.
fn findings_of_several(groups: &[Group]) -> Vec<Finding> {
    let mut by_lag: Vec<_> = groups.iter().collect();
    by_lag.sort_by_cached_key(|group| u64::MAX - facts::lag(&group.rows()));
    let mut findings = Vec::new();
    for group in by_lag {
        let named = |finding: Finding| Finding {
            head: format!("“{}”: {}", shorten(&group.name), finding.head),
            ..finding
        };
        findings.extend(judge(group, rules::RULES).into_iter().map(named));
        findings.extend(rules::left_over(group, groups).map(named));
    }
    findings.sort_by_key(|finding| finding.rank);

    if findings.len() > MAX_FINDINGS {
        let more = count(findings.len() - MAX_FINDINGS, "more finding");
        findings.truncate(MAX_FINDINGS);
        findings.push(
            Finding::note(format!("This list leaves out {more}."))
                .check("Paste one group alone to see all of its own."),
        );
    }
    findings
}

fn title(groups: &[Group]) -> String {
    match groups {
        [] => "Your topics".into(),
        [group] if group.name.is_empty() => "Your group".into(),
        [group] => format!("Your group “{}”", shorten(&group.name)),
        several => format!("Your {}", count(several.len(), "group")),
    }
}

fn summary(groups: &[Group], output: &Output) -> String {
    if groups.is_empty() {
        let topics: BTreeSet<_> = output.cluster.topic_names().collect();
        return format!("{}, and no consumer group", count(topics.len(), "topic"));
    }

    let partitions: u64 = groups.iter().map(|group| group.history.len() as u64).sum();
    let consumers = groups.iter().map(|group| group.now.consumers()).fold(0, u64::saturating_add);
    let mut counts = Vec::new();
    if partitions > 0 {
        counts.push(count(partitions, "partition"));
    }
    if consumers > 0 {
        counts.push(count(consumers, "consumer"));
    }
    if counts.is_empty() {
        return "Only its state".into();
    }

    let counts = listed(&counts);
    match groups.iter().map(Group::runs).max() {
        Some(2) => format!("Two runs, with {counts}"),
        Some(runs @ 3..) => format!("{}, with {counts}", count(runs, "run")),
        _ => counts,
    }
}

/// Stores the group that `read` has made for the simulation.
pub fn adopt(data: &mut Data, made: Box<dyn Any>) {
    if let Ok(group) = made.downcast::<Rc<Described>>() {
        data.group = Some(*group);
    }
}

pub struct WhatIfStudies;

impl Studies<World> for WhatIfStudies {
    /// The background computation that answers “what if” questions about a pasted group, such as
    /// what happens if a consumer crashes.
    fn studies(&self, run: &Run<World>) -> Vec<Box<dyn Study>> {
        match Answer::new(run.settings, run.seed, run.data) {
            Some(answer) => vec![Box::new(WhatIfStudy(answer))],
            None => Vec::new(),
        }
    }
}
