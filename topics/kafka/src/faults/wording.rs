//! Each client's spelling of the deciding settings.

use crate::client::Client;

pub struct Wording {
    /// In the order of `Acks`.
    pub acks: [&'static str; 3],
    pub idempotence_off: &'static str,
    pub idempotence_on: &'static str,
    /// In the order of `OffsetReset`.
    pub reset: [&'static str; 2],
}

const JAVA: Wording = Wording {
    acks: ["acks=all", "acks=1", "acks=0"],
    idempotence_off: "enable.idempotence=false",
    idempotence_on: "enable.idempotence=true",
    reset: ["auto.offset.reset=earliest", "auto.offset.reset=latest"],
};

const KAFKA_JS: Wording = Wording {
    acks: ["acks: -1", "acks: 1", "acks: 0"],
    idempotence_off: "idempotent: false",
    idempotence_on: "idempotent: true",
    reset: ["fromBeginning: true", "fromBeginning: false"],
};

const SARAMA: Wording = Wording {
    acks: ["acks=all (WaitForAll)", "acks=1 (WaitForLocal)", "acks=0 (NoResponse)"],
    idempotence_off: "Idempotent = false",
    idempotence_on: "Idempotent = true",
    reset: ["OffsetOldest", "OffsetNewest"],
};

const FRANZ_GO: Wording = Wording {
    acks: ["acks=all (AllISRAcks)", "acks=1 (LeaderAck)", "acks=0 (NoAck)"],
    idempotence_off: "DisableIdempotentWrite",
    idempotence_on: "idempotent writes",
    reset: ["AtStart", "AtEnd"],
};

const KAFKA_PYTHON: Wording = Wording {
    acks: ["acks='all'", "acks=1", "acks=0"],
    idempotence_off: "enable_idempotence=False",
    idempotence_on: "enable_idempotence=True",
    reset: ["auto_offset_reset='earliest'", "auto_offset_reset='latest'"],
};

pub fn of(client: Client) -> &'static Wording {
    match client {
        Client::Java | Client::Spring | Client::Streams | Client::Librdkafka | Client::Unknown => {
            &JAVA
        }
        Client::KafkaJs => &KAFKA_JS,
        Client::Sarama => &SARAMA,
        Client::FranzGo => &FRANZ_GO,
        Client::KafkaPython => &KAFKA_PYTHON,
    }
}
