//! Sets of nodes as bit masks. `a | b` is the union, `a & b` the intersection, `a & !b` the
//! difference, and 0 the empty set.

use cluster::NodeId;

/// Bit `i` is set if node `i` is a member. The type of this name in `cluster` holds only 16 nodes.
pub type NodeSet = u32;

pub const NO_NODES: NodeSet = 0;

/// The set whose only member is this node.
pub fn only(node: NodeId) -> NodeSet {
    1 << node
}

pub fn set_of(nodes: &[NodeId]) -> NodeSet {
    collect_set(nodes.iter().copied())
}

pub fn collect_set(nodes: impl IntoIterator<Item = NodeId>) -> NodeSet {
    nodes.into_iter().fold(0, |set, node| set | only(node))
}

pub fn has(set: NodeSet, node: NodeId) -> bool {
    set.checked_shr(node.into()).is_some_and(|shifted| shifted & 1 == 1)
}

pub fn is_empty(set: NodeSet) -> bool {
    set == NO_NODES
}

pub fn size(set: NodeSet) -> u8 {
    set.count_ones() as u8
}

pub fn insert(set: &mut NodeSet, node: NodeId) {
    *set |= only(node);
}

pub fn remove(set: &mut NodeSet, node: NodeId) {
    *set &= !only(node);
}

/// The nodes in a set, the lowest number first.
pub fn members(set: NodeSet) -> impl Iterator<Item = NodeId> {
    let past_highest_member = (NodeSet::BITS - set.leading_zeros()) as NodeId;
    (0..past_highest_member).filter(move |node| has(set, *node))
}
