//! Assembles the group that the simulation starts from, out of the first listing of a pasted group
//! (a `Snapshot`) and the pasted descriptions of topics (the `Cluster`). What exceeds the
//! simulation's limits is left out, and what the paste does not say is guessed.

use super::columns::Column;
use super::described::*;
use super::facts::{Key, Snapshot};
use super::topics::Cluster;
use crate::settings::Setting;
use crate::system::{MAX_CONSUMERS, MAX_PARTITIONS};
use explainer::own_data::Span;
use std::collections::{BTreeMap, BTreeSet};

/// The group as it is simulated.
pub struct Played {
    pub group: Described,
    /// What the simulation leaves out, such as `(3, "partition")`. A count may be 0.
    pub left_out: Vec<(u64, &'static str)>,
}

impl Played {
    pub fn new(first: &Snapshot, cluster: &Cluster) -> Played {
        let group = Described {
            group: first.group.clone().unwrap_or_default(),
            members: members(first),
            strategy: first.strategy.clone(),
            coordinator: first.coordinator,
            epoch: first.epoch,
            ..Described::default()
        };
        let left_out = vec![((first.members.len() - group.members.len()) as u64, "member")];
        let mut played = Played { group, left_out };
        let keys = played.choose_partitions(first, cluster);
        played.add_partitions(&keys, first, cluster);
        played.limit_brokers();
        played.group.state = state(&played.group, first);
        guess_subscriptions(&mut played.group);
        played
    }

    /// The keys and values of the settings that go with this group.
    pub fn settings(&self) -> Vec<(&'static str, String)> {
        /// Light traffic that outlasts a session timeout, and the usual number of replicas where
        /// the paste has none.
        const ASSUMED: [(Setting, &str); 3] = [
            (Setting::Rate, "12"),
            (Setting::ProductionTime, "300"),
            (Setting::ReplicationFactor, "3"),
        ];
        let mut settings = Vec::new();
        if let Some((name, _is_exact)) = assignor(&self.group) {
            settings.push((Setting::Assignor.key(), name.into()));
        }
        let is_static = self.group.members.iter().any(|member| member.instance.is_some());
        settings
            .push((Setting::StaticMembership.key(), if is_static { "on" } else { "off" }.into()));
        for (setting, value) in ASSUMED {
            settings.push((setting.key(), value.into()));
        }
        settings
    }

    /// The fewest replicas and the lowest `min.insync.replicas`, each if the paste has it for all
    /// partitions.
    pub fn replication(&self, cluster: &Cluster) -> Vec<(Setting, usize)> {
        let mut lines = Vec::new();
        for topic in &self.group.topics {
            for partition in &topic.partitions {
                let key = (topic.name.clone(), partition.number);
                lines.push(cluster.partitions.get(&key).and_then(|lines| lines.first()));
            }
        }

        // `None` sorts first, so one partition without a value leaves the setting unstated.
        let fewest_replicas = lines.iter().map(|line| line.map(|line| line.replicas.len())).min();
        let lowest_minimum =
            lines.iter().map(|line| line.and_then(|line| cluster.minimum(line))).min();

        let mut stated = Vec::new();
        if let Some(replicas) = fewest_replicas.flatten() {
            stated.push((Setting::ReplicationFactor, replicas));
        }
        if let Some(minimum) = lowest_minimum.flatten() {
            stated.push((Setting::MinInSync, minimum));
        }
        stated
    }

