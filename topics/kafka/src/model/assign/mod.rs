//! Kafka's assignors, which decide which member of a group reads which partition. The client's
//! assignors run in the group's leader, the server's in the group coordinator (KIP-848).

mod range;
mod roundrobin;
mod server_range;
mod sticky;
mod uniform;

use super::Tp;
use super::java::{self, Table, Uuid};
use sim::order;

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

    pub fn by_word(word: &str) -> Option<Assignor> {
        Assignor::ALL.into_iter().find(|assignor| assignor.word() == word)
    }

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
    /// that of a Java hash set of the topics' ids.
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

    pub fn len(&self) -> usize {
        self.starts.last().map_or(0, |&end| end as usize)
    }

    /// The partition's index across all topics; `None` if the partition does not exist.
    pub fn of(&self, tp: Tp) -> Option<usize> {
        let start = *self.starts.get(usize::from(tp.topic))?;
        let end = *self.starts.get(usize::from(tp.topic) + 1)?;
        let number = start.checked_add(tp.index)?;
        (number < end).then_some(number as usize)
    }
}

/// A member's subscriptions, sorted and without duplicates, including unknown topics.
fn sorted_subscriptions(member: &Member) -> Vec<(u64, u32)> {
    let mut names: Vec<(u64, u32)> =
        member.topics.iter().map(|&topic| (u64::from(topic), 0)).collect();
    order::sort(&mut names);
    names.dedup();
    names
}

/// Whether two members subscribe to the same topics.
fn have_same_subscriptions(a: &Member, b: &Member) -> bool {
    a.topics == b.topics || sorted_subscriptions(a) == sorted_subscriptions(b)
}

/// Whether all members subscribe to the same topics.
pub(super) fn all_subscribe_alike(members: &[Member]) -> bool {
    members
        .iter()
        .all(|member| members.first().is_some_and(|first| have_same_subscriptions(first, member)))
}

/// A consumer group, prepared for the assignors.
struct Group<'a> {
    topics: &'a [Topic],
    members: &'a [Member],
    /// The known topics that each member subscribes to, without duplicates, in the member's order.
    subscribed: Vec<Vec<u16>>,
    /// One bit set of subscribed topics per member, each `words` elements long.
    bits: Vec<u64>,
    words: usize,
}

