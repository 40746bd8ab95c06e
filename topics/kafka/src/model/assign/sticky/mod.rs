//! Kafka's sticky assignor and its cooperative variant (4.3: `AbstractStickyAssignor`, without
//! racks). Balance comes first, then moving as few partitions as possible.

mod cooperative;
mod equal;
mod movements;
mod unequal;

use super::{Details, Group, Tp};
use sim::order;

/// Sentinel for “no member” or “no partition”.
const NONE: u32 = u32::MAX;

/// The error returned where Kafka's assignor would throw an exception. Only invalid ownership
/// claims cause it.
struct KafkaThrows;

/// The partitions that the members of a group claim to own, and the topics that they subscribe to.
struct Claims<'a> {
    group: &'a Group<'a>,
    /// The members in the iteration order of the group leader's Java `HashMap`.
    members: Vec<u32>,
    /// Each member's rank when sorted by member id.
    ranks: Vec<u32>,
    /// The subscribed topics with partitions, sorted by name.
    topics: Vec<u16>,
    /// All partitions: existing ones sorted by topic and index, then claimed ones that do not
    /// exist. A “partition number” is an index into this list.
    partitions: Vec<Tp>,
    /// For each topic, the index of its first partition in `partitions`.
    starts: Vec<u32>,
    /// The number of existing partitions.
    count: u32,
    /// The partitions that each member claims to own, as indexes into `partitions`. Only subscribed
    /// topics count.
    claimed: Vec<Vec<u32>>,
    /// The partitions that each member owned, after conflicts between claims were resolved.
    owned: Vec<Vec<u32>>,
    /// For each partition, whether two members claimed it with the same generation.
    contested: Vec<bool>,
    /// The generation that each member reports.
    generations: Vec<i32>,
    /// Whether all members subscribe to the same topics.
    alike: bool,
}

