//! The uniform assignor for unequal subscriptions (Kafka's
//! `UniformHeterogeneousAssignmentBuilder`).
//!
//! Free partitions go to the least loaded subscribers, where a member's *load* is its number of
//! partitions. Then the topics are balanced one after another. That changes the loads which the
//! other topics see, so it is repeated until nothing moves.

use super::Target;
use super::balancer::Balancer;
use crate::model::assign::{Group, PartitionNumbers};
use crate::model::lists::{get_or, list_at, set};
use crate::model::{MemberIndex, TopicIndex, Tp};
use sim::order::{self, sorted_by_key};
use std::ops::Range;

/// The algorithm goes over all topics at most this many times.
const MAX_PASSES: u32 = 16;

struct Builder<'a> {
    group: &'a Group<'a>,
    numbers: &'a PartitionNumbers,
    /// The partitions of each member.
    targets: Vec<Target>,
    /// The subscribers of each topic, in the members' order.
    subscribers: Vec<Vec<MemberIndex>>,
    /// The number of partitions of each member.
    loads: Vec<u32>,
    /// The owner of each partition, indexed as in `PartitionNumbers`.
    owners: Vec<Option<MemberIndex>>,
}

/// Turns the members' previous targets into new ones.
pub(super) fn assign(
    group: &Group,
    numbers: &PartitionNumbers,
    previous: Vec<Target>,
) -> Vec<Target> {
    let mut builder = Builder {
        group,
        numbers,
        targets: previous.clone(),
        subscribers: group.subscribers(&group.members_in_given_order()),
        loads: vec![0; group.members.len()],
        owners: vec![None; numbers.len()],
    };
    builder.keep_subscribed_partitions();
    let topics = builder.sorted_topics();
    builder.assign_free_partitions(&topics);
    builder.balance(&topics);

    // Keep a member's old target assignment if its partitions are unchanged, to preserve the
    // iteration order.
    let mut targets = builder.targets;
    for (target, old_target) in targets.iter_mut().zip(previous) {
        if target.has_same_partitions(&old_target) {
            *target = old_target;
        }
    }
    targets
}

