//! Makes the group that the simulation plays.

use super::columns::Column;
use super::described::*;
use super::facts::{Key, Snapshot};
use super::topics::Cluster;
use crate::settings::Setting;
use crate::system::{MAX_CONSUMERS, MAX_PARTITIONS};
use std::collections::{BTreeMap, BTreeSet};

pub struct Played {
    pub group: Described,
    /// How many of what the simulation does not show.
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

    pub fn settings(&self) -> Vec<(&'static str, String)> {
        /// Light traffic that outlasts a session timeout, and the usual number of replicas where
        /// the paste has none.
        const ASSUMED: [(Setting, &str); 3] = [
            (Setting::Rate, "12"),
            (Setting::ProductionTime, "300"),
            (Setting::ReplicationFactor, "3"),
        ];
        let is_static = self.group.members.iter().any(|member| member.instance.is_some());
        let assignor =
            assignor(&self.group).map(|(name, _)| (Setting::Assignor.key(), name.into()));
        assignor
            .into_iter()
            .chain([(Setting::StaticMembership.key(), if is_static { "on" } else { "off" }.into())])
            .chain(ASSUMED.map(|(setting, value)| (setting.key(), value.into())))
            .collect()
    }

    /// The fewest replicas and the lowest `min.insync.replicas`, each if the paste has it for all
    /// partitions.
    pub fn replication(&self, cluster: &Cluster) -> Vec<(Setting, usize)> {
        let topics = self.group.topics.iter();
        let keys = topics
            .flat_map(|topic| topic.partitions.iter().map(|it| (topic.name.clone(), it.number)));
        let lines: Vec<_> =
            keys.map(|key| cluster.partitions.get(&key).and_then(|lines| lines.first())).collect();
        // `None` sorts first, so one partition without a value leaves the setting unstated.
        let replicas = lines
            .iter()
            .map(|line| line.map(|it| it.replicas.len()).filter(|count| *count > 0))
            .min();
        let minimum = lines.iter().map(|line| line.and_then(|it| cluster.minimum(it))).min();
        let found = [
            (Setting::ReplicationFactor, replicas.flatten()),
            (Setting::MinInSync, minimum.flatten()),
        ];
        found.into_iter().filter_map(|(setting, value)| Some((setting, value?))).collect()
    }

    /// The group's partitions in the order of the paste, then the others of its topics. Without a
    /// group, those of all topics but Kafka's own.
    fn choose_partitions(&mut self, first: &Snapshot, cluster: &Cluster) -> Vec<Key> {
        let mut own: BTreeSet<_> =
            first.partitions.iter().map(|(key, row)| (row.at(Column::Partition), key)).collect();
        own.extend(
            first
                .assigned
                .iter()
                .filter(|(key, _)| !key.0.is_empty())
                .map(|(key, id)| (id.at, key)),
        );
        let topics: BTreeSet<_> = own.iter().map(|(_, key)| &key.0).collect();
        let is_read = |topic: &String| {
            topics.contains(topic) || (topics.is_empty() && !topic.starts_with("__"))
        };
        let described = cluster.counts.iter().chain(cluster.partitions.keys()).map(|it| &it.0);
        self.left_out.push((
            described.filter(|it| !is_read(it)).collect::<BTreeSet<_>>().len() as u64,
            "other topic",
        ));

        let counts = cluster.counts.iter().filter(|it| is_read(&it.0));
        let counted = counts
            .clone()
            .flat_map(|(topic, count)| (0..*count).map(|number| (topic.clone(), number)));
        let listed: BTreeSet<_> =
            cluster.partitions.iter().map(|(key, lines)| (lines[0].cells[1], key)).collect();
        let mut keys: Vec<_> =
            own.iter().map(|it| it.1.clone()).chain(counted.take(2 * MAX_PARTITIONS)).collect();
        keys.extend(listed.iter().map(|it| it.1.clone()).filter(|key| is_read(&key.0)));
        if let Some((only, _)) =
            keys.first().filter(|one| keys.iter().all(|key| key.0 == one.0)).cloned()
        {
            keys.extend(first.assigned.keys().map(|key| (only.clone(), key.1)));
        }
        let mut seen = BTreeSet::new();
        keys.retain(|key| seen.insert(key.clone()));
        let counts: BTreeMap<_, _> = counts.cloned().collect();
        let uncounted = keys.iter().filter(|key| counts.get(&key.0) <= Some(&key.1)).count() as u64;
        let all = uncounted + counts.into_values().map(u64::from).sum::<u64>();
        keys.truncate(MAX_PARTITIONS);
        self.left_out.push((all.saturating_sub(keys.len() as u64), "partition"));
        keys
    }

