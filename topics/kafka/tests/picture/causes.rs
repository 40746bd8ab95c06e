//! Tests of the facts from which the picture explains a rebalance.

use crate::picture::world;

#[test]
fn only_batches_that_outlast_the_poll_timer_are_repeated() {
    let has_repeats = |batch| {
        let settings = [
            ("partitions", "1"),
            ("consumers", "1"),
            ("process", "1500"),
            ("spread", "0"),
            ("poll", "6"),
            ("batch", batch),
        ];
        let world = world(&settings, &[], 40.0);
        world.observer.journal.batches.iter().any(|batch| batch.is_repeat)
    };
    // At 1.5 s a record, five records take longer than the 6 s between polls, and three do not.
    assert!(has_repeats("5"));
    assert!(!has_repeats("3"));
}
