//! Kafka's client-side range assignor (4.3: `RangeAssignor`, without racks).
//!
//! It divides each topic by itself into consecutive ranges. With five partitions and two members,
//! the first member gets 0 to 2, and the second gets 3 and 4.

use super::Group;
use crate::model::lists::list_at;
use crate::model::{MemberIndex, TopicIndex, Tp};

pub(super) fn assign(group: &Group) -> Vec<Vec<Tp>> {
    let members = group.members_in_hash_order();
    assign_ranges(group, &members, &group.client_topic_order(&members))
}

/// Gives each subscriber a range of each topic's partitions. If the division leaves a remainder,
/// the first subscribers get one partition more.
pub(super) fn assign_ranges(
    group: &Group,
    members: &[MemberIndex],
    topics: &[TopicIndex],
) -> Vec<Vec<Tp>> {
    let subscribers_by_topic = group.subscribers(&group.sorted_static_first(members));
    let mut assigned = vec![Vec::new(); group.members.len()];
    for &topic in topics {
        let subscribers = list_at(&subscribers_by_topic, topic);
        if subscribers.is_empty() {
            continue;
        }
        let partitions = group.partition_count(topic);
        let even_share = partitions / subscribers.len() as u32;
        let remainder = partitions % subscribers.len() as u32;

        let mut start = 0;
        for (rank, &member) in (0..).zip(subscribers) {
            let share = if rank < remainder { even_share + 1 } else { even_share };
            if let Some(list) = assigned.get_mut(member as usize) {
                list.extend((start..start + share).map(|index| Tp { topic, index }));
            }
            start += share;
        }
    }
    assigned
}
