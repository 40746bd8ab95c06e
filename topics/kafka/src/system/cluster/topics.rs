//! Creates the cluster with its brokers and topics, and adds partitions later on.
//!
//! The cluster follows either the settings, or the description of a real group that the user has
//! *pasted*. ISR stands for a partition's in-sync replicas.

use super::{Broker, Cluster, Config, Disk, Partition, report};
use crate::model::java::{self, Uuid};
use crate::model::{Tp, assign};
use crate::pasted_group::{Described, DescribedPartition, MAX_BROKERS};
use crate::settings::Settings;
use crate::system::network::{Message, Network, News};
use crate::system::report::ClusterReport;
use crate::types::{BrokerId, PartitionId, Role, Topic, TopicId};
use std::rc::Rc;

/// The group id, unless the user has pasted a group.
const DEFAULT_GROUP_ID: &str = "readers";
/// `offsets.topic.num.partitions` and `offsets.topic.replication.factor`: Kafka's defaults.
const OFFSETS_PARTITIONS: u32 = 50;
const OFFSETS_COPIES: usize = 3;
/// `__consumer_offsets` is not in the list of topics, so it gets an id that no other topic has.
const OFFSETS_TOPIC: TopicId = TopicId::MAX;

pub fn topic_name(index: usize) -> String {
    const NAMES: [&str; 3] = ["orders", "payments", "clicks"];
    match NAMES.get(index) {
        Some(name) => name.to_string(),
        None => format!("topic{}", index + 1),
    }
}

/// Picks `copies` consecutive brokers for a partition's replicas, starting at the index `first` and
/// wrapping around. There is at least one replica, and at most one for each broker.
pub fn consecutive_brokers(first: usize, copies: usize, broker_count: usize) -> Vec<BrokerId> {
    let broker_count = broker_count.max(1);
    let indices = (0..copies.clamp(1, broker_count)).map(|step| (first + step) % broker_count);
    indices.map(BrokerId::from_index).collect()
}

/// Maps the broker ids of a real cluster, such as 101, to simulated brokers.
#[derive(Default)]
struct PastedBrokers {
    /// The real id of each simulated broker. Empty if the paste names no brokers.
    real_ids: Vec<i32>,
}

impl PastedBrokers {
    fn of(group: &Described) -> PastedBrokers {
        let mut real_ids = group.brokers();
        real_ids.truncate(MAX_BROKERS);
        PastedBrokers { real_ids }
    }

    fn simulated(&self, real_id: i32) -> Option<BrokerId> {
        self.real_ids.iter().position(|&id| id == real_id).map(BrokerId::from_index)
    }

    fn all_simulated(&self, real_ids: &[i32]) -> Vec<BrokerId> {
        real_ids.iter().filter_map(|&id| self.simulated(id)).collect()
    }
}

impl Cluster {
    pub(in crate::system) fn new(
        settings: &Settings,
        pasted: Option<&Described>,
        net: &mut Network,
    ) -> Cluster {
        let pasted = pasted.filter(|group| group.partition_count() > 0);
        let pasted_brokers = pasted.map(PastedBrokers::of).unwrap_or_default();
        let brokers = match pasted {
            Some(group) if !pasted_brokers.real_ids.is_empty() => {
                let to_broker = |&real_id: &i32| Broker::new(is_pasted_broker_up(group, real_id));
                pasted_brokers.real_ids.iter().map(to_broker).collect()
            }
            _ => vec![Broker::new(true); settings.brokers],
        };

        let group_id = pasted.map_or(DEFAULT_GROUP_ID, |group| &group.group);
        let pasted_coordinator =
            pasted.and_then(|group| pasted_brokers.simulated(group.coordinator?));
        let offsets_partition = new_offsets_partition(group_id, pasted_coordinator, &brokers);

        let mut cluster = Cluster {
            topics: Rc::default(),
            partitions: Vec::new(),
            brokers,
            coordinator: offsets_partition.leader,
            offsets_partition: Rc::new(offsets_partition),
            config: Config {
                min_isr: settings.min_in_sync,
                unclean_election: settings.unclean_election,
                session_timeout: settings.broker_session_timeout.micros(),
                follower_delay: settings.follower_delay.micros(),
                fetch_limit: settings.records_in(settings.replica_fetch_bytes),
            },
            links: Vec::new(),
            is_check_scheduled: false,
        };
        match pasted {
            Some(group) => cluster.create_pasted_topics(group, &pasted_brokers, settings),
            None => cluster.create_topics(settings),
        }
        for id in cluster.partition_ids() {
            cluster.restart_followers(id, net);
        }
        cluster
    }

