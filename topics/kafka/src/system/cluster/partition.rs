//! A partition with its log and its replicas.
//!
//! An *offset* is a record's position in the log. A *replica* is one broker's copy of the log. One
//! replica is the *leader*, and the others are *followers*, which fetch its records.

use crate::model::Tp;
use crate::settings::OffsetReset;
use crate::types::{BrokerId, Record, RecordId};
use sim::Micros;
use sim::cow_vec::ChunkedVec;

/// A checkpoint of the run copies up to this many entries at the end of each log.
const LOG_CHUNK: usize = 8;

/// A partition. Only the leader's log is stored in full: each replica is a prefix of that log,
/// possibly followed by divergent records.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Partition {
    /// The partition's topic, and its index there.
    pub tp: Tp,
    /// The partition's number in Kafka. Differs from `tp.index`, its index in the simulated topic,
    /// if a pasted group lists only some of the topic's partitions.
    pub number: u32,
    /// The broker that leads the partition. `None`: the partition is offline, since no replica that
    /// may lead is alive.
    pub leader: Option<BrokerId>,
    /// The leader epoch, which every leader election raises.
    pub leader_epoch: u32,
    /// The end offset of the current leader's log at the moment of its election.
    pub epoch_start: u64,
    /// The brokers that have a replica. The first one is the preferred leader.
    pub replicas: Vec<BrokerId>,
    /// The brokers whose replicas are in sync (ISR).
    pub isr: Vec<BrokerId>,
    /// `min.insync.replicas`, limited to the number of replicas.
    pub min_isr: usize,
    /// Eligible leader replicas (KIP-966): replicas whose removal left the ISR below
    /// `min.insync.replicas`. They still have every record below the high watermark.
    pub elr: Vec<BrokerId>,
    /// The broker that led the partition when the ISR became empty.
    pub last_leader: Option<BrokerId>,
    /// The end offset of each replica's log, in the order of `replicas`.
    pub ends: Vec<u64>,
    /// What the leader knows about each replica, in the order of `replicas`.
    pub followers: Vec<Follower>,
    /// The offset of the first record in `log`. Records from before the run are not kept.
    pub base: u64,
    /// The log of the current leader, or of the last one if there is none.
    pub log: ChunkedVec<Record, LOG_CHUNK>,
    /// The offset after the last record in `log`.
    end: u64,
    /// Consumers may read the records below this offset: all in-sync replicas have them.
    pub high_watermark: u64,
}

/// The state of a follower replica: its progress as seen by the leader, and any divergent records.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Follower {
    /// The offset of the replica's latest fetch. The replica has all records below it.
    pub fetch_offset: u64,
    /// Whether the leader's latest answer brought the replica to the end of the leader's log. The
    /// high watermark waits for such a replica, even if the replica is not in the ISR yet.
    pub caught_up: bool,
    /// Whether the leader's next answer to the replica will have new records of this partition.
    pub(super) is_queued: bool,
    /// Until then, the replica is still fetching an entry that exceeds `replica.fetch.max.bytes`.
    pub(super) busy_until: Micros,
    /// How many of that entry's records count against the limit of the next response.
    pub(super) excess: u64,
    /// Records that this replica has but the leader lacks, starting at the replica's offset in
    /// `Partition::ends`. They are truncated when the replica starts following a leader.
    pub divergent: Vec<Record>,
}

impl Partition {
    /// Creates an empty partition, whose first record will get the offset `base`. The first replica
    /// of `isr` is the leader.
    pub fn empty(
        tp: Tp,
        replicas: Vec<BrokerId>,
        isr: Vec<BrokerId>,
        min_isr: usize,
        base: u64,
    ) -> Partition {
        let follower = |id: &BrokerId| Follower {
            fetch_offset: base,
            caught_up: isr.contains(id),
            ..Follower::default()
        };
        Partition {
            tp,
            number: tp.index,
            leader: isr.first().copied(),
            leader_epoch: 0,
            epoch_start: base,
            followers: replicas.iter().map(follower).collect(),
            isr,
            min_isr: min_isr.min(replicas.len()),
            elr: Vec::new(),
            last_leader: None,
            ends: vec![base; replicas.len()],
            replicas,
            base,
            log: ChunkedVec::default(),
            end: base,
            high_watermark: base,
        }
    }

    /// The log end offset: the offset that the next record gets.
    pub fn end(&self) -> u64 {
        self.end
    }

