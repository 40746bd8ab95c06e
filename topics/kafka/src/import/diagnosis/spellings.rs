//! The names of Kafka's settings in the clients, in Spring and in `kafka-topics.sh`.

/// Settings that may occur with different values, since each client, topic or deployment has its
/// own.
pub const REPEATABLE: &[&str] = &["client.id", "transactional.id", "replicas", "NewTopic"];

/// Each entry lists the spellings of one setting, with its canonical name first. One with `*` in
/// front counts after any prefix, and one with `?` in front is used by other products, too.
pub const ALL: &[&str] = &[
    "num.partitions ?partitions",
    "default.replication.factor",
    "?replication.factor ?topic.replication.factor ?topic.creation.default.replication.factor",
    "?replicas",
    "?NewTopic",
    "min.insync.replicas ?*min.insync.replicas ?*min.in.sync.replicas",
    "unclean.leader.election.enable ?*unclean.leader.election.enable",
    "offsets.topic.replication.factor",
    "offsets.commit.required.acks",
    "?retention.ms ?log.retention.ms",
    // Producers
    "acks request.required.acks RequiredAcks ?*acks",
    "enable.idempotence ?idempotent ?*idempotence ?*idempotent",
    "DisableIdempotentWrite",
    "?retries ?retry.retries message.send.max.retries Producer.Retry.Max RecordRetries",
    "max.in.flight.requests.per.connection ?max.in.flight",
    "Net.MaxOpenRequests",
    "transactional.id transaction-id-prefix Producer.Transaction.ID ?*transactional.id \
     ?*transaction.id.prefix",
    "?kafka-clients ?kafka.version",
    // Commits
    "enable.auto.commit ?autoCommit Offsets.AutoCommit.Enable ?*enable.auto.commit \
     ?auto.commit.enable",
    "enable.auto.offset.store ?*enable.auto.offset.store",
    "auto.commit.interval.ms auto-commit-interval Offsets.AutoCommit.Interval \
     Offsets.CommitInterval ?offset_commit_interval_seconds",
    "?commit.interval.ms",
    "DisableAutoCommit",
    "GreedyAutoCommit",
    "AutoCommitMarks",
    "listener.ack-mode ?*ack-mode",
    "?async-acks",
    "processing.guarantee ?*processing.guarantee",
    "auto.offset.reset Offsets.Initial fromBeginning ConsumeResetOffset ?*auto.offset.reset \
     ?*offset.reset ?start_from_beginning ?begin_offset ?offset_reset_policy ?StartOffset",
    "ConsumeStartOffset",
    // The calls by which an application takes records, hands them on, or says that they are done.
    "?handler ?*poll ?*consume ?*consume.claim ?*poll.fetches ?*poll.records ?*read.message \
     ?KafkaListener ?eachMessage ?eachBatch ?*submit ?*commit ?*commit.sync ?*commit.async \
     ?*commit.message ?*commit.offsets ?*commit.records ?*commit.uncommitted.offsets \
     ?*mark.message ?*mark.offset ?*store.offset ?*store.offsets ?*store.message ?*acknowledge \
     ?*seek ?*seek.to.end",
    // Groups
    "partition.assignment.strategy Group.Rebalance.Strategy Group.Rebalance.GroupStrategies \
     partitionAssigners kgo.Balancers",
    "kgo.ServerSideBalancer",
    "group.instance.id kgo.InstanceID",
    "session.timeout.ms ?sessionTimeout ?session_timeout_seconds Group.Session.Timeout",
    "heartbeat.interval.ms ?heartbeatInterval ?heartbeat_rate_seconds Group.Heartbeat.Interval",
    "max.poll.records ?*max.poll.records",
    "max.poll.interval.ms max-poll-interval",
    "group.consumer.heartbeat.interval.ms",
    "rebalanceTimeout Group.Rebalance.Timeout",
    "?client.id",
    "?maxSurge",
];
