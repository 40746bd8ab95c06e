//! Kafka's sticky assignor and its cooperative variant (4.3: `AbstractStickyAssignor`, without
//! racks). Balance comes first, then moving as few partitions as possible.
//!
//! Each member claims the partitions that it had before the rebalance. `claims` resolves conflicts
//! between these claims. Then `equal` or `unequal` evens out the loads, depending on whether all
//! members subscribe to the same topics.

mod claims;
mod cooperative;
mod equal;
mod movements;
mod unequal;

use super::{Details, Group};
use crate::model::{MemberIndex, Tp};
use claims::Claims;

/// Identifies a partition among the partitions of all topics: an index into `Claims::partitions`.
type PartitionNumber = u32;

/// The error returned where Kafka's assignor would throw an exception. Only invalid ownership
/// claims cause it.
struct KafkaThrows;

struct Assignment {
    /// The partitions of each member.
    lists: Vec<Vec<PartitionNumber>>,
    /// The partitions that move between members, if the algorithm has kept track of them. Only the
    /// one for equal subscriptions does.
    transfers: Option<Vec<Transfer>>,
}

/// A partition that moves from one member to another.
struct Transfer {
    partition: PartitionNumber,
    new_owner: MemberIndex,
}

pub(super) fn assign(group: &Group, details: Details) -> Vec<Vec<Tp>> {
    let claims = Claims::new(group, details);
    find_assignment(&claims).to_topic_partitions(&claims)
}

pub(super) fn assign_cooperatively(group: &Group) -> Vec<Vec<Tp>> {
    let claims = Claims::new(group, Details::default());
    let mut assignment = find_assignment(&claims);
    cooperative::withhold_moving_partitions(&claims, &mut assignment);
    assignment.to_topic_partitions(&claims)
}

fn find_assignment(claims: &Claims) -> Assignment {
    if claims.members.is_empty() {
        return Assignment::empty(claims);
    }
    let outcome = if claims.have_equal_subscriptions() {
        equal::assign(claims)
    } else {
        unequal::assign(claims)
    };
    // If Kafka throws an exception, the rebalance fails and nobody gets partitions.
    outcome.unwrap_or_else(|KafkaThrows| Assignment::empty(claims))
}

impl Assignment {
    fn empty(claims: &Claims) -> Assignment {
        Assignment { lists: vec![Vec::new(); claims.members.len()], transfers: None }
    }

    fn to_topic_partitions(&self, claims: &Claims) -> Vec<Vec<Tp>> {
        let convert = |list: &Vec<PartitionNumber>| {
            list.iter().map(|&partition| claims.tp(partition)).collect()
        };
        self.lists.iter().map(convert).collect()
    }
}
