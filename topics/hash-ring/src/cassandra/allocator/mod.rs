//! The tokens that a joining node chooses with `allocate_tokens_for_local_replication_factor`, in
//! Cassandra 4.0 to 5.0.
//!
//! Only a ring's very first token is random, and it merely turns the ring. So all clusters of the
//! same shape whose nodes have joined in the same order have the same shares, unless two candidates
//! for a token are equally good.

mod replicated;
mod splits;
mod unreplicated;

use sim::order;

/// The allocator's work grows with the square of the number of tokens. On a larger ring, nodes get
/// random tokens.
pub const MOST_ALLOCATED_TOKENS: usize = 3_200;
const WHOLE_RING: f64 = 18_446_744_073_709_551_616.0;

/// A node that is in the cluster already.
pub struct Member<'a> {
    pub rack: u16,
    pub tokens: &'a [i64],
}

pub struct Newcomer {
    pub rack: u16,
    pub token_count: usize,
    /// Becomes the first token of an empty ring.
    pub random_token: i64,
}

#[derive(Clone, Copy)]
struct Token {
    value: i64,
    node: usize,
    /// No two replicas of a key lie in the same group. A group is a rack, or a single node.
    group: usize,
}

pub fn has_room(members: &[Member], new_tokens: usize) -> bool {
    members.iter().map(|member| member.tokens.len()).sum::<usize>() + new_tokens
        <= MOST_ALLOCATED_TOKENS
}

/// Returns `None` if the ring is too large, or if Cassandra refuses: with several racks, but fewer
/// than replicas.
pub fn allocate(members: &[Member], newcomer: &Newcomer, replicas: usize) -> Option<Vec<i64>> {
    if !has_room(members, newcomer.token_count) {
        return None;
    }
    let mut racks = Vec::new();
    for member in members {
        if !racks.contains(&member.rack) {
            racks.push(member.rack);
        }
    }
    // The first node of a rack chooses as if the cluster had no racks.
    let rack_count = if racks.contains(&newcomer.rack) { racks.len() } else { 1 };
    let by_node = |node: usize, _: &Member| Some(node);
    let mut tokens = if replicas == 1 {
        unreplicated::allocate(ring_of(members, by_node), newcomer)
    } else if rack_count == replicas {
        // Each rack has one replica of every key, so it is a ring of its own, without replication.
        let own_rack =
            |node: usize, member: &Member| (member.rack == newcomer.rack).then_some(node);
        unreplicated::allocate(ring_of(members, own_rack), newcomer)
    } else if rack_count > replicas {
        let by_rack = |_: usize, member: &Member| Some(usize::from(member.rack));
        replicated::allocate(
            ring_of(members, by_rack),
            newcomer,
            usize::from(newcomer.rack),
            replicas,
        )
    } else if rack_count > 1 {
        return None;
    } else if members.len() < replicas {
        splits::allocate(ring_of(members, by_node), newcomer)
    } else {
        replicated::allocate(ring_of(members, by_node), newcomer, members.len(), replicas)
    };
    for token in &mut tokens {
        while members.iter().any(|member| member.tokens.contains(token)) {
            *token = token.wrapping_add(1);
        }
    }
    Some(tokens)
}

/// The tokens of the members that have a group, in ascending order.
fn ring_of(members: &[Member], group_of: impl Fn(usize, &Member) -> Option<usize>) -> Vec<Token> {
    let mut tokens = Vec::new();
    for (node, member) in members.iter().enumerate() {
        if let Some(group) = group_of(node, member) {
            tokens.extend(member.tokens.iter().map(|value| Token { value: *value, node, group }));
        }
    }
    let positions: Vec<_> = tokens.iter().map(|token| token.value.abs_diff(i64::MIN)).collect();
    order::sorted_indices(&positions).into_iter().map(|index| tokens[index as usize]).collect()
}

/// The token before `ring[index]`.
fn previous(ring: &[Token], index: usize) -> Token {
    ring[(index + ring.len() - 1) % ring.len()]
}

/// The share of the ring from one token clockwise to another. From a token to itself, it is the
/// whole ring.
fn share(from: i64, to: i64) -> f64 {
    if from == to { 1.0 } else { to.wrapping_sub(from) as u64 as f64 / WHOLE_RING }
}

/// The token after a part of the way from one token to another.
fn part_way(from: i64, to: i64, part: f64) -> i64 {
    from.wrapping_add((share(from, to) * part * WHOLE_RING) as u64 as i64)
}

/// The indices of the values, the largest first.
fn largest_first(values: &[f64]) -> Vec<usize> {
    let keys: Vec<_> = values.iter().map(|value| !order::sort_key(*value)).collect();
    order::sorted_indices(&keys).into_iter().map(|index| index as usize).collect()
}
