//! The starting point of the sticky assignor: which member owned which partition before.
//!
//! Each member *claims* its old partitions, and names the *generation* (the count of rebalances) in
//! which it got them. A member that has missed a rebalance has outdated claims, so claims can
//! conflict, or name partitions that do not exist.

use super::PartitionNumber;
use crate::model::assign::{Details, Group, have_same_subscriptions};
use crate::model::lists::{get_or, list_at, push_at, remove_at, set, sort_key};
use crate::model::{MemberIndex, TopicIndex, Tp, java};
use sim::order::sorted_by_key;
use std::cmp::Ordering;
use std::ops::Range;

/// The generation of a member that has never had an assignment.
pub(super) const NO_GENERATION: i32 = -1;

pub(super) struct Claims<'a> {
    pub group: &'a Group<'a>,
    /// The members in the iteration order of the group leader's Java `HashMap`.
    pub members: Vec<MemberIndex>,
    /// Each member's rank when sorted by member id.
    id_ranks: Vec<u32>,
    /// The generation that each member reports.
    pub generations: Vec<i32>,
    /// The topics to assign: those with subscribers and partitions, sorted by name.
    pub topics: Vec<TopicIndex>,
    /// The existing partitions of `topics` in order, followed by claimed ones that do not exist.
    pub partitions: Vec<Tp>,
    /// How many of `partitions` exist.
    pub existing_count: u32,
    /// For each topic of the group, its first partition. `None` if it is not among `topics`.
    first_partitions: Vec<Option<PartitionNumber>>,
    /// The partitions of `topics` that each member claims to own.
    pub claimed: Vec<Vec<PartitionNumber>>,
    /// The partitions that each member owned, after conflicts between claims were resolved.
    pub owned: Vec<Vec<PartitionNumber>>,
    /// For each partition, whether two members claimed it with the same generation.
    contested: Vec<bool>,
}

impl<'a> Claims<'a> {
    pub fn new(group: &'a Group<'a>, details: Details) -> Claims<'a> {
        let members = group.members_in_hash_order();
        let subscribers = group.subscribers(&members);
        let mut topics = group.topics_by_name();
        topics.retain(|&topic| {
            !list_at(&subscribers, topic).is_empty() && group.partition_count(topic) > 0
        });

        let mut partitions = Vec::new();
        let mut first_partitions = vec![None; group.topics.len()];
        for &topic in &topics {
            set(&mut first_partitions, topic, Some(partitions.len() as PartitionNumber));
            partitions.extend((0..group.partition_count(topic)).map(|index| Tp { topic, index }));
        }

