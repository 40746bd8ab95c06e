//! Advice that several rules share. A finding's *check* tells the user how to confirm it. Its
//! *decision* names a change that the user might make, the risks of that, and the manual's page.

use crate::import::facts::Group;
use explainer::own_data::{Finding, argument};

pub const LIVE_BROKERS: &str = "`kafka-broker-api-versions.sh --bootstrap-server BROKER | grep \
                                id:` lists the live brokers. A missing one is down or cut off. \
                                For a listed one, server.log shows disk and replication errors.";
pub const BUSY_OR_WAITING: &str = "`top` on a consumer’s host shows whether it is busy. If not, \
                                   its log may show a record that keeps failing, or a slow \
                                   service that it waits for.";

pub fn describe_group(group: &Group, options: &str) -> String {
    let name = argument(&group.name, "GROUP");
    format!(
        "`kafka-consumer-groups.sh --bootstrap-server BROKER --describe --group {name}{options}`"
    )
}

pub fn second_run(group: &Group, meaning: &str) -> String {
    format!("Run {} again in a minute, and paste both. {meaning}", describe_group(group, ""))
}

pub fn describe_topic(topic: &str) -> String {
    format!(
        "`kafka-topics.sh --bootstrap-server BROKER --describe --topic {}`",
        argument(topic, "TOPIC")
    )
}

pub fn moving_offsets(finding: Finding) -> Finding {
    finding.decision(
        "Whether to move the offset with --reset-offsets.",
        "All consumers must stop. Without --topic TOPIC:PARTITION, every partition’s offset is \
         overwritten. A later offset skips records; an earlier one processes them twice.",
        "https://kafka.apache.org/44/operations/basic-kafka-operations/#managing-consumer-groups",
    )
}

pub fn adding_partitions(finding: Finding) -> Finding {
    finding.lesson("kafka/order.7").decision(
        "Whether to add partitions.",
        "It cannot be undone, and any backlog stays in the old partitions. Keys change their \
         partition, so new records can overtake older ones, and stateful Kafka Streams \
         applications stop. With auto.offset.reset=latest, consumers can miss a new partition’s \
         first records.",
        "https://kafka.apache.org/44/operations/basic-kafka-operations/#modifying-topics",
    )
}

pub fn adding_replicas(finding: Finding) -> Finding {
    finding.check(LIVE_BROKERS).decision(
        "Whether to add replicas by a reassignment.",
        "Copying can fill the network and the disks, and a broker left out of the plan deletes its \
         replica. Writes with acks=all can fail until min.insync.replicas are in sync.",
        "https://kafka.apache.org/44/operations/basic-kafka-operations/#increasing-replication-factor",
    )
}
