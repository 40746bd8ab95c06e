//! Large groups, for benchmarks: 10,000 partitions, 500 members.

use super::java::Uuid;
use super::{Assignor, Member, Topic, Tp, assign};

const PARTITIONS: u32 = 10_000;
const MEMBERS: u32 = 500;

/// Which topics the members of a sample group subscribe to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Subscriptions {
    /// All members subscribe to all topics.
    Equal,
    /// Each member subscribes to six of ten topics.
    Unequal,
    /// Each member subscribes to six of ten topics, except for one member, which subscribes to
    /// everything and owns all partitions.
    OneHasAll,
}

/// A large group that is about to rebalance, with topics of equal size. Fifty of its members have
/// just been replaced.
pub fn large(
    assignor: Assignor,
    topics: u16,
    subscriptions: Subscriptions,
) -> (Vec<Topic>, Vec<Member>) {
    let topic = |place: u16| {
        let number = u64::from(place) + 1;
        // The topics' ids are multiples of two odd constants (those of SplitMix64 and PCG), so they
        // look random.
        let high = number.wrapping_mul(0x9e37_79b9_7f4a_7c15);
        let low = number.wrapping_mul(0x5851_f42d_4c95_7f2d);
        let name = format!("topic-{}", place);
        Topic {
            name,
            partitions: PARTITIONS / u32::from(topics.max(1)),
            id: Some(Uuid { high, low }),
        }
    };
    let all: Vec<Topic> = (0..topics).map(topic).collect();
    let member = |place: u32| {
        let spread = |topic: &u16| {
            subscriptions == Subscriptions::Equal || (u32::from(*topic) * 7 + place * 13) % 10 < 6
        };
        // The first member subscribes to all topics.
        let topics = (0..topics).filter(|topic| place == 0 || spread(topic)).collect();
        let id = format!("consumer-group-1-{}", place.wrapping_mul(2_654_435_761));
        Member { id, instance: None, topics, owned: Vec::new(), generation: -1 }
    };
    let mut members: Vec<Member> = (0..MEMBERS).map(member).collect();
    if subscriptions == Subscriptions::OneHasAll {
        if let Some(first) = members.first_mut() {
            let partitions = |(place, topic): (usize, &Topic)| {
                (0..topic.partitions).map(move |index| Tp { topic: place as u16, index })
            };
            first.owned = all.iter().enumerate().flat_map(partitions).collect();
            first.generation = 1;
        }
        return (all, members);
    }
    let lists = assign(assignor, &all, &members);
    for (owner, list) in members.iter_mut().zip(lists) {
        owner.owned = list;
        owner.generation = 1;
    }
    let places = (0..).zip(&mut members).filter(|(place, _)| place % 10 == 9);
    places.for_each(|(place, slot)| *slot = member(MEMBERS + place));
    (all, members)
}

/// The groups that the benchmarks measure, each with a name.
pub fn cases() -> Vec<(String, Assignor, u16, Subscriptions)> {
    let mut cases = Vec::new();
    for assignor in Assignor::ALL {
        for (topics, subscriptions, words) in [
            (10, Subscriptions::Equal, "10 topics"),
            (1_000, Subscriptions::Equal, "1,000 topics"),
            (100, Subscriptions::Unequal, "100 topics, unequal subscriptions"),
            (100, Subscriptions::OneHasAll, "100 topics, unequal, one had all"),
        ] {
            let name = format!("10,000 partitions, 500 members, {words}, {}", assignor.word());
            cases.push((name, assignor, topics, subscriptions));
        }
    }
    cases
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::moves::{Certainty, min_partition_moves, moves};

    #[test]
    fn large_groups_are_balanced_again() {
        for (name, assignor, topics, subscriptions) in cases() {
            let (topics, members) = large(assignor, topics, subscriptions);
            let lists = assign(assignor, &topics, &members);
            let moved = moves(&topics, &members, &lists);
            assert_eq!(
                moved.kept + moved.moved + moved.placed + moved.withheld,
                PARTITIONS,
                "{name}"
            );
            if subscriptions == Subscriptions::Equal
                && matches!(assignor, Assignor::Sticky | Assignor::Uniform)
            {
                assert_eq!(
                    (moved.moved, Certainty::Balanced),
                    min_partition_moves(&topics, &members),
                    "{name}"
                );
            }
        }
    }
}
