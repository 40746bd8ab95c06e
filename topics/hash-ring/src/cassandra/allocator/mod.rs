//! The tokens that a joining node chooses with `allocate_tokens_for_local_replication_factor`, in
//! Cassandra 4.0 to 5.0.
//!
//! A *token* is a node's point on the ring, and a *range* is the arc between two neighbouring
//! tokens. `allocate` picks one of three algorithms, by the numbers of replicas, racks and nodes:
//!
//! - `splits`, while the ring has too few nodes or tokens for the other two;
//! - `unreplicated`, if each key has one replica, or one in each rack;
//! - `replicated` otherwise.
//!
//! Only a ring's very first token is random, and it merely turns the ring. So all clusters of the
//! same shape whose nodes have joined in the same order have the same shares, unless two candidates
//! for a token are equally good.

mod replicated;
mod splits;
mod unreplicated;

use sim::order;

/// The number of possible tokens, 2^64.
const WHOLE_RING: f64 = 18_446_744_073_709_551_616.0;

/// A node that is in the cluster already.
pub struct Member<'a> {
    pub rack: u16,
    pub tokens: &'a [i64],
}

/// The node that joins.
pub struct Newcomer {
    pub rack: u16,
    pub token_count: usize,
    /// Becomes the first token of an empty ring.
    pub random_token: i64,
}

#[derive(Clone, Copy)]
struct Token {
    value: i64,
    /// An index into the members, or a higher number for the newcomer.
    node: usize,
    /// No two replicas of a key lie in the same group. A group is a rack, or a single node.
    group: usize,
}

/// The newcomer's tokens. Returns `None` if Cassandra refuses: with several racks, but fewer than
/// replicas.
pub fn allocate(members: &[Member], newcomer: &Newcomer, replicas: usize) -> Option<Vec<i64>> {
    let rack_count = rack_count_seen_by(newcomer, members);

    // Three ways to put the members into groups, for `ring_of`.
    let by_node = |node: usize, _: &Member| Some(node);
    let by_rack = |_: usize, member: &Member| Some(usize::from(member.rack));
    let by_node_in_same_rack =
        |node: usize, member: &Member| (member.rack == newcomer.rack).then_some(node);

    let mut tokens = if replicas == 1 {
        unreplicated::allocate(ring_of(members, by_node), newcomer)
    } else if rack_count == replicas {
        // Each rack has one replica of every key, so it is a ring of its own, without replication.
        unreplicated::allocate(ring_of(members, by_node_in_same_rack), newcomer)
    } else if rack_count > replicas {
        let newcomers_group = usize::from(newcomer.rack);
        replicated::allocate(ring_of(members, by_rack), newcomer, newcomers_group, replicas)
    } else if rack_count > 1 {
        return None;
    } else if members.len() < replicas {
        splits::allocate(ring_of(members, by_node), newcomer)
    } else {
        let newcomers_group = members.len();
        replicated::allocate(ring_of(members, by_node), newcomer, newcomers_group, replicas)
    };

    // A token may be taken already, for example in another rack.
    for token in &mut tokens {
        while members.iter().any(|member| member.tokens.contains(token)) {
            *token = token.wrapping_add(1);
        }
    }
    Some(tokens)
}

/// The number of racks with a member. The first node of a rack chooses as if there were only one.
fn rack_count_seen_by(newcomer: &Newcomer, members: &[Member]) -> usize {
    let mut racks = Vec::new();
    for member in members {
        if !racks.contains(&member.rack) {
            racks.push(member.rack);
        }
    }
    if racks.contains(&newcomer.rack) { racks.len() } else { 1 }
}

/// The members' tokens in ascending order. `group_of` gives a member's group, or `None` to leave
/// the member out.
fn ring_of(members: &[Member], group_of: impl Fn(usize, &Member) -> Option<usize>) -> Vec<Token> {
    let mut tokens = Vec::new();
    for (node, member) in members.iter().enumerate() {
        if let Some(group) = group_of(node, member) {
            tokens.extend(member.tokens.iter().map(|value| Token { value: *value, node, group }));
        }
    }
    order::sorted_by_key(tokens, |token| token.value.abs_diff(i64::MIN))
}

/// The lowest node number above all that are on the ring.
fn next_node(ring: &[Token]) -> usize {
    ring.iter().map(|token| token.node + 1).max().unwrap_or(0)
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

/// The token at a fraction, from 0 to 1, of the way from one token clockwise to another.
fn interpolate(from: i64, to: i64, fraction: f64) -> i64 {
    let distance = (share(from, to) * fraction * WHOLE_RING) as u64;
    from.wrapping_add_unsigned(distance)
}

/// The token at a fraction of the range that ends at `ring[index]`.
fn cut_range(ring: &[Token], index: usize, fraction: f64) -> i64 {
    interpolate(previous(ring, index).value, ring[index].value, fraction)
}

/// The indices of the values, the largest first.
fn largest_first(values: &[f64]) -> Vec<usize> {
    order::sorted_by_key(0..values.len(), |index| !order::sort_key(values[*index]))
}
