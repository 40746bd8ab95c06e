//! Tests the count of moved partitions, and holds the computed minimum against brute force.

use kafka::model::moves::*;
use kafka::model::{Assignor, assign};
use kafka::model::{Member, Topic, Tp};
use proptest::collection::vec;
use proptest::prelude::*;

/// One topic for each of the given partition counts.
fn topics_with(partition_counts: &[u32]) -> Vec<Topic> {
    let topic = |(index, &partitions): (usize, &u32)| Topic {
        name: format!("t{index}"),
        partitions,
        id: None,
    };
    partition_counts.iter().enumerate().map(topic).collect()
}

fn all_partitions(topics: &[Topic]) -> Vec<Tp> {
    let mut partitions = Vec::new();
    for (topic, &Topic { partitions: count, .. }) in (0..).zip(topics) {
        partitions.extend((0..count).map(|index| Tp { topic, index }));
    }
    partitions
}

fn member(index: usize, topics: &[u16], owned: &[Tp]) -> Member {
    Member {
        id: format!("m{index:03}"),
        instance: None,
        topics: topics.to_vec(),
        owned: owned.to_vec(),
        generation: 1,
    }
}

#[test]
fn only_sticky_assignors_move_the_minimum_when_a_member_joins() {
    // Two members have five and four partitions, and a third joins. It needs three.
    let topics = topics_with(&[9]);
    let owned = all_partitions(&topics);
    let members =
        [member(0, &[0], &owned[..5]), member(1, &[0], &owned[5..]), member(2, &[0], &[])];
    assert_eq!(min_partition_moves(&topics, &members), (3, Certainty::Balanced));

    let moves_with = |assignor| moves(&topics, &members, &assign(assignor, &topics, &members));
    assert_eq!(moves_with(Assignor::Range), Moves { kept: 4, moved: 5, placed: 0, withheld: 0 });
    assert_eq!(moves_with(Assignor::Sticky), Moves { kept: 6, moved: 3, placed: 0, withheld: 0 });
    assert_eq!(
        moves_with(Assignor::CooperativeSticky),
        Moves { kept: 6, moved: 0, placed: 0, withheld: 3 }
    );
}

#[test]
fn partitions_of_an_unsubscribed_topic_must_move() {
    // The first member owns two partitions of each topic, but subscribes only to topic 1.
    let topics = topics_with(&[2, 2]);
    let unsubscribed = member(0, &[1], &all_partitions(&topics));
    let members = [unsubscribed.clone(), member(1, &[0, 1], &[])];
    assert_eq!(min_partition_moves(&topics, &members), (2, Certainty::MostEven));

    // In a group that is too large for a search, these two are still counted.
    let mut crowd = vec![unsubscribed];
    crowd.extend((1..400).map(|index| member(index, &[0, 1], &[])));
    assert_eq!(min_partition_moves(&topics_with(&[200, 200]), &crowd), (2, Certainty::AtLeast));
}

/// Tries all assignments, and returns the fewest moves of a most even one (lowest sum of squared
/// loads).
fn fewest_moves_by_brute_force(topics: &[Topic], members: &[Member]) -> u32 {
    let owner = |tp| members.iter().position(|member| member.owned.contains(&tp));
    let old_owners: Vec<_> = all_partitions(topics).into_iter().map(owner).collect();
    let subscribers = |tp: Tp| -> Vec<usize> {
        (0..members.len()).filter(|&index| members[index].topics.contains(&tp.topic)).collect()
    };
    let candidates: Vec<Vec<usize>> = all_partitions(topics).into_iter().map(subscribers).collect();

    // Which of its candidates each partition goes to. These count up like the digits of a number.
    let mut choices = vec![0; candidates.len()];
    let mut best = (u32::MAX, u32::MAX);
    loop {
        let mut loads = vec![0u32; members.len()];
        let mut moved = 0;
        for (partition, &choice) in choices.iter().enumerate() {
            let Some(&new_owner) = candidates[partition].get(choice) else { continue };
            loads[new_owner] += 1;
            if old_owners[partition].is_some_and(|old_owner| old_owner != new_owner) {
                moved += 1;
            }
        }
        let squared_loads = loads.iter().map(|load| load * load).sum();
        best = best.min((squared_loads, moved));

        let has_next_choice = |&digit: &usize| choices[digit] + 1 < candidates[digit].len();
        let Some(digit) = (0..choices.len()).find(has_next_choice) else { break };
        choices[..digit].fill(0);
        choices[digit] += 1;
    }
    let (_, fewest_moves) = best;
    fewest_moves
}

proptest! {
    /// Each subscription is a bit mask of topics. An owner beyond the last member means no owner.
    #[test]
    fn the_minimum_equals_that_of_brute_force(
        partition_counts in vec(0u32..4, 1..4),
        subscriptions in vec(0u8..8, 1..4),
        owners in vec(0usize..4, 9),
    ) {
        let topics = topics_with(&partition_counts);
        let mut members = Vec::new();
        for (index, mask) in subscriptions.into_iter().enumerate() {
            let mut subscribed: Vec<u16> = (0..topics.len() as u16).collect();
            subscribed.retain(|topic| mask & (1 << topic) != 0);
            members.push(member(index, &subscribed, &[]));
        }
        for (tp, owner) in all_partitions(&topics).into_iter().zip(owners) {
            if let Some(member) = members.get_mut(owner) {
                member.owned.push(tp);
            }
        }

        let (minimum, _) = min_partition_moves(&topics, &members);
        prop_assert_eq!(minimum, fewest_moves_by_brute_force(&topics, &members));
    }
}
