//! The terms that the system, its observer and the picture share.

use sim::Micros;
use std::rc::Rc;

/// Consumer, broker and producer ids are 0-based. Links and events have them 1-based (C1, B1, P1).
pub type ConsumerId = u16;
pub type BrokerId = u8;
pub type ProducerId = u8;
/// A partition's index in `Cluster::partitions`, which has the partitions in the order of their
/// creation.
pub type PartId = u16;
/// Records are numbered from 0 in the order of their creation. Duplicates from a producer's retry
/// have the same number.
pub type RecordId = u32;
/// The number of a key; 0 for a record without a key.
pub type KeyId = u32;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Topic {
    pub name: Rc<str>,
    /// The topic's partitions, in the order of their numbers.
    pub parts: Vec<PartId>,
    pub role: Role,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Role {
    /// A topic that producers write to.
    Source,
    /// A topic for failed records, which are tried again.
    Retry,
    /// A topic for records that failed too often. The group does not read this topic.
    DeadLetter,
}

/// A record in a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Record {
    pub id: RecordId,
    pub key: KeyId,
    /// Whether every attempt to process it fails.
    pub poison: bool,
    /// When the record was appended.
    pub at: Micros,
    /// How often processing the record has failed: above 0 only in retry and dead-letter topics.
    pub failed: u8,
}

impl Record {
    /// Stands for any record of a pasted group, whose records are not known.
    pub const BEFORE_THE_RUN: Record =
        Record { id: RecordId::MAX, key: 0, poison: false, at: 0, failed: 0 };
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct FetchedRecord {
    pub part: PartId,
    pub offset: u64,
    /// The record that was at `offset` when the consumer fetched it. After an unclean election, the
    /// log may have another record at that offset.
    pub record: RecordId,
    pub key: KeyId,
    pub poison: bool,
}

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
            Holder::Reads(who) | Holder::Silent(who) => Some(who),
        }
    }
    pub fn reader(self) -> Option<ConsumerId> {
        self.owner().filter(|who| self == Holder::Reads(*who))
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
