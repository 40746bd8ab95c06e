//! How each client applies each remedy: the lines to put into its configuration or code, and what
//! they cost or risk. `recorder/record_remedies.py` tries all lines with their client.

use crate::client::Client;
use explainer::faults::Instruction;

const PRODUCER_MANUAL: &str = "https://kafka.apache.org/43/configuration/producer-configs/";
const CONSUMER_MANUAL: &str = "https://kafka.apache.org/43/configuration/consumer-configs/";
const DESIGN_MANUAL: &str = "https://kafka.apache.org/43/design/design/";
const FRANZ_GO_MANUAL: &str = "https://pkg.go.dev/github.com/twmb/franz-go/pkg/kgo";

pub fn acks_all(client: Client) -> Instruction {
    Instruction::lines(match client {
        Client::Java | Client::Librdkafka => "acks=all",
        // In Spring, a setting under `properties` has priority over its other spellings.
        Client::Spring => "spring.kafka.producer.properties.acks=all",
        Client::Streams => "producer.acks=all",
        Client::KafkaJs => "producer.send({ ...record, acks: -1 })",
        Client::Sarama => "config.Producer.RequiredAcks = sarama.WaitForAll",
        Client::FranzGo => "kgo.RequiredAcks(kgo.AllISRAcks()),",
        Client::KafkaPython => {
            "# Before KafkaProducer(**producer_config):\nproducer_config.update(acks='all')"
        }
        Client::Unknown => {
            return Instruction::manual("Set your producer’s acks to all.", PRODUCER_MANUAL);
        }
    })
}

/// These lines also set acks=all, which idempotence needs.
pub fn idempotence(client: Client) -> Vec<Instruction> {
    let lines = match client {
        Client::Java | Client::Librdkafka => "acks=all\nenable.idempotence=true",
        Client::Spring => {
            "spring.kafka.producer.properties.acks=all\n\
             spring.kafka.producer.properties.enable.idempotence=true"
        }
        Client::Streams => "producer.acks=all\nproducer.enable.idempotence=true",
        Client::KafkaJs => {
            "kafka.producer({ ...producerOptions, idempotent: true, maxInFlightRequests: 1 })\n\
             producer.send({ ...record, acks: -1 })"
        }
        Client::Sarama => {
            "config.Producer.RequiredAcks = sarama.WaitForAll\n\
             config.Producer.Idempotent = true\n\
             config.Net.MaxOpenRequests = 1"
        }
        Client::KafkaPython => {
            "# Before KafkaProducer(**producer_config):\n\
             producer_config.update(acks='all', enable_idempotence=True)"
        }
        Client::FranzGo => {
            let text =
                "Remove kgo.DisableIdempotentWrite and kgo.MaxProduceRequestsInflightPerBroker.";
            return vec![Instruction::manual(text, FRANZ_GO_MANUAL), acks_all(client)];
        }
        Client::Unknown => {
            let text = "Turn on your producer’s idempotence, which Java calls enable.idempotence, \
                        with acks=all.";
            return vec![Instruction::manual(text, PRODUCER_MANUAL)];
        }
    };
    vec![Instruction::lines(lines)]
}

/// For an application with transactions, whose own lines cover only the producer of its results.
pub fn idempotent_input() -> Instruction {
    Instruction::manual(
        "The producer that writes the input needs idempotence and acks=all, too.",
        DESIGN_MANUAL,
    )
}

pub fn cost_of_idempotence(client: Client) -> &'static str {
    match client {
        Client::KafkaJs | Client::Sarama => {
            "The producer sends one request at a time to each broker."
        }
        Client::FranzGo => "You can no longer choose how many requests are in flight.",
        Client::Unknown => "Most clients then limit the requests in flight.",
        _ => "The producer has at most 5 requests in flight to each broker.",
    }
}

/// The other settings with which an idempotent producer does not start.
pub fn conflicts_of_idempotence(client: Client) -> &'static str {
    match client {
        Client::KafkaJs | Client::Sarama => "The producer refuses to start without retries.",
        Client::FranzGo => "The client refuses to start if a later option sets other acks.",
        Client::Unknown => {
            "Your client may lack idempotence, or refuse it with your other settings."
        }
        _ => {
            "The producer refuses to start without retries, or with more than 5 requests in flight."
        }
    }
}

