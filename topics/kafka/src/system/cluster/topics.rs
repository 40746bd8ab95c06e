//! Creates the cluster with its topics, and adds partitions.

use super::{Broker, Cluster, Config, Disk, Partition, report};
use crate::import::{Described, DescribedPartition, MAX_BROKERS};
use crate::model::java::{self, Uuid};
use crate::model::{Tp, assign};
use crate::settings::Settings;
use crate::system::network::{Message, Network, News};
use crate::system::report::ClusterReport;
use crate::types::{BrokerId, PartId, Role, Topic};
use std::rc::Rc;

/// The group id, unless the user has pasted a group.
pub(super) const GROUP: &str = "readers";
/// `offsets.topic.num.partitions` and `offsets.topic.replication.factor`: Kafka's defaults.
const OFFSETS_PARTITIONS: u32 = 50;
const OFFSETS_COPIES: usize = 3;

pub fn topic_name(index: usize) -> String {
    const NAMES: [&str; 3] = ["orders", "payments", "clicks"];
    NAMES.get(index).map_or_else(|| format!("topic{}", index + 1), |name| (*name).into())
}

/// Picks `copies` consecutive brokers for a partition's replicas, starting at `turn % brokers`.
pub fn consecutive_brokers(turn: usize, copies: usize, brokers: usize) -> Vec<BrokerId> {
    let brokers = brokers.max(1);
    (0..copies.clamp(1, brokers)).map(|i| ((turn + i) % brokers) as BrokerId).collect()
}

impl Cluster {
    pub(in crate::system) fn new(
        settings: &Settings,
        pasted: Option<&Described>,
        net: &mut Network,
    ) -> Cluster {
        let pasted = pasted.filter(|group| group.parts() > 0);
        let ids = pasted.map(Described::brokers).unwrap_or_default();
        let brokers = match pasted {
            Some(group) if !ids.is_empty() => ids
                .iter()
                .take(MAX_BROKERS)
                .map(|id| Broker::new(is_pasted_broker_up(group, *id)))
                .collect::<Vec<_>>(),
            _ => vec![Broker::new(true); settings.brokers],
        };
        let offsets = Tp {
            topic: u16::MAX,
            index: offsets_partition(pasted.map_or(GROUP, |group| &group.group)),
        };
        let pasted_coordinator = pasted.and_then(|group| place_of(&ids, group.coordinator?));
        let turn = pasted_coordinator.map_or(offsets.index as usize, usize::from);
        let replicas = consecutive_brokers(turn, OFFSETS_COPIES, brokers.len());
        let isr = serving(&brokers, &replicas);
        let offsets = Partition::empty(offsets, replicas, isr, 1, 0);
        let mut cluster = Cluster {
            topics: Rc::default(),
            partitions: Vec::new(),
            brokers,
            coordinator: offsets.leader,
            offsets_partition: Rc::new(offsets),
            config: Config {
                min_isr: settings.min_in_sync,
                unclean_election: settings.unclean_election,
                session_timeout: settings.broker_session_timeout.micros(),
                follower_delay: settings.follower_delay.micros(),
            },
            links: Vec::new(),
            is_check_scheduled: false,
        };
        match pasted {
            Some(group) => cluster.create_pasted_topics(group, &ids, settings.replication_factor),
            None => cluster.create_topics(settings),
        }
        for part in cluster.partition_ids() {
            cluster.restart_followers(part, net);
        }
        cluster
    }

    fn create_topics(&mut self, settings: &Settings) {
        let each = settings.partitions_per_topic() as usize;
        let mut plan: Vec<_> =
            (0..settings.topics).map(|index| (topic_name(index), each, Role::Source)).collect();
        if settings.has_retry_topic() {
            plan.extend([
                ("retry".into(), each, Role::Retry),
                ("dead-letters".into(), 1, Role::DeadLetter),
            ]);
        }
        for (name, parts, role) in plan {
            let topic = self.add_topic(&name, role);
            for _ in 0..parts {
                let replicas =
                    self.replicas_from(self.partitions.len(), settings.replication_factor);
                self.add_partition(topic, replicas, 0);
            }
        }
    }

    /// The records of a pasted group are not known, so each log begins at its end offset.
    fn create_pasted_topics(&mut self, group: &Described, ids: &[i32], copies: usize) {
        for pasted in &group.topics {
            let topic = self.add_topic(&pasted.name, Role::Source);
            for part in &pasted.partitions {
                self.add_pasted_partition(topic, part, ids, copies);
            }
        }
    }

    fn add_pasted_partition(
        &mut self,
        topic: u16,
        pasted: &DescribedPartition,
        ids: &[i32],
        copies: usize,
    ) {
        let known =
            |pasted: &[i32]| pasted.iter().filter_map(|id| place_of(ids, *id)).collect::<Vec<_>>();
        let leader = pasted.leader.and_then(|id| place_of(ids, id));
        let mut replicas = known(&pasted.replicas);
        if replicas.is_empty() {
            replicas =
                self.replicas_from(leader.map_or(self.partitions.len(), usize::from), copies);
        }
        let isr = serving(&self.brokers, &known(&pasted.isr));
        let is_offline = !pasted.replicas.is_empty() && pasted.leader.is_none();

        let id = self.add_partition(topic, replicas, pasted.end.or(pasted.committed).unwrap_or(0));
        let part = self.partition_mut(id);
        part.number = pasted.number;
        part.leader = if is_offline {
            None
        } else {
            leader.filter(|it| part.replicas.contains(it)).or(part.leader)
        };
        if !isr.is_empty() || is_offline {
            part.isr = isr.into_iter().filter(|broker| part.replicas.contains(broker)).collect();
        }
        match part.leader {
            Some(leader) if !part.isr.contains(&leader) => part.isr.insert(0, leader),
            Some(_) => {}
            None => {
                part.last_leader = part.isr.first().or(part.replicas.first()).copied();
                part.isr.clear();
            }
        }
    }

