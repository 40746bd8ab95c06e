//! Tests of the consistency levels. A list such as `[3, 2]` has a number of replicas, or of
//! acknowledgements, for each data centre. `local` is the coordinator's data centre.

use quorum::model::level::*;

/// From Cassandra's documentation: a quorum is (sum of replication factors / 2) + 1, rounded down.
#[test]
fn each_level_needs_the_documented_number_of_replicas() {
    for (replicas, local, level, needed) in [
        (&[3][..], 0, Level::Quorum, 2),
        (&[5], 0, Level::Quorum, 3),
        (&[6], 0, Level::Quorum, 4),
        (&[1], 0, Level::Quorum, 1),
        (&[2], 0, Level::Quorum, 2),
        // With two data centres of three replicas each, QUORUM needs any 4 of the 6 replicas,
        // LOCAL_QUORUM needs 2 of the 3 in the coordinator's data centre, and EACH_QUORUM needs 2
        // in each.
        (&[3, 3], 0, Level::Quorum, 4),
        (&[3, 3], 1, Level::LocalQuorum, 2),
        (&[3, 3], 0, Level::EachQuorum, 4),
        // With three data centres of three replicas each, QUORUM needs five replicas.
        (&[3, 3, 3], 0, Level::Quorum, 5),
        (&[3, 3, 3], 0, Level::EachQuorum, 6),
        (&[3, 2], 1, Level::LocalQuorum, 2),
        (&[3, 2], 1, Level::All, 5),
        (&[3, 2], 0, Level::Any, 1),
        (&[3, 2], 0, Level::One, 1),
        (&[3, 2], 0, Level::Two, 2),
        // A named level can need more replicas than there are. A count is clamped.
        (&[2], 0, Level::Three, 3),
        (&[3, 2], 0, Level::Count(9), 5),
        (&[3, 2], 0, Level::Count(0), 1),
    ] {
        assert_eq!(level.needed(replicas, local), needed, "{level:?} of {replicas:?}");
    }
}

#[test]
fn where_acknowledgements_come_from_matters() {
    let replicas = [3, 3];
    for (acks, local, level, is_enough) in [
        ([1, 3], 0, Level::Quorum, true),
        ([1, 2], 0, Level::Quorum, false),
        ([1, 3], 0, Level::LocalQuorum, false),
        ([1, 3], 1, Level::LocalQuorum, true),
        ([1, 3], 0, Level::EachQuorum, false),
        ([2, 2], 0, Level::EachQuorum, true),
        ([0, 3], 0, Level::LocalOne, false),
        ([0, 1], 0, Level::One, true),
        ([3, 2], 0, Level::All, false),
        ([3, 3], 0, Level::All, true),
        ([0, 0], 0, Level::Any, false),
    ] {
        assert_eq!(level.satisfied(&acks, &replicas, local), is_enough, "{level:?} by {acks:?}");
    }
}

#[test]
fn only_the_level_any_is_reachable_with_too_few_replicas() {
    assert!(Level::Any.reachable(&[0, 0], &[3, 3], 0));
    assert!(!Level::Three.reachable(&[2], &[2], 0));
    // The coordinator's data centre has no replicas.
    assert!(!Level::LocalQuorum.reachable(&[3], &[3, 0], 1));
}

#[test]
fn each_quorum_ignores_a_data_centre_without_replicas() {
    assert!(Level::EachQuorum.satisfied(&[2], &[3, 0], 0));
}

#[test]
fn named_levels_are_found_by_their_spelling_in_links() {
    for level in Level::NAMED {
        let word = level.name().to_ascii_lowercase().replace('_', "-");
        assert_eq!(Level::by_word(&word), Some(level));
        assert_eq!(level.reads(), word != "any");
    }
    assert_eq!(Level::by_word("count"), None);
    assert_eq!(Level::by_word("LOCAL_QUORUM"), None);
}

#[test]
fn counts_overlap_when_r_and_w_exceed_n() {
    for n in 1..=7 {
        for w in 1..=n {
            for r in 1..=n {
                let write = Level::Count(w);
                let read = Level::Count(r);
                let expected = r + w > n;
                assert_eq!(overlap((write, 0), (read, 0), &[n]), expected, "{n} {r} {w}");

                // Counts do not care about data centres.
                let in_two_centres = [n / 2, n - n / 2];
                assert_eq!(overlap((write, 0), (read, 1), &in_two_centres), expected);
            }
        }
    }
}

#[test]
fn levels_overlap_as_documented() {
    use Level::{All, Any, EachQuorum, LocalQuorum, One, Quorum};

    // Each level comes with its coordinator's data centre.
    for (write, read, expected) in [
        ((Quorum, 0), (Quorum, 1), true),
        ((LocalQuorum, 0), (LocalQuorum, 0), true),
        ((LocalQuorum, 0), (LocalQuorum, 1), false),
        ((EachQuorum, 0), (LocalQuorum, 1), true),
        ((EachQuorum, 0), (Quorum, 0), true),
        ((EachQuorum, 0), (One, 0), false),
        ((LocalQuorum, 0), (Quorum, 0), false),
        ((All, 0), (One, 1), true),
        ((One, 0), (All, 1), true),
        ((Any, 0), (All, 0), false),
    ] {
        assert_eq!(overlap(write, read, &[3, 3]), expected, "{write:?} {read:?}");
    }
}
