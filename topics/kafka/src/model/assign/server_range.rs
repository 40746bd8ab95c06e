//! The group coordinator's range assignor (Kafka 4.3: `RangeAssignor` of KIP-848). It is not
//! sticky: it computes all ranges anew each time. Static members come first, so they keep their
//! ranges when they restart.

use super::{Group, range};
use crate::model::{TopicIndex, Tp};

/// Runs the assignor. It visits the topics in the given order.
pub(super) fn assign(group: &Group, topics: &[TopicIndex]) -> Vec<Vec<Tp>> {
    range::assign_ranges(group, &group.members_in_given_order(), topics)
}