    /// Adds partitions to a topic. Clients use them from their next metadata request on.
    pub(super) fn grow(&mut self, topic: u16, more: u32, net: &mut Network) {
        let first = self.topics[usize::from(topic)].parts.first();
        let copies = first.map_or(1, |part| self.partition(*part).replicas.len());
        for _ in 0..more {
            let mut replicas = self.replicas_from(self.partitions.len(), copies);
            if !replicas.iter().any(|broker| self.serves(*broker)) {
                let alive = self.brokers.iter().position(|broker| broker.serving);
                debug_assert!(alive.is_some(), "new partitions need a broker");
                replicas = self.replicas_from(alive.unwrap_or(0), copies);
            }
            self.add_partition(topic, replicas, 0);
        }
        report(net, ClusterReport::PartitionsAdded);
        net.tell(Message::News(News::TopicsGrew));
    }

    fn replicas_from(&self, turn: usize, copies: usize) -> Vec<BrokerId> {
        consecutive_brokers(turn, copies, self.brokers.len())
    }

    fn add_topic(&mut self, name: &str, role: Role) -> u16 {
        let topics = Rc::make_mut(&mut self.topics);
        topics.push(Topic { name: name.into(), parts: Vec::new(), role });
        (topics.len() - 1) as u16
    }

    fn add_partition(&mut self, topic: u16, replicas: Vec<BrokerId>, base: u64) -> PartId {
        let id = self.partitions.len() as PartId;
        let parts = &mut Rc::make_mut(&mut self.topics)[usize::from(topic)].parts;
        let tp = Tp { topic, index: parts.len() as u32 };
        let last = parts.last().copied();
        parts.push(id);
        let isr = serving(&self.brokers, &replicas);
        let mut partition = Partition::empty(tp, replicas, isr, self.config.min_isr, base);
        partition.number = last.map_or(0, |last| self.partition(last).number.saturating_add(1));
        self.partitions.push(Rc::new(partition));
        id
    }

    pub fn part_of(&self, tp: Tp) -> Option<PartId> {
        self.topics.get(usize::from(tp.topic))?.parts.get(tp.index as usize).copied()
    }

    /// The number of partitions of each topic.
    pub fn partition_counts(&self) -> Vec<u32> {
        self.topics.iter().map(|topic| topic.parts.len() as u32).collect()
    }

    /// The topics as an assignor gets them.
    pub fn topics_to_assign(&self) -> Vec<assign::Topic> {
        let to_assign = |(index, topic): (usize, &Topic)| assign::Topic {
            name: topic.name.to_string(),
            partitions: topic.parts.len() as u32,
            id: Some(topic_id(index)),
        };
        self.topics.iter().enumerate().map(to_assign).collect()
    }
}

impl Broker {
    fn new(up: bool) -> Broker {
        Broker { up, registered: up, serving: up, life: 0, since: 0, disk: Disk::InUse }
    }
}

/// A broker that has replicas, but leads nothing and is in no ISR, counts as down.
fn is_pasted_broker_up(group: &Described, id: i32) -> bool {
    let all = || group.topics.iter().flat_map(|topic| &topic.partitions);
    let has_replicas = all().any(|it| it.replicas.contains(&id));
    let is_active = all().any(|it| it.leader == Some(id) || it.isr.contains(&id))
        || group.coordinator == Some(id);
    is_active || !has_replicas
}

fn serving(brokers: &[Broker], among: &[BrokerId]) -> Vec<BrokerId> {
    among.iter().copied().filter(|id| brokers[usize::from(*id)].serving).collect()
}

/// The simulated broker that stands for a pasted broker id.
fn place_of(ids: &[i32], id: i32) -> Option<BrokerId> {
    ids.iter().take(MAX_BROKERS).position(|it| *it == id).map(|place| place as BrokerId)
}

/// The partition of `__consumer_offsets` that a group belongs to (Kafka:
/// `GroupMetadataManager.partitionFor`).
pub(super) fn offsets_partition(group: &str) -> u32 {
    let hash = java::string_hash(group) as i32;
    // Kafka's `Utils.abs` maps `i32::MIN` to 0, because its absolute value overflows a Java `int`.
    (if hash == i32::MIN { 0 } else { hash.unsigned_abs() }) % OFFSETS_PARTITIONS
}

/// A deterministic topic id that looks like a broker's random UUID.
fn topic_id(index: usize) -> Uuid {
    let mut ids = sim::random::stream(index as u64, "kafka topic ids");
    Uuid { high: ids.next_u64(), low: ids.next_u64() }
}
