//! The group coordinator's uniform assignor (Kafka 4.3, KIP-848): balanced, and moves as few
//! partitions as possible.
//!
//! It starts from each member's previous *target assignment*, the partitions that the coordinator
//! wants the member to have. There are separate algorithms for equal and for unequal subscriptions.

mod balancer;
mod equal;
mod target;
mod unequal;

use super::{Group, PartitionNumbers, all_subscribe_alike};
use crate::model::{TopicIndex, Tp};
use target::Target;

/// Runs the uniform assignor. `topics` has the subscribed topics, in the order in which to visit
/// them.
pub(super) fn assign(group: &Group, topics: &[TopicIndex]) -> Vec<Vec<Tp>> {
    if topics.is_empty() {
        return vec![Vec::new(); group.members.len()];
    }
    let numbers = PartitionNumbers::new(group.topics);
    let previous = previous_targets(group, &numbers);
    let targets = if all_subscribe_alike(group.members) {
        equal::assign(group, &numbers, previous, topics)
    } else {
        unequal::assign(group, &numbers, previous)
    };
    targets.iter().map(Target::partitions_in_java_order).collect()
}

/// Each member's previous target assignment. A partition claimed by several members goes to the
/// first; nonexistent partitions are ignored.
fn previous_targets(group: &Group, numbers: &PartitionNumbers) -> Vec<Target> {
    let mut claimed = vec![false; numbers.len()];
    let mut targets = Vec::with_capacity(group.members.len());
    for member in group.members {
        let mut indices_by_topic: Vec<(TopicIndex, Vec<u32>)> = Vec::new();
        for &tp in &member.owned {
            match numbers.of(tp).and_then(|number| claimed.get_mut(number as usize)) {
                Some(is_claimed) if !*is_claimed => *is_claimed = true,
                _ => continue,
            }
            // A partition usually has the topic of the one before it, so search from the end.
            match indices_by_topic.iter_mut().rfind(|(topic, _)| *topic == tp.topic) {
                Some((_, indices)) => indices.push(tp.index),
                None => indices_by_topic.push((tp.topic, vec![tp.index])),
            }
        }
        targets.push(Target::load(group, indices_by_topic));
    }
    targets
}
