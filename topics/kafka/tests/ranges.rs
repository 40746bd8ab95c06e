//! Tests of the set in which the observer keeps the offsets of skipped records.

use kafka::observer::ranges::Ranges;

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
    assert_eq!(set.iter().cloned().collect::<Vec<_>>(), [0..1, 2..5, 25..30]);
}
