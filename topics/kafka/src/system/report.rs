//! What the parts tell the observer. A report has facts, and no words.

use super::consumer::{Exception, Work};
use super::coordinator::{CoordinatorReply, CoordinatorRequest, GroupStatus};
use super::network::Alarm;
use crate::group::types::{Error, Id, Timer};
use crate::types::*;
use std::rc::Rc;

#[derive(Clone, Debug)]
pub enum Report {
    Cluster(ClusterReport),
    Group(GroupReport),
    Consumer(ConsumerId, ConsumerReport),
    Producer(ProducerId, ProducerReport),
    /// The producers have noticed that a broker is down.
    ConnectionsClosed(BrokerId),
    /// The second group has begun to read these partitions.
    SecondGroupBegan(Vec<PartId>),
    NewHolder(PartId, Holder),
    /// An action has started a timer that is due at this time. The run has to last beyond it.
    AwaitedTimer(sim::Micros),
    Alarm(Alarm),
}

#[derive(Clone, Debug)]
pub enum ClusterReport {
    Crashed {
        broker: BrokerId,
        was_serving: bool,
        was_coordinator: bool,
    },
    Started(BrokerId),
    DiskLost(BrokerId),
    DiskReplaced(BrokerId),
    /// The records that the replica with this index had on a lost disk.
    Erased {
        part: PartId,
        replica: usize,
        records: Rc<[RecordId]>,
    },
    /// The election is clean if the new leader was in sync, or eligible.
    Elected {
        part: PartId,
        leader: BrokerId,
        is_clean: bool,
    },
    Offline(PartId),
    /// A partition's log has lost the records `gone`, and gained the new leader's own.
    LogReplaced {
        part: PartId,
        gone: Rc<[Record]>,
        gained: Rc<[Record]>,
    },
    /// A returning follower cuts off this many records that its leader does not have.
    CutOff(usize),
    /// A partition has just dropped below `min.insync.replicas`.
    BelowMinIsr(PartId),
    JoinedIsr(BrokerId),
    PartitionsAdded,
    /// This and the next three follow the reports on single partitions. `coordinator` is the
    /// group's new one.
    Fenced {
        broker: BrokerId,
        coordinator: Option<BrokerId>,
    },
    Registered {
        broker: BrokerId,
        was_empty: bool,
        coordinator: Option<BrokerId>,
    },
    FollowerChecked,
    ErasedDropped(BrokerId),
}

/// `before` is the group's status before the change.
#[derive(Clone, Debug)]
pub enum GroupReport {
    Handled {
        who: ConsumerId,
        request: Rc<CoordinatorRequest>,
        before: GroupStatus,
    },
    TimerFired {
        timer: Timer,
        removed: Rc<[Id]>,
        before: GroupStatus,
    },
    TopicsChanged {
        before: GroupStatus,
    },
    CommitWentBack {
        who: ConsumerId,
        part: PartId,
        from: u64,
        to: u64,
    },
    /// A rebalance may have begun or ended.
    Progress,
}

#[derive(Clone, Debug)]
pub enum ConsumerReport {
    Started,
    NewPhase(Phase),
    Woke,
    /// It runs `onPartitionsRevoked` for the last time.
    Closing(Vec<PartId>),
    Closed,
    Exited,

    FindsCoordinator(BrokerId),
    Request {
        request: Rc<CoordinatorRequest>,
        epoch: i32,
    },
    Reply(Rc<CoordinatorReply>),
    HeardOfRebalance,
    SawNewPartitions,
    /// As the group's leader, it has given each of the members from `least` to `most` partitions.
    Assigned {
        generation: i32,
        members: usize,
        least: usize,
        most: usize,
    },
    Revoked(Vec<PartId>),
    /// The partitions that it begins to read, each with its first offset.
    Began(Vec<(PartId, u64)>),
    PollTimeout,
    Rejected(Error),
    Fenced(Error),
    /// It has dropped its partitions without a revocation.
    LostPartitions,

    Fetch(BrokerId),
    Fetched {
        broker: BrokerId,
        records: u64,
    },
    /// It has news from the group, but is too busy to poll.
    Late,
    Polled,
    /// A poll has returned this many records, up to the offset `end`.
    Batch {
        first: FetchedRecord,
        end: u64,
        records: usize,
    },
    SlowRecordDone(SlowRecord),
    Attempted(Work, Outcome),
    /// The result of a transaction counts now.
    ResultCommitted(Work),
    /// It had read past the end of a partition's new log.
    Rewound(PartId),
    CommitRefused(Error),
    CommitAccepted,
    CommitThrew(Exception),
}

/// How an attempt to process a record has ended.
#[derive(Clone, Copy, Debug)]
pub enum Outcome {
    Processed,
    /// The result counts only when its transaction is committed.
    Uncommitted,
    /// The consumer will try the same record again.
    Blocked,
    /// The record goes to this partition of the retry or dead-letter topic, or else is skipped.
    Failed(Option<PartId>),
}

#[derive(Clone, Debug)]
pub enum ProducerReport {
    Made {
        record: Record,
        topic: u16,
    },
    /// A request, with the first of its records.
    Request {
        part: PartId,
        record: RecordId,
    },
    /// The leader's response, with Kafka's name of the error or an empty one.
    Response {
        part: PartId,
        record: RecordId,
        error: &'static str,
    },
    /// With acks=0, a record counts as written when it is sent.
    SentUnconfirmed(RecordId),
    Acknowledged(RecordId),
    /// With acks=0, these records were on their way to a dead broker.
    NeverArrived {
        part: PartId,
        records: Vec<RecordId>,
    },
    TooFewInSync(PartId),
    Retried,
    /// Retries of records that were in the log already: appended again, or recognised by their
    /// sequence numbers.
    RetriesArrived {
        part: PartId,
        copies: u64,
        recognised: usize,
    },
    GaveUp {
        part: PartId,
        record: RecordId,
    },
}
