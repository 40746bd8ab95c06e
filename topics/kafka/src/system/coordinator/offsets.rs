//! The group's committed offsets.

use crate::system::cluster::Partition;
use crate::types::PartId;
use sim::cow_vec::CowVec;

#[derive(Clone, Debug, Default, Hash)]
pub struct Offsets(CowVec<GroupOffset>);

/// How far the group has come in one partition.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct GroupOffset {
    /// `None`: nothing is committed yet.
    pub committed: Option<u64>,
    /// The offset at which the log was truncated, if that is below the committed offset. The next
    /// consumer of the partition begins to read there, and the next commit clears this field.
    pub truncated_at: Option<u64>,
}

impl GroupOffset {
    /// The committed offset, or a lower one if the log was truncated below it.
    pub fn done_to(&self, part: &Partition) -> u64 {
        self.truncated_at.or(self.committed).unwrap_or(part.base)
    }

    /// The number of records that the group has not committed.
    pub fn lag(&self, part: &Partition) -> u64 {
        part.high_watermark.saturating_sub(self.done_to(part))
    }
}

impl Offsets {
    pub fn of(&self, part: PartId) -> &GroupOffset {
        self.0
            .get(usize::from(part))
            .unwrap_or(&GroupOffset { committed: None, truncated_at: None })
    }

    /// Sets the offset that the group has when the run begins.
    pub(in crate::system) fn load(&mut self, part: PartId, committed: Option<u64>) {
        self.0.entry(usize::from(part)).committed = committed;
    }

    /// Returns the former offset.
    pub(super) fn commit(&mut self, part: PartId, offset: u64, log_end: u64) -> GroupOffset {
        // An offset beyond the log's end means that the log was truncated after the consumer read
        // it.
        let truncated_at = if offset > log_end { Some(log_end) } else { None };
        std::mem::replace(
            self.0.entry(usize::from(part)),
            GroupOffset { committed: Some(offset), truncated_at },
        )
    }

    pub(in crate::system) fn note_truncation(&mut self, part: PartId, fork: u64) {
        let offset = self.0.entry(usize::from(part));
        if offset.committed > Some(fork) {
            offset.truncated_at =
                Some(offset.truncated_at.map_or(fork, |earlier| earlier.min(fork)));
        }
    }
}