        let generations = group.members.iter().map(|member| member.generation.max(NO_GENERATION));
        let mut claims = Claims {
            group,
            members,
            id_ranks: rank_by_id(group),
            generations: generations.collect(),
            topics,
            existing_count: partitions.len() as u32,
            partitions,
            first_partitions,
            claimed: Vec::new(),
            owned: vec![Vec::new(); group.members.len()],
            contested: Vec::new(),
        };
        claims.add_nonexistent_partitions();
        claims.claimed = claims.number_claimed_partitions();
        claims.resolve_conflicts(details.joined.unwrap_or(&[]));
        claims
    }

    /// Members may claim partitions that a topic does not have (any more). These get numbers after
    /// all existing partitions.
    fn add_nonexistent_partitions(&mut self) {
        let mut nonexistent = Vec::new();
        for &tp in self.group.members.iter().flat_map(|member| &member.owned) {
            let is_to_assign = self.first_partition(tp.topic).is_some();
            if is_to_assign && tp.index >= self.group.partition_count(tp.topic) {
                nonexistent.push(tp);
            }
        }
        let mut sorted = sorted_by_key(nonexistent, |&tp| sort_key(tp.topic.into(), tp.index));
        sorted.dedup();
        self.partitions.extend(sorted);
    }

    fn number_claimed_partitions(&self) -> Vec<Vec<PartitionNumber>> {
        let numbers = |owned: &[Tp]| owned.iter().filter_map(|&tp| self.number_of(tp)).collect();
        self.group.members.iter().map(|member| numbers(&member.owned)).collect()
    }

    /// The number of an existing or claimed partition. `None` if its topic is not to be assigned.
    fn number_of(&self, tp: Tp) -> Option<PartitionNumber> {
        let first = self.first_partition(tp.topic)?;
        if tp.index < self.group.partition_count(tp.topic) {
            return Some(first + tp.index);
        }
        let nonexistent = self.partitions.get(self.existing_count as usize..)?;
        Some(self.existing_count + nonexistent.partition_point(|other| *other < tp) as u32)
    }

    /// Fills `owned` and `contested`. If several members claim a partition, the claim with the
    /// higher generation wins; if the generations are equal, no claim does. `join_generations` has
    /// the generations with which the members joined, if they differ from the generations of their
    /// claims.
    fn resolve_conflicts(&mut self, join_generations: &[i32]) {
        self.contested = vec![false; self.partitions.len()];
        let mut best_claimants: Vec<Option<MemberIndex>> = vec![None; self.partitions.len()];
        for &member in &self.members {
            let generation = self.generation(member);
            for &partition in list_at(&self.claimed, member) {
                if let Some(earlier) = get_or(&best_claimants, partition, None) {
                    // Kafka's comparison is asymmetric: it uses the second member's claim
                    // generation, but the first member's join generation.
                    let joined_with = get_or(join_generations, earlier, self.generation(earlier));
                    match generation.cmp(&joined_with.max(NO_GENERATION)) {
                        Ordering::Less => continue,
                        Ordering::Equal => set(&mut self.contested, partition, true),
                        Ordering::Greater => push_at(&mut self.owned, member, partition),
                    }
                    remove_at(&mut self.owned, earlier, partition);
                } else {
                    push_at(&mut self.owned, member, partition);
                }
                set(&mut best_claimants, partition, Some(member));
            }
        }
    }

    pub fn generation(&self, member: MemberIndex) -> i32 {
        get_or(&self.generations, member, NO_GENERATION)
    }

    /// The member's rank when all are sorted by member id.
    pub fn id_rank(&self, member: MemberIndex) -> u32 {
        get_or(&self.id_ranks, member, 0)
    }

    pub fn is_contested(&self, partition: PartitionNumber) -> bool {
        get_or(&self.contested, partition, false)
    }

    fn first_partition(&self, topic: TopicIndex) -> Option<PartitionNumber> {
        get_or(&self.first_partitions, topic, None)
    }

    /// The existing partitions of a topic. Empty if the topic is not to be assigned.
    pub fn partitions_of(&self, topic: TopicIndex) -> Range<PartitionNumber> {
        match self.first_partition(topic) {
            Some(first) => first..first + self.group.partition_count(topic),
            None => 0..0,
        }
    }

    /// The topic and index of a partition.
    pub fn tp(&self, partition: PartitionNumber) -> Tp {
        debug_assert!((partition as usize) < self.partitions.len(), "a number has a partition");
        get_or(&self.partitions, partition, Tp { topic: 0, index: 0 })
    }

    /// Whether all members subscribe to the same topics. As in Kafka, members without topics are
    /// ignored if they come before the first member with topics.
    pub fn have_equal_subscriptions(&self) -> bool {
        let mut members =
            self.members.iter().filter_map(|&member| self.group.members.get(member as usize));
        let Some(first) = members.find(|member| !member.topics.is_empty()) else { return true };
        members.all(|member| have_same_subscriptions(first, member))
    }

    /// For each topic of the group, its position in `topic_order`.
    pub fn rank_topics(&self, topic_order: &[TopicIndex]) -> Vec<u32> {
        let mut ranks = vec![0; self.group.topics.len()];
        for (rank, &topic) in (0..).zip(topic_order) {
            set(&mut ranks, topic, rank);
        }
        ranks
    }

    /// The partitions that are not in `assigned`, topic by topic in `topic_order`.
    ///
    /// Like Kafka, this walks through all partitions and the sorted `assigned` side by side. So a
    /// nonexistent partition in `assigned` makes all later partitions look unassigned.
    pub fn unassigned(
        &self,
        topic_order: &[TopicIndex],
        assigned: &[PartitionNumber],
    ) -> Vec<PartitionNumber> {
        let topic_ranks = self.rank_topics(topic_order);
        let sorted = sorted_by_key(assigned.iter().copied(), |&partition| {
            let Tp { topic, index } = self.tp(partition);
            sort_key(get_or(&topic_ranks, topic, 0), index)
        });

        let mut assigned = sorted.into_iter().peekable();
        let mut unassigned = Vec::new();
        for partition in topic_order.iter().flat_map(|&topic| self.partitions_of(topic)) {
            if assigned.next_if_eq(&partition).is_none() {
                unassigned.push(partition);
            }
        }
        unassigned
    }
}

/// For each member, its rank when all are sorted by member id.
fn rank_by_id(group: &Group) -> Vec<u32> {
    let ids: Vec<&str> = group.members.iter().map(|member| member.id.as_str()).collect();
    let mut ranks = vec![0; ids.len()];
    for (rank, member) in (0..).zip(java::sorted(&ids)) {
        set(&mut ranks, member, rank);
    }
    ranks
}
