//! Kafka's assignors, which decide which member of a group reads which partition. The client's
//! assignors run in the group's leader, the server's in the group coordinator (KIP-848).
//!
//! The *leader* is the member that the *coordinator*, a broker, has chosen to compute the
//! assignment. A *static* member has an instance id, which it keeps when it restarts. A
//! *generation* counts the group's rebalances.

mod group;
mod range;
mod roundrobin;
mod server_range;
mod sticky;
mod uniform;

use super::java::Uuid;
use super::{TopicIndex, Tp};
use group::Group;
use sim::order::sorted_by_key;

/// A topic that members may subscribe to.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Topic {
    pub name: String,
    /// The number of partitions. If a topic has none, the client's assignors treat it as unknown.
    pub partitions: u32,
    /// The topic's id. The server's assignors iterate over a hash set of ids; without ids, topics
    /// are in the order of the list.
    pub id: Option<Uuid>,
}

/// A member of a group, as an assignor sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    pub id: String,
    /// `group.instance.id` of a static member.
    pub instance: Option<String>,
    /// The topics that the member subscribes to, as indexes into the list of topics.
    pub topics: Vec<u16>,
    /// The partitions that the member claims to own, in its own order. For the server's assignors,
    /// these are the partitions of its previous target assignment.
    pub owned: Vec<Tp>,
    /// The generation in which the member owned the partitions in `owned`; −1 if there is none. The
    /// server's assignors ignore it.
    pub generation: i32,
}

/// A rebalance protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Protocol {
    /// All members give up all partitions before each rebalance.
    Eager,
    /// Members give up only the partitions that move to another member (KIP-429).
    Cooperative,
    /// The group coordinator reconciles each member with its target assignment individually
    /// (KIP-848).
    Consumer,
}

/// An assignor, which users choose with `partition.assignment.strategy` or `group.remote.assignor`.
/// Racks are ignored here.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Assignor {
    /// The client's range assignor: each member gets a range of the partitions of each topic. This
    /// is the client's default; the second assignor in the default list is cooperative-sticky.
    Range,
    /// The client's round-robin assignor: deals out the partitions to the members in turn.
    RoundRobin,
    /// The client's sticky assignor: balanced, and moves as few partitions as possible.
    Sticky,
    /// The client's cooperative-sticky assignor. It works like `Sticky`, but a partition that moves
    /// is assigned to nobody until its owner has given it up.
    CooperativeSticky,
    /// The server's default assignor: balanced, and moves as few partitions as possible.
    Uniform,
    /// The server's range assignor.
    ServerRange,
}

impl Assignor {
    pub const ALL: [Assignor; 6] = [
        Assignor::Range,
        Assignor::RoundRobin,
        Assignor::Sticky,
        Assignor::CooperativeSticky,
        Assignor::Uniform,
        Assignor::ServerRange,
    ];

    /// The assignor's name in links and menus.
    pub fn word(self) -> &'static str {
        match self {
            Assignor::Range => "range",
            Assignor::RoundRobin => "roundrobin",
            Assignor::Sticky => "sticky",
            Assignor::CooperativeSticky => "cooperative-sticky",
            Assignor::Uniform => "uniform",
            Assignor::ServerRange => "server-range",
        }
    }

    /// The inverse of [`Assignor::word`].
    pub fn by_word(word: &str) -> Option<Assignor> {
        Assignor::ALL.into_iter().find(|assignor| assignor.word() == word)
    }

    /// The rebalance protocol of a group that uses this assignor.
    pub fn protocol(self) -> Protocol {
        match self {
            Assignor::Range | Assignor::RoundRobin | Assignor::Sticky => Protocol::Eager,
            Assignor::CooperativeSticky => Protocol::Cooperative,
            Assignor::Uniform | Assignor::ServerRange => Protocol::Consumer,
        }
    }
}

/// Returns each member's partitions, indexed like `members`, in the order in which Kafka would list
/// them. The order of `members` also sets the insertion order of the Java hash map that client-side
/// assignors iterate over. Subscriptions to unknown topics are ignored.
pub fn assign(assignor: Assignor, topics: &[Topic], members: &[Member]) -> Vec<Vec<Tp>> {
    assign_with(assignor, topics, members, Details::default())
}

/// Optional input of an assignor.
#[derive(Clone, Copy, Debug, Default)]
pub struct Details<'a> {
    /// The order in which a server's assignor iterates over topics. If it is `None`, the order is
    /// the iteration order of a Java hash set of the topics' ids.
    pub topic_order: Option<&'a [u16]>,
    /// For the sticky assignor: the generation with which each member joined, if it differs from
    /// the generation of its claims. A member that was removed from the group joins with −1, and
    /// still claims its old partitions with their old generation.
    pub joined: Option<&'a [i32]>,
}

/// Like [`assign`], with the optional input in `details`.
pub fn assign_with(
    assignor: Assignor,
    topics: &[Topic],
    members: &[Member],
    details: Details,
) -> Vec<Vec<Tp>> {
    let group = Group::new(topics, members);
    match assignor {
        Assignor::Range => range::assign(&group),
        Assignor::RoundRobin => roundrobin::assign(&group),
        Assignor::Uniform => uniform::assign(&group, &group.server_topic_order(details)),
        Assignor::ServerRange => server_range::assign(&group, &group.server_topic_order(details)),
        Assignor::Sticky => sticky::assign(&group, details),
        Assignor::CooperativeSticky => sticky::assign_cooperatively(&group),
    }
}

/// Gives each partition a number that is unique among all topics. Partitions are numbered topic by
/// topic.
pub(super) struct PartitionNumbers {
    /// The number of each topic's first partition, followed by the count of all partitions.
    starts: Vec<u32>,
}

impl PartitionNumbers {
    pub fn new(topics: &[Topic]) -> PartitionNumbers {
        let mut starts = vec![0u32];
        let mut next = 0u32;
        for topic in topics {
            next = next.saturating_add(topic.partitions);
            starts.push(next);
        }
        PartitionNumbers { starts }
    }

    /// The count of all partitions.
    pub fn len(&self) -> usize {
        self.starts.last().map_or(0, |&end| end as usize)
    }

    /// The partition's number; `None` if the partition does not exist.
    pub fn of(&self, tp: Tp) -> Option<u32> {
        let start = *self.starts.get(usize::from(tp.topic))?;
        let end = *self.starts.get(usize::from(tp.topic) + 1)?;
        let number = start.checked_add(tp.index)?;
        if number < end { Some(number) } else { None }
    }
}

/// A member's subscriptions, sorted and without duplicates, including unknown topics.
fn sorted_subscriptions(member: &Member) -> Vec<TopicIndex> {
    let mut topics = sorted_by_key(member.topics.iter().copied(), |&topic| topic.into());
    topics.dedup();
    topics
}

fn have_same_subscriptions(first: &Member, second: &Member) -> bool {
    first.topics == second.topics || sorted_subscriptions(first) == sorted_subscriptions(second)
}

/// Whether all members subscribe to the same topics.
pub(super) fn all_subscribe_alike(members: &[Member]) -> bool {
    let Some((first, others)) = members.split_first() else { return true };
    others.iter().all(|member| have_same_subscriptions(first, member))
}
