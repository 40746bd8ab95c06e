//! The uniform assignor for equal subscriptions (Kafka's `UniformHomogeneousAssignmentBuilder`).
//!
//! Each member gets the minimum quota: the number of partitions divided by the number of members.
//! The remainder of that division goes out as *extras*, one to a member. Members with too many
//! partitions give some up, and members with too few are then filled up one after another.

use super::Target;
use crate::model::assign::{Group, PartitionNumbers};
use crate::model::java::DEFAULT_CAPACITY;
use crate::model::lists::{get_or, set};
use crate::model::{TopicIndex, Tp};

/// A member that can take more partitions, and how many.
struct Unfilled {
    member: usize,
    missing: u32,
}

/// Turns the members' previous `targets` into new ones. `topics` has the subscribed topics.
pub(super) fn assign(
    group: &Group,
    numbers: &PartitionNumbers,
    mut targets: Vec<Target>,
    topics: &[TopicIndex],
) -> Vec<Target> {
    let member_count = group.members.len() as u32;
    if member_count == 0 {
        return targets;
    }
    let partition_count: u32 = topics.iter().map(|&topic| group.partition_count(topic)).sum();
    let min_quota = partition_count / member_count;
    let mut extras_left = partition_count % member_count;

    let mut is_subscribed = vec![false; group.topics.len()];
    for &topic in topics {
        set(&mut is_subscribed, topic, true);
    }
    let mut unassigned = find_unassigned(group, numbers, &targets, topics);

    // While extras are left, a member that has more than the minimum quota keeps one.
    let mut unfilled = Vec::new();
    for (member, target) in targets.iter_mut().enumerate() {
        let quota = if extras_left > 0 { min_quota + 1 } else { min_quota };
        let kept = trim_to_quota(target, quota, &is_subscribed, &mut unassigned);
        if kept > min_quota {
            extras_left -= 1;
        } else if kept < min_quota || extras_left > 0 {
            unfilled.push(Unfilled { member, missing: min_quota - kept });
        }
    }

    // The other extras go to the last members in `unfilled`.
    for receiver in unfilled.iter_mut().rev().take(extras_left as usize) {
        receiver.missing += 1;
    }

    let mut unassigned = unassigned.into_iter();
    for Unfilled { member, missing } in unfilled {
        let Some(target) = targets.get_mut(member) else { continue };
        for tp in unassigned.by_ref().take(missing as usize) {
            target.add(group, tp, DEFAULT_CAPACITY);
        }
    }
    targets
}

/// The partitions of `topics` that are in no target, in order.
fn find_unassigned(
    group: &Group,
    numbers: &PartitionNumbers,
    targets: &[Target],
    topics: &[TopicIndex],
) -> Vec<Tp> {
    let mut is_free = vec![true; numbers.len()];
    for tp in targets.iter().flat_map(Target::partitions) {
        if let Some(number) = numbers.of(tp) {
            set(&mut is_free, number, false);
        }
    }

    let mut unassigned = Vec::new();
    for &topic in topics {
        for index in 0..group.partition_count(topic) {
            let tp = Tp { topic, index };
            if numbers.of(tp).is_some_and(|number| get_or(&is_free, number, false)) {
                unassigned.push(tp);
            }
        }
    }
    unassigned
}

/// Removes the partitions of unsubscribed topics from a target, and moves those beyond `quota` to
/// `unassigned`. Returns how many partitions the target keeps.
fn trim_to_quota(
    target: &mut Target,
    quota: u32,
    is_subscribed: &[bool],
    unassigned: &mut Vec<Tp>,
) -> u32 {
    let mut kept = 0;
    for tp in target.partitions_in_java_order() {
        if !get_or(is_subscribed, tp.topic, false) {
            target.remove(tp);
        } else if kept < quota {
            kept += 1;
        } else {
            target.remove(tp);
            unassigned.push(tp);
        }
    }
    kept
}
