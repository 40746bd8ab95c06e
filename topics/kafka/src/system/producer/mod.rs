//! Producers: when they create records, and how they choose each record's key and partition.

mod retries;
mod sending;

pub use retries::DELIVERY_TIMEOUT;
pub use sending::{PendingRecord, SendState};

use super::Context;
use super::network::Message;
use super::report::{ProducerReport, Report};
use crate::model::murmur2::partition_for_key;
use crate::settings::{MAX_RECORDS, Settings};
use crate::types::{BrokerId, KeyId, PartId, ProducerId, Record, RecordId, Role};
use explainer::{Percent, impossible};
use sending::SendQueue;
use sim::{Micros, SECOND};

/// How many records without a key go to one partition before the producer picks another (KIP-794).
/// Kafka switches after `batch.size`, which is 16 KiB, and a simulated record has 1 KiB.
const UNKEYED_BATCH: u8 = 16;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ProducerMessage {
    Start,
    SetRate(u32),
    /// This percentage of the records gets the hot key.
    SetHotShare(u32),
    /// The producer makes a record.
    Make(ProducerId),
    /// The records that a producer sent at this time reach the partition's leader.
    Arrive(ProducerId, PartId, Micros),
    /// Acknowledgements for records of a partition reach all producers that wait for them.
    Acked(PartId),
    Refused(ProducerId, PartId),
    /// The producer tries again to send the records that wait in its queues.
    Retry(ProducerId),
    /// Leaders refuse the records that are not replicated in time.
    ExpireRequests,
    /// All producers close their connections to a dead broker.
    CloseConnections(BrokerId),
    RefreshMetadata(ProducerId),
}