    fn create_topics(&mut self, settings: &Settings) {
        let mut create = |name: &str, role: Role, partition_count: u32| {
            let topic = self.add_topic(name, role);
            for _ in 0..partition_count {
                let replicas = self.next_replicas(settings.replication_factor);
                self.add_partition(topic, replicas, 0);
            }
        };
        for index in 0..settings.topics {
            create(&topic_name(index), Role::Source, settings.partitions_per_topic());
        }
        if settings.has_retry_topic() {
            create("retry", Role::Retry, settings.partitions_per_topic());
            create("dead-letters", Role::DeadLetter, 1);
        }
    }

    fn create_pasted_topics(
        &mut self,
        group: &Described,
        brokers: &PastedBrokers,
        settings: &Settings,
    ) {
        for pasted_topic in &group.topics {
            let topic = self.add_topic(&pasted_topic.name, Role::Source);
            for pasted in &pasted_topic.partitions {
                self.add_pasted_partition(topic, pasted, brokers, settings.replication_factor);
            }
        }
    }

    /// A partition gets `default_copies` replicas if the paste does not name them.
    fn add_pasted_partition(
        &mut self,
        topic: TopicId,
        pasted: &DescribedPartition,
        brokers: &PastedBrokers,
        default_copies: usize,
    ) {
        let pasted_leader = pasted.leader.and_then(|id| brokers.simulated(id));
        let pasted_isr = serving_among(&self.brokers, &brokers.all_simulated(&pasted.isr));
        let is_offline = !pasted.replicas.is_empty() && pasted.leader.is_none();
        let mut replicas = brokers.all_simulated(&pasted.replicas);
        if replicas.is_empty() {
            replicas = match pasted_leader {
                Some(leader) => self.replicas_from(leader.index(), default_copies),
                None => self.next_replicas(default_copies),
            };
        }

        // The records of a pasted group are not known, so each log begins at its end offset.
        let first_offset = pasted.end.or(pasted.committed).unwrap_or(0);
        let id = self.add_partition(topic, replicas, first_offset);
        let partition = self.partition_mut(id);
        partition.number = pasted.number;

        // The new partition has a healthy leader and ISR. What the paste knows overrides these.
        if is_offline {
            partition.leader = None;
        } else if pasted_leader.is_some_and(|leader| partition.replicas.contains(&leader)) {
            partition.leader = pasted_leader;
        }
        if is_offline || !pasted_isr.is_empty() {
            partition.isr = pasted_isr;
            partition.isr.retain(|broker| partition.replicas.contains(broker));
        }

        // A leader is always in its ISR, and without a leader the ISR is empty (KIP-966).
        match partition.leader {
            Some(leader) if !partition.isr.contains(&leader) => partition.isr.insert(0, leader),
            Some(_) => {}
            None => {
                partition.last_leader =
                    partition.isr.first().or(partition.replicas.first()).copied();
                partition.isr.clear();
            }
        }
    }

    /// Adds partitions to a topic. Clients use them from their next metadata request on.
    pub(super) fn grow(&mut self, topic: TopicId, more: u32, net: &mut Network) {
        let first_partition = self.topics[usize::from(topic)].partitions.first();
        let copies = first_partition.map_or(1, |&id| self.partition(id).replicas.len());
        for _ in 0..more {
            let mut replicas = self.next_replicas(copies);
            // A new partition needs a leader.
            if !replicas.iter().any(|&broker| self.serves(broker)) {
                let first_serving = self.brokers.iter().position(|broker| broker.serving);
                debug_assert!(first_serving.is_some(), "new partitions need a broker");
                replicas = self.replicas_from(first_serving.unwrap_or(0), copies);
            }
            self.add_partition(topic, replicas, 0);
        }
        report(net, ClusterReport::PartitionsAdded);
        net.deliver_now(Message::News(News::TopicsGrew));
    }

    /// The replicas for the next partition. Each begins one broker further, which spreads the
    /// leaders evenly.
    fn next_replicas(&self, copies: usize) -> Vec<BrokerId> {
        self.replicas_from(self.partitions.len(), copies)
    }

