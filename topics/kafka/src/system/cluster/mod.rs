//! The brokers with their logs, and the controller, which watches them and elects leaders.
//!
//! Each partition has *replicas* on several brokers. One is the *leader*, which takes the writes
//! and serves the reads. The others are *followers*, which copy its log.
//!
//! A change that affects many partitions has a message for each, so that clients react to one
//! before the next changes.

mod controller;
mod disks;
pub mod election;
mod partition;
mod replication;
mod topics;

pub use partition::Partition;
pub use replication::LinkId;
pub use topics::{consecutive_brokers, topic_name};

use super::network::{Message, Network};
use super::report::{ClusterReport, Report};
use crate::types::{BrokerId, PartitionId, Record, Role, Topic, TopicId};
use replication::Link;
use sim::{MS, Micros};
use std::rc::Rc;

/// How long a consumer waits before it tries again to append a record to a retry or dead-letter
/// topic.
const APPEND_RETRY: Micros = 100 * MS;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ClusterMessage {
    /// A partition's leader has accepted a producer's record.
    Append(PartitionId, Record),
    /// A consumer's record for a retry or dead-letter topic reaches the leader.
    Forward(PartitionId, Record),

    /// The leader answers the follower's fetch.
    Respond(LinkId),
    /// The leader's records reach the follower.
    Fetched(LinkId),
    /// The follower's next fetch reaches the leader. It confirms the partitions of the last
    /// response, from this position on.
    FetchedAgain(LinkId, u16),
    /// Looks for slow followers and overdue requests, once a second.
    Check,
    /// A produce request waits for replication, so the checks have to go on.
    KeepChecking,
    /// A partition's leader checks whether this follower lags.
    CheckFollower(PartitionId, BrokerId),

    Crash(BrokerId),
    Start(BrokerId),
    /// The controller has had no heartbeat from a broker for `broker.session.timeout`.
    Fence(BrokerId),
    /// The effect of `Fence` on one partition.
    FenceReplica(PartitionId, BrokerId),
    /// The controller registers a broker's process, unless it has crashed since.
    Register {
        broker: BrokerId,
        incarnation: u32,
    },
    /// The effect of `Register` on one partition.
    RegisterReplica(PartitionId, BrokerId),

    WipeDisk(BrokerId),
    ReplaceDisk(BrokerId),
    /// The last messages of a broker that has lost its disk have arrived.
    DropErased(BrokerId),
    /// A topic gets more partitions.
    Grow {
        topic: TopicId,
        more: u32,
    },
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Cluster {
    pub topics: Rc<Vec<Topic>>,
    /// The partitions of all topics, in the order of their creation.
    pub partitions: Vec<Rc<Partition>>,
    /// Indexed by `BrokerId`.
    pub brokers: Vec<Broker>,
    /// The partition of `__consumer_offsets` whose leader coordinates the group. Its log is not
    /// kept.
    pub offsets_partition: Rc<Partition>,
    /// The broker that coordinates the group, if there is one.
    pub coordinator: Option<BrokerId>,
    config: Config,
    /// The state of replication between each leader and each of its followers, sorted by id.
    links: Vec<Link>,
    is_check_scheduled: bool,
}

/// The brokers' settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Config {
    /// `min.insync.replicas`.
    min_isr: usize,
    /// Whether a replica that lacks records may become the leader.
    unclean_election: bool,
    /// How long the controller takes to notice a crash.
    session_timeout: Micros,
    /// How long a leader waits before it answers a follower's fetch.
    follower_delay: Micros,
    /// How many records of one partition fit into `replica.fetch.max.bytes`.
    fetch_limit: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Broker {
    /// Whether the broker's process runs.
    pub up: bool,
    /// Whether the controller considers the broker alive.
    pub registered: bool,
    /// Whether the broker runs and is registered, so that it leads, follows and answers requests.
    pub serving: bool,
    /// The broker's crash count, used to discard messages for an earlier process.
    pub incarnation: u32,
    /// When the broker last crashed or was registered.
    pub since: Micros,
    pub disk: Disk,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Disk {
    InUse,
    /// The broker cannot start.
    Lost,
    /// The broker has a new disk, and has not registered with it yet.
    Empty,
}

fn report(net: &mut Network, report: ClusterReport) {
    net.report(Report::Cluster(report));
}

impl Cluster {
    pub(super) fn handle(&mut self, message: ClusterMessage, net: &mut Network) {
        match message {
            ClusterMessage::Append(partition, record) => self.append(partition, record, net),
            ClusterMessage::Forward(partition, record) => self.forward(partition, record, net),
            ClusterMessage::Respond(link) => self.respond(link, net),
            ClusterMessage::Fetched(link) => self.follower_received(link, net),
            ClusterMessage::FetchedAgain(link, position) => {
                self.follower_fetched_again(link, position, net)
            }
            ClusterMessage::Check => self.check(net),
            ClusterMessage::KeepChecking => self.schedule_check(net),
            ClusterMessage::CheckFollower(partition, follower) => {
                self.check_follower(partition, follower, net)
            }
            ClusterMessage::Crash(broker) => self.crash(broker, net),
            ClusterMessage::Start(broker) => self.start(broker, net),
            ClusterMessage::Fence(broker) => self.fence(broker, net),
            ClusterMessage::FenceReplica(partition, broker) => {
                self.fence_replica(partition, broker, net)
            }
            ClusterMessage::Register { broker, incarnation } => {
                self.register(broker, incarnation, net)
            }
            ClusterMessage::RegisterReplica(partition, broker) => {
                self.register_replica(partition, broker, net)
            }
            ClusterMessage::WipeDisk(broker) => self.wipe_disk(broker, net),
            ClusterMessage::ReplaceDisk(broker) => self.replace_disk(broker, net),
            ClusterMessage::DropErased(broker) => self.drop_erased_records(broker, net),
            ClusterMessage::Grow { topic, more } => self.grow(topic, more, net),
        }
    }

    /// Appends a consumer's failed record, or tries again later if the partition takes no writes.
    fn forward(&mut self, id: PartitionId, record: Record, net: &mut Network) {
        if self.leader(id).is_some() && !self.partition(id).is_under_min_isr() {
            self.append(id, record, net);
        } else {
            let retry = Message::Cluster(ClusterMessage::Forward(id, record));
            net.schedule(net.now() + APPEND_RETRY, retry);
        }
    }

    /// This cannot fail: only the cluster gives out the ids of partitions and brokers, and none is
    /// ever removed.
    pub fn partition(&self, id: PartitionId) -> &Partition {
        &self.partitions[id.index()]
    }

    fn partition_mut(&mut self, id: PartitionId) -> &mut Partition {
        Rc::make_mut(&mut self.partitions[id.index()])
    }

    pub fn broker(&self, id: BrokerId) -> &Broker {
        &self.brokers[id.index()]
    }

    fn broker_mut(&mut self, id: BrokerId) -> &mut Broker {
        &mut self.brokers[id.index()]
    }

    pub fn broker_ids(&self) -> impl Iterator<Item = BrokerId> + Clone + use<> {
        BrokerId::all(self.brokers.len())
    }

    /// In the order of their creation.
    pub fn partition_ids(&self) -> impl Iterator<Item = PartitionId> + Clone + use<> {
        PartitionId::all(self.partitions.len())
    }

    /// In the order of their creation.
    pub fn partitions_with_ids(&self) -> impl Iterator<Item = (PartitionId, &Partition)> {
        self.partition_ids().zip(self.partitions.iter().map(Rc::as_ref))
    }

    /// All partitions by topic and number, which is the order in which they are shown.
    pub fn partitions_by_topic(&self) -> impl Iterator<Item = PartitionId> {
        self.topics.iter().flat_map(|topic| topic.partitions.iter().copied())
    }

    /// The same for the partitions that the group reads: all except the dead letters.
    pub fn consumed_partitions(&self) -> impl Iterator<Item = PartitionId> {
        let consumed = self.topics.iter().filter(|topic| topic.role != Role::DeadLetter);
        consumed.flat_map(|topic| topic.partitions.iter().copied())
    }

    /// Whether the group reads a partition.
    pub fn is_read(&self, partition: &Partition) -> bool {
        self.topics[usize::from(partition.tp.topic)].role != Role::DeadLetter
    }

    /// Whether producers write to a partition.
    pub fn is_source(&self, partition: &Partition) -> bool {
        self.topics[usize::from(partition.tp.topic)].role == Role::Source
    }

    /// The topics that producers write to, with their ids.
    pub fn source_topics(&self) -> impl Iterator<Item = (TopicId, &Topic)> {
        (0..).zip(self.topics.iter()).filter(|(_, topic)| topic.role == Role::Source)
    }

    /// The number of partitions that producers write to.
    pub fn source_partition_count(&self) -> usize {
        self.source_topics().map(|(_, topic)| topic.partitions.len()).sum()
    }

    /// Whether a broker runs and is registered, so that it answers requests.
    pub fn serves(&self, id: BrokerId) -> bool {
        self.brokers.get(id.index()).is_some_and(|broker| broker.serving)
    }

    /// The leader of a partition; `None` if that broker does not answer.
    pub fn leader(&self, id: PartitionId) -> Option<BrokerId> {
        self.partitions.get(id.index())?.leader.filter(|&leader| self.serves(leader))
    }

    /// The offset up to which a consumer may read; `None` while no leader answers.
    pub fn readable(&self, id: PartitionId) -> Option<u64> {
        self.leader(id)?;
        Some(self.partition(id).high_watermark)
    }

    pub fn is_coordinator_up(&self) -> bool {
        self.coordinator.is_some_and(|id| self.broker(id).up)
    }
}
