//! The names of the settings in the configuration of Kafka and Kubernetes, so that users can find a
//! setting by the name that they know. `needing` names another setting's value, without which the
//! setting has no effect.

use crate::settings::{AssignorChoice, InitialGroup, Setting};
use explainer::RealName;

pub fn all() -> Vec<RealName> {
    vec![
        RealName::new(Setting::Assignor, "partition.assignment.strategy"),
        RealName::new(Setting::Assignor, "group.protocol"),
        RealName::new(Setting::Assignor, "group.remote.assignor"),
        RealName::new(Setting::Partitions, "num.partitions"),
        RealName::new(Setting::StaticMembership, "group.instance.id"),
        RealName::new(Setting::ClientIds, "client.id"),
        RealName::new(Setting::Surge, "maxSurge"),
        RealName::new(Setting::Reset, "auto.offset.reset"),
        RealName::new(Setting::Commit, "enable.auto.commit"),
        RealName::new(Setting::Commit, "enable.auto.offset.store"),
        RealName::new(Setting::ReplicationFactor, "default.replication.factor"),
        RealName::new(Setting::Acks, "acks"),
        RealName::new(Setting::MinInSync, "min.insync.replicas")
            .needing(Setting::ReplicationFactor.to(3)),
        RealName::new(Setting::Idempotent, "enable.idempotence"),
        RealName::new(Setting::UncleanElection, "unclean.leader.election.enable"),
        RealName::new(Setting::MaxPollRecords, "max.poll.records"),
        RealName::new(Setting::PartitionFetchBytes, "max.partition.fetch.bytes"),
        RealName::new(Setting::FetchBytes, "fetch.max.bytes"),
        RealName::new(Setting::ReplicaFetchBytes, "replica.fetch.max.bytes")
            .needing(Setting::ReplicationFactor.to(3)),
        RealName::new(Setting::CommitInterval, "auto.commit.interval.ms"),
        RealName::new(Setting::SessionTimeout, "session.timeout.ms"),
        RealName::new(Setting::SessionTimeout, "group.consumer.session.timeout.ms")
            .needing(Setting::Assignor.to(AssignorChoice::Uniform)),
        RealName::new(Setting::HeartbeatInterval, "heartbeat.interval.ms")
            .needing(Setting::Assignor.to(AssignorChoice::Range)),
        RealName::new(Setting::MaxPollInterval, "max.poll.interval.ms"),
        RealName::new(Setting::InitialRebalanceDelay, "group.initial.rebalance.delay.ms")
            .needing(Setting::Assignor.to(AssignorChoice::Range))
            .needing(Setting::InitialGroup.to(InitialGroup::Empty)),
        RealName::new(Setting::BrokerSessionTimeout, "broker.session.timeout.ms"),
        RealName::new(Setting::MetadataMaxAge, "metadata.max.age.ms"),
        RealName::new(Setting::SpreadsKeysEvenly, "partitioner.class"),
    ]
}
