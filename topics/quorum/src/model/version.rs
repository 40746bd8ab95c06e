//! Versions and their order: last-write-wins timestamps, Lamport clocks and vector clocks, and
//! which versions a replica keeps.

pub use histories::causality::{Lamport, MAX_NODES, Relation, Vector};
use histories::session;

/// A version's physical or logical timestamp, which orders it relative to other versions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Stamp {
    /// A last-write-wins timestamp in µs, from the coordinator's possibly skewed clock.
    Time(u64),
    Lamport(Lamport),
    Vector(Vector),
}

/// One version of one key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Version {
    /// The value that was written. Every write has a different one.
    pub value: u32,
    pub stamp: Stamp,
}

impl Version {
    /// How this version relates to `other`. If their time stamps are equal, the version with the
    /// larger value is the later one, as in Cassandra (`Cells.reconcile` compares bytes). Logical
    /// clocks are only equal if a node has lost its disk. Time stamps of different kinds are
    /// concurrent.
    pub fn relation(&self, other: &Version) -> Relation {
        let stamps = match (&self.stamp, &other.stamp) {
            (Stamp::Time(a), Stamp::Time(b)) => a.cmp(b).into(),
            (Stamp::Lamport(a), Stamp::Lamport(b)) => a.cmp(b).into(),
            (Stamp::Vector(a), Stamp::Vector(b)) => a.relation(b),
            _ => Relation::Concurrent,
        };
        if stamps == Relation::Equal { self.value.cmp(&other.value).into() } else { stamps }
    }

    /// Whether this version is equal to `other` or supersedes it.
    pub fn covers(&self, other: &Version) -> bool {
        matches!(self.relation(other), Relation::Equal | Relation::After)
    }
}

impl session::Version for Version {
    fn covers(&self, other: &Self) -> bool {
        Version::covers(self, other)
    }
}

/// Whether one of `versions` is equal to `version` or supersedes it.
pub fn covers<V: session::Version>(versions: &[V], version: &V) -> bool {
    versions.iter().any(|held| held.covers(version))
}

/// Adds a version to a list. The versions that it supersedes are removed, and concurrent ones stay
/// as siblings. If the list already covers the new version, nothing changes. Returns whether
/// anything changed. The list is kept sorted, so that equal sets are equal lists.
pub fn merge<V: session::Version + Ord>(versions: &mut Vec<V>, incoming: V) -> bool {
    if covers(versions, &incoming) {
        return false;
    }
    versions.retain(|held| !incoming.covers(held));
    let place = versions.partition_point(|held| *held < incoming);
    versions.insert(place, incoming);
    true
}

/// Merges several versions, one after the other.
pub fn merge_all<V: session::Version + Ord + Copy>(versions: &mut Vec<V>, incoming: &[V]) -> bool {
    incoming.iter().fold(false, |changed, version| merge(versions, *version) | changed)
}

