//! The group coordinator's uniform assignor (Kafka 4.3, KIP-848): balanced, and moves as few
//! partitions as possible. There are separate algorithms for equal and for unequal subscriptions.

mod equal;
mod unequal;

use super::{Group, PartitionNumbers, Tp};
use crate::model::java::{self, Table};

/// A member's target assignment as the coordinator keeps it: a hash map from topics to hash sets of
/// partitions. Its iteration order decides which partitions a member gives up.
#[derive(Clone)]
struct Target {
    /// The topics of the member's partitions, with the hash codes of their ids. Topics in the same
    /// hash bucket are in the order of the Java map.
    topics: Vec<TopicPartitionSet>,
    /// The number of buckets of the Java hash map.
    buckets: u32,
    /// Whether the map has been copied. The coordinator copies it before the first change.
    copied: bool,
}

#[derive(Clone)]
struct TopicPartitionSet {
    topic: u16,
    hash: u32,
    set: Table,
}

impl Target {
    /// Builds a target assignment as the coordinator does when it loads a stored record. Each hash
    /// set gets the capacity that Java uses when copying a list.
    fn read(group: &Group, lists: Vec<(u16, Vec<u32>)>) -> Target {
        let mut topics = Vec::with_capacity(lists.len());
        for (topic, list) in lists {
            let mut set = Table::new(java::capacity_for_copy(list.len()));
            list.into_iter().for_each(|index| set.push(index));
            topics.push(TopicPartitionSet { topic, hash: group.id_hash(topic), set });
        }
        Target { buckets: java::buckets(16, topics.len()), topics, copied: false }
    }

    fn order(&self) -> impl Iterator<Item = &TopicPartitionSet> {
        let hashes: Vec<u32> = self.topics.iter().map(|held| held.hash).collect();
        java::walk(&hashes, self.buckets)
            .into_iter()
            .filter_map(|place| self.topics.get(place as usize))
    }

    /// Copies the map before the first change, as the coordinator does. The initial capacity of the
    /// copy is the number of topics.
    fn copy(&mut self) {
        if !std::mem::replace(&mut self.copied, true) {
            self.topics = self.order().cloned().collect();
            self.buckets = java::buckets(self.topics.len() as u32, self.topics.len());
        }
    }

    /// Adds a partition to the target. If the member had no partition of this topic, the topic gets
    /// a new set with the given capacity. Java's `computeIfAbsent`, unlike `put`, grows the table
    /// before it inserts, and puts a new key at the head of its bucket.
    fn add(&mut self, group: &Group, tp: Tp, capacity: u32) {
        self.copy();
        if self.topics.len() as u64 > java::room(self.buckets) {
            self.buckets *= 2;
        }
        match self.topics.iter_mut().find(|held| held.topic == tp.topic) {
            Some(held) => held.set.push(tp.index),
            None => {
                let mut set = Table::new(capacity);
                set.push(tp.index);
                self.topics.insert(
                    0,
                    TopicPartitionSet { topic: tp.topic, hash: group.id_hash(tp.topic), set },
                );
            }
        }
    }

    /// Removes a partition, and its topic if that was the last one.
    fn remove(&mut self, tp: Tp) {
        self.copy();
        let Some(held) = self.topics.iter_mut().find(|held| held.topic == tp.topic) else { return };
        if let Some(place) = held.set.hashes().iter().position(|&other| other == tp.index) {
            held.set.remove(place);
        }
        if held.set.hashes().is_empty() {
            self.topics.retain(|held| held.topic != tp.topic);
        }
    }

    /// All partitions in Java's iteration order.
    fn walk(&self) -> Vec<Tp> {
        let mut all = Vec::new();
        for TopicPartitionSet { topic, set, .. } in self.order() {
            let indices = set
                .walk()
                .into_iter()
                .filter_map(|place| set.hashes().get(place as usize).copied());
            all.extend(indices.map(|index| Tp { topic: *topic, index }));
        }
        all
    }
}

/// Each member's previous target assignment. A partition claimed by several members goes to the
/// first; nonexistent partitions are ignored.
fn previous(group: &Group, numbers: &PartitionNumbers) -> Vec<Target> {
    let mut claimed = vec![false; numbers.len()];
    let mut targets = Vec::with_capacity(group.members.len());
    for member in group.members {
        let mut lists: Vec<(u16, Vec<u32>)> = Vec::new();
        for &tp in &member.owned {
            let free = numbers.of(tp).and_then(|number| claimed.get_mut(number));
            if free.is_some_and(|claimed| !std::mem::replace(claimed, true)) {
                match lists.iter_mut().rev().find(|(topic, _)| *topic == tp.topic) {
                    Some((_, list)) => list.push(tp.index),
                    None => lists.push((tp.topic, vec![tp.index])),
                }
            }
        }
        targets.push(Target::read(group, lists));
    }
    targets
}

/// Runs the uniform assignor. It visits the topics in the given order.
pub(super) fn assign(group: &Group, order: &[u16]) -> Vec<Vec<Tp>> {
    if order.is_empty() {
        return vec![Vec::new(); group.members.len()];
    }
    let numbers = PartitionNumbers::new(group.topics);
    let previous = previous(group, &numbers);
    let targets = if super::all_subscribe_alike(group.members) {
        equal::assign(group, &numbers, previous, order)
    } else {
        unequal::assign(group, &numbers, previous)
    };
    targets.iter().map(Target::walk).collect()
}
