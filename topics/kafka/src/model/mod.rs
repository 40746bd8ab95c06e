//! The partitioning and assignment algorithms of Apache Kafka 4.3, as pure functions.
//!
//! # The problem
//!
//! A topic is split into partitions, so that several consumers can read it at once. That raises two
//! questions: which partition gets a record, and which member of a consumer group reads which
//! partition. The second is asked anew in each *rebalance*, when members come or go. A good answer
//! gives all members a similar load and moves few partitions, because a partition is not read while
//! it moves.
//!
//! # How it is solved
//!
//! - [`murmur2`] hashes a record's key, so records with equal keys stay in one partition, in order.
//! - [`assign()`] runs one of Kafka's six assignors. Range and round robin start from scratch each
//!   time. The sticky and uniform ones start from the previous assignment and even out its loads.
//! - [`moves`] counts the partitions that a rebalance has moved, and the fewest that it had to.
//! - [`sample`] builds large groups for benchmarks.
//!
//! # Invariants
//!
//! - The same input always gives the same assignment.
//! - If the members' claims to own partitions are valid, each subscribed partition goes to exactly
//!   one subscriber. Only cooperative-sticky withholds those that move, until a second rebalance.
//! - The result is Kafka's own, including its ties. Kafka breaks many ties by the order in which
//!   Java's hash maps iterate, so [`java`] reproduces that order.
//!
//! # Differences from Kafka
//!
//! - Racks are ignored.
//! - Where Kafka's sticky assignor throws an exception, no member gets a partition here. Where it
//!   would loop for ever, this one stops.
//! - A Java hash map turns a crowded bucket into a tree, which [`java::Table`] does not.

pub mod assign;
pub mod java;
mod lists;
pub mod moves;
pub mod murmur2;
pub mod sample;

pub use assign::{Assignor, Member, Protocol, Topic, assign};

/// A partition of a topic. The name is short for Kafka's `TopicPartition`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Tp {
    /// The topic's index in the list of topics.
    pub topic: u16,
    /// The partition's number within its topic, from 0.
    pub index: u32,
}

/// An index into the list of members.
type MemberIndex = u32;
/// An index into the list of topics.
type TopicIndex = u16;
