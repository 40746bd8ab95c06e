//! The history of each partition and consumer, from which timelines are drawn and pauses measured.
//!
//! A partition's `Holder` says which consumer owns it, and whether that consumer really reads it. A
//! pause is a period in which nobody reads it.

use crate::system::consumer::Exception;
use crate::types::{ConsumerId, FetchedRecord, Holder, Phase, RecordId};
use sim::Micros;
use sim::cow_vec::{ChunkedVec, CowVec};
use std::ops::Range;
use std::rc::Rc;

/// A checkpoint of the run copies up to this many elements at the end of each history.
const HISTORY_CHUNK: usize = 16;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct PartitionHistory {
    /// Each change of its holder since its creation, or since time 0. The last is the present one.
    pub holds: ChunkedVec<OwnershipEntry, HISTORY_CHUNK>,
    /// Periods in which no leader served the partition. A period that is not over yet ends at
    /// `Micros::MAX`.
    pub leaderless: CowVec<(Micros, Micros)>,
    /// What each replica had when its disk was lost, until the disk is replaced.
    pub(super) erased: Vec<Rc<[RecordId]>>,
}

/// A partition has had `holder` from the time `from` on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct OwnershipEntry {
    pub from: Micros,
    pub holder: Holder,
}

#[derive(Clone, Debug, Hash)]
pub struct ConsumerHistory {
    /// Each phase with the time at which it began. The last one is the present phase.
    pub phases: ChunkedVec<(Micros, Phase), HISTORY_CHUNK>,
    /// Whether it is down because it has closed properly.
    pub has_closed: bool,
    pub has_processed: bool,
    /// Since when it has had to join or to apply an assignment, but has been too busy to poll.
    pub late_since: Option<Micros>,
    /// The last record that has blocked it by failing again and again.
    pub blocked_by: Option<FetchedRecord>,
    /// When it last processed a record for a second time.
    pub(super) last_repeat: Option<Micros>,
    /// Why its latest synchronous commit has failed, if it has.
    pub(super) last_exception: Option<Exception>,
}

/// A period in which a consumer had to rejoin or to apply an assignment, but was too busy to poll.
#[derive(Clone, Copy, Debug, Hash)]
pub struct LatePoll {
    pub who: ConsumerId,
    pub from: Micros,
    pub until: Micros,
}

/// The times in which partitions had no reader.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Pauses {
    /// All pauses of all partitions, added up.
    pub total: Micros,
    /// The longest unbroken pause of one partition.
    pub longest: Micros,
}

impl Pauses {
    /// These totals with one more pause.
    pub fn with(self, pause: Range<Micros>) -> Pauses {
        let length = pause.end - pause.start;
        Pauses { total: self.total + length, longest: self.longest.max(length) }
    }
}

impl PartitionHistory {
    pub fn holder(&self) -> Holder {
        self.holds.last().map_or(Holder::Nobody, |hold| hold.holder)
    }

    pub fn erased(&self, replica: usize) -> &[RecordId] {
        self.erased.get(replica).map_or(&[], |records| records)
    }

    /// If a partition changes hands several times at one instant, only the last holder is kept.
    pub(super) fn set_holder(&mut self, from: Micros, holder: Holder) {
        if self.holds.last().is_some_and(|last| last.from == from) {
            self.holds.truncate(self.holds.len() - 1);
        }
        self.holds.push(OwnershipEntry { from, holder });
    }

    pub(super) fn is_leaderless(&self) -> bool {
        self.leaderless.last().is_some_and(|(_, until)| *until == Micros::MAX)
    }

    /// Ends the present period without a leader, or begins one.
    pub(super) fn toggle_leaderless(&mut self, at: Micros) {
        if self.is_leaderless() {
            let (_, until) = self.leaderless.entry(self.leaderless.len() - 1);
            *until = at;
        } else {
            self.leaderless.push((at, Micros::MAX));
        }
    }

    /// Each unbroken period within `from..to` in which nobody reads the partition.
    pub fn each_pause(&self, from: Micros, to: Micros) -> impl Iterator<Item = Range<Micros>> {
        // Begin with the entry that is in effect at `from`.
        let first = self.holds.partition_point(|hold| hold.from <= from).saturating_sub(1);
        let mut holds = self.holds.from(first);
        let pauses = std::iter::from_fn(move || {
            let start = holds.find(|hold| hold.holder.reader().is_none())?.from;
            let end =
                holds.find(|hold| hold.holder.reader().is_some()).map_or(to, |hold| hold.from);
            Some(start.max(from)..end.min(to))
        });
        pauses.filter(|pause| !pause.is_empty())
    }

    pub fn pauses(&self, from: Micros, to: Micros) -> Pauses {
        self.each_pause(from, to).fold(Pauses::default(), Pauses::with)
    }
}

impl Default for ConsumerHistory {
    fn default() -> ConsumerHistory {
        let mut phases = ChunkedVec::default();
        phases.push((0, Phase::Down));
        ConsumerHistory {
            phases,
            has_closed: false,
            has_processed: false,
            late_since: None,
            blocked_by: None,
            last_repeat: None,
            last_exception: None,
        }
    }
}