    fn add_partitions(&mut self, keys: &[Key], first: &Snapshot, cluster: &Cluster) {
        let Described { members, topics, .. } = &mut self.group;
        let owners: BTreeMap<_, _> = members.iter().map(|member| &member.id).zip(0..).collect();
        let has_one_topic = keys.iter().all(|key| key.0 == keys[0].0);
        let mut places = BTreeMap::new();
        for key in keys {
            let nameless = first.assigned.get(&(String::new(), key.1)).filter(|_| has_one_topic);
            let assigned = first.assigned.get(key).or(nameless).map(|id| &id.value);
            let row = first.partitions.get(key);
            let reader =
                row.filter(|row| row.has_reader_column).map_or(assigned, |row| row.reader.as_ref());
            let line = cluster.partitions.get(key).and_then(|lines| lines.first());
            let place = *places.entry(&key.0).or_insert_with(|| {
                topics.push(DescribedTopic { name: key.0.clone(), partitions: Vec::new() });
                topics.len() - 1
            });
            topics[place].partitions.push(DescribedPartition {
                number: key.1,
                committed: row.and_then(|row| row.committed),
                end: row.and_then(|row| row.end),
                owner: reader.and_then(|id| owners.get(id).copied()),
                leader: line.and_then(|line| line.leader),
                replicas: line.map(|line| line.replicas.clone()).unwrap_or_default(),
                isr: line.map(|line| line.isr.clone()).unwrap_or_default(),
            });
        }
        topics
            .iter_mut()
            .for_each(|topic| topic.partitions.sort_by_key(|partition| partition.number));
    }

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

fn members(first: &Snapshot) -> Vec<DescribedMember> {
    let in_order: BTreeMap<_, _> =
        first.members.values().map(|member| (member.at, &member.described)).collect();
    let mut members: Vec<_> = in_order.into_values().take(MAX_CONSUMERS).cloned().collect();
    if !first.lists_members() {
        // The id of a static member of the classic protocol begins with its instance id, not with
        // its client id.
        for member in members
            .iter_mut()
            .filter(|member| member.instance.is_none() && !member.client.is_empty())
        {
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
    // Two topics are in the same subgroup if one member reads both.
    let mut subgroups: Vec<_> = (0..group.topics.len()).collect();
    for pair in reads.values().flat_map(|topics| topics.windows(2)) {
        let kept = subgroups[pair[0]];
        let merged = subgroups[pair[1]];
        subgroups.iter_mut().filter(|it| **it == merged).for_each(|it| *it = kept);
    }
    let read: BTreeSet<_> = reads.values().flatten().copied().collect();
    let all: Vec<_> =
        (0..group.topics.len()).filter(|topic| read.is_empty() || read.contains(topic)).collect();
    let loads = || reads.values().map(Vec::len);
    let is_uneven = loads().max() > loads().min().map(|least| least + 1);
    for (index, member) in group.members.iter_mut().enumerate() {
        let own = reads.get(&index).filter(|_| is_uneven).map(|topics| subgroups[topics[0]]);
        let topics = all.iter().filter(|topic| own.is_none_or(|own| subgroups[**topic] == own));
        member.topics = topics.map(|topic| *topic as u16).collect();
    }
}

fn uses_kip_848(group: &Described) -> bool {
    let by_member =
        group.members.iter().any(|member| member.epoch.is_some() || is_short_uuid(&member.id));
    by_member || group.epoch.is_some() || group.strategy.as_deref() == Some("uniform")
}

fn state(group: &Described, first: &Snapshot) -> Option<GroupState> {
    let moving =
        if uses_kip_848(group) { GroupState::Reconciling } else { GroupState::PreparingRebalance };
    let implied =
        first.rebalance().map(|_| moving).or(first.has_no_members().then_some(GroupState::Empty));
    first.state.map(|state| state.value).or(implied)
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
