//! Searches for the most even assignment with the fewest moves, when members subscribe to different
//! topics.
//!
//! This is a minimum-cost flow, solved by successive shortest paths. Partitions are added one by
//! one. The new partition goes to one of its subscribers, who may pass another partition on to a
//! second member, and so on. Only the last member of that *chain* ends up with a higher load. Each
//! step takes the cheapest chain, which keeps the assignment optimal for the partitions so far.

use super::SubscribedPartition;
use crate::model::MemberIndex;
use crate::model::lists::{get_or, list_at, set};

/// Counts the partitions that leave their previous owner in the best assignment.
pub(super) fn fewest_moves(
    partitions: &[SubscribedPartition],
    subscribers: &[Vec<MemberIndex>],
    member_count: usize,
) -> u32 {
    let mut search =
        Search { partitions, subscribers, owners: Vec::new(), loads: vec![0; member_count] };
    for partition in partitions {
        search.add(partition);
    }
    let costs =
        partitions.iter().zip(search.owners).map(|(partition, owner)| cost(partition, owner));
    costs.sum::<i32>() as u32
}

/// The cost of giving a partition to a member: 1 if that takes it from its previous owner.
fn cost(partition: &SubscribedPartition, member: MemberIndex) -> i32 {
    match partition.previous_owner {
        Some(owner) if owner != member => 1,
        _ => 0,
    }
}

struct Search<'a> {
    partitions: &'a [SubscribedPartition],
    /// The subscribers of each topic.
    subscribers: &'a [Vec<MemberIndex>],
    /// The owner of each partition that has been added so far.
    owners: Vec<MemberIndex>,
    /// The number of partitions of each member.
    loads: Vec<u32>,
}

/// A partition that one member could pass to another.
#[derive(Clone, Copy)]
struct Handover {
    partition: u32,
    /// The change in the number of moved partitions: −1, 0 or 1.
    cost: i32,
}

/// The last link of the cheapest known chain that ends at some member.
#[derive(Clone, Copy)]
struct ChainEnd {
    /// The cost of the whole chain.
    cost: i32,
    /// The partition that the member gets.
    partition: u32,
    /// The member that passes it on; `None` if it is the new partition.
    donor: Option<MemberIndex>,
}

impl Search<'_> {
    /// Adds the next partition to the assignment.
    fn add(&mut self, partition: &SubscribedPartition) {
        let chains = self.cheapest_chains(partition);
        let Some(last_member) = self.best_chain_end(&chains) else { return };
        if let Some(load) = self.loads.get_mut(last_member as usize) {
            *load += 1;
        }

        // Follow the chain backwards, up to the member that gets the new partition.
        let mut member = last_member;
        while let Some(link) = get_or(&chains, member, None) {
            let Some(donor) = link.donor else { return self.owners.push(member) };
            set(&mut self.owners, link.partition, member);
            member = donor;
        }
    }

    /// A matrix with the cheapest handover from each member (row) to each other member (column).
    fn cheapest_handovers(&self) -> Vec<Option<Handover>> {
        let member_count = self.loads.len() as u32;
        let mut matrix: Vec<Option<Handover>> = vec![None; self.loads.len() * self.loads.len()];
        for (index, (partition, &from)) in (0..).zip(self.partitions.iter().zip(&self.owners)) {
            for &to in list_at(self.subscribers, partition.topic) {
                let cost = cost(partition, to) - cost(partition, from);
                let cell = from * member_count + to;
                if to != from && get_or(&matrix, cell, None).is_none_or(|best| cost < best.cost) {
                    set(&mut matrix, cell, Some(Handover { partition: index, cost }));
                }
            }
        }
        matrix
    }

    /// For each member, the cheapest chain that starts with the new partition and ends at that
    /// member, if there is any. Handovers can have negative costs, so this is Bellman–Ford.
    fn cheapest_chains(&self, new_partition: &SubscribedPartition) -> Vec<Option<ChainEnd>> {
        let mut chains: Vec<Option<ChainEnd>> = vec![None; self.loads.len()];
        for &member in list_at(self.subscribers, new_partition.topic) {
            let cost = cost(new_partition, member);
            let partition = self.owners.len() as u32;
            set(&mut chains, member, Some(ChainEnd { cost, partition, donor: None }));
        }

        let handovers = self.cheapest_handovers();
        let mut has_improved = true;
        while has_improved {
            has_improved = false;
            for (from, row) in (0..).zip(handovers.chunks(self.loads.len().max(1))) {
                let Some(chain_to_donor) = get_or(&chains, from, None) else { continue };
                for (handover, best) in row.iter().zip(&mut chains) {
                    let Some(Handover { partition, cost }) = *handover else { continue };
                    let cost = chain_to_donor.cost + cost;
                    if best.is_none_or(|best| cost < best.cost) {
                        *best = Some(ChainEnd { cost, partition, donor: Some(from) });
                        has_improved = true;
                    }
                }
            }
        }
        chains
    }

    /// The member whose chain adds the least to the sum of squared loads, and then to the moves.
    fn best_chain_end(&self, chains: &[Option<ChainEnd>]) -> Option<MemberIndex> {
        // This is more than the cost of all moves together, so that even loads matter more.
        let weight_of_loads = self.partitions.len() as i64 + 1;
        let total_costs = (0..).zip(chains).filter_map(|(member, chain)| {
            // (load + 1)² − load²
            let growth_of_square = 2 * i64::from(get_or(&self.loads, member, 0)) + 1;
            Some((member, i64::from(chain.as_ref()?.cost) + weight_of_loads * growth_of_square))
        });
        total_costs.min_by_key(|&(_, cost)| cost).map(|(member, _)| member)
    }
}