impl<'a> Claims<'a> {
    fn new(group: &'a Group<'a>, details: Details) -> Claims<'a> {
        let members = group.by_hash();
        let ids: Vec<&str> = group.members.iter().map(|member| member.id.as_str()).collect();
        let mut ranks = vec![0; ids.len()];
        for (place, rank) in super::java::sorted(&ids).into_iter().zip(0..) {
            ranks.get_mut(place as usize).into_iter().for_each(|slot| *slot = rank);
        }
        let subscribers = group.subscribers(&members);
        let has = |topic: &u16| {
            subscribers.get(usize::from(*topic)).is_some_and(|members| !members.is_empty())
        };
        let topics: Vec<u16> = group
            .topics_by_name()
            .into_iter()
            .filter(|topic| has(topic) && group.partitions(*topic) > 0)
            .collect();
        let mut partitions = Vec::new();
        let mut starts = vec![NONE; group.topics.len()];
        for &topic in &topics {
            starts
                .get_mut(usize::from(topic))
                .into_iter()
                .for_each(|start| *start = partitions.len() as u32);
            partitions.extend((0..group.partitions(topic)).map(|index| Tp { topic, index }));
        }
        let count = partitions.len() as u32;
        let mut claims = Claims {
            group,
            members,
            ranks,
            topics,
            partitions,
            starts,
            count,
            claimed: Vec::new(),
            owned: vec![Vec::new(); ids.len()],
            contested: Vec::new(),
            generations: group.members.iter().map(|member| member.generation.max(-1)).collect(),
            alike: false,
        };
        claims.number();
        claims.alike = claims.are_alike();
        claims.resolve_claim_conflicts(details.joined.unwrap_or(&[]));
        claims
    }

    /// Converts the members' claimed partitions to indexes into `partitions`.
    fn number(&mut self) {
        // Members may claim partitions that a topic does not have (any more). These get numbers
        // after all existing partitions.
        let mut nonexistent: Vec<(u64, u32)> = Vec::new();
        for &tp in self.group.members.iter().flat_map(|member| &member.owned) {
            if self.knows(tp.topic) && tp.index >= self.group.partitions(tp.topic) {
                nonexistent.push((u64::from(tp.topic) << 32 | u64::from(tp.index), 0));
            }
        }
        order::sort(&mut nonexistent);
        nonexistent.dedup();
        self.partitions.extend(
            nonexistent.iter().map(|(key, _)| Tp { topic: (key >> 32) as u16, index: *key as u32 }),
        );
        let number = |tp: &Tp| {
            if !self.knows(tp.topic) {
                return None;
            }
            if tp.index < self.group.partitions(tp.topic) {
                return Some(self.starts.get(usize::from(tp.topic))? + tp.index);
            }
            let key = u64::from(tp.topic) << 32 | u64::from(tp.index);
            Some(self.count + nonexistent.partition_point(|other| other.0 < key) as u32)
        };
        let numbers = |owned: &Vec<Tp>| owned.iter().filter_map(number).collect();
        self.claimed = self.group.members.iter().map(|member| numbers(&member.owned)).collect();
        self.contested = vec![false; self.partitions.len()];
    }

    fn knows(&self, topic: u16) -> bool {
        self.starts.get(usize::from(topic)).is_some_and(|&start| start != NONE)
    }

    fn tp(&self, number: u32) -> Tp {
        self.partitions.get(number as usize).copied().unwrap_or(Tp { topic: 0, index: 0 })
    }

    /// Whether all members subscribe to the same topics. As in Kafka, members without topics are
    /// ignored if they come before the first member with topics.
    fn are_alike(&self) -> bool {
        let mut members =
            self.members.iter().filter_map(|&member| self.group.members.get(member as usize));
        let Some(first) = members.find(|member| !member.topics.is_empty()) else { return true };
        members.all(|member| super::have_same_subscriptions(first, member))
    }

    /// Resolves conflicts if several members claim a partition. The claim with the higher
    /// generation wins; if the generations are equal, no claim does. `joined` has the generations
    /// with which the members joined, if they differ from those of their claims.
    fn resolve_claim_conflicts(&mut self, joined: &[i32]) {
        let mut owners = vec![NONE; self.partitions.len()];
        for &member in &self.members {
            let generation = get_or(&self.generations, member, -1);
            let claimed = self.claimed.get(member as usize).map_or(&[][..], |claimed| claimed);
            for &number in claimed {
                let Some(owner) = owners.get_mut(number as usize) else { continue };
                // When two members claim a partition, Kafka's comparison is asymmetric: it uses the
                // second member's claim generation, but the first member's join generation.
                let other = *owner as usize;
                let others = joined
                    .get(other)
                    .or(self.generations.get(other))
                    .copied()
                    .unwrap_or(-1)
                    .max(-1);
                if *owner == NONE || generation > others {
                    self.owned
                        .get_mut(member as usize)
                        .into_iter()
                        .for_each(|owned| owned.push(number));
                } else if generation == others {
                    self.contested
                        .get_mut(number as usize)
                        .into_iter()
                        .for_each(|contested| *contested = true);
                } else {
                    continue;
                }
                if let Some(owned) = self.owned.get_mut(other)
                    && let Some(place) = owned.iter().position(|&held| held == number)
                {
                    owned.remove(place);
                }
                *owner = member;
            }
        }
    }

    /// The partitions in `all` but not in `assigned`. Like Kafka, this walks both lists in `key`
    /// order, so a nonexistent partition in `assigned` makes all later partitions look unassigned.
    fn unassigned(&self, all: &[u32], assigned: &[u32], key: impl Fn(Tp) -> u64) -> Vec<u32> {
        let mut pairs: Vec<(u64, u32)> =
            assigned.iter().map(|&number| (key(self.tp(number)), number)).collect();
        order::sort(&mut pairs);
        let mut next = pairs.into_iter().map(|pair| pair.1).peekable();
        all.iter().copied().filter(|number| next.next_if_eq(number).is_none()).collect()
    }

    fn list(&self, numbers: &[u32]) -> Vec<Tp> {
        numbers.iter().map(|&number| self.tp(number)).collect()
    }
}

/// The element of a list at an index, or `otherwise` if the list is too short.
fn get_or<T: Copy>(list: &[T], place: u32, otherwise: T) -> T {
    list.get(place as usize).copied().unwrap_or(otherwise)
}

/// An assignment: for each member, the numbers of its partitions. If all members subscribe to the
/// same topics, `transfers` has the partitions that move, each with its new owner.
struct Assignment {
    lists: Vec<Vec<u32>>,
    transfers: Option<Vec<(u32, u32)>>,
}

fn find_assignment(claims: &Claims) -> Assignment {
    let nothing =
        || Assignment { lists: vec![Vec::new(); claims.group.members.len()], transfers: None };
    let outcome = if claims.members.is_empty() {
        Ok(nothing())
    } else if claims.alike {
        equal::assign(claims)
    } else {
        unequal::assign(claims)
    };
    // If Kafka throws an exception, the rebalance fails and nobody gets partitions.
    outcome.unwrap_or_else(|KafkaThrows| nothing())
}

pub(super) fn assign(group: &Group, details: Details) -> Vec<Vec<Tp>> {
    let claims = Claims::new(group, details);
    find_assignment(&claims).lists.iter().map(|list| claims.list(list)).collect()
}

pub(super) fn assign_cooperatively(group: &Group) -> Vec<Vec<Tp>> {
    let claims = Claims::new(group, Details::default());
    let mut outcome = find_assignment(&claims);
    cooperative::withhold(&claims, &mut outcome);
    outcome.lists.iter().map(|list| claims.list(list)).collect()
}
