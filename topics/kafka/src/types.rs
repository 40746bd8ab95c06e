//! The basic types that the simulated Kafka, its observer and the picture share.

use sim::Micros;
use std::ops::Range;
use std::rc::Rc;

pub use crate::group::types::TopicId;
pub use crate::ids::{BrokerId, ConsumerId, PartitionId, ProducerId};

/// Each `Record` is numbered, from 0 in the order of creation. Duplicates from a producer's retry
/// have the same number.
pub type RecordId = u32;
/// The number of a key; 0 for a record without a key.
pub type KeyId = u32;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Topic {
    pub name: Rc<str>,
    /// The topic's partitions, in the order of their numbers.
    pub partitions: Vec<PartitionId>,
    pub role: Role,
}

/// What a topic is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Role {
    /// A topic that producers write to.
    Source,
    /// A topic for failed records, which are tried again.
    Retry,
    /// A topic for records that failed too often. The group does not read this topic.
    DeadLetter,
}

/// An *entry* of a log: one record, or in a large run a batch of `count` records that stay together
/// until a consumer fetches them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Record {
    pub id: RecordId,
    pub count: u32,
    /// The offset of the first record, once it is appended.
    pub offset: u64,
    /// For a batch, one of the keys that go to its partition.
    pub key: KeyId,
    /// Whether every attempt to process it fails.
    pub poison: bool,
    /// When the record was appended.
    pub at: Micros,
    /// How often processing the record has failed: above 0 only in retry and dead-letter topics.
    pub failed: u8,
    /// Whether the log had the record already when a producer's retry appended it.
    pub is_duplicate: bool,
}

impl Record {
    /// A placeholder for the older records of a group that the user has pasted, which are not
    /// known.
    pub const BEFORE_THE_RUN: Record = Record {
        id: RecordId::MAX,
        count: 1,
        offset: 0,
        key: 0,
        poison: false,
        at: 0,
        failed: 0,
        is_duplicate: false,
    };

    /// The offset after the last record.
    pub fn end(&self) -> u64 {
        self.offset + u64::from(self.count)
    }
}

/// The number of records in some entries.
pub fn record_count<'a>(entries: impl IntoIterator<Item = &'a Record>) -> u64 {
    entries.into_iter().map(|entry| u64::from(entry.count)).sum()
}

/// A record that a poll has handed to the application, or `count` consecutive ones of one entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct FetchedRecord {
    pub partition: PartitionId,
    pub offset: u64,
    /// The record that was at `offset` when the consumer fetched it. After an unclean election, the
    /// log may have another record at that offset.
    pub record: RecordId,
    /// How many records of the entry come before this one.
    pub index: u32,
    pub count: u32,
    pub key: KeyId,
    pub poison: bool,
    /// Whether the consumer has no backlog here, and so would have polled these records one by one.
    pub is_fresh: bool,
}

impl FetchedRecord {
    pub fn offsets(&self) -> Range<u64> {
        self.offset..self.offset + u64::from(self.count)
    }

    /// The first `count` records, and the others.
    pub fn split_at(self, count: u32) -> (FetchedRecord, FetchedRecord) {
        let rest = FetchedRecord {
            offset: self.offset + u64::from(count),
            index: self.index + count,
            count: self.count - count,
            ..self
        };
        (FetchedRecord { count, ..self }, rest)
    }
}

/// Why a consumer has begun to read a partition where it did.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Start {
    /// That was the committed offset.
    Committed,
    /// There was no committed offset, so `auto.offset.reset` has decided.
    Reset,
    /// From there on, a new leader's log differs from the one that had been read.
    Truncated,
    /// Its commit has failed, so it has gone back to the start of its batch.
    FailedCommit,
}

/// Which consumer has a partition, and whether it really reads it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Holder {
    /// The partition was revoked, or is not assigned yet.
    #[default]
    Nobody,
    /// The consumer with this id reads the partition.
    Reads(ConsumerId),
    /// The group considers this consumer the owner, but the consumer is dead, hangs, or has lost
    /// its membership without knowing it.
    Silent(ConsumerId),
}

impl Holder {
    /// The consumer that owns the partition, even if it does not read at the moment.
    pub fn owner(self) -> Option<ConsumerId> {
        match self {
            Holder::Nobody => None,
            Holder::Reads(id) | Holder::Silent(id) => Some(id),
        }
    }

    /// The consumer that reads the partition at the moment.
    pub fn reader(self) -> Option<ConsumerId> {
        match self {
            Holder::Reads(id) => Some(id),
            Holder::Nobody | Holder::Silent(_) => None,
        }
    }
}

/// The state of a consumer's process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /// The process does not run.
    Down,
    /// The consumer looks for the coordinator.
    Finding,
    /// The consumer waits for the answer to JoinGroup (classic) or to its first heartbeat
    /// (KIP-848).
    Joining,
    /// The consumer waits for the answer to SyncGroup.
    Syncing,
    /// The consumer is a member of the group: it fetches, processes and commits.
    Steady,
    /// The consumer runs `onPartitionsRevoked`.
    Revoking,
    /// None of the consumer's threads runs, as in a long garbage collection.
    Hung,
}

/// The time that a consumer spends on a record which takes several seconds.
#[derive(Clone, Copy, Debug)]
pub struct SlowRecord {
    pub who: ConsumerId,
    pub from: Micros,
    pub until: Micros,
}
