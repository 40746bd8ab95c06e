//! Detects which Kafka client a pasted configuration, log or piece of code is for, by searching it
//! for telltale strings (“signs”).

use crate::client::Client;

// A list of signs has ` | ` between them. A sign with ` & ` needs all its fragments. Case matters.

/// Libraries and frameworks with defaults of their own. Many are built on a known client, and would
/// pass for it.
const OTHERS: &str = "segmentio | kafka.Writer | kafka.NewWriter | kafka.NewReader | aiokafka | \
     AIOKafka | faust | quixstreams | mp.messaging | quarkus | smallrye | cloud.stream | \
     CLOUD_STREAM | cloud: & stream: | akka. | pekko. | micronaut | reactor.kafka | flink | \
     Flink | readStream | connector.class | camel. | logstash | output.kafka | watermill | \
     karafka | Karafka | WaterDrop | KafkaFlow | MassTransit | kafka-javascript | kafka-node | \
     ruby-kafka | Kafka.new(";

const SIGNS: [(Client, &str); 7] = [
    (
        Client::Spring,
        "spring.kafka | SPRING_KAFKA | spring: & kafka: | springframework.kafka | @KafkaListener \
         | KafkaTemplate | DefaultKafka | KafkaListenerContainerFactory | ContainerProperties",
    ),
    (
        Client::Streams,
        "StreamsConfig | KafkaStreams | StreamsBuilder | kafka.streams | processing.guarantee | \
         num.stream.threads | application.id | streams: & application-id",
    ),
    (
        Client::Librdkafka,
        "rdkafka | rd_kafka | RdKafka | Rdkafka | confluent_kafka | confluent-kafka | \
         Confluent.Kafka | kafka.ConfigMap | enable.auto.offset.store | EnableAutoOffsetStore | \
         queue.buffering.max.messages | queue.buffering.max.kbytes | BootstrapServers = & Config \
         | 'bootstrap.servers': | ClientConfig::new",
    ),
    (
        Client::KafkaJs,
        "kafkajs | KafkaJS | eachMessage | eachBatch | fromBeginning | kafka.consumer( | \
         kafka.producer( | new Kafka({ | Transport.KAFKA",
    ),
    (
        Client::Sarama,
        "sarama | Sarama | .Producer.RequiredAcks | .Producer.Return. | .Consumer.Offsets. | \
         .Consumer.Group.",
    ),
    (Client::FranzGo, "kgo. | franz-go | waiting for user revoke"),
    (
        Client::KafkaPython,
        "kafka-python | from kafka import | KafkaProducer( & bootstrap_servers | KafkaConsumer( & \
         bootstrap_servers",
    ),
];

/// Spring and Streams show these, too, so they count only if nothing else does.
const JAVA: &str = "ProducerConfig. | ConsumerConfig. | ProducerConfig values | ConsumerConfig \
                    values | KafkaProducer< | KafkaConsumer< | org.apache.kafka.clients | \
                    org.apache.kafka.common.serialization | kafka-clients";

const CONSTRUCTORS: &str = "sarama.New | kgo.NewClient( | new Kafka({ | kafka.consumer( | \
                            kafka.producer( | bootstrap.servers | bootstrap-servers | \
                            bootstrap_servers | BootstrapServers | BOOTSTRAP_SERVERS";

fn shows(text: &str, signs: &str) -> bool {
    signs.split(" | ").any(|sign| sign.split(" & ").all(|fragment| text.contains(fragment)))
}

/// `None` unless the text shows exactly one of the known clients.
pub fn client(text: &str) -> Option<Client> {
    if shows(text, OTHERS) {
        return None;
    }
    let shown: Vec<Client> =
        SIGNS.iter().filter(|(_, signs)| shows(text, signs)).map(|(client, _)| *client).collect();
    match shown[..] {
        [] if shows(text, JAVA) => Some(Client::Java),
        [only] => Some(only),
        // Spring Boot configures Streams, too. Plain consumers beside it would have other defaults.
        [Client::Spring, Client::Streams] if !shows(text, "consumer | listener | Listener") => {
            Some(Client::Streams)
        }
        _ => None,
    }
}

/// Whether the text sets up a known client, though perhaps with nothing but its defaults.
pub fn creates_client(text: &str) -> bool {
    shows(text, CONSTRUCTORS) && client(text).is_some()
}
