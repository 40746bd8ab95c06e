//! Producers: when they create records, and how they choose each record's key and partition.
//!
//! Records are made at random moments, as a Poisson process, or in a large run in `batches`.
//! `sending` takes each one to its partition's leader, and `retries` deals with failures.

mod batches;
mod queue;
mod retries;
mod sending;

pub use queue::{PendingRecord, SendState};
pub use retries::DELIVERY_TIMEOUT;

use super::Context;
use super::cluster::Cluster;
use super::network::Message;
use super::report::{ProducerReport, Report};
use crate::model::murmur2::partition_for_key;
use crate::settings::Settings;
use crate::types::{BrokerId, KeyId, PartitionId, ProducerId, Record, RecordId, TopicId};
use batches::Batches;
use explainer::{Percent, impossible};
use queue::SendQueue;
use sim::{Micros, SECOND};

/// `batch.size`: how many bytes of records without a key go to one partition before the producer
/// picks another (KIP-794).
const UNKEYED_BATCH_BYTES: u32 = 16 << 10;
const NO_KEY: KeyId = 0;
/// The key that can be made more frequent than all others.
pub const HOT_KEY: KeyId = 1;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ProducerMessage {
    Start,
    /// All producers together make this many records per second.
    SetRate(u32),
    /// Producers stop at this time, but not before the end of their production time.
    StopAt(Micros),
    /// This percentage of the records gets the hot key.
    SetHotShare(u32),
    /// The producer makes a record.
    Make(ProducerId),
    /// The records that have become due since the last batch make another one.
    MakeBatch,
    /// The records that a producer sent at this time reach the partition's leader.
    Arrive(ProducerId, PartitionId, Micros),
    /// Acknowledgements for records of a partition reach all producers that wait for them.
    Acked(PartitionId),
    /// The leader's refusal of some records reaches their producer.
    Refused(ProducerId, PartitionId),
    /// The producer tries again to send the records that wait in its queues.
    Retry(ProducerId),
    /// Leaders refuse the records that are not replicated in time.
    ExpireRequests,
    /// All producers close their connections to a dead broker.
    CloseConnections(BrokerId),
    /// The producer learns how many partitions each topic has now.
    RefreshMetadata(ProducerId),
}

/// All producers, with the workload that they share.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Producers {
    /// Indexed by `ProducerId`. Empty until they start.
    pub all: Vec<Producer>,
    /// The total number of records per second.
    pub rate: u32,
    /// The percentage of records that have the hot key. With 0, all keys are equally frequent.
    pub hot_key_percent: u32,
    /// The time at which the producers stop.
    pub until: Micros,
    next_record: RecordId,
    pub batches: Batches,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Producer {
    id: ProducerId,
    /// The records without an acknowledgement, sorted by partition. Partitions without such records
    /// are left out.
    pub queues: Vec<SendQueue>,
    /// Indexed by `TopicId`.
    topics: Vec<KnownTopic>,
    /// When the producer tries again to send the records that wait in its queues.
    pub next_retry: Option<Micros>,
}

/// What one producer knows about a topic.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct KnownTopic {
    /// As of the producer's latest metadata.
    partition_count: u32,
    /// The partition that currently gets the records without a key.
    sticky_partition: PartitionId,
    /// How many more of them go there.
    sticky_records_left: u64,
}

/// The text of a key: `k1`, `k2` ….
pub fn key_text(key: KeyId) -> String {
    format!("k{key}")
}

/// The index of a key's partition under Kafka's default partitioner.
pub fn partition_of_key(key: KeyId, partition_count: u32) -> u32 {
    partition_for_key(key_text(key).as_bytes(), partition_count)
}

impl Settings {
    /// The index of a key's partition under the chosen partitioner.
    pub fn partition_for(&self, key: KeyId, partition_count: u32) -> u32 {
        if self.spreads_keys_evenly {
            key.saturating_sub(1) % partition_count.max(1)
        } else {
            partition_of_key(key, partition_count)
        }
    }
}

impl Producers {
    pub(super) fn new(settings: &Settings) -> Producers {
        let Percent(hot_key_percent) = settings.hot_key_share;
        Producers {
            all: Vec::new(),
            rate: settings.rate,
            hot_key_percent: hot_key_percent as u32,
            until: settings.production_time.micros(),
            next_record: 0,
            batches: Batches::new(),
        }
    }

