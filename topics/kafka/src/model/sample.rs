//! Large groups, for benchmarks: 10,000 partitions, 500 members.

use super::java::Uuid;
use super::{Assignor, Member, Topic, Tp, assign};

pub const PARTITIONS: u32 = 10_000;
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
    let topic_count = topics;
    let topics: Vec<Topic> = (0..topic_count).map(|index| topic(index, topic_count)).collect();
    let new_member = |index: u32| member(index, topic_count, subscriptions);
    let mut members: Vec<Member> = (0..MEMBERS).map(new_member).collect();

    if subscriptions == Subscriptions::OneHasAll {
        if let Some(first) = members.first_mut() {
            for (topic, &Topic { partitions, .. }) in (0..topic_count).zip(&topics) {
                first.owned.extend((0..partitions).map(|index| Tp { topic, index }));
            }
            first.generation = 1;
        }
        return (topics, members);
    }

    // The group has had one rebalance. Since then, every tenth member has been replaced.
    let assignment = assign(assignor, &topics, &members);
    for (index, (member, partitions)) in (0..).zip(members.iter_mut().zip(assignment)) {
        if index % 10 == 9 {
            *member = new_member(MEMBERS + index);
        } else {
            member.owned = partitions;
            member.generation = 1;
        }
    }
    (topics, members)
}

fn topic(index: u16, topic_count: u16) -> Topic {
    // The topics' ids are multiples of two odd constants (those of SplitMix64 and PCG), so they
    // look random.
    let number = u64::from(index) + 1;
    let high = number.wrapping_mul(0x9e37_79b9_7f4a_7c15);
    let low = number.wrapping_mul(0x5851_f42d_4c95_7f2d);
    Topic {
        name: format!("topic-{index}"),
        partitions: PARTITIONS / u32::from(topic_count.max(1)),
        id: Some(Uuid { high, low }),
    }
}

/// A member that owns no partitions yet. The first member always subscribes to all topics.
fn member(index: u32, topic_count: u16, subscriptions: Subscriptions) -> Member {
    let mut topics: Vec<u16> = (0..topic_count).collect();
    if subscriptions != Subscriptions::Equal && index > 0 {
        // Six of ten topics, which differ from member to member.
        topics.retain(|&topic| (u32::from(topic) * 7 + index * 13) % 10 < 6);
    }

    // Knuth's multiplicative hash keeps the ids from being sorted like the members.
    let id = format!("consumer-group-1-{}", index.wrapping_mul(2_654_435_761));
    Member { id, instance: None, topics, owned: Vec::new(), generation: -1 }
}

/// The groups that the benchmarks measure: each has a name, and the three arguments of [`large`].
pub fn cases() -> Vec<(String, Assignor, u16, Subscriptions)> {
    let mut cases = Vec::new();
    for assignor in Assignor::ALL {
        for (topics, subscriptions, shape) in [
            (10, Subscriptions::Equal, "10 topics"),
            (1_000, Subscriptions::Equal, "1,000 topics"),
            (100, Subscriptions::Unequal, "100 topics, unequal subscriptions"),
            (100, Subscriptions::OneHasAll, "100 topics, unequal, one had all"),
        ] {
            let name = format!("10,000 partitions, 500 members, {shape}, {}", assignor.word());
            cases.push((name, assignor, topics, subscriptions));
        }
    }
    cases
}