/// Makes a consumer without a committed offset begin with the oldest record.
pub fn earliest(client: Client) -> Instruction {
    Instruction::lines(match client {
        Client::Java | Client::Librdkafka => "auto.offset.reset=earliest",
        Client::Spring => "spring.kafka.consumer.properties.auto.offset.reset=earliest",
        // This prefix has priority over `consumer.`, and over none.
        Client::Streams => "main.consumer.auto.offset.reset=earliest",
        Client::KafkaJs => "consumer.subscribe({ ...subscription, fromBeginning: true })",
        Client::Sarama => "config.Consumer.Offsets.Initial = sarama.OffsetOldest",
        Client::FranzGo => "kgo.ConsumeStartOffset(kgo.NewOffset().AtStart()),",
        Client::KafkaPython => {
            "# Before KafkaConsumer(**consumer_config):\n\
             consumer_config.update(auto_offset_reset='earliest')"
        }
        Client::Unknown => {
            let text = "Let a consumer without a committed offset begin with the oldest record. \
                        Java calls this setting auto.offset.reset.";
            return Instruction::manual(text, CONSUMER_MANUAL);
        }
    })
}

/// Makes a consumer commit only the records that it has processed.
pub fn late_commits(client: Client) -> Instruction {
    match client {
        Client::Java => Instruction::lines(
            "enable.auto.commit=false\n# Commit each batch when its work is done.",
        ),
        Client::Spring => Instruction::lines(
            "spring.kafka.consumer.properties.enable.auto.commit=false\n\
             # Finish the work before the listener returns.",
        ),
        Client::Streams => Instruction::manual(
            "No setting does this. Finish each record’s work in the stream thread.",
            "https://kafka.apache.org/documentation/streams/",
        ),
        Client::Librdkafka => Instruction::lines(
            "enable.auto.commit=true\n\
             enable.auto.offset.store=false\n\
             # After each record’s work, call store_offsets (Go: StoreMessage, .NET: StoreOffset).",
        ),
        Client::KafkaJs => Instruction::lines(
            "consumer.run({ ...runOptions, autoCommit: true })\n// Await the work in eachMessage.",
        ),
        Client::Sarama => Instruction::lines(
            "config.Consumer.Offsets.AutoCommit.Enable = true\n\
             // Call MarkMessage after each record’s work.",
        ),
        Client::FranzGo => Instruction::manual(
            "Use kgo.AutoCommitMarks in place of any kgo.GreedyAutoCommit or \
             kgo.DisableAutoCommit, and call MarkCommitRecords after each record’s work.",
            FRANZ_GO_MANUAL,
        ),
        Client::KafkaPython => Instruction::lines(
            "# Before KafkaConsumer(**consumer_config):\n\
             consumer_config.update(enable_auto_commit=False)\n\
             # Call commit when a batch’s work is done.",
        ),
        Client::Unknown => Instruction::manual(
            "Turn automatic commits off, and commit each batch when its work is done.",
            CONSUMER_MANUAL,
        ),
    }
}

pub fn risk_of_late_commits(client: Client) -> &'static str {
    match client {
        // These commit by themselves when the application's function returns.
        Client::Spring | Client::Streams | Client::KafkaJs => {
            "Work that goes on after your function has returned is still skipped after a crash."
        }
        _ => {
            "If your code never marks or commits a record, each restart begins at the old offset, \
             or skips to the end."
        }
    }
}