impl<'a> Group<'a> {
    fn new(topics: &'a [Topic], members: &'a [Member]) -> Group<'a> {
        let words = topics.len().div_ceil(64);
        let mut bits = vec![0; words * members.len()];
        let mut subscribed = Vec::with_capacity(members.len());
        for (place, member) in members.iter().enumerate() {
            let mut own = Vec::with_capacity(member.topics.len());
            for &topic in member.topics.iter().filter(|&&topic| usize::from(topic) < topics.len()) {
                let bit = 1u64 << (topic % 64);
                if let Some(word) = bits.get_mut(place * words + usize::from(topic / 64))
                    && *word & bit == 0
                {
                    *word |= bit;
                    own.push(topic);
                }
            }
            subscribed.push(own);
        }
        Group { topics, members, subscribed, bits, words }
    }

    fn subscribes(&self, member: u32, topic: u16) -> bool {
        let word = self.bits.get(member as usize * self.words + usize::from(topic / 64));
        usize::from(topic) < self.topics.len()
            && word.is_some_and(|word| word >> (topic % 64) & 1 == 1)
    }

    fn partitions(&self, topic: u16) -> u32 {
        self.topics.get(usize::from(topic)).map_or(0, |topic| topic.partitions)
    }

    fn subscribed(&self, member: u32) -> &[u16] {
        self.subscribed.get(member as usize).map_or(&[], |topics| topics)
    }

    /// The members in the iteration order of a Java `HashMap` keyed by member id.
    fn by_hash(&self) -> Vec<u32> {
        let hashes: Vec<u32> =
            self.members.iter().map(|member| java::string_hash(&member.id)).collect();
        java::hash_map_order(&hashes)
    }

    /// The topics that the given members subscribe to, without duplicates, in the order of their
    /// first occurrence.
    fn topics_in_order(&self, members: &[u32]) -> Vec<u16> {
        let mut met = vec![false; self.topics.len()];
        let mut topics = Vec::new();
        for &member in members {
            for &topic in self.subscribed(member) {
                if let Some(met) = met.get_mut(usize::from(topic))
                    && !std::mem::replace(met, true)
                {
                    topics.push(topic);
                }
            }
        }
        topics
    }

    /// Sorts topics in the order in which a Java hash map with the given capacity iterates over
    /// their names. The map's keys are inserted in the order of `topics`.
    fn by_name_hash(&self, topics: &[u16], capacity: u32) -> Vec<u16> {
        let mut table = Table::new(capacity);
        for &topic in topics {
            table.push(
                self.topics
                    .get(usize::from(topic))
                    .map_or(0, |topic| java::string_hash(&topic.name)),
            );
        }
        table.walk().into_iter().filter_map(|place| topics.get(place as usize).copied()).collect()
    }

    /// The subscribed topics that have partitions, in the iteration order of the group leader's
    /// Java `HashMap`.
    fn topics_by_hash(&self, members: &[u32]) -> Vec<u16> {
        // Kafka first makes a hash set of all topic names, and then a hash map of those topics that
        // have partitions. Both influence the order.
        let mut topics = self.by_name_hash(&self.topics_in_order(members), 16);
        topics.retain(|&topic| self.partitions(topic) > 0);
        self.by_name_hash(&topics, 16)
    }

    /// The subscribed topics that have partitions, in a server-side assignor's iteration order.
    /// Kafka iterates over a hash set of topic ids, which it builds from the set of topic names.
    fn server_topic_order(&self, details: Details) -> Vec<u16> {
        let as_given: Vec<u32> = (0..self.members.len() as u32).collect();
        let mut topics = self.topics_in_order(&as_given);
        let capacity = java::capacity_for_copy(topics.len());
        if let Some(order) = details.topic_order {
            let mut left = vec![false; self.topics.len()];
            for &topic in &topics {
                left.get_mut(usize::from(topic)).into_iter().for_each(|left| *left = true);
            }
            let all = order.iter().chain(&topics).copied();
            topics = all
                .filter(|&topic| left.get_mut(usize::from(topic)).is_some_and(std::mem::take))
                .collect();
        } else {
            topics = self.by_name_hash(&topics, capacity);
        }
        topics.retain(|&topic| self.partitions(topic) > 0);
        if details.topic_order.is_none() {
            let hashes: Vec<u32> = topics.iter().map(|&topic| self.id_hash(topic)).collect();
            let order = java::walk(&hashes, java::buckets(capacity, topics.len()));
            topics =
                order.into_iter().filter_map(|place| topics.get(place as usize).copied()).collect();
        }
        topics
    }

    /// The hash code of a topic's id. If the topic has no id, its index in the list of topics.
    fn id_hash(&self, topic: u16) -> u32 {
        let id = self.topics.get(usize::from(topic)).and_then(|topic| topic.id);
        id.map_or(u32::from(topic), Uuid::hash)
    }

    /// The subscribers of each topic, in the order of `members`.
    fn subscribers(&self, members: &[u32]) -> Vec<Vec<u32>> {
        let mut subscribers: Vec<Vec<u32>> = vec![Vec::new(); self.topics.len()];
        for &member in members {
            for &topic in self.subscribed(member) {
                subscribers
                    .get_mut(usize::from(topic))
                    .into_iter()
                    .for_each(|members| members.push(member));
            }
        }
        subscribers
    }

    /// The topics in the order of their names.
    fn topics_by_name(&self) -> Vec<u16> {
        let names: Vec<&str> = self.topics.iter().map(|topic| topic.name.as_str()).collect();
        java::sorted(&names).into_iter().map(|place| place as u16).collect()
    }

    /// Sorts members: static members come first, by instance id, then the others by member id
    /// (`MemberInfo.compareTo`). Ties stay in the order given.
    fn by_instance(&self, members: &[u32]) -> Vec<u32> {
        let key = |place: &u32| {
            let member = self.members.get(*place as usize);
            member.map_or((1, ""), |m| {
                m.instance.as_deref().map_or((1, m.id.as_str()), |instance| (0, instance))
            })
        };
        let names: Vec<&str> = members.iter().map(|place| key(place).1).collect();
        let by_name = java::sorted(&names);
        let keys: Vec<u64> = by_name
            .iter()
            .map(|&at| members.get(at as usize).map_or(1, |place| key(place).0))
            .collect();
        let at = order::sorted_indices(&keys).into_iter().filter_map(|at| by_name.get(at as usize));
        at.filter_map(|&at| members.get(at as usize).copied()).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_assignor_has_a_word_of_its_own() {
        for assignor in Assignor::ALL {
            assert_eq!(Assignor::by_word(assignor.word()), Some(assignor));
        }
        assert_eq!(Assignor::by_word("Range"), None);
    }
}
