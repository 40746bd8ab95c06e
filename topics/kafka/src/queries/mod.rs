//! What the picture, the readouts and the buttons ask of a run. Nothing here changes it.

pub mod buttons;
pub mod idle;
pub mod member_order;
mod pauses;
mod run_length;
pub mod waits;

use crate::names::Naming;
use crate::observer::history::{ConsumerHistory, PartitionHistory};
use crate::observer::messages::SentMessage;
use crate::settings::{Acks, Settings};
use crate::system::cluster::{Cluster, Partition};
use crate::system::consumer::Consumer;
use crate::system::coordinator::GroupOffset;
use crate::system::second_group::Progress;
use crate::types::{ConsumerId, Holder, PartitionId, Role, Topic};
use crate::world::World;
use sim::Micros;
use std::ops::Deref;
use std::rc::Rc;

/// A partition, with what the coordinator and the observer know about it.
#[derive(Clone, Copy, Debug)]
pub struct PartitionView<'a> {
    pub partition: &'a Partition,
    pub history: &'a PartitionHistory,
    pub offset: &'a GroupOffset,
}

impl Deref for PartitionView<'_> {
    type Target = Partition;

    fn deref(&self) -> &Partition {
        self.partition
    }
}

impl PartitionView<'_> {
    pub fn holder(self) -> Holder {
        self.history.holder()
    }

    /// Whether the consumer `who` reads the partition.
    pub fn is_read_by(self, who: ConsumerId) -> bool {
        self.holder() == Holder::Reads(who)
    }

    /// The committed offset, or a lower one if the log was truncated below it.
    pub fn done_to(self) -> u64 {
        self.offset.done_to(self.partition)
    }

    /// The number of records that the group has not committed.
    pub fn lag(self) -> u64 {
        self.offset.lag(self.partition)
    }
}

impl World {
    pub fn settings(&self) -> &Settings {
        &self.system.settings
    }

    pub fn cluster(&self) -> &Cluster {
        &self.system.cluster
    }

    pub fn naming(&self) -> Naming<'_> {
        Naming::new(&self.setup, &self.system)
    }

    pub fn consumers(&self) -> &[Rc<Consumer>] {
        &self.system.consumers
    }

    pub fn consumer(&self, who: ConsumerId) -> Option<&Consumer> {
        self.system.consumer(who)
    }

    pub fn history_of(&self, consumer: &Consumer) -> &ConsumerHistory {
        &self.observer.consumers[consumer.id.index()]
    }

    /// Whether a consumer is down because it has closed properly.
    pub fn has_closed(&self, who: ConsumerId) -> bool {
        self.observer.consumers.get(who.index()).is_some_and(|history| history.has_closed)
    }

    pub fn partition(&self, id: PartitionId) -> Option<PartitionView<'_>> {
        Some(PartitionView {
            partition: self.cluster().partitions.get(id.index())?,
            history: self.observer.partitions.get(id.index())?,
            offset: self.system.coordinator.offsets.of(id),
        })
    }

    /// In the order of their creation.
    pub fn partitions(&self) -> impl Iterator<Item = PartitionView<'_>> {
        self.cluster().partition_ids().filter_map(|id| self.partition(id))
    }

    /// The messages in flight at time `at`.
    pub fn in_flight(&self, at: Micros) -> impl Iterator<Item = &SentMessage> {
        self.observer
            .messages
            .iter()
            .map(|message| &**message)
            .filter(move |message| message.in_flight(at))
    }

    /// `None` until the second group has started.
    pub fn second_progress(&self) -> Option<Progress> {
        self.system.second_group.progress(self.cluster())
    }

    /// Whether a partition's leader answers producers with NOT_ENOUGH_REPLICAS.
    pub fn refuses_writes(&self, id: PartitionId) -> bool {
        let cluster = self.cluster();
        self.settings().acks == Acks::All
            && cluster.leader(id).is_some()
            && cluster.partition(id).is_under_min_isr()
    }

    pub fn read_head(&self, id: PartitionId) -> u64 {
        self.system.read_head(id)
    }

    /// The most records that an entry of a log stands for; `None` if each is a single record.
    pub fn entry_size(&self) -> Option<u32> {
        self.system.producers.batches.largest_size
    }

    /// Whether a crash may have lost records in transit, but no whole entry was in transit then.
    pub fn may_miss_losses(&self) -> bool {
        let has_broker_crashed = self.cluster().brokers.iter().any(|broker| broker.incarnation > 0);
        self.entry_size().is_some() && self.settings().acks != Acks::All && has_broker_crashed
    }

    /// The number of records from a partition's read head to its end.
    pub fn waiting_in(&self, id: PartitionId) -> u64 {
        self.partition(id).map_or(0, |partition| partition.end() - self.read_head(id))
    }

    /// The empty partitions to which no key goes. A pasted group has none, because its keys are
    /// unknown.
    pub fn keyless(&self) -> Vec<PartitionId> {
        if self.setup.is_pasted || self.settings().keys == 0 {
            return Vec::new();
        }
        let mut keyless = Vec::new();
        for topic in self.cluster().topics.iter().filter(|topic| topic.role == Role::Source) {
            keyless.extend(self.keyless_in(topic));
        }
        keyless
    }

    /// Begins with the topic's empty partitions, and strikes out each to which a key goes.
    fn keyless_in(&self, topic: &Topic) -> Vec<PartitionId> {
        let is_empty = |id: &PartitionId| {
            self.partition(*id).is_some_and(|partition| partition.log.is_empty())
        };
        let mut candidates: Vec<_> = topic.partitions.iter().copied().filter(is_empty).collect();
        for key in 1..=self.settings().keys {
            if candidates.is_empty() {
                break;
            }
            let number = self.settings().partition_for(key, topic.partitions.len() as u32);
            if let Some(id) = topic.partitions.get(number as usize)
                && let Ok(index) = candidates.binary_search(id)
            {
                candidates.remove(index);
            }
        }
        candidates
    }
}