impl Builder<'_> {
    fn subscribers(&self, topic: TopicIndex) -> &[MemberIndex] {
        list_at(&self.subscribers, topic)
    }

    fn owner(&self, tp: Tp) -> Option<MemberIndex> {
        get_or(&self.owners, self.numbers.of(tp)?, None)
    }

    /// Drops partitions of topics that members no longer subscribe to, and records the owners and
    /// loads that result.
    fn keep_subscribed_partitions(&mut self) {
        for (member, target) in (0..).zip(&mut self.targets) {
            target.retain_topics(|topic| self.group.subscribes(member, topic));
            let mut load = 0;
            for number in target.partitions().filter_map(|tp| self.numbers.of(tp)) {
                set(&mut self.owners, number, Some(member));
                load += 1;
            }
            set(&mut self.loads, member, load);
        }
    }

    /// The topics that have subscribers and partitions, sorted by the number of partitions for each
    /// subscriber (most first), the number of subscribers (fewest first), and id.
    fn sorted_topics(&self) -> Vec<TopicIndex> {
        let mut topics: Vec<TopicIndex> = (0..self.group.topics.len() as TopicIndex).collect();
        topics.retain(|&topic| {
            !self.subscribers(topic).is_empty() && self.group.partition_count(topic) > 0
        });

        // Java compares both halves of an id as signed numbers. Flipping the sign bit gives
        // unsigned numbers with that order.
        const SIGN_BIT: u64 = 1 << 63;
        let id = |topic| self.group.topic(topic).and_then(|topic| topic.id);
        let low_half_of_id = |topic| id(topic).map_or(0, |id| id.low ^ SIGN_BIT);
        let high_half_of_id = |topic| id(topic).map_or(0, |id| id.high ^ SIGN_BIT);
        let subscriber_count = |topic| self.subscribers(topic).len() as u64;
        let descending_share = |topic| {
            let share =
                f64::from(self.group.partition_count(topic)) / self.subscribers(topic).len() as f64;
            !order::sort_key(share)
        };

        // The sorts are stable, so the least important key comes first.
        let keys: [&dyn Fn(TopicIndex) -> u64; 4] =
            [&low_half_of_id, &high_half_of_id, &subscriber_count, &descending_share];
        for key in keys {
            topics = sorted_by_key(topics, |&topic| key(topic));
        }
        topics
    }

    /// Assigns the partitions without an owner to the least loaded subscribers.
    fn assign_free_partitions(&mut self, topics: &[TopicIndex]) {
        for &topic in topics {
            let partitions =
                (0..self.group.partition_count(topic)).map(|index| Tp { topic, index });
            let free: Vec<Tp> = partitions.filter(|&tp| self.owner(tp).is_none()).collect();
            if free.is_empty() {
                continue;
            }
            let mut balancer = Balancer::new(self.subscribers(topic), &self.loads);
            for tp in free {
                let Some(receiver) = balancer.next_receiver(&self.loads) else { break };
                self.give(tp, receiver);
            }
        }
    }

    /// Balances topic after topic, until a whole pass changes nothing.
    fn balance(&mut self, topics: &[TopicIndex]) {
        let mut shared_topics = topics.to_vec();
        shared_topics.retain(|&topic| self.subscribers(topic).len() >= 2);

        // The topic in which a partition has last moved, or else the first topic. When its turn
        // comes again, all topics have been visited without a change.
        let mut last_changed = None;
        for _ in 0..MAX_PASSES {
            for &topic in &shared_topics {
                if last_changed == Some(topic) {
                    return;
                }
                let has_moved = self.balance_topic(topic);
                if has_moved || last_changed.is_none() {
                    last_changed = Some(topic);
                }
            }
        }
    }

    /// Moves a topic's partitions from its most loaded to its least loaded subscribers. Returns
    /// whether any moved.
    fn balance_topic(&mut self, topic: TopicIndex) -> bool {
        let loads = self.subscribers(topic).iter().map(|&member| get_or(&self.loads, member, 0));
        let (Some(lowest), Some(highest)) = (loads.clone().min(), loads.max()) else {
            return false;
        };
        if highest - lowest <= 1 {
            return false;
        }

        let mut candidates = Candidates::new(self, topic);
        let mut balancer = Balancer::new(self.subscribers(topic), &self.loads);
        let mut has_moved = false;
        while !balancer.is_balanced() {
            let Some(index) = candidates.take_from_donor(&mut balancer, &self.loads) else { break };
            let Some(receiver) = balancer.next_receiver(&self.loads) else { break };
            // Choosing the two members may have shown that their loads are close enough.
            if balancer.is_balanced() {
                break;
            }
            self.give(Tp { topic, index }, receiver);
            has_moved = true;
        }
        has_moved
    }

    /// Gives a partition to `receiver`, and takes it from its previous owner, if it has one.
    fn give(&mut self, tp: Tp, receiver: MemberIndex) {
        let Some(number) = self.numbers.of(tp) else { return };
        if let Some(donor) = get_or(&self.owners, number, None)
            && let Some(target) = self.targets.get_mut(donor as usize)
            && let Some(load) = self.loads.get_mut(donor as usize)
        {
            target.remove(tp);
            *load -= 1;
        }
        set(&mut self.owners, number, Some(receiver));

        // If the member has no partition of this topic yet, Java makes a new set for it. The set
        // has room for the average number of partitions for each subscriber, at a load factor of ¾.
        let subscriber_count = self.subscribers(tp.topic).len().max(1) as u32;
        let average_share = self.group.partition_count(tp.topic).div_ceil(subscriber_count);
        let capacity = average_share * 4 / 3 + 1;
        if let Some(target) = self.targets.get_mut(receiver as usize)
            && let Some(load) = self.loads.get_mut(receiver as usize)
        {
            target.add(self.group, tp, capacity);
            *load += 1;
        }
    }
}

/// The partitions of one topic that their owners can still give up. All members share one list,
/// which is faster than allocating one for each.
struct Candidates {
    /// Pairs of an owner and a partition's index, sorted.
    by_owner: Vec<(u64, u32)>,
    /// For each member, the positions in `by_owner` of the partitions that it has not given up.
    ranges: Vec<Range<usize>>,
}

impl Candidates {
    fn new(builder: &Builder, topic: TopicIndex) -> Candidates {
        let mut by_owner = Vec::new();
        for index in 0..builder.group.partition_count(topic) {
            if let Some(owner) = builder.owner(Tp { topic, index }) {
                by_owner.push((u64::from(owner), index));
            }
        }
        order::sort(&mut by_owner);

        let mut ranges = vec![0..0; builder.group.members.len()];
        for (position, &(owner, _)) in by_owner.iter().enumerate() {
            let Some(range) = ranges.get_mut(owner as usize) else { continue };
            let is_first_of_owner = range.end == 0;
            if is_first_of_owner {
                range.start = position;
            }
            range.end = position + 1;
        }
        Candidates { by_owner, ranges }
    }

    /// Takes the last partition of the next donor that has one, and returns the partition's index.
    fn take_from_donor(&mut self, balancer: &mut Balancer, loads: &[u32]) -> Option<u32> {
        loop {
            let donor = balancer.next_donor(loads)?;
            match self.ranges.get_mut(donor as usize).and_then(Range::next_back) {
                Some(position) => return self.by_owner.get(position).map(|&(_, index)| index),
                None => balancer.exclude_latest_donor(),
            }
        }
    }
}
