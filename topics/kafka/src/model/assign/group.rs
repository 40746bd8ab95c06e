//! The input of an assignor, with the lookups and the orders that all assignors need.
//!
//! The order in which an assignor visits members and topics decides who gets which partition. Where
//! Kafka iterates over a Java hash map, the functions here return that map's order.

use super::{Details, Member, Topic};
use crate::model::java::{self, DEFAULT_CAPACITY, Table, Uuid};
use crate::model::lists::{get_or, in_order, list_at, push_at, set};
use crate::model::{MemberIndex, TopicIndex};

/// A consumer group, prepared for the assignors.
pub(super) struct Group<'a> {
    pub topics: &'a [Topic],
    pub members: &'a [Member],
    /// The known topics that each member subscribes to, without duplicates, in the member's order.
    subscribed: Vec<Vec<TopicIndex>>,
    /// The same as a table, for lookups in constant time.
    subscriptions: SubscriptionTable,
}

/// One bit for each member and topic, which is set if the member subscribes to the topic.
struct SubscriptionTable {
    words: Vec<u64>,
    words_per_member: usize,
}

impl SubscriptionTable {
    fn new(members: usize, topics: usize) -> SubscriptionTable {
        let words_per_member = topics.div_ceil(64);
        SubscriptionTable { words: vec![0; words_per_member * members], words_per_member }
    }

    /// The index of the word that has a subscription's bit, and a mask for that bit.
    fn locate(&self, member: MemberIndex, topic: TopicIndex) -> (usize, u64) {
        let word = member as usize * self.words_per_member + usize::from(topic / 64);
        (word, 1 << (topic % 64))
    }

    fn contains(&self, member: MemberIndex, topic: TopicIndex) -> bool {
        let (index, mask) = self.locate(member, topic);
        self.words.get(index).is_some_and(|word| word & mask != 0)
    }

    fn insert(&mut self, member: MemberIndex, topic: TopicIndex) {
        let (index, mask) = self.locate(member, topic);
        if let Some(word) = self.words.get_mut(index) {
            *word |= mask;
        }
    }
}

