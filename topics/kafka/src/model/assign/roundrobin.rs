//! Kafka's round-robin assignor (4.3: `RoundRobinAssignor`).
//!
//! It deals out the partitions of all topics like cards, to one member after another. A member that
//! does not subscribe to a partition's topic is skipped.

use super::Group;
use crate::model::lists::{get_or, list_at, push_at, set};
use crate::model::{MemberIndex, Tp};

pub(super) fn assign(group: &Group) -> Vec<Vec<Tp>> {
    let members = group.sorted_static_first(&group.members_in_hash_order());
    let subscribers_by_topic = group.subscribers(&members);

    // A member's turn is its position in `members`.
    let mut turns = vec![0; group.members.len()];
    for (turn, &member) in (0..).zip(&members) {
        set(&mut turns, member, turn);
    }
    let turn_of = |member: MemberIndex| get_or(&turns, member, 0);

    let mut assigned = vec![Vec::new(); group.members.len()];
    let mut next_turn = 0;
    for topic in group.topics_by_name() {
        // Dealing goes on where it stopped in the previous topic.
        let subscribers = list_at(&subscribers_by_topic, topic);
        let mut position = subscribers.partition_point(|&member| turn_of(member) < next_turn);
        for index in 0..group.partition_count(topic) {
            if position == subscribers.len() {
                position = 0;
            }
            let Some(&member) = subscribers.get(position) else { break };
            push_at(&mut assigned, member, Tp { topic, index });
            position += 1;
            next_turn = turn_of(member) + 1;
        }
    }
    assigned
}
