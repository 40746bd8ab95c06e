//! Tests of the order of versions, of merging them, and of the logical clocks that they use.

use proptest::prelude::*;
use quorum::model::version::*;

const NODES: u8 = 4;

/// Random versions with few values and small clocks, so that ties, order and concurrency are all
/// common.
fn any_version() -> impl Strategy<Value = Version> {
    let stamp = prop_oneof![
        (0u64..4).prop_map(Stamp::Time),
        (0u32..3, 0u8..3).prop_map(|(counter, node)| Stamp::Lamport(Lamport { counter, node })),
        prop::array::uniform3(0u32..3).prop_map(|first_counters| {
            let mut counters = [0; MAX_NODES];
            counters[..3].copy_from_slice(&first_counters);
            Stamp::Vector(counters.into())
        }),
    ];
    (0u32..4, stamp).prop_map(|(value, stamp)| Version { value, stamp })
}

/// What a replica keeps after it has received a few random versions.
fn any_replica() -> impl Strategy<Value = Vec<Version>> {
    prop::collection::vec(any_version(), 0..6).prop_map(|versions| kept_of(&versions))
}

/// A random history. Each step is an event on a node, with a number. If there is an earlier event
/// with that number, the node first receives a message from that event.
fn any_history() -> impl Strategy<Value = Vec<(u8, usize)>> {
    prop::collection::vec((0..NODES, 0usize..20), 1..30)
}

/// What an empty replica keeps after it has received these versions.
fn kept_of(versions: &[Version]) -> Vec<Version> {
    let mut kept = Vec::new();
    merge_all(&mut kept, versions);
    kept
}

/// Merges `b` into a copy of `a`, and checks that `merge_all` reports whether that changed it.
fn merged(a: &[Version], b: &[Version]) -> Vec<Version> {
    let mut result = a.to_vec();
    let has_changed = merge_all(&mut result, b);
    assert_eq!(has_changed, result != a);
    result
}

/// A vector clock, and the events that it should represent.
#[derive(Clone, Default)]
struct Knowledge {
    clock: Vector,
    past_events: Vec<usize>,
}

