//! Kafka's client libraries: how they differ in the model, and their defaults.

use crate::settings::{Acks, AssignorChoice, Commit, OffsetReset, Setting};
use explainer::Assignment;

explainer::choice! {
    /// The library of the producers and consumers.
    pub enum Client {
        Java = ("java", "Java"),
        Spring = ("spring", "Spring Kafka"),
        Streams = ("streams", "Kafka Streams"),
        Librdkafka = ("librdkafka", "librdkafka, Confluent’s"),
        KafkaJs = ("kafkajs", "KafkaJS"),
        Sarama = ("sarama", "sarama"),
        FranzGo = ("franz-go", "franz-go"),
        KafkaPython = ("kafka-python", "kafka-python"),
        Unknown = ("unknown", "Not known"),
    }
}

impl Client {
    /// The library and version whose defaults apply. An unknown client is simulated as Java's.
    pub fn release(self) -> &'static str {
        match self {
            Client::Java | Client::Unknown => "Kafka 4.3",
            Client::Spring => "Spring Kafka 4.2",
            Client::Streams => "Kafka Streams 4.3",
            Client::Librdkafka => "librdkafka 2.16",
            Client::KafkaJs => "KafkaJS 2.2",
            Client::Sarama => "sarama 1.62",
            Client::FranzGo => "franz-go 1.22",
            Client::KafkaPython => "kafka-python 3.0",
        }
    }

    /// The client's defaults, as far as they differ from the defaults of `Settings`. A test
    /// compares them with the recording of the real clients in `tests/truth/clients.json`.
    pub fn defaults(self) -> Vec<Assignment> {
        // Several clients share these.
        let latest = Setting::Reset.to(OffsetReset::Latest);
        let usual_batch = Setting::MaxPollRecords.to(500);
        let no_idempotence = Setting::Idempotent.to(false);
        let cooperative = Setting::Assignor.to(AssignorChoice::CooperativeSticky);
        let rebalance_timeout = Setting::MaxPollInterval.to(60);

        match self {
            Client::Java | Client::KafkaPython | Client::Unknown => vec![latest, usual_batch],
            Client::Spring => vec![latest, usual_batch, Setting::Commit.to(Commit::AfterBatch)],
            Client::Streams => vec![
                cooperative,
                Setting::MaxPollRecords.to(1_000),
                Setting::Commit.to(Commit::Periodic),
                Setting::CommitInterval.to(30_000),
            ],
            Client::Librdkafka => vec![latest, no_idempotence, Setting::MaxPollRecords.to(1)],
            Client::KafkaJs => vec![
                latest,
                usual_batch,
                no_idempotence,
                rebalance_timeout,
                Setting::Assignor.to(AssignorChoice::RoundRobin),
                Setting::Commit.to(Commit::AfterBatch),
                Setting::SessionTimeout.to(30),
            ],
            Client::Sarama => vec![
                latest,
                usual_batch,
                no_idempotence,
                rebalance_timeout,
                Setting::Acks.to(Acks::Leader),
                Setting::Commit.to(Commit::Periodic),
                Setting::CommitInterval.to(1_000),
                Setting::SessionTimeout.to(10),
            ],
            Client::FranzGo => vec![usual_batch, cooperative, rebalance_timeout],
        }
    }

    /// Whether a consumer leaves its group after `max.poll.interval.ms`. The others have only a
    /// rebalance timeout.
    pub fn has_poll_limit(self) -> bool {
        !matches!(self, Client::KafkaJs | Client::Sarama | Client::FranzGo)
    }

    /// Whether the client has the setting `max.poll.records`, which limits the size of a batch.
    pub fn has_max_poll_records(self) -> bool {
        self.has_poll_limit() && self != Client::Librdkafka
    }
}