    /// The number of records in `log`.
    pub fn record_count(&self) -> u64 {
        self.end - self.base
    }

    /// Appends an entry, and gives it its offset.
    pub(super) fn push(&mut self, record: Record) {
        self.log.push(Record { offset: self.end, ..record });
        self.end += u64::from(record.count);
    }

    /// Removes the entries from the offset `end` on, and returns them.
    pub(super) fn truncate(&mut self, end: u64) -> Vec<Record> {
        let kept = self.index_of(end);
        let gone: Vec<Record> = self.log.from(kept).copied().collect();
        self.log.truncate(kept);
        self.end = gone.first().map_or(self.end, |first| first.offset);
        gone
    }

    /// The index in `log` of the first entry that ends after an offset.
    pub fn index_of(&self, offset: u64) -> usize {
        let has_only_single_records = self.record_count() == self.log.len() as u64;
        if has_only_single_records {
            return offset.min(self.end).saturating_sub(self.base) as usize;
        }
        // A reader that keeps up asks for the last entry, which needs no search.
        if self.log.last().is_some_and(|last| (last.offset..last.end()).contains(&offset)) {
            return self.log.len() - 1;
        }
        self.log.partition_point(|entry| entry.end() <= offset)
    }

    /// The entry with the record at an offset; `None` beyond the end. Records from before the run
    /// are placeholders.
    pub fn record(&self, offset: u64) -> Option<Record> {
        if offset < self.base {
            return Some(Record { offset, ..Record::BEFORE_THE_RUN });
        }
        self.log.get(self.index_of(offset)).copied()
    }

    /// The last entry that consumers may read.
    pub fn newest_readable(&self) -> Option<Record> {
        self.record(self.high_watermark.checked_sub(1)?)
    }

    /// An entry arrives at once, but stands for records that come one by one. This is how long
    /// after its first record the one at `index` would have come, at the partition's average rate.
    pub fn time_within_entry(&self, index: u64) -> Micros {
        let last_append = self.log.last().map_or(0, |entry| entry.at);
        index * last_append / self.record_count().max(1)
    }

    /// The end of the entries that have the records below `offset`, or the end of the log.
    pub(super) fn end_of_entries(&self, offset: u64) -> u64 {
        self.record(offset - 1).map_or(self.end, |entry| entry.end())
    }

    /// The broker's index in the partition's list of replicas; `None` if the broker has no replica.
    pub fn replica(&self, broker: BrokerId) -> Option<usize> {
        self.replicas.iter().position(|&other| other == broker)
    }

    pub fn follower(&self, broker: BrokerId) -> Option<&Follower> {
        self.followers.get(self.replica(broker)?)
    }

    /// The records of the replica with this index: those that it shares with the leader, and then
    /// its divergent ones.
    pub fn stored_records(&self, replica: usize) -> Vec<RecordId> {
        let (Some(end), Some(follower)) = (self.ends.get(replica), self.followers.get(replica))
        else {
            return Vec::new();
        };
        let shared = self.log.iter().take(self.index_of(*end));
        shared.chain(&follower.divergent).map(|record| record.id).collect()
    }

    /// The offset at which a group without a committed offset begins.
    pub fn reset_offset(&self, reset: OffsetReset) -> u64 {
        match reset {
            OffsetReset::Earliest => self.base,
            OffsetReset::Latest => self.high_watermark,
        }
    }

    pub fn is_under_min_isr(&self) -> bool {
        self.isr.len() < self.min_isr
    }

    /// After a replica has left the ISR: whether that has just taken it below the minimum.
    pub(super) fn is_one_short_of_min_isr(&self) -> bool {
        self.isr.len() + 1 == self.min_isr
    }

    /// The replicas for which the high watermark waits, besides the leader's own.
    pub(super) fn awaited_followers(&self) -> impl Iterator<Item = &Follower> {
        self.replicas.iter().zip(&self.followers).filter_map(|(broker, follower)| {
            let is_leader = self.leader == Some(*broker);
            let is_awaited = !is_leader && (follower.caught_up || self.isr.contains(broker));
            if is_awaited { Some(follower) } else { None }
        })
    }

    /// Whether a record counts as replicated as soon as the leader has it.
    pub fn is_leader_alone(&self) -> bool {
        self.awaited_followers().next().is_none()
    }
}