/// All producers, with the workload that they share.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Producers {
    /// Empty until they start.
    pub all: Vec<Producer>,
    /// The total number of records per second.
    pub rate: u32,
    /// The percentage of records that have the hot key.
    pub hot: u32,
    /// The time at which the producers stop.
    pub until: Micros,
    next_record: RecordId,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Producer {
    id: ProducerId,
    /// The records without an acknowledgement, by partition. Partitions without such records are
    /// left out.
    pub queues: Vec<SendQueue>,
    topics: Vec<KnownTopic>,
    /// When the producer tries again to send the records that wait in its queues.
    pub next_retry: Option<Micros>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct KnownTopic {
    /// As of the producer's latest metadata.
    partitions: u32,
    /// The partition for records without a key, and how many more of them go there.
    sticky_part: PartId,
    sticky_left: u8,
}

/// The text of a key: `k1`, `k2` ….
pub fn key_text(key: KeyId) -> String {
    format!("k{key}")
}

/// The partition of a key in a topic with `partitions` partitions.
pub fn partition_of_key(key: KeyId, partitions: u32) -> u32 {
    partition_for_key(key_text(key).as_bytes(), partitions)
}

impl Settings {
    /// The partition of a key under the chosen partitioner.
    pub fn partition_for(&self, key: KeyId, partitions: u32) -> u32 {
        if self.spreads_keys_evenly {
            key.saturating_sub(1) % partitions.max(1)
        } else {
            partition_of_key(key, partitions)
        }
    }
}

impl Producers {
    pub(super) fn new(settings: &Settings) -> Producers {
        Producers {
            all: Vec::new(),
            rate: settings.rate,
            hot: settings.hot_key_share.0 as u32,
            until: settings.lasts(),
            next_record: 0,
        }
    }

    pub(super) fn handle(&mut self, message: ProducerMessage, cx: &mut Context) {
        match message {
            ProducerMessage::Start => self.start(cx),
            ProducerMessage::SetRate(rate) => self.set_rate(rate, cx),
            ProducerMessage::SetHotShare(share) => self.hot = share,
            ProducerMessage::Make(id) => self.make_record(id, cx),
            ProducerMessage::Arrive(id, part, sent) => {
                self.producer(id).records_arrived(part, sent, cx)
            }
            ProducerMessage::Acked(part) => {
                self.all.iter_mut().for_each(|it| it.acks_arrived(part, cx))
            }
            ProducerMessage::Refused(id, part) => self.producer(id).refusals_arrived(part, cx),
            ProducerMessage::Retry(id) => self.producer(id).send_retries(cx),
            ProducerMessage::ExpireRequests => self.refuse_overdue(cx),
            ProducerMessage::CloseConnections(broker) => self.close_connections(broker, cx),
            ProducerMessage::RefreshMetadata(id) => self.producer(id).refresh_metadata(cx),
        }
    }

    fn producer(&mut self, id: ProducerId) -> &mut Producer {
        &mut self.all[usize::from(id)]
    }

    fn start(&mut self, cx: &mut Context) {
        self.all = (0..cx.settings.producers as ProducerId)
            .map(|id| Producer { id, ..Producer::default() })
            .collect();
        self.all.iter_mut().for_each(|producer| producer.refresh_metadata(cx));
        self.restart_arrivals(cx);
    }

    fn set_rate(&mut self, rate: u32, cx: &mut Context) {
        let left = (MAX_RECORDS as u64).saturating_sub(self.next_record.into());
        self.rate = rate;
        self.until = cx
            .settings
            .production_time
            .micros()
            .min(cx.now + left * SECOND / u64::from(rate.max(1)));
        self.restart_arrivals(cx);
    }

    fn restart_arrivals(&mut self, cx: &mut Context) {
        cx.net
            .queue
            .retain(|_, message| !matches!(message, Message::Producers(ProducerMessage::Make(_))));
        for producer in &self.all {
            self.schedule_next_record(producer.id, cx);
        }
    }

    fn may_make_more(&self) -> bool {
        (self.next_record as usize) < MAX_RECORDS
    }

    fn schedule_next_record(&self, id: ProducerId, cx: &mut Context) {
        let mean = SECOND as f64 * self.all.len() as f64 / f64::from(self.rate.max(1));
        let next = cx.now + (-libm::log(cx.random.arrivals.unit()) * mean) as Micros;
        if self.rate > 0 && next < self.until && self.may_make_more() {
            cx.net.schedule(next, Message::Producers(ProducerMessage::Make(id)));
        }
    }

    fn make_record(&mut self, id: ProducerId, cx: &mut Context) {
        // Another producer may have made the last one.
        if !self.may_make_more() {
            return;
        }
        self.schedule_next_record(id, cx);
        let Some(topic) = draw_topic(cx) else {
            return impossible!("there is a topic to write to");
        };
        let key = self.draw_key(cx);
        let Some(part) = self.producer(id).choose_partition(topic, key, cx) else {
            return impossible!("a topic has a partition");
        };
        let Percent(poison_share) = cx.settings.poison_share;
        let poison = poison_share > 0 && u64::from(cx.random.poison.below(100)) < poison_share;
        let record = Record { id: self.next_record, key, poison, at: cx.now, failed: 0 };
        self.next_record += 1;
        cx.net.report(Report::Producer(id, ProducerReport::Made { record, topic }));
        self.producer(id).enqueue(part, record, cx);
    }

    fn draw_key(&self, cx: &mut Context) -> KeyId {
        match cx.settings.keys {
            0 => 0,
            1 => 1,
            keys if self.hot == 0 => 1 + cx.random.keys.below(keys),
            _ if cx.random.keys.below(100) < self.hot => 1,
            keys => 2 + cx.random.keys.below(keys - 1),
        }
    }

    /// When each producer next refreshes its metadata (`metadata.max.age`). They started at
    /// different times.
    pub fn metadata_refreshes(
        &self,
        now: Micros,
        settings: &Settings,
    ) -> impl Iterator<Item = Micros> + use<> {
        let age = settings.metadata_max_age.micros();
        let count = self.all.len() as Micros;
        (0..count).map(move |index| now + age - (now + age - age * index / count) % age)
    }

    /// The periodic refresh is simulated only when it will find new partitions.
    pub(super) fn schedule_metadata_refresh(&self, cx: &mut Context) {
        for (id, at) in (0..).zip(self.metadata_refreshes(cx.now, cx.settings)) {
            cx.net.schedule(at, Message::Producers(ProducerMessage::RefreshMetadata(id)));
        }
    }
}

fn draw_topic(cx: &mut Context) -> Option<u16> {
    let sources = || (0..).zip(cx.cluster.topics.iter()).filter(|(_, it)| it.role == Role::Source);
    let count = sources().count() as u32;
    let pick = if count > 1 { cx.random.keys.below(count) } else { 0 };
    sources().nth(pick as usize).map(|(topic, _)| topic)
}

impl Producer {
    fn report(&self, report: ProducerReport, cx: &mut Context) {
        cx.net.report(Report::Producer(self.id, report));
    }

    fn refresh_metadata(&mut self, cx: &Context) {
        self.topics.resize(cx.cluster.topics.len(), KnownTopic::default());
        for (topic, known) in cx.cluster.topics.iter().zip(&mut self.topics) {
            known.partitions = topic.parts.len() as u32;
        }
    }

    /// The partition for a record, among those that the producer knows.
    fn choose_partition(&mut self, topic: u16, key: KeyId, cx: &mut Context) -> Option<PartId> {
        let known = self.topics.get_mut(usize::from(topic))?;
        let parts =
            cx.cluster.topics.get(usize::from(topic))?.parts.get(..known.partitions as usize)?;
        if key > 0 {
            return parts.get(cx.settings.partition_for(key, known.partitions) as usize).copied();
        }
        if known.sticky_left == 0 {
            // Unkeyed records go to a partition that has a leader, or to any partition if all are
            // leaderless.
            let has_leader = |part: &&PartId| cx.cluster.partition(**part).leader.is_some();
            known.sticky_part = match parts.iter().filter(has_leader).count() {
                0 => *parts.get(cx.random.sticky.below(parts.len() as u32) as usize)?,
                led => *parts
                    .iter()
                    .filter(has_leader)
                    .nth(cx.random.sticky.below(led as u32) as usize)?,
            };
            known.sticky_left = UNKEYED_BATCH;
        }
        known.sticky_left -= 1;
        Some(known.sticky_part)
    }
}
