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

#[test]
fn removing_cuts_ranges_at_both_ends() {
    let mut set = Ranges::default();
    for range in [20..30, 0..10, 12..14, 15..15] {
        set.insert(range);
    }
    assert_eq!(set.count(), 22);
    assert_eq!(set.within(8..21).collect::<Vec<_>>(), [8..10, 12..14, 20..21]);

    set.remove(5..25);
    set.remove(1..2);
    set.remove(3..3);
    assert_eq!(set, Ranges(vec![0..1, 2..5, 25..30]));
}
