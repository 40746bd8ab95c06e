//! A real consumer group that the user has pasted, as the output of Kafka's tools describes it.
//!
//! This is plain data. `import` parses it from text or from a link, and `system` starts a run from
//! it. Its brokers have the real cluster's ids, such as 101, which are not `BrokerId`s.

use crate::types::TopicId;
use std::rc::Rc;

/// The data that the user has pasted.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Data {
    pub group: Option<Rc<Described>>,
}

/// A consumer group with at most `system::MAX_PARTITIONS` partitions, `system::MAX_CONSUMERS`
/// members and `MAX_BROKERS` brokers.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Described {
    /// The group's name; empty if the paste does not have it.
    pub group: String,
    /// The topics in the order in which they were pasted. Each has a unique name and at least one
    /// partition.
    pub topics: Vec<DescribedTopic>,
    /// The members in the order in which they were pasted, with unique ids. Empty if the members
    /// are unknown or `state` is `Empty`.
    pub members: Vec<DescribedMember>,
    /// The assignor, as Kafka names it: `range`, `roundrobin`, `sticky`, `cooperative-sticky`,
    /// `uniform` and others.
    pub strategy: Option<String>,
    /// The id of the broker that coordinates the group.
    pub coordinator: Option<i32>,
    pub state: Option<GroupState>,
    /// The group epoch (KIP-848).
    pub epoch: Option<i32>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct DescribedTopic {
    pub name: String,
    /// The partitions, sorted by number. The paste may have only some of a topic's partitions.
    pub partitions: Vec<DescribedPartition>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct DescribedPartition {
    /// The partition's number in its topic.
    pub number: u32,
    /// The committed offset; `None` if it is unknown or nothing has been committed.
    pub committed: Option<u64>,
    /// The log end offset as Kafka's tool prints it: the offset up to which consumers may read.
    pub end: Option<u64>,
    /// The partition's reader, as an index into `Described::members`.
    pub owner: Option<usize>,
    /// The id of the leader. `None`: the partition has no leader, or (with empty `replicas`) the
    /// leader is unknown.
    pub leader: Option<i32>,
    /// The unique broker ids of the replicas, preferred leader first; empty if unknown.
    pub replicas: Vec<i32>,
    /// The broker ids of the in-sync replicas: a subset of `replicas` that includes the leader.
    pub isr: Vec<i32>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct DescribedMember {
    /// The member id; never empty.
    pub id: String,
    /// The member's `group.instance.id`.
    pub instance: Option<String>,
    /// The member's client id; empty: unknown.
    pub client: String,
    /// The member's host, such as `/10.0.0.7`; empty: unknown.
    pub host: String,
    /// The member epoch (KIP-848).
    pub epoch: Option<i32>,
    /// The topics to which the member presumably subscribes, as ascending indices into
    /// `Described::topics`.
    pub topics: Vec<TopicId>,
}

/// The state of the group, as the tool has printed it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum GroupState {
    Empty,
    PreparingRebalance,
    CompletingRebalance,
    Stable,
    Dead,
    /// `Assigning` and `Reconciling` occur only in KIP-848 groups.
    Assigning,
    Reconciling,
}

impl GroupState {
    /// The state's name as Kafka writes it.
    pub fn name(self) -> &'static str {
        match self {
            GroupState::Empty => "Empty",
            GroupState::PreparingRebalance => "PreparingRebalance",
            GroupState::CompletingRebalance => "CompletingRebalance",
            GroupState::Stable => "Stable",
            GroupState::Dead => "Dead",
            GroupState::Assigning => "Assigning",
            GroupState::Reconciling => "Reconciling",
        }
    }

    pub const ALL: [GroupState; 7] = [
        GroupState::Empty,
        GroupState::PreparingRebalance,
        GroupState::CompletingRebalance,
        GroupState::Stable,
        GroupState::Dead,
        GroupState::Assigning,
        GroupState::Reconciling,
    ];

    /// Finds a state by Kafka's name for it.
    pub fn of(name: &str) -> Option<GroupState> {
        GroupState::ALL.into_iter().find(|state| state.name() == name)
    }
}

/// The limit for the number of brokers in a pasted group. The picture has no room for more.
pub const MAX_BROKERS: usize = 60;

impl Described {
    /// The partitions of all topics, topic by topic.
    pub fn partitions(&self) -> impl Iterator<Item = &DescribedPartition> {
        self.topics.iter().flat_map(|topic| &topic.partitions)
    }

    /// The ids of all brokers in the paste, ascending.
    pub fn brokers(&self) -> Vec<i32> {
        let of_partitions = self.partitions().flat_map(|partition| {
            partition.leader.iter().chain(&partition.replicas).chain(&partition.isr)
        });
        let mut sorted: Vec<i32> = Vec::new();
        for broker in self.coordinator.iter().chain(of_partitions) {
            if let Err(position) = sorted.binary_search(broker) {
                sorted.insert(position, *broker);
            }
        }
        sorted
    }

    /// The number of partitions of all topics.
    pub fn partition_count(&self) -> usize {
        self.topics.iter().map(|topic| topic.partitions.len()).sum()
    }
}
