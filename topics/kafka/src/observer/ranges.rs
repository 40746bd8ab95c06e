//! A set of numbers that come in long runs, such as the offsets of skipped records.

use std::ops::Range;

/// Ranges that are sorted and not empty, and do not overlap.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ranges(Vec<Range<u64>>);

impl Ranges {
    pub fn iter(&self) -> impl Iterator<Item = &Range<u64>> {
        self.0.iter()
    }

    /// How many numbers the set has.
    pub fn count(&self) -> u64 {
        self.iter().map(|range| range.end - range.start).sum()
    }

    /// The positions of the ranges that overlap another.
    fn overlapping(&self, other: &Range<u64>) -> Range<usize> {
        let first = self.0.partition_point(|range| range.end <= other.start);
        let end = self.0.partition_point(|range| range.start < other.end);
        if other.is_empty() { first..first } else { first..end }
    }

    /// The parts of the set that lie within `limits`.
    pub fn within(&self, limits: Range<u64>) -> impl Iterator<Item = Range<u64>> {
        let ranges = self.0[self.overlapping(&limits)].iter();
        ranges.map(move |range| range.start.max(limits.start)..range.end.min(limits.end))
    }

    /// Adds numbers, none of which is in the set.
    pub fn insert(&mut self, new: Range<u64>) {
        if !new.is_empty() {
            self.0.insert(self.overlapping(&new).start, new);
        }
    }

    pub fn remove(&mut self, gone: Range<u64>) {
        let positions = self.overlapping(&gone);
        if positions.is_empty() {
            return;
        }
        let before = self.0[positions.start].start..gone.start;
        let after = gone.end..self.0[positions.end - 1].end;
        self.0.drain(positions);
        self.insert(before);
        self.insert(after);
    }
}
