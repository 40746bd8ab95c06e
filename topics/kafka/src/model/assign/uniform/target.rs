//! A member's target assignment as Kafka's coordinator keeps it: a Java hash map from topics to
//! hash sets of partitions.
//!
//! The iteration order of these collections decides which partitions a member gives up. It depends
//! on their capacities and on the order of insertion, so both are reproduced here.

use crate::model::assign::Group;
use crate::model::java::{self, DEFAULT_CAPACITY, Table};
use crate::model::lists::{in_order, sort_key};
use crate::model::{TopicIndex, Tp};
use sim::order::sorted_by_key;

#[derive(Clone)]
pub(super) struct Target {
    /// The entries of the map. Those in the same hash bucket are in the order of the Java map.
    entries: Vec<TopicEntry>,
    /// The number of buckets of the Java hash map.
    buckets: u32,
    /// Whether the map has been copied. The coordinator copies it before the first change.
    is_copy: bool,
}

#[derive(Clone)]
struct TopicEntry {
    topic: TopicIndex,
    /// The hash code of the topic's id.
    id_hash: u32,
    /// The indices of the partitions. In Java, an `Integer` is its own hash code.
    indices: Table,
}

impl TopicEntry {
    fn new(group: &Group, topic: TopicIndex, capacity: u32, indices: &[u32]) -> TopicEntry {
        let mut table = Table::new(capacity);
        for &index in indices {
            table.push(index);
        }
        TopicEntry { topic, id_hash: group.id_hash(topic), indices: table }
    }

    fn partitions(&self) -> impl Iterator<Item = Tp> {
        self.indices.hashes().iter().map(|&index| Tp { topic: self.topic, index })
    }
}

impl Target {
    /// Builds a target assignment as the coordinator does when it loads a stored record. Each hash
    /// set gets the capacity that Java uses when copying a list.
    pub fn load(group: &Group, indices_by_topic: Vec<(TopicIndex, Vec<u32>)>) -> Target {
        let mut entries = Vec::with_capacity(indices_by_topic.len());
        for (topic, indices) in indices_by_topic {
            let capacity = java::capacity_for_copy(indices.len());
            entries.push(TopicEntry::new(group, topic, capacity, &indices));
        }
        Target { buckets: java::buckets(DEFAULT_CAPACITY, entries.len()), entries, is_copy: false }
    }

    /// All partitions, in no particular order.
    pub fn partitions(&self) -> impl Iterator<Item = Tp> {
        self.entries.iter().flat_map(TopicEntry::partitions)
    }

    pub fn partitions_in_java_order(&self) -> Vec<Tp> {
        let mut partitions = Vec::new();
        for entry in self.entries_in_java_order() {
            let indices = in_order(entry.indices.hashes(), &entry.indices.walk());
            partitions.extend(indices.into_iter().map(|index| Tp { topic: entry.topic, index }));
        }
        partitions
    }

    pub fn has_same_partitions(&self, other: &Target) -> bool {
        let sorted = |target: &Target| {
            sorted_by_key(target.partitions(), |&tp| sort_key(tp.topic.into(), tp.index))
        };
        self.entries.len() == other.entries.len() && sorted(self) == sorted(other)
    }

    /// Adds a partition. If the member had no partition of this topic, the topic gets a new set
    /// with the given capacity.
    pub fn add(&mut self, group: &Group, tp: Tp, capacity: u32) {
        self.copy_before_first_change();

        // Java's `computeIfAbsent`, unlike `put`, grows the table before it inserts, and puts a new
        // key at the head of its bucket.
        if self.entries.len() as u64 > java::room(self.buckets) {
            self.buckets *= 2;
        }
        match self.entry_mut(tp.topic) {
            Some(entry) => entry.indices.push(tp.index),
            None => self.entries.insert(0, TopicEntry::new(group, tp.topic, capacity, &[tp.index])),
        }
    }

    /// Removes a partition, and its topic if the topic has no partition left.
    pub fn remove(&mut self, tp: Tp) {
        self.copy_before_first_change();

        let Some(entry) = self.entry_mut(tp.topic) else { return };
        if let Some(position) = entry.indices.hashes().iter().position(|&index| index == tp.index) {
            entry.indices.remove(position);
        }
        if entry.indices.hashes().is_empty() {
            self.entries.retain(|entry| entry.topic != tp.topic);
        }
    }

    /// Removes the partitions of all topics that are not wanted.
    pub fn retain_topics(&mut self, is_wanted: impl Fn(TopicIndex) -> bool) {
        if self.entries.iter().any(|entry| !is_wanted(entry.topic)) {
            self.copy_before_first_change();
            self.entries.retain(|entry| is_wanted(entry.topic));
        }
    }

    fn entry_mut(&mut self, topic: TopicIndex) -> Option<&mut TopicEntry> {
        self.entries.iter_mut().find(|entry| entry.topic == topic)
    }

    fn entries_in_java_order(&self) -> impl Iterator<Item = &TopicEntry> {
        let hashes: Vec<u32> = self.entries.iter().map(|entry| entry.id_hash).collect();
        let order = java::walk(&hashes, self.buckets);
        order.into_iter().filter_map(|position| self.entries.get(position as usize))
    }

    /// The initial capacity of the coordinator's copy is the number of topics.
    fn copy_before_first_change(&mut self) {
        if self.is_copy {
            return;
        }
        self.is_copy = true;
        self.entries = self.entries_in_java_order().cloned().collect();
        self.buckets = java::buckets(self.entries.len() as u32, self.entries.len());
    }
}
