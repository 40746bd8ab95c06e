//! The sticky assignor for equal subscriptions (Kafka's `ConstrainedAssignmentBuilder`).
//!
//! Any member can take any partition, so the loads are known beforehand: each member gets the
//! minimum quota, and a few get one partition more. Members with too many partitions give some up,
//! and the free ones are dealt out in turn.

use super::{Assignment, Claims, KafkaThrows, PartitionNumber, Transfer};
use crate::model::lists::{get_or, list_at, push_at, set, sort_key};
use crate::model::{MemberIndex, Tp};
use sim::order::sorted_by_key;
use std::collections::VecDeque;

struct Builder<'a> {
    claims: &'a Claims<'a>,
    /// The number of partitions divided by the number of members, rounded down.
    min_quota: usize,
    /// The partitions of each member so far.
    lists: Vec<Vec<PartitionNumber>>,
    /// For each partition, whether its owner has to give it up.
    is_revoked: Vec<bool>,
    /// The members that have fewer partitions than the minimum quota.
    below_quota: Vec<MemberIndex>,
    /// The members that have exactly the minimum quota, and may get one more.
    at_quota: Vec<MemberIndex>,
}

/// The group must have a member.
pub(super) fn assign(claims: &Claims) -> Result<Assignment, KafkaThrows> {
    let mut builder = Builder {
        claims,
        min_quota: claims.existing_count as usize / claims.members.len(),
        lists: vec![Vec::new(); claims.members.len()],
        is_revoked: vec![false; claims.partitions.len()],
        below_quota: Vec::new(),
        at_quota: Vec::new(),
    };
    builder.keep_owned_partitions();
    let free = claims.unassigned(&claims.topics, &builder.lists.concat());
    builder.deal_out(free)
}

impl Builder<'_> {
    /// Lets each member keep as many of its partitions as its quota allows.
    fn keep_owned_partitions(&mut self) {
        let claims = self.claims;
        let topic_ranks = claims.rank_topics(&claims.topics);
        // How many more members can have one partition above the minimum quota.
        let mut extras_left = claims.existing_count as usize % claims.members.len();

        for &member in &claims.members {
            let owned = owned_by_preference(claims, member, &topic_ranks);
            let kept_count = if owned.len() < self.min_quota {
                self.below_quota.push(member);
                owned.len()
            } else if extras_left == 0 {
                self.min_quota
            } else if owned.len() == self.min_quota {
                self.at_quota.push(member);
                self.min_quota
            } else {
                extras_left -= 1;
                if extras_left == 0 {
                    self.at_quota.clear();
                }
                self.min_quota + 1
            };

            for (position, partition) in owned.into_iter().enumerate() {
                if position < kept_count {
                    push_at(&mut self.lists, member, partition);
                } else {
                    set(&mut self.is_revoked, partition, true);
                }
            }
        }
    }

    /// Deals out the free partitions in turn to the members below the minimum quota. Each partition
    /// that is left then goes to a member that is at the quota.
    fn deal_out(mut self, free: Vec<PartitionNumber>) -> Result<Assignment, KafkaThrows> {
        let claims = self.claims;
        let by_id = |&member: &MemberIndex| u64::from(claims.id_rank(member));
        let mut below_quota = sorted_by_key(self.below_quota.iter().copied(), by_id);
        let mut at_quota = VecDeque::from(sorted_by_key(self.at_quota.iter().copied(), by_id));

        let mut transfers = Vec::new();
        let mut turn = 0;
        for partition in free {
            if turn >= below_quota.len() {
                turn = 0;
            }
            let member = match below_quota.get(turn) {
                Some(&member) => member,
                None => at_quota.pop_front().ok_or(KafkaThrows)?,
            };
            push_at(&mut self.lists, member, partition);
            if get_or(&self.is_revoked, partition, false) || claims.is_contested(partition) {
                transfers.push(Transfer { partition, new_owner: member });
            }

            let has_reached_quota = list_at(&self.lists, member).len() == self.min_quota;
            if has_reached_quota {
                // The member was below the quota, so it is the one whose turn it is.
                below_quota.retain(|&other| other != member);
                at_quota.push_back(member);
            } else {
                turn += 1;
            }
        }

        if !below_quota.is_empty() {
            return Err(KafkaThrows);
        }
        Ok(Assignment { lists: self.lists, transfers: Some(transfers) })
    }
}

/// A member's uncontested partitions, in the order in which it prefers to keep them: those with the
/// lowest index first, whatever their topic.
fn owned_by_preference(
    claims: &Claims,
    member: MemberIndex,
    topic_ranks: &[u32],
) -> Vec<PartitionNumber> {
    let mut owned = list_at(&claims.owned, member).to_vec();
    owned.retain(|&partition| !claims.is_contested(partition));
    sorted_by_key(owned, |&partition| {
        let Tp { topic, index } = claims.tp(partition);
        sort_key(index, get_or(topic_ranks, topic, 0))
    })
}
