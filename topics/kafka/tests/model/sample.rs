//! Tests of the assignors on large groups.

use kafka::model::moves::{Certainty, min_partition_moves, moves};
use kafka::model::sample::*;
use kafka::model::{Assignor, assign};

#[test]
fn all_partitions_are_counted_and_sticky_assignors_move_the_minimum() {
    for (name, assignor, topics, subscriptions) in cases() {
        let (topics, members) = large(assignor, topics, subscriptions);
        let assignment = assign(assignor, &topics, &members);
        let counts = moves(&topics, &members, &assignment);

        let total = counts.kept + counts.moved + counts.placed + counts.withheld;
        assert_eq!(total, PARTITIONS, "{name}");

        let is_sticky = matches!(assignor, Assignor::Sticky | Assignor::Uniform);
        if subscriptions == Subscriptions::Equal && is_sticky {
            let minimum = min_partition_moves(&topics, &members);
            assert_eq!((counts.moved, Certainty::Balanced), minimum, "{name}");
        }
    }
}
