//! The brokers with their logs, and the controller.
//!
//! A change that affects many partitions has a message for each, so that clients react to one
//! before the next changes.

mod controller;
mod disks;
mod election;
mod partition;
mod replication;
mod topics;

pub use partition::Partition;
pub use replication::LinkId;
pub use topics::{consecutive_brokers, topic_name};

use super::network::{Message, Network};
use super::report::{ClusterReport, Report};
use crate::types::{BrokerId, PartId, Record, Role, Topic};
use replication::Link;
use sim::{MS, Micros};
use std::rc::Rc;

/// How long a consumer waits before it tries again to append a record to a retry or dead-letter
/// topic.
const APPEND_RETRY: Micros = 100 * MS;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ClusterMessage {
    /// A partition's leader has accepted a producer's record.
    Append(PartId, Record),
    /// A consumer's record for a retry or dead-letter topic reaches the leader.
    Forward(PartId, Record),

    /// The leader answers the follower's fetch.
    Respond(LinkId),
    /// The leader's records reach the follower.
    Fetched(LinkId),
    /// The follower's next fetch reaches the leader. It confirms the partitions of the last answer,
    /// from this one on.
    FetchedAgain(LinkId, u16),
    /// Looks for slow followers and overdue requests, once a second.
    Check,
    /// A request waits, so the checks have to go on.
    KeepChecking,
    /// A partition's leader checks whether this follower lags.
    CheckFollower(PartId, BrokerId),

    Crash(BrokerId),
    Start(BrokerId),
    /// The controller has had no heartbeat from a broker for `broker.session.timeout`.
    Fence(BrokerId),
    FenceReplica(PartId, BrokerId),
    /// The controller registers a broker's process, unless it has crashed since.
    Register {
        broker: BrokerId,
        life: u32,
    },
    RegisterReplica(PartId, BrokerId),

    WipeDisk(BrokerId),
    ReplaceDisk(BrokerId),
    /// The last messages of a broker that has lost its disk have arrived.
    DropErased(BrokerId),
    Grow {
        topic: u16,
        more: u32,
    },
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Cluster {
    pub topics: Rc<Vec<Topic>>,
    /// The partitions of all topics, in the order of their creation.
    pub partitions: Vec<Rc<Partition>>,
    pub brokers: Vec<Broker>,
    /// The partition of `__consumer_offsets` whose leader coordinates the group. Its log is not
    /// kept.
    pub offsets_partition: Rc<Partition>,
    /// The broker that coordinates the group, if there is one.
    pub coordinator: Option<BrokerId>,
    config: Config,
    /// Sorted by their ids.
    links: Vec<Link>,
    is_check_scheduled: bool,
}

/// The brokers' settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Config {
    min_isr: usize,
    unclean_election: bool,
    session_timeout: Micros,
    follower_delay: Micros,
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
    pub life: u32,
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
            ClusterMessage::Append(part, record) => self.append(part, record, net),
            ClusterMessage::Forward(part, record) => {
                if self.leader(part).is_some() && !self.partition(part).is_under_min_isr() {
                    self.append(part, record, net);
                } else {
                    net.schedule(net.now() + APPEND_RETRY, Message::Cluster(message));
                }
            }
            ClusterMessage::Respond(link) => self.respond(link, net),
            ClusterMessage::Fetched(link) => self.follower_received(link, net),
            ClusterMessage::FetchedAgain(link, next) => {
                self.follower_fetched_again(link, next, net)
            }
            ClusterMessage::Check => self.check(net),
            ClusterMessage::KeepChecking => self.schedule_check(net),
            ClusterMessage::CheckFollower(part, follower) => {
                self.check_follower(part, follower, net)
            }
            ClusterMessage::Crash(broker) => self.crash(broker, net),
            ClusterMessage::Start(broker) => self.start(broker, net),
            ClusterMessage::Fence(broker) => self.fence(broker, net),
            ClusterMessage::FenceReplica(part, broker) => self.fence_replica(part, broker, net),
            ClusterMessage::Register { broker, life } => self.register(broker, life, net),
            ClusterMessage::RegisterReplica(part, broker) => {
                self.register_replica(part, broker, net)
            }
            ClusterMessage::WipeDisk(broker) => self.wipe_disk(broker, net),
            ClusterMessage::ReplaceDisk(broker) => self.replace_disk(broker, net),
            ClusterMessage::DropErased(broker) => self.drop_erased_records(broker, net),
            ClusterMessage::Grow { topic, more } => self.grow(topic, more, net),
        }
    }

    /// Only the cluster gives out the ids of partitions and brokers, and none is ever removed.
    pub fn partition(&self, id: PartId) -> &Partition {
        &self.partitions[usize::from(id)]
    }

    fn partition_mut(&mut self, id: PartId) -> &mut Partition {
        Rc::make_mut(&mut self.partitions[usize::from(id)])
    }

    pub fn broker(&self, id: BrokerId) -> &Broker {
        &self.brokers[usize::from(id)]
    }

    fn broker_mut(&mut self, id: BrokerId) -> &mut Broker {
        &mut self.brokers[usize::from(id)]
    }

    pub fn partition_ids(&self) -> std::ops::Range<PartId> {
        0..self.partitions.len() as PartId
    }

    pub fn broker_ids(&self) -> std::ops::Range<BrokerId> {
        0..self.brokers.len() as BrokerId
    }

    /// All partitions by topic and number, in the order in which they are shown.
    pub fn rows(&self) -> impl Iterator<Item = PartId> {
        self.topics.iter().flat_map(|topic| topic.parts.iter().copied())
    }

    /// Those that the group reads: all except the dead letters.
    pub fn read_rows(&self) -> impl Iterator<Item = PartId> {
        let read = self.topics.iter().filter(|topic| topic.role != Role::DeadLetter);
        read.flat_map(|topic| topic.parts.iter().copied())
    }

    /// Whether the group reads a partition.
    pub fn is_read(&self, part: &Partition) -> bool {
        self.topics[usize::from(part.tp.topic)].role != Role::DeadLetter
    }

    /// Whether producers write to a partition.
    pub fn is_source(&self, part: &Partition) -> bool {
        self.topics[usize::from(part.tp.topic)].role == Role::Source
    }

    /// The number of partitions that producers write to.
    pub fn sources(&self) -> usize {
        self.topics
            .iter()
            .filter(|topic| topic.role == Role::Source)
            .map(|topic| topic.parts.len())
            .sum()
    }

    /// Whether a broker runs and is registered, so that it answers requests.
    pub fn serves(&self, broker: BrokerId) -> bool {
        self.brokers.get(usize::from(broker)).is_some_and(|broker| broker.serving)
    }

    /// The leader of a partition; `None` if that broker does not answer.
    pub fn leader(&self, part: PartId) -> Option<BrokerId> {
        self.partitions.get(usize::from(part))?.leader.filter(|leader| self.serves(*leader))
    }

    /// The offset up to which a consumer may read; `None` while no leader answers.
    pub fn readable(&self, part: PartId) -> Option<u64> {
        self.leader(part).map(|_| self.partition(part).high_watermark)
    }

    pub fn is_coordinator_up(&self) -> bool {
        self.coordinator.is_some_and(|id| self.broker(id).up)
    }
}

#[cfg(test)]
mod tests;