impl<'a> Group<'a> {
    pub fn new(topics: &'a [Topic], members: &'a [Member]) -> Group<'a> {
        let mut subscriptions = SubscriptionTable::new(members.len(), topics.len());
        let mut subscribed = Vec::with_capacity(members.len());
        for (index, member) in (0..).zip(members) {
            let mut known_topics = Vec::with_capacity(member.topics.len());
            for &topic in &member.topics {
                let is_known = usize::from(topic) < topics.len();
                if is_known && !subscriptions.contains(index, topic) {
                    subscriptions.insert(index, topic);
                    known_topics.push(topic);
                }
            }
            subscribed.push(known_topics);
        }
        Group { topics, members, subscribed, subscriptions }
    }

    pub fn subscribes(&self, member: MemberIndex, topic: TopicIndex) -> bool {
        usize::from(topic) < self.topics.len() && self.subscriptions.contains(member, topic)
    }

    pub fn subscribed_topics(&self, member: MemberIndex) -> &[TopicIndex] {
        list_at(&self.subscribed, member)
    }

    /// The subscribers of each topic, in the order of `members`.
    pub fn subscribers(&self, members: &[MemberIndex]) -> Vec<Vec<MemberIndex>> {
        let mut subscribers = vec![Vec::new(); self.topics.len()];
        for &member in members {
            for &topic in self.subscribed_topics(member) {
                push_at(&mut subscribers, topic, member);
            }
        }
        subscribers
    }

    /// `None` for an unknown topic.
    pub fn topic(&self, topic: TopicIndex) -> Option<&Topic> {
        self.topics.get(usize::from(topic))
    }

    /// An unknown topic has no partitions.
    pub fn partition_count(&self, topic: TopicIndex) -> u32 {
        self.topic(topic).map_or(0, |topic| topic.partitions)
    }

    /// Java's hash code of a topic's name.
    pub fn name_hash(&self, topic: TopicIndex) -> u32 {
        self.topic(topic).map_or(0, |topic| java::string_hash(&topic.name))
    }

    /// Java's hash code of a topic's id. If the topic has no id, its index serves as the hash code.
    pub fn id_hash(&self, topic: TopicIndex) -> u32 {
        let id = self.topic(topic).and_then(|topic| topic.id);
        id.map_or(u32::from(topic), Uuid::hash)
    }

    pub fn members_in_given_order(&self) -> Vec<MemberIndex> {
        (0..self.members.len() as MemberIndex).collect()
    }

    /// The members in the iteration order of a Java `HashMap` keyed by member id.
    pub fn members_in_hash_order(&self) -> Vec<MemberIndex> {
        let hashes: Vec<u32> =
            self.members.iter().map(|member| java::string_hash(&member.id)).collect();
        java::hash_map_order(&hashes)
    }

    /// Sorts members as Kafka's `MemberInfo.compareTo` does: static members come first, by instance
    /// id, then the others by member id. Ties stay in the order given.
    pub fn sorted_static_first(&self, members: &[MemberIndex]) -> Vec<MemberIndex> {
        let member_at = |index: MemberIndex| self.members.get(index as usize);
        let sort_name = |&index: &MemberIndex| {
            member_at(index).map_or("", |member| member.instance.as_ref().unwrap_or(&member.id))
        };
        let names: Vec<&str> = members.iter().map(sort_name).collect();
        let by_name = in_order(members, &java::sorted(&names));

        let is_static =
            |&index: &MemberIndex| member_at(index).is_some_and(|member| member.instance.is_some());
        let (mut sorted, dynamic): (Vec<_>, Vec<_>) = by_name.into_iter().partition(is_static);
        sorted.extend(dynamic);
        sorted
    }

    /// All topics, in the order of their names.
    pub fn topics_by_name(&self) -> Vec<TopicIndex> {
        let names: Vec<&str> = self.topics.iter().map(|topic| topic.name.as_str()).collect();
        java::sorted(&names).into_iter().map(|index| index as TopicIndex).collect()
    }

    /// The subscribed topics that have partitions, in the iteration order of the Java `HashMap` of
    /// the client that leads the group.
    pub fn client_topic_order(&self, members: &[MemberIndex]) -> Vec<TopicIndex> {
        // Kafka first makes a hash set of all topic names, and then a hash map of those topics that
        // have partitions. Both influence the order.
        let subscribed = self.topics_subscribed_by(members);
        let mut topics = self.in_name_hash_order(&subscribed, DEFAULT_CAPACITY);
        topics.retain(|&topic| self.partition_count(topic) > 0);
        self.in_name_hash_order(&topics, DEFAULT_CAPACITY)
    }

    /// The subscribed topics that have partitions, in a server-side assignor's iteration order.
    pub fn server_topic_order(&self, details: Details) -> Vec<TopicIndex> {
        let subscribed = self.topics_subscribed_by(&self.members_in_given_order());
        if let Some(requested) = details.topic_order {
            return self.in_requested_order(&subscribed, requested);
        }

        // Kafka iterates over a hash set of topic ids, which it builds from the set of topic names.
        let capacity = java::capacity_for_copy(subscribed.len());
        let mut topics = self.in_name_hash_order(&subscribed, capacity);
        topics.retain(|&topic| self.partition_count(topic) > 0);
        let id_hashes: Vec<u32> = topics.iter().map(|&topic| self.id_hash(topic)).collect();
        let buckets = java::buckets(capacity, topics.len());
        in_order(&topics, &java::walk(&id_hashes, buckets))
    }

    /// Those of `topics` that have partitions: first the ones that `requested` names, in its order,
    /// and then the rest.
    fn in_requested_order(
        &self,
        topics: &[TopicIndex],
        requested: &[TopicIndex],
    ) -> Vec<TopicIndex> {
        let mut is_missing = vec![false; self.topics.len()];
        for &topic in topics {
            set(&mut is_missing, topic, self.partition_count(topic) > 0);
        }

        let mut ordered = Vec::new();
        for &topic in requested.iter().chain(topics) {
            if get_or(&is_missing, topic, false) {
                set(&mut is_missing, topic, false);
                ordered.push(topic);
            }
        }
        ordered
    }

    /// The topics that the given members subscribe to, without duplicates, in the order of their
    /// first occurrence.
    fn topics_subscribed_by(&self, members: &[MemberIndex]) -> Vec<TopicIndex> {
        let mut is_listed = vec![false; self.topics.len()];
        let mut topics = Vec::new();
        for &member in members {
            for &topic in self.subscribed_topics(member) {
                if !get_or(&is_listed, topic, true) {
                    set(&mut is_listed, topic, true);
                    topics.push(topic);
                }
            }
        }
        topics
    }

    /// Sorts topics in the order in which a Java hash map with the given capacity iterates over
    /// their names. The map's keys are inserted in the order of `topics`.
    fn in_name_hash_order(&self, topics: &[TopicIndex], capacity: u32) -> Vec<TopicIndex> {
        let mut table = Table::new(capacity);
        for &topic in topics {
            table.push(self.name_hash(topic));
        }
        in_order(topics, &table.walk())
    }
}
