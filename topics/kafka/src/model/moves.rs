//! The cost of a rebalance: how many partitions move between members, and the minimum that must
//! move. A member's *load* is its number of partitions.

mod search;

use super::assign::{Member, PartitionNumbers, Topic, all_subscribe_alike};
use super::lists::{get_or, list_at, push_at, set};
use super::{MemberIndex, TopicIndex, Tp};

/// The search for the most even assignment is limited to this many steps: enough for 500 partitions
/// and 30 members, in some hundredths of a second.
const MAX_SEARCH_STEPS: u64 = 10_000_000;

/// How one rebalance changes partition ownership. If several current members claim a partition, the
/// first one with the highest generation counts as its previous owner.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Moves {
    /// How many partitions stay with the same member.
    pub kept: u32,
    /// How many partitions moved to another member.
    pub moved: u32,
    /// How many partitions had no owner among the current members, and have one now.
    pub placed: u32,
    /// How many partitions had an owner, and have none now. Either they are withheld until a second
    /// rebalance, or nobody subscribes to them any more.
    pub withheld: u32,
}

/// Compares the partitions that the members owned before a rebalance with those that they have
/// after it (`assigned`). Both lists have the members in the same order.
pub fn moves(topics: &[Topic], members: &[Member], assigned: &[Vec<Tp>]) -> Moves {
    let numbers = PartitionNumbers::new(topics);
    let old_owners = previous_owners(&numbers, members);
    let mut new_owners = vec![None; old_owners.len()];
    for (member, partitions) in (0..).zip(assigned) {
        for number in partitions.iter().filter_map(|&tp| numbers.of(tp)) {
            set(&mut new_owners, number, Some(member));
        }
    }

    let mut moves = Moves::default();
    for owners in old_owners.into_iter().zip(new_owners) {
        match owners {
            (None, None) => {}
            (None, Some(_)) => moves.placed += 1,
            (Some(_), None) => moves.withheld += 1,
            (Some(old), Some(new)) if old == new => moves.kept += 1,
            (Some(_), Some(_)) => moves.moved += 1,
        }
    }
    moves
}

/// Each partition's owner before the rebalance: the first claimant with the highest generation.
fn previous_owners(numbers: &PartitionNumbers, members: &[Member]) -> Vec<Option<MemberIndex>> {
    let mut best_claims: Vec<Option<(MemberIndex, i32)>> = vec![None; numbers.len()];
    for (index, member) in (0..).zip(members) {
        for number in member.owned.iter().filter_map(|&tp| numbers.of(tp)) {
            let best_claim = get_or(&best_claims, number, None);
            if best_claim.is_none_or(|(_, generation)| member.generation > generation) {
                set(&mut best_claims, number, Some((index, member.generation)));
            }
        }
    }
    best_claims.into_iter().map(|claim| claim.map(|(owner, _)| owner)).collect()
}

/// Whether the number of partition moves that [`min_partition_moves`] returns is an exact minimum
/// or a lower bound.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Certainty {
    /// The result is the exact minimum. All members subscribe to the same topics, so their loads
    /// differ by at most one.
    Balanced,
    /// The result is the exact minimum for the most even loads that the subscriptions allow (the
    /// lowest sum of squared loads). Kafka's assignors may stop at a less even assignment, and so
    /// move fewer partitions.
    MostEven,
    /// The result is only a lower bound, since the group is too large for a search. It counts the
    /// partitions whose owners no longer subscribe to them.
    AtLeast,
}

/// A partition whose topic has at least one subscriber.
struct SubscribedPartition {
    topic: TopicIndex,
    previous_owner: Option<MemberIndex>,
}

/// The least number of partitions that must move between current members for a balanced assignment.
pub fn min_partition_moves(topics: &[Topic], members: &[Member]) -> (u32, Certainty) {
    let subscribers = subscribers_by_topic(topics, members);
    let partitions = subscribed_partitions(topics, members, &subscribers);
    if all_subscribe_alike(members) {
        return (moves_for_equal_subscriptions(&partitions, members.len()), Certainty::Balanced);
    }

    let partition_count = partitions.len() as u64;
    let member_count = members.len() as u64;
    let search_steps = partition_count * member_count * (partition_count + member_count);
    if search_steps > MAX_SEARCH_STEPS {
        return (forced_moves(&partitions, &subscribers), Certainty::AtLeast);
    }
    (search::fewest_moves(&partitions, &subscribers, members.len()), Certainty::MostEven)
}

/// The subscribers of each topic, without duplicates.
fn subscribers_by_topic(topics: &[Topic], members: &[Member]) -> Vec<Vec<MemberIndex>> {
    let mut subscribers = vec![Vec::new(); topics.len()];
    for (index, member) in (0..).zip(members) {
        for &topic in &member.topics {
            if list_at(&subscribers, topic).last() != Some(&index) {
                push_at(&mut subscribers, topic, index);
            }
        }
    }
    subscribers
}

fn subscribed_partitions(
    topics: &[Topic],
    members: &[Member],
    subscribers: &[Vec<MemberIndex>],
) -> Vec<SubscribedPartition> {
    let numbers = PartitionNumbers::new(topics);
    let owners = previous_owners(&numbers, members);
    let mut partitions = Vec::new();
    for (&Topic { partitions: count, .. }, topic) in topics.iter().zip(0..) {
        if list_at(subscribers, topic).is_empty() {
            continue;
        }
        for index in 0..count {
            let number = numbers.of(Tp { topic, index });
            let previous_owner = number.and_then(|number| get_or(&owners, number, None));
            partitions.push(SubscribedPartition { topic, previous_owner });
        }
    }
    partitions
}

/// With equal subscriptions, each member gives up what it has beyond an even share. If the
/// partitions do not divide evenly, some members may keep one more.
fn moves_for_equal_subscriptions(partitions: &[SubscribedPartition], member_count: usize) -> u32 {
    let mut loads = vec![0usize; member_count];
    for owner in partitions.iter().filter_map(|partition| partition.previous_owner) {
        if let Some(load) = loads.get_mut(owner as usize) {
            *load += 1;
        }
    }

    let even_share = partitions.len() / member_count.max(1);
    let mut extras_left = partitions.len() % member_count.max(1);
    let mut moves = 0;
    for load in loads {
        let mut surplus = load.saturating_sub(even_share);
        if surplus > 0 && extras_left > 0 {
            surplus -= 1;
            extras_left -= 1;
        }
        moves += surplus as u32;
    }
    moves
}

/// Counts the partitions that must move because their owner has unsubscribed.
fn forced_moves(partitions: &[SubscribedPartition], subscribers: &[Vec<MemberIndex>]) -> u32 {
    let must_move = |partition: &&SubscribedPartition| {
        let subscribers = list_at(subscribers, partition.topic);
        partition.previous_owner.is_some_and(|owner| !subscribers.contains(&owner))
    };
    partitions.iter().filter(must_move).count() as u32
}
