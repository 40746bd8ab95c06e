//! The explainer of message queues and delivery guarantees. A producer sends messages through
//! RabbitMQ or SQS to consumers, which the code calls *workers*. Each message charges a customer,
//! so a lost or a repeated message has a visible cost.
//!
//! The crate `flow` supplies the traffic, the workers' processing and the event loop, and `model`
//! has the data structure of a queue. This crate adds:
//!
//! - `broker`: delivery, acknowledgement and redelivery.
//! - `records`: the history that only the picture and the readouts need.
//! - `theory`: what queueing theory expects of a run.
//! - `faults`: the plan for the automatic search for failures.
//! - `picture`, `readouts`, `subjects`, `actions` and `settings`: what the user sees and does.

mod actions;
pub mod broker;
mod faults;
mod listing;
mod picture;
mod readouts;
mod records;
pub mod settings;
mod subjects;
mod theory;

pub use flow::message_queue as model;

use broker::Broker;
use explainer::{Correction, Explainer, Meta, Related, SharedInput, Source, Studies};
use settings::Settings;
use sim::SECOND;

explainer::register!(World, listing::LISTING, faults: Some(faults::plan));

pub type World = flow::World<Broker>;

/// A run in which a worker crashes between its work and its ack, so that a customer pays twice five
/// seconds later.
macro_rules! showcase {
    () => {
        "seed=6&broker=sqs&workers=3&visibility=5&rate=2&work=1300&service=constant&gap=400&\
         poison=4&deliveries=3&users=12&span=60&do=19s:crash(3);27s:restart(3)"
    };
}

impl Explainer<Settings> for World {
    const META: Meta = Meta {
        slug: "queues",
        title: "Queues and delivery",
        question: "What does a queue between two services change, and what does it only postpone?",
        claim: "A queue absorbs bursts and crashes, but adds no capacity. A message may arrive \
                twice or never, and waiting grows steeply as the consumers get busy.",
        pace: SECOND,
        first: concat!(showcase!(), "&t=19&play=1"),
        opening: concat!(showcase!(), "&t=24.8"),
        sources: &[
            Source {
                what: "RabbitMQ: acknowledgements, requeueing and prefetch",
                url: "https://www.rabbitmq.com/docs/confirms",
            },
            Source {
                what: "RabbitMQ: queue length limit and overflow",
                url: "https://www.rabbitmq.com/docs/maxlength",
            },
            Source {
                what: "RabbitMQ: quorum queues",
                url: "https://www.rabbitmq.com/docs/quorum-queues",
            },
            Source {
                what: "Amazon SQS: visibility timeout, also in FIFO queues",
                url: "https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/sqs-visibility-timeout.html",
            },
        ],
        simplified: &[
            "SQS follows its manual. It was not compared with recorded runs of the real service.",
            "A real SQS standard queue also reorders and repeats a message now and then, without \
             any failure.",
            "In SQS FIFO, each user is a message group. A batch has one message of a group here, \
             and the queue looks 200 messages ahead. The real service puts several into a batch, \
             and looks much further.",
            "Here a late delete always removes a message from an SQS standard queue. The real \
             service does not promise that. Consumers never extend a timeout with \
             ChangeMessageVisibility.",
            "RabbitMQ holds producers back by memory and disk, not by a queue’s length. Batches \
             are not a feature of RabbitMQ, and were not compared with it.",
            "RabbitMQ follows version 4.2 on one node. From 4.3 on, a quorum queue counts a \
             delivery that ends in basic.reject or a crash, but not one that ends in basic.nack.",
            "The producer waits for each publisher confirm. A real quorum queue goes further over \
             its limit if several messages are on their way.",
            "Messages never expire (TTL), and there is a dead-letter queue only with a limit on \
             deliveries. A resent dead letter goes back like a failed delivery; a real one is \
             published anew.",
            "A restart of the broker takes no time. Added consumers start at once, and are never \
             removed.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[
            Correction {
                what: "RabbitMQ’s consumers take turns in the order in which they became free",
                touches: &[],
            },
            Correction {
                what: "a returned or an urgent message that overfills a queue of RabbitMQ makes \
                       it drop its first one",
                touches: &["limit"],
            },
            Correction {
                what: "a limit on deliveries makes RabbitMQ’s queue a quorum queue, with that \
                       type’s rules",
                touches: &["deliveries"],
            },
            Correction {
                what: "SQS FIFO refuses a delete after the visibility timeout",
                touches: &["broker=sqs-fifo"],
            },
            Correction {
                what: "a message counts as lost if the broker’s restart erases it and its \
                       consumer then fails",
                touches: &["durable", "persistent"],
            },
            Correction {
                what: "utilisation and requests in flight are exact averages, not samples",
                touches: &[],
            },
        ],
    };
    const RELATED: &'static [Related] = &[
        ("Kafka: a log keeps what was read", "#/kafka?lesson=partitions.1"),
        ("The outbox: a write and its message", "#/sagas?lesson=outbox.1"),
        ("Notifications: a whole design around queues", "#/notifications"),
        ("Stream processing: counting events that come late", "#/streams"),
    ];
    const STUDIES: Option<&'static dyn Studies<Self>> = Some(&readouts::Sweeps);
    const SHARED_INPUT: Option<SharedInput> = Some(flow::SHARED_TRAFFIC);
}
