//! The settings and actions of the queues explainer.

use explainer::{Assignment, Kind, Millis, Percent, RealDefaults, Seconds, SettingRules};
use flow::message_queue::QueueType;

pub const MOST_WORKERS: usize = 8;
/// A quorum queue of RabbitMQ 4 repeats a delivery 20 times, unless it is given another limit.
const QUORUM_DELIVERIES: usize = 21;

explainer::choice! {
    pub enum BrokerKind {
        RabbitMq = ("rabbitmq", "RabbitMQ"),
        SqsStandard = ("sqs", "SQS standard"),
        SqsFifo = ("sqs-fifo", "SQS FIFO"),
    }
}

explainer::choice! {
    /// When a message is acknowledged.
    pub enum Ack {
        AfterWork = ("after", "After the work (at least once)"),
        OnDelivery = ("before", "On delivery (at most once)"),
    }
}

explainer::choice! {
    /// What a full queue does with a new message.
    pub enum Overflow {
        DropHead = ("drop-head", "Drops the oldest (drop-head)"),
        RejectPublish = ("reject-publish", "Refuses (reject-publish)"),
        Block = ("block", "Applies back-pressure"),
    }
}

flow::settings! {
    pub struct Settings {
        /// RabbitMQ pushes messages to consumers. With SQS, idle consumers fetch them. SQS FIFO
        /// keeps each user’s messages in order.
        #[setting("broker", "Broker")]
        broker: BrokerKind = BrokerKind::RabbitMq,
        /// How many consumers compete for the messages of each queue. Each consumer processes one
        /// message at a time.
        #[setting("workers", "Consumers", Kind::linear(1, MOST_WORKERS as i64))]
        workers: usize = 2,
        /// Whether a consumer acknowledges a message before or after processing it. Until the
        /// acknowledgement, the broker can deliver the message again.
        #[setting("ack", "A message is acknowledged")]
        ack: Ack = Ack::AfterWork,
        /// How many unacknowledged messages a consumer may hold. 0: no limit, which is RabbitMQ’s
        /// default.
        #[setting("prefetch", "Prefetch limit", Kind::linear(0, 100))]
        prefetch: usize = 1,
        /// SQS hides a delivered message for this many seconds. Unless a consumer acknowledges
        /// (deletes) it by then, it is delivered again.
        #[setting("visibility", "Visibility timeout", Kind::log(1, 60))]
        visibility_timeout: Seconds = 30,
        /// Each message’s id is stored in the same transaction as its result, so a second delivery
        /// has no effect.
        #[setting("dedup", "Consumers skip duplicates")]
        skips_duplicates: bool = false,
        /// How many messages can wait in a queue (max-length). 0: no limit.
        #[setting("limit", "Queue limit", Kind::linear(0, 200))]
        queue_limit: usize = 0,
        /// What happens when a message is sent to a full queue. Making the producer wait is called
        /// back-pressure. RabbitMQ tells a producer of a refusal only if the producer uses
        /// publisher confirms, as it does here.
        #[setting("overflow", "A full queue")]
        overflow: Overflow = Overflow::DropHead,
        /// How many subscribers get every message (publish/subscribe). Each has its own queue and
        /// consumers. Latency is measured for the first subscriber.
        #[setting("subscribers", "Subscribers", Kind::linear(1, 2))]
        subscribers: usize = 1,
        /// The delay between a consumer finishing a message and sending the acknowledgement, in ms.
        #[setting("gap", "Time from work to acknowledgement", Kind::linear(0, 2_000))]
        ack_delay: Millis = 0,
        /// The percentage of messages that no consumer can process.
        #[setting("poison", "Messages that always fail", Kind::linear(0, 50))]
        poison_share: Percent = 0,
        /// After this many failed deliveries, a message moves to the dead-letter queue
        /// (maxReceiveCount in SQS). In RabbitMQ this takes a quorum queue, with a delivery-limit
        /// of one less. 0: no dead-letter queue.
        #[setting("deliveries", "Deliveries before the dead-letter queue", Kind::linear(0, 20))]
        max_deliveries: usize = 0,
        /// The percentage of messages that have high priority and overtake normal messages in the
        /// queue. A quorum queue gives every third turn to a normal message.
        #[setting("urgent", "Messages with priority", Kind::linear(0, 90))]
        urgent_share: Percent = 0,
        /// An idle consumer takes this many messages at once.
        #[setting("batch", "Batch size", Kind::linear(1, 10))]
        batch_size: usize = 1,
        /// A consumer takes an incomplete batch once its first message is this many ms old.
        #[setting("linger", "Longest wait for a batch", Kind::linear(0, 5_000))]
        linger: Millis = 1_000,
        /// Extra processing time that a consumer spends once per batch, such as for a database
        /// commit, in ms.
        #[setting("overhead", "Cost of each batch", Kind::linear(0, 2_000))]
        batch_overhead: Millis = 0,
        /// Autoscaling: every 2 s, a consumer is added if more than this many messages per consumer
        /// are waiting. 0: no autoscaling.
        #[setting("scale", "Backlog that adds a consumer", Kind::linear(0, 50))]
        scaling_backlog: usize = 0,
        /// Whether the queue itself survives a restart of RabbitMQ.
        #[setting("durable", "Durable queue")]
        durable_queue: bool = true,
        /// Whether RabbitMQ stores messages on disk. In its default (“classic”) type of queue,
        /// messages survive a restart only if they are persistent and the queue is durable.
        #[setting("persistent", "Persistent messages")]
        persistent_messages: bool = true,
        /// Whether RabbitMQ uses a quorum queue in place of a classic one. It keeps all messages on
        /// disk, takes one more than its limit before it refuses any, and by default drops a
        /// message after 21 failed deliveries.
        #[setting("quorum", "Quorum queue")]
        quorum_queue: bool = false,
    }
    traffic(rate: 4, service_time: 400, users: 5)
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::Subscribers,
        Setting::AckDelay,
        Setting::PoisonShare,
        Setting::MaxDeliveries,
        Setting::UrgentShare,
        Setting::BatchSize,
        Setting::Linger,
        Setting::BatchOverhead,
        Setting::ScalingBacklog,
        Setting::DurableQueue,
        Setting::PersistentMessages,
        Setting::QuorumQueue,
        Setting::Users,
        Setting::HeavyUserShare,
        Setting::RunLength,
    ];

    fn versus() -> Vec<Assignment> {
        vec![Setting::Prefetch.to(0)]
    }

    fn matters(&self, setting: Setting) -> bool {
        match setting {
            Setting::Prefetch => {
                !self.is_sqs() && self.ack == Ack::AfterWork && self.batch_size == 1
            }
            Setting::QueueLimit | Setting::UrgentShare => !self.is_sqs(),
            Setting::DurableQueue | Setting::PersistentMessages => {
                self.queue_type() == QueueType::Classic
            }
            Setting::QuorumQueue => !self.is_sqs() && !self.has_dead_letter_queue(),
            Setting::Overflow => self.has_limit(),
            Setting::VisibilityTimeout => self.is_sqs() && self.ack == Ack::AfterWork,
            Setting::Linger => self.batch_size > 1,
            _ => true,
        }
    }

    fn real_defaults(&self) -> RealDefaults {
        // RabbitMQ has no prefetch limit until a worker sets one.
        RealDefaults::new("", vec![Setting::Prefetch.to(0)])
    }
}