    pub(super) fn handle(&mut self, message: ProducerMessage, cx: &mut Context) {
        match message {
            ProducerMessage::Start => self.start(cx),
            ProducerMessage::SetRate(rate) => self.set_rate(rate, cx),
            ProducerMessage::StopAt(time) => self.stop_at(time, cx),
            ProducerMessage::SetHotShare(percent) => self.hot_key_percent = percent,
            ProducerMessage::Make(id) => self.make_record(id, cx),
            ProducerMessage::MakeBatch => {
                self.make_batch(cx);
                self.schedule_batch(cx);
            }
            ProducerMessage::Arrive(id, partition, sent_at) => {
                self.producer(id).records_arrived(partition, sent_at, cx)
            }
            ProducerMessage::Acked(partition) => {
                for producer in &mut self.all {
                    producer.acks_arrived(partition, cx);
                }
            }
            ProducerMessage::Refused(id, partition) => {
                self.producer(id).refusals_arrived(partition, cx)
            }
            ProducerMessage::Retry(id) => self.producer(id).send_retries(cx),
            ProducerMessage::ExpireRequests => self.refuse_overdue(cx),
            ProducerMessage::CloseConnections(broker) => self.close_connections(broker, cx),
            ProducerMessage::RefreshMetadata(id) => {
                self.producer(id).refresh_metadata(cx);
                self.batches.sort_keys(cx);
            }
        }
    }

    fn producer(&mut self, id: ProducerId) -> &mut Producer {
        &mut self.all[id.index()]
    }

    fn start(&mut self, cx: &mut Context) {
        let ids = ProducerId::all(cx.settings.producers);
        self.all = ids.map(|id| Producer { id, ..Producer::default() }).collect();
        for producer in &mut self.all {
            producer.refresh_metadata(cx);
        }
        self.reschedule_records(cx);
    }

    fn set_rate(&mut self, rate: u32, cx: &mut Context) {
        self.make_batch(cx);
        self.rate = rate;
        self.reschedule_records(cx);
    }

    /// Producers that have stopped do not start again.
    fn stop_at(&mut self, time: Micros, cx: &mut Context) {
        if cx.now >= self.until {
            return;
        }
        let time = time.min(cx.now + self.longest_affordable_time());
        self.until = time.max(cx.settings.production_time.micros());
        self.resize_batches(cx);
    }

    /// Draws the time of each producer's next record anew, for the current rate.
    fn reschedule_records(&mut self, cx: &mut Context) {
        use ProducerMessage::{Make, MakeBatch};
        cx.net
            .queue
            .retain(|_, message| !matches!(message, Message::Producers(Make(_) | MakeBatch)));
        if self.begin_batches(cx) {
            return;
        }
        for producer in &self.all {
            self.schedule_next_record(producer.id, cx);
        }
    }

    fn schedule_next_record(&self, id: ProducerId, cx: &mut Context) {
        // The gaps are exponentially distributed, and each producer has an equal share of the rate.
        let mean_gap = SECOND as f64 * self.all.len() as f64 / f64::from(self.rate.max(1));
        let gap = -libm::log(cx.random.arrivals.unit()) * mean_gap;
        let next = cx.now + gap as Micros;
        if self.rate > 0 && cx.now < self.until {
            cx.net.schedule(next, Message::Producers(ProducerMessage::Make(id)));
        }
    }

    fn make_record(&mut self, id: ProducerId, cx: &mut Context) {
        if cx.now >= self.until {
            return;
        }
        if self.has_outgrown_single_records(cx) {
            return self.reschedule_records(cx);
        }
        self.schedule_next_record(id, cx);

        let Some(topic) = random_topic(cx) else {
            return impossible!("there is a topic to write to");
        };
        let key = self.random_key(cx);
        let Some(partition) = self.producer(id).choose_partition(topic, key, cx) else {
            return impossible!("a topic has a partition");
        };
        let Percent(poison_share) = cx.settings.poison_share;
        let poison = poison_share > 0 && u64::from(cx.random.poison.below(100)) < poison_share;

        self.send_new(id, partition, Record { key, poison, ..Record::BEFORE_THE_RUN }, cx);
    }

