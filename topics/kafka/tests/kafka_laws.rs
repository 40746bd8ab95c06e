//! Property tests of Kafka's assignors, which hold for any group. An assignment is a list of
//! partitions (`Tp`) for each member.

use kafka::model::moves::{Certainty, Moves, min_partition_moves, moves};
use kafka::model::{Assignor, Member, Topic, Tp, assign};
use proptest::collection::vec;
use proptest::prelude::*;
use std::ops::Range;

fn topic(place: usize, partitions: u32) -> Topic {
    Topic { name: format!("topic-{}", place * 7), partitions, id: None }
}

fn topics(partitions: &[u32]) -> Vec<Topic> {
    partitions.iter().enumerate().map(|(place, &count)| topic(place, count)).collect()
}

fn member(place: usize, topics: Vec<u16>) -> Member {
    Member {
        id: format!("consumer-{place}"),
        instance: None,
        topics,
        owned: Vec::new(),
        generation: -1,
    }
}

/// How a group changes from one generation to the next.
#[derive(Clone, Debug, Default)]
struct Change {
    /// For each member, whether it leaves.
    leaves: Vec<bool>,
    joiners: usize,
    /// The partitions that the first topic gains.
    added_partitions: u32,
}

fn change(
    members: usize,
    joiners: Range<usize>,
    added_partitions: Range<u32>,
) -> impl Strategy<Value = Change> {
    (vec(any::<bool>(), members), joiners, added_partitions).prop_map(
        |(leaves, joiners, added_partitions)| Change { leaves, joiners, added_partitions },
    )
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Subscriptions {
    /// Every member subscribes to all topics.
    Equal,
    Unequal,
}

fn subscriptions() -> impl Strategy<Value = Subscriptions> {
    prop_oneof![Just(Subscriptions::Equal), Just(Subscriptions::Unequal)]
}

struct Group {
    topics: Vec<Topic>,
    members: Vec<Member>,
    subscriptions: Subscriptions,
}

impl Group {
    /// `partitions` has each topic's partition count. `masks` has each member's topics as bits,
    /// which count only if subscriptions are unequal. All members subscribe to the first topic.
    fn new(partitions: &[u32], masks: &[u8], subscriptions: Subscriptions) -> Group {
        let topics = topics(partitions);
        let subscribed = |mask: u8| {
            let is_subscribed = |topic: &u16| {
                subscriptions == Subscriptions::Equal || *topic == 0 || mask & (1 << topic) != 0
            };
            (0..topics.len() as u16).filter(is_subscribed).collect()
        };
        let members = masks
            .iter()
            .enumerate()
            .map(|(place, mask)| member(place, subscribed(*mask)))
            .collect();
        Group { topics, members, subscriptions }
    }

    fn assign(&self, assignor: Assignor) -> Vec<Vec<Tp>> {
        assign(assignor, &self.topics, &self.members)
    }

    fn moves(&self, lists: &[Vec<Tp>]) -> Moves {
        moves(&self.topics, &self.members, lists)
    }

    /// The members take their assigned partitions, and then the group changes.
    fn next_generation(&mut self, lists: Vec<Vec<Tp>>, change: &Change) {
        for (member, list) in self.members.iter_mut().zip(lists) {
            member.owned = list;
            member.generation = member.generation.max(0) + 1;
        }

        let first = self.members.len();
        for place in first..first + change.joiners {
            let topic_count = match self.subscriptions {
                Subscriptions::Equal => self.topics.len(),
                Subscriptions::Unequal => 1 + place % self.topics.len(),
            };
            self.members.push(member(place, (0..topic_count as u16).collect()));
        }
        let mut leaves = change.leaves.iter();
        self.members.retain(|_| leaves.next() != Some(&true));
        if let Some(topic) = self.topics.first_mut() {
            topic.partitions += change.added_partitions;
        }
    }
}

/// The owner of each partition. Fails if a partition has two owners, or an owner that does not
/// subscribe to its topic.
fn owners(group: &Group, lists: &[Vec<Tp>]) -> Result<Vec<(Tp, Option<usize>)>, TestCaseError> {
    let Group { topics, members, .. } = group;
    let mut all: Vec<(Tp, Option<usize>)> = Vec::new();
    for (topic, at) in topics.iter().zip(0u16..) {
        if members.iter().any(|member| member.topics.contains(&at)) {
            all.extend((0..topic.partitions).map(|index| (Tp { topic: at, index }, None)));
        }
    }

    for (place, list) in lists.iter().enumerate() {
        for tp in list {
            prop_assert!(
                members[place].topics.contains(&tp.topic),
                "{tp:?}: {place} does not subscribe"
            );
            let found = all.binary_search_by_key(tp, |(tp, _)| *tp);
            prop_assert!(found.is_ok(), "{tp:?} does not exist");
            let (_, owner) = &mut all[found.unwrap()];
            prop_assert_eq!(*owner, None);
            *owner = Some(place);
        }
    }
    Ok(all)
}

/// The difference between the most and the fewest partitions of a member.
fn spread(lists: &[Vec<Tp>]) -> usize {
    let loads = || lists.iter().map(Vec::len);
    loads().max().unwrap_or(0) - loads().min().unwrap_or(0)
}

const STICKY: [Assignor; 2] = [Assignor::Sticky, Assignor::Uniform];

prop_compose! {
    /// A member whose topics, claims and generation need not make sense. Its id is left empty.
    fn confused_member()(
        topics in vec(0u16..7, 0..6),
        owned in vec((0u16..7, 0u32..9), 0..12),
        is_static in any::<bool>(),
        generation in -3i32..4,
    ) -> Member {
        let instance = if is_static { Some("twin".to_string()) } else { None };
        let owned = owned.into_iter().map(|(topic, index)| Tp { topic, index }).collect();
        Member { id: String::new(), instance, topics, owned, generation }
    }
}

proptest! {
    #[test]
    fn every_partition_gets_one_owner_unless_it_is_being_revoked(
        partitions in vec(0u32..9, 1..5),
        masks in vec(any::<u8>(), 1..9),
        subscriptions in subscriptions(),
        change in change(9, 0..4, 0..4),
    ) {
        for assignor in Assignor::ALL {
            let mut group = Group::new(&partitions, &masks, subscriptions);
            for _ in 0..2 {
                let lists = group.assign(assignor);
                let owners = owners(&group, &lists)?;
                for (tp, _) in owners.iter().filter(|(_, owner)| owner.is_none()) {
                    let is_claimed = group.members.iter().any(|member| member.owned.contains(tp));
                    prop_assert!(
                        assignor == Assignor::CooperativeSticky && is_claimed,
                        "{tp:?} {assignor:?}"
                    );
                }

                group.next_generation(lists, &change);
                if group.members.is_empty() {
                    break;
                }
            }
        }
    }

    #[test]
    fn equal_subscriptions_are_balanced_with_the_fewest_moves(
        partitions in vec(0u32..12, 1..5),
        members in 1usize..12,
        change in change(12, 1..4, 0..9),
    ) {
        let new_group = || Group::new(&partitions, &vec![0; members], Subscriptions::Equal);
        for assignor in STICKY {
            let mut group = new_group();
            for _ in 0..3 {
                let lists = group.assign(assignor);
                let Moves { moved, withheld, .. } = group.moves(&lists);
                let fewest = min_partition_moves(&group.topics, &group.members);
                prop_assert!(spread(&lists) <= 1);
                prop_assert_eq!((moved, Certainty::Balanced), fewest);
                prop_assert_eq!(withheld, 0);
                group.next_generation(lists, &change);
            }
        }
        prop_assert!(spread(&new_group().assign(Assignor::RoundRobin)) <= 1);
    }

    /// For any subscriptions: if member A has at least two more partitions than member B, then B
    /// does not subscribe to the topic of any of A's partitions.
    #[test]
    fn sticky_leaves_nothing_to_even_out(
        partitions in vec(0u32..9, 1..6),
        masks in vec(any::<u8>(), 1..9),
        change in change(9, 0..4, 0..4),
    ) {
        let mut group = Group::new(&partitions, &masks, Subscriptions::Unequal);
        for _ in 0..2 {
            let lists = group.assign(Assignor::Sticky);
            for (member, own) in group.members.iter().zip(&lists) {
                for other in &lists {
                    let could_take_one = other.iter().any(|tp| member.topics.contains(&tp.topic));
                    prop_assert!(!could_take_one || other.len() <= own.len() + 1);
                }
            }

            group.next_generation(lists, &change);
            if group.members.is_empty() {
                break;
            }
        }
    }

    /// A partition that is being revoked is assigned to nobody, and the next rebalances complete
    /// the assignment.
    #[test]
    fn cooperative_sticky_assigns_nothing_that_another_member_still_has(
        partitions in vec(0u32..9, 1..5),
        masks in vec(any::<u8>(), 1..9),
        subscriptions in subscriptions(),
        change in change(9, 0..4, 0..4),
    ) {
        let mut group = Group::new(&partitions, &masks, subscriptions);
        group.next_generation(group.assign(Assignor::CooperativeSticky), &change);
        if group.members.is_empty() {
            return Ok(());
        }

        let mut lists = group.assign(Assignor::CooperativeSticky);
        for (place, list) in lists.iter().enumerate() {
            for (other, member) in group.members.iter().enumerate() {
                let overlaps = list.iter().any(|tp| member.owned.contains(tp));
                prop_assert!(other == place || !overlaps, "{place} gets what {other} has");
            }
        }
        if group.moves(&lists).withheld == 0 {
            prop_assert_eq!(&lists, &group.assign(Assignor::Sticky));
        }

        let mut rounds = 1;
        while group.moves(&lists).withheld > 0 {
            group.next_generation(lists, &Change::default());
            lists = group.assign(Assignor::CooperativeSticky);
            rounds += 1;
        }
        prop_assert!(owners(&group, &lists)?.iter().all(|(_, owner)| owner.is_some()));
        match subscriptions {
            Subscriptions::Equal => prop_assert!(rounds <= 2 && spread(&lists) <= 1),
            // The second rebalance may in rare cases move a partition again, so that more follow.
            Subscriptions::Unequal => prop_assert!(rounds <= 4),
        }
    }

    /// The assignors return a result for any input: for conflicting and impossible claims, unknown
    /// topics and any generations.
    #[test]
    fn any_claims_have_a_result(
        partitions in vec(0u32..6, 0..5),
        mut members in vec(confused_member(), 0..9),
        has_huge_numbers in any::<bool>(),
    ) {
        let topics = topics(&partitions);
        for (place, member) in members.iter_mut().enumerate() {
            member.id = format!("m{place}");
            if has_huge_numbers {
                for tp in &mut member.owned {
                    tp.index = u32::MAX - tp.index;
                }
            }
        }

        for assignor in Assignor::ALL {
            let lists = assign(assignor, &topics, &members);
            prop_assert_eq!(lists.len(), members.len());
            // These must not panic.
            moves(&topics, &members, &lists);
            min_partition_moves(&topics, &members);
        }
    }
}

/// If a member without subscriptions comes before all other members in the leader's hash map, Kafka
/// 4.2.1's client treats it as if it had the others' subscriptions. The assignor here does the
/// same.
#[test]
fn a_member_without_topics_may_get_partitions() {
    let topics = [topic(0, 4)];
    let members = [member(0, vec![0]), member(1, vec![])];
    let lists = assign(Assignor::Sticky, &topics, &members);
    assert_eq!(lists.iter().map(Vec::len).collect::<Vec<_>>(), [2, 2]);

    let members = [member(1, vec![0]), member(0, vec![])];
    let lists = assign(Assignor::Sticky, &topics, &members);
    assert_eq!(lists.iter().map(Vec::len).collect::<Vec<_>>(), [4, 0]);
}

/// In this rebalance Kafka 4.2.1's sticky assignor loops for ever. Eight members changed their
/// subscriptions or stayed, and two joined; no claims conflict.
#[test]
fn a_rebalance_that_loops_for_ever_in_kafka_ends_here() {
    let topics = [topic(0, 35), topic(1, 39), topic(2, 10), topic(3, 39)];
    // For each member: its id, its topics as digits, and its owned partitions as
    // `[topic, first, step, count]` ranges.
    let compact_members: [(&str, &str, &[[u32; 4]]); 10] = [
        ("c8", "1", &[[1, 1, 1, 1], [1, 2, 2, 17], [1, 37, 1, 1]]),
        ("c9", "02", &[[2, 2, 3, 3], [0, 4, 3, 11], [2, 4, 1, 1]]),
        ("c10", "02", &[[2, 0, 3, 4], [0, 8, 3, 9], [2, 1, 6, 2]]),
        ("c11", "03", &[[3, 0, 2, 20]]),
        ("c12", "0", &[[0, 0, 1, 4], [0, 6, 3, 10], [0, 5, 1, 1]]),
        ("c13", "13", &[[3, 1, 2, 19], [1, 38, 1, 1]]),
        ("c14", "12", &[[1, 3, 2, 16], [1, 36, 1, 1], [1, 0, 1, 1], [1, 35, 1, 1]]),
        ("c41", "13", &[]),
        ("c30", "0123", &[]),
        ("c24", "0", &[]),
    ];
    let member = |&(id, digits, owned): &(&str, &str, &[[u32; 4]])| {
        let run = |&[topic, first, step, count]: &[u32; 4]| {
            (0..count).map(move |at| Tp { topic: topic as u16, index: first + at * step })
        };
        let topics = digits.bytes().map(|digit| u16::from(digit - b'0')).collect();
        let owned: Vec<Tp> = owned.iter().flat_map(run).collect();
        let generation = if owned.is_empty() { -1 } else { 0 };
        Member { id: id.to_string(), instance: None, topics, owned, generation }
    };
    let members: Vec<Member> = compact_members.iter().map(member).collect();

    let lists = assign(Assignor::Sticky, &topics, &members);
    assert_eq!(lists.iter().map(Vec::len).sum::<usize>(), 123);
    assert!(spread(&lists) <= 4);
}

/// A thousand members, some of them static, with two topics and different subscriptions.
#[test]
fn every_assignor_places_all_partitions_among_a_thousand_members() {
    let topics = [topic(0, 1_500), topic(1, 700)];
    let mut members: Vec<Member> = (0..1_000)
        .map(|place| member(place, if place % 3 == 0 { vec![0] } else { vec![1, 0] }))
        .collect();
    for member in members.iter_mut().step_by(7) {
        member.instance = Some(format!("i{}", member.id));
    }
    for assignor in Assignor::ALL {
        let lists = assign(assignor, &topics, &members);
        assert_eq!(lists.iter().map(Vec::len).sum::<usize>(), 2_200, "{assignor:?}");
        for (member, list) in members.iter_mut().zip(lists) {
            member.owned = list;
            member.generation = 1;
        }
        members.swap(0, 999);
    }
}