/// Makes an application commit its results and its offsets in one transaction.
pub fn transactions(client: Client) -> Vec<Instruction> {
    let lines = match client {
        Client::Java => {
            "enable.auto.commit=false\n\
             isolation.level=read_committed\n\
             # The producer of the results, with an id of its own in each process:\n\
             acks=all\n\
             enable.idempotence=true\n\
             transactional.id=APP-INSTANCE\n\
             # Send each batch’s results in a transaction, and its offsets with \
             sendOffsetsToTransaction.\n\
             # Give that call the consumer’s groupMetadata(), taken right after the poll."
        }
        Client::Spring => {
            "spring.kafka.consumer.properties.enable.auto.commit=false\n\
             spring.kafka.consumer.properties.isolation.level=read_committed\n\
             spring.kafka.producer.properties.acks=all\n\
             spring.kafka.producer.properties.enable.idempotence=true\n\
             # A prefix of its own in each process:\n\
             spring.kafka.producer.transaction-id-prefix=APP-INSTANCE-\n\
             # Send the results with Spring Boot’s KafkaTemplate, in the listener’s thread."
        }
        Client::Streams => {
            "processing.guarantee=exactly_once_v2\n\
             producer.acks=all\n\
             producer.enable.idempotence=true"
        }
        Client::Librdkafka => {
            "enable.auto.commit=false\n\
             isolation.level=read_committed\n\
             # The producer of the results, with an id of its own in each process:\n\
             acks=all\n\
             enable.idempotence=true\n\
             transactional.id=APP-INSTANCE\n\
             # Send each batch’s results in a transaction, and its offsets with \
             send_offsets_to_transaction.\n\
             # Give that call the consumer’s group metadata, taken right after the poll."
        }
        Client::KafkaJs => {
            "kafka.consumer({ ...consumerOptions, readUncommitted: false })\n\
             consumer.run({ ...runOptions, autoCommit: false })\n\
             // One producer for each input partition, made anew after each rebalance.\n\
             // Its id must be the same in every process.\n\
             kafka.producer({ ...producerOptions, transactionalId: `APP-${topic}-${partition}`, \
             idempotent: true, \
             maxInFlightRequests: 1 })\n\
             // Begin the transaction before the work. After the work, and before its commit:\n\
             await transaction.send({ ...record, acks: -1 })\n\
             await transaction.sendOffsets({ consumerGroupId, topics: [{ topic, partitions: [{ \
             partition, offset: \
             String(BigInt(message.offset) + 1n) }] }] })"
        }
        Client::Sarama => {
            "config.Consumer.Offsets.AutoCommit.Enable = false\n\
             config.Consumer.IsolationLevel = sarama.ReadCommitted\n\
             config.Producer.RequiredAcks = sarama.WaitForAll\n\
             config.Producer.Idempotent = true\n\
             config.Net.MaxOpenRequests = 1\n\
             // An id of its own in each process:\n\
             config.Producer.Transaction.ID = \"APP-INSTANCE\"\n\
             if !config.Version.IsAtLeast(sarama.V2_5_0_0) { config.Version = sarama.V2_5_0_0 }\n\
             \n\
             // In each transaction, after the results. A static member passes its instance id for \
             the first nil.\n\
             member := sarama.NewConsumerGroupMetadataFromSession(session, groupID, nil)\n\
             err = producer.AddMessageToTxnWithGroupMetadata(message, member, nil)"
        }
        Client::FranzGo => {
            let lines = "// Options of kgo.NewGroupTransactSession; call Begin and End around each \
                         batch.\n\
                         kgo.RequiredAcks(kgo.AllISRAcks()),\n\
                         kgo.FetchIsolationLevel(kgo.ReadCommitted()),\n\
                         // An id of its own in each process:\n\
                         kgo.TransactionalID(\"APP-INSTANCE\"),";
            let text = "Remove any kgo.DisableIdempotentWrite and \
                        kgo.MaxProduceRequestsInflightPerBroker.";
            return vec![Instruction::manual(text, FRANZ_GO_MANUAL), Instruction::lines(lines)];
        }
        Client::KafkaPython => {
            "# Before KafkaConsumer(**consumer_config):\n\
             consumer_config.update(enable_auto_commit=False, isolation_level='read_committed')\n\
             # Before KafkaProducer(**producer_config), with an id of its own in each process:\n\
             producer_config.update(acks='all', enable_idempotence=True, \
             transactional_id='APP-INSTANCE')\n\
             # Send each batch’s results in a transaction, and its offsets with \
             send_offsets_to_transaction.\n\
             # Give that call the consumer’s group_metadata(), taken right after the poll."
        }
        Client::Unknown => {
            let text = "Send each batch’s results and offsets in one transaction. Look up in your \
                        client’s manual how to choose the transactional id: clients differ in how \
                        they fence a frozen consumer.";
            return vec![Instruction::manual(text, DESIGN_MANUAL)];
        }
    };
    vec![Instruction::lines(lines)]
}

pub fn risk_of_transactions(client: Client) -> &'static str {
    match client {
        Client::Java | Client::Librdkafka | Client::FranzGo => {
            "Processes that share a transactional id stop each other."
        }
        Client::Spring => {
            "Every send outside a transaction then throws, such as one from a web request: wrap it \
             in executeInTransaction. Processes that share a prefix stop each other."
        }
        Client::Streams => {
            "A transaction that outlasts transaction.timeout.ms, here 10 s by default, is aborted."
        }
        Client::KafkaPython => {
            "With a group_metadata() that is taken after the work, a frozen consumer can still \
             commit a second result. Processes that share a transactional id stop each other."
        }
        Client::KafkaJs => {
            "KafkaJS fences a frozen consumer only by the id, so an id for each process does not \
             help. A consumer that freezes before its producer’s first transaction still commits a \
             second result."
        }
        Client::Sarama => {
            "With AddMessageToTxn, or a Version below 2.5, a frozen consumer still commits a \
             second result. Processes that share a transactional id stop each other."
        }
        Client::Unknown => {
            "Your client may lack transactions, or let a frozen consumer commit a second result."
        }
    }
}