    /// The group's partitions in the order of the paste, then the others of its topics. Without a
    /// group, the partitions of all topics but Kafka's own.
    fn choose_partitions(&mut self, first: &Snapshot, cluster: &Cluster) -> Vec<Key> {
        let of_group = partitions_of_group(first);
        let topics: BTreeSet<_> = of_group.iter().map(|(_, (topic, _))| topic).collect();
        let is_read = |topic: &String| {
            topics.contains(topic) || (topics.is_empty() && !topic.starts_with("__"))
        };
        let other_topics: BTreeSet<_> =
            cluster.topic_names().filter(|topic| !is_read(topic)).collect();
        self.left_out.push((other_topics.len() as u64, "other topic"));

        let mut keys: Vec<Key> = of_group.iter().map(|(_, key)| (*key).clone()).collect();

        // Add the partitions that a topic's `PartitionCount` implies.
        let counts = cluster.counts.iter().filter(|(topic, _)| is_read(topic));
        let counted = counts
            .clone()
            .flat_map(|(topic, count)| (0..*count).map(|number| (topic.clone(), number)));
        keys.extend(counted.take(2 * MAX_PARTITIONS));

        // Add those that have a line with their replicas, in the order of these lines.
        let listed: BTreeSet<_> =
            cluster.partitions.iter().map(|(key, lines)| (lines[0].replicas_cell(), key)).collect();
        for (_, key @ (topic, _)) in listed {
            if is_read(topic) {
                keys.push(key.clone());
            }
        }

        // Assignments without a topic's name can be placed if there is only one topic.
        if let Some(topic) = only_topic(&keys).cloned() {
            keys.extend(first.assigned.keys().map(|(_, number)| (topic.clone(), *number)));
        }
        let mut seen = BTreeSet::new();
        keys.retain(|key| seen.insert(key.clone()));

        let counts: BTreeMap<_, _> = counts.cloned().collect();
        let is_counted =
            |(topic, number): &Key| counts.get(topic).is_some_and(|count| number < count);
        let uncounted = keys.iter().filter(|key| !is_counted(key)).count() as u64;
        let total = uncounted + counts.into_values().map(u64::from).sum::<u64>();
        keys.truncate(MAX_PARTITIONS);
        self.left_out.push((total.saturating_sub(keys.len() as u64), "partition"));
        keys
    }

    fn add_partitions(&mut self, keys: &[Key], first: &Snapshot, cluster: &Cluster) {
        let Described { members, topics, .. } = &mut self.group;
        let member_indices: BTreeMap<_, _> =
            members.iter().map(|member| &member.id).zip(0..).collect();
        let has_one_topic = only_topic(keys).is_some();
        let mut topic_indices = BTreeMap::new();

        for key @ (topic, number) in keys {
            // The reader beside the offsets counts. Without that column, `--members` decides.
            let mut assigned = first.assigned.get(key);
            if assigned.is_none() && has_one_topic {
                assigned = first.assigned.get(&(String::new(), *number));
            }
            let row = first.partitions.get(key);
            let reader = match row {
                Some(row) if row.has_reader_column => row.reader.as_ref(),
                _ => assigned.map(|id| &id.value),
            };

            let topic_index = *topic_indices.entry(topic).or_insert_with(|| {
                topics.push(DescribedTopic { name: topic.clone(), partitions: Vec::new() });
                topics.len() - 1
            });
            let line = cluster.partitions.get(key).and_then(|lines| lines.first());
            topics[topic_index].partitions.push(DescribedPartition {
                number: *number,
                committed: row.and_then(|row| row.committed),
                end: row.and_then(|row| row.end),
                owner: reader.and_then(|id| member_indices.get(id).copied()),
                leader: line.and_then(|line| line.leader),
                replicas: line.map(|line| line.replicas.clone()).unwrap_or_default(),
                isr: line.map(|line| line.isr.clone()).unwrap_or_default(),
            });
        }

        for topic in topics {
            topic.partitions.sort_by_key(|partition| partition.number);
        }
    }