proptest! {
    #[test]
    fn merge_is_commutative_associative_idempotent(
        a in any_replica(),
        b in any_replica(),
        c in any_replica(),
    ) {
        prop_assert_eq!(merged(&a, &b), merged(&b, &a));
        prop_assert_eq!(merged(&merged(&a, &b), &c), merged(&a, &merged(&b, &c)));
        prop_assert_eq!(merged(&a, &a), a);
    }

    #[test]
    fn merge_keeps_exactly_the_versions_that_no_other_supersedes(
        versions in prop::collection::vec(any_version(), 0..8),
    ) {
        let kept = kept_of(&versions);

        for version in &versions {
            let supersedes_it = |other: &Version| other.relation(version) == Relation::After;
            prop_assert_eq!(kept.contains(version), !versions.iter().any(supersedes_it));
            prop_assert!(covers(&kept, version));
        }
        prop_assert!(kept.iter().all(|version| versions.contains(version)));
        prop_assert!(kept.is_sorted());
    }

    #[test]
    fn versions_are_partially_ordered(a in any_version(), b in any_version(), c in any_version()) {
        let a_to_b = a.relation(&b);
        let b_to_a = b.relation(&a);
        prop_assert_eq!(a.relation(&a), Relation::Equal);
        prop_assert_eq!(a_to_b == Relation::Equal, a == b);
        prop_assert_eq!(a_to_b == Relation::Before, b_to_a == Relation::After);
        prop_assert_eq!(a_to_b == Relation::Concurrent, b_to_a == Relation::Concurrent);
        if a.covers(&b) && b.covers(&c) {
            prop_assert!(a.covers(&c));
        }

        let is_totally_ordered = matches!(
            (a.stamp, b.stamp),
            (Stamp::Time(_), Stamp::Time(_)) | (Stamp::Lamport(_), Stamp::Lamport(_))
        );
        if is_totally_ordered {
            prop_assert_ne!(a_to_b, Relation::Concurrent);
        }
    }

    #[test]
    fn the_order_of_vector_clocks_is_exactly_happens_before(history in any_history()) {
        let mut events: Vec<Knowledge> = Vec::new();
        let mut nodes = vec![Knowledge::default(); NODES.into()];
        for (node, message_from) in history {
            let known = &mut nodes[usize::from(node)];
            if let Some(sender) = events.get(message_from) {
                known.clock = known.clock.join(&sender.clock);
                known.past_events.extend(&sender.past_events);
            }
            known.clock = known.clock.written(node, &known.clock);
            known.past_events.push(events.len());
            events.push(known.clone());
        }

        for (index_of_a, a) in events.iter().enumerate() {
            for (index_of_b, b) in events.iter().enumerate() {
                let b_knows_a = b.past_events.contains(&index_of_a);
                let a_knows_b = a.past_events.contains(&index_of_b);
                let expected = match (b_knows_a, a_knows_b) {
                    (true, true) => Relation::Equal,
                    (true, false) => Relation::Before,
                    (false, true) => Relation::After,
                    (false, false) => Relation::Concurrent,
                };
                prop_assert_eq!(a.clock.relation(&b.clock), expected);
            }
        }
    }

    #[test]
    fn lamport_times_are_unique_and_rise_along_every_chain_of_events(history in any_history()) {
        let mut clocks: Vec<Lamport> = (0..NODES).map(Lamport::new).collect();
        let mut events: Vec<Lamport> = Vec::new();
        for (node, message_from) in history {
            let clock = &mut clocks[usize::from(node)];
            let before = *clock;
            let received = events.get(message_from).copied();
            if let Some(received) = received {
                clock.observe(received);
            }

            let now = clock.tick();

            prop_assert!(now > before);
            prop_assert!(received.is_none_or(|received| now > received));
            prop_assert!(!events.contains(&now));
            events.push(now);
        }
    }
}

/// Figure 3 of the paper: the versions D1 to D5, written by the nodes Sx, Sy and Sz.
#[test]
fn the_example_of_the_dynamo_paper_forks_and_reconciles() {
    const SX: u8 = 0;
    const SY: u8 = 1;
    const SZ: u8 = 2;
    let write = |value, read_before: &[Version], node| {
        let seen = context(read_before);
        Version { value, stamp: Stamp::Vector(seen.written(node, &seen)) }
    };

    let d1 = write(1, &[], SX);
    let d2 = write(2, &[d1], SX);
    assert_eq!(kept_of(&[d1, d2]), [d2]);

    // Two clients overwrite D2 through different nodes.
    let d3 = write(3, &[d2], SY);
    let d4 = write(4, &[d2], SZ);
    assert_eq!(d3.relation(&d4), Relation::Concurrent);
    assert_eq!(kept_of(&[d4, d2, d3]), [d3, d4]);

    // A client reads both siblings, and replaces them.
    let d5 = write(5, &[d3, d4], SX);
    let counters: Vec<_> = context(&[d5]).entries().collect();
    assert_eq!(counters, [(SX, 3), (SY, 1), (SZ, 1)]);
    assert_eq!(kept_of(&[d3, d5, d4]), [d5]);
}

#[test]
fn last_write_wins_by_the_clock_and_then_by_value() {
    let version = |value, time| Version { value, stamp: Stamp::Time(time) };
    assert_eq!(kept_of(&[version(1, 9), version(2, 5)]), [version(1, 9)]);
    assert_eq!(kept_of(&[version(1, 5), version(2, 5)]), [version(2, 5)]);
}

/// A write by a client that has read nothing must not get the clock of another write.
#[test]
fn a_writer_who_saw_nothing_gets_a_new_clock() {
    let nothing = Vector::default();
    let first = nothing.written(0, &nothing);
    let second = nothing.written(0, &first);
    assert_eq!(second.relation(&first), Relation::After);

    // A node that has no counter in the vector leaves it as it is.
    assert_eq!(first.written(200, &first), first);
}