impl Settings {
    pub fn is_sqs(&self) -> bool {
        matches!(self.broker, BrokerKind::SqsStandard | BrokerKind::SqsFifo)
    }

    pub fn is_fifo(&self) -> bool {
        self.broker == BrokerKind::SqsFifo
    }

    pub fn queue_type(&self) -> QueueType {
        if self.is_sqs() {
            QueueType::Sqs
        } else if self.quorum_queue || self.max_deliveries > 0 {
            // A classic queue does not count deliveries.
            QueueType::Quorum
        } else {
            QueueType::Classic
        }
    }

    pub fn has_dead_letter_queue(&self) -> bool {
        self.max_deliveries > 0
    }

    /// After how many failed deliveries the queue gives a message up.
    pub fn delivery_limit(&self) -> Option<usize> {
        match self.max_deliveries {
            0 => (self.queue_type() == QueueType::Quorum).then_some(QUORUM_DELIVERIES),
            limit => Some(limit),
        }
    }

    pub fn survives_restart(&self) -> bool {
        self.queue_type() == QueueType::Quorum || (self.durable_queue && self.persistent_messages)
    }

    /// Whether the length of the queue is limited.
    pub fn has_limit(&self) -> bool {
        !self.is_sqs() && self.queue_limit > 0
    }

    /// Whether these settings guarantee that each user's messages take effect in order.
    pub fn promises_order(&self) -> bool {
        let is_single = !self.is_sqs()
            && self.workers == 1
            && self.prefetch == 1
            && self.scaling_backlog == 0
            && self.urgent_share.is_zero();
        (self.is_fifo() || is_single)
            && self.ack == Ack::AfterWork
            && self.batch_size == 1
            && self.max_deliveries == 0
    }
}

flow::actions! {
    pub enum Action {
        /// Each subscriber gets one more consumer.
        Add,
        RestartBroker,
        /// The latest dead letter goes back into its queue.
        Redrive,
    }
}