    fn replicas_from(&self, first: usize, copies: usize) -> Vec<BrokerId> {
        consecutive_brokers(first, copies, self.brokers.len())
    }

    fn add_topic(&mut self, name: &str, role: Role) -> TopicId {
        let id = self.topics.len() as TopicId;
        let topic = Topic { name: name.into(), partitions: Vec::new(), role };
        Rc::make_mut(&mut self.topics).push(topic);
        id
    }

    fn add_partition(
        &mut self,
        topic: TopicId,
        replicas: Vec<BrokerId>,
        first_offset: u64,
    ) -> PartitionId {
        let id = PartitionId::from_index(self.partitions.len());
        let siblings = &mut Rc::make_mut(&mut self.topics)[usize::from(topic)].partitions;
        let tp = Tp { topic, index: siblings.len() as u32 };
        let previous = siblings.last().copied();
        siblings.push(id);

        let isr = serving_among(&self.brokers, &replicas);
        let mut partition = Partition::empty(tp, replicas, isr, self.config.min_isr, first_offset);
        if let Some(previous) = previous {
            // A pasted topic may have gaps in its numbers, so the index is not enough.
            partition.number = self.partition(previous).number.saturating_add(1);
        }
        self.partitions.push(Rc::new(partition));
        id
    }

    pub fn partition_id_of(&self, tp: Tp) -> Option<PartitionId> {
        self.topics.get(usize::from(tp.topic))?.partitions.get(tp.index as usize).copied()
    }

    /// The number of partitions of each topic.
    pub fn partition_counts(&self) -> Vec<u32> {
        self.topics.iter().map(|topic| topic.partitions.len() as u32).collect()
    }

    /// The topics as an assignor gets them.
    pub fn topics_to_assign(&self) -> Vec<assign::Topic> {
        let to_assign = |(index, topic): (usize, &Topic)| assign::Topic {
            name: topic.name.to_string(),
            partitions: topic.partitions.len() as u32,
            id: Some(topic_uuid(index)),
        };
        self.topics.iter().enumerate().map(to_assign).collect()
    }
}

impl Broker {
    fn new(up: bool) -> Broker {
        Broker { up, registered: up, serving: up, incarnation: 0, since: 0, disk: Disk::InUse }
    }
}

/// A broker that has replicas, but leads nothing and is in no ISR, counts as down.
fn is_pasted_broker_up(group: &Described, real_id: i32) -> bool {
    let has_replicas = group.partitions().any(|partition| partition.replicas.contains(&real_id));
    let leads_or_is_in_sync = group
        .partitions()
        .any(|partition| partition.leader == Some(real_id) || partition.isr.contains(&real_id));
    leads_or_is_in_sync || group.coordinator == Some(real_id) || !has_replicas
}

/// Those of the `candidates` that answer requests.
fn serving_among(brokers: &[Broker], candidates: &[BrokerId]) -> Vec<BrokerId> {
    candidates.iter().copied().filter(|id| brokers[id.index()].serving).collect()
}

/// The partition of `__consumer_offsets` that a group belongs to. Its leader is the group's
/// coordinator.
fn new_offsets_partition(
    group_id: &str,
    pasted_coordinator: Option<BrokerId>,
    brokers: &[Broker],
) -> Partition {
    // This is Kafka's `GroupMetadataManager.partitionFor`. Its `Utils.abs` maps `i32::MIN` to 0,
    // because the absolute value overflows a Java `int`.
    let hash = java::string_hash(group_id) as i32;
    let index = hash.checked_abs().unwrap_or(0) as u32 % OFFSETS_PARTITIONS;

    let first_broker = pasted_coordinator.map_or(index as usize, BrokerId::index);
    let replicas = consecutive_brokers(first_broker, OFFSETS_COPIES, brokers.len());
    let isr = serving_among(brokers, &replicas);
    let min_isr = 1;
    Partition::empty(Tp { topic: OFFSETS_TOPIC, index }, replicas, isr, min_isr, 0)
}

/// A deterministic topic id that looks like a broker's random UUID.
fn topic_uuid(index: usize) -> Uuid {
    let mut stream = sim::random::stream(index as u64, "kafka topic ids");
    Uuid { high: stream.next_u64(), low: stream.next_u64() }
}