    /// Drops all that is known about brokers if there are too many.
    fn limit_brokers(&mut self) {
        let brokers = self.group.brokers().len();
        if brokers > MAX_BROKERS {
            self.left_out.push((brokers as u64, "broker"));
            self.group.coordinator = None;
            for partition in self.group.topics.iter_mut().flat_map(|topic| &mut topic.partitions) {
                partition.leader = None;
                partition.replicas = Vec::new();
                partition.isr = Vec::new();
            }
        }
    }
}

/// The partitions that the group's tables name, sorted by where they do so.
fn partitions_of_group(first: &Snapshot) -> BTreeSet<(Span, &Key)> {
    let mut partitions: BTreeSet<_> =
        first.partitions.iter().map(|(key, row)| (row.at(Column::Partition), key)).collect();
    for (key @ (topic, _), reader) in &first.assigned {
        if !topic.is_empty() {
            partitions.insert((reader.at, key));
        }
    }
    partitions
}

/// The topic of the partitions, if all have the same.
fn only_topic(keys: &[Key]) -> Option<&String> {
    let (first, _) = keys.first()?;
    if keys.iter().all(|(topic, _)| topic == first) { Some(first) } else { None }
}

/// The members in the order of the paste, as many as the simulation can have.
fn members(first: &Snapshot) -> Vec<DescribedMember> {
    let in_order: BTreeMap<_, _> =
        first.members.values().map(|member| (member.at, &member.described)).collect();
    let mut members: Vec<_> = in_order.into_values().take(MAX_CONSUMERS).cloned().collect();
    if first.lists_members() {
        return members;
    }

    // Only `--members` prints instance ids. But the id of a static member of the classic protocol
    // begins with its instance id, not with its client id.
    for member in &mut members {
        if member.instance.is_none() && !member.client.is_empty() {
            let name =
                before_uuid(&member.id).filter(|name| *name != member.client && !name.is_empty());
            member.instance = name.map(Into::into);
        }
    }
    members
}

/// Guesses each member's subscription: by default, every topic that any member reads. If the
/// members form subgroups with no topic in common and their partition counts are unbalanced, each
/// gets only its subgroup's topics.
fn guess_subscriptions(group: &mut Described) {
    // For each member that reads, the topic of each of its partitions.
    let mut reads = BTreeMap::<usize, Vec<usize>>::new();
    for (index, topic) in group.topics.iter().enumerate() {
        for owner in topic.partitions.iter().filter_map(|partition| partition.owner) {
            reads.entry(owner).or_default().push(index);
        }
    }

    // Two topics are in the same subgroup if one member reads both. This has each topic's subgroup.
    let mut subgroups: Vec<_> = (0..group.topics.len()).collect();
    for pair in reads.values().flat_map(|topics| topics.windows(2)) {
        let kept = subgroups[pair[0]];
        let merged = subgroups[pair[1]];
        for subgroup in &mut subgroups {
            if *subgroup == merged {
                *subgroup = kept;
            }
        }
    }

    let read: BTreeSet<_> = reads.values().flatten().copied().collect();
    let candidates: Vec<_> =
        (0..group.topics.len()).filter(|topic| read.is_empty() || read.contains(topic)).collect();
    let loads = || reads.values().map(Vec::len);
    let is_uneven = loads().max() > loads().min().map(|least| least + 1);

    for (index, member) in group.members.iter_mut().enumerate() {
        let only_subgroup =
            if is_uneven { reads.get(&index).map(|topics| subgroups[topics[0]]) } else { None };
        let is_subscribed =
            |topic: &&usize| only_subgroup.is_none_or(|only| subgroups[**topic] == only);
        member.topics =
            candidates.iter().filter(is_subscribed).map(|topic| *topic as u16).collect();
    }
}

fn uses_kip_848(group: &Described) -> bool {
    let has_modern_member =
        group.members.iter().any(|member| member.epoch.is_some() || is_short_uuid(&member.id));
    has_modern_member || group.epoch.is_some() || group.strategy.as_deref() == Some("uniform")
}

/// The state that the paste names, or else the one that it implies.
fn state(group: &Described, first: &Snapshot) -> Option<GroupState> {
    if let Some(state) = first.state {
        Some(state.value)
    } else if first.rebalance().is_some() {
        Some(if uses_kip_848(group) {
            GroupState::Reconciling
        } else {
            GroupState::PreparingRebalance
        })
    } else if first.has_no_members() {
        Some(GroupState::Empty)
    } else {
        None
    }
}

/// The value of the `assignor` setting closest to the group's assignor, and whether it is an exact
/// match. `None` if the assignor is unknown.
pub fn assignor(group: &Described) -> Option<(&'static str, bool)> {
    Some(match (group.strategy.as_deref(), uses_kip_848(group)) {
        (Some("range"), true) => ("server-range", true),
        (Some("uniform"), _) => ("uniform", true),
        (Some("range"), _) => ("range", true),
        (Some("roundrobin"), _) => ("roundrobin", true),
        (Some("sticky"), _) => ("sticky", true),
        (Some("cooperative-sticky"), _) => ("cooperative-sticky", true),
        // Kafka Streams has an assignor of its own. It rebalances cooperatively, so
        // `cooperative-sticky` is the closest setting.
        (Some("stream"), _) => ("cooperative-sticky", false),
        (Some(_), false) => ("range", false),
        // With KIP-848, a group without a known assignor uses the broker's default.
        (_, true) => ("uniform", false),
        (None, false) => return None,
    })
}
