//! Which records of each entry have been processed. In a large run, a consumer can stop in the
//! middle of an entry, and the next one can begin before or after that point.
//!
//! An entry's status says how far any consumer has come in it. The few records that were passed
//! over on the way are *gaps*, which all entries keep in one set.

use super::Observer;
use super::ranges::Ranges;
use crate::types::{FetchedRecord, Record, RecordId};
use std::ops::Range;
use std::rc::Rc;

/// A number for each record of the run: the entry's id, and then the index within the entry.
fn serial(id: RecordId, index: u32) -> u64 {
    (u64::from(id) << u32::BITS) + u64::from(index)
}

impl Observer {
    /// Notes that these records are processed. Returns how many of them had not been before.
    pub(super) fn mark_processed(&mut self, fetched: FetchedRecord) -> u32 {
        let FetchedRecord { record: id, index, count, .. } = fetched;
        // Records from before the run have no status.
        let Some(status) = self.fates.get_mut(id as usize) else { return count };
        let end = index + count;
        let reached = status.reached;
        status.reached = reached.max(end);
        if end == status.count {
            status.processed = status.processed.saturating_add(1);
        }

        if index > reached {
            Rc::make_mut(&mut self.gaps).insert(serial(id, reached)..serial(id, index));
        }
        if index >= reached {
            return count;
        }
        let serials = serial(id, index)..serial(id, end);
        let in_gaps: u64 = self.gaps.within(serials.clone()).map(|gap| gap.end - gap.start).sum();
        if in_gaps > 0 {
            Rc::make_mut(&mut self.gaps).remove(serials);
        }
        in_gaps as u32 + end.saturating_sub(reached)
    }

    /// Adds the offsets of an entry's unprocessed records that lie within `limits` to a set. Poison
    /// records are left out.
    pub(super) fn add_unprocessed(&self, entry: &Record, limits: &Range<u64>, to: &mut Ranges) {
        let Some(status) = self.fates.get(entry.id as usize) else { return };
        if status.poison {
            return;
        }
        let first = serial(entry.id, 0);
        let end = serial(entry.id, status.count);
        let unreached = serial(entry.id, status.reached)..end;
        for part in self.gaps.within(first..end).chain([unreached]) {
            let start = entry.offset + (part.start - first);
            let end = entry.offset + (part.end - first);
            to.insert(start.max(limits.start)..end.min(limits.end));
        }
    }

    /// The number of the run's records that are neither processed, set aside, lost nor given up.
    pub fn unprocessed(&self) -> u64 {
        let mut total = 0;
        for (id, status) in (0..).zip(self.fates.iter()) {
            if !status.lost && !status.given_up {
                let gaps = self.gaps.within(serial(id, 0)..serial(id, status.count));
                total += gaps.map(|gap| gap.end - gap.start).sum::<u64>();
                total += u64::from(status.count - status.reached - status.set_aside);
            }
        }
        total
    }
}