    /// Gives a record its id and its time, and sends it on its way.
    fn send_new(
        &mut self,
        id: ProducerId,
        partition: PartitionId,
        record: Record,
        cx: &mut Context,
    ) {
        let record = Record { id: self.next_record, at: cx.now, ..record };
        self.next_record += 1;
        let topic = cx.cluster.partition(partition).tp.topic;
        cx.net.report(Report::Producer(id, ProducerReport::Made { record, topic }));
        self.producer(id).enqueue(partition, record, cx);
    }

    /// Keys are numbered from 1.
    fn random_key(&self, cx: &mut Context) -> KeyId {
        let key_count = cx.settings.keys;
        let random = &mut cx.random.keys;
        if key_count == 0 {
            NO_KEY
        } else if key_count == 1 {
            1
        } else if self.hot_key_percent == 0 {
            1 + random.below(key_count)
        } else if random.below(100) < self.hot_key_percent {
            HOT_KEY
        } else {
            HOT_KEY + 1 + random.below(key_count - 1)
        }
    }

    /// When each producer next refreshes its metadata (`metadata.max.age`). They started at
    /// different times, so their refreshes are spread evenly over that interval.
    pub fn metadata_refreshes(
        &self,
        now: Micros,
        settings: &Settings,
    ) -> impl Iterator<Item = Micros> + use<> {
        let interval = settings.metadata_max_age.micros();
        let count = self.all.len() as Micros;
        (0..count).map(move |index| {
            let phase = interval * index / count;
            let since_last_refresh = (now + interval - phase) % interval;
            now + interval - since_last_refresh
        })
    }

    /// The periodic refresh is simulated only when it will find new partitions.
    pub(super) fn schedule_metadata_refresh(&self, cx: &mut Context) {
        for (producer, at) in self.all.iter().zip(self.metadata_refreshes(cx.now, cx.settings)) {
            cx.net.schedule(at, Message::Producers(ProducerMessage::RefreshMetadata(producer.id)));
        }
    }
}

fn random_topic(cx: &mut Context) -> Option<TopicId> {
    let count = cx.cluster.source_topics().count() as u32;
    let position = if count > 1 { cx.random.keys.below(count) } else { 0 };
    cx.cluster.source_topics().nth(position as usize).map(|(id, _)| id)
}

/// Picks a partition that has a leader, or any partition if all are leaderless.
fn random_partition(partitions: &[PartitionId], cx: &mut Context) -> Option<PartitionId> {
    let has_leader = |id: &&PartitionId| cx.cluster.partition(**id).leader.is_some();
    let led_count = partitions.iter().filter(has_leader).count();
    if led_count == 0 {
        let position = cx.random.sticky.below(partitions.len() as u32);
        return partitions.get(position as usize).copied();
    }
    let position = cx.random.sticky.below(led_count as u32);
    partitions.iter().filter(has_leader).nth(position as usize).copied()
}

impl Producer {
    fn report(&self, report: ProducerReport, cx: &mut Context) {
        cx.net.report(Report::Producer(self.id, report));
    }

    fn refresh_metadata(&mut self, cx: &Context) {
        self.topics.resize(cx.cluster.topics.len(), KnownTopic::default());
        for (topic, known) in cx.cluster.topics.iter().zip(&mut self.topics) {
            known.partition_count = topic.partitions.len() as u32;
        }
    }

    /// A topic's partitions as of the producer's latest metadata.
    fn known_partitions<'a>(
        &self,
        topic: TopicId,
        cluster: &'a Cluster,
    ) -> Option<&'a [PartitionId]> {
        let known = self.topics.get(usize::from(topic))?;
        cluster.topics.get(usize::from(topic))?.partitions.get(..known.partition_count as usize)
    }

    /// The partition for a record, among those that the producer knows.
    fn choose_partition(
        &mut self,
        topic: TopicId,
        key: KeyId,
        cx: &mut Context,
    ) -> Option<PartitionId> {
        let partitions = self.known_partitions(topic, cx.cluster)?;
        let known = self.topics.get_mut(usize::from(topic))?;
        if key != NO_KEY {
            let index = cx.settings.partition_for(key, known.partition_count);
            return partitions.get(index as usize).copied();
        }

        if known.sticky_records_left == 0 {
            known.sticky_partition = random_partition(partitions, cx)?;
            known.sticky_records_left = cx.settings.records_in(UNKEYED_BATCH_BYTES);
        }
        known.sticky_records_left -= 1;
        Some(known.sticky_partition)
    }
}
