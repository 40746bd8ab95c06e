//! The group's committed offsets. For each partition, that is the offset of the first record that
//! the group has not finished, where the partition's next owner begins to read.

use crate::system::cluster::Partition;
use crate::types::PartitionId;
use sim::cow_vec::CowVec;

#[derive(Clone, Debug, Default, Hash)]
pub struct Offsets {
    /// Indexed by `PartitionId`. It grows as partitions get their first commits.
    by_partition: CowVec<GroupOffset>,
}

/// How far the group has come in one partition.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct GroupOffset {
    /// `None`: nothing is committed yet.
    pub committed: Option<u64>,
    /// The offset at which the log was truncated, if this offset is below the committed offset. The
    /// next consumer of the partition begins to read there, and the next commit clears this field.
    pub truncated_at: Option<u64>,
}

impl GroupOffset {
    /// The committed offset, or a lower one if the log was truncated below it. Without a commit, it
    /// is the start of the log.
    pub fn done_to(&self, partition: &Partition) -> u64 {
        self.truncated_at.or(self.committed).unwrap_or(partition.base)
    }

    /// The number of records that the group has not committed.
    pub fn lag(&self, partition: &Partition) -> u64 {
        partition.high_watermark.saturating_sub(self.done_to(partition))
    }
}

impl Offsets {
    pub fn of(&self, partition: PartitionId) -> &GroupOffset {
        const NOTHING_COMMITTED: GroupOffset = GroupOffset { committed: None, truncated_at: None };
        self.by_partition.get(partition.index()).unwrap_or(&NOTHING_COMMITTED)
    }

    /// Sets the offset that the group has when the run begins.
    pub(in crate::system) fn load(&mut self, partition: PartitionId, committed: Option<u64>) {
        self.by_partition.entry(partition.index()).committed = committed;
    }

    /// Stores an offset, and returns the former one.
    pub(super) fn commit(
        &mut self,
        partition: PartitionId,
        offset: u64,
        log_end: u64,
    ) -> GroupOffset {
        // An offset beyond the log's end means that the log was truncated after the consumer read
        // it.
        let truncated_at = if offset > log_end { Some(log_end) } else { None };
        let stored = self.by_partition.entry(partition.index());
        std::mem::replace(stored, GroupOffset { committed: Some(offset), truncated_at })
    }

    /// Records that a partition's log has lost its records from `offset` on.
    pub(in crate::system) fn note_truncation(&mut self, partition: PartitionId, offset: u64) {
        let stored = self.by_partition.entry(partition.index());
        if stored.committed.is_some_and(|committed| committed > offset) {
            let lowest = stored.truncated_at.map_or(offset, |earlier| earlier.min(offset));
            stored.truncated_at = Some(lowest);
        }
    }
}