/// Joins the vector clocks of some versions. A client that has read these versions sends the joined
/// clock with its next write.
pub fn context(versions: &[Version]) -> Vector {
    versions.iter().fold(Vector::default(), |seen, version| match &version.stamp {
        Stamp::Vector(clock) => seen.join(clock),
        _ => seen,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    /// Random versions with few values and small clocks, so that ties, order and concurrency are
    /// all common.
    fn version() -> impl Strategy<Value = Version> {
        let stamp = prop_oneof![
            (0u64..4).prop_map(Stamp::Time),
            (0u32..3, 0u8..3).prop_map(|(counter, node)| Stamp::Lamport(Lamport { counter, node })),
            prop::array::uniform3(0u32..3).prop_map(|few| {
                let mut entries = [0; MAX_NODES];
                entries[..3].copy_from_slice(&few);
                Stamp::Vector(entries.into())
            }),
        ];
        (0u32..4, stamp).prop_map(|(value, stamp)| Version { value, stamp })
    }

    fn set(versions: &[Version]) -> Vec<Version> {
        let mut merged = Vec::new();
        merge_all(&mut merged, versions);
        merged
    }

    fn both(a: &[Version], b: &[Version]) -> Vec<Version> {
        let mut merged = a.to_vec();
        let changed = merge_all(&mut merged, b);
        assert_eq!(changed, merged != a);
        merged
    }

    fn few() -> impl Strategy<Value = Vec<Version>> {
        prop::collection::vec(version(), 0..6).prop_map(|versions| set(&versions))
    }

    proptest! {
        #[test]
        fn merge_is_commutative_associative_idempotent(a in few(), b in few(), c in few()) {
            prop_assert_eq!(both(&a, &b), both(&b, &a));
            prop_assert_eq!(both(&both(&a, &b), &c), both(&a, &both(&b, &c)));
            prop_assert_eq!(both(&a, &a), a);
        }

        /// Merging keeps exactly those versions that no other version supersedes, in whatever order
        /// the versions come.
        #[test]
        fn merge_keeps_what_nothing_supersedes(versions in prop::collection::vec(version(), 0..8)) {
            let kept = set(&versions);
            for version in &versions {
                let superseded = versions.iter().any(|other| other.relation(version) == Relation::After);
                prop_assert_eq!(kept.contains(version), !superseded);
                prop_assert!(covers(&kept, version));
            }
            prop_assert!(kept.iter().all(|version| versions.contains(version)));
            prop_assert!(kept.is_sorted());
        }

        #[test]
        fn the_order_is_partial(a in version(), b in version(), c in version()) {
            prop_assert_eq!(a.relation(&a), Relation::Equal);
            prop_assert_eq!(a.relation(&b) == Relation::Equal, a == b);
            prop_assert_eq!(a.relation(&b) == Relation::Before, b.relation(&a) == Relation::After);
            prop_assert_eq!(a.relation(&b) == Relation::Concurrent, b.relation(&a) == Relation::Concurrent);
            if a.covers(&b) && b.covers(&c) {
                prop_assert!(a.covers(&c));
            }
            if matches!((a.stamp, b.stamp), (Stamp::Time(_), Stamp::Time(_)) | (Stamp::Lamport(_), Stamp::Lamport(_))) {
                prop_assert_ne!(a.relation(&b), Relation::Concurrent);
            }
        }

        /// Vector clock order matches happens-before exactly. The test tracks each event's causal
        /// past as a set.
        #[test]
        fn vector_clocks_are_causality(steps in prop::collection::vec((0u8..4, 0usize..20), 1..30)) {
            let mut events: Vec<(Vector, Vec<usize>)> = Vec::new();
            let mut nodes: Vec<(Vector, Vec<usize>)> = vec![Default::default(); 4];
            for (node, from) in steps {
                let here = &mut nodes[usize::from(node)];
                // `from` is a random number. If there is an event with this number, the node
                // receives a message from that event.
                if let Some((clock, past)) = events.get(from) {
                    here.0 = here.0.join(clock);
                    here.1.extend(past);
                }
                here.0 = here.0.written(node, &here.0);
                here.1.push(events.len());
                events.push(here.clone());
            }
            for (i, (a, past_of_a)) in events.iter().enumerate() {
                for (j, (b, past_of_b)) in events.iter().enumerate() {
                    let expected = match (past_of_b.contains(&i), past_of_a.contains(&j)) {
                        (true, true) => Relation::Equal,
                        (true, false) => Relation::Before,
                        (false, true) => Relation::After,
                        (false, false) => Relation::Concurrent,
                    };
                    prop_assert_eq!(a.relation(b), expected);
                }
            }
        }

        /// Lamport times rise along every chain of events and messages.
        #[test]
        fn lamport_clocks_respect_causality(steps in prop::collection::vec((0u8..4, 0usize..20), 1..30)) {
            let mut clocks: Vec<Lamport> = (0..4).map(Lamport::new).collect();
            let mut events: Vec<Lamport> = Vec::new();
            for (node, from) in steps {
                let clock = &mut clocks[usize::from(node)];
                let before = *clock;
                let seen = events.get(from).copied();
                seen.into_iter().for_each(|seen| clock.observe(seen));
                let now = clock.tick();
                prop_assert!(now > before && seen.is_none_or(|seen| now > seen));
                prop_assert!(!events.contains(&now));
                events.push(now);
            }
        }
    }

    /// The example in figure 3 of the Dynamo paper: the versions D1 to D5, written by the nodes Sx,
    /// Sy and Sz.
    #[test]
    fn dynamo_s_example() {
        let x = 0;
        let y = 1;
        let z = 2;
        let write = |value, seen: &[Version], node| {
            let clock = context(seen).written(node, &context(seen));
            Version { value, stamp: Stamp::Vector(clock) }
        };
        let d1 = write(1, &[], x);
        let d2 = write(2, &[d1], x);
        let d3 = write(3, &[d2], y);
        let d4 = write(4, &[d2], z);
        assert_eq!(set(&[d1, d2]), [d2]);
        assert_eq!(d3.relation(&d4), Relation::Concurrent);
        assert_eq!(set(&[d4, d2, d3]), [d3, d4]);
        let d5 = write(5, &[d3, d4], x);
        assert_eq!(context(&[d5]).entries().collect::<Vec<_>>(), [(x, 3), (y, 1), (z, 1)]);
        assert_eq!(set(&[d3, d5, d4]), [d5]);
    }

    #[test]
    fn last_write_wins_by_the_clock_and_then_by_value() {
        let at = |value, time| Version { value, stamp: Stamp::Time(time) };
        assert_eq!(set(&[at(1, 9), at(2, 5)]), [at(1, 9)]);
        assert_eq!(set(&[at(1, 5), at(2, 5)]), [at(2, 5)]);
    }

    /// A write by a client that has read nothing must not get the clock of another write.
    #[test]
    fn a_writer_who_saw_nothing_gets_a_new_clock() {
        let first = Vector::default().written(0, &Vector::default());
        let second = Vector::default().written(0, &first);
        assert_eq!(second.relation(&first), Relation::After);
        assert_eq!(first.written(200, &first), first);
    }
}
